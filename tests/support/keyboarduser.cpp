#include "support/keyboarduser.h"

#include "frame/session/startplan.h"

#include <QApplication>
#include <QClipboard>
#include <QTest>

namespace das::test {

using namespace Qt::StringLiterals;

KeyboardUser::KeyboardUser() : m_user(createDefaultPlan()) {}

void KeyboardUser::planCluster(const WizardInputValues &inputValues)
{
    const QList<std::function<void()>> steps{

        [&] { replaceFocusedText(u"Orders"_s); }, [&] { tabTo(u"sourceEdit"_s); },
        [&] { replaceFocusedText(inputValues.pack); }, [&] { advanceToPage(u"nodes"_s); },
        // Wait until the wizard has inspected the product pack. The default installation folder of
        // new nodes depends on the detected product.
        [&] {
            QTRY_VERIFY_WITH_TIMEOUT(m_user.driver().session().packs().source.has_value(),
                                     kBackgroundWorkTimeoutMs);
        },
        [&] { paste(inputValues.addresses.join(u'\n')); },
        [&] { m_user.press(Qt::Key_Return); }, // The addresses fill the column.
        [&] { advanceToPage(u"databases"_s); },
        [&] { replaceFocusedText(inputValues.databaseHost); },
        [&] { tabTo(u"mysqlPasswordEdit"_s); },
        [&] { replaceFocusedText(inputValues.databasePassword); },
        [&] { advanceToPage(u"event-store"_s); },
        [&] { replaceFocusedText(inputValues.zooKeeperQuorum); }, [&] { tabTo(u"hdfsEdit"_s); },
        [&] { replaceFocusedText(inputValues.hdfsUrl); },
        [&] { advanceToPage(u"deployment-synchronizer"_s); },
        [&] { replaceFocusedText(inputValues.svnRepositoryUrl); }, [&] { tabTo(u"svnUserEdit"_s); },
        [&] { replaceFocusedText(inputValues.svnUser); }, [&] { tabTo(u"svnPasswordEdit"_s); },
        [&] { replaceFocusedText(inputValues.svnPassword); }, [&] { advanceToPage(u"review"_s); }};
    for (const std::function<void()> &step : steps) {
        step();
        if (QTest::currentTestFailed())
            return;
    }
}

void KeyboardUser::replaceFocusedText(const QString &value)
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

void KeyboardUser::advanceToPage(const QString &step)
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
