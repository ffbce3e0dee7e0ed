#include "topology/topologylayout.h"

#include "support/text.h"
#include "topology/lanelayout.h"
#include "topology/primitives.h"
#include "topology/servicelayout.h"
#include "topology/textmeasure.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

constexpr qreal kFramePadding = 14;
constexpr qreal kFrameHead = 30;
constexpr qreal kLaneGap = 10;
constexpr qreal kEmptyLane = 82;
constexpr qreal kLegendMiddle = 22; ///< below the frame
constexpr qreal kLegendHeight = 32;
constexpr qreal kWantedRatio = 1.72; ///< width to height of the page that the drawing fills
constexpr qreal kOrphanCost = 0.06;
constexpr TextStyle kFrameTitle{12, true, ColourRole::Secondary};
constexpr TextStyle kFrameText{12, false, ColourRole::Secondary};
constexpr TextStyle kLegendText{11, false, ColourRole::Secondary};

struct Content {
    const ClusterPlan &plan;
    QList<TopologyLane> lanes;
    QList<TopologyService> services;

    qreal frameWidth(qsizetype columns) const
    {
        return laneWidth(densityFor(plan.nodes.size()), columns) + 2 * kFramePadding;
    }
    qreal width(qsizetype columns) const
    {
        return frameWidth(columns) + kServiceDistance + kServiceSize.width();
    }
    qreal lanesHeight(qsizetype columns) const
    {
        qreal height = kFrameHead + kFramePadding;
        for (const TopologyLane &lane : lanes)
            height += laneHeight(lane, columns) + kLaneGap;
        return lanes.isEmpty() ? height + kEmptyLane : height - kLaneGap;
    }
    qreal frameHeight(qsizetype columns) const
    {
        return std::max(lanesHeight(columns), leastServicesHeight(services.size()));
    }
};

/// One number of columns for all lanes: what fits the page best without leaving single cards in a
/// last row.
qsizetype columnsFor(const Content &content)
{
    qsizetype most = 1;
    for (const TopologyLane &lane : content.lanes)
        most = std::max(most, lane.cards.size());
    // Two nodes of a kind stand side by side: one column would be all lanes and no width.
    qsizetype best = std::min<qsizetype>(2, most);
    qreal least = std::numeric_limits<qreal>::max();
    for (qsizetype columns = best; columns <= most; ++columns) {
        const qreal height = content.frameHeight(columns) + kLegendHeight;
        const auto orphans =
            std::ranges::count_if(content.lanes, [columns](const TopologyLane &lane) {
                return hasOrphan(lane, columns);
            });
        const qreal cost = std::abs(std::log(content.width(columns) / height / kWantedRatio)) +
                           kOrphanCost * static_cast<qreal>(orphans);
        if (cost < least) {
            least = cost;
            best = columns;
        }
    }
    return best;
}

QString hazelcastText(const ClusterPlan &plan)
{
    const auto [least, most] = std::ranges::minmax(plan.nodes, {}, &NodePlan::port);
    if (least.port == most.port)
        return Text::tr("Cluster port %1").arg(least.port);
    return Text::tr("Cluster ports %1 to %2").arg(least.port).arg(most.port);
}

QString countText(const ClusterPlan &plan)
{
    if (plan.nodes.isEmpty())
        return Text::tr("No nodes");
    const qsizetype count = plan.nodes.size();
    const QString nodes =
        count == 1 ? Text::tr("1 node") : Text::tr("%1 nodes").arg(QString::number(count));
    return nodes + ", "_L1 + hazelcastText(plan);
}

void addFrame(TopologyDiagram &diagram, const Content &content, const QRectF &rect)
{
    const ClusterPlan &plan = content.plan;
    const DiagramBox box{.id = u"frame"_s,
                         .kind = BoxKind::Frame,
                         .where = u"cluster"_s,
                         .rect = rect,
                         .radius = 6,
                         .fill = ColourRole::Frame,
                         .edge = ColourRole::Edge};
    diagram.boxes.append(box);

    const qreal y = rect.top() + kFrameHead / 2 + 1;
    const qreal width = rect.width() - 2 * kFramePadding;
    QString right = countText(plan);
    if (!content.lanes.isEmpty() && content.lanes.first().cards.first().hasPortsOfAll)
        right += u", HTTPS %1"_s.arg(content.lanes.first().cards.first().port("https"_L1));
    const QString left = Text::tr("Cluster %1").arg(plan.cluster.domain).trimmed();
    const qreal rightWidth = textWidth(right, kFrameText.pixelSize);
    addText(diagram, box.id, left,
            {{rect.left() + kFramePadding, y}, width - rightWidth - kFramePadding}, kFrameTitle);
    addText(diagram, box.id, right, {{rect.right() - kFramePadding, y}, width, TextAnchor::Right},
            kFrameText);
}

