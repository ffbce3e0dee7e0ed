#include "support/programs.h"
#include "support/screenreader.h"

#include "frame/page/planpage.h"
#include "frame/session/plansession.h"
#include "operate/steps/operatesteps.h"
#include "support/serverprocess.h"
#include "support/testedwindow.h"
#include "support/testmain.h"

#include <QApplication>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace das::tst_screenreader {

namespace {

/// The AT-SPI roles of the controls that must always have an accessible name.
const QStringList kControlRoles{u"push button"_s,   u"toggle button"_s, u"check box"_s,
                                u"radio button"_s,  u"combo box"_s,     u"text"_s,
                                u"password text"_s, u"spin button"_s,   u"slider"_s,
                                u"table"_s,         u"tree"_s,          u"tree table"_s,
                                u"list"_s,          u"list item"_s,     u"menu item"_s,
                                u"page tab"_s,      u"canvas"_s,        u"table column header"_s};

bool isInteractiveControl(const QJsonObject &node)
{
    // Table cells may be empty, so they need no name.
    const QString role = node[u"role"_s].toString();
    return kControlRoles.contains(role) ||
           (node[u"focusable"_s].toBool() && role != u"table cell"_s);
}

/// Returns the titles of all pages, in order.
QStringList pageTitles()
{
    PlanSession session;
    const auto contents = test::testedWindowContents(session);
    QStringList titles;
    for (const PageEntry &entry : contents->pages)
        titles.append(entry.title());
    return titles;
}

} // namespace

/// Tests the wizard through AT-SPI, as a screen reader presents it.
class TestScreenReader : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void every_control_of_every_page_has_a_name();
    void issue_is_announced();

private:
    test::ScreenReader m_reader{test::wizardProgram()};
};

void TestScreenReader::initTestCase()
{
    if (const QString missing = test::ScreenReader::missingDependency(); !missing.isEmpty())
        DAS_SKIP_MISSING_DEPENDENCY(qPrintable(missing + u" is not installed"_s));
    QVERIFY(m_reader.start());
}

void TestScreenReader::every_control_of_every_page_has_a_name()
{
    const QStringList titles = pageTitles();
    // The reader goes back from page to page, but Cluster and History have no Back button.
    QJsonObject pages =
        m_reader.read(u"review"_s, QStringList{u"pages"_s} + titles.first(titles.size() - 2))
            .object();
    for (const StepInfo &step : {kClusterStep, kHistoryStep})
        pages.insert(step.title(),
                     m_reader.read(step.id, {u"pages"_s, step.title()})[step.title()]);
    QCOMPARE(pages.keys().size(), titles.size());
    // Every page shows the plan menu, the step list and one list item for each of the seven steps.
    const qsizetype controlCountOutsidePage = 2 + 7;
    for (const QString &title : titles) {
        int controlCount = 0;
        QString previousControlName;
        for (const QJsonValue &value : pages[title].toArray()) {
            const QJsonObject node = value.toObject();
            const QString name = node[u"name"_s].toString();
            if (!isInteractiveControl(node))
                continue;
            ++controlCount;
            QVERIFY2(!name.isEmpty(), qPrintable(u"%1: a %2 after %3"_s.arg(
                                          title, node[u"role"_s].toString(), previousControlName)));
            previousControlName = name;
        }
        QVERIFY2(controlCount >= controlCountOutsidePage + 3,
                 qPrintable(u"%1: %2"_s.arg(title).arg(controlCount)));
    }
}

void TestScreenReader::issue_is_announced()
{
    const QJsonArray events =
        m_reader.read(u"databases"_s, {u"change"_s, u"Host"_s, QString()}).array();
    const auto wasAnnounced = [&events](const QString &event, const QString &role,
                                        const QString &fieldName) {
        return std::ranges::any_of(events, [&](const QJsonValue &value) {
            const QJsonObject announcement = value.toObject();
            return announcement[u"event"_s] == event && announcement[u"role"_s] == role &&
                   announcement[fieldName].toString().startsWith(u"The MySQL host is missing"_s);
        });
    };
    QVERIFY(wasAnnounced(u"object:state-changed:showing"_s, u"notification"_s, u"name"_s));
    QVERIFY(wasAnnounced(u"object:property-change:accessible-description"_s, u"text"_s,
                         u"description"_s));
}

const test::Registration<TestScreenReader, QApplication> registration;

} // namespace das::tst_screenreader

#include "tst_screenreader.moc"
