#pragma once

#include <QString>

namespace das {

/// Estimates the width of `text` without using a font, so that the diagram has the same layout on
/// screen and in exported files. The estimate suits DejaVu Sans, the widest common font. East Asian
/// characters and pictographs take 1 em.
qreal textWidth(const QString &text, qreal pixelSize, bool bold = false);

/// Returns `text`, with its middle replaced by an ellipsis if it is wider than `width`.
QString elidedMiddle(const QString &text, qreal width, qreal pixelSize, bool bold = false);

/// Returns `text` as one line, with a replacement for each character that cannot be drawn: control
/// characters, unpaired surrogates, and marks that change the direction of the following text.
QString toDrawableText(const QString &text);

} // namespace das
