#pragma once

/// \file
/// Connects deploy() to the window. Each question of a run is a dialog, and the run waits for the
/// answer in its worker thread. It then carries out exactly what the user has seen.

#include "operate/rollout/anyrun.h"

namespace das {

class ClusterTask;
class ClusterTasks;
class Dialogs;

/// A call of deploy() whose questions are dialogs. Use it only in the worker thread of its task.
class InteractiveRun {
public:
    InteractiveRun(const ClusterTasks &tasks, ClusterTask &task) : m_tasks(tasks), m_task(task) {}

    /// Calls deploy(), and asks about sign-ins to former nodes, another deployment and passwords.
    /// The caller shows the review. Without `callbacks.stopRequest`, the run stops when its task is
    /// cancelled.
    ///
    /// A problem on this computer is returned as a failed result, so there is always an outcome.
    RolloutResult deploy(const DeploymentInput &input, const AnyRequest &request,
                         AnyCallbacks callbacks);

private:
    bool confirmSignIn(const QStringList &nodes) const;
    bool confirmTakeOver(const QString &holder) const;
    bool acceptFailedTests(const QStringList &failures) const;
    Result<Secrets> requestPasswords(const PasswordRequest &request, const ClusterPlan &plan) const;
    Result<QString> askForPassword(const QString &name, const ClusterPlan &plan) const;
    Result<QString> generateAdminPassword() const;

    const ClusterTasks &m_tasks;
    ClusterTask &m_task;
};

/// Returns the cause and the details of `outcome`, each on a line of its own.
QString outcomeText(const Outcome &outcome);

/// Returns true if `review` shows that DAS Setup or somebody else has configured a node before.
bool hasDeployedNodes(const Review &review);

/// Lists `failures`, and asks whether to go on with the button `acceptText`.
void askAboutFailedTests(Dialogs &dialogs, const QStringList &failures, const QString &acceptText,
                         const std::function<void(bool)> &answer);

} // namespace das
