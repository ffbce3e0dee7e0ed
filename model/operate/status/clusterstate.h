#pragma once

/// \file
/// Declares the data that NodeClient collects from the nodes of a cluster. The status report
/// and the deployment schedule are computed from this data alone, without contacting a host again.

#include "base/pack/keystore.h"
#include "base/plan/clusterplan.h"
#include "operate/logs/logfacts.h"
#include "operate/status/servicestate.h"
#include "operate/status/sparkmaster.h"
#include "operate/status/tablemeasurement.h"
#include "setup/change/nodeagreement.h"

#include <QDateTime>
#include <QSet>

#include <optional>

namespace das {

/// A lock on a node that keeps two deployments from changing the node at the same time. A
/// deployment holds it from its first change until it ends.
struct DeploymentLock {
    QString runId;
    /// Describes the deployment that holds the lock, for display: its user, computer and start
    /// time.
    QString holder;
};

/// Explains why an operation on a node has failed.
struct NodeFailure {
    QString cause;
    QString remedy = {}; ///< May be empty.
    /// True if ssh or sudo has failed, rather than the command that was to run on the node.
    bool isUnreachable = false;
    bool isAccessDenied = false;   ///< True if a server has refused the administrator's password.
    bool dependsOnSshUser = false; ///< True if ssh or sudo has refused the SSH user.
};

/// A Spark executor process that has exited in the last ten minutes although the WSO2 server on its
/// node kept running.
struct ExitedSparkExecutor {
    QString logFile;
    QString cause; ///< The last exception in the executor's log. May be empty.
};

/// The report that Java has written when the server or one of its tools crashed.
struct JavaCrash {
    QString reportFile;
    qint64 ageSeconds = 0;
};

/// A database that a server has used, and in place of which the plan has another one.
struct ReplacedDatabase {
    QString purpose; ///< The key of the database in the plan, such as "users" or "local".
    QString before;  ///< The file of an embedded database, or "HOST:PORT/NAME".
    QString after;
    qint64 byteCount = 0; ///< The size of the old database, or 0 if it is unknown.

    bool operator==(const ReplacedDatabase &) const = default;
};

/// The observed state of one node: its server process, files, lock and history.
struct NodeState {
    QString node; ///< The node's ID, or KnownNode::displayName() if the plan no longer has it.
    /// The time of the inspection. It is invalid if the state comes from a log file alone, without
    /// contacting the host.
    QDateTime observedAt = {};
    /// Set if the node could not be inspected. All following members are then unknown.
    std::optional<NodeFailure> failure = {};
    /// Another folder of the host in which the node has run, or an empty string.
    /// NodeClient::observe() leaves the value empty.
    QString otherHome = {};
    /// The random ID that DAS Setup has given the installation, if any. A copy has the same one.
    QString installationId = {};
    /// The host's boot ID with the device and inode of the installation folder. Two nodes with the
    /// same value are one folder. NodeClient::observe() leaves the value empty.
    QString folderId = {};
    bool isInstalled = false; ///< True if the product is unpacked in the installation folder.
    /// True if an undo was killed while it deleted the installation folder.
    bool isHalfDeleted = false;
    bool isHalfUnpacked = false; ///< True if unpacking the product pack was interrupted.
    bool hasPortal = false; ///< True if the installation has the web application for dashboards.
    /// True if the hosts file, the symbolic links and the service are as the plan needs them.
    bool isHostPrepared = false;
    bool hasRun = false; ///< True if a server has ever started in the installation folder.
    /// The time zone of a Java on the host that is given none. The three zones are empty if they
    /// are unknown, as they are for a folder on this computer.
    QString hostTimeZone = {};
    /// The time zone of the running server, or else the one with which it would start.
    QString serverTimeZone = {};
    /// The time zone of Spark's executors on the host, or else the one with which they would start.
    QString executorTimeZone = {};
    QList<ReplacedDatabase> replacedDatabases = {};
    /// The node that the installation folder was last deployed as, such as "node2 (192.0.2.12)", if
    /// that is another node than the planned one. Otherwise empty.
    QString otherNode = {};
    /// True if the node's working copy has artifacts that are in the Subversion repository.
    bool hasSynchronizedArtifacts = false;
    /// True if the plan uses Subversion, and none of the node's artifacts is in the repository yet.
    bool awaitsFirstCommit = false;
    /// An ID of the running server process, or empty if the server is stopped.
    QString server = {};
    QString unit = {};            ///< The systemd unit that starts the server, if there is one.
    bool runsOutsideUnit = false; ///< True if the running server was not started by that unit.
    /// True if no server runs, but its unit is not stopped. systemd may then start it at any time.
    bool isUnitBusy = false;
    /// True if the server process has been paused by a signal such as SIGSTOP.
    bool isServerSuspended = false;
    std::optional<DeploymentLock> lock = {};
    /// A value that changes with every installation and every undo, or "-" without a record.
    QString recordStamp = u"-"_s;
    /// True if an installation or an undo was interrupted, so that old and new files are mixed.
    bool isChangeInterrupted = false;
    /// The restart without which the running server goes on using earlier files.
    RestartNeed openRestart = RestartNeed::None;
    NodeHistory history = {};
    /// The SHA-256 hashes of the files that a plan can change, by path. A missing file has an empty
    /// hash.
    QHash<QString, QString> fileHashes = {};
    QStringList jarPaths = {}; ///< The jars in the folders for drivers and OSGi bundles.
    QString indexId = {};      ///< The index node ID. Empty if the server has never run.
    /// The other cluster members, as "address:port", according to this server's log. A server logs
    /// only the members that join after it, so older members can be missing (facts: logs, members).
    QStringList members = {};
    /// True if the server log still contains the lines from the server's start.
    bool logContainsServerStart = false;
    /// The information parsed from the server log since the last start, or an error if there is no
    /// log. It may describe an earlier server process than the one that is running now.
    Result<LogFacts> log = LogFacts();
    qint64 logAgeSeconds = 0;       ///< The seconds since the log was last written.
    qint64 serverUptimeSeconds = 0; ///< The seconds since the running process has started.
    /// The process IDs of all servers that run in the installation folder.
    QStringList serverProcessIds = {};
    /// The ports on which the server process listens, or std::nullopt if they could not be
    /// determined on the host.
    std::optional<QList<int>> openPorts = {};
    std::optional<qint64> freeMegabytes = {}; ///< The free space in the installation folder.
    /// The megabytes in the folders that grow, by their path relative to the server's folder. They
    /// are measured only if the disk has little space.
    QMap<QString, qint64> megabytesByFolder = {};
    /// The server's TLS certificate, read from the keystore that carbon.xml names. It is
    /// std::nullopt unless that keystore is a readable JKS file.
    std::optional<ServerCertificate> certificate = {};
    QString adminName = {}; ///< The administrator's user name. Empty if it is unknown.
    QList<ExitedSparkExecutor> exitedSparkExecutors = {};
    QString logPath = {};  ///< The path of the server's current log on its host.
    QString heapDump = {}; ///< The path of a heap dump from the server's last run, if there is one.
    bool isLogDeleted = false; ///< True if the log exists only as an open file of the server.
    /// The result of NodeClient::observeSpark(). It is std::nullopt if the node runs no master.
    std::optional<SparkMasterState> sparkMaster = {};
    std::optional<JavaCrash> lastCrash = {};

