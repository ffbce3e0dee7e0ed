#pragma once

/// \file
/// Compares what the nodes of a plan have recorded: their cluster's ID, their deployments and their
/// stored plans. The status, the review, the import and the choice of a peer all use this
/// comparison. The records are untrusted, and the order of the nodes never decides anything.

#include "setup/records/nodehistory.h"

#include <QMap>

namespace das {

/// A deployment or an undo that other nodes have recorded, but of which a node has no trace. The
/// node was skipped then, or its host was restored from an older image.
struct MissedDeployment {
    QString id;                 ///< The ID of the deployment.
    bool isUndo = false;        ///< True if the node has the deployment, and has missed its undo.
    QStringList witnesses = {}; ///< The IDs of the nodes that have recorded it.

    /// Returns a translated text about the node, such as "It has missed the deployment of
    /// 2026-12-29 08:34, according to node2".
    QString text() const;
};

/// The result of comparing the nodes. All lists have node IDs.
struct NodeAgreement {
    /// The random ID of the cluster that the plan describes, or an empty string if no node has it.
    /// It exists only on the nodes, because people copy plans.
    QString clusterId = {};
    QStringList foreignNodes = {}; ///< The nodes that belong to another cluster.
    /// The nodes of each cluster, if the plan fits several clusters equally well. All other members
    /// are then empty.
    QList<QStringList> rivalClusters = {};
    /// The deployed nodes of the cluster that have missed nothing.
    QStringList referenceNodes = {};
    QMap<QString, MissedDeployment> missedDeployments = {}; ///< The key is the node's ID.

    /// Returns a translated text that names `rivalClusters`.
    QString rivalsText() const;
    /// Returns the translated remedy for `rivalClusters`.
    static QString rivalsRemedy();
};

/// Tells which nodes are compared, because they count differently as members of another cluster.
enum class NodePlace : quint8 {
    Hosts,
    /// The folders on this computer. They may have no cluster ID, and are often deployed with other
    /// addresses at first.
    Folders,
};

/// Compares the `histories` of nodes of `plan`, whose keys are the IDs of the nodes.
NodeAgreement compareNodeHistories(const ClusterPlan &plan,
                                   const QMap<QString, NodeHistory> &histories,
                                   NodePlace place = NodePlace::Hosts);

} // namespace das
