#pragma once

#include "base/pack/packsource.h"
#include "base/support/timespan.h"
#include "setup/records/noderecord.h"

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

/// A bundle that is installed on a node, or that an undo would bring back.
struct InstalledBundle : NodeRecord {
    /// The name of the backup that takes the bundle back, such as "1002-ID", or "0-ID" if there is
    /// none. The names of a node's bundles sort in the order of their installation.
    QString name = {};
    /// False if the backup was deleted, or if the bundle was unzipped. An undo can then only
    /// restore the original files.
    bool hasBackup = false;
    QStringList changedPaths = {}; ///< The files of the product that the backup restores.
    bool wasServerRunning = false; ///< True if the server ran during the installation.
    /// True if a deployment of another cluster has installed the bundle, and the installation
    /// folder was later copied.
    bool belongsToOtherCluster = false;
    /// The JSON of the stored plan. Of a node that was only observed, it is right only for the last
    /// bundle.
    QByteArray plan = {};

    /// Returns the path at which the backup keeps the previous version of the file `path`.
    QString savedFilePath(const QString &path) const;
    bool needsRestart() const { return restartNeed != RestartNeed::None; }
    bool splitsCluster() const { return restartNeed == RestartNeed::AllServersTogether; }
    bool operator==(const InstalledBundle &) const = default;
};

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

/// The history of earlier deployments, as stored on one node. It comes from the record, from the
/// backups, and from the file that resources/node/run/deployment.sh describes.
struct NodeHistory {
    QList<InstalledBundle> bundles = {}; ///< Oldest first. The last one is installed.
    QList<KnownNode> nodes = {};         ///< The nodes that may be part of the cluster.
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
    /// The identities (cluster domain, address and folder) that this node had in earlier
    /// deployments. There are several if, for example, its folder was renamed. The list is empty if
    /// this cluster was never deployed to the node.
    QList<NodeIdentity> previousNodeIdentities = {};
    /// True if the deployment that installed the last bundle changed a database password, but kept
    /// the database user and URL.
    bool lastDeploymentChangedPassword = false;
    /// True if a record on the node cannot be parsed.
    bool isDamaged = false;
    /// The last "undo" and the last "restart", by these names. A finished deployment discards both.
    QHash<QString, OperationRecord> operations = {};
    /// The periods in which runs have started or stopped servers while events could arrive.
    QList<TimeSpan> unindexedPeriods = {};
    QList<TimeSpan> reindexedPeriods = {}; ///< The periods whose events were indexed again.

    /// Returns the installed bundle. Its members are empty if there is none.
    InstalledBundle installed() const { return bundles.value(bundles.size() - 1); }
    /// Returns the InstalledBundle::name of the installed bundle, or "-" if there is none.
    QString lastBackupName() const;
    /// Returns the start command of the installed bundle, or an empty string.
    QString startCommand() const { return installed().startCommand; }
    /// Returns true if a deployment of this cluster is in effect on the node.
    bool isDeployed() const { return !bundles.isEmpty() && !bundles.last().belongsToOtherCluster; }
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

/// One key=value line of the output of the script in resources/node/run/.
struct KeyValueLine {
    QString key;
    QString value;
};

/// Returns the key=value lines in the output of that script. Lines
/// of any other form are ignored. The results of the host check are translated.
QList<KeyValueLine> parseKeyValueOutput(const QByteArray &output);

/// Returns the values of all lines with `key`, in their order.
QStringList valuesForKey(const QList<KeyValueLine> &lines, QLatin1StringView key);

/// Returns the history in the `files` of an installation folder. Entries that belong to a node
/// other than `identity` are ignored. Without the backups, the history has only the installed
/// bundle.
NodeHistory readHistoryOfFiles(const PackSource &files, const NodeIdentity &identity);

} // namespace das
