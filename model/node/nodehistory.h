#pragma once

#include "plan/clusterplan.h"
#include "support/timespan.h"

#include <QHash>
#include <QMap>
#include <QStringList>

namespace das {

/// A node that is recorded in the deployment history. The plan may no longer contain it.
struct KnownNode {
    QString id;
    QString address;
    QString home;
    /// The ID that the node's installation had at the end of the last deployment that listed it.
    /// It is empty if that is unknown, and operator==() ignores it.
    QString installationId = {};

    /// Returns the ID with the address, such as "receiver2 (192.0.2.206)". The address
    /// distinguishes a removed node from a new node that reuses its ID.
    QString displayName() const;
    /// Returns the node's fields, separated by tabs, as the history stores them.
    QString toHistoryRecord() const;
    bool hasAddressAndFolder(const QString &otherAddress, const QString &otherHome) const
    {
        return address == otherAddress && home == otherHome;
    }
    bool operator==(const KnownNode &other) const
    {
        return id == other.id && hasAddressAndFolder(other.address, other.home);
    }
};

/// Identifies the node to which an entry of the deployment history belongs. This is needed because
/// an installation folder that was copied for another cluster still contains the history of the
/// original node.
struct NodeIdentity {
    QString domain;
    QString address;
    QString home;

    /// Returns true if both identities describe the same node. This is the case if the cluster
    /// domain matches, or if both the address and the installation folder match. A node is
    /// therefore still recognized after its domain has changed or it has moved, but not after both
    /// at once. Without a domain and an address, `other` stands for whichever node is in a folder.
    bool isSameNodeAs(const NodeIdentity &other) const
    {
        return domain == other.domain || (address == other.address && home == other.home) ||
               (other.domain.isEmpty() && other.address.isEmpty());
    }
    bool operator==(const NodeIdentity &) const = default;
};

/// Tells which running servers must restart so that a node's new files take effect.
enum class RestartNeed : quint8 {
    None,
    ThisServer,
    AllServersTogether, ///< Servers with the old and the new files cannot form one cluster.
};

/// The record of one changed file in a backup.
struct BackupFileRecord {
    QString before; ///< The SHA-256 hash before the deployment. Empty if the file was created.
    QString after;  ///< The SHA-256 hash after the deployment. Empty if the file was removed.
    QString path;   ///< Relative to the installation folder.

    bool operator==(const BackupFileRecord &) const = default;
};

/// The number of deployments that can always be undone. resources/node/merge.sh merges the backups
/// of the earlier ones.
inline constexpr int kUndoableDeploymentCount = 5;

/// Describes a deployment on one node, and the backup of the files that it has replaced.
/// resources/node/backups.sh documents the layout of a backup.
struct Backup {
    QString name; ///< The folder name, such as "20261122T101500Z-101".
    QList<BackupFileRecord> files = {};
    /// The ID of the deployment, which sorts by time. Empty if the backup was made by hand.
    QString deployment = {};
    /// The command that starts the server with these files, or empty if it is unknown.
    QString startCommand = {};
    /// The ID of the server process that was running before the deployment changed the files. Empty
    /// if the server was stopped at that time.
    QString previousServerProcessId = {};
    /// The restart that a server needs if it was running during the deployment.
    RestartNeed restartNeed = RestartNeed::ThisServer;
    bool isInterrupted = false;
    /// True if a deployment of another cluster made this backup, and the installation folder was
    /// later copied.
    bool belongsToOtherCluster = false;
    QString author = {};    ///< The deploying user as "user@computer", or empty if unknown.
    QString clusterId = {}; ///< Empty unless version 3.0 or later has deployed over SSH.
    /// The JSON of the stored plan. It is empty if the backup has none. Of a node that was only
    /// observed, only the last backup has it.
    QByteArray plan = {};
    QString nodeId = {}; ///< The node's ID in that plan. Only version 3.1 and later record it.
    /// The node that has written the backup. It is unknown for a folder of version 2.0.
    std::optional<NodeIdentity> identity = {};
    std::optional<Roles> roles = {}; ///< The roles that the node was deployed with, if recorded.

    bool isRestored() const { return name.endsWith(".restored"_L1); }
    /// Returns true if this backup stands for all earlier deployments too. It has the original
    /// files and the record of the last of them, and is restored only when the node is removed.
    bool isMerged() const { return name.contains(".merged"_L1); }
    const BackupFileRecord *findFile(const QString &path) const;

    bool needsRestart() const { return restartNeed != RestartNeed::None; }
    bool splitsCluster() const { return restartNeed == RestartNeed::AllServersTogether; }
    bool operator==(const Backup &) const = default;
};

/// Returns true if one of the deployments that made `backups` has installed a keystore.
bool hasDeployedKeystore(const QList<Backup> &backups);

/// The record that an undo or a restart writes on a node before changing it. The node's files do
/// not show how far an interrupted operation has come, so the next run reads this record.
struct OperationRecord {
    /// The state in which the operation leaves the node's server.
    enum class ServerGoal : quint8 { Unchanged, Running, Stopped };

