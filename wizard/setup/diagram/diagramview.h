#pragma once

#include "setup/drawing/networklayout.h"

#include <QAbstractScrollArea>
#include <QPointer>

class QToolButton;

namespace das {

/// Shows the drawing of a cluster. Its text is as large as the window's own, and what does
/// not fit scrolls. The user can zoom in, unfold a range of nodes, and let the drawing fill the
/// window. One card can be selected with the mouse or the arrow keys, and screen readers get the
/// cards as the items of a list.
class DiagramView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit DiagramView(DiagramLayout diagramLayout = layoutTopology);

    /// Draws `plan` with `state`. The selection is kept if the new drawing has a card with that ID.
    /// `profile` is nullptr if the product is not supported.
    void setCluster(const ClusterPlan &plan, const ProductProfile *profile,
                    const TopologyState &state);
    const TopologyDiagram &diagram() const { return m_diagram; }
    /// Returns the height that shows the whole drawing and its buttons without zoom.
    int preferredHeight() const;
    /// Returns the cards of the nodes and services, in reading order.
    const QList<DiagramBox> &cards() const { return m_cards; }
    /// Returns the card with the ID `id`, or a box with an empty ID if there is none.
    DiagramBox card(const QString &id) const { return m_cards.value(indexOfCard(id)); }
    /// Returns the position of a card in cards(), or -1.
    qsizetype indexOfCard(const QString &id) const;
    /// Returns the rectangle of a card in the coordinates of the viewport.
    QRect cardRect(const QString &id) const { return mapToViewport(card(id).rect); }
    QRect mapToViewport(const QRectF &diagramRect) const;

    DiagramBox selectedCard() const { return card(m_selectedCardId); }
    /// Selects a card and scrolls to it. An unknown ID clears the selection.
    void selectCard(const QString &id);
    /// Unfolds the selected card if it is a range, and otherwise emits selectionActivated().
    void activateSelectedCard();

signals:
    void laidOut();
    void selectionChanged();
    /// Emitted when the user double-clicks the selected card or presses Enter.
    void selectionActivated();
    /// Emitted when the user clicks a marked value, with the path of its setting in the plan.
    void markClicked(const QString &where);

protected:
    bool viewportEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addToolBar();
    /// Shows a second view of the same cluster in a dialog that covers the window.
    void fillWindow();
    void setUnfoldedIds(const QSet<QString> &ids);
    void zoomBy(int steps);
    qreal availableWidth() const;
    void relayout();
    QTransform transform() const;
    DiagramBox boxAt(QPointF position, BoxKind kind) const;
    qreal normalScale() const;
    void updateScale();
    void scrollToSelection();
    void announceChangedCardLabels(const QList<DiagramBox> &previousCards);
    void announceFocusedCard();

    DiagramLayout m_diagramLayout;
    ClusterPlan m_plan;
    const ProductProfile *m_profile = nullptr;
    TopologyState m_state;
    QSet<QString> m_unfoldedIds;
    qreal m_availableWidth = 0; ///< The width for which m_diagram was laid out.
    TopologyDiagram m_diagram;
    QList<DiagramBox> m_cards;
    QString m_selectedCardId;
    QString m_pressedCardId; ///< The card that the first click of a double click has selected.
    qreal m_scale = 1;
    int m_zoomSteps = 0;     ///< How often the user has zoomed in.
    int m_wheelRotation = 0; ///< The rotation that has not yet added up to a step of the zoom.
    QWidget *m_toolBar;
    QToolButton *m_foldButton = nullptr;
    QToolButton *m_zoomOutButton = nullptr;
    QToolButton *m_zoomInButton = nullptr;
    QToolButton *m_fillButton = nullptr;
    QPointer<DiagramView> m_largeView;
};

} // namespace das
