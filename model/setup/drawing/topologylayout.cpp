#include "setup/drawing/topologylayout.h"

#include "base/plan/hostnames.h"
#include "base/support/log.h"
#include "base/support/text.h"
#include "setup/drawing/groupgrid.h"

#include <algorithm>
#include <cmath>

namespace das {

DAS_LOGGING_CATEGORY(lcDrawing, "drawing")

namespace {

constexpr qreal kColumnGap = 30;
constexpr qreal kRowGap = 22;
constexpr qreal kBottomRowGap = 10;
/// The preferred width of the analyzers, the event store and the indexers: that of three cards.
constexpr qreal kCentreColumnWidth = 490;
constexpr qreal kLabelGap = 8; ///< The distance between an arrow and its label.
/// How far the label of an arrow may reach beyond its group, into the gap between the columns.
constexpr qreal kLabelOverhang = kColumnGap - 4;
constexpr qreal kRowTitleWidth = 150;
constexpr qreal kPreferredBottomRowWidth = 700;
constexpr qreal kClientBoxHeight = 30;
constexpr qreal kMinimumClientArrowLength = 36;
/// Half the distance between two parallel arrows that point in opposite directions.
constexpr qreal kParallelArrowOffset = 9;

/// Places the groups of the drawing, and connects them. The event store is centred on y = 0.
class TopologyLayout {
public:
    TopologyLayout(const ClusterPlan &plan, const ClusterGroups &groups, const TopologyState &state,
                   const LayoutOptions &options)
        : m_plan(plan),
          m_groups(groups),
          m_state(state),
          m_measure(options.measure),
          m_availableWidth(options.availableWidth)
    {
    }

    TopologyDiagram layOut()
    {
        placeMainGroups();
        addEventFlow();
        if (!m_state.showsChange || m_groups.loadBalancer)
            addUsers();
        const qreal width = std::max(std::min(kPreferredBottomRowWidth, m_availableWidth),
                                     m_diagram.bounds.width());
        for (const CardGroup *group : {&m_groups.nodesWithoutRole, &m_groups.sharedServices}) {
            if (!group->cards.isEmpty())
                place(m_diagram, layOutGroupAsRow(*group, kRowTitleWidth, width, m_measure),
                      m_diagram.bounds.bottomLeft() + QPointF(0, kBottomRowGap));
        }
        addLegend(width);
        return m_diagram;
    }

private:
    /// Places `group` at `x`, with its middle at y = 0.
    QRectF placeOnAxis(const CardGroup &group, qreal x, qreal width)
    {
        TopologyDiagram shapes = layOutGroup(group, width, m_measure);
        const qreal top = -std::floor(shapes.bounds.height() / 2);
        return place(m_diagram, std::move(shapes), {x, top});
    }

    /// Returns the width of the receivers or the dashboards, whose cards are stacked.
    qreal sideWidth(const CardGroup &group) const
    {
        const auto columnCount = qsizetype(std::ceil(std::sqrt(qreal(group.cards.size()) / 4)));
        return groupWidth(group, columnCount, m_measure);
    }

    void placeMainGroups()
    {
        // Without the groups above and below the event store, there is room for a wide, low
        // drawing.
        const bool isLow = m_groups.analyzers.cards.isEmpty() && m_groups.indexers.cards.isEmpty();
        const qreal receiversWidth =
            std::max(sideWidth(m_groups.receivers),
                     isLow ? groupWidth(m_groups.receivers, 2, m_measure) : 0);
        const qreal dashboardsWidth = sideWidth(m_groups.dashboards);
        const qreal labelOverhang =
            std::clamp(std::ceil(kLabelGap + unwrappedWidth(m_groups.dashboardPorts, m_measure) -
                                 dashboardsWidth / 2),
                       qreal(0), kLabelOverhang);
        const qreal room = m_availableWidth - receiversWidth - kColumnGap -
                           (dashboardsWidth > 0 ? kColumnGap + dashboardsWidth + labelOverhang : 0);
        const bool isStoreNarrow = isLow && m_groups.eventStore.cards.size() == 1;
        // More cards than three use the width that there is, before they need another row.
        const auto widthInOneRow = [this](const CardGroup &group) {
            return groupWidth(group, group.cards.size(), m_measure);
        };
        qreal centreWidth = std::floor(std::min(
            room, std::max({isStoreNarrow ? kCentreColumnWidth * 0.8 : kCentreColumnWidth,
                            widthInOneRow(m_groups.analyzers), widthInOneRow(m_groups.indexers)})));
        // Two columns are kept even if they must scroll, unless their cards are very wide. A
        // change must stay in sight.
        for (const CardGroup *group :
             {&m_groups.analyzers, &m_groups.eventStore, &m_groups.indexers}) {
            const qreal twoColumns = groupWidth(*group, 2, m_measure);
            centreWidth =
                std::max(centreWidth, twoColumns <= kCentreColumnWidth && !m_state.showsChange
                                          ? twoColumns
                                          : groupWidth(*group, 1, m_measure));
        }

        const qreal centreX = receiversWidth + kColumnGap;
        m_receivers = placeOnAxis(m_groups.receivers, 0, receiversWidth);
        m_store = placeOnAxis(m_groups.eventStore, centreX, centreWidth);
        TopologyDiagram analyzers = layOutGroup(m_groups.analyzers, centreWidth, m_measure);
        const qreal analyzersTop = m_store.top() - kRowGap - analyzers.bounds.height();
        m_analyzers = place(m_diagram, std::move(analyzers), {centreX, analyzersTop});
        m_indexers = place(m_diagram, layOutGroup(m_groups.indexers, centreWidth, m_measure),
                           {centreX, m_store.bottom() + kRowGap});
        m_dashboards =
            placeOnAxis(m_groups.dashboards, m_store.right() + kColumnGap, dashboardsWidth);
    }

