#include "setup/diagram/diagramview.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/edges.h"
#include "frame/widgets/stateicon.h"
#include "setup/diagram/accessiblediagram.h"
#include "setup/diagram/diagrampainter.h"
#include "setup/drawing/primitives.h"

#include <QAccessible>
#include <QDialog>
#include <QFontInfo>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextDocument>
#include <QToolButton>
#include <QToolTip>
#include <QtMath>

#include <algorithm>
#include <cmath>
#include <limits>

namespace das {

namespace {

constexpr int kDiagramMargin = 4; ///< The room for the ring around a selected card.
constexpr qreal kMinimumHeightLines = 12;
/// The limit of the zoom. At 1, the text is as large as the window's own.
constexpr qreal kMaximumZoom = 3;
constexpr qreal kZoomStep = 1.2;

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

DiagramView::DiagramView(DiagramLayout diagramLayout)
    : m_diagramLayout(diagramLayout),
      m_toolBar(new QWidget(this))
{
    QAccessible::installFactory(createAccessibleDiagram);
    setAccessibleName(tr("Drawing of the cluster"));
    setFrameShape(NoFrame);
    addScrollEdges(*this);
    setLayoutDirection(Qt::LeftToRight);
    setMinimumHeight(Grid(this).lines(kMinimumHeightLines));
    setCornerWidget(new QWidget); // The style would draw a piece of a frame there.
    viewport()->setBackgroundRole(QPalette::Window);
    viewport()->setMouseTracking(true);
    addToolBar();
}

void DiagramView::addToolBar()
{
    auto *row = newLayout<QHBoxLayout>(m_toolBar, 0);
    const auto addButton = [row](const QString &icon, const QString &text, const QString &name) {
        QToolButton *button = newToolButton(icon, text, name);
        row->addWidget(button);
        return button;
    };
    m_foldButton = addButton(u"fold"_s, tr("Fold equal nodes (Backspace)"), u"foldButton"_s);
    m_zoomOutButton = addButton(u"subtract"_s, tr("Zoom out (-)"), u"zoomOutButton"_s);
    m_zoomInButton = addButton(u"add"_s, tr("Zoom in (+)"), u"zoomInButton"_s);
    m_fillButton = addButton(u"enlarge"_s, tr("Fill the window (F11)"), u"fillWindowButton"_s);
    m_foldButton->hide();
    connect(m_foldButton, &QToolButton::clicked, this, [this] { setUnfoldedIds({}); });
    connect(m_zoomOutButton, &QToolButton::clicked, this, [this] { zoomBy(-1); });
    connect(m_zoomInButton, &QToolButton::clicked, this, [this] { zoomBy(1); });
    connect(m_fillButton, &QToolButton::clicked, this, &DiagramView::fillWindow);
}

void DiagramView::fillWindow()
{
    auto *dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(accessibleName());
    dialog->setGeometry(window()->geometry());
    auto *view = new DiagramView(m_diagramLayout);
    (new QHBoxLayout(dialog))->addWidget(view);
    m_largeView = view;
    view->setObjectName(u"largeDiagramView"_s);
    delete std::exchange(view->m_fillButton,
                         newToolButton(u"close"_s, tr("Close (Esc)"), u"closeDrawingButton"_s));
    view->m_toolBar->layout()->addWidget(view->m_fillButton);
    view->setCluster(m_plan, m_profile, m_state);
    view->setUnfoldedIds(m_unfoldedIds);
    connect(view->m_fillButton, &QToolButton::clicked, dialog, &QDialog::reject);
    connect(view, &DiagramView::markClicked, this, [this, dialog](const QString &where) {
        dialog->accept();
        emit markClicked(where);
    });
    connect(view, &DiagramView::selectionActivated, this, [this, view, dialog] {
        dialog->accept();
        setUnfoldedIds(view->m_unfoldedIds);
        selectCard(view->m_selectedCardId);
        emit selectionActivated();
    });
    dialog->open();
    view->setFocus();
}

void DiagramView::setCluster(const ClusterPlan &plan, const ProductProfile *profile,
                             const TopologyState &state)
{
    if (m_largeView != nullptr)
        m_largeView->setCluster(plan, profile, state);
    if (plan == m_plan && profile == m_profile && state == m_state && !m_cards.isEmpty())
        return;
    if (nodeBoxIds(plan) != nodeBoxIds(m_plan))
        m_unfoldedIds.clear();
    m_plan = plan;
    m_profile = profile;
    m_state = state;
    relayout();
}

void DiagramView::setUnfoldedIds(const QSet<QString> &ids)
{
    selectCard({});
    m_unfoldedIds = ids;
    relayout();
}

/// Returns the width that the drawing can take without zoom, even beside a scroll bar.
qreal DiagramView::availableWidth() const
{
    return (width() - 2 * kDiagramMargin - verticalScrollBar()->sizeHint().width()) / normalScale();
}

void DiagramView::relayout()
{
    m_availableWidth = availableWidth();
    // The selected node keeps its card when its state becomes that of the others.
    m_diagram =
        m_diagramLayout(m_plan, m_profile, m_state,
                        {diagramTextMeasure(font()),
                         m_unfoldedIds + QSet<QString>{m_selectedCardId}, m_availableWidth});
    const QList<DiagramBox> previousCards = std::exchange(m_cards, m_diagram.boxes);
    m_cards.removeIf([](const DiagramBox &box) { return box.kind != BoxKind::Card; });
    setAccessibleDescription(tr("Use the arrow keys to select a node or a service.") + u' ' +
                             m_diagram.description);
    m_foldButton->setVisible(!m_unfoldedIds.isEmpty());
    updateScale();
    announceChangedCardLabels(previousCards);
    selectCard(m_selectedCardId);
    emit laidOut();
}

int DiagramView::preferredHeight() const
{
    return int(std::ceil(m_diagram.bounds.height() * normalScale())) + 2 * kDiagramMargin +
           m_toolBar->sizeHint().height() +
           (m_diagram.bounds.width() > availableWidth() ? horizontalScrollBar()->sizeHint().height()
                                                        : 0);
}

qsizetype DiagramView::indexOfCard(const QString &id) const
{
    const auto found = std::ranges::find(m_cards, id, &DiagramBox::id);
    return found == m_cards.end() ? -1 : found - m_cards.begin();
}

QRect DiagramView::mapToViewport(const QRectF &diagramRect) const
{
    return transform().mapRect(diagramRect).toRect();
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

void DiagramView::activateSelectedCard()
{
    const QStringList ids = selectedCard().foldedIds;
    if (ids.isEmpty())
        return emit selectionActivated();
    setUnfoldedIds(m_unfoldedIds + QSet<QString>(ids.begin(), ids.end()));
    selectCard(ids.first());
}

bool DiagramView::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const QString text = boxAt(help->pos(), BoxKind::Card).toolTip();
    QToolTip::showText(help->globalPos(), text.isEmpty() ? text : Qt::convertFromPlainText(text),
                       viewport());
    return true;
}

void DiagramView::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(viewport());
    const DiagramBox selected = selectedCard();
    if (selected.id.isEmpty())
        paintFocusBar(painter, *this, viewport()->rect());
    painter.setTransform(transform());
    const bool isBusy =
        std::ranges::count(m_diagram.icons, stateIconName(State::Running), &DiagramIcon::name) > 0;
    paintDiagram(painter, m_diagram,
                 {diagramPalette(palette()), font(), true, isBusy ? spinnerAngle(viewport()) : 0},
                 selected.id, palette().color(QPalette::Active, QPalette::Highlight));
}

void DiagramView::resizeEvent(QResizeEvent * /*event*/)
{
    if (availableWidth() == m_availableWidth)
        updateScale();
    else
        relayout();
    scrollToSelection();
}

void DiagramView::changeEvent(QEvent *event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        relayout();
}

void DiagramView::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous() && m_largeView != nullptr)
        m_largeView->window()->close();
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
    if (event->button() != Qt::LeftButton)
        return;
    const DiagramBox mark = boxAt(event->position(), BoxKind::Mark);
    const DiagramBox pressed = boxAt(event->position(), BoxKind::Card);
    m_pressedCardId = pressed.id;
    // A card that is partly out of sight stays under the pointer.
    const QPoint scrollPosition(horizontalScrollBar()->value(), verticalScrollBar()->value());
    selectCard(pressed.id);
    horizontalScrollBar()->setValue(scrollPosition.x());
    verticalScrollBar()->setValue(scrollPosition.y());
    if (!pressed.foldedIds.isEmpty())
        activateSelectedCard();
    else if (!mark.where.isEmpty())
        emit markClicked(mark.where);
}

