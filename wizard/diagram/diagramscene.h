#pragma once

#include "diagram/diagrampainter.h"

#include <QGraphicsScene>
#include <QHash>

namespace das {

class BoxItem;

/// Shows the primitives of a drawing; nodes and services can be selected, one at a time.
class DiagramScene : public QGraphicsScene {
    Q_OBJECT

public:
    explicit DiagramScene(QObject *parent = nullptr);
    ~DiagramScene() override;
    Q_DISABLE_COPY_MOVE(DiagramScene)

    /// A box of the same id stays selected.
    void setDiagram(const TopologyDiagram &diagram);
    const DiagramLook &look() const { return m_look; }
    void setLook(const DiagramLook &look);

    /// The id of the selected box; empty: none.
    const QString &selectedBox() const { return m_selected; }
    void selectBox(const QString &id);
    /// Selects the nearest box in the direction of an arrow key; the first box if none is selected.
    void selectNeighbour(Qt::Key arrow);
    QRectF boxRect(const QString &id) const;
    QString boxToolTip(const QString &id) const;

signals:
    void selectedBoxChanged(const QString &id);
    void boxActivated(const QString &id);

protected:
    void drawBackground(QPainter *painter, const QRectF &rect) override;

private:
    void noteSelection();

    DiagramLook m_look;
    TopologyDiagram m_backdrop; ///< what is not selectable: frame, lanes, links and their texts
    QHash<QString, BoxItem *> m_boxes;
    QStringList m_order; ///< of the drawing
    QString m_selected;
};

} // namespace das
