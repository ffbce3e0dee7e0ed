#include "look/colours.h"

#include <QApplication>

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

QColor secondaryTextColour(const QPalette &palette, QPalette::ColorRole background)
{
    return mixColours(palette.color(QPalette::Active, QPalette::WindowText),
                      palette.color(QPalette::Active, background), 0.27);
}

QColor hairlineColour(const QPalette &palette, QPalette::ColorRole background)
{
    return mixColours(palette.color(QPalette::Active, background),
                      palette.color(QPalette::Active, QPalette::WindowText),
                      isDark(palette) ? 0.20 : 0.17);
}

QColor selectionBackgroundColour(const QPalette &palette)
{
    return mixColours(palette.color(QPalette::Active, QPalette::Base),
                      QApplication::palette().color(QPalette::Active, QPalette::Highlight),
                      isDark(palette) ? 0.30 : 0.16);
}

QColor hoverBackgroundColour(const QPalette &palette)
{
    return mixColours(palette.color(QPalette::Active, QPalette::Base),
                      palette.color(QPalette::Active, QPalette::Text), 0.05);
}

QColor checkBoxBorderColour(const QPalette &palette)
{
    return mixColours(palette.color(QPalette::Active, QPalette::Base),
                      palette.color(QPalette::Active, QPalette::Text), 0.52);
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
    return colourForTheme(palette, 0x1f5fa8, 0x7fb5f5);
}

QColor severityBackgroundColour(Severity severity, const QPalette &palette)
{
    return mixColours(palette.color(QPalette::Active, QPalette::Base),
                      severityColour(severity, palette), isDark(palette) ? 0.14 : 0.09);
}

QColor roleColour(Role role, const QPalette &palette)
{
    switch (role) {
    case Role::Receiver:
        return colourForTheme(palette, 0x2f6fb3, 0x6ca8e8);
    case Role::Analyzer:
        return colourForTheme(palette, 0x7a4fb0, 0xb594e6);
    case Role::Indexer:
        return colourForTheme(palette, 0x0f7b83, 0x4fc1c9);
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

QPalette itemViewPalette(QPalette palette)
{
    const QColor selectionColour = selectionBackgroundColour(palette);
    for (const QPalette::ColorGroup group : {QPalette::Active, QPalette::Inactive}) {
        palette.setColor(group, QPalette::Highlight, selectionColour);
        palette.setColor(group, QPalette::HighlightedText, palette.color(group, QPalette::Text));
    }
    return palette;
}

} // namespace das
