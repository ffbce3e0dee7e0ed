#pragma once

/// \file
/// Deploys a plan, undoes the last deployment, and starts and stops servers. The command line and
/// the window both call deploy(). deployment.cpp lists the phases of each kind of run.

#include "operate/ssh/sshtransport.h"
#include "operate/status/diagnosis.h"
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

/// Describes the operation that deploy() carries out. Unlike RunCallbacks, it affects the review.
struct RunRequest {
    DeploymentKind kind = DeploymentKind::Deploy;
    SshAccess access = {};
    /// True to use the folders on this computer instead of SSH. A deployment or an undo then only
    /// changes files: it checks no host, starts no server, and changes nothing outside the folders.
    bool isLocal = false;
    /// True to deploy even to hosts that fail their check. The hosts then ask no service either.
    bool skipsHostChecks = false;
    /// True for a check that comes before the JDBC driver is chosen or downloaded.
    bool allowsMissingDriver = false;
    /// True to let an undo also replace files that were edited since. Their backup keeps a copy.
    bool restoresEditedFiles = false;
    /// Like `restoresEditedFiles`, but only on the nodes whose edits the review has named.
    bool restoresReviewedEdits = false;
    /// Has the effect of ClusterSettings::closesEventPorts for this run.
    bool closesEventPorts = false;
    /// True to create missing databases and tables, which also tests the database passwords. It has
    /// no effect in folders.
    bool createsDatabases = true;
    /// True to drop the records of the nodes that have left the plan and cannot be reached.
    /// Otherwise, each deployment tries to remove them.
    bool givesUpFormerNodes = false;
    /// True to write a quarter of the folders at a time, for a progress bar. Folders that are
    /// written
    /// together also finish together.
    bool writesInPortions = false;
    /// The IDs of the nodes that the user has excluded from this deployment.
    QStringList skippedNodes = {};
    /// The only node to start, stop or restart. If it is empty, all nodes are meant.
    QString selectedNode = {};
    /// For DeploymentKind::Reindex, the time from which all events are indexed again, in addition
    /// to those of the known gaps. It may be invalid.
    QDateTime reindexSince = {};
    /// The known state of the databases, the other services and the jars. A deployment in folders
    /// writes it into START-HERE.txt and the runbook.
    Readiness readiness = {};
    /// The DeploymentResult::failedTests of a dry run, if the user has chosen to go on anyway.
    QStringList acceptedFailures = {};
};

/// The questions that a run asks its user, and the reports that it gives. The functions are called
/// in the thread that has called deploy().
struct RunCallbacks {
    /// Returns the passwords that the run needs and DeploymentInput::secrets lacks. It must fail
    /// unless it has all required ones. If the callback is empty, such a run fails.
    std::function<Result<Secrets>(const PasswordRequest &request)> requestPasswords = {};

    SignInCallbacks signIn = {};
    /// Asks the user whether to sign in to the hosts of `nodes`. These nodes are not in the plan,
    /// and only one host lists them as members. Without a callback, they are not contacted.
    std::function<bool(const QStringList &nodes)> confirmSignIn = {};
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
    /// Receives the state of all nodes whenever it changes.
    std::function<void(const QList<NodeProgress> &nodes)> reportProgress = {};
    /// Receives the translated title of each phase that begins, such as "Checking the hosts".
    std::function<void(const QString &title)> reportPhase = {};
    /// Returns whether the user has asked to stop. It is polled several times a second and, unlike
    /// the other callbacks, can be called in any thread.
    std::function<StopRequest()> stopRequest = {};
};

/// Returns true if a run with `request` only changes files in folders on this computer.
bool changesOnlyFiles(const RunRequest &request);

/// Describes the next steps after a deployment in folders, for the closing message of the run.
struct FolderHandover {
    RemainingWork work = {};  ///< It names only the nodes whose folders were changed.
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
    /// Translated sentences that say whether the events of a restart were indexed again.
    QString indexReport = {};
    bool hasIndexGap = false; ///< True if the run could not have those events indexed again.
    bool hasFinishedInterruptedChange = false; ///< True if that was done before the review.
    /// The risks that the host check has found. Those of risksOfPlan() are not included.
    QList<Risk> hostRisks = {};
    /// A translated sentence for each failed test of a service, as found before any change.
    QStringList failedTests = {};
    /// The diagnosis at the end of a deployment. It has no nodes if the run has ended earlier.
    /// After an undo, it has only the nodes that should be running.
    ClusterDiagnosis diagnosis = {};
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

/// Fails if the plan cannot be deployed over SSH. This is the case for a standalone server, which
/// has no address to connect to. It is also the case with WSO2's Secure Vault, which needs a
/// password typed in on each host.
Result<> checkSshDeploymentSupport(const ClusterPlan &plan);

/// Deploys the plan to the nodes. Depending on `request.kind`, it can instead check the nodes,
/// perform a dry run, undo the last deployment, or start and stop servers. To resume a failed or
/// stopped run, call it again. The repetition of an undo or a restart only finishes it.
///
/// Problems with a node are reported in the result. The function itself fails for problems on this
/// computer, such as an unreadable product pack.
Result<DeploymentResult> deploy(const DeploymentInput &input, const RunRequest &request,
                                const RunCallbacks &callbacks = {});

} // namespace das
