#include "plan/sampleplan.h"
#include "support/wizarddriver.h"
#include "topology/topologylayout.h"

#include "diagram/diagramview.h"
#include "page/planpage.h"
#include "widgets/elidedlabel.h"

#include <QAccessible>
#include <QApplication>
#include <QImage>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace das {

namespace {

/// The sample cluster, in which receiver2 sits on receiver1's address.
ClusterPlan sharedAddress()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.nodes[1].ip = plan.nodes[0].ip;
    return plan;
}

ClusterPlan planOf(int count)
{
    const ClusterPlan sample = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    ClusterPlan plan = sample;
    plan.nodes.clear();
    for (int i = 0; i < count; ++i) {
        NodePlan node = sample.nodes[i % sample.nodes.size()];
        node.id = u"node"_s + QString::number(i + 1);
        node.ip = u"10.20.0.%1"_s.arg(i + 1);
        node.database = u"DB"_s + QString::number(i + 1);
        plan.nodes.append(node);
    }
    plan.deploymentSync.autoCommitNode = u"node1"_s;
    return plan;
}

/// The page in its window, with what tests need of it.
struct Page {
    explicit Page(const ClusterPlan &plan) : driver(plan)
    {
        driver.session().markVisited(u"review"_s);
        driver.wizard().resize(1180, 800);
        driver.wizard().goToStep(u"review"_s);
        view = driver.find<DiagramView>(u"topologyView"_s);
        QApplication::processEvents();
    }

    PlanPage *page() { return driver.wizard().page(u"review"_s); }
    QPoint middleOf(const QString &box) const { return view->cardRect(box).center(); }
    QString text(const QString &name) { return driver.find<ElidedLabel>(name)->text(); }
    void exportAs(const QString &suffix)
    {
        driver.wizard()
            .findChild<QMenu *>(u"topologyExportMenu"_s)
            ->findChild<QAction *>(suffix)
            ->trigger();
    }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
};

} // namespace

class TestTopologyPage : public QObject {
    Q_OBJECT

private slots:
    void click_selects_a_card_and_shows_its_details()
    {
        Page page(sharedAddress());
        QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {},
                          page.middleOf(u"node:receiver2"_s));
        QCOMPARE(page.view->selectedCard().id, u"node:receiver2"_s);
        QCOMPARE(page.text(u"topologySelectionName"_s), u"receiver2   192.0.2.205"_s);
        QVERIFY(page.text(u"topologySelectionFinding"_s).contains("192.0.2.205:4000"_L1));
        QVERIFY(page.text(u"topologySelectionPorts"_s)
                    .startsWith("Cluster 4000. HTTPS 9443, HTTP 9763. Thrift 7611, 7711. "_L1));
        QApplication::processEvents();
        page.driver.saveScreenshot(u"topology"_s);

