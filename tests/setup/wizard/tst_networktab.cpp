#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "setup/diagram/diagramview.h"
#include "support/drawnplans.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>
#include <QToolTip>

using namespace Qt::StringLiterals;

namespace das::tst_networktab {

namespace {

/// Shows the tab Network of the Review page.
struct NetworkTab {
    explicit NetworkTab(const ClusterPlan &plan, QSize size = {1366, 768}) : driver(plan)
    {
        driver.session().visitedSteps().add(u"review"_s);
        driver.wizard().resize(size);
        driver.wizard().goToStep(u"review"_s);
        driver.showTab(ReviewTab::Network);
        view = driver.find<DiagramView>(u"networkView"_s);
        QApplication::processEvents();
    }

    QString listText(const QString &name) { return driver.find(name)->accessibleDescription(); }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
};

} // namespace

class TestNetworkTab : public QObject {
    Q_OBJECT

private slots:
    void drawing_needs_no_sideways_scrolling_in_a_small_window()
    {
        for (const int nodeCount : {2, 7, 40}) {
            NetworkTab tab(test::ordinaryPlan(nodeCount), {1024, 700});
            tab.driver.saveScreenshot(u"network-%1-small"_s.arg(nodeCount));
            QVERIFY(!tab.view->cards().isEmpty());
            QCOMPARE(tab.view->horizontalScrollBar()->maximum(), 0);
        }
    }

    void tabs_keep_their_places_when_the_panel_changes()
    {
        NetworkTab tab(test::ordinaryPlan(2), {1024, 700});
        auto *bar = tab.driver.find<QTabBar>(u"reviewTabs"_s);
        const int width = bar->width();
        for (const int index : {0, bar->currentIndex()}) {
            bar->setCurrentIndex(index);
            QCOMPARE(bar->width(), width);
        }
    }

    void arrow_keys_reach_every_card()
    {
        const NetworkTab tab(test::ordinaryPlan(7));
        QStringList reached{tab.view->cards().first().id};
        for (qsizetype i = 0; i < reached.size(); ++i) {
            for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Up, Qt::Key_Down}) {
                tab.view->selectCard(reached[i]);
                QTest::keyClick(tab.view, key);
                reached.append(tab.view->selectedCard().id);
                reached.removeDuplicates();
            }
        }
        QCOMPARE(reached.size(), tab.view->cards().size());
    }

    void shared_host_is_listed_and_leads_to_its_address()
    {
        ClusterPlan plan = test::ordinaryPlan(7);
        plan.nodes[1].ip = plan.nodes[0].ip;
        plan.nodes[1].port = 4001;
        plan.nodes[1].portOffset = 10;
        plan.nodes[1].home = u"/opt/second"_s;
        NetworkTab tab(plan);
        tab.driver.saveScreenshot(u"network-shared-host"_s);
        QVERIFY(tab.listText(u"hostFailures"_s).contains("No event is received"_L1));
        const QSignalSpy requests(tab.driver.wizard().page(u"review"_s),
                                  &PlanPage::goToFieldRequested);
        tab.view->selectCard(u"node:receiver2"_s);
        QTest::keyClick(tab.view, Qt::Key_Return);
        QCOMPARE(requests.value(0).value(0).toString(), u"nodes/1/ip"_s);
    }

    void link_makes_the_nodes_demand_tls()
    {
        NetworkTab tab(test::ordinaryPlan(2));
        const auto lines = tab.driver.find(u"protection"_s)->findChildren<QAbstractButton *>();
        const auto link = std::ranges::find_if(lines, [](const QAbstractButton *line) {
            return line->accessibleName().contains("Encrypt the connection"_L1);
        });
        QVERIFY(link != lines.end());
        (*link)->click();
        QVERIFY(
            tab.driver.session().plan().connection().urlOptions.contains("sslMode=REQUIRED"_L1));
        QVERIFY(!tab.view->isVisible());
    }

    void export_for_review_needs_no_pack_or_password()
    {
        NetworkTab tab(test::ordinaryPlan(2));
        const QString path = tab.driver.dialogs().path = tab.driver.files().path(u"review.html"_s);
        tab.driver.click(u"reviewExportButton"_s);
        QTRY_COMPARE(QToolTip::text(), u"Exported as review.html"_s);
        QVERIFY(readFile(path).value().contains("If one host fails"));
    }
};

const test::Registration<TestNetworkTab, QApplication> registration;

} // namespace das::tst_networktab

#include "tst_networktab.moc"
