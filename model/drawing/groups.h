#pragma once

/// \file
/// Sorts the nodes and services of a plan into the groups of the drawing. topologylayout.h arranges
/// the groups and connects them.

#include "drawing/cards.h"
#include "profile/productprofile.h"

namespace das {

/// A titled area of the cluster diagram, such as "Receivers", that contains one card (box) for each
/// of its nodes or services. A group without cards is not drawn.
struct CardGroup {
    QString boxId;
    ColourRole fill = ColourRole::NeutralGroup;
    ColourRole titleColour = ColourRole::Text;
    QString title = {};
    QString caption = {}; ///< A short remark at the right end of the title line.
    QList<Card> cards = {};
    CardStyle style = CardStyle::Full;
    Roles roles = {}; ///< The roles that at least one node of the group has.
    /// True if the group consists of two nodes that each have all roles and form an active/standby
    /// pair.
    bool isHighAvailabilityPair = false;
    /// The Thrift port (for incoming events) and the HTTPS port (for dashboards) of the group's
    /// nodes. Each is 0 if the nodes do not all use the same number.
    int thriftPort = 0;
    int httpsPort = 0;
};

/// The groups of nodes and services in the cluster diagram. A node with several roles appears only
/// in the first matching group, in the order receivers, analyzers, indexers, dashboards.
struct ClusterGroups {
    CardGroup receivers;
    CardGroup analyzers;
    CardGroup indexers;
    CardGroup dashboards;
    CardGroup nodesWithoutRole;
    CardGroup eventStore;
    /// The Subversion server and the database servers that do not hold the event store.
    CardGroup sharedServices;
    /// The load balancer's box in the diagram. It is set only if the plan names a load balancer.
    std::optional<Card> loadBalancer = {};
};

/// Sorts the nodes and services of `plan` into the groups of the cluster diagram, such as
/// "Receivers". `profile` is nullptr if the product is not supported.
ClusterGroups clusterGroups(const ClusterPlan &plan, const ProductProfile *profile,
                            const TopologyState &state);

} // namespace das
