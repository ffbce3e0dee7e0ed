#pragma once

/// \file
/// Deploys a plan into installation folders on this computer, and undoes the last deployment there.
/// The request, the callbacks and the result are those of every way to deploy.

#include "setup/change/deploymentinput.h"
#include "setup/output/handover.h"
#include "setup/review/pendingchanges.h"
#include "setup/review/review.h"
#include "setup/run/outcome.h"

#include <functional>

namespace das {

enum class StopRequest : quint8 {
    None,
    AfterStep, ///< Stops after the current step, and unlocks the nodes.
    Now,       ///< Returns at once. A restart that is under way finishes on its host.
};

/// Describes the operation that a run carries out. Unlike RunCallbacks, it affects the review.
struct RunRequest {
    DeploymentKind kind = DeploymentKind::Deploy;
    /// True to let an undo also replace files that were edited since. Their backup keeps a copy.
    bool restoresEditedFiles = false;
    /// Like `restoresEditedFiles`, but only on the nodes whose edits the review has named.
    bool restoresReviewedEdits = false;
    /// True to write a quarter of the folders at a time, for a progress bar. Folders that are
    /// written together also finish together.
    bool writesInPortions = false;
    /// The IDs of the nodes that the user has excluded from this deployment.
    QStringList skippedNodes = {};
    /// The known state of the databases, the other services and the jars. A deployment in folders
    /// writes it into the runbook.
    Readiness readiness = {};
    /// The DeploymentResult::failedTests of a dry run, if the user has chosen to go on anyway.
    QStringList acceptedFailures = {};
};

/// The questions that a run asks its user, and the reports that it gives. The functions are called
/// in the thread that has started the run.
struct RunCallbacks {
    /// Returns the passwords that the run needs and DeploymentInput::secrets lacks. It must fail
    /// unless it has all required ones. If the callback is empty, such a run fails.
    std::function<Result<Secrets>(const PasswordRequest &request)> requestPasswords = {};

    /// Creates the key pair that the plan still lacks, and enters its keystore and its password in
    /// `input`. If the callback is empty, a run that needs the key pair fails.
    std::function<Result<>(DeploymentInput &input)> createKeyPair = {};
    /// Asks the user whether to take over the locks of another, unfinished deployment. `holder`
    /// describes who started it. If the callback is empty, the answer is no.
    std::function<bool(const QString &holder)> confirmTakeOver = {};
    /// Receives the review before the user is asked about the lock, the risks and the changes.
    std::function<void(const Review &review)> reportReview = {};
    /// Asks the user to accept all of `risks` before anything is changed. It is called only if
    /// there are any. If the callback is empty, the answer is no.
    std::function<bool(const QList<Risk> &risks)> acceptRisks = {};
    /// Asks the user to confirm the deployment before anything is changed. If the callback is
    /// empty, the deployment proceeds.
    std::function<bool(const Review &review)> confirmChanges = {};
    /// Asks the user whether to go on in spite of DeploymentResult::failedTests, before anything is
    /// changed. If the callback is empty, the answer is no.
    std::function<bool(const QStringList &failures)> acceptFailedTests = {};
    /// Asks the user while all servers are stopped. `task` says what to do first. If the callback
    /// is empty, a run that would have to wait refuses before anything stops.
    std::function<bool(const QString &task, const QString &question)> askInPause = {};
    /// Receives the state of all nodes whenever it changes.
    std::function<void(const QList<NodeProgress> &nodes)> reportProgress = {};
    /// Receives the translated title of each phase that begins, such as "Checking the hosts".
    std::function<void(const QString &title)> reportPhase = {};
    /// Returns whether the user has asked to stop. It is polled several times a second and, unlike
    /// the other callbacks, can be called in any thread.
    std::function<StopRequest()> stopRequest = {};
};

/// Describes the next steps after a deployment in folders, for the closing message of the run.
struct FolderHandover {
    RemainingWork work = {};
    QString runbookPath = {}; ///< Empty if no folder was changed.
};

struct DeploymentResult {
    enum class Status : quint8 {
        Done,
        /// All changes were made, but the diagnosis has an error, or a server is still starting.
        NotWorking,
        Failed,   ///< At least one node has NodeProgress::hasFailed.
        Stopped,  ///< The user has requested a stop.
        Declined, ///< The user has answered no to a confirmation prompt.
    };

    Status status = Status::Done;
    QList<NodeProgress> nodes = {};
    /// Describes a problem that did not make the deployment fail.
    QString warning = {};
    bool hasFinishedInterruptedChange = false; ///< True if that was done before the review.
    /// A translated sentence for each failed test of a service, as found before any change.
    QStringList failedTests = {};
    std::optional<Review> review = {}; ///< Set if the run has come as far as its review.
    /// The deployments that are in effect, oldest first. Only DeploymentKind::History sets them.
    QList<PastDeployment> history = {};
    /// True if the next undo only finishes an interrupted or failed one.
    bool hasInterruptedUndo = false;
    FolderHandover handover = {};
    Outcome outcome = {}; ///< The result in words. It is set when the run has ended.

    /// Returns the name of the first node that has failed, the cause and the advice, or an empty
    /// string if none has failed.
    QString firstFailureText() const;
};

/// Deploys the plan into the nodes' folders on this computer. Depending on `request.kind`, it can
/// instead compare, perform a dry run, read the history, or undo the last deployment. It checks no
/// host, starts no server, and changes nothing outside the folders. To resume a failed or stopped
/// run, call it again. The repetition of an undo only finishes it.
///
/// Problems with a node are reported in the result. The function itself fails for other problems,
/// such as an unreadable product pack.
Result<DeploymentResult> deployInFolders(const DeploymentInput &input, const RunRequest &request,
                                         const RunCallbacks &callbacks = {});

} // namespace das
