#pragma once

/// \file
/// Declares what is installed on a node: its files, its records and its lock. A review and a run
/// in folders are computed from this data alone.

#include "setup/records/nodeagreement.h"

#include <QDateTime>

#include <algorithm>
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
    /// True if the script could not be run to its end on the node, so that it has no result.
    bool isUnreachable = false;
    bool isAccessDenied = false;   ///< True if a server has refused the administrator's password.
    bool dependsOnSshUser = false; ///< True if ssh or sudo has refused the SSH user.

    QString text() const { return remedy.isEmpty() ? cause : cause + u". "_s + remedy; }
};

/// A database that a server has used, and in place of which the plan has another one.
struct ReplacedDatabase {
    QString purpose; ///< The key of the database in the plan, such as "users" or "local".
    QString before;  ///< The file of an embedded database, or "HOST:PORT/NAME".
    QString after;
    qint64 byteCount = 0; ///< The size of the old database, or 0 if it is unknown.

    bool operator==(const ReplacedDatabase &) const = default;
};

/// The installation folder of one node.
struct NodeInstallation {
    QString node; ///< The node's ID, or KnownNode::displayName() if the plan no longer has it.
    /// The time of the inspection. It is invalid if the state comes from a log file alone, without
    /// contacting the host.
    QDateTime observedAt = {};
    /// Set if the node could not be inspected. All following members are then unknown.
    std::optional<NodeFailure> failure = {};
    /// Another folder of the host in which the node has run, or an empty string.
    QString otherHome = {};
    /// The random ID that DAS Setup has given the installation, if any. A copy has the same one.
    QString installationId = {};
    /// The host's boot ID with the device and inode of the installation folder. Two nodes with the
    /// same value are one folder.
    QString folderId = {};
    bool isInstalled = false; ///< True if the product is unpacked in the installation folder.
    /// True if an undo was killed while it deleted the installation folder.
    bool isHalfDeleted = false;
    bool isHalfUnpacked = false; ///< True if unpacking the product pack was interrupted.
    bool hasRun = false;         ///< True if a server has ever started in the installation folder.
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
    /// An ID of the running server process, or empty if the server is stopped.
    QString server = {};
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

    /// Returns the paths of the files that no longer have the contents of the installed bundle.
    QStringList editedPaths() const;
    bool isRunning() const { return !server.isEmpty(); }
    bool wasInspected() const { return observedAt.isValid() && !failure; }
};

/// The inspected nodes of a cluster. `Node` is NodeInstallation or derives from it.
template <typename Node>
struct NodeList {
    QList<Node> nodes;

    /// Returns the entry of `node`, or nullptr if it was not inspected.
    const Node *find(const QString &node) const
    {
        const auto found = std::ranges::find(nodes, node, &Node::node);
        return found == nodes.end() ? nullptr : &*found;
    }
    /// Adds `entry`, or replaces the earlier entry of that node.
    void update(const Node &entry)
    {
        const auto found = std::ranges::find(nodes, entry.node, &Node::node);
        (found == nodes.end() ? nodes.emplaceBack() : *found) = entry;
    }
};

using Installations = NodeList<NodeInstallation>;

/// Parses the key=value lines that the command "inspect" prints for `node`. Sets
/// NodeInstallation::failure if the output is incomplete.
NodeInstallation readInstallation(const QString &node, const QList<KeyValueLine> &lines,
                                  const NodeIdentity &identity);

/// Compares the records of the nodes of `plan` that `state` has and that could be inspected.
NodeAgreement findAgreement(const ClusterPlan &plan, const Installations &state,
                            NodePlace place = NodePlace::Hosts);

/// Marks the bundles in `state` that belong to another cluster, and discards the rest of the
/// history of the nodes that belong to another cluster now.
void separateOtherClusters(Installations &state, const NodeAgreement &agreement);

} // namespace das
