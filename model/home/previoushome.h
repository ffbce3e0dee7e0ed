#pragma once

/// \file
/// Recognizes an update of the product pack. A node whose installation folder changes on the same
/// host moves there with its settings, node ID, index and applications (facts: files, updated
/// pack). resources/node/move.sh performs the move, and finds the previous folder by the same
/// rules on a host.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QHash>

#include <optional>

namespace das {

/// The move of a node from one installation folder of its host to another one.
struct FolderMove {
    QString from;
    QString to;

    /// Returns what the move does, as a phrase that follows the name of the node.
    QString description() const;
};

/// Returns the sentence that points to the file in which node.sh has listed the differences between
/// a node and its new pack.
QString updateNotesMessage(const QString &file);

/// The first lines of a snapshot file, which tell where it was taken.
struct SnapshotOrigin {
    QString host;
    QString home;
};

/// Returns the origin of the snapshot file `path`. Both members are empty if it cannot be read.
SnapshotOrigin snapshotOriginOf(const QString &path);

/// Returns the move of a node whose snapshot is from another folder than its `home`. A node that is
/// set up like another one is a replacement, and does not move.
std::optional<FolderMove> moveSinceSnapshot(const NodePlan &node);

/// Returns the folder to which the node of the installation folder `home` has moved, or an empty
/// string if it has not left.
QString successorOfHome(const ProductProfile &profile, const QString &home);

/// Finds the folders on this computer that nodes are still in, although the plan gives them another
/// `home`. It reads each folder only once, and refers to the profile and the plan.
class PreviousHomeFinder {
public:
    PreviousHomeFinder(const ProductProfile &profile, const ClusterPlan &plan);

    /// Returns the folder that `node` is in, or an empty string if that is its `home` or no folder.
    ///
    /// If `home` was never used, the candidates are the folder of the node's snapshot, the target
    /// of Spark's symbolic link, and the folders beside `home`. A candidate counts if its server
    /// has run with the node's domain, address and port. A node with a `localFolder` never moves,
    /// because that folder is only a copy.
    QString previousHomeOf(const NodePlan &node);

private:
    QStringList candidatesFor(const NodePlan &node, const QString &snapshotHome);
    bool isFolderOf(const NodePlan &node, const QString &folder);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    QHash<QString, QStringList> m_usedFoldersByParent;
    QHash<QString, QStringList> m_identityByFolder; ///< The domain, the port and the address.
};

} // namespace das