        page.view->selectCard(u"service:mysql"_s);
        QCOMPARE(page.text(u"topologySelectionPorts"_s), u"JDBC 3306, used by all nodes."_s);
        QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {}, QPoint(4, 4));
        QCOMPARE(page.view->selectedCard().id, QString());
    }

    void panel_appears_with_a_selection_and_keeps_its_height()
    {
        Page page(sharedAddress());
        QVERIFY(!page.driver.find(u"topologySelectionPanel"_s)->isVisible());
        page.view->selectCard(u"service:svn"_s);
        QVERIFY(page.driver.find(u"topologySelectionPanel"_s)->isVisible());
        QApplication::processEvents();
        const int height = page.driver.find(u"topologySelectionPanel"_s)->height();
        for (const QString &box : {u"node:receiver2"_s, u"node:analyzer1"_s, u"service:hbase"_s}) {
            page.view->selectCard(box);
            QApplication::processEvents();
            QCOMPARE(page.driver.find(u"topologySelectionPanel"_s)->height(), height);
        }
    }

    void arrows_go_to_the_nearest_box_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<Qt::Key>("arrow");
        QTest::addColumn<QString>("to");
        const auto row = [](const char *name, const char *from, Qt::Key arrow, const char *to) {
            QTest::newRow(name) << QString::fromLatin1(from) << arrow << QString::fromLatin1(to);
        };
        row("the first where none is selected", "", Qt::Key_Down, "node:receiver1");
        row("its neighbour", "node:receiver1", Qt::Key_Down, "node:receiver2");
        row("along the flow", "node:receiver2", Qt::Key_Right, "service:hbase");
        row("the group above", "service:hbase", Qt::Key_Up, "node:analyzer1");
        row("the shared services", "node:indexer1", Qt::Key_Down, "service:mysql");
        row("nowhere at the edge", "node:receiver1", Qt::Key_Left, "node:receiver1");
    }
    void arrows_go_to_the_nearest_box()
    {
        QFETCH(QString, from);
        QFETCH(Qt::Key, arrow);
        Page page(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        page.view->selectCard(from);
        QTest::keyClick(page.view, arrow);
        QTEST(page.view->selectedCard().id, "to");
    }

    void enter_and_double_click_go_to_the_field()
    {
        Page page(sharedAddress());
        const QSignalSpy spy(page.page(), &PlanPage::goToFieldRequested);
        page.view->selectCard(u"node:indexer1"_s);
        QTest::keyClick(page.view, Qt::Key_Return);
        page.view->selectCard({});
        QApplication::processEvents();
        const QPoint subversion = page.middleOf(u"service:svn"_s);
        QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {}, subversion);
        QApplication::processEvents(); // The panel appears, and the card moves.
        QMouseEvent secondClick(QEvent::MouseButtonDblClick, subversion, subversion, Qt::LeftButton,
                                Qt::LeftButton, {});
        QApplication::sendEvent(page.view->viewport(), &secondClick);
        page.view->selectCard(u"node:receiver2"_s); // its issue is at the field
        page.driver.click(u"topologyGoToButton"_s);
        page.view->selectCard(u"node:analyzer1"_s);
        QTest::keyClick(page.view, Qt::Key_Return);
        QStringList places;
        for (const QList<QVariant> &arguments : spy)
            places.append(arguments.first().toString());
        QCOMPARE(places.size(), 4);
        QCOMPARE(places[0], u"nodes/4"_s);
        QVERIFY2(matchesAnySettingPrefix(places[1], {u"deploymentSync"_s}), qPrintable(places[1]));
        QVERIFY2(places[2].startsWith("nodes/1/"_L1), qPrintable(places[2]));
        QCOMPARE(places[3], u"nodes/2"_s);
    }

    void escape_clears_the_selection_and_never_closes()
    {
        Page page(sharedAddress());
        page.view->selectCard(u"node:indexer1"_s);
        QTest::keyClick(page.view, Qt::Key_Escape);
        QVERIFY(page.view->selectedCard().id.isEmpty());
        QTest::keyClick(page.view, Qt::Key_Escape);
        QVERIFY(page.driver.wizard().isVisible());
    }

    void fix_resolves_the_issue_and_can_be_undone()
    {
        Page page(sharedAddress());
        page.view->selectCard(u"node:receiver2"_s);
        QVERIFY(page.driver.find(u"topologyFixButton"_s)->isVisible());
        page.driver.click(u"topologyFixButton"_s);
        QCOMPARE(page.driver.session().plan().nodes[1].port, 4001);
        QCOMPARE(page.view->selectedCard().id, u"node:receiver2"_s);
        QVERIFY(page.text(u"topologySelectionPorts"_s).startsWith("Cluster 4001."_L1));
        page.driver.session().undoStack().undo();
        QCOMPARE(page.driver.session().plan().nodes[1].port, 4000);
        QVERIFY(page.text(u"topologySelectionPorts"_s).startsWith("Cluster 4000."_L1));
    }

    void palette_change_repaints_the_whole_diagram()
    {
        Page page(sharedAddress());
        const QPalette before = QApplication::palette();
        QPalette dark(QColor(0x31363b), QColor(0x2a2e32));
        QApplication::setPalette(dark);
        QApplication::processEvents();
        const QImage picture = page.view->viewport()->grab().toImage();
        QApplication::setPalette(before);
        int bright = 0;
        for (int y = 0; y < picture.height(); ++y)
            for (int x = 0; x < picture.width(); ++x)
                bright += qGray(picture.pixel(x, y)) > 200 ? 1 : 0;
        QVERIFY2(bright < picture.width() * picture.height() / 20,
                 qPrintable(QString::number(bright)));
    }

    void every_card_is_reached_by_arrow_keys_and_scrolled_into_view_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {2, 7, 40, 200})
            QTest::addRow("%d nodes", count) << count;
    }
    void every_card_is_reached_by_arrow_keys_and_scrolled_into_view()
    {
        QFETCH(int, count);
        DiagramView view;
        view.setDiagram(layoutTopology(planOf(count), nullptr, {}));
        view.resize(780, 420);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        QStringList reached{view.cards().first().id};
        for (qsizetype i = 0; i < reached.size(); ++i) {
            for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Up, Qt::Key_Down}) {
                view.selectCard(reached[i]);
                QTest::keyClick(&view, key);
                const QString id = view.selectedCard().id;
                QVERIFY2(view.viewport()->rect().contains(view.cardRect(id)), qPrintable(id));
                if (!reached.contains(id))
                    reached.append(id);
            }
        }
        QCOMPARE(reached.size(), view.cards().size());
    }

    void screen_reader_gets_each_card_with_its_state()
    {
        Page page(sharedAddress());
        const QAccessibleInterface *list = QAccessible::queryAccessibleInterface(page.view);
        QCOMPARE(list->childCount(), 11);
        QAccessibleInterface *card = list->child(1);
        QCOMPARE(card->text(QAccessible::Name), u"receiver2, Error"_s);
        QVERIFY(card->text(QAccessible::Description).startsWith("192.0.2.205. Receiver. "_L1));
        QCOMPARE(list->childAt(card->rect().center().x(), card->rect().center().y()), card);
        card->actionInterface()->doAction(QAccessibleActionInterface::setFocusAction());
        QCOMPARE(page.view->selectedCard().id, u"node:receiver2"_s);
        QVERIFY(card->state().selected);
    }

    void removed_node_is_no_longer_selected()
    {
        Page page(sharedAddress());
        page.view->selectCard(u"node:receiver2"_s);
        page.driver.session().update(u"remove"_s, [](ClusterPlan &p) { p.nodes.removeAt(1); });
        QVERIFY(page.view->selectedCard().id.isEmpty());
        QVERIFY(!page.driver.find(u"topologySelectionPanel"_s)->isVisible());
    }

    void export_writes_the_file_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<QByteArray>("start");
        QTest::newRow("svg") << u"svg"_s << QByteArray("<?xml");
        QTest::newRow("png") << u"png"_s << QByteArray("\x89PNG");
        QTest::newRow("report-html") << u"report-html"_s << QByteArray("<!DOCTYPE html>");
    }
    void export_writes_the_file()
    {
        QFETCH(QString, suffix);
        QFETCH(QByteArray, start);
        Page page(sharedAddress());
        const QString path = page.driver.files().path(u"drawing."_s + suffix);
        page.driver.dialogs().path = path;
        page.exportAs(suffix);
        QTRY_COMPARE(page.text(u"topologyExportLabel"_s), u"Exported as drawing."_s + suffix);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().startsWith(start));
        QVERIFY(page.driver.find(u"topologyExportButton"_s)->isEnabled());
        page.driver.saveScreenshot(u"topology-exported-"_s + suffix);
    }

    void failed_export_shows_the_error()
    {
        Page page(sharedAddress());
        page.driver.dialogs().path = page.driver.files().path(u"missing/drawing.svg"_s);
        page.exportAs(u"svg"_s);
        QTRY_COMPARE(page.driver.dialogs().shownTexts.size(), 2); // where to, and the error
        QVERIFY2(page.driver.dialogs().shownTexts.last().contains("drawing.svg"_L1),
                 qPrintable(page.driver.dialogs().shownTexts.last()));
        QVERIFY(page.text(u"topologyExportLabel"_s).isEmpty());
        QVERIFY(page.driver.find(u"topologyExportButton"_s)->isEnabled());
    }
};

} // namespace das

QTEST_MAIN(das::TestTopologyPage)

#include "tst_topologypage.moc"
