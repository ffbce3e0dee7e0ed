#pragma once

#include "topology/topologydiagram.h"

#include <QGraphicsItem>

namespace das {

class DiagramScene;

/// A node or a service of the drawing, which can be selected, with the texts and icons in it.
class BoxItem : public QGraphicsItem {
public:
    explicit BoxItem(DiagramScene &scene);

    void setContent(const DiagramBox &box, const QList<DiagramText> &texts,
                    const QList<DiagramIcon> &icons);
    const DiagramBox &box() const { return m_box; }

    QRectF boundingRect() const override;
    QPainterPath shape() const override;
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *widget) override;

protected:
    void mousePressEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseReleaseEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event) override;

private:
    DiagramScene &m_scene;
    DiagramBox m_box;
    QList<DiagramText> m_texts;
    QList<DiagramIcon> m_icons;
};

} // namespace das
