#pragma once

#include "apply/restorehomes.h"
#include "page/dialogs.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

/// Restores the files that installation folders had before the last deployment. The work runs in a
/// worker thread. The user is asked first if files were edited after the deployment.
class LocalUndoController : public QObject {
    Q_OBJECT

public:
    explicit LocalUndoController(QObject *parent = nullptr);

    bool isRunning() const { return m_watcher.isRunning(); }
    /// Starts restoring the installation folders `homes`. Do not call this while isRunning() is
    /// true.
    void start(const QStringList &homes, Dialogs &dialogs);
    /// Offers to restore the installation folders if the program ended during an earlier
    /// deployment.
    void offerRestoreAfterInterruption(Dialogs &dialogs);

signals:
    /// Emitted with the restored folders. The list is empty if the restore failed or was declined.
    void finished(const QStringList &homes);

private:
    void run(EditedFilePolicy edited);
    void handleRestoreOutcome(const Result<RestoreOutcome> &outcome);
    void confirmReplacingEditedFiles(const QList<EditedFile> &files);

    QStringList m_foldersToRestore;
    QPointer<Dialogs> m_dialogs;
    QFutureWatcher<Result<RestoreOutcome>> m_watcher;
};

/// Records in the settings which installation folders are being written, so that the next start of
/// the program can detect an interrupted deployment.
void recordFoldersBeingDeployed(const QStringList &homes);
void clearFoldersBeingDeployed();

} // namespace das
