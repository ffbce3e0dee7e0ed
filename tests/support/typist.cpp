#include "support/typist.h"

#include "session/startplan.h"

#include <QApplication>
#include <QClipboard>

namespace das::test {

using namespace Qt::StringLiterals;

Typist::Typist() : m_person(newPlan()) {}

void Typist::planCluster(const ClusterNotes &notes)
{
    const QList<std::function<void()>> steps{

        [&] { enter(notes.pack); },
        [&] { goOnTo(u"databases"_s); },
        [&] { enter(notes.databaseHost); },
        [&] { tabTo(u"mysqlPasswordEdit"_s); },
        [&] { enter(notes.databasePassword); },
        [&] { goOnTo(u"event-store"_s); },
        [&] { paste(notes.hostsLines); },
        [&] { goOnTo(u"nodes"_s); },
        [&] { paste(notes.addresses.join(u'\n')); },
        [&] { m_person.press(Qt::Key_Return); }, // takes what the preview shows
        [&] { goOnTo(u"deployment-synchronizer"_s); },
        [&] { enter(notes.repository); },
        [&] { tabTo(u"svnUserEdit"_s); },
        [&] { enter(notes.svnUser); },
        [&] { tabTo(u"svnPasswordEdit"_s); },
        [&] { enter(notes.svnPassword); },
        [&] { goOnTo(u"topology"_s); },
        [&] { goOnTo(u"changes"_s); },
        [&] { goOnTo(u"write"_s); }};
    for (const std::function<void()> &step : steps) {
        step();
        if (QTest::currentTestFailed())
            return;
    }
}

void Typist::enter(const QString &value)
{
    m_person.press(Qt::Key_A, Qt::ControlModifier);
    m_person.type(value);
    ++m_typed;
}

void Typist::paste(const QString &text)
{
    QApplication::clipboard()->setText(text);
    m_person.press(Qt::Key_V, Qt::ControlModifier);
    ++m_typed;
}

void Typist::tabTo(const QString &name)
{
    const QWidget *field = m_person.driver().find(name);
    const QWidget *start = QApplication::focusWidget();
    do
        m_person.press(Qt::Key_Tab);
    while (QApplication::focusWidget() != field && QApplication::focusWidget() != start);
    QCOMPARE(QApplication::focusWidget(), field);
}

void Typist::goOnTo(const QString &step)
{
    WizardDriver &driver = m_person.driver();
    const auto isThere = [&] {
        // A page may begin to look at what was typed when it is left, and stay meanwhile.
        if (driver.step() != step && driver.isNextEnabled())
            m_person.press(Qt::Key_Right, Qt::AltModifier);
        return driver.step() == step;
    };
    QTRY_VERIFY2_WITH_TIMEOUT(isThere(), qPrintable(driver.step() + u": "_s + driver.reason()),
                              kComputing);
}

} // namespace das::test