void DiagramView::mouseMoveEvent(QMouseEvent *event)
{
    const bool isLink = !boxAt(event->position(), BoxKind::Mark).where.isEmpty() ||
                        !boxAt(event->position(), BoxKind::Card).foldedIds.isEmpty();
    viewport()->setCursor(isLink ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void DiagramView::mouseDoubleClickEvent(QMouseEvent *event)
{
    // If the first click has unfolded a range, the second one does nothing more.
    if (event->button() == Qt::LeftButton && !m_selectedCardId.isEmpty() &&
        m_selectedCardId == m_pressedCardId)
        activateSelectedCard();
}

void DiagramView::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier))
        return QAbstractScrollArea::wheelEvent(event);
    m_wheelRotation += event->angleDelta().y();
    zoomBy(m_wheelRotation / QWheelEvent::DefaultDeltasPerStep);
    m_wheelRotation %= QWheelEvent::DefaultDeltasPerStep;
}

void DiagramView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool hasSelection = !m_selectedCardId.isEmpty();
    if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus)
        zoomBy(key == Qt::Key_Minus ? -1 : 1);
    else if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier))
        event->ignore();
    else if (key >= Qt::Key_Left && key <= Qt::Key_Down)
        selectCard(hasSelection ? nearestCardIdInDirection(m_cards, selectedCard(), key)
                                : m_cards.value(0).id);
    else if (hasSelection && (key == Qt::Key_Return || key == Qt::Key_Enter))
        activateSelectedCard();
    else if (hasSelection && key == Qt::Key_Escape)
        selectCard({});
    else if (key == Qt::Key_Backspace && !m_unfoldedIds.isEmpty())
        setUnfoldedIds({});
    else if (key == Qt::Key_F11)
        m_fillButton->click();
    else
        QAbstractScrollArea::keyPressEvent(event);
}

