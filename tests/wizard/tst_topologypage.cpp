#include "drawing/topologylayout.h"
#include "plan/sampleplan.h"
#include "support/wizarddriver.h"

#include "diagram/diagramview.h"
#include "page/planpage.h"
#include "support/testmain.h"
#include "widgets/elidedlabel.h"

#include <QAccessible>
#include <QApplication>
#include <QImage>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>

using namespace Qt::StringLiterals;

namespace das::tst_topologypage {

namespace {

/// Returns the sample plan in which receiver2 has the same address as receiver1.
ClusterPlan planWithSharedAddress()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    plan.nodes[1].ip = plan.nodes[0].ip;
    return plan;
}

ClusterPlan planWithNodeCount(int count)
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
    plan.deploymentSync.autoCommitNodeId = u"node1"_s;
    return plan;
}

/// Shows the Review page with the cluster diagram of a given plan.
struct ReviewPageFixture {
    explicit ReviewPageFixture(const ClusterPlan &plan) : driver(plan)
    {
        driver.session().markStepVisited(u"review"_s);
        driver.wizard().resize(1180, 800);
        driver.wizard().goToStep(u"review"_s);
        view = driver.find<DiagramView>(u"topologyView"_s);
        QApplication::processEvents();
    }

    PlanPage *page() { return driver.wizard().page(u"review"_s); }
    QPoint cardCenter(const QString &cardId) const { return view->cardRect(cardId).center(); }
    QString labelText(const QString &name) { return driver.find<ElidedLabel>(name)->text(); }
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
        ReviewPageFixture fixture(planWithSharedAddress());
        QTest::mouseClick(fixture.view->viewport(), Qt::LeftButton, {},
                          fixture.cardCenter(u"node:receiver2"_s));
        QCOMPARE(fixture.view->selectedCard().id, u"node:receiver2"_s);
        QCOMPARE(fixture.labelText(u"topologySelectionName"_s), u"receiver2   192.0.2.205"_s);
        QVERIFY(
            fixture.labelText(u"topologySelectionFinding"_s).contains("Nodes on 192.0.2.205"_L1));
        QVERIFY(fixture.labelText(u"topologySelectionPorts"_s)
                    .startsWith("Cluster 4000. HTTPS 9443, HTTP 9763. Thrift 7611, 7711. "_L1));
        QApplication::processEvents();
        fixture.driver.saveScreenshot(u"topology"_s);

