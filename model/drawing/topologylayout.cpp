#include "drawing/topologylayout.h"

#include "drawing/groupgrid.h"
#include "drawing/primitives.h"
#include "drawing/textmeasure.h"
#include "plan/hostnames.h"
#include "support/text.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

constexpr qreal kColumnGap = 42;
constexpr qreal kRowGap = 30;
constexpr qreal kFullWidthGroupGap = 14;
constexpr qreal kRowTitleColumnWidth = 176;
constexpr qreal kClientBoxHeight = 32;
constexpr qreal kClientToClusterArrowLength = 38;
/// Half the distance between two parallel arrows that point in opposite directions.
constexpr qreal kParallelArrowOffset = 9;
/// The aspect ratio (width to height) of the window's area for the drawing.
constexpr qreal kPreferredAspectRatio = 1.75;

/// The layout of the main groups of the cluster diagram: receivers, analyzers, event store,
/// indexers and dashboards. The event store is centred on y = 0.
struct DiagramGroupLayout {
    DiagramGroupLayout(const ClusterGroups &groups, qsizetype sideColumns, qsizetype centreColumns)
        : receivers(groups.receivers, sideColumns),
          analyzers(groups.analyzers, centreColumns),
          store(groups.eventStore, 2),
          indexers(groups.indexers, centreColumns),
          dashboards(groups.dashboards, (sideColumns + 1) / 2)
    {
        const auto centredRect = [](qreal x, qreal width, const GroupGrid &grid) {
            return QRectF(x, -grid.size().height() / 2, width, grid.size().height());
        };
        const qreal centreColumnWidth =
            std::max({analyzers.size().width(), store.size().width(), indexers.size().width()});
        receiversRect = centredRect(0, receivers.size().width(), receivers);
        eventStoreRect = centredRect(receiversRect.right() + kColumnGap, centreColumnWidth, store);
        dashboardsRect =
            centredRect(eventStoreRect.right() + kColumnGap, dashboards.size().width(), dashboards);
        analyzersRect = centredRect(eventStoreRect.left(),
                                    analyzers.isEmpty() ? 0 : centreColumnWidth, analyzers);
        analyzersRect.moveBottom(eventStoreRect.top() - kRowGap);
        indexersRect = centredRect(eventStoreRect.left(),
                                   indexers.isEmpty() ? 0 : centreColumnWidth, indexers);
        indexersRect.moveTop(eventStoreRect.bottom() + kRowGap);
    }

    /// Returns the width of the smallest area with kPreferredAspectRatio that contains the drawing.
    qreal requiredWidth() const
    {
        constexpr qreal kClientAreaHeight = kClientBoxHeight + kClientToClusterArrowLength;
        constexpr qreal kEstimatedBottomRowsHeight = 100;
        const QRectF bounds = receiversRect.adjusted(0, -kClientAreaHeight, 0, 0) | analyzersRect |
                              eventStoreRect | indexersRect |
                              dashboardsRect.adjusted(0, 0, 0, kClientAreaHeight);
        return std::max(bounds.width(),
                        (bounds.height() + kEstimatedBottomRowsHeight) * kPreferredAspectRatio);
    }

    GroupGrid receivers;
    GroupGrid analyzers;
    GroupGrid store;
    GroupGrid indexers;
    GroupGrid dashboards;
    QRectF receiversRect;
    QRectF analyzersRect;
    QRectF eventStoreRect;
    QRectF indexersRect;
    QRectF dashboardsRect;
};

/// Tries different numbers of card columns per group, and returns the layout with which the cluster
/// diagram can be shown at the largest scale.
DiagramGroupLayout findBestGroupLayout(const ClusterGroups &groups, qsizetype nodeCount)
{
    const auto maxColumns = static_cast<qsizetype>(std::sqrt(nodeCount)) + 2;
    DiagramGroupLayout bestLayout(groups, 1, 2);
    for (qsizetype side = 1; side <= maxColumns; ++side) {
        for (qsizetype centre = 2; centre <= maxColumns; ++centre) {
            if (const DiagramGroupLayout candidate(groups, side, centre);
                candidate.requiredWidth() < bestLayout.requiredWidth())
                bestLayout = candidate;
        }
    }
    return bestLayout;
}

