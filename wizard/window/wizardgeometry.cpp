#include "window/wizardgeometry.h"

#include "look/grid.h"
#include "support/literals.h"

#include <QApplication>
#include <QScreen>
#include <QSettings>
#include <QWidget>

namespace das {

namespace {

const QString kWindowGeometrySettingsKey = u"window/geometry"_s;

} // namespace

void restoreWizardGeometry(QWidget &wizard)
{
    const Grid grid(&wizard);
    // The minimum width fits the tabs and toolbars of every page in every language.
    wizard.setMinimumSize(grid.chars(125), grid.lines(28));
    wizard.resize(grid.chars(172), grid.lines(44));
    if (const QScreen *screen = QApplication::primaryScreen()) {
        const QRect availableArea = screen->availableGeometry();
        wizard.resize(wizard.size().boundedTo(availableArea.size() * 9 / 10));
        // Position the window explicitly. Qt ignores the title bar when it centres a dialog, so the
        // title bar could be off the screen.
        const QSize freeScreenSpace = availableArea.size() - wizard.size();
        wizard.move(availableArea.topLeft() +
                    QPoint(freeScreenSpace.width() / 2, std::max(0, freeScreenSpace.height() / 3)));
    }
    wizard.restoreGeometry(QSettings().value(kWindowGeometrySettingsKey).toByteArray());
}

void saveWizardGeometry(const QWidget &wizard)
{
    QSettings().setValue(kWindowGeometrySettingsKey, wizard.saveGeometry());
}

} // namespace das