    void addEventFlow()
    {
        const qreal x = m_store.center().x();
        const State indexingMark = m_state.element(kStoreToIndexerArrowId).mark;
        if (!m_receivers.isNull() && !m_state.showsChange) {
            const QLineF line = addClientArrow(kPublisherToReceiverArrowId, m_groups.eventPorts,
                                               m_receivers, Qt::TopEdge);
            addClient(u"client:publishers"_s, Text::tr("Publishers"),
                      line.p1() - QPointF(0, kClientBoxHeight));
        }
        if (!m_receivers.isNull()) {
            // Receivers with other roles read from the event store too.
            const bool readsStore =
                std::ranges::any_of(m_plan.nodesWith(Role::Receiver), [](const NodePlan &node) {
                    return node.roles != Role::Receiver;
                });
            const qreal y = readsStore ? kParallelArrowOffset : 0;
            addArrow(m_diagram, kReceiverToStoreArrowId,
                     {m_receivers.right(), y, m_store.left(), y},
                     m_state.element(kReceiverToStoreArrowId).mark);
            if (readsStore)
                addArrow(m_diagram, u"flow:read"_s, {m_store.left(), -y, m_receivers.right(), -y},
                         m_indexers.isNull() ? indexingMark : State::None);
        }
        if (!m_analyzers.isNull()) {
            const QLineF line(x, m_store.top(), x, m_analyzers.bottom());
            addArrow(m_diagram, u"flow:analyze"_s, line.translated(-kParallelArrowOffset, 0));
            addArrow(m_diagram, u"flow:results"_s,
                     QLineF(line.p2(), line.p1()).translated(kParallelArrowOffset, 0));
        }
        if (!m_indexers.isNull())
            addArrow(m_diagram, kStoreToIndexerArrowId, {x, m_store.bottom(), x, m_indexers.top()},
                     indexingMark);
        if (!m_dashboards.isNull())
            addArrow(m_diagram, u"flow:query"_s, {m_store.right(), 0, m_dashboards.left(), 0});
    }

    void addUsers()
    {
        QRectF source = m_dashboards.isNull() ? m_receivers : m_dashboards;
        Paragraph ports = m_groups.dashboardPorts;
        if (m_plan.nodesWith(Role::Dashboard).isEmpty())
            return;
        if (m_groups.loadBalancer) {
            const QLineF line = addClientArrow(u"flow:balance"_s, ports, source, Qt::BottomEdge);
            const qreal width =
                std::max(source.width(), cardWidth(*m_groups.loadBalancer, m_measure));
            // A wide card grows away from the event store.
            const qreal left = source == m_receivers ? source.right() - width : source.left();
            source.setBottom(place(m_diagram, layOutCard(*m_groups.loadBalancer, width, m_measure),
                                   {left, line.y2()})
                                 .bottom());
            ports = paragraph(u"HTTPS %1"_s.arg(kPublicHttpsPort), ColourRole::Secondary);
        }
        addClient(u"client:users"_s, Text::tr("Users"),
                  addClientArrow(u"flow:view"_s, ports, source, Qt::BottomEdge).p2());
    }

    /// Adds an arrow that points down to the top `edge` of `group`, or down from its bottom edge.
    /// The arrow is as long as its `label` needs. Returns the arrow's line.
    QLineF addClientArrow(const QString &id, const Paragraph &label, const QRectF &group,
                          Qt::Edge edge)
    {
        const qreal x = std::floor(group.center().x());
        TopologyDiagram text =
            layOutText({label}, {group.right() + kLabelOverhang - x - kLabelGap}, m_measure);
        text.bounds.setWidth(std::min(text.bounds.width(), unwrappedWidth(label, m_measure)));
        const qreal length = std::max(kMinimumClientArrowLength, text.bounds.height() + kLabelGap);
        const qreal top = edge == Qt::TopEdge ? group.top() - length : group.bottom();
        const QLineF line(x, top, x, top + length);
        addArrow(m_diagram, id, line, m_state.element(id).mark);
        const qreal labelTop = top + std::floor((length - text.bounds.height()) / 2);
        place(m_diagram, std::move(text), {x + kLabelGap, labelTop});
        return line;
    }

