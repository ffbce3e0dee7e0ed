#pragma once

#include "apply/backupset.h"

#include <QHash>
#include <QStringList>

namespace das {

/// A node that is recorded in the deployment history. The plan may no longer contain it.
struct KnownNode {
    QString id;
    QString address;
    QString home;

    /// Returns the ID with the address, such as "receiver2 (192.0.2.206)". The address
    /// distinguishes a removed node from a new node that reuses its ID.
    QString displayName() const;
    /// Returns the node's fields, separated by tabs, as the history stores them.
    QString toRecord() const;
    bool hasAddressAndFolder(const QString &otherAddress, const QString &otherHome) const
    {
        return address == otherAddress && home == otherHome;
    }
    bool operator==(const KnownNode &) const = default;
};

/// Identifies the node to which an entry of the deployment history belongs. This is needed because
/// an installation folder that was copied for another cluster still contains the history of the
/// original node.
struct NodeIdentity {
    QString domain;
    QString address;
    QString home;

    /// Returns true if both identities describe the same node: either the cluster domain matches,
    /// or the address and the installation folder do. This assumes that a user never changes all of
    /// them in one deployment.
    bool isSameNodeAs(const NodeIdentity &other) const
    {
        return domain == other.domain || (address == other.address && home == other.home);
    }
    bool operator==(const NodeIdentity &) const = default;
};

/// Describes a deployment that is still in effect on a node, and the backup of the files that it
/// replaced.
struct AppliedBackup {
    QString name; ///< The folder name, such as "20261122T101500Z-101".
    QList<BackupFileRecord> files = {};
    /// The ID of the deployment, which sorts by time. Empty if the backup was made by hand.
    QString deployment = {};
    /// The command that starts the server with these files, or empty if it is unknown.
    QString startCommand = {};
    /// The ID of the server process that was running before the deployment changed the files. Empty
    /// if the server was stopped at that time.
    QString previousServerProcessId = {};
    bool needsRestart =
        true; ///< True if `previousServerProcessId` must restart to use these files.
    bool isInterrupted = false;
    bool belongsToOtherCluster =
        false;                 ///< True if the folder was copied from another cluster afterwards.
    QString previousHome = {}; ///< The folder from which the node has moved, if it has.

    bool operator==(const AppliedBackup &) const = default;
};

/// The history of earlier deployments, as stored on one node. The file format is documented in
/// resources/node/history.sh.
struct NodeHistory {
    QList<AppliedBackup> backups = {}; ///< The backups that have not been restored, oldest first.
    QList<KnownNode> nodes = {};       ///< The nodes that may be part of the cluster.
    /// The nodes that each deployment has removed, by deployment ID.
    QHash<QString, QList<KnownNode>> removedNodes = {};
    /// Index node ID by node name. A replacement node must reuse the ID to take over its shards.
    QHash<QString, QString> indexIds = {};
    QString lastFinishedDeploymentId =
        {}; ///< The ID of the last deployment that finished on all nodes.
    /// Each combination of cluster domain, address and path under which the history lists this
    /// installation. A renamed folder has several. The list is empty if this cluster was never
    /// deployed here.
    QList<NodeIdentity> identities = {};
    /// True if the last backup changes a database password, but neither its user nor its URL.
    bool lastBackupChangesPassword = false;
    bool isDamaged = false; ///< True if a record exists but cannot be read.

    /// Returns the name of the last applied backup, or "-" if there is none.
    QString lastBackupName() const;
    bool operator==(const NodeHistory &) const = default;
};

/// One key=value line of `node.sh --porcelain`.
struct PorcelainLine {
    QString key;
    QString value;
};

/// Splits the output of `node.sh --porcelain` into its lines. Other lines are ignored.
QList<PorcelainLine> parsePorcelain(const QByteArray &output);

/// Returns the values of all lines with `key`, in their order.
QStringList porcelainValues(const QList<PorcelainLine> &lines, QLatin1StringView key);

/// Parses a node's deployment history from the output of `node.sh status`. It also understands the
/// cluster.json file of DAS Setup 1.0. Entries that belong to a node other than `identity` are
/// ignored.
NodeHistory readNodeHistory(const QList<PorcelainLine> &lines, const NodeIdentity &identity);

} // namespace das
