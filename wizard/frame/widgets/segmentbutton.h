#pragma once

#include <QRadioButton>

namespace das {

/// A radio button that is drawn as one part of a row of joined buttons. Add the segments of a row
/// to a horizontal layout without spacing, and to one QButtonGroup.
class SegmentButton : public QRadioButton {
    Q_OBJECT

public:
    /// The place of a segment in its row, in reading order.
    enum class Position : quint8 { First, Middle, Last };

    SegmentButton(const QString &text, const QString &objectName, Position position);

    /// Returns the size with a bold text, so that checking a segment moves nothing.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    bool hitButton(const QPoint &point) const override { return rect().contains(point); }
    void paintEvent(QPaintEvent *event) override;

private:
    Position m_position;
};

} // namespace das