void addClientBox(TopologyDiagram &diagram, const QString &id, const QString &icon,
                  const QString &text, QPointF centre)
{
    constexpr TextStyle kClientLabelStyle{12, true};
    constexpr qreal kIconAreaWidth = 31;
    const qreal labelWidth = textWidth(text, kClientLabelStyle.pixelSize, kClientLabelStyle.bold);
    QRectF rect(0, 0, kIconAreaWidth + labelWidth + 10, kClientBoxHeight);
    rect.moveCenter(centre);
    diagram.boxes.append(
        {id, BoxKind::Client, rect, kClientBoxHeight / 2, ColourRole::Canvas, ColourRole::Edge});
    addIcon(diagram, id, icon, {rect.left() + 20, centre.y()}, 16, ColourRole::Secondary);
    addText(diagram, id, text,
            {{rect.left() + kIconAreaWidth + labelWidth / 2, centre.y()},
             labelWidth + 1,
             TextAnchor::Middle},
            kClientLabelStyle);
}

/// Writes a protocol and a port to the right of the vertical arrow `line`, unless `port` is 0.
void addPortLabel(TopologyDiagram &diagram, const QLineF &line, const QString &protocol, int port)
{
    if (port > 0)
        addText(diagram, {}, protocol + u' ' + QString::number(port),
                {line.center() + QPointF(10, -2), 80}, {11, false, ColourRole::Secondary});
}

void addEventPublishersBox(TopologyDiagram &diagram, const CardGroup &group, const QRectF &rect,
                           StatusMark mark)
{
    const qreal x = rect.center().x();
    const QLineF line(x, rect.top() - kClientToClusterArrowLength, x, rect.top());
    addClientBox(diagram, u"client:publishers"_s, u"publisher"_s, Text::tr("Publishers"),
                 line.p1() - QPointF(0, kClientBoxHeight / 2));
    addArrow(diagram, kPublisherToReceiverArrowId, line, mark);
    addPortLabel(diagram, line, u"Thrift"_s, group.thriftPort);
}

/// Draws the "Dashboard users" box below the nodes of `group`. If the plan has a load balancer, its
/// card is drawn between the nodes and that box.
void addDashboardUsersBox(TopologyDiagram &diagram, const CardGroup &group, const QRectF &rect,
                          const std::optional<Card> &loadBalancer)
{
    const qreal x = rect.center().x();
    QLineF line(x, rect.bottom(), x, rect.bottom() + kClientToClusterArrowLength);
    int port = group.httpsPort;
    if (loadBalancer) {
        QRectF cardRect({}, cardSize({*loadBalancer}, CardStyle::Full));
        // Limit the width of the load balancer's card. It may be wider than the group above it, but
        // must not overlap the neighbouring column of the diagram.
        cardRect.setWidth(std::min(cardRect.width(), rect.width() + 1.5 * kColumnGap));
        cardRect.moveTopLeft({x - cardRect.width() / 2, line.y2()});
        addCard(diagram, *loadBalancer, CardStyle::Full, cardRect);
        addArrow(diagram, u"flow:balance"_s, line);
        addPortLabel(diagram, line, u"HTTPS"_s, port);
        line.translate(0, kClientToClusterArrowLength + cardRect.height());
        port = kPublicHttpsPort;
    }
    addClientBox(diagram, u"client:users"_s, u"user"_s, Text::tr("Dashboard users"),
                 line.p2() + QPointF(0, kClientBoxHeight / 2));
    addArrow(diagram, u"flow:view"_s, line);
    addPortLabel(diagram, line, u"HTTPS"_s, port);
}

/// Draws the arrow from the receivers to the event store. If the receivers also have other roles,
/// they read from the store too, so an arrow in the opposite direction is added.
void addReceiverArrows(TopologyDiagram &diagram, const ClusterGroups &groups,
                       const DiagramGroupLayout &groupLayout, const TopologyState &state)
{
    const qreal receiversEdgeX = groupLayout.receiversRect.right();
    const qreal eventStoreEdgeX = groupLayout.eventStoreRect.left();
    const bool receiversReadEventStore = groups.receivers.roles != Role::Receiver;
    const qreal y = receiversReadEventStore ? kParallelArrowOffset : 0;
    addArrow(diagram, kReceiverToStoreArrowId, {receiversEdgeX, y, eventStoreEdgeX, y},
             state.element(kReceiverToStoreArrowId).mark);
    if (receiversReadEventStore)
        addArrow(diagram, u"flow:read"_s, {eventStoreEdgeX, -y, receiversEdgeX, -y},
                 groupLayout.indexers.isEmpty() ? state.element(kStoreToIndexerArrowId).mark
                                                : StatusMark::None);
}

