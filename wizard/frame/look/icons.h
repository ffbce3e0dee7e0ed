#pragma once

#include "frame/look/colours.h"

#include <QIcon>
#include <QString>

namespace das {

/// Returns the icon resources/icons/NAME.svg, which must exist. The icon takes its colour from the
/// application's palette each time it is painted; see iconColour().
QIcon icon(const QString &name);

/// Returns the SVG source of the icon `name`, drawn in `colour`. `innerSymbolColour` replaces the
/// white parts, such as a check mark. This function can be called from any thread.
QByteArray iconSvg(const QString &name, const QColor &colour, const QColor &innerSymbolColour);

/// Renders the icon `name` in `colour` and caches the pixmap. `innerSymbolColour` replaces the
/// white parts of the SVG file, such as a check mark. `size` is in device-independent pixels.
QPixmap iconPixmap(const QString &name, const QColor &colour, const QColor &innerSymbolColour,
                   QSize size, qreal devicePixelRatio);

/// Returns the colour in which the icon `name` is drawn when enabled. State icons such as "ok" and
/// "error" have their own colours. "todo", "skipped", "locked" and "grip" are grey, and all other
/// icons use QPalette::ButtonText.
QColor iconColour(const QString &name, const QPalette &palette);

} // namespace das
