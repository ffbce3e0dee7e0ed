#include "frame/widgets/segmentbutton.h"

#include "frame/look/colours.h"
#include "frame/look/controlpainter.h"

#include <QPainter>
#include <QStyleOptionButton>

namespace das {

SegmentButton::SegmentButton(const QString &text, const QString &objectName, Position position)
    : QRadioButton(text),
      m_position(position)
{
    setObjectName(objectName);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

QSize SegmentButton::sizeHint() const
{
    const Grid grid(this);
    const QFontMetrics metrics(scaledFont(font(), 1, QFont::DemiBold));
    return {metrics.size(Qt::TextShowMnemonic, text()).width() + grid.lines(4.0 / 3),
            grid.controlHeight()};
}

void SegmentButton::paintEvent(QPaintEvent * /*event*/)
{
    QStyleOptionButton option;
    initStyleOption(&option);
    const int radius = Grid(this).controlRadius();
    // The corners that touch a neighbour are moved out of the widget, which cuts them off.
    QStyleOptionButton frame = option;
    frame.rect += marginsMirroredForRtl(m_position == Position::First ? 0 : 2 * radius, 0,
                                        m_position == Position::Last ? 0 : 2 * radius, 0);
    frame.state.setFlag(QStyle::State_HasFocus, false);
    QPainter painter(this);
    const QColor border = isChecked() ? accentColour(palette()) : outlineColour(palette());
    {
        ControlPainter control(painter, frame);
        control.paintOutlinedButton();
        control.paintBox(frame.rect, radius, Qt::transparent, border);
    }
    if (m_position != Position::First)
        painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), {0, 0, 1, height()}),
                         border);
    if (isChecked()) {
        if (m_position != Position::Last)
            painter.fillRect(
                QStyle::visualRect(layoutDirection(), rect(), {width() - 1, 0, 1, height()}),
                border);
        painter.setFont(scaledFont(font(), 1, QFont::DemiBold));
        option.palette.setColor(QPalette::ButtonText, border);
    }
    ControlPainter(painter, option).paintFocusRing();
    style()->drawControl(QStyle::CE_PushButtonLabel, &option, &painter, this);
}

} // namespace das