/// Zooms in by `steps`, or out if that is negative. The middle of the view stays where it is.
void DiagramView::zoomBy(int steps)
{
    const QPointF middle = QRectF(viewport()->rect()).center();
    const QPointF diagramPoint = transform().inverted().map(middle);
    for (int i = 0; i < std::abs(steps); ++i) {
        if ((steps > 0 ? m_zoomInButton : m_zoomOutButton)->isEnabled())
            m_zoomSteps += steps > 0 ? 1 : -1;
        updateScale();
    }
    const QPoint shift = (transform().map(diagramPoint) - middle).toPoint();
    horizontalScrollBar()->setValue(horizontalScrollBar()->value() + shift.x());
    verticalScrollBar()->setValue(verticalScrollBar()->value() + shift.y());
}

/// Returns the transformation from diagram coordinates to viewport pixels (zoom and scrolling).
QTransform DiagramView::transform() const
{
    // Returns how far a scroll bar shifts the diagram from the centre of the viewport, in pixels.
    // The shift is zero when the bar is in the middle of its range.
    const auto offset = [](const QScrollBar *bar) { return bar->maximum() / 2.0 - bar->value(); };
    const QPointF origin = QRectF(viewport()->rect()).center() +
                           QPointF(offset(horizontalScrollBar()), offset(verticalScrollBar())) -
                           m_diagram.bounds.center() * m_scale;
    return {m_scale, 0, 0, m_scale, std::round(origin.x()), std::round(origin.y())};
}

DiagramBox DiagramView::boxAt(QPointF position, BoxKind kind) const
{
    const QPointF diagramPoint = transform().inverted().map(position);
    const auto found = std::ranges::find_if(m_diagram.boxes, [=](const DiagramBox &box) {
        return box.kind == kind && box.rect.contains(diagramPoint);
    });
    return m_diagram.boxes.value(found - m_diagram.boxes.begin());
}

/// Returns the scale at which the text of the drawing is as large as the window's own.
qreal DiagramView::normalScale() const
{
    return QFontInfo(font()).pixelSize() / kDiagramFontSize;
}

void DiagramView::updateScale()
{
    setMinimumHeight(Grid(this).lines(kMinimumHeightLines));
    // The room is computed as if there were no scroll bars. Otherwise, a bar could flicker on and
    // off.
    const QSize toolBarSize = m_toolBar->sizeHint();
    const QRect toolBarRect(QPoint(width() - toolBarSize.width(), 0), toolBarSize);
    const auto scaledSize = [this] {
        return (m_diagram.bounds.size() * m_scale).toSize() + QSize(2, 2) * kDiagramMargin;
    };
    const auto fitsIn = [&](const QSize &room) {
        return scaledSize().boundedTo(room) == scaledSize();
    };
    // The text has a size of whole pixels, which keeps it sharp.
    m_scale = std::round(normalScale() * std::pow(kZoomStep, m_zoomSteps) * kDiagramFontSize) /
              kDiagramFontSize;

    // The buttons use the empty corner of the drawing. If it is not empty, they get their own row.
    const QRectF corner((QPointF(toolBarRect.topLeft()) - QRectF(rect()).center()) / m_scale +
                            m_diagram.bounds.center(),
                        QSizeF(toolBarSize) / m_scale);
    const bool isCornerEmpty =
        fitsIn(size()) && std::ranges::none_of(m_diagram.boxes, [&corner](const DiagramBox &box) {
            return box.rect.intersects(corner);
        });
    const int toolBarRowHeight = isCornerEmpty ? 0 : toolBarSize.height();
    const QSize room = size() - QSize(0, toolBarRowHeight);
    if (viewportMargins().top() != toolBarRowHeight)
        setViewportMargins(0, toolBarRowHeight, 0, 0);

    const QSize visibleSize = fitsIn(room) ? scaledSize() : viewport()->size();
    const auto setRange = [this](QScrollBar *bar, int length, int page) {
        bar->setRange(0, std::max(0, length - page));
        bar->setPageStep(page);
        bar->setSingleStep(Grid(this).lines());
    };
    setRange(horizontalScrollBar(), scaledSize().width(), visibleSize.width());
    setRange(verticalScrollBar(), scaledSize().height(), visibleSize.height());
    m_toolBar->setGeometry(toolBarRect.translated(viewport()->width() - width(), 0));
    m_zoomOutButton->setEnabled(m_zoomSteps > 0);
    m_zoomInButton->setEnabled(m_scale < kMaximumZoom * normalScale());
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