/// The lanes one below the other; height to spare is shared out.
void addLanes(TopologyDiagram &diagram, Content &content, const QRectF &frame, qsizetype columns)
{
    const qreal spare = frame.height() - content.lanesHeight(columns);
    const qreal more = spare / std::max<qreal>(1, static_cast<qreal>(content.lanes.size()));
    QRectF rect(frame.left() + kFramePadding, frame.top() + kFrameHead,
                frame.width() - 2 * kFramePadding, 0);
    for (TopologyLane &lane : content.lanes) {
        rect.setHeight(laneHeight(lane, columns) + more);
        lane.rect = rect;
        addLane(diagram, lane, columns);
        rect.moveTop(rect.bottom() + kLaneGap);
    }
}

/// One line that explains the signs that occur; part of every export. Returns its right end.
qreal addLegend(TopologyDiagram &diagram, qreal y)
{
    constexpr qreal kIcon = 13;
    constexpr qreal kTextX = 18;
    constexpr qreal kDash = 24;
    constexpr qreal kBetween = 22;
    constexpr qreal kUsual = 0.88; ///< of the measured width: the gaps look more even
    qreal x = 0;
    const auto addWords = [&](const QString &text) {
        const qreal width = textWidth(text, kLegendText.pixelSize);
        addText(diagram, {}, text, {{x, y}, width}, kLegendText);
        x += width * kUsual + kBetween;
    };
    const auto addSign = [&](const QString &icon, const QString &text) {
        const auto used = std::ranges::find(diagram.icons, icon, &DiagramIcon::name);
        if (used == diagram.icons.end())
            return;
        addIcon(diagram, {}, icon, {x, y - kIcon / 2, kIcon, kIcon}, used->colour);
        x += kTextX;
        addWords(text);
    };
    addSign(markIcon(Mark::Passed), Text::tr("connection passed"));
    addSign(markIcon(Mark::Warning), Text::tr("warning"));
    addSign(markIcon(Mark::Error), Text::tr("error"));
    addSign(markIcon(Mark::Untested), Text::tr("not tested"));
    addSign(u"commit"_s, Text::tr("commits to Subversion"));
    if (std::ranges::none_of(diagram.lines, &DiagramLine::dashed))
        return x - kBetween;
    diagram.lines.append({{}, {{x, y}, {x + kDash, y}}, {}, ColourRole::Error, 1.6, true});
    x += kDash + kTextX - kIcon;
    addWords(Text::tr("cannot be reached"));
    return x - kBetween;
}

QString describe(const Content &content)
{
    QStringList sentences;
    for (const TopologyLane &lane : content.lanes) {
        QStringList names;
        for (const NodeCard &card : lane.cards)
            names.append(card.node.id + u' ' + clusterAddress(card.node));
        sentences.append(lane.titleLines.join(u' ') + ": "_L1 + names.join(", "_L1) + u'.');
    }
    QStringList services;
    for (const TopologyService &service : content.services)
        services.append(service.title + u' ' + service.host + " ("_L1 + service.link + u')');
    sentences.append(Text::tr("Services: %1.").arg(services.join(", "_L1)));
    return drawable(sentences.join(u' '));
}

} // namespace

TopologyDiagram layoutTopology(const ClusterPlan &plan, const ProductProfile *profile,
                               const TopologyState &state)
{
    Content content{plan, topologyLanes(plan, profile, state),
                    topologyServices(plan, profile, state)};
    for (TopologyLane &lane : content.lanes)
        lane.titleLines = brokenTitle(lane);

    TopologyDiagram diagram;
    const qsizetype columns = columnsFor(content);
    const QRectF frame(0, 0, content.frameWidth(columns), content.frameHeight(columns));
    addFrame(diagram, content, frame);
    addLanes(diagram, content, frame, columns);
    addServices(diagram, content.services, frame.right() + kServiceDistance, frame.height());
    const qreal legendRight = addLegend(diagram, frame.bottom() + kLegendMiddle);
    diagram.bounds =
        QRectF(0, 0, std::max(content.width(columns), legendRight), frame.height() + kLegendHeight);
    diagram.description = describe(content);
    return diagram;
}

} // namespace das
