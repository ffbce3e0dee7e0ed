#pragma once

#include <QTextEdit>

namespace das {

/// Shows the lines of Review::summary() as plain text. It is as tall as its text, and scrolls if
/// that would exceed a given number of lines.
class ReviewSummaryView : public QTextEdit {
    Q_OBJECT

public:
    explicit ReviewSummaryView(int maxVisibleLineCount = std::numeric_limits<int>::max());

    /// Shows `lines`, and hides the view if there are none.
    void setLines(const QStringList &lines);
    void setMaxVisibleLineCount(int count);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void fitHeightToText();

    int m_maxVisibleLineCount;
};

} // namespace das
