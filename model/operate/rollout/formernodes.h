#pragma once

/// \file
/// Decides what becomes of the nodes that the history lists, but that the plan no longer has.
/// Everything that a node reports is untrusted, so a decision about another host never rests on the
/// report of one node alone.

#include "operate/status/clusterstate.h"

namespace das {

/// Tells how well it is established that a node which the plan lacks was part of the cluster.
enum class FormerNodeEvidence : quint8 {
    Contradicted, ///< One host lists the node, against its own stored plans or against a peer.
    OneHost,      ///< Only the user can allow DAS Setup to sign in to the node's host.
    Sufficient,   ///< Several hosts list the node, or the plan has another node on its host.
};

FormerNodeEvidence evidenceForFormerNode(const KnownNode &node, const ClusterPlan &plan,
                                         const ClusterState &state);

/// Returns the sentence that explains why the user is asked before DAS Setup signs in to the hosts
/// of `nodes`, which only one host lists as members of the cluster.
QString formerNodesText(const QStringList &nodes);

/// Tells what a deployment has found out about a node that the plan lacks.
struct FormerNodeIdentity {
    enum class Kind : quint8 {
        Member,       ///< The former node belongs to the cluster, and must be removed.
        PlannedNode,  ///< The former node is a node of the plan, under another address or path.
        SkippedNode,  ///< The former node may be a node of the plan that the run has skipped.
        Stranger,     ///< The recorded address and path do not lead to a node of this cluster.
        Unreachable,  ///< The former node's host does not respond.
        NotContacted, ///< The former node was not asked, because only one host lists it.
    };

    Kind kind = Kind::NotContacted;
    QString plannedNode = {}; ///< The ID of the node of the plan, for the kinds that name one.
};

/// Examines the node `known`, whose state is in `state` under its display name if it was contacted.
///
/// A member must confirm itself that it is one: it has the cluster's ID, or without an ID the
/// cluster's domain, it was deployed at that address and path, and its history lists a node of the
/// plan. The last condition protects a cluster whose hosts were cloned together with their IDs.
FormerNodeIdentity examineFormerNode(const KnownNode &known, const ClusterPlan &plan,
                                     const ClusterState &state);

/// Returns the display names of the nodes that the last deployment includes, but `plan` does not.
/// If there are any, the plan may be older than the cluster.
QStringList deployedNodesMissingFromPlan(const ClusterPlan &plan, const ClusterState &state);

} // namespace das
