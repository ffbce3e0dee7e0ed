#include "topology/lanelayout.h"

#include "support/text.h"
#include "topology/primitives.h"
#include "topology/textmeasure.h"

#include <algorithm>

namespace das {

namespace {

constexpr qreal kHeadWidth = 178;
constexpr qreal kPaddingX = 12;
constexpr qreal kPaddingY = 10;
constexpr qreal kCountRight = 10; ///< from the count to the cards
constexpr qreal kLineRight = 2;   ///< from the lines to the cards: room for 24 characters
constexpr qreal kTitleLine = 17;
constexpr qreal kHeadLine = 14;
constexpr qreal kHeadGap = 3; ///< from title to lines
constexpr qreal kIssuesLine = 22;
constexpr int kMaxIssues = 3;
constexpr TextStyle kTitle{14, true, ColourRole::Text};
constexpr TextStyle kCount{13, false, ColourRole::Secondary};
constexpr TextStyle kLine{11, false, ColourRole::Secondary};
constexpr TextStyle kIssue{11, false, ColourRole::Text};

qreal countWidth(qsizetype count)
{
    return count > 1 ? textWidth(QString::number(count), kCount.pixelSize) + 8 : 0;
}

void addHead(TopologyDiagram &diagram, const TopologyLane &lane, qreal top)
{
    const QRectF &rect = lane.rect;
    const qreal x = rect.left() + kPaddingX;
    const qreal right = rect.left() + kHeadWidth - kCountRight;
    qreal y = top;
    if (lane.cards.size() > 1)
        addText(diagram, lane.boxId, QString::number(lane.cards.size()),
                {{right, y + kTitleLine / 2}, right - x, TextAnchor::Right}, kCount);
    for (const QString &line : lane.titleLines) {
        addText(diagram, lane.boxId, line,
                {{x, y + kTitleLine / 2}, right - x - countWidth(lane.cards.size())}, kTitle);
        y += kTitleLine;
    }
    y += kHeadGap;
    for (const QString &line : lane.lines) {
        addText(diagram, lane.boxId, line,
                {{x, y + kHeadLine / 2}, rect.left() + kHeadWidth - kLineRight - x}, kLine);
        y += kHeadLine;
    }
}

/// Icon, id and address of the first issues, and how many more there are.
void addIssues(TopologyDiagram &diagram, const TopologyLane &lane, const QRectF &line)
{
    constexpr qreal kIcon = 13;
    constexpr qreal kTextX = 18;
    constexpr qreal kBetween = 16;
    const qreal y = line.center().y();
    const qsizetype all = lane.issues.size();
    qreal x = line.left();
    for (qsizetype i = 0; i < all; ++i) {
        const QString rest = Text::tr("and %1 more").arg(QString::number(all - i));
        const NodeCard &card = lane.issues[i];
        const QString text = drawable(card.node.id + u"  "_s + card.node.ip);
        const qreal width = kTextX + textWidth(text, kIssue.pixelSize) + kBetween;
        const qreal needed = width + (i + 1 < all ? textWidth(rest, kIssue.pixelSize) : -kBetween);
        if (i == kMaxIssues || (i > 0 && x + needed > line.right())) {
            addText(diagram, lane.boxId, rest, {{x, y}, line.right() - x}, kIssue);
            return;
        }
        addMark(diagram, lane.boxId, card.state.mark, {x, y - kIcon / 2, kIcon, kIcon});
        addText(diagram, lane.boxId, text, {{x + kTextX, y}, line.right() - x - kTextX}, kIssue);
        x += width;
    }
}

qsizetype rowsOf(const TopologyLane &lane, qsizetype columns)
{
    return (lane.cards.size() + columns - 1) / columns;
}

qreal headHeight(const TopologyLane &lane)
{
    return kTitleLine * static_cast<qreal>(lane.titleLines.size()) + kHeadGap +
           kHeadLine * static_cast<qreal>(lane.lines.size());
}

} // namespace

QStringList brokenTitle(const TopologyLane &lane)
{
    const qreal width = kHeadWidth - kPaddingX - kCountRight - countWidth(lane.cards.size());
    return brokenLines(lane.title.split(u' '), width, kTitle.pixelSize, kTitle.bold);
}

bool hasOrphan(const TopologyLane &lane, qsizetype columns)
{
    const qsizetype rows = rowsOf(lane, columns);
    return rows > 1 && lane.cards.size() - (rows - 1) * columns == 1;
}

qreal laneHeight(const TopologyLane &lane, qsizetype columns)
{
    const qreal cardsHeight = cardSize(lane.density).down(rowsOf(lane, columns)) + 2 * kPaddingY +
                              (lane.issues.isEmpty() ? 0 : kIssuesLine);
    return std::max(cardsHeight, headHeight(lane) + kTitleLine);
}

qreal laneWidth(Density density, qsizetype columns)
{
    return kHeadWidth + cardSize(density).across(columns) + kPaddingX;
}

void addLane(TopologyDiagram &diagram, const TopologyLane &lane, qsizetype columns)
{
    const QRectF &rect = lane.rect;
    diagram.boxes.append({.id = lane.boxId,
                          .kind = BoxKind::Lane,
                          .where = u"nodes"_s,
                          .rect = rect,
                          .radius = 5,
                          .fill = lookOf(lane.roles).lane,
                          .toolTip = lane.titleLines.join(u' ')});
    const CardSize card = cardSize(lane.density);
    const qsizetype rows = rowsOf(lane, columns);
    const bool isCentred = rows == 1 && lane.density != Density::Tile;
    const auto topOf = [&](qreal height) {
        return isCentred ? rect.center().y() - height / 2 : rect.top() + kPaddingY;
    };
    addHead(diagram, lane, topOf(headHeight(lane)));
    const QPointF origin(rect.left() + kHeadWidth, topOf(card.down(rows)));
    for (qsizetype i = 0; i < lane.cards.size(); ++i) {
        const QPointF offset(card.across(i % columns + 1) - card.size.width(),
                             card.down(i / columns + 1) - card.size.height());
        addCard(diagram, lane.cards[i], lane.density, origin + offset);
    }
    if (!lane.issues.isEmpty())
        addIssues(diagram, lane,
                  {origin.x(), origin.y() + card.down(rows) + 4,
                   rect.right() - kPaddingX - origin.x(), kIssuesLine - 4});
}

} // namespace das
