#include "drawing/primitives.h"

#include "drawing/textmeasure.h"

namespace das {

void addText(TopologyDiagram &diagram, const QString &boxId, const QString &text,
             const TextPlacement &place, const TextStyle &style)
{
    constexpr qreal kHalfCapitalHeightInEms = 0.36;
    const QString elidedText =
        elidedMiddle(toDrawableText(text), place.width, style.pixelSize, style.bold);
    if (elidedText.isEmpty())
        return;
    const QPointF baseline =
        place.anchorPoint + QPointF(0, style.pixelSize * kHalfCapitalHeightInEms);
    diagram.texts.append({elidedText, baseline, place.anchor, style, boxId});
}

void addIcon(TopologyDiagram &diagram, const QString &boxId, const QString &name, QPointF centre,
             qreal size, ColourRole colour)
{
    diagram.icons.append(
        {name, {centre.x() - size / 2, centre.y() - size / 2, size, size}, colour, boxId});
}

void addArrow(TopologyDiagram &diagram, const QString &id, const QLineF &line, StatusMark mark)
{
    constexpr qreal kArrowTipGap = 2;
    const bool hasStatusMark = mark != StatusMark::None;
    const qreal arrowHeadLength = hasStatusMark ? 10 : 8;
    const QPointF unitDirection = (line.p2() - line.p1()) / line.length();
    const QPointF normal(-unitDirection.y(), unitDirection.x());
    const QPointF arrowTip = line.p2() - unitDirection * kArrowTipGap;
    const QPointF base = arrowTip - unitDirection * arrowHeadLength;
    const QPointF arrowHeadHalfWidth = normal * arrowHeadLength * 0.55;
    diagram.arrows.append({.id = id,
                           .start = line.p1() + unitDirection * kArrowTipGap,
                           .head = {arrowTip, base + arrowHeadHalfWidth, base - arrowHeadHalfWidth},
                           .colour = hasStatusMark ? statusMarkColour(mark) : ColourRole::Link,
                           .width = hasStatusMark ? 2.6 : 1.6});
    if (hasStatusMark)
        addIcon(diagram, {}, statusMarkIconName(mark), line.center() + normal * 15, 14,
                statusMarkColour(mark));
}

QString statusMarkIconName(StatusMark mark)
{
    switch (mark) {
    case StatusMark::None:
        break;
    case StatusMark::Unknown:
        return u"todo"_s;
    case StatusMark::Busy:
        return u"running"_s;
    case StatusMark::Passed:
        return u"ok"_s;
    case StatusMark::Warning:
        return u"warning"_s;
    case StatusMark::Error:
        return u"error"_s;
    }
    return {};
}

ColourRole statusMarkColour(StatusMark mark)
{
    switch (mark) {
    case StatusMark::None:
    case StatusMark::Unknown:
        break;
    case StatusMark::Busy:
        return ColourRole::Busy;
    case StatusMark::Passed:
        return ColourRole::Passed;
    case StatusMark::Warning:
        return ColourRole::Warning;
    case StatusMark::Error:
        return ColourRole::Error;
    }
    return ColourRole::Secondary;
}

} // namespace das
