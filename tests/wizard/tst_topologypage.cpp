#include "plan/sampleplan.h"
#include "support/wizarddriver.h"
#include "topology/topologytable.h"

#include "diagram/diagramscene.h"
#include "diagram/diagramtoolbar.h"
#include "diagram/diagramview.h"
#include "diagram/topologytableview.h"
#include "page/planpage.h"
#include "widgets/elidedlabel.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QImage>
#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabBar>
#include <QTest>
#include <QToolButton>
#include <QWheelEvent>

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
        driver.session().markVisited(u"topology"_s);
        driver.wizard().resize(1180, 800);
        driver.wizard().goToStep(u"topology"_s);
        view = driver.find<DiagramView>(u"topologyView"_s);
        table = driver.find<TopologyTableView>(u"topologyTable"_s);
        QApplication::processEvents();
    }

    DiagramScene &boxes() const { return view->boxes(); }
    PlanPage *page() { return driver.wizard().page(u"topology"_s); }
    QPoint middleOf(const QString &box) const
    {
        return view->mapFromScene(boxes().boxRect(box).center());
    }
    QString text(const QString &name) { return driver.find<ElidedLabel>(name)->text(); }
    QString zoomText() { return driver.find<QToolButton>(u"zoomButton"_s)->text(); }
    void showTable() { driver.find<QTabBar>(u"topologyTabs"_s)->setCurrentIndex(1); }
    void exportAs(const QString &suffix)
    {
        driver.wizard()
            .findChild<QMenu *>(u"topologyExportMenu"_s)
            ->findChild<QAction *>(suffix)
            ->trigger();
    }
    void wheel(int notches, Qt::KeyboardModifiers modifiers, QPoint at) const
    {
        QWheelEvent event(QPointF(at), view->viewport()->mapToGlobal(QPointF(at)), {},
                          {0, notches * 120}, Qt::NoButton, modifiers, Qt::NoScrollPhase, false);
        QApplication::sendEvent(view->viewport(), &event);
    }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
    TopologyTableView *table = nullptr;
};

} // namespace

class TestTopologyPage : public QObject {
    Q_OBJECT

private slots:
    void status_counts_nodes_and_services()
    {
        Page page(sharedAddress());
        QCOMPARE(page.page()->status().summary, u"7 nodes, 4 services"_s);
    }

    void click_selects_in_diagram_table_and_panel()
    {
        Page page(sharedAddress());
        QCOMPARE(page.text(u"topologySelectionName"_s), u"Nothing selected"_s);
        QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {},
                          page.middleOf(u"node:receiver2"_s));
        QCOMPARE(page.boxes().selectedBox(), u"node:receiver2"_s);
        QCOMPARE(page.table->selectedBox(), u"node:receiver2"_s);
        QCOMPARE(page.text(u"topologySelectionName"_s), u"receiver2   192.0.2.205"_s);
        QVERIFY(page.text(u"topologySelectionFinding"_s).contains("192.0.2.205:4000"_L1));
        QVERIFY(page.text(u"topologySelectionPorts"_s)
                    .startsWith("Cluster 4000. HTTPS 9443, HTTP 9763. Thrift 7611, 7711. "_L1));
        QApplication::processEvents();
        page.driver.saveScreenshot(u"topology"_s);

