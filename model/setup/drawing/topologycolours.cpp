#include "setup/drawing/topologycolours.h"

#include <algorithm>
#include <cmath>

namespace das {

namespace {

struct ThemedColour {
    Rgb light;
    Rgb dark;

    Rgb forPalette(bool isDarkPalette) const { return isDarkPalette ? dark : light; }
};

// Severity and role colours, each for light and dark desktops.
constexpr ThemedColour kBusyColour{0x1f5fa8, 0x7fb5f5};
constexpr ThemedColour kPassedColour{0x1a6b3c, 0x6fcf97};
constexpr ThemedColour kWarningColour{0x8a5300, 0xf2b84b};
constexpr ThemedColour kErrorColour{0xb3261e, 0xff9a91};
constexpr ThemedColour kReceiverColour{0x2f6fb3, 0x6ca8e8};
constexpr ThemedColour kAnalyzerColour{0x7a4fb0, 0xb594e6};
constexpr ThemedColour kIndexerColour{0x0d737b, 0x4fc1c9};
constexpr ThemedColour kDashboardColour{0xa8487e, 0xe38bbb};

/// Interpolates from `a` at `t` = 0 to `b` at `t` = 1.
Rgb mixColours(Rgb a, Rgb b, qreal t)
{
    Rgb result = 0;
    for (const int shift : {16, 8, 0}) {
        const auto from = static_cast<qreal>((a >> shift) & 0xffU);
        const auto to = static_cast<qreal>((b >> shift) & 0xffU);
        result |= static_cast<Rgb>(std::lround(from + (to - from) * t)) << shift;
    }
    return result;
}

bool isDark(const DiagramPalette &palette)
{
    const auto [darkestChannel, brightestChannel] = std::minmax(
        {(palette.window >> 16) & 0xffU, (palette.window >> 8) & 0xffU, palette.window & 0xffU});
    return (darkestChannel + brightestChannel) / 2 < 128;
}

} // namespace

Rgb diagramColour(ColourRole role, const DiagramPalette &palette)
{
    const bool dark = isDark(palette);
    const auto tintedBackground = [&](ThemedColour shade) {
        return mixColours(palette.base, shade.forPalette(dark), dark ? 0.15 : 0.10);
    };
    switch (role) {
    case ColourRole::None:
    case ColourRole::Canvas:
        return palette.base;
    case ColourRole::Text:
        return palette.text;
    case ColourRole::Secondary:
        return mixColours(palette.text, palette.base, 0.27);
    case ColourRole::Edge:
        return mixColours(palette.base, palette.text, 0.24);
    case ColourRole::Link:
        return mixColours(palette.window, palette.text, dark ? 0.45 : 0.50);
    case ColourRole::Busy:
        return kBusyColour.forPalette(dark);
    case ColourRole::Passed:
        return kPassedColour.forPalette(dark);
    case ColourRole::Warning:
        return kWarningColour.forPalette(dark);
    case ColourRole::Error:
        return kErrorColour.forPalette(dark);
    case ColourRole::WarningTint:
        // Mix the background of warnings from the dark theme's bright amber, even in the light
        // theme. The light theme's own warning colour is so dark that the background would look
        // brown.
        return mixColours(palette.base, kWarningColour.dark, dark ? 0.15 : 0.18);
    case ColourRole::ErrorTint:
        return tintedBackground(kErrorColour);
    case ColourRole::MarkFill:
        return mixColours(palette.base, kWarningColour.dark, dark ? 0.25 : 0.45);
    case ColourRole::MarkText:
        return mixColours(kWarningColour.forPalette(dark), palette.text, 0.45);
    case ColourRole::Receiver:
        return kReceiverColour.forPalette(dark);
    case ColourRole::Analyzer:
        return kAnalyzerColour.forPalette(dark);
    case ColourRole::Indexer:
        return kIndexerColour.forPalette(dark);
    case ColourRole::Dashboard:
        return kDashboardColour.forPalette(dark);
    case ColourRole::ReceiverGroup:
        return tintedBackground(kReceiverColour);
    case ColourRole::AnalyzerGroup:
        return tintedBackground(kAnalyzerColour);
    case ColourRole::IndexerGroup:
        return tintedBackground(kIndexerColour);
    case ColourRole::DashboardGroup:
        return tintedBackground(kDashboardColour);
    case ColourRole::NeutralGroup:
        return mixColours(palette.base, palette.text, dark ? 0.07 : 0.05);
    }
    return palette.text;
}

} // namespace das
