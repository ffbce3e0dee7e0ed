#include "topology/links.h"

#include "topology/primitives.h"
#include "topology/textmeasure.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kGap = 122;
constexpr qreal kBusStep = 10;
constexpr qreal kLabelMargin = 12; ///< what stays of the line on each side of its label
constexpr qreal kPatchPadding = 3;
constexpr TextStyle kLabel{11, false, ColourRole::Text};

bool isUsedByAll(const TopologyService &service, const QList<TopologyLane> &lanes)
{
    return std::ranges::all_of(
        lanes, [&service](const TopologyLane &lane) { return service.isUsedBy(lane.roles); });
}

void addLink(TopologyDiagram &diagram, const TopologyService &service, const QList<QPointF> &points,
             const QList<QPointF> &dots = {})
{
    const bool isCut = !service.state.reachable;
    diagram.lines.append({.id = "link:"_L1 + service.boxId.section(u':', 1),
                          .points = points,
                          .dots = dots,
                          .colour = isCut ? ColourRole::Error : ColourRole::Link,
                          .dashed = isCut});
}

/// The bus: a tap from each lane that uses the service, the line that collects them, and one line
/// to the box.
void addBus(TopologyDiagram &diagram, const QList<TopologyLane> &lanes,
            const TopologyService &service, qreal x)
{
    const qreal y = service.rect.center().y();
    qreal top = y;
    qreal bottom = y;
    for (const TopologyLane &lane : lanes) {
        if (!service.isUsedBy(lane.roles))
            continue;
        const QPointF start(lane.rect.right(), lane.rect.center().y());
        addLink(diagram, service, {start, {x, start.y()}}, {start});
        top = std::min(top, start.y());
        bottom = std::max(bottom, start.y());
    }
    addLink(diagram, service, {{x, top}, {x, bottom}});
    addLink(diagram, service, {{x, y}, {service.rect.left(), y}});
}

void addLabel(TopologyDiagram &diagram, const TopologyService &service, qreal left, QPointF end)
{
    const qsizetype before = diagram.texts.size();
    const QPointF middle((left + end.x()) / 2, end.y());
    addText(diagram, {}, service.link,
            {middle, end.x() - left - 2 * kLabelMargin, TextAnchor::Middle}, kLabel);
    if (diagram.texts.size() == before)
        return;
    DiagramText &label = diagram.texts.last();
    const qreal width = textWidth(label.text, kLabel.pixelSize) + 2 * kPatchPadding;
    label.patch = QRectF(middle.x() - width / 2, middle.y() - kLabel.pixelSize * 0.7, width,
                         kLabel.pixelSize * 1.4);
}

qsizetype busCount(const QList<TopologyService> &services, const QList<TopologyLane> &lanes)
{
    return std::ranges::count_if(services, [&lanes](const TopologyService &service) {
        return !isUsedByAll(service, lanes);
    });
}

} // namespace

qreal linkGap(const QList<TopologyService> &services, const QList<TopologyLane> &lanes)
{
    return kGap +
           kBusStep * static_cast<qreal>(std::max(qsizetype(0), busCount(services, lanes) - 1));
}

void addLinks(TopologyDiagram &diagram, const QRectF &frame, const QList<TopologyLane> &lanes,
              const QList<TopologyService> &services)
{
    const qreal labelLeft =
        frame.right() + kBusStep * static_cast<qreal>(busCount(services, lanes));
    qreal busX = frame.right();
    for (const TopologyService &service : services) {
        const QPointF end(service.rect.left(), service.rect.center().y());
        if (isUsedByAll(service, lanes)) {
            const QPointF start(frame.right(), end.y());
            addLink(diagram, service, {start, end}, {start});
        } else {
            busX += kBusStep;
            addBus(diagram, lanes, service, busX);
        }
        addLabel(diagram, service, labelLeft, end);
    }
}

} // namespace das
