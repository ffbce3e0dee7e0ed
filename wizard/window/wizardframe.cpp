#include "window/wizardframe.h"

#include "look/colours.h"
#include "look/grid.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QScreen>
#include <QSettings>
#include <QWizard>

namespace das {

namespace {

constexpr int kSeparatorHeight = 2;
const QString kWindowGeometrySettingsKey = u"window/geometry"_s;

void removeMargins(const QWidget *widget)
{
    if (widget != nullptr && widget->layout() != nullptr)
        widget->layout()->setContentsMargins(0, 0, 0, 0);
}

/// Returns QWizard's button layout, which is the only horizontal layout in `mainLayout`, or
/// nullptr.
QHBoxLayout *findButtonLayout(const QLayout &mainLayout)
{
    for (int i = 0; i < mainLayout.count(); ++i) {
        if (auto *row = qobject_cast<QHBoxLayout *>(mainLayout.itemAt(i)->layout()))
            return row;
    }
    return nullptr;
}

void drawSeparatorAsHairline(const QLayout &mainLayout)
{
    for (int i = 0; i < mainLayout.count(); ++i) {
        QWidget *separator = mainLayout.itemAt(i)->widget();
        if (separator == nullptr || separator->maximumHeight() != kSeparatorHeight)
            continue;
        QPalette palette = QApplication::palette();
        const QColor line = hairlineColour(palette);
        const QColor window = palette.color(QPalette::Active, QPalette::Window);
        for (const QPalette::ColorGroup group : {QPalette::Active, QPalette::Inactive}) {
            palette.setColor(group, QPalette::Mid, line);
            palette.setColor(group, QPalette::Base, window);
        }
        if (separator->palette().color(QPalette::Mid) != line ||
            separator->palette().color(QPalette::Base) != window)
            separator->setPalette(palette);
    }
}

} // namespace

void removeWizardDecorations(QWizard &wizard)
{
    if (const QWidget *sidePanel = wizard.sideWidget()) {
        removeMargins(sidePanel->parentWidget());
        // Make Qt recompute the width of the side panel's container. The cached width still
        // includes the margins that were just removed.
        sidePanel->parentWidget()->updateGeometry();
    }
    const QWizardPage *page = wizard.currentPage();
    QWidget *pageFrame = page != nullptr ? page->parentWidget() : nullptr;
    if (pageFrame == nullptr)
        return;
    removeMargins(pageFrame);
    pageFrame->setAutoFillBackground(false);
    const QWidget *frameParent = pageFrame->parentWidget();
    if (frameParent == nullptr || frameParent->layout() == nullptr)
        return;
    if (QHBoxLayout *buttonLayout = findButtonLayout(*frameParent->layout())) {
        const Grid grid(&wizard);
        // Reduce the left margin of the button row, because the leftmost button, which shows the
        // page's issue, has its own padding.
        buttonLayout->setContentsMargins(grid.lines(1.5) - grid.lines(1.0 / 6), grid.lines(1.0 / 2),
                                         grid.lines(1.5), grid.lines(2.0 / 3));
        buttonLayout->setSpacing(grid.lines(1.0 / 2));
    }
    drawSeparatorAsHairline(*frameParent->layout());
}

void restoreWizardGeometry(QWizard &wizard)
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
    // Resize QWizard's inner widget now. Otherwise, the first page would be laid out for Qt's
    // default widget size of 100 x 30 pixels.
    const QWizardPage *page = wizard.page(wizard.pageIds().first());
    page->parentWidget()->parentWidget()->resize(wizard.size());
}

void saveWizardGeometry(const QWizard &wizard)
{
    QSettings().setValue(kWindowGeometrySettingsKey, wizard.saveGeometry());
}

} // namespace das
