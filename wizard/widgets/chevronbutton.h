#pragma once

#include <QToolButton>

namespace das {

/// A flat tool button with a chevron after its text. The chevron points down for a button that
/// opens a menu, and right for a button that leads to another view. It also points down while the
/// button is checked.
class ChevronButton : public QToolButton {
    Q_OBJECT

public:
    explicit ChevronButton(Qt::ArrowType arrowType, QWidget *parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Qt::ArrowType m_arrowType;
};

} // namespace das
