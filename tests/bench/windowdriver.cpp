/// \file
/// A library that is preloaded into any build of the wizard, and performs the actions that it reads
/// from the standard input, one in each line:
///
///     press KEYS        such as "press Ctrl+7"
///     type FIELD TEXT   at the end of the visible field with that object name
///     click BUTTON      the visible button with that object name
///     paste TEXT        where the focus is
///     choose TEXT       the item of the menu with that text
///     agree             to the open question
///
/// The program ends if a widget is not there, so that no action is timed without being performed.

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QMessageBox>
#include <QSocketNotifier>
#include <QTest>
#include <QWidget>
#include <QWindow>

#include <unistd.h>

#include <iostream>
#include <string>

using namespace Qt::StringLiterals;

namespace {

QWidget *visibleWidget(const QString &name)
{
    for (QWidget *widget : QApplication::allWidgets()) {
        if (widget->objectName() == name && widget->isVisible() && widget->isEnabled())
            return widget;
    }
    qFatal("The window does not offer %s", qPrintable(name));
}

void chooseMenuItem(const QString &text)
{
    for (QAction *action : QApplication::activeWindow()->findChildren<QAction *>()) {
        if (action->text().remove(u'&') == text)
            return action->trigger();
    }
    qFatal("The menu does not offer %s", qPrintable(text));
}

void agree()
{
    if (const auto *box = qobject_cast<QMessageBox *>(QApplication::activeModalWidget())) {
        for (QAbstractButton *button : box->buttons()) {
            if (box->buttonRole(button) != QMessageBox::RejectRole)
                return button->click();
        }
    }
    qFatal("The window asks no question");
}

void perform(const QString &verb, const QString &object)
{
    if (QApplication::focusWindow() == nullptr) { // No window manager does this after a dialog.
        visibleWidget(u"sidePanel"_s)->activateWindow();
        QCoreApplication::processEvents();
    }
    if (verb == "press"_L1) {
        QTest::keySequence(QApplication::focusWindow(), QKeySequence(object));
    } else if (verb == "type"_L1) {
        QWidget *field = visibleWidget(object.section(u' ', 0, 0));
        field->setFocus();
        QTest::keyClick(field, Qt::Key_End);
        QTest::keyClicks(field, object.section(u' ', 1));
    } else if (verb == "click"_L1) {
        QTest::mouseClick(visibleWidget(object), Qt::LeftButton);
    } else if (verb == "paste"_L1) {
        QApplication::clipboard()->setText(object);
        QTest::keySequence(QApplication::focusWindow(), QKeySequence::Paste);
    } else if (verb == "choose"_L1) {
        chooseMenuItem(object);
    } else {
        agree();
    }
}

void listen()
{
    qunsetenv("LD_PRELOAD"); // The programs that the wizard starts must not read the actions.
    std::setvbuf(stdin, nullptr, _IONBF, 0); // The notifier does not see lines in a buffer.
    const auto *notifier = new QSocketNotifier(STDIN_FILENO, QSocketNotifier::Read, qApp);
    QObject::connect(notifier, &QSocketNotifier::activated, [] {
        std::string line;
        if (!std::getline(std::cin, line))
            return QCoreApplication::exit();
        const QString action = QString::fromStdString(line);
        perform(action.section(u' ', 0, 0), action.section(u' ', 1));
    });
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(listen)
