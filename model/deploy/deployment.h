#pragma once

/// \file
/// Deploys a plan over SSH, or undoes the last deployment. The command line and the window both
/// call deploy(). deployment.cpp lists its phases.

#include "cluster/diagnosis.h"
#include "deploy/nodeprogress.h"
#include "remote/sshsession.h"
#include "work/deploymentinput.h"

#include <functional>

namespace das {

enum class DeploymentKind : quint8 {
    Check,        ///< Checks that all nodes can be reached and are ready. It changes nothing.
    CheckLocally, ///< Runs the same checks as Check, for installation folders on this computer.
    DryRun,       ///< Finds out what Deploy would do on each node. It changes nothing.
    Deploy,
    Undo,
};

enum class StopRequest : quint8 {
    None,
    AfterStep, ///< Finishes the current step, and releases the nodes.
    Now,       ///< Returns at once. A restart that is under way finishes on its host.
};

/// The planned actions of a deployment, which the user confirms before the first change.
struct DeploymentReview {
    QList<NodeProgress> nodes;
    /// The number of nodes that stop because they are no longer in the plan.
    int removedNodeCount = 0;
    bool stopsServers = false; ///< True if a running server stops, even for a restart.
    /// The paths of the files that will change, by node ID. Empty for an undo.
    QMap<QString, QStringList> files = {};
    /// A warning about what may be lost while servers stop. It is empty if no server stops.
    QString risks = {};
    QStringList movingNodes = {}; ///< The nodes that move to another installation folder.
};

/// Creates the databases from this computer, and returns a summary for the user. It must return
/// soon after `isCancelled` becomes true.
using DatabasePreparation = std::function<Result<QString>(const CancelCheck &isCancelled)>;

/// The options of a run. All callbacks are called in the thread that has called deploy().
struct DeploymentOptions {
    DeploymentKind kind = DeploymentKind::Deploy;
    SshAccess access = {};
    /// A file like the settings.yml of `das-setup ansible`, which overrides `access`. May be empty.
    QString settingsFile = {};
    bool skipsHostChecks = false;  ///< True to deploy even to hosts that fail their check.
    QStringList skippedNodes = {}; ///< The IDs of nodes that are left for a later run.
    /// Creates the databases. If the function is empty, the databases are not touched.
    DatabasePreparation prepareDatabases = {};

    SignInQuestions signIn = {};
    /// Asks whether to take over from the unfinished run of `holder`. An empty function declines.
    std::function<bool(const QString &holder)> confirmTakeOver = {};
    /// Asks whether a temporary firewall rule may close the event ports of each receiver while it
    /// restarts. It is only called if one restarts. An empty function declines.
    std::function<bool()> confirmClosingEventPorts = {};
    /// Asks the user to confirm before the first change. An empty function counts as a
    /// confirmation.
    std::function<bool(const DeploymentReview &review)> confirmChanges = {};
    /// Receives the state of all nodes whenever it changes.
    std::function<void(const QList<NodeProgress> &nodes)> reportProgress = {};
    /// Receives the translated title of each phase that begins, such as "Checking the hosts".
    std::function<void(const QString &title)> reportPhase = {};
    /// Returns whether the user has asked to stop. It is polled several times a second and, unlike
    /// the other callbacks, can be called in any thread.
    std::function<StopRequest()> stopRequest = {};
};

struct DeploymentResult {
    enum class Outcome : quint8 {
        Done,
        Failed,   ///< At least one node has NodeProgress::hasFailed.
        Stopped,  ///< The user has requested a stop.
        Declined, ///< The user has declined a question. Nothing was changed.
    };

    Outcome outcome = Outcome::Done;
    QList<NodeProgress> nodes = {};
    QString warning = {}; ///< A problem that did not make the run fail, or a dry run's risks.
    /// The diagnosis at the end of a deployment. It has no nodes if the run has ended earlier.
    ClusterDiagnosis diagnosis = {};
};

/// Returns the path of ansible-playbook. Fails with installation advice if it is missing.
Result<QString> findAnsible();

/// Inspects the nodes and brings them in line with the plan, or does what `options.kind` says.
/// After a failure or a stop, the same call resumes the deployment.
///
/// Problems with a node are reported in the result. The function itself fails for problems on this
/// computer, such as an unreadable product pack or a missing Ansible.
Result<DeploymentResult> deploy(const DeploymentInput &work, const DeploymentOptions &options);

} // namespace das
