#pragma once

#include <QString>

#include <functional>

namespace das {

/// Returns the width of a text at kDiagramFontSize. The window measures with its own font.
using TextMeasure = std::function<qreal(const QString &text, bool bold)>;

/// The TextMeasure for an SVG file, whose font is chosen by the program that shows it. The estimate
/// suits DejaVu Sans, the widest common font. East Asian characters and pictographs take 1 em.
qreal estimateTextWidth(const QString &text, bool bold);

/// Returns `text` as one line, with a replacement for each character that cannot be drawn: control
/// characters, unpaired surrogates, and marks that change the direction of the following text.
QString toDrawableText(const QString &text);

} // namespace das
