#pragma once

/// \file
/// Provides the colours for all custom painting in the wizard. The colours are computed from the
/// palette at paint time, so that they suit any light or dark desktop theme.
#include "plan/clusterplan.h"
#include "plan/issue.h"

#include <QColor>
#include <QPalette>

namespace das {

/// Interpolates linearly between two colours. A `ratio` of 0 yields `from`, and 1 yields `to`.
QColor mixColours(const QColor &from, const QColor &to, qreal ratio);
/// Returns whether `palette` is a dark theme: the lightness of its Window colour is below 128.
bool isDark(const QPalette &palette);

/// Returns the muted text colour for explanations, hints and counts on `background`.
QColor secondaryTextColour(const QPalette &palette,
                           QPalette::ColorRole background = QPalette::Window);
/// Returns the colour of one-pixel separator lines and borders on `background`.
QColor hairlineColour(const QPalette &palette, QPalette::ColorRole background = QPalette::Window);
/// Returns the background colour of a selected row, the current step or a pressed button.
QColor selectionBackgroundColour(const QPalette &palette);
QColor hoverBackgroundColour(const QPalette &palette);
/// Returns the border colour of an unchecked check box that is painted by hand.
QColor checkBoxBorderColour(const QPalette &palette);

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

/// Returns `palette` adapted for item views. Selected items use normal text on a pale tint, because
/// white text on the accent colour has too little contrast.
QPalette itemViewPalette(QPalette palette);

} // namespace das
