#pragma once

#include "frame/look/grid.h"

#include <QStyleOption>

namespace das {

/// Paints the flat shapes of which controls consist. AppStyle and the custom buttons use it. The
/// destructor restores the state of the QPainter.
class ControlPainter {
public:
    ControlPainter(QPainter &painter, const QStyleOption &option);
    ~ControlPainter();
    Q_DISABLE_COPY_MOVE(ControlPainter)

    /// Paints a rounded rectangle whose border lies inside `rect`.
    void paintBox(const QRectF &rect, qreal radius, const QColor &fill,
                  const QPen &border = Qt::NoPen);
    void paintFilledButton(const QColor &colour);
    void paintOutlinedButton();
    /// Paints a button that is visible only under the mouse pointer, or while it has the focus.
    void paintFlatButton();
    void paintField();
    void paintCheckBox();
    void paintRadioButton();
    void paintTab();
    /// Paints the focus ring if the user works with the keyboard.
    void paintFocusRing();
    /// Paints a chevron that points up or down in the middle of `rect`.
    void paintChevron(const QRect &rect, Qt::ArrowType direction = Qt::DownArrow);
    /// Paints a hairline along the bottom of the control.
    void paintBottomLine();

private:
    bool has(QStyle::State state) const { return m_option.state.testFlags(state); }
    bool hasKeyboardFocus() const;
    QColor surfaceColour() const;
    QColor borderColour() const;
    QColor checkedColour() const;
    QColor reactingToPointer(const QColor &colour) const;

    QPainter &m_painter;
    const QStyleOption &m_option;
    Grid m_grid;
};

} // namespace das
