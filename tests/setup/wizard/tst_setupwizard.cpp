#include "frame/window/setupwizard.h"

#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/recentplans.h"
#include "frame/steps/stepmodel.h"
#include "frame/widgets/form.h"
#include "frame/widgets/steplist.h"
#include "frame/window/planfiles.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QSet>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace das::tst_setupwizard {

namespace {

/// A minimal wizard page with one plan field and a list.
class SingleFieldPage : public PlanPage {
    Q_OBJECT

public:
    SingleFieldPage(PlanSession &session, const QString &title, const QString &prefix)
        : PlanPage(session, title, u"Why it exists."_s, {prefix}),
          m_form(addForm())
    {
        m_form->addRow()->addLineEdit({u"cluster/domain"_s, title + u"Edit"_s});
        auto *list = new QListWidget;
        list->setObjectName(title + u"List"_s);
        list->addItems({u"one"_s, u"two"_s});
        body()->addWidget(list);
    }

    StepStatus status() const override { return m_status; }
    QString reasonNotReady() const override { return m_reasonNotReady; }
    bool blocksNavigation() const override { return m_status.state == State::Running; }
    void stopRun() override { m_status.summary = u"Stopping"_s; }
    void setStatus(const StepStatus &status)
    {
        m_status = status;
        emit statusChanged();
    }
    void setReasonNotReady(const QString &reason)
    {
        m_reasonNotReady = reason;
        emit statusChanged();
    }

protected:
    void load(const ClusterPlan &plan) override { m_form->load(plan); }

private:
    Form *m_form;
    StepStatus m_status;
    QString m_reasonNotReady;
};

QList<PageEntry> fivePages()
{
    const auto createPageEntry = [](const QString &id, const QString &prefix, StepSection section) {
        return PageEntry{id, section, [id] { return id; },
                         [id, prefix](SetupWizard &window) {
                             return new SingleFieldPage(window.session(), id, prefix);
                         }};
    };
    return {createPageEntry(u"a"_s, u"x1"_s, StepSection::Plan),
            createPageEntry(u"b"_s, u"x2"_s, StepSection::Plan),
            createPageEntry(u"c"_s, u"cluster"_s, StepSection::Plan),
            createPageEntry(u"d"_s, u"x4"_s, StepSection::Review),
            createPageEntry(u"e"_s, u"x5"_s, StepSection::Operate)};
}

ClusterPlan validPlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

struct FivePageWizardDriver : test::WizardDriver {
    FivePageWizardDriver() : test::WizardDriver(validPlan(), fivePages()) {}

    void goToLastPage()
    {
        while (step() != u"e"_s)
            next();
    }
    SingleFieldPage *page(const QString &id)
    {
        return static_cast<SingleFieldPage *>(wizard().page(id));
    }
};

} // namespace

