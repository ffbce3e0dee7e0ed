#pragma once

#include <QWidget>

namespace das {

/// Breaks `text` into at most `maxLines` lines of `width` pixels. The last one is elided.
QStringList wrappedLines(const QString &text, const QFont &font, int width, int maxLines);

/// A label that wraps its text to a fixed number of lines. Text that does not fit is elided and
/// shown in full in the tool tip, so that long text never widens the layout.
class ElidedLabel : public QWidget {
    Q_OBJECT

public:
    enum class TextColour : quint8 { Text, Secondary };

    explicit ElidedLabel(int maxLines, TextColour textColour = TextColour::Text,
                         QFont::Weight weight = QFont::Normal);

    void setText(const QString &text);
    const QString &text() const { return m_text; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int lineHeight() const;
    QStringList visibleLines() const;
    void updateToolTip();

    QString m_text;
    int m_maxLines;
    TextColour m_textColour;
};

} // namespace das
