#include "support/typist.h"

#include "session/startplan.h"

#include <QApplication>
#include <QClipboard>

namespace das::test {

using namespace Qt::StringLiterals;

KeyboardUser::KeyboardUser() : m_user(newPlan()) {}

void KeyboardUser::planCluster(const ClusterNotes &notes)
{
    const QList<std::function<void()>> steps{

        [&] { enter(notes.pack); },
        [&] { continueTo(u"databases"_s); },
        [&] { enter(notes.databaseHost); },
        [&] { tabTo(u"mysqlPasswordEdit"_s); },
        [&] { enter(notes.databasePassword); },
        [&] { continueTo(u"event-store"_s); },
        [&] { paste(notes.hostsLines); },
        [&] { continueTo(u"nodes"_s); },
        [&] { paste(notes.addresses.join(u'\n')); },
        [&] { m_user.press(Qt::Key_Return); }, // Accept the preview of the pasted addresses.
        [&] { continueTo(u"deployment-synchronizer"_s); },
        [&] { enter(notes.repository); },
        [&] { tabTo(u"svnUserEdit"_s); },
        [&] { enter(notes.svnUser); },
        [&] { tabTo(u"svnPasswordEdit"_s); },
        [&] { enter(notes.svnPassword); },
        [&] { continueTo(u"topology"_s); },
        [&] { continueTo(u"changes"_s); },
        [&] { continueTo(u"write"_s); }};
    for (const std::function<void()> &step : steps) {
        step();
        if (QTest::currentTestFailed())
            return;
    }
}

void KeyboardUser::enter(const QString &value)
{
    m_user.press(Qt::Key_A, Qt::ControlModifier);
    m_user.type(value);
    ++m_enteredValueCount;
}

void KeyboardUser::paste(const QString &text)
{
    QApplication::clipboard()->setText(text);
    m_user.press(Qt::Key_V, Qt::ControlModifier);
    ++m_enteredValueCount;
}

void KeyboardUser::tabTo(const QString &name)
{
    const QWidget *field = m_user.driver().find(name);
    const QWidget *start = QApplication::focusWidget();
    do
        m_user.press(Qt::Key_Tab);
    while (QApplication::focusWidget() != field && QApplication::focusWidget() != start);
    QCOMPARE(QApplication::focusWidget(), field);
}

void KeyboardUser::continueTo(const QString &step)
{
    WizardDriver &driver = m_user.driver();
    const auto tryToReachStep = [&] {
        // Leaving a page can start a check of the input, which keeps the wizard on that page.
        if (driver.step() != step && driver.isNextEnabled())
            m_user.press(Qt::Key_Right, Qt::AltModifier);
        return driver.step() == step;
    };
    QTRY_VERIFY2_WITH_TIMEOUT(tryToReachStep(),
                              qPrintable(driver.step() + u": "_s + driver.reason()),
                              kBackgroundWorkTimeoutMs);
}

} // namespace das::test
