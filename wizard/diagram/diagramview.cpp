#include "diagram/diagramview.h"

#include "diagram/accessiblediagram.h"
#include "diagram/diagrampainter.h"
#include "drawing/primitives.h"
#include "widgets/controls.h"
#include "widgets/stateicon.h"

#include <QAccessible>
#include <QFontInfo>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <limits>

namespace das {

namespace {

constexpr qreal kDiagramFontSizePixels = 13;
constexpr int kDiagramMargin = 12;
constexpr int kUnframedDiagramMargin = 3;
/// Up to this height, the view grows instead of scrolling, because its page can scroll.
constexpr qreal kMaxUnscrolledHeightLines = 32;
// The zoom limits of the diagram. At 1, node names are as large as the window's normal text.
constexpr qreal kMinimumZoomFactor = 0.54;
constexpr qreal kReadableZoomFactor = 0.62; ///< The view asks for enough height for this.
constexpr qreal kMaximumZoomFactor = 1.5;

/// Returns the gap between two cards in the direction of an arrow key. It is negative if `to` does
/// not lie in that direction.
qreal gapInDirection(const QRectF &from, const QRectF &to, int arrowKey)
{
    switch (arrowKey) {
    case Qt::Key_Left:
        return from.left() - to.right();
    case Qt::Key_Right:
        return to.left() - from.right();
    case Qt::Key_Up:
        return from.top() - to.bottom();
    default:
        return to.top() - from.bottom();
    }
}

/// Returns the ID of the nearest card in the direction of an arrow key, or that of `from` if there
/// is none. Cards in the same row or column are preferred.
QString nearestCardIdInDirection(const QList<DiagramBox> &cards, const DiagramBox &from,
                                 int arrowKey)
{
    constexpr qreal kSidewaysDistanceWeight = 3;
    const bool isHorizontal = arrowKey == Qt::Key_Left || arrowKey == Qt::Key_Right;
    QString nearestCardId = from.id;
    qreal lowestWeightedDistance = std::numeric_limits<qreal>::max();
    for (const DiagramBox &card : cards) {
        const qreal gap = gapInDirection(from.rect, card.rect, arrowKey);
        const QPointF offset = card.rect.center() - from.rect.center();
        const qreal weightedDistance =
            gap + kSidewaysDistanceWeight * std::abs(isHorizontal ? offset.y() : offset.x());
        if (gap >= 0 && weightedDistance < lowestWeightedDistance) {
            lowestWeightedDistance = weightedDistance;
            nearestCardId = card.id;
        }
    }
    return nearestCardId;
}

void scrollToRange(QScrollBar &bar, int first, int last)
{
    if (first < kDiagramMargin)
        bar.setValue(bar.value() + first - kDiagramMargin);
    else if (last > bar.pageStep() - kDiagramMargin)
        bar.setValue(bar.value() + last - bar.pageStep() + kDiagramMargin);
}

} // namespace

DiagramView::DiagramView(QWidget *parent) : QAbstractScrollArea(parent)
{
    QAccessible::installFactory(createAccessibleDiagram);
    setAccessibleName(tr("Drawing of the cluster"));
    setAccessibleDescription(tr("Use the arrow keys to select a node or a service."));
    setFrameShape(NoFrame);
    setLayoutDirection(Qt::LeftToRight);
    viewport()->setBackgroundRole(QPalette::Window);
}

void DiagramView::setDiagram(const TopologyDiagram &diagram)
{
    m_diagram = diagram;
    const QList<DiagramBox> previousCards = std::exchange(m_cards, diagram.boxes);
    m_cards.removeIf([](const DiagramBox &box) { return box.kind != BoxKind::Card; });
    updateScale();
    announceChangedCardLabels(previousCards);
    selectCard(m_selectedCardId);
}

void DiagramView::setFramed(bool isFramed)
{
    m_isFramed = isFramed;
    updateScale();
}

qsizetype DiagramView::indexOfCard(const QString &id) const
{
    const auto found = std::ranges::find(m_cards, id, &DiagramBox::id);
    return found == m_cards.end() ? -1 : found - m_cards.begin();
}

QRect DiagramView::cardRect(const QString &id) const
{
    return transform().mapRect(card(id).rect).toRect();
}

void DiagramView::selectCard(const QString &id)
{
    const QString validCardId = card(id).id;
    if (std::exchange(m_selectedCardId, validCardId) == validCardId)
        return;
    scrollToSelection();
    viewport()->update();
    announceFocusedCard();
    emit selectionChanged();
}

bool DiagramView::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const QString text = cardAt(help->pos()).toolTip();
    QToolTip::showText(help->globalPos(), text.isEmpty() ? text : Qt::convertFromPlainText(text),
                       viewport());
    return true;
}

void DiagramView::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(viewport());
    const DiagramBox selected = selectedCard();
    if (const bool showsFocus = hasFocus() && selected.id.isEmpty() &&
                                (m_isFramed || window()->testAttribute(Qt::WA_KeyboardFocusChange));
        m_isFramed || showsFocus)
        paintCard(painter, *this, viewport()->rect(),
                  palette().color(QPalette::Active, QPalette::Base), showsFocus);
    painter.setTransform(transform());
    const bool isBusy = std::ranges::count(m_diagram.icons, statusMarkIconName(StatusMark::Busy),
                                           &DiagramIcon::name) > 0;
    DiagramPainter(painter,
                   {diagramPalette(palette()), font(), true, isBusy ? spinnerAngle(viewport()) : 0})
        .paintDiagram(m_diagram, selected.id,
                      palette().color(QPalette::Active, QPalette::Highlight));
}

void DiagramView::resizeEvent(QResizeEvent * /*event*/)
{
    updateScale();
    scrollToSelection();
}

