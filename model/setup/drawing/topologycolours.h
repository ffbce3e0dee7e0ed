#pragma once

#include <QtGlobal>

namespace das {

/// An opaque colour as 0xRRGGBB. QRgb belongs to Qt GUI, which the model does not link.
using Rgb = quint32;

/// The purpose of a colour in the drawing. The actual colour depends on the palette.
enum class ColourRole : quint8 {
    None,
    Canvas, ///< The background, and the fill of cards.
    Text,
    Secondary,
    Edge,
    Link,
    Busy,
    Passed,
    Warning,
    Error,
    WarningTint,
    ErrorTint,
    MarkFill, ///< The highlight behind a value that differs from the other nodes' values.
    MarkText,
    Receiver,
    Analyzer,
    Indexer,
    Dashboard,
    ReceiverGroup,
    AnalyzerGroup,
    IndexerGroup,
    DashboardGroup,
    NeutralGroup,
};

/// The colours of a desktop palette from which the other colours are mixed.
struct DiagramPalette {
    Rgb window = 0xeff0f1;
    Rgb base = 0xffffff;
    Rgb text = 0x232629;
};

/// The colours of exported diagrams, which always have a white background.
inline constexpr DiagramPalette kLightPalette{};

/// Returns the colour of `role`. ColourRole::None has the colour of the canvas.
Rgb diagramColour(ColourRole role, const DiagramPalette &palette);

} // namespace das
