#pragma once

#include "drawing/topologydiagram.h"

#include <QAbstractScrollArea>

namespace das {

/// Shows the drawing of a cluster, scaled to fit. It scrolls only if the text would otherwise be
/// too small to read. One card can be selected with the mouse or the arrow keys, and screen readers
/// get the cards as the items of a list.
class DiagramView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit DiagramView(QWidget *parent = nullptr);

    /// Replaces the drawing. The selection is kept if the new drawing has a card with that ID.
    void setDiagram(const TopologyDiagram &diagram);
    /// Sets whether the view is a card with a margin, and grows with a large drawing. That is the
    /// default. Without a frame, the drawing takes exactly the room that the page gives it.
    void setFramed(bool isFramed);
    const TopologyDiagram &diagram() const { return m_diagram; }
    /// Returns the cards of the nodes and services, in reading order.
    const QList<DiagramBox> &cards() const { return m_cards; }
    /// Returns the card with the ID `id`, or a box with an empty ID if there is none.
    DiagramBox card(const QString &id) const { return m_cards.value(indexOfCard(id)); }
    /// Returns the position of a card in cards(), or -1.
    qsizetype indexOfCard(const QString &id) const;
    /// Returns the rectangle of a card in the coordinates of the viewport.
    QRect cardRect(const QString &id) const;

    DiagramBox selectedCard() const { return card(m_selectedCardId); }
    /// Selects a card and scrolls to it. An unknown ID clears the selection.
    void selectCard(const QString &id);

signals:
    void selectionChanged();
    /// Emitted when the user double-clicks the selected card or presses Enter.
    void selectionActivated();

protected:
    bool viewportEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QTransform transform() const;
    DiagramBox cardAt(QPointF position) const;
    void updateScale();
    void scrollToSelection();
    void announceChangedCardLabels(const QList<DiagramBox> &previousCards);
    void announceFocusedCard();

    TopologyDiagram m_diagram;
    QList<DiagramBox> m_cards;
    QString m_selectedCardId;
    qreal m_zoomFactor = 1;
    bool m_isFramed = true;
};

} // namespace das
