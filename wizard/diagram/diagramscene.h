#pragma once

#include "diagram/diagrampainter.h"

#include <QGraphicsScene>

namespace das {

/// Shows the primitives of a drawing; nodes and services can be selected, one at a time.
class DiagramScene : public QGraphicsScene {
    Q_OBJECT

public:
    using QGraphicsScene::QGraphicsScene;

    /// A box of the same id stays selected.
    void setDiagram(const TopologyDiagram &diagram);
    const DiagramLook &look() const { return m_look; }
    void setLook(const DiagramLook &look);

    /// The id of the selected box; empty: none.
    const QString &selectedBox() const { return m_selected; }
    void selectBox(const QString &id);
    /// Selects the nearest box in the direction of an arrow key; the first box if none is selected.
    void selectNeighbour(Qt::Key arrow);
    const QList<DiagramBox> &boxes() const { return m_boxes; }
    QRectF boxRect(const QString &id) const { return boxNamed(id).rect; }
    QString boxToolTip(const QString &id) const { return boxNamed(id).toolTip; }

signals:
    void selectedBoxChanged(const QString &id);
    void boxActivated(const QString &id);

protected:
    void drawBackground(QPainter *painter, const QRectF &rect) override;
    void mousePressEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseReleaseEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event) override;
    void helpEvent(QGraphicsSceneHelpEvent *event) override;

private:
    /// The node or service there; an empty one where there is none.
    DiagramBox boxAt(const QPointF &place) const;
    DiagramBox boxNamed(const QString &id) const;

    DiagramLook m_look;
    TopologyDiagram m_diagram;
    QList<DiagramBox> m_boxes; ///< those that can be selected
    QString m_selected;
};

} // namespace das
