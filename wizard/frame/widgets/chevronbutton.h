#pragma once

#include <QToolButton>

namespace das {

/// A flat tool button with a chevron after its text. The chevron points down if the button opens a
/// menu or is checked. It points right if the button leads to another view. A checkable
/// button, which expands a section, has the chevron before its text.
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