    /// Returns the paths of the files that no longer have the contents of the installed bundle.
    QStringList editedPaths() const;
    bool isRunning() const { return !server.isEmpty(); }
    bool wasInspected() const { return observedAt.isValid() && !failure; }
    /// Returns the seconds since `error`, which is one of `log`, was last logged.
    qint64 secondsSince(const LoggedError &error) const;
};

struct ClusterState {
    QList<NodeState> nodes;
    /// The servers around the cluster, or std::nullopt if they were not asked.
    std::optional<QList<ServiceState>> services = {};
    TableMeasurement tables = {};

    /// Returns the state of `node`, or nullptr if it was not inspected.
    const NodeState *find(const QString &node) const;
    /// Adds `state`, or replaces the earlier state of that node.
    void update(const NodeState &state);
};

/// Parses the key=value lines that `node.sh inspect` prints into the state of `node`.
/// Sets NodeState::failure if the output is incomplete. The server log in the output is not parsed
/// here, but by RemoteLog.
NodeState readNodeState(const QString &node, const QList<KeyValueLine> &lines,
                        const NodeIdentity &identity);

/// Returns the IDs of all running nodes that have joined the same cluster as the node `memberId`,
/// according to the server logs. The result includes `memberId`.
QSet<QString> nodesInClusterWith(const QString &memberId, const ClusterPlan &plan,
                                 const ClusterState &state);

/// Returns the state of Spark's active master. SparkMasterState::Standby means that all analyzers
/// were observed, and that none of their masters is active.
SparkMasterState stateOfSparkMasters(const ClusterPlan &plan, const ClusterState &state);

/// Compares the records of the nodes of `plan` that `state` has and that could be inspected.
NodeAgreement findAgreement(const ClusterPlan &plan, const ClusterState &state,
                            NodePlace place = NodePlace::Hosts);

/// Fails if `plan` lacks a node of the deployed cluster, and has one that no node knows and that
/// `state` does not show as installed. That one may be what is left of the cluster which the plan
/// means, while the others have joined another one.
Result<> checkPlanIsConfirmed(const ClusterPlan &plan, const ClusterState &state);

/// Marks the bundles in `state` that belong to another cluster, and discards the rest of the
/// history of the nodes that belong to another cluster now.
void separateOtherClusters(ClusterState &state, const NodeAgreement &agreement);

/// Returns the nodes that are in the deployment history but no longer in the plan. Nodes are
/// compared by address and installation folder. Invalid history entries are skipped, because the
/// history files on the hosts can be edited.
QList<KnownNode> nodesMissingFromPlan(const ClusterPlan &plan, const ClusterState &state);

} // namespace das
