#pragma once

#include <QToolButton>

namespace das {

/// A flat tool button that opens a menu, and has a chevron after its text. A checkable button
/// expands a section instead. Its chevron precedes the text, and points right until it is checked.
class ChevronButton : public QToolButton {
    Q_OBJECT

public:
    ChevronButton();

    /// Lets a long text wrap into that many lines before it is cut.
    void setMaximumLineCount(int count);
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QStringList linesForWidth(int width) const;

    int m_maximumLineCount = 1;
};

} // namespace das
