#include "setup/drawing/primitives.h"

#include <QTextBoundaryFinder>

#include <algorithm>
#include <cmath>

namespace das {

namespace {

constexpr qreal kStatusIconSize = 14;
constexpr qreal kStatusIconIndent = 19;
constexpr qreal kMarkPadding = 3;
constexpr qreal kRoundingTolerance = 0.01;

void addStatusIcon(TopologyDiagram &diagram, const QString &boxId, State mark, QPointF centre)
{
    QRectF rect(0, 0, kStatusIconSize, kStatusIconSize);
    rect.moveCenter(centre);
    diagram.icons.append({stateIconName(mark), rect, stateColour(mark), boxId});
}

/// Returns the text of `run` in a drawable form that keeps the spaces at its ends.
QString drawableRunText(const TextRun &run)
{
    const QString text = toDrawableText(run.text);
    const bool startsWithSpace = run.text.startsWith(u' ');
    const bool endsWithSpace = !text.isEmpty() && run.text.endsWith(u' ');
    return QString(startsWithSpace ? 1 : 0, u' ') + text + QString(endsWithSpace ? 1 : 0, u' ');
}

/// Returns the room that the highlight of `run` takes on each side of its text.
qreal runPadding(const TextRun &run)
{
    return run.markedSetting.isEmpty() ? 0 : kMarkPadding;
}

/// Returns the length of the longest beginning of `text` that ends at a boundary of `type` and
/// `fits`, or 0 if there is none.
qsizetype longestFittingLength(const QString &text, QTextBoundaryFinder::BoundaryType type,
                               const std::function<bool(const QString &)> &fits)
{
    QTextBoundaryFinder finder(type, text);
    qsizetype length = 0;
    for (qsizetype end = finder.toNextBoundary(); end > 0 && fits(text.first(end));
         end = finder.toNextBoundary())
        length = end;
    return length;
}

/// One line of a wrapped paragraph.
struct WrappedLine {
    QList<TextRun> runs; ///< The runs with their offsets.
    qreal width = 0;
};

/// Returns how many characters of `run` go on `line`, which may become `width` wide.
qsizetype lengthOnLine(const TextRun &run, const WrappedLine &line, qreal width,
                       const TextMeasure &measure)
{
    const qreal room = width - 2 * runPadding(run) + kRoundingTolerance;
    const auto fits = [&](const QString &text) {
        return line.width + measure(text, run.bold) <= room;
    };
    if (fits(run.text))
        return run.text.size();
    // A run that fits on a line of its own is not split.
    if (measure(run.text, run.bold) <= room)
        return 0;
    const qsizetype fitting = longestFittingLength(run.text, QTextBoundaryFinder::Grapheme, fits);
    // Unicode's rules would rather break a list of numbers at a hyphen than at a space.
    if (const qsizetype space = run.text.lastIndexOf(u' ', fitting); space > 0)
        return space;
    const qsizetype length = longestFittingLength(run.text, QTextBoundaryFinder::Line, fits);
    if (length > 0 || !line.runs.isEmpty())
        return length;
    return std::max<qsizetype>(1, fitting);
}

/// Appends the run `rest` to the last of `lines`, and adds lines for what does not fit there.
void appendRun(QList<WrappedLine> &lines, TextRun rest, qreal width, const TextMeasure &measure)
{
    rest.text = drawableRunText(rest);
    while (!rest.text.isEmpty()) {
        WrappedLine &line = lines.last();
        TextRun part = rest;
        part.text.truncate(lengthOnLine(rest, line, width, measure));
        if (!part.text.isEmpty()) {
            part.offset = line.width + runPadding(part);
            line.width = part.offset + measure(part.text, part.bold) + runPadding(part);
            line.runs.append(part);
        }
        rest.text.remove(0, part.text.size());
        if (rest.text.startsWith(u' '))
            rest.text.remove(0, 1);
        if (!rest.text.isEmpty())
            lines.append(WrappedLine());
    }
}

/// Groups the runs that have no space between them, such as the parts of a marked address.
QList<QList<TextRun>> groupAdjoiningRuns(const QList<TextRun> &runs)
{
    QList<QList<TextRun>> groups;
    for (const TextRun &run : runs) {
        if (groups.isEmpty() || groups.last().last().text.endsWith(u' ') ||
            run.text.startsWith(u' '))
            groups.emplaceBack();
        groups.last().append(run);
    }
    return groups;
}

QList<WrappedLine> wrapRuns(const QList<TextRun> &runs, qreal width, const TextMeasure &measure)
{
    QList<WrappedLine> lines(1);
    for (const QList<TextRun> &group : groupAdjoiningRuns(runs)) {
        if (group.size() > 1 &&
            lines.last().width + unwrappedWidth({group}, measure) > width + kRoundingTolerance)
            lines.append(WrappedLine());
        for (const TextRun &run : group)
            appendRun(lines, run, width, measure);
    }
    lines.removeIf([](const WrappedLine &line) { return line.runs.isEmpty(); });
    return lines;
}

void addHighlights(TopologyDiagram &diagram, const DiagramText &text, const TextMeasure &measure)
{
    for (const TextRun &run : text.runs) {
        if (run.markedSetting.isEmpty())
            continue;
        diagram.boxes.append(
            {.id = {},
             .kind = BoxKind::Mark,
             .rect = {text.rect.left() + run.offset - kMarkPadding, text.rect.top() + 0.5,
                      measure(run.text, run.bold) + 2 * kMarkPadding, text.rect.height() - 1},
             .radius = 3,
             .fill = ColourRole::MarkFill,
             .edge = ColourRole::Warning,
             .edgeWidth = 0.6,
             .where = run.markedSetting});
    }
}

} // namespace

QString Paragraph::text() const
{
    return DiagramText{.runs = runs, .rect = {}}.text();
}

Paragraph paragraph(const QString &text, ColourRole colour, bool bold)
{
    return {{{text, colour, bold}}};
}

qreal unwrappedWidth(const Paragraph &text, const TextMeasure &measure)
{
    qreal width = text.icon == State::None ? 0 : kStatusIconIndent;
    for (const TextRun &run : text.runs)
        width += measure(drawableRunText(run), run.bold) + 2 * runPadding(run);
    return width;
}

TopologyDiagram layOutText(const QList<Paragraph> &paragraphs, const TextFrame &frame,
                           const TextMeasure &measure)
{
    const qreal scale = frame.pixelSize / kDiagramFontSize;
    const TextMeasure scaledMeasure = [&](const QString &text, bool bold) {
        return scale * measure(text, bold);
    };
    const qreal lineHeight = std::round(scale * kDiagramLineHeight);
    TopologyDiagram shapes;
    qreal top = 0;
    for (const Paragraph &text : paragraphs) {
        const qreal indent = text.icon == State::None ? 0 : kStatusIconIndent;
        if (indent > 0)
            addStatusIcon(shapes, frame.boxId, text.icon,
                          {kStatusIconSize / 2, top + lineHeight / 2});
        for (const WrappedLine &line : wrapRuns(text.runs, frame.width - indent, scaledMeasure)) {
            QRectF rect(indent, top, line.width, lineHeight);
            if (frame.anchor != TextAnchor::Left)
                rect.moveLeft((frame.width - line.width) /
                              (frame.anchor == TextAnchor::Middle ? 2 : 1));
            shapes.texts.append({line.runs, rect, frame.anchor, frame.boxId, frame.pixelSize});
            addHighlights(shapes, shapes.texts.last(), scaledMeasure);
            top += lineHeight;
        }
    }
    shapes.bounds = {0, 0, top > 0 ? frame.width : 0, top};
    return shapes;
}

QRectF place(TopologyDiagram &diagram, TopologyDiagram part, QPointF position)
{
    const QPointF offset = position - part.bounds.topLeft();
    for (DiagramBox &box : part.boxes)
        box.rect.translate(offset);
    for (DiagramText &text : part.texts)
        text.rect.translate(offset);
    for (DiagramIcon &icon : part.icons)
        icon.rect.translate(offset);
    for (DiagramArrow &arrow : part.arrows) {
        arrow.start += offset;
        for (QPointF &corner : arrow.head)
            corner += offset;
    }
    diagram.boxes += part.boxes;
    diagram.texts += part.texts;
    diagram.icons += part.icons;
    diagram.arrows += part.arrows;
    const QRectF area = part.bounds.translated(offset);
    diagram.bounds |= area;
    return area;
}

void addBox(TopologyDiagram &diagram, const DiagramBox &box)
{
    diagram.boxes.append(box);
    diagram.bounds |= box.rect;
}

void addArrow(TopologyDiagram &diagram, const QString &id, const QLineF &line, State mark)
{
    constexpr qreal kArrowTipGap = 2;
    const bool hasStatusMark = mark != State::None;
    const qreal arrowHeadLength = hasStatusMark ? 10 : 8;
    const QPointF unitDirection = (line.p2() - line.p1()) / line.length();
    const QPointF normal(-unitDirection.y(), unitDirection.x());
    const QPointF arrowTip = line.p2() - unitDirection * kArrowTipGap;
    const QPointF base = arrowTip - unitDirection * arrowHeadLength;
    const QPointF arrowHeadHalfWidth = normal * arrowHeadLength * 0.55;
    diagram.arrows.append({.id = id,
                           .start = line.p1() + unitDirection * kArrowTipGap,
                           .head = {arrowTip, base + arrowHeadHalfWidth, base - arrowHeadHalfWidth},
                           .colour = hasStatusMark ? stateColour(mark) : ColourRole::Link,
                           .width = hasStatusMark ? 2.6 : 1.6});
    if (hasStatusMark)
        addStatusIcon(diagram, {}, mark, line.center() + normal * 15);
}

ColourRole stateColour(State state)
{
    switch (state) {
    case State::None:
    case State::NotChecked:
    case State::Hint:
        break;
    case State::Running:
        return ColourRole::Busy;
    case State::Passed:
        return ColourRole::Passed;
    case State::Warning:
        return ColourRole::Warning;
    case State::Error:
        return ColourRole::Error;
    }
    return ColourRole::Secondary;
}

} // namespace das