    void addClient(const QString &id, const QString &name, QPointF topCentre)
    {
        const Paragraph label = paragraph(name, ColourRole::Text, true);
        const qreal width = 2 * std::ceil(unwrappedWidth(label, m_measure) / 2) + kClientBoxHeight;
        const QRectF rect(topCentre.x() - width / 2, topCentre.y(), width, kClientBoxHeight);
        addBox(m_diagram, {id, BoxKind::Client, rect, kClientBoxHeight / 2, ColourRole::Canvas,
                           ColourRole::Edge});
        place(m_diagram, layOutText({label}, {width, id, TextAnchor::Middle}, m_measure),
              rect.topLeft() + QPointF(0, (kClientBoxHeight - kDiagramLineHeight) / 2));
    }

    void addLegend(qreal width)
    {
        constexpr qreal kTitleIndent = 10;
        constexpr qreal kLegendRowGap = 3;
        QPointF corner = m_diagram.bounds.bottomLeft() + QPointF(0, kGroupPadding);
        for (const LegendRow &row : m_groups.legend) {
            place(m_diagram,
                  layOutText({paragraph(row.title, ColourRole::Text, true)},
                             {kRowTitleWidth - 2 * kTitleIndent}, m_measure),
                  corner + QPointF(kTitleIndent, 0));
            place(m_diagram, layOutText({row.text}, {width - kRowTitleWidth}, m_measure),
                  corner + QPointF(kRowTitleWidth, 0));
            corner.setY(m_diagram.bounds.bottom() + kLegendRowGap);
        }
    }

    const ClusterPlan &m_plan;
    const ClusterGroups &m_groups;
    const TopologyState &m_state;
    const TextMeasure &m_measure;
    qreal m_availableWidth;
    TopologyDiagram m_diagram;
    // The areas of the main groups. That of a group without cards is null.
    QRectF m_receivers;
    QRectF m_analyzers;
    QRectF m_store;
    QRectF m_indexers;
    QRectF m_dashboards;
};

QList<const CardGroup *> groupsInReadingOrder(const ClusterGroups &groups)
{
    return {&groups.receivers,  &groups.eventStore,       &groups.analyzers,     &groups.indexers,
            &groups.dashboards, &groups.nodesWithoutRole, &groups.sharedServices};
}

QStringList issuesAndQuestions(const ClusterGroups &groups)
{
    QStringList notes;
    for (const CardGroup *group : groupsInReadingOrder(groups)) {
        for (const Card &card : group->cards) {
            if (card.state.mark >= State::Warning && !card.state.issue.isEmpty())
                notes.append(u"%1: %2"_s.arg(card.name.text, card.state.issue));
        }
    }
    for (const Deviation &deviation : groups.deviations)
        notes.append(deviation.question());
    return notes;
}

QString describeGroups(const ClusterGroups &groups)
{
    QStringList sentences;
    const auto addSentence = [&sentences](const QString &subject, const QString &text) {
        if (!text.isEmpty())
            sentences.append(toDrawableText(u"%1: %2."_s.arg(subject, text)));
    };
    addSentence(Text::tr("Publishers"), groups.eventPorts.text());
    for (const CardGroup *group : groupsInReadingOrder(groups)) {
        if (group->cards.isEmpty())
            continue;
        QStringList parts{group->caption.text()};
        for (const Card &card : group->cards) {
            QStringList facts{cardLabel(card)};
            for (const Paragraph &line : card.lines)
                facts.append(line.text());
            facts += card.state.changeLines;
            facts.removeAll(QString());
            parts.append(facts.join(", "_L1));
        }
        parts.removeAll(QString());
        addSentence(group->title, parts.join("; "_L1));
    }
    if (groups.loadBalancer)
        addSentence(groups.loadBalancer->name.text, groups.loadBalancer->lines.first().text());
    addSentence(Text::tr("Users"), groups.dashboardPorts.text());
    for (const LegendRow &row : groups.legend)
        addSentence(row.title, row.text.text());
    return sentences.join(u' ');
}

} // namespace

TopologyDiagram layoutTopology(const ClusterPlan &plan, const ProductProfile *profile,
                               const TopologyState &state, const LayoutOptions &options)
{
    qCDebug(lcDrawing) << "lay out" << plan.nodes.size() << "nodes";
    const ClusterGroups groups = clusterGroups(plan, profile, state, options.unfoldedIds);
    TopologyDiagram diagram = TopologyLayout(plan, groups, state, options).layOut();
    diagram.description = describeGroups(groups);
    diagram.notes = issuesAndQuestions(groups);
    return diagram;
}

} // namespace das
