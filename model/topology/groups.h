#pragma once

/// \file
/// Sorts the nodes and services of a plan into the groups of the drawing. topologylayout.h arranges
/// the groups and connects them.

#include "profile/productprofile.h"
#include "topology/cards.h"

namespace das {

/// Cards that are drawn on one background, under one title. A group without cards is not drawn.
struct CardGroup {
    QString boxId;
    ColourRole fill = ColourRole::NeutralGroup;
    ColourRole titleColour = ColourRole::Text;
    QString title = {};
    QString caption = {}; ///< A short remark at the right end of the title line.
    QList<Card> cards = {};
    CardStyle style = CardStyle::Full;
    Roles roles = {}; ///< The roles that at least one node of the group has.
    /// True for the two nodes of a high-availability pair that have all roles.
    bool isHighAvailabilityPair = false;
    /// The ports on which the nodes receive events and serve the dashboard, or 0 if they differ.
    int thriftPort = 0;
    int httpsPort = 0;
};

/// The groups of the drawing. Each node is in exactly one group: the first of receivers, analyzers,
/// indexers and dashboards whose role it has.
struct ClusterGroups {
    CardGroup receivers;
    CardGroup analyzers;
    CardGroup indexers;
    CardGroup dashboards;
    CardGroup nodesWithoutRole;
    CardGroup eventStore;
    CardGroup sharedServices; ///< The other database servers, and Subversion.
    /// The card of the load balancer, if the plan has a public name.
    std::optional<Card> loadBalancer = {};
};

/// Returns the groups of `plan`. `profile` is nullptr if the product is not supported.
ClusterGroups clusterGroups(const ClusterPlan &plan, const ProductProfile *profile,
                            const TopologyState &state);

} // namespace das
