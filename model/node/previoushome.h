#pragma once

/// \file Detects that a node moves to a new installation folder on the same host, as it does when
/// the product pack is updated. The node keeps its settings, node ID, index and deployed artifacts
/// (facts: files, updated pack). resources/node/move.sh performs the move, and finds the previous
/// folder by the same rules.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QHash>

#include <optional>

namespace das {

/// Describes the move of a node from one installation folder to another on the same host.
struct FolderMove {
    QString from;
    QString to;

    /// Returns a translated phrase such as "moves from A to B", to be shown after the node's name.
    QString description() const;
};

/// Returns a message that asks the user to read `file`. After a product update, that file lists how
/// the node's files differ from those of the new product pack.
QString readUpdateNotesHint(const QString &file);

/// The host and the installation folder from which a node's configuration was saved to a file.
struct SnapshotOrigin {
    QString host;
    QString home;
};

/// Reads the host and the installation folder from the header of the snapshot file `path`. Both are
/// empty if the file cannot be read.
SnapshotOrigin readSnapshotOrigin(const QString &path);

/// Returns the old and the new installation folder if the plan moves `node`, and otherwise nullopt.
///
/// A node moves if the plan names another folder (NodePlan::home) than the one from which its
/// configuration was imported. A new node that copies another node's settings never moves.
std::optional<FolderMove> plannedFolderMove(const NodePlan &node);

/// Returns the installation folder to which the node in `home` has moved, or an empty string if it
/// has not moved.
QString findRelocatedInstallation(const ProductProfile &profile, const QString &home);

/// Finds a node's old installation folder on this computer after the user has entered a new folder
/// in the plan, as for a product update. Each folder is read only once. The profile and the plan
/// must outlive this object.
class PreviousInstallationFinder {
public:
    PreviousInstallationFinder(const ProductProfile &profile, const ClusterPlan &plan);

    /// Returns the node's previous installation folder, or an empty string if the node does not
    /// move.
    ///
    /// If the folder in the plan (NodePlan::home) has never been used, the function searches for a
    /// folder that is configured with the node's cluster domain, address and port. It tries:
    /// - the folder from which the node was imported,
    /// - the target of the symbolic link for Spark, and
    /// - the folders next to NodePlan::home.
    ///
    /// A node never moves if NodePlan::localFolder is set, because that folder is only a copy.
    QString previousInstallationFolderOf(const NodePlan &node);

private:
    QStringList candidateFoldersFor(const NodePlan &node, const QString &snapshotHome);
    bool isInstallationOfNode(const NodePlan &node, const QString &folder);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    QHash<QString, QStringList> m_installationsByParentFolder;
    /// Caches the cluster domain, cluster port and address of the server in each folder.
    QHash<QString, QStringList> m_clusterMemberIdentityByFolder;
};

} // namespace das
