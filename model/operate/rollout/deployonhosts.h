#pragma once

/// \file
/// Deploys a plan over SSH, undoes the last deployment, and starts and stops servers.
/// deployonhosts.cpp lists the phases of each kind of run.

#include "operate/rollout/hostcheck.h"
#include "operate/status/diagnosis.h"
#include "setup/run/deployment.h"

namespace das {

/// The runs that work on the hosts and their servers, and change no files of the product.
enum class HostOperation : quint8 {
    Check, ///< Checks that all nodes can be reached and are ready. It changes nothing.
    Start,
    Stop,
    Restart,
    Reindex, ///< Has the events indexed again that the search index may lack.
};

/// Describes how a run reaches the hosts, and what it may do there.
struct RolloutOptions {
    SshAccess access = {};
    /// True to check, start or stop the servers on this computer, without SSH.
    bool isLocal = false;
    /// True to deploy even to hosts that fail their check. The hosts then ask no service either.
    bool skipsHostChecks = false;
    /// True for a dry run that must not sign in to a database, from this computer or from a host.
    bool withholdsPasswords = false;
    /// The RolloutResult::databaseRefusals of an earlier run with the same passwords. These nodes
    /// fail again, and no host signs in, because a server may lock the user.
    QHash<QString, NodeFailure> knownDatabaseRefusals = {};
    /// True for a check that comes before the JDBC driver is chosen or downloaded.
    bool allowsMissingDriver = false;
    /// True to restart the servers one at a time, instead of stopping all of them together.
    bool isRolling = false;
    /// True to create missing databases and tables, which also tests the database passwords.
    bool createsDatabases = true;
    /// False if the user has said that moved data needs no copy in the pause.
    bool waitsForCopies = true;
    /// True to drop the records of the nodes that have left the plan and cannot be reached.
    /// Otherwise, each deployment tries to remove them.
    bool givesUpFormerNodes = false;
    /// The only node to start, stop or restart. If it is empty, all nodes are meant.
    QString selectedNode = {};
    /// For HostOperation::Reindex, the time from which all events are indexed again, in addition
    /// to those of the known gaps. It may be invalid.
    QDateTime reindexSince = {};
    SignInCallbacks signIn = {};
    /// Asks the user whether to sign in to the hosts of `nodes`. These nodes are not in the plan,
    /// and only one host lists them as members. Without a callback, they are not contacted.
    std::function<bool(const QStringList &nodes)> confirmSignIn = {};
};

struct RolloutResult : DeploymentResult {
    /// Translated sentences that say whether the events of a restart were indexed again.
    QString indexReport = {};
    bool hasIndexGap = false; ///< True if the run could not have those events indexed again.
    /// The diagnosis at the end of a deployment. It has no nodes if the run has ended earlier.
    /// After an undo, it has only the nodes that should be running.
    ClusterDiagnosis diagnosis = {};
    QHash<QString, HostCheck> hostChecks = {}; ///< The results by node ID.
    /// The error of each node from whose host a database server has refused the password.
    QHash<QString, NodeFailure> databaseRefusals = {};
};

/// Fails if the plan cannot be deployed over SSH. This is the case for a standalone server, which
/// has no address to connect to. It is also the case with WSO2's Secure Vault, which needs a
/// password typed in on each host.
Result<> checkSshDeploymentSupport(const ClusterPlan &plan);

/// Deploys the plan to the hosts. Depending on `request.kind`, it can instead compare, perform a
/// dry run, read the history, or undo the last deployment. To resume a failed or stopped run, call
/// it again. The repetition of an undo only finishes it.
///
/// Problems with a node are reported in the result. The function itself fails for problems on this
/// computer, such as an unreadable product pack.
Result<RolloutResult> deployOnHosts(const DeploymentInput &input, const RunRequest &request,
                                    const RolloutOptions &options,
                                    const RunCallbacks &callbacks = {});

/// Carries out `operation` on the hosts, and reports problems as deployOnHosts() does. The
/// repetition of an interrupted restart only finishes it.
Result<RolloutResult> operateHosts(const DeploymentInput &input, HostOperation operation,
                                   const RolloutOptions &options,
                                   const RunCallbacks &callbacks = {});

} // namespace das
