#pragma once

#include "frame/page/dialogs.h"
#include "frame/session/filewatcher.h"
#include "frame/session/planrecovery.h"

#include <QTimer>

#include <functional>

namespace das {

class PlanSession;

/// Implements the window's Open, Save and recovery actions, including their dialogs. It reloads a
/// plan whose file another program has changed.
class PlanFiles : public QObject {
    Q_OBJECT

public:
    PlanFiles(PlanSession &session, Dialogs &dialogs, QObject *parent = nullptr);

    /// Replaces the dialogs that were passed to the constructor. Does not take ownership.
    void setDialogs(Dialogs &dialogs) { m_dialogs = &dialogs; }

    /// While `isInUse` is true, requests to replace the open plan are ignored, and a reload waits.
    void setPlanInUse(bool isInUse);
    /// Opens a plan after offering to save the current one. Shows a file dialog if `path` is empty.
    void open(const QString &path = {});
    /// Offers to save the current plan, and then replaces it with `plan`, which has no file yet.
    /// Calls `onStarted` afterwards. If the user cancels or saving fails, the current plan stays.
    void startUnsavedPlan(const ClusterPlan &plan, const std::function<void()> &onStarted);
    /// Offers to save the current plan, and then starts a new cluster like that of the plan file
    /// `path`. If `path` is empty, that is the current plan.
    void startCopy(const QString &path = {});
    void save();
    /// Asks for another file, and moves the plan there. A user who wants a second cluster instead
    /// is led to startCopy().
    void saveAs();
    /// Saves the plan without asking the user. Does nothing if the plan has neither a file nor a
    /// name, or if another program has changed the file. If saving fails, the plan stays modified,
    /// and offerToSave() asks about it later. A plan that has a file is also saved shortly after
    /// each change.
    void saveAutomatically();
    /// Returns true if the plan has changes that are not about to be saved.
    bool hasUnsavedChanges() const;
    /// Offers to save unsaved changes, if there are any, and then calls `onDone`. Does not call
    /// `onDone` if the user cancels or saving fails.
    void offerToSave(const std::function<void()> &onDone);
    /// Offers to recover the unsaved plan of a program that crashed, if there is such a plan.
    void offerRecovery();
    /// Opens a plan file that is dropped on the watched window.
    bool eventFilter(QObject *watched, QEvent *event) override;

signals:
    /// Emitted after a plan has been opened or recovered.
    void opened();
    void copyStarted();
    /// Emitted after the attempt to save that follows a change, even if it has failed.
    void saveAttempted();

private:
    void saveAsync(const std::function<void()> &onDone);
    void askForPlanFile(const Dialogs::PathCallback &onChosen);
    void moveTo(const QString &path);
    void followFile();
    void reload();
    void addToRecentPlans();

    PlanSession &m_session;
    Dialogs *m_dialogs;
    bool m_isPlanInUse = false;
    /// True if a change of the file is still to be looked at, because the plan was in use.
    bool m_awaitsReload = false;
    bool m_isAskingToReload = false;
    FileWatcher m_fileWatcher;
    QTimer m_saveTimer;
    PlanRecovery m_crashRecovery;
};

} // namespace das
