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

constexpr int kRulerHeight = 2;
const QString kGeometryKey = u"window/geometry"_s;

void removeMargins(const QWidget *widget)
{
    if (widget != nullptr && widget->layout() != nullptr)
        widget->layout()->setContentsMargins(0, 0, 0, 0);
}

/// The layout that holds the buttons: the only row inside the layout that holds the pages' frame.
QHBoxLayout *footerOf(const QLayout &main)
{
    for (int i = 0; i < main.count(); ++i) {
        if (auto *row = qobject_cast<QHBoxLayout *>(main.itemAt(i)->layout()))
            return row;
    }
    return nullptr;
}

void flattenRuler(const QLayout &main)
{
    for (int i = 0; i < main.count(); ++i) {
        QWidget *ruler = main.itemAt(i)->widget();
        if (ruler == nullptr || ruler->maximumHeight() != kRulerHeight)
            continue;
        QPalette palette = QApplication::palette();
        const QColor line = hairline(palette);
        const QColor window = palette.color(QPalette::Active, QPalette::Window);
        for (const QPalette::ColorGroup group : {QPalette::Active, QPalette::Inactive}) {
            palette.setColor(group, QPalette::Mid, line);
            palette.setColor(group, QPalette::Base, window);
        }
        if (ruler->palette().color(QPalette::Mid) != line ||
            ruler->palette().color(QPalette::Base) != window)
            ruler->setPalette(palette);
    }
}

} // namespace

void trimWizardFrame(QWizard &wizard)
{
    if (const QWidget *side = wizard.sideWidget()) {
        removeMargins(side->parentWidget());
        side->parentWidget()->updateGeometry(); // it remembers its width with margins
    }
    const QWizardPage *page = wizard.currentPage();
    QWidget *frame = page != nullptr ? page->parentWidget() : nullptr;
    if (frame == nullptr)
        return;
    removeMargins(frame);
    frame->setAutoFillBackground(false);
    const QWidget *outer = frame->parentWidget();
    if (outer == nullptr || outer->layout() == nullptr)
        return;
    if (QHBoxLayout *footer = footerOf(*outer->layout())) {
        const Grid grid(&wizard);
        // The sentence at the left is a flat button, whose icon stands a little inside.
        footer->setContentsMargins(grid.lines(1.5) - grid.lines(1.0 / 6), grid.lines(1.0 / 2),
                                   grid.lines(1.5), grid.lines(2.0 / 3));
        footer->setSpacing(grid.lines(1.0 / 2));
    }
    flattenRuler(*outer->layout());
}

void placeWizard(QWizard &wizard)
{
    const Grid grid(&wizard);
    // In this width the tabs and tools of every page have room, in every language.
    wizard.setMinimumSize(grid.chars(125), grid.lines(28));
    wizard.resize(grid.chars(172), grid.lines(44));
    if (const QScreen *screen = QApplication::primaryScreen()) {
        const QRect room = screen->availableGeometry();
        wizard.resize(wizard.size().boundedTo(room.size() * 9 / 10));
        // A dialog would be put into the middle without its title bar, which is then cut off.
        const QSize left = room.size() - wizard.size();
        wizard.move(room.topLeft() + QPoint(left.width() / 2, std::max(0, left.height() / 3)));
    }
    wizard.restoreGeometry(QSettings().value(kGeometryKey).toByteArray());
    // QWizard does this when it is shown: the first page would be laid out for 100 x 30 pixels.
    const QWizardPage *page = wizard.page(wizard.pageIds().first());
    page->parentWidget()->parentWidget()->resize(wizard.size());
}

void rememberPlace(const QWizard &wizard)
{
    QSettings().setValue(kGeometryKey, wizard.saveGeometry());
}

} // namespace das
