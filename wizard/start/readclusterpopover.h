#pragma once

#include "remote/remoteimport.h"
#include "widgets/popover.h"

#include <QFutureWatcher>

class QLabel;
class QLineEdit;
class QMimeData;
class QPushButton;

namespace das {

class PathList;
class StateIcon;

/// "Import existing cluster": the address of a node, or the homes of all. A worker thread reads
/// them.
class ReadClusterPopover : public Popover {
    Q_OBJECT

public:
    explicit ReadClusterPopover(QWidget *host);
    ~ReadClusterPopover() override;

    /// Opens with the folders of last time, and these.
    void openWith(const QStringList &homes, QWidget *anchor);
    void addHomes(const QStringList &homes);

signals:
    void addFolderRequested();
    void clusterRead(const das::ImportedCluster &cluster);

protected:
    void accept() override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    /// How far the worker came: to a cluster, to an error, or to a question of `remote`.
    struct Reading {
        RemoteImport remote;
        std::optional<Result<ImportedCluster>> cluster;
    };

    QLayout *buildAddress();
    QLayout *buildFooter();
    void describePasswordField();
    QStringList addresses() const;
    void continueWith(const RemoteImport &remote);
    void showQuestion();
    void endReading();
    void stop();
    void refresh();
    void say(const QString &iconName, const QString &text);

    QLineEdit *m_address = nullptr;
    QLineEdit *m_password = nullptr;
    QLabel *m_homesText = nullptr;
    PathList *m_homes;
    StateIcon *m_stateIcon = nullptr;
    QLabel *m_state = nullptr;
    QPushButton *m_read = nullptr;
    QPushButton *m_skip = nullptr;
    RemoteImport m_remote; ///< while it has a question
    QFutureWatcher<Reading> m_watcher;
};

/// The folders and snapshots of this computer that are dragged.
QStringList draggedFolders(const QMimeData &data);

} // namespace das
