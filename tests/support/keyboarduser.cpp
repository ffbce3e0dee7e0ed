#include "support/keyboarduser.h"

#include "session/startplan.h"

#include <QApplication>
#include <QClipboard>

namespace das::test {

using namespace Qt::StringLiterals;

KeyboardUser::KeyboardUser() : m_user(createDefaultPlan()) {}

void KeyboardUser::planCluster(const WizardInputValues &inputValues)
{
    const QList<std::function<void()>> steps{

        [&] { enter(inputValues.pack); },
        [&] { continueTo(u"databases"_s); },
        [&] { enter(inputValues.databaseHost); },
        [&] { tabTo(u"mysqlPasswordEdit"_s); },
        [&] { enter(inputValues.databasePassword); },
        [&] { continueTo(u"event-store"_s); },
        [&] { paste(inputValues.hostsLines); },
        [&] { continueTo(u"nodes"_s); },
        [&] { paste(inputValues.addresses.join(u'\n')); },
        [&] { m_user.press(Qt::Key_Return); }, // Accept the preview of the pasted addresses.
        [&] { continueTo(u"deployment-synchronizer"_s); },
        [&] { enter(inputValues.repository); },
        [&] { tabTo(u"svnUserEdit"_s); },
        [&] { enter(inputValues.svnUser); },
        [&] { tabTo(u"svnPasswordEdit"_s); },
        [&] { enter(inputValues.svnPassword); },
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
    const auto advanceTowardsPage = [&] {
        // Press Alt+Right (Next) repeatedly, because the wizard may not advance until it has
        // finished checking the input in the background.
        if (driver.step() != step && driver.isNextEnabled())
            m_user.press(Qt::Key_Right, Qt::AltModifier);
        return driver.step() == step;
    };
    QTRY_VERIFY2_WITH_TIMEOUT(advanceTowardsPage(),
                              qPrintable(driver.step() + u": "_s + driver.reason()),
                              kBackgroundWorkTimeoutMs);
}

} // namespace das::test