void DiagramView::changeEvent(QEvent *event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        updateScale();
}

void DiagramView::focusInEvent(QFocusEvent * /*event*/)
{
    viewport()->update();
    // After this event, Qt tells screen readers that the whole view has the focus. Queue the
    // announcement of the selected card, so that screen readers receive it last.
    QMetaObject::invokeMethod(this, &DiagramView::announceFocusedCard, Qt::QueuedConnection);
}

void DiagramView::focusOutEvent(QFocusEvent * /*event*/)
{
    viewport()->update();
}

void DiagramView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        selectCard(cardAt(event->position()).id);
}

void DiagramView::mouseDoubleClickEvent(QMouseEvent *event)
{
    // Activate the selected card instead of the one under the pointer. The first click of the
    // double click may have resized the diagram and moved the cards.
    if (event->button() == Qt::LeftButton && !m_selectedCardId.isEmpty())
        emit selectionActivated();
}

void DiagramView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool hasSelection = !m_selectedCardId.isEmpty();
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier))
        event->ignore();
    else if (key >= Qt::Key_Left && key <= Qt::Key_Down)
        selectCard(hasSelection ? nearestCardIdInDirection(m_cards, selectedCard(), key)
                                : m_cards.value(0).id);
    else if (hasSelection && (key == Qt::Key_Return || key == Qt::Key_Enter))
        emit selectionActivated();
    else if (hasSelection && key == Qt::Key_Escape)
        selectCard({});
    else
        QAbstractScrollArea::keyPressEvent(event);
}

/// Returns the transformation from diagram coordinates to viewport pixels (zoom and scrolling).
QTransform DiagramView::transform() const
{
    // Returns how far a scroll bar shifts the diagram from the centre of the viewport, in pixels.
    // The shift is zero when the bar is in the middle of its range.
    const auto offset = [](const QScrollBar *bar) { return bar->maximum() / 2.0 - bar->value(); };
    const QPointF origin = QRectF(viewport()->rect()).center() +
                           QPointF(offset(horizontalScrollBar()), offset(verticalScrollBar())) -
                           m_diagram.bounds.center() * m_zoomFactor;
    return {m_zoomFactor, 0, 0, m_zoomFactor, std::round(origin.x()), std::round(origin.y())};
}

DiagramBox DiagramView::cardAt(QPointF position) const
{
    const QPointF diagramPoint = transform().inverted().map(position);
    const auto found = std::ranges::find_if(m_cards, [diagramPoint](const DiagramBox &card) {
        return card.rect.contains(diagramPoint);
    });
    return m_cards.value(found - m_cards.begin());
}

void DiagramView::updateScale()
{
    const QSizeF drawing = m_diagram.bounds.size().expandedTo({1, 1});
    const QSize margins = QSize(2, 2) * (m_isFramed ? kDiagramMargin : kUnframedDiagramMargin);
    // Compute the zoom as if there were no scroll bars. Otherwise, showing a scroll bar would
    // change the zoom, and the bar would flicker on and off.
    const QSizeF availableSize = maximumViewportSize() - margins;
    const qreal unit = QFontInfo(font()).pixelSize() / kDiagramFontSizePixels;
    const int readableHeight =
        std::min(qCeil(drawing.height() * kReadableZoomFactor * unit) + margins.height(),
                 Grid(this).lines(kMaxUnscrolledHeightLines));
    setMinimumHeight(m_isFramed ? readableHeight : 0);
    m_zoomFactor = std::clamp(std::min(availableSize.width() / drawing.width(),
                                       availableSize.height() / drawing.height()),
                              kMinimumZoomFactor * unit, kMaximumZoomFactor * unit);

    const QSize scaledDiagramSize = (drawing * m_zoomFactor).toSize() + margins;
    const bool fitsViewport =
        scaledDiagramSize.boundedTo(maximumViewportSize()) == scaledDiagramSize;
    const QSize visibleSize = fitsViewport ? scaledDiagramSize : viewport()->size();
    const auto setRange = [](QScrollBar *bar, int length, int page) {
        bar->setRange(0, std::max(0, length - page));
        bar->setPageStep(page);
        bar->setSingleStep(2 * kDiagramMargin);
    };
    setRange(horizontalScrollBar(), scaledDiagramSize.width(), visibleSize.width());
    setRange(verticalScrollBar(), scaledDiagramSize.height(), visibleSize.height());
    viewport()->update();
}

void DiagramView::scrollToSelection()
{
    if (m_selectedCardId.isEmpty())
        return;
    const QRect rect = cardRect(m_selectedCardId);
    scrollToRange(*horizontalScrollBar(), rect.left(), rect.right());
    scrollToRange(*verticalScrollBar(), rect.top(), rect.bottom());
}

/// Tells screen readers which cards of the diagram have changed their name or state.
void DiagramView::announceChangedCardLabels(const QList<DiagramBox> &previousCards)
{
    if (!QAccessible::isActive())
        return;
    for (qsizetype i = 0; i < std::min(m_cards.size(), previousCards.size()); ++i) {
        if (m_cards[i].label == previousCards[i].label)
            continue;
        QAccessibleEvent event(this, QAccessible::NameChanged);
        event.setChild(static_cast<int>(i));
        QAccessible::updateAccessibility(&event);
    }
}

void DiagramView::announceFocusedCard()
{
    if (!QAccessible::isActive() || !hasFocus() || m_selectedCardId.isEmpty())
        return;
    QAccessibleEvent event(this, QAccessible::Focus);
    event.setChild(static_cast<int>(indexOfCard(m_selectedCardId)));
    QAccessible::updateAccessibility(&event);
}

} // namespace das
