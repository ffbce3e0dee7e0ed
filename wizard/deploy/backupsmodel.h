#pragma once

#include "apply/restore.h"
#include "widgets/rowsmodel.h"

namespace das {

/// A node that the last deployment changed.
struct BackupHome {
    QString node = {};
    QString home = {};
    QList<RestoredFile> files = {}; ///< that change back; none: on a node that is reached over SSH
    QString editedAt = {};          ///< when the first of those was that somebody edited since
    bool isChosen = true;           ///< it goes back too

    bool operator==(const BackupHome &) const = default;
};

/// "axis2.xml, carbon.xml and 7 more"; empty: none.
QString namesOf(const QList<RestoredFile> &files);
/// Those that somebody edited since.
QList<RestoredFile> editedFiles(const BackupHome &home);

/// The nodes of the last deployment, each with a check box.
class BackupsModel : public RowsModel<BackupHome> {
    Q_OBJECT

public:
    enum Column : int { NodeColumn, FilesColumn, CountColumn, EditedColumn };

    explicit BackupsModel(QObject *parent = nullptr);

    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
};

} // namespace das
