#pragma once

#include <QToolButton>

namespace das {

/// A flat tool button that opens a menu, and has a chevron after its text. A checkable button
/// expands a section instead. Its chevron precedes the text, and points right until it is checked.
class ChevronButton : public QToolButton {
    Q_OBJECT

public:
    ChevronButton();

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace das
