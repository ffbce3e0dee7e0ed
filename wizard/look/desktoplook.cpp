#include "look/desktoplook.h"

#include "look/appstyle.h"
#include "look/grid.h"
#include "support/literals.h"

#include <QApplication>
#include <QPalette>
#include <QSettings>

namespace das {

namespace {

/// The base colours of a palette. The light and dark values below are those of KDE's Breeze theme.
struct ColourScheme {
    QRgb window;
    QRgb windowText;
    QRgb base;
    QRgb alternateBase;
    QRgb button;
    QRgb highlight;
    QRgb link;
};
constexpr qreal kScreenshotFontPointSize = 10;
const QString kColourSchemeSettingsKey = u"window/colours"_s;
constexpr ColourScheme kLightScheme{0xeff0f1, 0x232629, 0xffffff, 0xf7f7f7,
                                    0xfcfcfc, 0x3daee9, 0x2980b9};
constexpr ColourScheme kDarkScheme{0x2a2e32, 0xfcfcfc, 0x1b1e20, 0x232629,
                                   0x31363b, 0x3daee9, 0x1d99f3};

QPalette paletteForScheme(const ColourScheme &scheme)
{
    QPalette palette(QColor(scheme.button), QColor(scheme.window));
    const auto text = QColor(scheme.windowText);
    for (const QPalette::ColorRole role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText})
        palette.setColor(role, text);
    palette.setColor(QPalette::Base, QColor(scheme.base));
    palette.setColor(QPalette::ToolTipBase, QColor(scheme.base));
    palette.setColor(QPalette::AlternateBase, QColor(scheme.alternateBase));
    palette.setColor(QPalette::Highlight, QColor(scheme.highlight));
    palette.setColor(QPalette::HighlightedText, QColor(0xffffff));
    palette.setColor(QPalette::Link, QColor(scheme.link));
    QColor placeholderColour = text;
    placeholderColour.setAlphaF(0.5F);
    palette.setColor(QPalette::PlaceholderText, placeholderColour);
    const bool isDarkScheme = QColor(scheme.window).lightness() < 128;
    const QColor disabledTextColour(isDarkScheme ? 0x6d7175 : 0xa8aaac);
    for (const QPalette::ColorRole role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        palette.setColor(QPalette::Disabled, role, disabledTextColour);
    palette.setColor(QPalette::Disabled, QPalette::Base, QColor(scheme.window));
    return palette;
}

void applyColourScheme(const QString &schemeName)
{
    QApplication::setStyle(new AppStyle(schemeName.isEmpty() ? QString() : u"fusion"_s));
    QApplication::setPalette(schemeName.isEmpty()      ? QPalette()
                             : schemeName == "dark"_L1 ? paletteForScheme(kDarkScheme)
                                                       : paletteForScheme(kLightScheme));
}

} // namespace

void applyStyleAndPalette()
{
    const QString schemeFromEnvironment = qEnvironmentVariable("DAS_SETUP_PALETTE");
    applyColourScheme(schemeFromEnvironment.isEmpty() ? savedColourScheme()
                                                      : schemeFromEnvironment);
    if (!schemeFromEnvironment.isEmpty())
        QApplication::setFont(scaledFont(
            QApplication::font(), kScreenshotFontPointSize / QApplication::font().pointSizeF()));
}

QString savedColourScheme()
{
    return QSettings().value(kColourSchemeSettingsKey).toString();
}

void setColourScheme(const QString &schemeName)
{
    QSettings().setValue(kColourSchemeSettingsKey, schemeName);
    applyColourScheme(schemeName);
}

} // namespace das