class TestSetupWizard : public QObject {
    Q_OBJECT

private slots:
    void pair_is_led_through_synchronizer_and_security()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.deploymentSync = {};
        test::WizardDriver driver(plan);
        QVERIFY(driver.wizard().goToStep(u"databases"_s));
        QTRY_COMPARE(driver.find<QAbstractButton>(u"nextButton"_s)->text(),
                     u"&Next: Synchronizer"_s);
        for (const QString &step : {u"deployment-synchronizer"_s, u"security"_s, u"review"_s}) {
            driver.next();
            QCOMPARE(driver.step(), step);
        }
        QVERIFY(driver.session().visitedSteps().contains(u"event-store"_s));
    }

    void deployed_plan_keeps_its_steps_in_a_window_without_pages_for_the_operation()
    {
        test::WizardDriver driver(validPlan());
        driver.session().deploymentState().markAsDeployed();
        driver.wizard().showOpenedPlan();
        QCOMPARE(driver.wizard().findChild<StepModel *>()->rowCount(), 7);
        QCOMPARE(driver.wizard().stepIds().last(), u"review"_s);
    }

    void side_list_counts_the_same_errors_as_the_footer()
    {
        FivePageWizardDriver driver;
        QVERIFY(driver.wizard().goToStep(u"c"_s));
        driver.session().issues().setOfConnectionTests(
            {{.id = u"test.failed"_s, .where = u"cluster"_s, .message = u"A test has failed"_s}});
        driver.fill(u"cEdit"_s, {});
        QCOMPARE(driver.reason(), u"Fix 1 error to continue"_s);
        const auto *steps = driver.wizard().findChild<StepModel *>();
        QCOMPARE(steps->indexOfStep(u"c"_s).data(StepModel::SummaryRole).toString(), u"1 error"_s);
    }

    void next_visits_every_page_in_order()
    {
        FivePageWizardDriver driver;
        QStringList visitedSteps{driver.step()};
        while (driver.step() != u"e"_s) {
            QVERIFY(driver.isNextEnabled());
            driver.next();
            visitedSteps.append(driver.step());
        }
        QCOMPARE(visitedSteps, driver.wizard().stepIds());
    }

    void next_works_after_jumping_back_several_pages()
    {
        FivePageWizardDriver driver;
        driver.goToLastPage();
        QVERIFY(driver.wizard().goToStep(u"a"_s));
        QCOMPARE(driver.step(), u"a"_s);
        driver.next();
        QCOMPARE(driver.step(), u"b"_s);
        driver.next();
        QCOMPARE(driver.step(), u"c"_s);
        driver.clickBack();
        QCOMPARE(driver.step(), u"b"_s);
    }

    void back_keeps_what_was_typed()
    {
        FivePageWizardDriver driver;
        driver.next();
        driver.fill(u"bEdit"_s, u"typed"_s);
        driver.clickBack();
        driver.next();
        QCOMPARE(driver.find<QLineEdit>(u"bEdit"_s)->text(), u"typed"_s);
        QCOMPARE(driver.session().plan().cluster.domain, u"typed"_s);
    }

    void back_is_disabled_on_the_first_page()
    {
        FivePageWizardDriver driver;
        QVERIFY(!driver.find<QAbstractButton>(u"backButton"_s)->isEnabled());
        driver.next();
        QVERIFY(driver.find<QAbstractButton>(u"backButton"_s)->isEnabled());
    }

    void unvisited_step_can_be_opened()
    {
        FivePageWizardDriver driver;
        QVERIFY(driver.wizard().goToStep(u"c"_s));
        QCOMPARE(driver.step(), u"c"_s);
        QVERIFY(driver.wizard().goToStep(u"b"_s));
        QVERIFY(driver.wizard().goToStep(u"c"_s));
        QVERIFY(driver.wizard().goToStep(u"a"_s));
    }

    void unneeded_step_is_skipped()
    {
        FivePageWizardDriver driver;
        driver.page(u"b"_s)->setStatus({.summary = u"no HDFS"_s, .state = State::None});
        driver.next();
        QCOMPARE(driver.step(), u"c"_s);
        driver.clickBack();
        QCOMPARE(driver.step(), u"a"_s);
        // Next and Back skip page "b", but the user can still open it from the list of steps.
        QVERIFY(driver.wizard().isReachable(u"b"_s));
    }

    void error_disables_next_and_shows_the_reason()
    {
        FivePageWizardDriver driver;
        driver.next();
        driver.next();
        driver.fill(u"cEdit"_s, {});
        QVERIFY(!driver.isNextEnabled());
        QCOMPARE(driver.reason(), u"Fix 1 error to continue"_s);
        auto *nextDisabledReasonLabel = driver.find<QWidget>(u"nextReason"_s);
        QVERIFY(nextDisabledReasonLabel->isVisible());
        driver.find(u"cList"_s)->setFocus();
        driver.click(u"nextReason"_s);
        QVERIFY(driver.find(u"cEdit"_s)->hasFocus());
        driver.fill(u"cEdit"_s, u"a"_s);
        QVERIFY(driver.isNextEnabled());
        QVERIFY(driver.reason().isEmpty());
        QVERIFY(!nextDisabledReasonLabel->isVisible());
    }

    void warning_keeps_next_enabled()
    {
        FivePageWizardDriver driver;
        driver.page(u"a"_s)->setStatus(
            {.summary = u"1 connection not tested"_s, .state = State::Warning});
        QVERIFY(driver.isNextEnabled());
        QCOMPARE(driver.reason(), u"1 connection not tested (you can continue)"_s);
        driver.session().issues().setOfConnectionTests({{.id = u"test.limit"_s,
                                                         .severity = Severity::Warning,
                                                         .where = u"cluster"_s,
                                                         .message = u"A limit is low"_s}});
        driver.page(u"c"_s)->setStatus({.summary = u"1 jar is missing"_s, .state = State::Warning});
        QVERIFY(driver.wizard().goToStep(u"c"_s));
        QCOMPARE(driver.reason(), u"1 jar is missing, 1 warning (you can continue)"_s);
    }

    void page_can_disable_the_next_button_and_give_a_reason()
    {
        FivePageWizardDriver driver;
        driver.page(u"a"_s)->setReasonNotReady(u"Reading the product pack"_s);
        QVERIFY(!driver.isNextEnabled());
        QCOMPARE(driver.reason(), u"Reading the product pack"_s);
    }

    void enter_in_a_list_does_not_press_next()
    {
        FivePageWizardDriver driver;
        auto *list = driver.find<QListWidget>(u"aList"_s);
        list->setFocus();
        QTest::keyClick(list, Qt::Key_Return);
        QCOMPARE(driver.step(), u"a"_s);
    }

    void enter_in_a_field_presses_next()
    {
        FivePageWizardDriver driver;
        auto *edit = driver.find<QLineEdit>(u"aEdit"_s);
        edit->setFocus();
        QTest::keyClick(edit, Qt::Key_Return);
        QCOMPARE(driver.step(), u"b"_s);
    }

    void enter_in_the_side_list_goes_to_that_step_only()
    {
        FivePageWizardDriver driver;
        driver.goToLastPage();
        auto *list = driver.find<StepList>(u"stepList"_s);
        list->setFocus();
        list->setCurrentIndex(list->model()->index(1, 0));
        QCOMPARE(driver.step(), u"e"_s);
        QTest::keyClick(list, Qt::Key_Return);
        QCOMPARE(driver.step(), u"b"_s);
    }

    void closing_during_a_run_asks_whether_to_stop()
    {
        FivePageWizardDriver driver;
        SingleFieldPage *page = driver.page(u"a"_s);
        page->setStatus({.state = State::Running});
        driver.dialogs().shouldAcceptQuestions = false;
        QVERIFY(!driver.wizard().close());
        QCOMPARE(driver.dialogs().confirmationQuestions, QStringList(u"Stop after this node?"_s));
        QCOMPARE(page->status().summary, QString());

        driver.dialogs().shouldAcceptQuestions = true;
        QVERIFY(!driver.wizard().close());
        QCOMPARE(page->status().summary, u"Stopping"_s);
        page->setStatus({});
        QTRY_VERIFY(!driver.wizard().isVisible());
    }

    void quit_asks_as_closing_does_also_on_the_start_page()
    {
        FivePageWizardDriver driver;
        const auto quit = [&driver] {
            QTest::keyClick(&driver.wizard(), Qt::Key_Q, Qt::ControlModifier);
        };
        driver.page(u"a"_s)->setStatus({.state = State::Running});
        driver.dialogs().shouldAcceptQuestions = false;
        quit();
        QCOMPARE(driver.dialogs().confirmationQuestions, QStringList(u"Stop after this node?"_s));
        QVERIFY(driver.wizard().isVisible());

        driver.page(u"a"_s)->setStatus({});
        driver.wizard().showStartPage();
        quit();
        QTRY_VERIFY(!driver.wizard().isVisible());
    }

    void escape_never_closes_the_window()
    {
        FivePageWizardDriver driver;
        QTest::keyClick(&driver.wizard(), Qt::Key_Escape);
        QVERIFY(driver.wizard().isVisible());
        QCOMPARE(driver.step(), u"a"_s);
        driver.find(u"aEdit"_s)->setFocus();
        QTest::keyClick(driver.find(u"aEdit"_s), Qt::Key_Escape);
        QVERIFY(driver.wizard().isVisible());
    }

    void tab_visits_page_footer_and_side_panel_once()
    {
        FivePageWizardDriver driver;
        driver.next();
        driver.find(u"bEdit"_s)->setFocus();
        QStringList focusedWidgetNames;
        for (int i = 0; i < 20; ++i) {
            const QString name = QApplication::focusWidget()->objectName();
            if (focusedWidgetNames.contains(name))
                break;
            focusedWidgetNames.append(name);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        }
        const QStringList expected{
            u"bEdit"_s,      u"bList"_s,    u"backButton"_s,        u"nextButton"_s,
            u"planButton"_s, u"stepList"_s, u"allClustersButton"_s, u"helpButton"_s};
        QCOMPARE(focusedWidgetNames, expected);
    }

    void page_without_an_empty_field_holds_the_focus_until_tab_or_enter()
    {
        FivePageWizardDriver driver;
        QTRY_VERIFY(driver.wizard().page(u"a"_s)->hasFocus());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(driver.wizard().page(u"b"_s)->hasFocus());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(driver.find(u"bEdit"_s)->hasFocus());
        driver.find(u"bEdit"_s)->hide();
        QVERIFY(driver.wizard().page(u"b"_s)->hasFocus());
    }

    void enter_clicks_the_button_that_has_the_focus()
    {
        FivePageWizardDriver driver;
        driver.next();
        driver.find(u"backButton"_s)->setFocus();
        QTest::keyClick(driver.find(u"backButton"_s), Qt::Key_Return);
        QCOMPARE(driver.step(), u"a"_s);
    }

    void shortcuts_move_between_steps()
    {
        FivePageWizardDriver driver;
        QTest::keyClick(&driver.wizard(), Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(driver.step(), u"b"_s);
        QTest::keyClick(&driver.wizard(), Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(driver.step(), u"a"_s);
        QTest::keyClick(&driver.wizard(), Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(driver.step(), u"b"_s);
        QTest::keyClick(&driver.wizard(), Qt::Key_4, Qt::ControlModifier);
        QCOMPARE(driver.step(), u"d"_s);
    }

    void f8_focuses_the_field_of_an_issue()
    {
        FivePageWizardDriver driver;
        driver.session().update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain.clear(); });
        QTest::keyClick(&driver.wizard(), Qt::Key_F8);
        QCOMPARE(driver.step(), u"c"_s);
        QVERIFY(driver.find(u"cEdit"_s)->hasFocus());
    }

    void f6_cycles_through_the_window_areas()
    {
        FivePageWizardDriver driver;
        driver.find(u"aEdit"_s)->setFocus();
        QTest::keyClick(&driver.wizard(), Qt::Key_F6, Qt::ShiftModifier);
        QVERIFY(driver.find(u"stepList"_s)->hasFocus());
        QTest::keyClick(&driver.wizard(), Qt::Key_F6);
        QVERIFY(driver.wizard().page(u"a"_s)->hasFocus());
    }

    void plan_menu_opens_a_recent_cluster_and_shows_the_version()
    {
        FivePageWizardDriver driver;
        const QString path = driver.files().path(u"orders.dasplan"_s);
        QVERIFY_OK(writeFile(path, planToJson(validPlan()), kPublicFileMode));
        addRecentPlan(path);
        driver.click(u"planButton"_s);
        QWidget *menu = QApplication::activePopupWidget();
        QVERIFY(menu != nullptr);
        menu->close();
        const auto trigger = [&driver](const QString &text) {
            const QList<QAction *> actions = driver.wizard().findChildren<QAction *>();
            const auto action = std::ranges::find(actions, text, &QAction::text);
            QVERIFY2(action != actions.end(), qPrintable(text));
            (*action)->trigger();
        };
        trigger(u"orders"_s);
        QTRY_COMPARE(driver.session().filePath(), path);

        QApplication::setApplicationVersion(u"1.2.3"_s);
        trigger(u"A&bout DAS Setup"_s);
        QVERIFY(driver.dialogs().shownDialogTexts.join(u' ').contains("DAS Setup 1.2.3"_L1));
    }

    void appearance_menu_changes_and_remembers_the_colours()
    {
        FivePageWizardDriver driver;
        const QList<QAction *> actions = driver.wizard().findChildren<QAction *>();
        const auto appearance = std::ranges::find(actions, u"A&ppearance"_s, &QAction::text);
        QVERIFY(appearance != actions.end());
        // The menu lists "Same as system", "Light" and "Dark".
        const QList<QAction *> schemes = (*appearance)->menu()->actions();
        const auto windowLightness = [&driver] {
            return driver.wizard().palette().color(QPalette::Window).lightness();
        };
        schemes[2]->trigger();
        QTRY_VERIFY(windowLightness() < 128);
        QCOMPARE(savedColourScheme(), u"dark"_s);
        schemes[1]->trigger();
        QTRY_VERIFY(windowLightness() > 128);
        QCOMPARE(savedColourScheme(), u"light"_s);
        schemes[0]->trigger();
        QCOMPARE(savedColourScheme(), QString());
    }

    void page_aligns_with_the_side_panel_and_the_footer()
    {
        FivePageWizardDriver driver;
        driver.next();
        const auto *sidePanel = driver.find<QWidget>(u"sidePanel"_s);
        const auto *page = driver.find<QWidget>(u"page-b"_s);
        QCOMPARE(sidePanel->mapTo(&driver.wizard(), QPoint(0, 0)), QPoint(0, 0));
        QCOMPARE(sidePanel->height(), driver.wizard().height());
        QCOMPARE(page->mapTo(&driver.wizard(), QPoint(0, 0)), QPoint(sidePanel->width(), 0));
        // The right edge of the Next button aligns with the right edge of the page content.
        const auto *nextButton = driver.find<QWidget>(u"nextButton"_s);
        const auto *list = driver.find<QWidget>(u"bList"_s);
        QCOMPARE(nextButton->mapTo(&driver.wizard(), nextButton->rect().topRight()).x(),
                 list->mapTo(&driver.wizard(), list->rect().topRight()).x());
        driver.saveScreenshot(u"setupwizard"_s);
    }

    void remaining_pages_are_created_after_the_first_paint()
    {
        test::TemporarySettings settings;
        PlanSession session;
        session.start(validPlan());
        SetupWizard wizard(session, {fivePages()});
        QSignalSpy openedSpy(&wizard, &SetupWizard::opened);
        QCOMPARE(wizard.findChildren<PlanPage *>().size(), 1);
        wizard.show();
        QVERIFY(openedSpy.wait(test::kBackgroundWorkTimeoutMs));
        QCOMPARE(wizard.findChildren<PlanPage *>().size(), 5);
        wizard.repaint();
        QCoreApplication::processEvents();
        QCOMPARE(openedSpy.size(), 1);
    }

    void plan_is_checked_after_the_first_paint()
    {
        test::TemporarySettings settings;
        PlanSession session;
        ClusterPlan plan = validPlan();
        plan.cluster.domain = u" blanks "_s;
        session.start(plan);
        session.deferValidation();
        SetupWizard wizard(session, {fivePages()});
        QSignalSpy issuesChangedSpy(&session.issues(), &PlanIssues::changed);
        wizard.show();
        QVERIFY(session.issues().ofRules().isEmpty());
        QVERIFY(issuesChangedSpy.wait(test::kBackgroundWorkTimeoutMs));
        QCOMPARE(countIssues(session.issues().ofRules()).errors, 1);
    }

    void next_button_opens_a_page_that_was_not_yet_created()
    {
        test::TemporarySettings settings;
        PlanSession session;
        session.start(validPlan());
        SetupWizard wizard(session, {fivePages()});
        wizard.goToStep(u"a"_s);
        QCOMPARE(wizard.findChildren<PlanPage *>().size(), 1);
        wizard.next();
        QCOMPARE(wizard.currentStepId(), u"b"_s);
        QVERIFY(wizard.goToStep(u"c"_s));
        QCOMPARE(wizard.findChildren<PlanPage *>().size(), 3);
    }

    void window_can_shrink_after_a_large_page()
    {
        FivePageWizardDriver driver;
        driver.page(u"b"_s)->setMinimumSize(1500, 900);
        driver.next();
        driver.next();
        driver.wizard().resize(1024, 700);
        QCOMPARE(driver.wizard().size(), QSize(1024, 700));
    }
};

const test::Registration<TestSetupWizard, QApplication> registration;

} // namespace das::tst_setupwizard

#include "tst_setupwizard.moc"
