#include "frame/session/connectiontests.h"
#include "frame/session/plansession.h"
#include "frame/window/setupwizard.h"
#include "frame/window/windowcontents.h"
#include "operate/window/operations.h"
#include "setup/diagram/diagramview.h"
#include "setup/window/setuppages.h"
#include "stall.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QEventLoop>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPointer>

#include <iostream>

using namespace das;

namespace {

/// Sends a key press to `widget`. Returns the longest stall of the event loop, in milliseconds of
/// CPU time.
double pressKey(QWidget *widget, Qt::Key key, const QString &text)
{
    return test::measureLongestStallMs([&] {
        QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier, text);
        QCoreApplication::sendEvent(widget, &event);
    });
}

/// Types a character into each editable cell of the first row and presses Return. Returns the
/// longest time for which the event loop was blocked, in milliseconds of CPU time.
double typeIntoTable(QAbstractItemView &table)
{
    double longestStallMs = 0;
    for (int column = 0; column < table.model()->columnCount(); ++column) {
        const QModelIndex cell = table.model()->index(0, column);
        if (!cell.flags().testFlag(Qt::ItemIsEditable) || table.visualRect(cell).isEmpty())
            continue;
        table.setFocus();
        table.setCurrentIndex(cell);
        longestStallMs = std::max(longestStallMs, pressKey(&table, Qt::Key_1, u"1"_s));
        if (QWidget *editor = table.indexWidget(cell))
            longestStallMs = std::max(longestStallMs, pressKey(editor, Qt::Key_Return, u"\r"_s));
    }
    return longestStallMs;
}

/// Selects each card of the drawing, unfolds each range, and zooms. Returns the longest time for
/// which the event loop was blocked, in milliseconds of CPU time.
double exploreDrawing(DiagramView &view)
{
    double longestStallMs = 0;
    for (const DiagramBox &card : QList(view.cards())) {
        longestStallMs = std::max(longestStallMs, test::measureLongestStallMs([&] {
                                      view.selectCard(card.id);
                                      if (!card.foldedIds.isEmpty())
                                          view.activateSelectedCard();
                                  }));
    }
    for (const Qt::Key key : {Qt::Key_Plus, Qt::Key_Minus, Qt::Key_Backspace})
        longestStallMs = std::max(longestStallMs, pressKey(&view, key, {}));
    return longestStallMs;
}

/// Types a character into each visible field and table, and explores the drawing. Returns the
/// longest time for which the event loop was blocked, in milliseconds of CPU time.
double typeIntoPage(SetupWizard &wizard)
{
    double longestStallMs = 0;
    QList<QPointer<QWidget>> widgets;
    for (QWidget *widget : wizard.findChildren<QWidget *>())
        widgets.append(widget);
    for (const QPointer<QWidget> &widget : widgets) {
        if (widget == nullptr || !widget->isVisible() || !widget->isEnabled())
            continue;
        if (auto *table = qobject_cast<QAbstractItemView *>(widget.data())) {
            longestStallMs = std::max(longestStallMs, typeIntoTable(*table));
        } else if (auto *drawing = qobject_cast<DiagramView *>(widget.data())) {
            longestStallMs = std::max(longestStallMs, exploreDrawing(*drawing));
        } else if (qobject_cast<QLineEdit *>(widget.data()) != nullptr) {
            widget->setFocus();
            test::measureLongestStallMs([] {});
            longestStallMs = std::max(longestStallMs, pressKey(widget, Qt::Key_1, u"1"_s));
        }
    }
    return longestStallMs;
}

} // namespace

/// Usage: das_typing PLAN PAGE...
///
/// Opens these pages, and types a character into each of their fields. For each page, it prints the
/// longest time for which the window did not respond, in milliseconds of CPU time.
int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    PlanSession session;
    if (const Result<> opened = session.open(arguments.value(1)); !opened) {
        std::cerr << qPrintable(opened.error().text()) << '\n';
        return 1;
    }
    // Without these, typing on the Review page would enter them, and repeat the comparison.
    for (const auto &name : {kDatabasePasswordName, kSvnPasswordName, kAdminPasswordName})
        session.passwords().set(name, QStringLiteral("sample"));
    // The addresses of the plan do not exist, so neither a test nor ssh may contact them.
    session.connectionTests().disableAutomaticTests();
    qputenv("PATH", {});
    Operations operations(session);
    SetupWizard wizard(session, operations.addedTo(setupContents()));
    QEventLoop wizardStartupLoop;
    QObject::connect(&wizard, &SetupWizard::opened, &wizardStartupLoop, &QEventLoop::quit);
    wizard.show();
    wizardStartupLoop.exec();
    for (const QString &page : arguments.sliced(2)) {
        const double clickMs = test::measureLongestStallMs([&] { wizard.goToStep(page); });
        std::cout << qPrintable(page) << ' ' << std::max(clickMs, typeIntoPage(wizard))
                  << std::endl;
    }
}
