#include "session/plansession.h"
#include "stall.h"
#include "window/pagetable.h"
#include "window/setupwizard.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QEventLoop>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPointer>

#include <iostream>

using namespace das;

namespace {

/// How long the window does not answer after that key, in CPU ms.
double pressed(QWidget *widget, Qt::Key key, const QString &text)
{
    return test::longestStall([&] {
        QKeyEvent event(QEvent::KeyPress, key, Qt::NoModifier, text);
        QCoreApplication::sendEvent(widget, &event);
    });
}

/// Types a character into each column of the first row, and leaves it.
double typedInto(QAbstractItemView &table)
{
    double longest = 0;
    for (int column = 0; column < table.model()->columnCount(); ++column) {
        const QModelIndex cell = table.model()->index(0, column);
        if (!cell.flags().testFlag(Qt::ItemIsEditable) || table.visualRect(cell).isEmpty())
            continue;
        table.setFocus();
        table.setCurrentIndex(cell);
        longest = std::max(longest, pressed(&table, Qt::Key_1, u"1"_s));
        if (QWidget *editor = table.indexWidget(cell))
            longest = std::max(longest, pressed(editor, Qt::Key_Return, u"\r"_s));
    }
    return longest;
}

/// The same for each field and each table that is on the screen.
double typedInto(SetupWizard &wizard)
{
    double longest = 0;
    QList<QPointer<QWidget>> all;
    for (QWidget *widget : wizard.findChildren<QWidget *>())
        all.append(widget);
    for (const QPointer<QWidget> &widget : all) {
        if (widget == nullptr || !widget->isVisible() || !widget->isEnabled())
            continue;
        if (auto *table = qobject_cast<QAbstractItemView *>(widget.data())) {
            longest = std::max(longest, typedInto(*table));
        } else if (qobject_cast<QLineEdit *>(widget.data()) != nullptr) {
            widget->setFocus();
            test::longestStall([] {});
            longest = std::max(longest, pressed(widget, Qt::Key_1, u"1"_s));
        }
    }
    return longest;
}

} // namespace

/// typing PLAN PAGE...: types a character into each field of these pages, and prints for each page
/// how many ms of CPU time the window did not answer at the longest.
int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    PlanSession session;
    if (const Result<> opened = session.open(arguments.value(1)); !opened) {
        std::cerr << qPrintable(opened.error().text()) << '\n';
        return 1;
    }
    SetupWizard wizard(session);
    QEventLoop opening;
    QObject::connect(&wizard, &SetupWizard::opened, &opening, &QEventLoop::quit);
    wizard.show();
    opening.exec();
    for (const QString &page : arguments.sliced(2)) {
        wizard.goToStep(page);
        test::longestStall([] {});
        std::cout << qPrintable(page) << ' ' << typedInto(wizard) << std::endl;
    }
}
