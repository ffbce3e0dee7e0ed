#include "topology/servicelayout.h"

#include "support/text.h"
#include "topology/primitives.h"
#include "topology/textmeasure.h"

#include <QLineF>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kLabelMargin = 12; ///< what stays of the line on each side of its label
constexpr qreal kPatchPadding = 3;
constexpr TextStyle kLabel{11, false, ColourRole::Text};

void addLabel(TopologyDiagram &diagram, const QString &text, const QLineF &link)
{
    const qsizetype before = diagram.texts.size();
    const QPointF middle = link.center();
    addText(diagram, {}, text, {middle, link.dx() - 2 * kLabelMargin, TextAnchor::Middle}, kLabel);
    if (diagram.texts.size() == before)
        return;
    DiagramText &label = diagram.texts.last();
    const qreal width = textWidth(label.text, kLabel.pixelSize) + 2 * kPatchPadding;
    label.patch = QRectF(middle.x() - width / 2, middle.y() - kLabel.pixelSize * 0.7, width,
                         kLabel.pixelSize * 1.4);
}

void addLink(TopologyDiagram &diagram, const TopologyService &service)
{
    const QPointF end(service.rect.left(), service.rect.center().y());
    const QPointF start(end.x() - kServiceDistance, end.y());
    const bool isCut = !service.state.reachable;
    diagram.lines.append({.id = "link:"_L1 + service.boxId.section(u':', 1),
                          .points = {start, end},
                          .dots = {start},
                          .colour = isCut ? ColourRole::Error : ColourRole::Link,
                          .dashed = isCut});
    addLabel(diagram, service.link, {start, end});
}

constexpr qreal kLeastGap = 14;
constexpr qreal kMaxGap = 60;
constexpr qreal kPadding = 12;
constexpr qreal kServiceTextX = 42;
constexpr qreal kServiceBadge = 16;
constexpr qreal kChipIcon = 13;
constexpr qreal kChipTextX = 16;
constexpr qreal kChipGap = 6;
constexpr qsizetype kChipsInRow = 3;
constexpr qsizetype kMaxChips = 2 * kChipsInRow;
constexpr TextStyle kChip{11, false, ColourRole::Text};

QString toolTip(const TopologyService &service)
{
    QStringList lines{service.title, service.host, service.detail, service.link,
                      service.state.issue};
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Up to three chips in a row; two rows, of which the last chip may stand for the rest.
void addChips(TopologyDiagram &diagram, const TopologyService &service, const QRectF &rect)
{
    const qsizetype count = service.chips.size();
    const bool hasMore = count > kMaxChips;
    const qsizetype shown = hasMore ? kMaxChips - 1 : count;
    const qsizetype inRow = std::clamp<qsizetype>(shown, 1, kChipsInRow);
    const qreal share =
        (rect.width() - 2 * kPadding + kChipGap) / static_cast<qreal>(inRow) - kChipGap;
    const qreal firstY = rect.top() + (count > kChipsInRow ? 57 : 63.5);
    const auto middleLeft = [&](qsizetype i) {
        const qsizetype row = i / kChipsInRow;
        return QPointF(rect.left() + kPadding +
                           static_cast<qreal>(i % kChipsInRow) * (share + kChipGap),
                       firstY + static_cast<qreal>(row) * 16);
    };
    for (qsizetype i = 0; i < shown; ++i) {
        const QPointF at = middleLeft(i);
        const QRectF icon(at.x(), at.y() - kChipIcon / 2, kChipIcon, kChipIcon);
        addMark(diagram, service.boxId, service.chips[i].mark, icon);
        addText(diagram, service.boxId, service.chips[i].label,
                {at + QPointF(kChipTextX, 0), share - kChipTextX}, kChip);
    }
    if (hasMore)
        addText(diagram, service.boxId, u'+' + QString::number(count - shown),
                {middleLeft(shown), share}, kChip);
}

void addService(TopologyDiagram &diagram, const TopologyService &service)
{
    const QRectF &rect = service.rect;
    DiagramBox box{.id = service.boxId,
                   .kind = BoxKind::Service,
                   .where = service.where,
                   .rect = rect,
                   .radius = 4,
                   .toolTip = toolTip(service)};
    colourBox(box, service.state.mark, ColourRole::Edge);
    diagram.boxes.append(box);

    const qreal x = rect.left() + kServiceTextX;
    const qreal y = rect.top();
    const qreal width = rect.right() - kPadding - x;
    addIcon(diagram, box.id, service.icon, {rect.left() + kPadding, y + 11, 20, 20});
    addMark(diagram, box.id, service.state.mark,
            {rect.right() - kPadding + 2 - kServiceBadge, y + 12, kServiceBadge, kServiceBadge});
    addText(diagram, box.id, service.title, {{x, y + 21}, width - kServiceBadge - 4},
            {13, true, ColourRole::Text});
    addText(diagram, box.id, service.host.isEmpty() ? Text::tr("no address") : service.host,
            {{x, y + 39}, width}, {12, false, ColourRole::Text});
    if (service.chips.isEmpty())
        addText(diagram, box.id, service.detail, {{x, y + 56.5}, width},
                {12, false, ColourRole::Secondary});
    else
        addChips(diagram, service, rect);
}

} // namespace

qreal leastServicesHeight(qsizetype services)
{
    return static_cast<qreal>(services) * (kServiceSize.height() + kLeastGap) - kLeastGap;
}

void addServices(TopologyDiagram &diagram, QList<TopologyService> &services, qreal x, qreal height)
{
    const auto count = static_cast<qreal>(services.size());
    const qreal boxes = count * kServiceSize.height();
    const qreal gap =
        count > 1 ? std::clamp((height - boxes) / (count - 1), kLeastGap, kMaxGap) : 0;
    qreal y = (height - boxes - gap * (count - 1)) / 2;
    for (TopologyService &service : services) {
        service.rect = QRectF(QPointF(x, y), kServiceSize);
        addService(diagram, service);
        y += kServiceSize.height() + gap;
    }
    for (const TopologyService &service : std::as_const(services))
        addLink(diagram, service);
}

} // namespace das
