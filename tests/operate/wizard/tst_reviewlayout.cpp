#include "base/pack/keystoreinspection.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/checklist.h"
#include "frame/widgets/pagebody.h"
#include "frame/window/wizardgeometry.h"
#include "setup/deploy/readinesspanel.h"
#include "setup/diagram/diagramview.h"
#include "setup/nodes/nodetable.h"
#include "support/clirun.h"
#include "support/drawnplans.h"
#include "support/resultmacros.h"
#include "support/scriptedprobes.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/windowtexts.h"

#include <QAccessible>
#include <QApplication>
#include <QBoxLayout>
#include <QFontInfo>
#include <QLabel>
#include <QRadioButton>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QScrollBar>
#include <QSignalSpy>

using namespace Qt::StringLiterals;

namespace das::tst_reviewlayout {

namespace {

QList<ProbeTask> passingConnectionTests(const ProbeInput & /*input*/)
{
    constexpr auto Passed = State::Passed;
    return {test::fakeConnectionTest(
                ServiceId::Databases, u"192.0.2.53:3306"_s, u"connections/main/host"_s,
                {{CheckId::SignIn, Passed, u"das"_s}, {CheckId::Databases, Passed, {}}}),
            test::fakeConnectionTest(ServiceId::ZooKeeper, u"hbase1.example.com:2181"_s,
                                     u"eventStore/zookeeperQuorum"_s,
                                     {{CheckId::Server, Passed, {}}}),
            test::fakeConnectionTest(ServiceId::HBase, u"hbase1.example.com:60000"_s,
                                     u"eventStore/hbaseMaster"_s, {{CheckId::Server, Passed, {}}}),
            test::fakeConnectionTest(ServiceId::Hdfs, u"hbase1.example.com:9000"_s,
                                     u"eventStore/hdfs"_s, {{CheckId::Server, Passed, {}}}),
            test::fakeConnectionTest(ServiceId::Subversion, u"http://svn.example.com/svn"_s,
                                     u"deploymentSync/url"_s, {{CheckId::SignIn, Passed, {}}})};
}

/// Returns the tests of passingConnectionTests(), of which that of HBase has the result `status`.
auto connectionTestsWithHBase(State status, const test::ResultSemaphore &permits = {})
{
    return [status, permits](const ProbeInput &input) {
        QList<ProbeTask> tasks = passingConnectionTests(input);
        tasks[2] =
            test::fakeConnectionTest(tasks[2].service, tasks[2].target, tasks[2].where,
                                     {{CheckId::Server, status, u"It has no master"_s}}, permits);
        return tasks;
    };
}

/// The Review page of the sample plan, on which no connection was tested yet.
struct ReviewOfSample {
    explicit ReviewOfSample(QSize windowSize)
    {
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, folder.path()}).exitCode, 0);
        QVERIFY_OK(driver.session().open(folder.filePath(u"sample.dasplan"_s)));
        driver.wizard().resize(windowSize);
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        driver.showTab(ReviewTab::Drawing);
        drawing = driver.find<DiagramView>(u"topologyView"_s);
        QCoreApplication::processEvents();
    }

    /// Gives the plan its own key, and a pack that needs no jars.
    void resolveWarnings()
    {
        PlanSession &session = driver.session();
        driver.usePackThatNeedsNoJars();
        QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(session.plan()), test::kBackgroundWorkTimeoutMs);
        session.clusterKeys().createOrRenewKeystore(CertificateRenewal::Renew);
        const auto hasWarning = [&session] {
            return std::ranges::contains(session.issues().ofRules(), Severity::Warning,
                                         &Issue::severity);
        };
        QTRY_VERIFY_WITH_TIMEOUT(!session.clusterKeys().isBusy() && session.packs().keystore &&
                                     session.packs().keystore->certificate && !hasWarning(),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void enterPasswordsAndTest()
    {
        driver.session().passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        driver.session().passwords().set(kSvnPasswordName, u"svn-pass"_s);
        driver.session().connectionTests().setTaskFactory(passingConnectionTests);
        driver.click(u"testAllButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
        QCoreApplication::processEvents();
    }

    /// Enters the page again, which hides the fields of the passwords that were entered.
    void reopen()
    {
        QVERIFY(driver.wizard().goToStep(u"security"_s));
        QVERIFY(driver.wizard().goToStep(u"review"_s));
        driver.showTab(ReviewTab::Drawing);
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), test::kBackgroundWorkTimeoutMs);
    }

    void changeNode(const QString &id, const std::function<void(NodePlan &)> &change)
    {
        driver.session().update({}, [&](ClusterPlan &plan) {
            change(*std::ranges::find(plan.nodes, id, &NodePlan::id));
        });
    }

    QString heading() { return driver.find<QLabel>(u"readinessHeading"_s)->text(); }
    QList<CheckRow> rows() { return driver.find<ReadinessPanel>(u"readiness"_s)->rows(); }

    /// Returns the places of the parts of the page, in the coordinates of the window.
    QList<QRect> places()
    {
        // Each pass updates one level of nested layouts.
        for (int pass = 0; pass < 8; ++pass)
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QList<QRect> rects;
        for (const QString &name : {u"topologyView"_s, u"rolloutTargetRadio"_s,
                                    u"homesTargetRadio"_s, u"bundlesTargetRadio"_s}) {
            const QWidget *widget = driver.find(name);
            rects.append({widget->mapTo(&driver.wizard(), QPoint()), widget->size()});
        }
        return rects;
    }

    QTemporaryDir folder;
    test::WizardDriver driver;
    DiagramView *drawing = nullptr;
};

} // namespace

