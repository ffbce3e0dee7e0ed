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

    /// Returns a name such as "receiver2 (192.0.2.206)". The plan may have another node of that ID.
    QString displayName() const;
    /// Returns the node's fields, separated by tabs, as the history stores them.
    QString toRecord() const;
    bool isAt(const QString &otherAddress, const QString &otherHome) const
    {
        return address == otherAddress && home == otherHome;
    }
    bool operator==(const KnownNode &) const = default;
};

/// Identifies the node that wrote a record. A folder that was copied for another cluster still
/// contains the records of the original.
struct NodeIdentity {
    QString domain;
    QString address;
    QString home;

    /// Returns true if both identities describe one node. A cluster can change its domain, or its
    /// addresses and folders, but not both at once.
    bool isSameNodeAs(const NodeIdentity &other) const
    {
        return domain == other.domain || (address == other.address && home == other.home);
    }
    bool operator==(const NodeIdentity &) const = default;
};

/// A backup on a node that has not been restored, with its deployment record.
struct AppliedBackup {
    QString name; ///< The folder name, such as "20261122T101500Z-101".
    QList<BackupFileRecord> files = {};
    /// The ID of the deployment, which sorts by time. Empty if the backup was made by hand.
    QString deployment = {};
    /// The command that starts the server with these files, or empty if it is unknown.
    QString startCommand = {};
    /// The ID of the server process that ran with the previous files. Empty if the server was
    /// stopped.
    QString previousServer = {};
    bool needsRestart = true; ///< True if `previousServer` must restart to use these files.
    bool isInterrupted = false;
    bool isForeign = false;    ///< True if the folder was copied from another cluster afterwards.
    QString previousHome = {}; ///< The folder from which the node has moved, if it has.

    bool operator==(const AppliedBackup &) const = default;
};

/// The records of earlier deployments on one node. resources/node/history.sh has the format.
struct NodeHistory {
    QList<AppliedBackup> backups = {}; ///< The backups that have not been restored, oldest first.
    QList<KnownNode> nodes = {};       ///< The nodes that may be part of the cluster.
    /// The nodes that each deployment has removed, by deployment ID.
    QHash<QString, QList<KnownNode>> removedNodes = {};
    /// Index node ID by node name. A replacement node must reuse the ID to take over its shards.
    QHash<QString, QString> indexIds = {};
    QString lastFinished = {}; ///< The ID of the last deployment that finished on all nodes.
    /// The identities under which this installation folder was recorded. There are several if it
    /// was renamed, and none if no deployment of this cluster has recorded anything here.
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

/// Reads the history from the output of `node.sh status`, including the cluster.json of version
/// 1.0. Records of another node than `identity` are ignored.
NodeHistory readNodeHistory(const QList<PorcelainLine> &lines, const NodeIdentity &identity);

} // namespace das
