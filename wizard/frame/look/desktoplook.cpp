#include "frame/look/desktoplook.h"

#include "base/support/literals.h"
#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"

#include <QApplication>
#include <QPalette>
#include <QSettings>

namespace das {

namespace {

constexpr qreal kScreenshotFontPointSize = 10;
const QString kColourSchemeSettingsKey = u"window/colours"_s;
void applyColourScheme(const QString &schemeName)
{
    // With an empty palette, AppStyle follows the desktop.
    QApplication::setPalette(schemeName.isEmpty() ? QPalette()
                                                  : themePalette(schemeName == "dark"_L1));
}

} // namespace

void applyStyleAndPalette()
{
    QApplication::setStyle(new AppStyle);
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