/// Tests the layout and the wording of the Review page, with the application's style.
class TestReviewLayout : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void drawing_fits_a_laptop_at_the_normal_text_size_data()
    {
        QTest::addColumn<int>("nodeCount");
        QTest::newRow("the sample of seven nodes") << 7;
        QTest::newRow("40 nodes") << 40;
    }
    void drawing_fits_a_laptop_at_the_normal_text_size()
    {
        QFETCH(const int, nodeCount);
        // The title bar and the desktop's panel take the rest of the 768 pixels.
        ReviewOfSample review({1366, 708});
        if (nodeCount != 7)
            review.driver.session().update({}, [nodeCount](ClusterPlan &plan) {
                plan.nodes = test::ordinaryPlan(nodeCount).nodes;
                plan.hosts.clear();
                // These are mistakes of the kind that the drawing is meant to show.
                plan.nodes[2].home = u"/opt/wso2das-3.0.1"_s;
                plan.nodes[20].port = 4100;
                plan.nodes[21].ip = u"10.0.20.122"_s;
                plan.nodes[22].roles = Role::Analyzer;
            });
        review.enterPasswordsAndTest();
        review.places();
        const QString id = u"node:receiver1"_s;
        const qreal zoom =
            review.drawing->cardRect(id).width() / review.drawing->card(id).rect.width();
        QCOMPARE_GE(qRound(zoom * kDiagramFontSize), QFontInfo(QApplication::font()).pixelSize());
        QCOMPARE(review.drawing->horizontalScrollBar()->maximum(), 0);
        QCOMPARE(review.drawing->verticalScrollBar()->maximum(), 0);
    }

    void only_the_drawing_scrolls_in_the_smallest_window_and_nothing_moves()
    {
        ReviewOfSample review({1024, 700});
        const QList<QRect> firstPlaces = review.places();
        review.enterPasswordsAndTest();
        QCOMPARE(review.places(), firstPlaces);
        for (const QString &way : {u"homes"_s, u"bundles"_s}) {
            review.driver.click(way + u"TargetRadio"_s);
            review.driver.showTab(ReviewTab::Drawing);
            QCOMPARE(review.places(), firstPlaces);
        }
        const auto *body = review.driver.wizard().currentPage()->findChild<PageBody *>(
            {}, Qt::FindDirectChildrenOnly);
        QCOMPARE(body->verticalScrollBar()->maximum(), 0);
    }

    void scroll_bar_comes_to_rest_if_the_content_is_lower_beside_it()
    {
        constexpr int kSide = 200;
        class Content : public QWidget {
            bool hasHeightForWidth() const override { return true; }
            int heightForWidth(int width) const override
            {
                return width < kSide ? kSide - 2 : kSide + 2;
            }
        };
        PageBody body;
        body.contentLayout()->addWidget(new Content);
        body.resize(kSide, kSide);
        body.show();
        const auto processQueuedCalls = [] {
            for (int pass = 0; pass < 4; ++pass)
                QCoreApplication::sendPostedEvents();
        };
        processQueuedCalls();
        const QSignalSpy changes(body.verticalScrollBar(), &QScrollBar::rangeChanged);
        processQueuedCalls();
        QCOMPARE(changes.size(), 0);
    }

    void page_has_few_words_and_none_of_the_command_line()
    {
        ReviewOfSample review({1200, 780});
        review.enterPasswordsAndTest();
        review.reopen();
        review.driver.saveScreenshot(u"review-tested"_s);
        static const QRegularExpression commandLine(uR"(das-setup [a-z]|--[a-z]|plan key)"_s);
        for (const test::WindowText &text : test::visibleTextsInWindow(review.driver.wizard()))
            QVERIFY2(!text.text.contains(commandLine), qPrintable(text.text));
        QCOMPARE_LE(review.driver.detail().simplified().count(u' '), 80);
    }

    void ways_share_one_line_with_their_fields_and_leave_the_room_to_the_drawing_data()
    {
        QTest::addColumn<QSize>("windowSize");
        QTest::addColumn<QSize>("drawingSize");
        QTest::newRow("1366") << QSize(1366, 768) << QSize(850, 510);
        QTest::newRow("1024") << QSize(1024, 700) << QSize(508, 440);
    }
    void ways_share_one_line_with_their_fields_and_leave_the_room_to_the_drawing()
    {
        QFETCH(QSize, windowSize);
        QFETCH(QSize, drawingSize);
        // Without ssh, choosing that way contacts no host.
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", "/nowhere");
        ReviewOfSample review(windowSize);
        review.enterPasswordsAndTest();
        review.reopen();
        const QList<QRect> places = review.places();
        const QMap<QString, QString> fieldsByWay{{u"rollout"_s, u"sshDeployDatabasesCheck"_s},
                                                 {u"bundles"_s, u"writeFolderEdit"_s}};
        for (const auto &[way, name] : fieldsByWay.asKeyValueRange()) {
            review.driver.click(way + u"TargetRadio"_s);
            QCOMPARE(review.places(), places);
            review.driver.saveScreenshot(u"review-%1-%2"_s.arg(way).arg(windowSize.width()));
            const QWidget *field = review.driver.find(name);
            QVERIFY2(field->isVisible(), qPrintable(name));
            const int middle = field->mapTo(&review.driver.wizard(), field->rect().center()).y();
            QCOMPARE_LE(std::abs(middle - places.last().center().y()), 1);
        }
        QCOMPARE_GE(review.drawing->width(), drawingSize.width());
        QCOMPARE_GE(review.drawing->height(), drawingSize.height());
    }

    void ways_are_radio_buttons_for_the_keyboard_and_the_screen_reader()
    {
        ReviewOfSample review({1366, 768});
        auto *bundles = review.driver.find<QRadioButton>(u"bundlesTargetRadio"_s);
        review.driver.click(bundles->objectName());
        bundles->setFocus();
        QTest::keyClick(bundles, Qt::Key_Left);
        QVERIFY(!bundles->isChecked());
        QVERIFY(review.driver.find(u"homesTable"_s)->isVisible());
        const QAccessibleInterface *chosen =
            QAccessible::queryAccessibleInterface(QApplication::focusWidget());
        QCOMPARE(chosen->role(), QAccessible::RadioButton);
        QVERIFY(chosen->state().checked);
        QCOMPARE(chosen->text(QAccessible::Name), u"Into DAS_HOME folders"_s);
        QCOMPARE(chosen->text(QAccessible::Description), u"Write to folders on this computer."_s);
    }

    void passed_services_are_one_line_until_their_results_are_requested()
    {
        ReviewOfSample review({1366, 768});
        review.resolveWarnings();
        review.enterPasswordsAndTest();
        review.reopen();
        QCOMPARE(review.heading(), u"All tests passed"_s);
        QCOMPARE(review.rows().first().title, u"5 services respond"_s);
        QVERIFY(!review.driver.detail().contains(u"HBase responds"_s));
        review.driver.click(u"showTestResultsButton"_s);
        QVERIFY(review.driver.detail().contains(u"HBase responds"_s));
        QVERIFY(review.driver.detail().contains(u"Subversion accepts the password"_s));
        review.driver.click(u"showTestResultsButton"_s);
        QVERIFY(!review.driver.detail().contains(u"HBase responds"_s));
    }

    void heading_is_good_only_if_everything_has_passed()
    {
        ReviewOfSample review({1366, 768});
        review.resolveWarnings();
        PlanSession &session = review.driver.session();
        session.passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        session.passwords().set(kSvnPasswordName, u"svn-pass"_s);
        review.reopen();
        QCOMPARE(review.heading(), u"Nothing was tested"_s);

        ConnectionTests &tests = session.connectionTests();
        tests.setTaskFactory(
            connectionTestsWithHBase(State::Passed, std::make_shared<QSemaphore>()));
        review.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(tests.counts().runningCount, 1);
        QTRY_COMPARE(review.heading(), u"Testing..."_s);
        review.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(review.heading(), u"Not everything was tested"_s);

        tests.setTaskFactory(connectionTestsWithHBase(State::Warning));
        review.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(review.heading(), u"1 warning"_s);
        QTRY_COMPARE(review.rows()[1].title, u"4 other services respond"_s);

        tests.setTaskFactory(connectionTestsWithHBase(State::Error));
        review.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(tests.counts().runningCount, 0);
        QTRY_COMPARE(review.heading(), u"1 test failed"_s);
        QCOMPARE(review.rows()[0].actions.first().text, u"Go to Event store"_s);
        QCOMPARE(review.rows()[1].title, u"4 other services respond"_s);
        review.driver.saveScreenshot(u"review-failed"_s);

        review.enterPasswordsAndTest();
        QCOMPARE(review.heading(), u"All tests passed"_s);
        review.changeNode(u"indexer2"_s, [](NodePlan &node) { node.ip = u"no address"_s; });
        QTRY_VERIFY2(review.heading().contains(u"error"_s), qPrintable(review.heading()));
    }

    void differing_values_are_questions_that_block_nothing()
    {
        ReviewOfSample review({1366, 768});
        QVERIFY(!review.driver.find(u"deviationList"_s)->isVisible());
        review.changeNode(u"indexer2"_s, [](NodePlan &node) { node.ip = u"192.0.20.26"_s; });
        review.changeNode(u"indexer1"_s, [](NodePlan &node) { node.port = 4100; });
        review.resolveWarnings();
        review.enterPasswordsAndTest();
        review.reopen();
        QCOMPARE(review.heading(), u"2 questions"_s);
        const StepStatus status = review.driver.wizard().currentPage()->status();
        QCOMPARE(status.summary, u"2 questions"_s);
        QCOMPARE(status.state, State::NotChecked);
        review.driver.saveScreenshot(u"review-deviations"_s);
        QWidget *row = review.driver.find(u"deviationButton0"_s);
        const QAccessibleInterface *spoken = QAccessible::queryAccessibleInterface(row);
        QCOMPARE(spoken->role(), QAccessible::Button);
        QCOMPARE(spoken->text(QAccessible::Name), u"indexer2 is in another network"_s);
        QVERIFY(spoken->text(QAccessible::Description).contains(u"192.0.2.x"_s));

        review.driver.session().connectionTests().setTaskFactory(
            connectionTestsWithHBase(State::Error));
        review.driver.click(u"testAllButton"_s);
        QTRY_COMPARE(review.driver.wizard().currentPage()->status().summary,
                     u"1 error, 2 questions"_s);
        review.driver.click(row->objectName());
        QCOMPARE(review.driver.step(), u"nodes"_s);
    }

    void differing_value_leads_to_its_field_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QString>("text");
        const auto addCase = [](const char *name, NodeColumn column, const QString &text) {
            QTest::newRow(name) << int(column) << text;
        };
        addCase("name", NodeColumn::Id, u"receiver3"_s);
        addCase("roles", NodeColumn::Receiver, u"yes"_s);
        addCase("network", NodeColumn::Address, u"192.0.20.26"_s);
        addCase("cluster port", NodeColumn::Port, u"4100"_s);
        addCase("port offset", NodeColumn::PortOffset, u"1"_s);
        addCase("folder", NodeColumn::Home, u"/opt/other"_s);
        addCase("heap", NodeColumn::HeapSize, u"16g"_s);
    }
    void differing_value_leads_to_its_field()
    {
        QFETCH(int, column);
        QFETCH(QString, text);
        ReviewOfSample review({1024, 700});
        review.changeNode(u"indexer2"_s, [&](NodePlan &node) {
            QVERIFY(setCellText(node, NodeColumn(column), text));
        });
        QWidget *row = review.driver.find(u"deviationButton0"_s);
        QTRY_VERIFY(row->isVisible());
        row->setFocus();
        QTest::keyClick(row, Qt::Key_Return);
        QCOMPARE(review.driver.step(), u"nodes"_s);
        const auto *table = qobject_cast<NodeTable *>(QApplication::focusWidget());
        QVERIFY(table != nullptr);
        // A misleading name leads to the roles, which are wrong more often than the name.
        const auto expected =
            NodeColumn(column) == NodeColumn::Id ? NodeColumn::Receiver : NodeColumn(column);
        QCOMPARE(table->currentColumn(), expected);
        QVERIFY(!table->isColumnHidden(int(expected)));
        const NodePlan &node = review.driver.session().plan().nodes[table->currentIndex().row()];
        QCOMPARE(cellText(node, NodeColumn(column)), text);
    }

    void window_opens_maximized_only_on_a_small_screen()
    {
        QWidget onLaptop;
        placeWizard(onLaptop, {0, 0, 1366, 768});
        QVERIFY(onLaptop.isMaximized());
        QWidget onMonitor;
        placeWizard(onMonitor, {0, 0, 1920, 1080});
        QVERIFY(!onMonitor.isMaximized());
        QCOMPARE_GE(onMonitor.width(), 1366);
        QCOMPARE_GE(onMonitor.height(), 768);
    }
};

const test::Registration<TestReviewLayout, QApplication> registration;

} // namespace das::tst_reviewlayout

#include "tst_reviewlayout.moc"
