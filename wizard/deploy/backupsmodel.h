#pragma once

#include "change/lastdeployment.h"
#include "widgets/rowsmodel.h"

namespace das {

/// A node that the last deployment changed, as a row on the Backups tab.
struct BackupRow {
    QString node = {};
    QString home = {};
    /// The files that an undo would restore.
    QList<FileToRestore> files = {};
    /// The time of the earliest edit to `files` after the deployment, as text. Empty if no file was
    /// edited.
    QString firstManualEditTimeText = {};
    bool isChosen = true; ///< True if the user has selected the node to be restored.

    bool operator==(const BackupRow &) const = default;
};

/// Returns a short list of file names, such as "axis2.xml, carbon.xml and 7 more".
QString abbreviatedFileListText(const QList<FileToRestore> &files);
/// Returns the node's files that were edited after the deployment.
QList<FileToRestore> editedFiles(const BackupRow &home);

/// The table model of the Backups tab. It lists the nodes of the last deployment, each with a check
/// box.
class BackupsModel : public RowsModel<BackupRow> {
    Q_OBJECT

public:
    enum Column : int { NodeColumn, FilesColumn, CountColumn, EditedColumn };

    explicit BackupsModel(QObject *parent = nullptr);

    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
};

} // namespace das
