#pragma once

#include "frame/widgets/popover.h"
#include "operate/import/remoteimport.h"

#include <QFutureWatcher>

class QLabel;
class QLineEdit;
class QMimeData;
class QPushButton;

namespace das {

class PathList;
class StateIcon;

/// The "Import existing cluster" popover. The user enters the SSH address of one node, or adds the
/// installation folders of all nodes. The import runs in a worker thread.
class ReadClusterPopover : public Popover {
    Q_OBJECT

public:
    explicit ReadClusterPopover(QWidget *host);
    ~ReadClusterPopover() override;

    /// Opens the popover and adds `homes` to the folders that it already lists.
    void openWithFolders(const QStringList &homes, QWidget *anchor);
    void addInstallationFolders(const QStringList &homes);
    /// Returns true if the user has entered hosts, and not only folders.
    bool importsOverSsh() const { return !addresses().isEmpty(); }

signals:
    void addFolderRequested();
    void clusterImported(const das::ImportedCluster &cluster);

protected:
    void accept() override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    /// The result of one attempt to import a cluster. If the import needs an answer from the user,
    /// such as an SSH password, ImportAttempt::cluster is empty and ImportAttempt::remote holds the
    /// question.
    struct ImportAttempt {
        RemoteImport remote;
        std::optional<Result<ImportedCluster>> cluster;
    };

    QLayout *createAddressRow();
    QLayout *buildFooter();
    void updatePasswordFieldTexts();
    QStringList addresses() const;
    void runImport(const RemoteImport &remote);
    void askForPasswordOrHostKeyTrust();
    void finishImport();
    void resetImport();
    void refresh();
    void showStatus(const QString &iconName, const QString &text);

    QLineEdit *m_address = nullptr;
    QLineEdit *m_password = nullptr;
    QLabel *m_foldersHintLabel = nullptr;
    PathList *m_installationFolderList;
    StateIcon *m_stateIcon = nullptr;
    QLabel *m_statusLabel = nullptr;
    QPushButton *m_importButton = nullptr;
    QPushButton *m_skipHostButton = nullptr;
    /// The state of an import over SSH that is waiting for an answer from the user, if any.
    RemoteImport m_remoteImport;
    QFutureWatcher<ImportAttempt> m_watcher;
};

/// Returns the local folders among the dragged paths.
QStringList draggedFolders(const QMimeData &data);

} // namespace das
