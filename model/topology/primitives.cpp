#include "topology/primitives.h"

#include "topology/textmeasure.h"

namespace das {

namespace {

/// From the middle of the letters to the baseline: half the height of a capital.
constexpr qreal kBaselineBelowMiddle = 0.36;

} // namespace

void addText(TopologyDiagram &diagram, const QString &boxId, const QString &text,
             const TextPlace &place, const TextStyle &style)
{
    const QString shown = elidedMiddle(drawable(text), place.width, style.pixelSize, style.bold);
    if (shown.isEmpty())
        return;
    const QPointF baseline = place.middle + QPointF(0, style.pixelSize * kBaselineBelowMiddle);
    diagram.texts.append({shown, baseline, place.anchor, style, boxId});
}

void addIcon(TopologyDiagram &diagram, const QString &boxId, const QString &name,
             const QRectF &rect, ColourRole colour)
{
    diagram.icons.append({name, rect, colour, boxId});
}

QString markIcon(Mark mark)
{
    switch (mark) {
    case Mark::None:
        break;
    case Mark::Untested:
        return u"todo"_s;
    case Mark::Passed:
        return u"ok"_s;
    case Mark::Warning:
        return u"warning"_s;
    case Mark::Error:
        return u"error"_s;
    }
    return {};
}

void addMark(TopologyDiagram &diagram, const QString &boxId, Mark mark, const QRectF &rect)
{
    const ColourRole colour = mark == Mark::Passed    ? ColourRole::Passed
                              : mark == Mark::Warning ? ColourRole::Warning
                              : mark == Mark::Error   ? ColourRole::Error
                                                      : ColourRole::Secondary;
    if (mark != Mark::None)
        addIcon(diagram, boxId, markIcon(mark), rect, colour);
}

void colourBox(DiagramBox &box, Mark mark, ColourRole usualEdge)
{
    const bool isError = mark == Mark::Error;
    const bool isTinted = isError || (mark == Mark::Warning && box.kind == BoxKind::Node);
    if (!isTinted) {
        box.fill = ColourRole::Canvas;
        box.edge = usualEdge;
        return;
    }
    box.fill = isError ? ColourRole::ErrorTint : ColourRole::WarningTint;
    box.edge = isError ? ColourRole::Error : ColourRole::Warning;
    box.edgeWidth = 1.4;
}

} // namespace das
