#include "topology/slidelayout.h"

#include "support/text.h"
#include "topology/primitives.h"
#include "topology/services.h"
#include "topology/textmeasure.h"

#include <QLineF>

namespace das {

namespace {

constexpr QRectF kSlide{0, 0, 1280, 720};
constexpr qreal kSlideMargin = 36;
constexpr qreal kArrowLength = 40;
constexpr qreal kGroupHeight = 168;
constexpr qreal kRoleWidth = 210;
constexpr qreal kStoresWidth = 280;
constexpr qreal kOutsideWidth = 174;

/// A box with a heading and up to five lines.
void addGroup(TopologyDiagram &slide, const QRectF &rect, ColourRole fill, const QString &title,
              QStringList lines)
{
    constexpr qsizetype kLines = 5;
    constexpr qreal kLeading = 23;
    slide.description += QStringList(QStringList(title) + lines).join(u", "_s) + u". "_s;
    if (lines.size() > kLines)
        lines = lines.first(kLines - 1) << u'+' + QString::number(lines.size() - kLines + 1);
    slide.boxes.append({title, BoxKind::Lane, {}, rect, 10, fill, ColourRole::Edge});
    TextPlace place{rect.center() - QPointF(0, kLeading * qreal(lines.size()) / 2),
                    rect.width() - 8, TextAnchor::Middle};
    addText(slide, title, title, place, {lines.isEmpty() ? 13.0 : 17.0, true});
    for (const QString &line : std::as_const(lines)) {
        place.middle.ry() += kLeading;
        addText(slide, title, line, place, {13});
    }
}

void addArrow(TopologyDiagram &slide, const QPointF &from, const QPointF &to)
{
    const auto barb = [&](qreal degrees) {
        return QLineF::fromPolar(11, QLineF(to, from).angle() + degrees).translated(to).p2();
    };
    slide.lines.append({{}, {from, to}, {}, ColourRole::Link, 2});
    slide.lines.append({{}, {barb(-30), to, barb(30)}, {}, ColourRole::Link, 2});
}

/// The place to the right of `before`, with an arrow that leads there.
QRectF nextPlace(TopologyDiagram &slide, const QRectF &before, qreal width,
                 qreal height = kGroupHeight)
{
    const QPointF from(before.right(), before.center().y());
    addArrow(slide, from, from + QPointF(kArrowLength, 0));
    return {from.x() + kArrowLength, from.y() - height / 2, width, height};
}

QStringList nodeNames(const ClusterPlan &plan, Role role)
{
    QStringList names;
    for (const NodePlan &node : plan.nodesWith(role))
        names.append(node.id);
    return names;
}

QStringList storeNames(const QList<TopologyService> &services)
{
    QStringList names;
    for (const TopologyService &service : services) {
        if (service.boxId != kSubversionBox)
            names.append(service.title + u": "_s + service.host);
    }
    return names;
}

} // namespace

TopologyDiagram layoutSlide(const QString &title, const ClusterPlan &plan,
                            const ProductProfile *profile, const TopologyState &state)
{
    TopologyDiagram slide;
    slide.bounds = kSlide;
    slide.boxes.append({.id = u"frame"_s, .kind = BoxKind::Frame, .rect = kSlide, .edgeWidth = 0});
    const qreal room = kSlide.width() - 2 * kSlideMargin;
    addText(slide, {}, title, {{kSlideMargin, 50}, room}, {28, true});
    addText(slide, {}, profile == nullptr ? plan.product : profile->title,
            {{kSlideMargin, 82}, room}, {16, false, ColourRole::Secondary});

    const QRectF publishers(kSlideMargin, 360, kOutsideWidth, 72);
    const QRectF receivers = nextPlace(slide, publishers, kRoleWidth);
    const QRectF stores = nextPlace(slide, receivers, kStoresWidth);
    const QRectF dashboards = nextPlace(slide, stores, kRoleWidth);
    const QRectF users = nextPlace(slide, dashboards, kOutsideWidth, publishers.height());
    const QRectF analyzers = stores.translated(0, -kGroupHeight - kArrowLength);
    const QRectF indexers = stores.translated(0, kGroupHeight + kArrowLength);
    const qreal x = stores.center().x();
    addArrow(slide, {x - 20, stores.top()}, {x - 20, analyzers.bottom()});
    addArrow(slide, {x + 20, analyzers.bottom()}, {x + 20, stores.top()});
    addArrow(slide, {x, stores.bottom()}, {x, indexers.top()});

    addGroup(slide, publishers, ColourRole::Canvas, Text::tr("Publishers"), {});
    addGroup(slide, receivers, ColourRole::ReceiverLane, Text::tr("Receivers"),
             nodeNames(plan, Role::Receiver));
    addGroup(slide, stores, ColourRole::Frame, Text::tr("Stores"),
             storeNames(topologyServices(plan, profile, state)));
    addGroup(slide, analyzers, ColourRole::AnalyzerLane, Text::tr("Analyzers"),
             nodeNames(plan, Role::Analyzer));
    addGroup(slide, indexers, ColourRole::IndexerLane, Text::tr("Indexers"),
             nodeNames(plan, Role::Indexer));
    addGroup(slide, dashboards, ColourRole::DashboardLane, Text::tr("Dashboards"),
             nodeNames(plan, Role::Dashboard));
    addGroup(slide, users, ColourRole::Canvas, Text::tr("Dashboard users"), {});
    slide.description = drawable(slide.description);
    return slide;
}

} // namespace das
