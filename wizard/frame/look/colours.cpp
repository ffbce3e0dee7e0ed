#include "frame/look/colours.h"

namespace das {

namespace {

QColor colourForTheme(const QPalette &palette, QRgb light, QRgb dark)
{
    return {isDark(palette) ? dark : light};
}

} // namespace

QColor mixColours(const QColor &from, const QColor &to, qreal ratio)
{
    const auto mixChannel = [ratio](int start, int end) {
        return qRound(start + (end - start) * ratio);
    };
    return {mixChannel(from.red(), to.red()), mixChannel(from.green(), to.green()),
            mixChannel(from.blue(), to.blue())};
}

bool isDark(const QPalette &palette)
{
    return palette.color(QPalette::Active, QPalette::Window).lightness() < 128;
}

QPalette themePalette(bool isDarkTheme)
{
    const QColor page(isDarkTheme ? 0x181c22 : 0xffffff);
    QPalette palette(page, page);
    const auto setColours = [&palette](const QList<QPalette::ColorRole> &roles,
                                       const QColor &colour) {
        for (const QPalette::ColorRole role : roles)
            palette.setColor(role, colour);
    };
    const QColor text = colourForTheme(palette, 0x1b2430, 0xeef2f7);
    const QList textRoles{QPalette::WindowText, QPalette::Text, QPalette::ButtonText,
                          QPalette::ToolTipText};
    setColours(textRoles, text);
    setColours({QPalette::Window, QPalette::Button, QPalette::Base, QPalette::ToolTipBase}, page);
    setColours({QPalette::AlternateBase}, panelColour(palette));
    setColours({QPalette::Highlight, QPalette::Link, QPalette::LinkVisited}, accentColour(palette));
    setColours({QPalette::HighlightedText}, textOnAccentColour(palette));
    setColours({QPalette::PlaceholderText}, mixColours(page, text, 0.62));
    for (const QPalette::ColorRole role : textRoles)
        palette.setColor(QPalette::Disabled, role, outlineColour(palette));
    return palette;
}

QColor accentColour(const QPalette &palette)
{
    return colourForTheme(palette, 0x1f5fa8, 0x7fb5f5);
}

QColor textOnAccentColour(const QPalette &palette)
{
    return colourForTheme(palette, 0xffffff, 0x0e1a2a);
}

QColor panelColour(const QPalette &palette)
{
    return colourForTheme(palette, 0xf2f5f9, 0x20252d);
}

QColor secondaryTextColour(const QPalette &palette)
{
    return colourForTheme(palette, 0x4d5968, 0xaeb8c6);
}

QColor hairlineColour(const QPalette &palette)
{
    return colourForTheme(palette, 0xd8dee7, 0x38414d);
}

QColor selectionBackgroundColour(const QPalette &palette)
{
    return colourForTheme(palette, 0xdce8f7, 0x293b53);
}

QColor outlineColour(const QPalette &palette)
{
    return colourForTheme(palette, 0x7d8999, 0x788596);
}

QColor colourUnderPointer(const QColor &colour, const QPalette &palette, bool isPressed)
{
    return mixColours(colour, palette.color(QPalette::Active, QPalette::Text),
                      isPressed ? 0.12 : 0.06);
}

QColor successColour(const QPalette &palette)
{
    return colourForTheme(palette, 0x1a6b3c, 0x6fcf97);
}

QColor severityColour(Severity severity, const QPalette &palette)
{
    switch (severity) {
    case Severity::Warning:
        return colourForTheme(palette, 0x8a5300, 0xf2b84b);
    case Severity::Error:
        return colourForTheme(palette, 0xb3261e, 0xff9a91);
    case Severity::Hint:
        break;
    }
    return accentColour(palette);
}

QColor severityBackgroundColour(Severity severity, const QPalette &palette)
{
    if (severity == Severity::Hint)
        return selectionBackgroundColour(palette);
    return severity == Severity::Error ? colourForTheme(palette, 0xf8ebeb, 0x382e32)
                                       : colourForTheme(palette, 0xfdf2df, 0x393328);
}

QColor roleColour(Role role, const QPalette &palette)
{
    switch (role) {
    case Role::Receiver:
        return colourForTheme(palette, 0x2f6fb3, 0x6ca8e8);
    case Role::Analyzer:
        return colourForTheme(palette, 0x7a4fb0, 0xb594e6);
    case Role::Indexer:
        return colourForTheme(palette, 0x0d737b, 0x4fc1c9);
    case Role::Dashboard:
        break;
    }
    return colourForTheme(palette, 0xa8487e, 0xe38bbb);
}

QColor diffColour(DiffColour colour, const QPalette &palette)
{
    switch (colour) {
    case DiffColour::AddedLine:
        return colourForTheme(palette, 0xe3f5e9, 0x16352a);
    case DiffColour::AddedWords:
        return colourForTheme(palette, 0xaee3c0, 0x1f5c3d);
    case DiffColour::RemovedLine:
        return colourForTheme(palette, 0xfcebe9, 0x432524);
    case DiffColour::RemovedWords:
        break;
    }
    return colourForTheme(palette, 0xf5bdb8, 0x7a3732);
}

QPalette itemViewPalette(const QPalette &palette)
{
    // The view inherits all other roles, and so follows a change between light and dark.
    QPalette selection;
    selection.setColor(QPalette::Highlight, selectionBackgroundColour(palette));
    selection.setColor(QPalette::HighlightedText, palette.color(QPalette::Active, QPalette::Text));
    return selection;
}

} // namespace das
