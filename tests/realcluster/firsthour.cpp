#include "diagram/diagramview.h"
#include "session/plansession.h"
#include "support/keyboarduser.h"
#include "widgets/elidedlabel.h"

#include <QAbstractButton>
#include <QLabel>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace das {

namespace {

constexpr int kMaxTyped = 5;
constexpr int kDeploying = 600'000; ///< ms, on a busy machine

} // namespace

/// Deploys a pair of real servers and sends a test event with the window alone, as a new user
/// would. pair.py creates the hosts, and passes the values that the user types in environment
/// variables.
class FirstHour : public QObject {
    Q_OBJECT

    test::KeyboardUser m_typist;
    bool m_hasFailed = false;

    test::WizardDriver &driver() { return m_typist.simulatedUser().driver(); }
    QString headline() { return driver().find<QLabel>(u"writeHeadline"_s)->text(); }

private slots:
    void init() { QVERIFY(!m_hasFailed); }

    void cleanup()
    {
        m_hasFailed = QTest::currentTestFailed();
        driver().saveScreenshot(u"firsthour-"_s + QLatin1StringView(QTest::currentTestFunction()));
    }

    void plan_needs_only_five_typed_values()
    {
        QSettings().clear(); // no way to deploy was ever chosen
        m_typist.replaceFocusedText(u"Pair"_s);
        m_typist.tabTo(u"sourceEdit"_s);
        m_typist.replaceFocusedText(qEnvironmentVariable("DAS_PACK"));
        m_typist.simulatedUser().press(Qt::Key_M, Qt::AltModifier);
        QTRY_COMPARE(driver().session().plan().nodes.size(), 2);
        m_typist.advanceToPage(u"nodes"_s);
        m_typist.paste(qEnvironmentVariable("DAS_ADDRESSES"));
        m_typist.simulatedUser().press(Qt::Key_Return);
        m_typist.advanceToPage(u"databases"_s);
        m_typist.replaceFocusedText(qEnvironmentVariable("DAS_DATABASE_HOST"));
        m_typist.tabTo(u"mysqlPasswordEdit"_s);
        m_typist.replaceFocusedText(qEnvironmentVariable("DAS_DATABASE_PASSWORD"));
        m_typist.advanceToPage(u"review"_s);
        m_typist.simulatedUser().click(u"downloadJarsButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!driver().session().plan().connection().driverJar.isEmpty(),
                                 kDeploying);
        m_typist.advanceToPage(u"write"_s);
        QCOMPARE(m_typist.enteredValueCount(), kMaxTyped);
    }

    void empty_hosts_are_ready()
    {
        m_typist.simulatedUser().click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"2 unknown host keys"_s,
                                  test::kBackgroundWorkTimeoutMs);
        m_typist.simulatedUser().click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"2 nodes are ready"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void both_nodes_are_deployed_and_join_the_cluster()
    {
        QVERIFY2(driver().isNextEnabled(), qPrintable(driver().reason()));
        driver().next();
        QTRY_VERIFY_WITH_TIMEOUT(!driver().wizard().isNavigationBlocked(), kDeploying);
        QCOMPARE(headline(), u"2 nodes have joined the cluster"_s);
    }

    void cluster_page_shows_the_active_and_the_standby_node()
    {
        m_typist.advanceToPage(u"cluster"_s);
        auto *view = driver().find<DiagramView>(u"clusterView"_s);
        const auto hasNode = [view](QLatin1StringView duty) {
            return std::ranges::any_of(view->cards(), [duty](const DiagramBox &card) {
                return card.label.contains("Running"_L1) && card.label.contains(duty);
            });
        };
        QTRY_VERIFY_WITH_TIMEOUT(hasNode("Active"_L1) && hasNode("Standby"_L1),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(driver().find(u"openConsoleButton"_s)->isEnabled());
        view->selectCard(u"node:node1"_s); // The screenshot then shows the issues of this node.
        QVERIFY(driver().find(u"showLogButton"_s)->isEnabled());
    }

    void test_event_is_stored_and_indexed()
    {
        m_typist.simulatedUser().click(u"sendTestEventButton"_s);
        const auto *title = driver().find<ElidedLabel>(u"clusterDetailsTitle"_s);
        QTRY_VERIFY_WITH_TIMEOUT(title->text().startsWith("Test event at"_L1), kDeploying);
        QVERIFY2(title->text().endsWith("was stored and indexed"_L1), qPrintable(title->text()));
        QCOMPARE(m_typist.enteredValueCount(), kMaxTyped);
    }
};

} // namespace das

QTEST_MAIN(das::FirstHour)
#include "firsthour.moc"
