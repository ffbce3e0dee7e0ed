#pragma once

/// \file
/// Declares the data that HostClient collects from the nodes of a cluster. The status report
/// and the deployment schedule are computed from this data alone, without contacting a host again.

#include "base/pack/keystore.h"
#include "operate/logs/logfacts.h"
#include "operate/status/servicestate.h"
#include "operate/status/sparkmaster.h"
#include "operate/status/tablemeasurement.h"
#include "setup/script/nodeinstallation.h"

#include <QSet>

namespace das {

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

/// The observed state of a node's server, of the server's log, and of its host.
struct NodeObservation {
    bool hasPortal = false; ///< True if the installation has the web application for dashboards.
    /// True if the hosts file, the symbolic links and the service are as the plan needs them.
    bool isHostPrepared = false;
    /// True if the node's working copy has artifacts that are in the Subversion repository.
    bool hasSynchronizedArtifacts = false;
    /// True if the plan uses Subversion, and none of the node's artifacts is in the repository yet.
    bool awaitsFirstCommit = false;
    QString unit = {};            ///< The systemd unit that starts the server, if there is one.
    bool runsOutsideUnit = false; ///< True if the running server was not started by that unit.
    /// True if no server runs, but its unit is not stopped. systemd may then start it at any time.
    bool isUnitBusy = false;
    /// True if the server process has been paused by a signal such as SIGSTOP.
    bool isServerSuspended = false;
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
    /// The result of HostClient::observeSpark(). It is std::nullopt if the node runs no master.
    std::optional<SparkMasterState> sparkMaster = {};
    std::optional<JavaCrash> lastCrash = {};

    /// Returns the seconds since `error`, which is one of `log`, was last logged.
    qint64 secondsSince(const LoggedError &error) const;
};

struct NodeState : NodeInstallation, NodeObservation {};

struct ClusterState : NodeList<NodeState> {
    /// The servers around the cluster, or std::nullopt if they were not asked.
    std::optional<QList<ServiceState>> services = {};
    TableMeasurement tables = {};

    /// Returns the state without the observations, as a NodeState converts to a NodeInstallation.
    operator Installations() const { return {{nodes.begin(), nodes.end()}}; }
};

/// Parses the lines that the command "inspect" prints on a host. The server log in the output is
/// not parsed here, but by RemoteLog.
NodeObservation readObservation(const QList<KeyValueLine> &lines);

/// Returns the IDs of all running nodes that have joined the same cluster as the node `memberId`,
/// according to the server logs. The result includes `memberId`.
QSet<QString> nodesInClusterWith(const QString &memberId, const ClusterPlan &plan,
                                 const ClusterState &state);

/// Returns the state of Spark's active master. SparkMasterState::Standby means that all analyzers
/// were observed, and that none of their masters is active.
SparkMasterState stateOfSparkMasters(const ClusterPlan &plan, const ClusterState &state);

/// Fails if `plan` lacks a node of the deployed cluster, and has one that no node knows and that
/// `state` does not show as installed. That one may be what is left of the cluster which the plan
/// means, while the others have joined another one.
Result<> checkPlanIsConfirmed(const ClusterPlan &plan, const ClusterState &state);

/// Returns the nodes that are in the deployment history but no longer in the plan. Nodes are
/// compared by address and installation folder. Invalid history entries are skipped, because the
/// history files on the hosts can be edited.
QList<KnownNode> nodesMissingFromPlan(const ClusterPlan &plan, const ClusterState &state);

} // namespace das
