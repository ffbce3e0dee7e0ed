#include "diagram/diagramscene.h"

#include <QApplication>
#include <QGraphicsSceneEvent>
#include <QPainter>
#include <QToolTip>

#include <cmath>
#include <limits>

namespace das {

namespace {

constexpr qreal kAcrossCost = 3; ///< a box in the same row is nearer than one a row away
constexpr qreal kTolerance = 0.5;
constexpr qreal kSelectedEdge = 2.4;

bool isSelectable(const DiagramBox &box)
{
    return box.kind == BoxKind::Node || box.kind == BoxKind::Service;
}

/// The free room between the boxes in that direction; negative if `to` does not lie there.
qreal gapBetween(const QRectF &from, const QRectF &to, Qt::Key arrow)
{
    switch (arrow) {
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

} // namespace

void DiagramScene::setDiagram(const TopologyDiagram &diagram)
{
    m_diagram = diagram;
    m_boxes = diagram.boxes;
    m_boxes.removeIf(std::not_fn(isSelectable));
    selectBox(m_selected);
    update();
}

void DiagramScene::setLook(const DiagramLook &look)
{
    m_look = look;
    update();
}

void DiagramScene::selectBox(const QString &id)
{
    const QString known = boxNamed(id).id;
    if (std::exchange(m_selected, known) == known)
        return;
    update();
    emit selectedBoxChanged(known);
}

void DiagramScene::selectNeighbour(Qt::Key arrow)
{
    if (m_selected.isEmpty())
        return selectBox(m_boxes.value(0).id);
    const bool isSideways = arrow == Qt::Key_Left || arrow == Qt::Key_Right;
    const QRectF from = boxRect(m_selected);
    QString nearest = m_selected;
    qreal least = std::numeric_limits<qreal>::max();
    for (const DiagramBox &box : std::as_const(m_boxes)) {
        const QRectF to = box.rect;
        const qreal gap = gapBetween(from, to, arrow);
        const QPointF way = to.center() - from.center();
        const qreal cost = gap + kAcrossCost * std::abs(isSideways ? way.y() : way.x());
        if (gap > -kTolerance && cost < least) {
            least = cost;
            nearest = box.id;
        }
    }
    selectBox(nearest);
}

void DiagramScene::drawBackground(QPainter *painter, const QRectF & /*rect*/)
{
    DiagramPainter draw(*painter, m_look);
    draw.diagram(m_diagram);
    if (m_selected.isEmpty())
        return;
    const DiagramBox box = boxNamed(m_selected);
    painter->setPen(QPen(m_look.highlight, kSelectedEdge));
    painter->setBrush(Qt::NoBrush);
    painter->drawRoundedRect(box.rect, box.radius, box.radius);
    for (const DiagramIcon &icon : std::as_const(m_diagram.icons)) {
        if (icon.boxId == m_selected) // its badge stands on the edge
            draw.icon(icon);
    }
}

/// Beside the boxes the view may move the drawing.
void DiagramScene::mousePressEvent(QGraphicsSceneMouseEvent *event)
{
    const QString id = boxAt(event->scenePos()).id;
    event->setAccepted(event->button() == Qt::LeftButton && !id.isEmpty());
    if (event->isAccepted())
        selectBox(id);
}

void DiagramScene::mouseReleaseEvent(QGraphicsSceneMouseEvent *event)
{
    const QPoint moved = event->screenPos() - event->buttonDownScreenPos(Qt::LeftButton);
    if (event->button() == Qt::LeftButton &&
        moved.manhattanLength() < QApplication::startDragDistance() &&
        boxAt(event->scenePos()).id.isEmpty())
        selectBox({});
}

void DiagramScene::mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event)
{
    mousePressEvent(event);
    if (event->isAccepted())
        emit boxActivated(QString(m_selected));
}

void DiagramScene::helpEvent(QGraphicsSceneHelpEvent *event)
{
    QToolTip::showText(event->screenPos(), boxAt(event->scenePos()).toolTip, event->widget());
}

DiagramBox DiagramScene::boxAt(const QPointF &place) const
{
    const auto box = std::ranges::find_if(
        m_boxes, [&place](const DiagramBox &each) { return each.rect.contains(place); });
    return m_boxes.value(box - m_boxes.begin());
}

DiagramBox DiagramScene::boxNamed(const QString &id) const
{
    return m_boxes.value(std::ranges::find(m_boxes, id, &DiagramBox::id) - m_boxes.begin());
}

} // namespace das
