#include "diagram/diagramscene.h"

#include "diagram/boxitem.h"

#include <cmath>
#include <limits>

namespace das {

namespace {

constexpr qreal kAcrossCost = 3; ///< a box in the same row is nearer than one a row away
constexpr qreal kTolerance = 0.5;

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

DiagramScene::DiagramScene(QObject *parent) : QGraphicsScene(parent)
{
    connect(this, &QGraphicsScene::selectionChanged, this, &DiagramScene::noteSelection);
}

DiagramScene::~DiagramScene()
{
    // The base class takes the items away, the selected one too, when this part is gone already.
    disconnect(this, nullptr, this, nullptr);
}

void DiagramScene::setDiagram(const TopologyDiagram &diagram)
{
    QHash<QString, QList<DiagramText>> texts;
    QHash<QString, QList<DiagramIcon>> icons;
    QSet<QString> ids;
    TopologyDiagram rest;
    rest.lines = diagram.lines;
    for (const DiagramBox &box : diagram.boxes) {
        if (isSelectable(box))
            ids.insert(box.id);
        else
            rest.boxes.append(box);
    }
    for (const DiagramText &text : diagram.texts)
        (ids.contains(text.boxId) ? texts[text.boxId] : rest.texts).append(text);
    for (const DiagramIcon &icon : diagram.icons)
        (ids.contains(icon.boxId) ? icons[icon.boxId] : rest.icons).append(icon);

    {
        const QSignalBlocker blocker(this); // the selection is looked at when all is in place
        for (const QString &id : std::as_const(m_order)) {
            if (!ids.contains(id))
                delete m_boxes.take(id);
        }
    }
    m_order.clear();
    m_backdrop = rest;
    update();
    for (const DiagramBox &box : diagram.boxes) {
        if (!isSelectable(box))
            continue;
        if (!m_boxes.contains(box.id))
            addItem(*m_boxes.insert(box.id, new BoxItem(*this)));
        m_boxes.value(box.id)->setContent(box, texts.value(box.id), icons.value(box.id));
        m_order.append(box.id);
    }
    noteSelection();
}

void DiagramScene::setLook(const DiagramLook &look)
{
    m_look = look;
    update();
}

void DiagramScene::selectBox(const QString &id)
{
    if (id == m_selected)
        return;
    {
        const QSignalBlocker blocker(this); // one change, not two
        clearSelection();
        if (BoxItem *item = m_boxes.value(id))
            item->setSelected(true);
    }
    noteSelection();
    update();
}

void DiagramScene::selectNeighbour(Qt::Key arrow)
{
    if (m_selected.isEmpty())
        return selectBox(m_order.value(0));
    const bool isSideways = arrow == Qt::Key_Left || arrow == Qt::Key_Right;
    const QRectF from = boxRect(m_selected);
    QString nearest = m_selected;
    qreal least = std::numeric_limits<qreal>::max();
    for (const QString &id : std::as_const(m_order)) {
        const QRectF to = boxRect(id);
        const qreal gap = gapBetween(from, to, arrow);
        const QPointF way = to.center() - from.center();
        const qreal cost = gap + kAcrossCost * std::abs(isSideways ? way.y() : way.x());
        if (gap > -kTolerance && cost < least) {
            least = cost;
            nearest = id;
        }
    }
    selectBox(nearest);
}

QRectF DiagramScene::boxRect(const QString &id) const
{
    const BoxItem *item = m_boxes.value(id);
    return item == nullptr ? QRectF() : item->box().rect;
}

QString DiagramScene::boxToolTip(const QString &id) const
{
    const BoxItem *item = m_boxes.value(id);
    return item == nullptr ? QString() : item->box().toolTip;
}

void DiagramScene::drawBackground(QPainter *painter, const QRectF & /*rect*/)
{
    DiagramPainter(*painter, m_look).diagram(m_backdrop);
}

void DiagramScene::noteSelection()
{
    QString now;
    for (const QString &id : std::as_const(m_order)) {
        if (m_boxes.value(id)->isSelected())
            now = id;
    }
    if (now == m_selected)
        return;
    m_selected = now;
    emit selectedBoxChanged(now);
}

} // namespace das
