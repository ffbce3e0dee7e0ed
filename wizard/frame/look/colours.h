#pragma once

/// \file
/// Provides the colours for all custom painting in the wizard. Each has a light and a dark variant,
/// between which the palette decides at paint time.
#include "base/plan/clusterplan.h"
#include "base/plan/issue.h"

#include <QColor>
#include <QPalette>

namespace das {

/// Interpolates linearly between two colours. A `ratio` of 0 yields `from`, and 1 yields `to`.
QColor mixColours(const QColor &from, const QColor &to, qreal ratio);
/// Returns whether `palette` is a dark theme: the lightness of its Window colour is below 128.
bool isDark(const QPalette &palette);

/// Returns the palette of the light or the dark theme.
QPalette themePalette(bool isDarkTheme);

/// Returns the colour of links, of the keyboard focus and of the main button.
QColor accentColour(const QPalette &palette);
QColor textOnAccentColour(const QPalette &palette);
/// Returns the background colour of the side list, of panels and of table headers.
QColor panelColour(const QPalette &palette);
/// Returns the muted text colour for explanations, hints and counts.
QColor secondaryTextColour(const QPalette &palette);
/// Returns the colour of one-pixel separator lines and of the borders of boxes.
QColor hairlineColour(const QPalette &palette);
/// Returns the background colour of a selected row or the current step.
QColor selectionBackgroundColour(const QPalette &palette);
/// Returns the border colour of buttons, fields and check boxes.
QColor outlineColour(const QPalette &palette);
/// Returns the background `colour` of a control while the mouse pointer is over it.
QColor colourUnderPointer(const QColor &colour, const QPalette &palette, bool isPressed = false);

/// Returns the colour for an issue of `severity`. Always combine it with an icon or a word, so that
/// colour is not the only cue.
QColor severityColour(Severity severity, const QPalette &palette);
/// Returns the green that marks a passed test or a completed step.
QColor successColour(const QPalette &palette);
/// Returns the pale background colour for an issue of `severity`.
QColor severityBackgroundColour(Severity severity, const QPalette &palette);

/// Returns the colour of a node role, such as receiver or indexer. The cluster diagram and the node
/// table use the same colours.
QColor roleColour(Role role, const QPalette &palette);

enum class DiffColour : quint8 { AddedLine, AddedWords, RemovedLine, RemovedWords };
QColor diffColour(DiffColour colour, const QPalette &palette);

/// Returns the roles in which an item view differs from `palette`. Selected items use normal text
/// on a pale tint, because white text on the accent colour has too little contrast.
QPalette itemViewPalette(const QPalette &palette);

} // namespace das