void addEventFlowArrows(TopologyDiagram &diagram, const ClusterGroups &groups,
                        const DiagramGroupLayout &groupLayout, const TopologyState &state)
{
    const QRectF &store = groupLayout.eventStoreRect;
    const qreal x = store.center().x();
    if (!groupLayout.receivers.isEmpty()) {
        addEventPublishersBox(diagram, groups.receivers, groupLayout.receiversRect,
                              state.element(kPublisherToReceiverArrowId).mark);
        addReceiverArrows(diagram, groups, groupLayout, state);
    }
    if (!groupLayout.analyzers.isEmpty()) {
        const qreal y = groupLayout.analyzersRect.bottom();
        addArrow(diagram, u"flow:analyze"_s,
                 {x - kParallelArrowOffset, store.top(), x - kParallelArrowOffset, y});
        addArrow(diagram, u"flow:results"_s,
                 {x + kParallelArrowOffset, y, x + kParallelArrowOffset, store.top()});
    }
    if (!groupLayout.indexers.isEmpty())
        addArrow(diagram, kStoreToIndexerArrowId,
                 {x, store.bottom(), x, groupLayout.indexersRect.top()},
                 state.element(kStoreToIndexerArrowId).mark);
    if (!groupLayout.dashboards.isEmpty()) {
        addArrow(diagram, u"flow:query"_s,
                 {store.right(), 0, groupLayout.dashboardsRect.left(), 0});
        addDashboardUsersBox(diagram, groups.dashboards, groupLayout.dashboardsRect,
                             groups.loadBalancer);
    } else if (groups.receivers.roles.testFlag(Role::Dashboard)) {
        addDashboardUsersBox(diagram, groups.receivers, groupLayout.receiversRect,
                             groups.loadBalancer);
    }
}

QRectF boundsOfShapes(const TopologyDiagram &diagram)
{
    QRectF bounds;
    for (const DiagramBox &box : diagram.boxes)
        bounds |= box.rect;
    for (const DiagramText &text : diagram.texts) {
        if (text.boxId.isEmpty())
            bounds |= QRectF(text.baseline, QSizeF(textWidth(text.text, text.style.pixelSize), 1));
    }
    return bounds;
}

/// Draws `group` as a row across the whole width of the diagram, below all existing shapes.
/// `firstCardX` is the x coordinate of the first card.
void addFullWidthGroup(TopologyDiagram &diagram, const CardGroup &group, qreal firstCardX)
{
    const QRectF diagramBounds = boundsOfShapes(diagram);
    const GroupGrid grid =
        GroupGrid::withSideTitle(group, firstCardX - diagramBounds.left(), diagramBounds.width());
    grid.draw(diagram, {diagramBounds.bottomLeft() + QPointF(0, kFullWidthGroupGap),
                        grid.size().expandedTo({diagramBounds.width(), 0})});
}

QString describeGroups(const ClusterGroups &groups)
{
    QStringList sentences;
    for (const CardGroup *group :
         {&groups.receivers, &groups.eventStore, &groups.analyzers, &groups.indexers,
          &groups.dashboards, &groups.nodesWithoutRole, &groups.sharedServices}) {
        QStringList cardLabels;
        for (const Card &card : group->cards)
            cardLabels.append(cardLabel(card));
        if (!cardLabels.isEmpty())
            sentences.append(u"%1: %2."_s.arg(group->title, cardLabels.join("; "_L1)));
    }
    if (groups.loadBalancer)
        sentences.append(u"%1: %2."_s.arg(groups.loadBalancer->name,
                                          toDrawableText(groups.loadBalancer->address)));
    return sentences.join(u' ');
}

} // namespace

TopologyDiagram layoutTopology(const ClusterPlan &plan, const ProductProfile *profile,
                               const TopologyState &state)
{
    const ClusterGroups groups = clusterGroups(plan, profile, state);
    const DiagramGroupLayout groupLayout = findBestGroupLayout(groups, plan.nodes.size());
    TopologyDiagram diagram;
    groupLayout.receivers.draw(diagram, groupLayout.receiversRect);
    groupLayout.store.draw(diagram, groupLayout.eventStoreRect);
    groupLayout.analyzers.draw(diagram, groupLayout.analyzersRect);
    groupLayout.indexers.draw(diagram, groupLayout.indexersRect);
    groupLayout.dashboards.draw(diagram, groupLayout.dashboardsRect);
    addEventFlowArrows(diagram, groups, groupLayout, state);

    // The rows at the bottom of the diagram show the nodes without a role and the shared services.
    // Compute the x coordinate of the first card in these rows. If the diagram has dashboard nodes,
    // that card is aligned with the left edge of the event store.
    const QRectF bounds = boundsOfShapes(diagram);
    const qreal firstCardX =
        std::max(bounds.left() + kRowTitleColumnWidth,
                 groupLayout.dashboards.isEmpty() ? 0 : groupLayout.eventStoreRect.left());
    addFullWidthGroup(diagram, groups.nodesWithoutRole, firstCardX);
    addFullWidthGroup(diagram, groups.sharedServices, firstCardX);
    diagram.bounds = boundsOfShapes(diagram);
    diagram.description = describeGroups(groups);
    return diagram;
}

} // namespace das
