#include "support/drawnplans.h"
#include "support/wizarddriver.h"

#include "frame/page/planpage.h"
#include "setup/diagram/diagramview.h"
#include "setup/nodes/nodetablemodel.h"
#include "support/testmain.h"

#include <QAccessible>
#include <QApplication>
#include <QImage>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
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

/// Shows the Review page with the cluster diagram of a given plan.
struct ReviewPageFixture {
    explicit ReviewPageFixture(const ClusterPlan &plan) : driver(plan)
    {
        driver.session().visitedSteps().add(u"review"_s);
        driver.wizard().resize(1366, 768);
        driver.wizard().goToStep(u"review"_s);
        driver.showTab(ReviewTab::Drawing);
        view = driver.find<DiagramView>(u"topologyView"_s);
        QApplication::processEvents();
    }

    PlanPage *page() { return driver.wizard().page(u"review"_s); }
    QPoint cardCenter(const QString &cardId) const { return view->cardRect(cardId).center(); }
    void click(QPoint position) const
    {
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, position);
        QApplication::processEvents();
    }
    /// Returns the size of the drawing's text in pixels.
    int textSize() const
    {
        constexpr qreal kLength = 1000;
        return qRound(kDiagramFontSize * view->mapToViewport({0, 0, kLength, 1}).width() / kLength);
    }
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
    void click_selects_a_card_and_moves_nothing()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        const QRect place = fixture.view->cardRect(u"node:receiver2"_s);
        for (const DiagramBox &card : QList(fixture.view->cards())) {
            fixture.click(fixture.cardCenter(card.id));
            QCOMPARE(fixture.view->selectedCard().id, card.id);
            QCOMPARE(fixture.view->cardRect(u"node:receiver2"_s), place);
        }
        fixture.driver.saveScreenshot(u"topology"_s);
        fixture.click({1, 1});
        QCOMPARE(fixture.view->selectedCard().id, QString());
    }

    void card_names_its_most_severe_issue()
    {
        ReviewPageFixture fixture(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const auto issue = [](Severity severity, const QString &message) {
            return Issue{u"import.test"_s, severity, u"nodes/1/port"_s, message};
        };
        fixture.driver.session().issues().setOfImport(
            {issue(Severity::Warning, u"A warning"_s), issue(Severity::Error, u"An error"_s)});
        QVERIFY(fixture.view->card(u"node:receiver2"_s).toolTip().endsWith("\nAn error"_L1));
    }

    void click_on_a_marked_value_leads_to_its_field()
    {
        const ClusterPlan plan = test::planWithAllMistakes(40);
        ReviewPageFixture fixture(plan);
        fixture.driver.saveScreenshot(u"topology-mistakes-40"_s);
        const QSignalSpy spy(fixture.page(), &PlanPage::goToFieldRequested);
        for (const Deviation &deviation : findDeviations(plan)) {
            QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
            fixture.driver.showTab(ReviewTab::Drawing);
            QApplication::processEvents();
            const QList<DiagramBox> boxes = fixture.view->diagram().boxes;
            const auto mark = std::ranges::find(boxes, deviation.where, &DiagramBox::where);
            fixture.click(fixture.view->mapToViewport(mark->rect).center());
            QCOMPARE(spy.last().first().toString(), deviation.where);
            QCOMPARE(fixture.driver.step(), u"nodes"_s);
        }
    }

    void click_unfolds_a_range_and_a_button_folds_it_again()
    {
        ReviewPageFixture fixture(test::ordinaryPlan(40));
        const qsizetype foldedCount = fixture.view->cards().size();
        auto *foldButton = fixture.view->findChild<QToolButton *>(u"foldButton"_s);
        QVERIFY(!foldButton->isVisible());
        fixture.click(fixture.cardCenter(u"range:node:indexer1"_s));
        QCOMPARE(fixture.view->cards().size(), foldedCount + 17);
        QCOMPARE(fixture.view->card(u"node:indexer18"_s).details.first(), u"10.0.2.138"_s);
        QCOMPARE(fixture.driver.step(), u"review"_s);
        fixture.driver.saveScreenshot(u"topology-unfolded"_s);
        QTest::mouseClick(foldButton, Qt::LeftButton);
        QCOMPARE(fixture.view->cards().size(), foldedCount);
        fixture.view->selectCard(u"range:node:analyzer1"_s);
        QTest::keyClick(fixture.view, Qt::Key_Return);
        QCOMPARE(fixture.view->selectedCard().id, u"node:analyzer1"_s);
    }

    void selected_node_keeps_its_card_when_its_fault_is_gone()
    {
        const ClusterPlan plan = test::ordinaryPlan(12);
        DiagramView view;
        view.setCluster(plan, nullptr, {.elements = {{u"node:indexer2"_s, {State::Error}}}});
        view.selectCard(u"node:indexer2"_s);
        view.setCluster(plan, nullptr, {});
        QCOMPARE(view.selectedCard().label, u"indexer2"_s);
    }

    void text_is_never_smaller_than_that_of_the_window()
    {
        ReviewPageFixture fixture(test::planWithAllMistakes(12));
        fixture.driver.wizard().resize(1024, 700);
        QApplication::processEvents();
        const int normalSize = QFontInfo(fixture.view->font()).pixelSize();
        QCOMPARE(fixture.textSize(), normalSize);
        QCOMPARE_GT(fixture.view->horizontalScrollBar()->maximum(), 0);
        QTest::keyClick(fixture.view, Qt::Key_Plus);
        QCOMPARE_GT(fixture.textSize(), normalSize);
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(fixture.view, Qt::Key_Minus);
        QCOMPARE(fixture.textSize(), normalSize);
    }

    void text_is_not_enlarged_where_there_is_room()
    {
        ReviewPageFixture fixture(test::ordinaryPlan(2));
        fixture.driver.wizard().resize(1920, 1080);
        QApplication::processEvents();
        QCOMPARE(fixture.textSize(), QFontInfo(fixture.view->font()).pixelSize());
    }

    void table_of_nodes_marks_the_cell_in_which_a_mistake_is_typed()
    {
        test::WizardDriver driver(test::ordinaryPlan(7));
        QVERIFY(driver.wizard().goToStep(u"nodes"_s));
        auto *model = driver.wizard().findChild<NodeTableModel *>();
        const QModelIndex cell = model->cell(5, NodeColumn::Address);
        QVERIFY(model->setData(cell, u"10.0.20.106"_s));
        QVERIFY(cell.data(NodeTableModel::IsUnusualRole).toBool());
        QVERIFY(!cell.siblingAtRow(4).data(NodeTableModel::IsUnusualRole).toBool());
        QVERIFY(cell.data(Qt::ToolTipRole).toString().contains("is in another network"_L1));
        driver.saveScreenshot(u"nodes-marked"_s);
        QVERIFY(model->setData(cell, u"10.0.2.106"_s));
        QVERIFY(!cell.data(NodeTableModel::IsUnusualRole).toBool());
    }

    void drawing_can_fill_the_window_and_follows_the_plan_there()
    {
        ReviewPageFixture fixture(test::ordinaryPlan(7));
        QTest::keyClick(fixture.view, Qt::Key_F11);
        const QPointer large = fixture.view->findChild<DiagramView *>(u"largeDiagramView"_s);
        QVERIFY(QTest::qWaitForWindowExposed(large));
        QCOMPARE(large->window()->size(), fixture.driver.wizard().size());
        fixture.driver.session().update(u"port"_s,
                                        [](ClusterPlan &plan) { plan.nodes[4].port = 4100; });
        QVERIFY(large->card(u"node:indexer1"_s).details.contains("Cluster port 4100"_L1));
        QTest::keyClick(large, Qt::Key_Escape);
        QTRY_VERIFY(large.isNull());
        QCOMPARE(fixture.driver.step(), u"review"_s);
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
        addCase("along the flow", "node:receiver2", Qt::Key_Right, "service:zookeeper");
        addCase("the group above", "service:zookeeper", Qt::Key_Up, "node:analyzer1");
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
        QMouseEvent secondClick(QEvent::MouseButtonDblClick, subversionCardCenter,
                                subversionCardCenter, Qt::LeftButton, Qt::LeftButton, {});
        QApplication::sendEvent(fixture.view->viewport(), &secondClick);
        // The node receiver2 has an error, so its card leads to the field that causes that.
        fixture.view->selectCard(u"node:receiver2"_s);
        QTest::keyClick(fixture.view, Qt::Key_Return);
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
        view.setCluster(test::planWithAllMistakes(count), nullptr, {});
        for (const DiagramBox &card : QList(view.cards())) {
            view.selectCard(card.id);
            view.activateSelectedCard();
        }
        QCOMPARE_GT(view.cards().size(), count);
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
        QCOMPARE(accessibleView->childCount(), 12);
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

    void screen_reader_gets_every_text_of_the_drawing_and_every_question()
    {
        const ClusterPlan plan = test::planWithAllMistakes(40);
        ReviewPageFixture fixture(plan);
        const QAccessibleInterface *view = QAccessible::queryAccessibleInterface(fixture.view);
        QString spoken = view->text(QAccessible::Description);
        for (int i = 0; i < view->childCount(); ++i)
            spoken += view->child(i)->text(QAccessible::Name) +
                      view->child(i)->text(QAccessible::Description);
        const QList<DiagramText> texts = fixture.view->diagram().texts;
        for (const DiagramText &text : texts) {
            for (const TextRun &run : text.runs)
                QVERIFY2(spoken.contains(run.text.trimmed()), qPrintable(run.text));
        }
        for (const Deviation &deviation : findDeviations(plan))
            QVERIFY2(spoken.contains(deviation.summary), qPrintable(deviation.summary));
    }

    void removed_node_is_no_longer_selected()
    {
        ReviewPageFixture fixture(planWithSharedAddress());
        fixture.view->selectCard(u"node:receiver2"_s);
        fixture.driver.session().update(
            u"remove"_s, [](ClusterPlan &editedPlan) { editedPlan.nodes.removeAt(1); });
        QVERIFY(fixture.view->selectedCard().id.isEmpty());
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