        page.showTable();
        QTest::qWait(0);
        page.table->selectBox(u"service:mysql"_s);
        QCOMPARE(page.boxes().selectedBox(), u"service:mysql"_s);
        QCOMPARE(page.text(u"topologySelectionPorts"_s),
                 u"JDBC 3306, used by all nodes. 11 databases."_s);
        page.table->selectBox(u"node:analyzer2"_s);
        QVERIFY(!page.driver.find(u"topologySelectionFinding"_s)->isVisible());
        page.driver.saveScreenshot(u"topology-table"_s);
    }

    void long_status_text_does_not_shrink_the_tabs()
    {
        Page page(sharedAddress());
        page.driver.wizard().resize(1024, 700);
        const auto *tabs = page.driver.find<QTabBar>(u"topologyTabs"_s);
        static_cast<DiagramToolBar *>(tabs->parentWidget())
            ->showTests(false, true, u"Tested at 14:02. "_s.repeated(30));
        QApplication::processEvents();
        QCOMPARE_GE(tabs->width(), tabs->sizeHint().width());
    }

    void ctrl_click_selects_one_box_only()
    {
        Page page(sharedAddress());
        for (const QString &box : {u"node:receiver1"_s, u"node:indexer2"_s})
            QTest::mouseClick(page.view->viewport(), Qt::LeftButton, Qt::ControlModifier,
                              page.middleOf(box));
        QCOMPARE(page.boxes().selectedBox(), u"node:indexer2"_s);
    }

    void click_at_the_edge_of_a_tile_selects_that_tile()
    {
        Page page(planOf(200));
        const QRectF tile = page.boxes().boxRect(u"node:node8"_s);
        for (const QPointF at :
             {tile.topLeft() + QPointF(2, 2), tile.bottomRight() - QPointF(2, 2)}) {
            page.boxes().selectBox({});
            QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {},
                              page.view->mapFromScene(at));
            QCOMPARE(page.boxes().selectedBox(), u"node:node8"_s);
        }
    }

    void click_beside_the_boxes_clears_the_selection_data()
    {
        QTest::addColumn<qreal>("zoom");
        QTest::newRow("in fit") << 0.0;
        QTest::newRow("zoomed") << 0.6;
    }
    void click_beside_the_boxes_clears_the_selection()
    {
        QFETCH(qreal, zoom);
        Page page(sharedAddress());
        if (zoom > 0)
            page.view->setZoom(zoom);
        page.boxes().selectBox(u"node:receiver1"_s);
        QTest::mouseClick(page.view->viewport(), Qt::LeftButton, {}, QPoint(4, 4));
        QCOMPARE(page.boxes().selectedBox(), QString());
        QCOMPARE(page.table->selectedBox(), QString());
    }

    void drag_beside_the_boxes_pans()
    {
        Page page(sharedAddress());
        page.view->setZoom(3);
        QApplication::processEvents();
        const QPointF before = page.view->mapToScene(QPoint(0, 0));
        const QRectF box = page.boxes().boxRect(u"node:analyzer2"_s);
        const QPoint from = page.view->mapFromScene(box.bottomRight()) + QPoint(8, 8);
        QWidget *viewport = page.view->viewport();
        QVERIFY(viewport->rect().contains(from));
        QTest::mousePress(viewport, Qt::LeftButton, {}, from);
        QMouseEvent move(QEvent::MouseMove, QPointF(from - QPoint(90, 60)),
                         viewport->mapToGlobal(QPointF(from - QPoint(90, 60))), Qt::NoButton,
                         Qt::LeftButton, {});
        QApplication::sendEvent(viewport, &move);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, from - QPoint(90, 60));
        const QPointF way =
            (page.view->mapToScene(QPoint(0, 0)) - before) * page.view->transform().m11();
        QCOMPARE(way.toPoint(), QPoint(90, 60));
    }

    void panel_keeps_its_height()
    {
        Page page(sharedAddress());
        const int height = page.driver.find(u"topologySelectionPanel"_s)->height();
        for (const QString &box : {u"node:receiver2"_s, u"node:analyzer1"_s, u"service:hbase"_s}) {
            page.boxes().selectBox(box);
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
        row("its neighbour", "node:receiver1", Qt::Key_Right, "node:receiver2");
        row("the lane below", "node:receiver2", Qt::Key_Down, "node:analyzer2");
        row("the lane above", "node:dashboard", Qt::Key_Up, "node:indexer1");
        row("out of the cluster", "node:receiver2", Qt::Key_Right, "service:mysql");
        row("back into it", "service:svn", Qt::Key_Left, "node:dashboard");
        row("nowhere at the edge", "node:receiver1", Qt::Key_Left, "node:receiver1");
    }
    void arrows_go_to_the_nearest_box()
    {
        QFETCH(QString, from);
        QFETCH(Qt::Key, arrow);
        Page page(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        page.boxes().selectBox(from);
        QTest::keyClick(page.view, arrow);
        QTEST(page.boxes().selectedBox(), "to");
    }

    void enter_and_double_click_go_to_the_field()
    {
        Page page(sharedAddress());
        const QSignalSpy spy(page.page(), &PlanPage::goToFieldRequested);
        page.boxes().selectBox(u"node:indexer1"_s);
        QTest::keyClick(page.view, Qt::Key_Return);
        QTest::mouseDClick(page.view->viewport(), Qt::LeftButton, {},
                           page.middleOf(u"service:svn"_s));
        page.boxes().selectBox(u"node:receiver2"_s); // its issue is at the field
        page.driver.click(u"topologyGoToButton"_s);
        page.showTable();
        page.table->selectBox(u"node:analyzer1"_s);
        QTest::keyClick(page.table, Qt::Key_Return);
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
        page.boxes().selectBox(u"node:indexer1"_s);
        QTest::keyClick(page.view, Qt::Key_Escape);
        QVERIFY(page.boxes().selectedBox().isEmpty());
        QVERIFY(page.table->selectedBox().isEmpty());
        QTest::keyClick(page.view, Qt::Key_Escape);
        QVERIFY(page.driver.wizard().isVisible());
    }

    void fix_resolves_the_issue_and_can_be_undone()
    {
        Page page(sharedAddress());
        page.boxes().selectBox(u"node:receiver2"_s);
        QVERIFY(page.driver.find(u"topologyFixButton"_s)->isVisible());
        page.driver.click(u"topologyFixButton"_s);
        QCOMPARE(page.driver.session().plan().nodes[1].port, 4001);
        QCOMPARE(page.boxes().selectedBox(), u"node:receiver2"_s);
        QVERIFY(page.text(u"topologySelectionPorts"_s).startsWith("Cluster 4001."_L1));
        page.driver.session().undoStack().undo();
        QCOMPARE(page.driver.session().plan().nodes[1].port, 4000);
        QVERIFY(page.text(u"topologySelectionPorts"_s).startsWith("Cluster 4000."_L1));
    }

    void fit_follows_the_window_until_the_user_zooms()
    {
        Page page(sharedAddress());
        QCOMPARE(page.zoomText(), u"Fit"_s);
        const qreal before = page.view->zoom();
        page.driver.wizard().resize(1024, 700);
        QApplication::processEvents();
        QVERIFY(page.view->zoom() < before);
        page.driver.saveScreenshot(u"topology-1024x700"_s);
        const QPointF middle = page.view->sceneRect().center();
        page.driver.click(u"zoomInButton"_s);
        QVERIFY(!page.view->isFit());
        const QPointF shown = page.view->mapToScene(page.view->viewport()->rect().center());
        QVERIFY(QLineF(shown, middle).length() < 4); // no jump
        const qreal chosen = page.view->zoom();
        page.driver.wizard().resize(1180, 800);
        QApplication::processEvents();
        QCOMPARE(page.view->zoom(), chosen);
        QCOMPARE(page.zoomText(), u"%1 %"_s.arg(qRound(chosen * 100)));
        QTest::keyClick(page.view, Qt::Key_F);
        QCOMPARE(page.view->zoom(), before);
    }

    void zoom_stays_between_25_and_400_percent()
    {
        Page page(sharedAddress());
        for (int i = 0; i < 20; ++i)
            QTest::keyClick(page.view, Qt::Key_Plus, Qt::ControlModifier);
        QCOMPARE(page.view->zoom(), 4.0);
        for (int i = 0; i < 30; ++i)
            QTest::keyClick(page.view, Qt::Key_Minus, Qt::ControlModifier);
        QCOMPARE(page.view->zoom(), 0.25);
    }

    void wheel_with_control_zooms_at_the_pointer()
    {
        Page page(sharedAddress());
        page.view->setZoom(2);
        QApplication::processEvents();
        const QPoint at = page.view->viewport()->rect().center() + QPoint(60, -40);
        QTest::mouseMove(page.view->viewport(), at);
        const QPointF under = page.view->mapToScene(at);
        page.wheel(1, Qt::ControlModifier, at);
        QVERIFY(page.view->zoom() > 2);
        QVERIFY(QLineF(page.view->mapToScene(at), under).length() < 2);
        const qreal zoom = page.view->zoom();
        page.wheel(-1, Qt::NoModifier, at);
        QCOMPARE(page.view->zoom(), zoom);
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

    void table_lists_the_same_boxes_as_the_diagram_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {0, 1, 7, 40, 200})
            QTest::addRow("%d nodes", count) << count;
    }
    void table_lists_the_same_boxes_as_the_diagram()
    {
        QFETCH(int, count);
        Page page(planOf(count));
        QStringList drawn;
        for (const DiagramBox &box : page.boxes().boxes())
            drawn.append(box.toolTip.section(u'\n', 0, 0));
        QStringList rows;
        const QAbstractItemModel *model = page.table->model();
        for (int i = 0; i < model->rowCount(); ++i) {
            const QModelIndex group = model->index(i, 0);
            for (int j = 0; j < model->rowCount(group); ++j)
                rows.append(model->index(j, 0, group).data().toString());
        }
        drawn.sort();
        rows.sort();
        QCOMPARE(rows, drawn);
        QVERIFY(rows.size() > count);
    }

    void table_model_is_consistent()
    {
        TopologyTableView table;
        const QAbstractItemModelTester tester(table.model());
        const ClusterPlan plan = sharedAddress();
        const auto rows = [](const ClusterPlan &p) {
            return topologyTable(p, nullptr, topologyState(p, {}));
        };
        table.setRows(rows(plan));
        table.selectBox(u"node:receiver2"_s);
        const QPersistentModelIndex kept = table.currentIndex();
        ClusterPlan changed = plan;
        changed.nodes[1].ip = u"192.0.2.99"_s;
        table.setRows(rows(changed));
        QVERIFY(kept.isValid());
        QCOMPARE(kept.sibling(kept.row(), TopologyTableView::Address).data().toString(),
                 u"192.0.2.99"_s);
        changed.nodes.removeFirst();
        table.setRows(rows(changed));
        table.selectBox(u"node:receiver1"_s);
        QVERIFY(table.selectedBox().isEmpty());
        table.setRows({});
        QCOMPARE(table.model()->rowCount(), 0);
    }

    void removed_node_is_no_longer_selected()
    {
        Page page(sharedAddress());
        page.boxes().selectBox(u"node:receiver2"_s);
        page.driver.session().update(u"remove"_s, [](ClusterPlan &p) { p.nodes.removeAt(1); });
        QVERIFY(page.boxes().selectedBox().isEmpty());
        QCOMPARE(page.text(u"topologySelectionName"_s), u"Nothing selected"_s);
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