    QString id;              ///< The ID of the run that has begun the operation on all nodes.
    QString lastBackup = {}; ///< NodeHistory::lastBackupName() at that time.
    QString server = {};     ///< The ID of the server process at that time, or an empty string.
    /// The newest backup that stays in effect, or "-" for none. Empty if the files do not change.
    QString restoreTo = {};
    ServerGoal serverGoal = ServerGoal::Unchanged;
    QString endingRun = {}; ///< The ID of the run that has ended the operation, or an empty string.

    /// Returns the fields except `endingRun`, separated by tabs, as the history stores them.
    QString toHistoryRecord() const;
    bool operator==(const OperationRecord &) const = default;
};

/// The history of earlier deployments, as stored on one node. The file format is documented in
/// resources/node/deployment.sh.
struct NodeHistory {
    QList<Backup> backups = {};  ///< The backups that have not been restored, oldest first.
    QList<KnownNode> nodes = {}; ///< The nodes that may be part of the cluster.
    /// The nodes that each deployment has removed, by deployment ID.
    QHash<QString, QList<KnownNode>> removedNodes = {};
    /// Maps each node name to the ID under which the node owns search index shards. A replacement
    /// node must reuse that ID to take over the shards.
    QHash<QString, QString> indexIdByNodeName = {};
    /// The ID of the last deployment that finished on all nodes.
    QString lastFinishedDeploymentId = {};
    /// The IDs of the deployments that have finished on this node, and were not undone on it.
    QStringList finishedDeployments = {};
    QStringList undoneDeployments = {}; ///< The IDs of the deployments that were undone over SSH.
    /// The IDs of the nodes that needed no change and so have recorded nothing, by deployment ID.
    QHash<QString, QStringList> unchangedNodes = {};
    /// The identities (cluster domain, address and folder) that this node had in earlier
    /// deployments. There are several if, for example, its folder was renamed. The list is empty if
    /// this cluster was never deployed to the node.
    QList<NodeIdentity> previousNodeIdentities = {};
    /// True if the deployment that made the newest backup changed a database password, but kept the
    /// database user and URL.
    bool lastDeploymentChangedPassword = false;
    /// True if part of the deployment history on the node cannot be parsed.
    bool isDamaged = false;
    /// The last "undo" and the last "restart", by these names. A finished deployment discards both.
    QHash<QString, OperationRecord> operations = {};
    /// The periods in which runs have started or stopped servers while events could arrive.
    QList<TimeSpan> unindexedPeriods = {};
    QList<TimeSpan> reindexedPeriods = {}; ///< The periods whose events were indexed again.

    /// Returns the name of the last applied backup, or "-" if there is none.
    QString lastBackupName() const;
    /// Returns the start command of the last applied backup, or an empty string.
    QString startCommand() const
    {
        return backups.isEmpty() ? QString() : backups.last().startCommand;
    }
    /// Returns true if a deployment of this cluster is in effect on the node.
    bool isDeployed() const { return !backups.isEmpty() && !backups.last().belongsToOtherCluster; }
    /// Returns true if the node was once deployed for this cluster with that address and folder.
    bool wasDeployedAt(const QString &address, const QString &home) const;
    /// Returns the ID of the node's cluster, or an empty string if the node has none yet.
    QString clusterId() const;
    /// Returns the cluster domain with which the node was deployed last, or an empty string.
    QString deployedDomain() const;
    /// Returns the plan that is in effect on the node, if it has stored one. With `lastBackup`,
    /// returns the plan that is in effect after all newer backups are restored.
    std::optional<ClusterPlan> storedPlan(const QString &lastBackup = {}) const;
    bool operator==(const NodeHistory &) const = default;
};

/// One key=value line of the machine-readable output that the helper script node.sh prints with
/// --porcelain.
struct KeyValueLine {
    QString key;
    QString value;
};

/// Returns the key=value lines in the machine-readable output of the helper script node.sh. Lines
/// of any other form are ignored. The results of the host check are translated.
QList<KeyValueLine> parseKeyValueOutput(const QByteArray &output);

/// Returns the values of all lines with `key`, in their order.
QStringList valuesForKey(const QList<KeyValueLine> &lines, QLatin1StringView key);

/// Parses the backup `name` from the lines of its files "list" and "deployment".
Backup parseBackup(const QString &name, const QStringList &list, const QStringList &record);

/// Appends `backup` to the `history` of the node `identity`, and marks it if another cluster has
/// made it.
void addBackup(Backup backup, const NodeIdentity &identity, NodeHistory &history);

/// Returns the history that the lines of the file "history" describe, without the backups. Entries
/// that belong to a node other than `identity` are ignored.
NodeHistory parseHistoryFile(const QStringList &lines, const NodeIdentity &identity);

/// Parses a node's deployment history from the output of `node.sh inspect`. Entries that belong to
/// a node other than `identity` are ignored.
NodeHistory readNodeHistory(const QList<KeyValueLine> &lines, const NodeIdentity &identity);

} // namespace das
