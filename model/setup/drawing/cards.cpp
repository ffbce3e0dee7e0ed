#include "setup/drawing/cards.h"

#include "base/support/text.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

constexpr QPointF kCardPadding{9, 5};
constexpr qreal kMinimumCardWidth = 128;
/// Longer texts are wrapped. The limit is that of a host name of about 55 characters and its port.
constexpr qreal kMaximumCardWidth = 460;
/// The list of a range's numbers, and a value with its title, are wrapped at this width.
constexpr qreal kPreferredCardWidth = 200;
constexpr qreal kMinimumChangeWidth =
    150; ///< The lines of a change are wrapped at the card's width.

QString cardStatusText(const DiagramElementState &state)
{
    if (!state.status.isEmpty())
        return state.status;
    switch (state.mark) {
    case State::None:
    case State::Running:
    case State::Hint:
        break;
    case State::NotChecked:
        return Text::tr("Not tested");
    case State::Passed:
        return Text::tr("Test passed");
    case State::Warning:
        return Text::tr("Warning");
    case State::Error:
        return state.reachable ? Text::tr("Error") : Text::tr("No response");
    }
    return {};
}

QString changeWord(CardChange change)
{
    switch (change) {
    case CardChange::None:
        break;
    case CardChange::New:
        return Text::tr("New");
    case CardChange::Changed:
        return Text::tr("Changed");
    case CardChange::Removed:
        return Text::tr("Removed");
    }
    return {};
}

/// Returns the name of `card`, with the word for its change.
QList<TextRun> titleRuns(const Card &card)
{
    if (card.state.change == CardChange::None)
        return {card.name};
    return {card.name,
            {.text = u" "_s},
            {.text = changeWord(card.state.change), .colour = ColourRole::Busy, .bold = true}};
}

QString joinedByCommas(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(", "_L1);
}

QString foldedCountText(const Card &card)
{
    return card.foldedIds.isEmpty() ? QString()
                                    : Text::tr("%n nodes", nullptr, int(card.foldedIds.size()));
}

/// Returns the width that a line of a node's values needs. It can be wrapped between its runs.
qreal widthOfValueLine(const Paragraph &line, const TextMeasure &measure)
{
    if (const qreal whole = unwrappedWidth(line, measure);
        whole + 2 * kCardPadding.x() <= kPreferredCardWidth)
        return whole;
    qreal width = 0;
    for (const TextRun &run : line.runs)
        width = std::max(width, unwrappedWidth({{run}}, measure));
    return width;
}

QList<Paragraph> cardParagraphs(const Card &card)
{
    const DiagramElementState &state = card.state;
    const ColourRole colour = stateColour(state.mark);
    QList<Paragraph> paragraphs = QList<Paragraph>{{titleRuns(card), state.mark}} + card.lines;
    if (!card.foldedIds.isEmpty())
        paragraphs.last().runs.append({{u" "_s}, {foldedCountText(card), ColourRole::Busy}});
    for (const QString &line : state.changeLines)
        paragraphs.append(paragraph(line, ColourRole::Busy));
    if (card.isNode) {
        // The green mark alone says that a test has passed.
        const QString status = state.mark == State::Passed ? state.status : cardStatusText(state);
        paragraphs.append(
            paragraph(joinedByCommas(QStringList{status} + state.failoverStates), colour));
    } else if (state.mark != State::Passed && !cardStatusText(state).isEmpty()) {
        paragraphs.first().runs.append({{u" "_s}, {cardStatusText(state), colour}});
    }
    return paragraphs;
}

/// Returns all facts of `card` that cardLabel() lacks. The most severe issue is the last.
QStringList cardDetails(const Card &card)
{
    QStringList details;
    for (const Paragraph &line : card.lines)
        details.append(line.text());
    details.append(foldedCountText(card));
    details += card.state.changeLines + card.remarks;
    details.append(card.state.issue);
    std::ranges::transform(details, details.begin(), toDrawableText);
    details.removeAll(QString());
    return details;
}

DiagramBox cardBox(const Card &card, const QSizeF &size)
{
    DiagramBox box{.id = card.boxId,
                   .rect = {{}, size},
                   .radius = 6,
                   .edge = ColourRole::Edge,
                   .where = card.where,
                   .label = cardLabel(card),
                   .details = cardDetails(card),
                   .foldedIds = card.foldedIds};
    if (card.state.mark >= State::Warning) {
        box.fill =
            card.state.mark == State::Error ? ColourRole::ErrorTint : ColourRole::WarningTint;
        box.edge = stateColour(card.state.mark);
        box.edgeWidth = 1.5;
    } else if (card.state.change != CardChange::None) {
        box.fill = card.state.change == CardChange::Removed ? ColourRole::NeutralGroup
                                                            : ColourRole::Canvas;
        box.edge = ColourRole::Busy;
        box.edgeWidth = 2;
    }
    return box;
}

} // namespace

qreal cardWidth(const Card &card, const TextMeasure &measure)
{
    qreal textWidth = unwrappedWidth({titleRuns(card), State::NotChecked}, measure);
    if (!card.state.changeLines.isEmpty())
        textWidth = std::max(textWidth, kMinimumChangeWidth);
    for (qsizetype i = 0; i < card.lines.size(); ++i)
        textWidth = std::max(textWidth, card.isNode && i > 0
                                            ? widthOfValueLine(card.lines[i], measure)
                                            : unwrappedWidth({card.lines[i].runs}, measure));
    const bool hasListOfNumbers =
        !card.foldedIds.isEmpty() && (card.name.text + card.lines.first().text()).contains(u',');
    return std::clamp(std::ceil(textWidth + 2 * kCardPadding.x()), kMinimumCardWidth,
                      hasListOfNumbers ? kPreferredCardWidth : kMaximumCardWidth);
}

TopologyDiagram layOutCard(const Card &card, qreal width, const TextMeasure &measure)
{
    TopologyDiagram text =
        layOutText(cardParagraphs(card), {width - 2 * kCardPadding.x(), card.boxId}, measure);
    const QSizeF size(width, text.bounds.height() + 2 * kCardPadding.y());
    TopologyDiagram shapes;
    if (!card.foldedIds.isEmpty())
        shapes.boxes.append(
            {{}, BoxKind::Stack, {{3, 3}, size}, 6, ColourRole::Canvas, ColourRole::Edge});
    addBox(shapes, cardBox(card, size));
    place(shapes, std::move(text), kCardPadding);
    return shapes;
}

QString cardLabel(const Card &card)
{
    return toDrawableText(joinedByCommas(
        QStringList{card.name.text, changeWord(card.state.change), cardStatusText(card.state)} +
        card.state.failoverStates));
}

} // namespace das
