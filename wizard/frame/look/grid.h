#pragma once

#include <QFont>
#include <QMargins>

class QWidget;

namespace das {

/// Converts font-relative sizes to pixels, so that layouts scale with the font. Heights and gaps
/// are measured in line heights, and field widths in character widths.
class Grid {
public:
    explicit Grid(const QFont &font);
    explicit Grid(const QWidget *widget);

    /// Returns `count` times the font's height, rounded to whole pixels.
    int lines(qreal count = 1) const;
    /// Returns `count` times the width of the letter "x", rounded to whole pixels.
    int chars(qreal count = 1) const;
    /// Returns the height of a button, a field or a table row.
    int controlHeight() const { return lines(16.0 / 9); }
    /// Returns the corner radius of a button or a field.
    int controlRadius() const { return lines(1.0 / 3); }
    /// Returns the corner radius of a card or a panel.
    int boxRadius() const { return lines(4.0 / 9); }

private:
    qreal m_lineHeight;
    qreal m_charWidth;
};

/// Returns QMargins(start, top, end, bottom), with `start` and `end` swapped in a right-to-left
/// language. The swap is needed because Qt does not mirror a layout's margins.
QMargins marginsMirroredForRtl(int start, int top, int end, int bottom);

/// Returns `font` with its size multiplied by `factor` and its weight set to `weight`.
QFont scaledFont(QFont font, qreal factor, QFont::Weight weight = QFont::Normal);

/// Returns the monospace font used for commands, SQL and file contents.
QFont monospaceFont();

} // namespace das
