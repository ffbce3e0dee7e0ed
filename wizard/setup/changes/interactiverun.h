#pragma once

/// \file
/// Connects a run to the window. Each question of a run is a dialog, and the run waits for the
/// answer in its worker thread. It then carries out exactly what the user has seen.

#include "setup/run/deployment.h"

namespace das {

class ClusterTask;
class Dialogs;

/// A run for the worker thread of `task`. The caller shows the review. A problem on this computer
/// is returned as a failed result, so there is always an outcome.
using InteractiveRun = std::function<DeploymentResult(
    ClusterTask &task, const DeploymentInput &input, const RunCallbacks &callbacks)>;

/// Returns a run that calls deployInFolders() with the callbacks of withDialogs().
InteractiveRun runInFolders(const RunRequest &request);

/// Adds to `callbacks` the questions about another deployment, passwords and failed tests. Without
/// `callbacks.stopRequest`, the run stops when `task` is cancelled. The other arguments must
/// outlive the result.
RunCallbacks withDialogs(RunCallbacks callbacks, ClusterTask &task, const ClusterPlan &plan,
                         const RunRequest &request);

DeploymentResult resultOfLocalFailure(const Error &error);

/// Returns the cause and the details of `outcome`, each on a line of its own.
QString outcomeText(const Outcome &outcome);

/// Returns true if `review` shows that DAS Setup or somebody else has configured a node before.
bool hasDeployedNodes(const Review &review);

/// Lists `failures`, and asks whether to go on with the button `acceptText`.
void askAboutFailedTests(Dialogs &dialogs, const QStringList &failures, const QString &acceptText,
                         const std::function<void(bool)> &answer);

} // namespace das