        fixture.view->selectCard(u"service:mysql"_s);
        QCOMPARE(fixture.labelText(u"topologySelectionPorts"_s),
                 u"JDBC 3306, used by all nodes."_s);
        QTest::mouseClick(fixture.view->viewport(), Qt::LeftButton, {}, QPoint(4, 4));
        QCOMPARE(fixture.view->selectedCard().id, QString());
    }

    void details_panel_shows_the_most_severe_issue_of_the_card()
    {
        ReviewPageFixture fixture(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const auto issue = [](Severity severity, const QString &message) {
            return Issue{u"import.test"_s, severity, u"nodes/1/port"_s, message};
        };
        fixture.driver.session().setImportIssues(
            {issue(Severity::Warning, u"A warning"_s), issue(Severity::Error, u"An error"_s)});
        fixture.view->selectCard(u"node:receiver2"_s);
        QCOMPARE(fixture.labelText(u"topologySelectionFinding"_s), u"An error"_s);
    }

    void details_panel_appears_on_selection_and_has_a_constant_height()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        QVERIFY(!fixture.driver.find(u"topologySelectionPanel"_s)->isVisible());
        fixture.view->selectCard(u"service:svn"_s);
        QVERIFY(fixture.driver.find(u"topologySelectionPanel"_s)->isVisible());
        QApplication::processEvents();
        const int height = fixture.driver.find(u"topologySelectionPanel"_s)->height();
        for (const QString &cardId :
             {u"node:receiver2"_s, u"node:analyzer1"_s, u"service:hbase"_s}) {
            fixture.view->selectCard(cardId);
            QApplication::processEvents();
            QCOMPARE(fixture.driver.find(u"topologySelectionPanel"_s)->height(), height);
        }
    }

    void arrow_keys_select_the_nearest_card_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<Qt::Key>("arrow");
        QTest::addColumn<QString>("to");
        const auto addCase = [](const char *name, const char *from, Qt::Key arrow, const char *to) {
            QTest::newRow(name) << QString::fromLatin1(from) << arrow << QString::fromLatin1(to);
        };
        addCase("the first where none is selected", "", Qt::Key_Down, "node:receiver1");
        addCase("its neighbour", "node:receiver1", Qt::Key_Down, "node:receiver2");
        addCase("along the flow", "node:receiver2", Qt::Key_Right, "service:hbase");
        addCase("the group above", "service:hbase", Qt::Key_Up, "node:analyzer1");
        addCase("the shared services", "node:indexer1", Qt::Key_Down, "service:mysql");
        addCase("nowhere at the edge", "node:receiver1", Qt::Key_Left, "node:receiver1");
    }
    void arrow_keys_select_the_nearest_card()
    {
        QFETCH(QString, from);
        QFETCH(Qt::Key, arrow);
        ReviewPageFixture fixture(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        fixture.view->selectCard(from);
        QTest::keyClick(fixture.view, arrow);
        QTEST(fixture.view->selectedCard().id, "to");
    }

    void enter_or_double_click_on_a_card_opens_its_setting()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        const QSignalSpy goToFieldSpy(fixture.page(), &PlanPage::goToFieldRequested);
        fixture.view->selectCard(u"node:indexer1"_s);
        QTest::keyClick(fixture.view, Qt::Key_Return);
        fixture.view->selectCard({});
        QApplication::processEvents();
        const QPoint subversionCardCenter = fixture.cardCenter(u"service:svn"_s);
        QTest::mouseClick(fixture.view->viewport(), Qt::LeftButton, {}, subversionCardCenter);
        // Let the details panel appear, which moves the clicked card in the diagram.
        QApplication::processEvents();
        QMouseEvent secondClick(QEvent::MouseButtonDblClick, subversionCardCenter,
                                subversionCardCenter, Qt::LeftButton, Qt::LeftButton, {});
        QApplication::sendEvent(fixture.view->viewport(), &secondClick);
        // Select the node receiver2, which has a validation issue. The "Go to" button must request
        // the input field that causes the issue.
        fixture.view->selectCard(u"node:receiver2"_s);
        fixture.driver.click(u"topologyGoToButton"_s);
        fixture.view->selectCard(u"node:analyzer1"_s);
        QTest::keyClick(fixture.view, Qt::Key_Return);
        QStringList requestedSettingPaths;
        for (const QList<QVariant> &arguments : goToFieldSpy)
            requestedSettingPaths.append(arguments.first().toString());
        QCOMPARE(requestedSettingPaths.size(), 4);
        QCOMPARE(requestedSettingPaths[0], u"nodes/4"_s);
        QVERIFY2(matchesAnySettingPrefix(requestedSettingPaths[1], {u"deploymentSync"_s}),
                 qPrintable(requestedSettingPaths[1]));
        QVERIFY2(requestedSettingPaths[2].startsWith("nodes/1/"_L1),
                 qPrintable(requestedSettingPaths[2]));
        QCOMPARE(requestedSettingPaths[3], u"nodes/2"_s);
    }

    void escape_clears_the_selection_and_keeps_the_window_open()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        fixture.view->selectCard(u"node:indexer1"_s);
        QTest::keyClick(fixture.view, Qt::Key_Escape);
        QVERIFY(fixture.view->selectedCard().id.isEmpty());
        QTest::keyClick(fixture.view, Qt::Key_Escape);
        QVERIFY(fixture.driver.wizard().isVisible());
    }

    void fix_resolves_the_issue_and_can_be_undone()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        fixture.view->selectCard(u"node:receiver2"_s);
        QVERIFY(fixture.driver.find(u"topologyFixButton"_s)->isVisible());
        fixture.driver.click(u"topologyFixButton"_s);
        QCOMPARE(fixture.driver.session().plan().nodes[1].port, 4001);
        QCOMPARE(fixture.view->selectedCard().id, u"node:receiver2"_s);
        QVERIFY(fixture.labelText(u"topologySelectionPorts"_s).startsWith("Cluster 4001."_L1));
        fixture.driver.session().undoStack().undo();
        QCOMPARE(fixture.driver.session().plan().nodes[1].port, 4000);
        QVERIFY(fixture.labelText(u"topologySelectionPorts"_s).startsWith("Cluster 4000."_L1));
    }

    void palette_change_repaints_the_whole_diagram()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        const QPalette originalPalette = QApplication::palette();
        QPalette dark(QColor(0x31363b), QColor(0x2a2e32));
        QApplication::setPalette(dark);
        QApplication::processEvents();
        const QImage picture = fixture.view->viewport()->grab().toImage();
        QApplication::setPalette(originalPalette);
        int brightPixelCount = 0;
        for (int y = 0; y < picture.height(); ++y)
            for (int x = 0; x < picture.width(); ++x)
                brightPixelCount += qGray(picture.pixel(x, y)) > 200 ? 1 : 0;
        QVERIFY2(brightPixelCount < picture.width() * picture.height() / 20,
                 qPrintable(QString::number(brightPixelCount)));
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
        view.setDiagram(layoutTopology(planWithNodeCount(count), nullptr, {}));
        view.resize(780, 420);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        QStringList reachedCardIds{view.cards().first().id};
        for (qsizetype i = 0; i < reachedCardIds.size(); ++i) {
            for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Up, Qt::Key_Down}) {
                view.selectCard(reachedCardIds[i]);
                QTest::keyClick(&view, key);
                const QString id = view.selectedCard().id;
                QVERIFY2(view.viewport()->rect().contains(view.cardRect(id)), qPrintable(id));
                if (!reachedCardIds.contains(id))
                    reachedCardIds.append(id);
            }
        }
        QCOMPARE(reachedCardIds.size(), view.cards().size());
    }

    void screen_reader_gets_each_card_with_its_state()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        const QAccessibleInterface *accessibleView =
            QAccessible::queryAccessibleInterface(fixture.view);
        QCOMPARE(accessibleView->childCount(), 11);
        QAccessibleInterface *card = accessibleView->child(1);
        QCOMPARE(card->text(QAccessible::Name), u"receiver2, Error"_s);
        QVERIFY(card->text(QAccessible::Description).startsWith("192.0.2.205. Receiver. "_L1));
        QCOMPARE(accessibleView->childAt(card->rect().center().x(), card->rect().center().y()),
                 card);
        card->actionInterface()->doAction(QAccessibleActionInterface::setFocusAction());
        QCOMPARE(fixture.view->selectedCard().id, u"node:receiver2"_s);
        QVERIFY(card->state().selected);
        QCOMPARE(card->role(), QAccessible::ListItem);
        QCOMPARE(card->parent(), accessibleView);
        QCOMPARE(accessibleView->indexOfChild(card), 1);
    }

    void removed_node_is_no_longer_selected()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        fixture.view->selectCard(u"node:receiver2"_s);
        fixture.driver.session().update(
            u"remove"_s, [](ClusterPlan &editedPlan) { editedPlan.nodes.removeAt(1); });
        QVERIFY(fixture.view->selectedCard().id.isEmpty());
        QVERIFY(!fixture.driver.find(u"topologySelectionPanel"_s)->isVisible());
    }

    void export_writes_the_file_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<QByteArray>("start");
        QTest::newRow("svg") << u"svg"_s << QByteArray("<?xml");
        QTest::newRow("png") << u"png"_s << QByteArray("\x89PNG");
    }
    void export_writes_the_file()
    {
        QFETCH(QString, suffix);
        QFETCH(QByteArray, start);
        ReviewPageFixture fixture(planWithSharedAddress());
        const QString path = fixture.driver.files().path(u"drawing."_s + suffix);
        fixture.driver.dialogs().path = path;
        fixture.exportAs(suffix);
        QTRY_COMPARE(QToolTip::text(), u"Exported as drawing."_s + suffix);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().startsWith(start));
        QVERIFY(fixture.driver.find(u"topologyExportButton"_s)->isEnabled());
        fixture.driver.saveScreenshot(u"topology-exported-"_s + suffix);
    }

    void failed_export_shows_the_error()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        fixture.driver.dialogs().path = fixture.driver.files().path(u"missing/drawing.svg"_s);
        fixture.exportAs(u"svg"_s);
        // Two dialogs must have been shown: the file chooser, and then the export's error message.
        QTRY_COMPARE(fixture.driver.dialogs().shownDialogTexts.size(), 2);
        QVERIFY2(fixture.driver.dialogs().shownDialogTexts.last().contains("drawing.svg"_L1),
                 qPrintable(fixture.driver.dialogs().shownDialogTexts.last()));
        QVERIFY(fixture.driver.find(u"topologyExportButton"_s)->isEnabled());
    }
};

const test::Registration<TestTopologyPage, QApplication> registration;

} // namespace das::tst_topologypage

#include "tst_topologypage.moc"
