#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/look/desktoplook.h"
#include "frame/session/recentplans.h"
#include "frame/session/startplan.h"
#include "frame/window/planfiles.h"
#include "frame/window/wizardpages.h"
#include "support/pagewalker.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_startpage {

class TestStartPage : public QObject {
    Q_OBJECT

    const ClusterPlan m_pair = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);

    QString savePair(test::WizardDriver &driver, const QString &name) const
    {
        const QString path = driver.files().path(name + u".dasplan"_s);
        return writeFile(path, planToJson(m_pair), kPublicFileMode) ? path : QString();
    }

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void keyboard_reaches_each_choice_and_enter_begins_a_new_cluster()
    {
        test::WizardDriver driver;
        addRecentPlan(savePair(driver, u"Orders"_s));
        driver.wizard().showStartPage();
        for (const QString &name :
             {u"sandboxButton"_s, u"openPlanButton"_s, u"recentPlanButton"_s, u"copyPlanButton"_s,
              u"languageButton"_s, u"startHelpButton"_s, u"newClusterButton"_s}) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            QCOMPARE(QApplication::focusWidget()->objectName(), name);
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(!driver.wizard().isStartPageShown());
        QCOMPARE(driver.session().plan(), createDefaultPlan());
        QVERIFY(driver.find(u"clusterNameEdit"_s)->hasFocus());
    }

    void recent_plan_is_listed_with_its_last_state_and_opened()
    {
        test::WizardDriver driver;
        const QString old = savePair(driver, u"Staging"_s);
        const QString path = savePair(driver, u"Orders"_s);
        rememberClusterState(old, m_pair, State::Passed, QDateTime::currentDateTime().addDays(-9));
        rememberClusterState(path, m_pair, State::Error, QDateTime::currentDateTime());
        rememberLastOutput(path, PlanOutput::Ssh);
        for (const QString &file : {savePair(driver, u"Payments"_s), old, path})
            addRecentPlan(file);
        driver.wizard().resize(1200, 780);
        driver.wizard().showStartPage();
        driver.saveScreenshot(u"all-clusters"_s);
        const QWidget *row = driver.find(u"recentPlanButton"_s);
        QCOMPARE(row->accessibleName(), u"Orders"_s);
        QVERIFY(row->accessibleDescription().contains("2 nodes. The cluster had errors, today"_L1));
        QVERIFY(row->accessibleDescription().contains(". Deployment, today "_L1));
        driver.click(u"recentPlanButton"_s);
        QCOMPARE(driver.session().filePath(), path);
        QVERIFY(!driver.wizard().isStartPageShown());
    }

    void rows_show_only_what_is_known_and_tell_equal_names_apart()
    {
        test::WizardDriver driver;
        QVERIFY(QDir().mkpath(driver.files().path(u"old"_s)));
        const QString begun = savePair(driver, u"Payments"_s);
        rememberVisitedSteps(begun, driver.wizard().stepIds().first(4));
        rememberClusterState(begun, m_pair, State::NotChecked, QDateTime::currentDateTime());
        const QString bundled = savePair(driver, u"Orders"_s);
        rememberVisitedSteps(bundled, driver.wizard().stepIds());
        rememberLastOutput(bundled, PlanOutput::Bundles);
        for (const QString &file : {savePair(driver, u"old/Orders"_s), bundled, begun})
            addRecentPlan(file);
        driver.wizard().showStartPage();
        driver.saveScreenshot(u"all-clusters-equal-names"_s);
        QStringList rows;
        for (const QWidget *row : driver.wizard().findChildren<QWidget *>(u"recentPlanButton"_s))
            rows.append(row->accessibleDescription().section(u"2 nodes. "_s, 1));
        QCOMPARE(rows.value(0), u"Stopped at step 4"_s);
        QVERIFY2(rows.value(1).startsWith("~/Orders.dasplan. Bundles, "_L1), qPrintable(rows[1]));
        QCOMPARE(rows.value(2), u"~/old/Orders.dasplan"_s);
    }

    void state_is_green_only_for_a_day_and_for_the_same_hosts()
    {
        test::WizardDriver driver;
        const QString path = savePair(driver, u"Orders"_s);
        const QDateTime now = QDateTime::currentDateTime();
        rememberClusterState(path, m_pair, State::Passed, now);
        QVERIFY(describeRecentPlan(path, now).mark == State::Passed);
        const RecentPlan later = describeRecentPlan(path, now.addDays(2));
        QVERIFY(later.mark == State::None);
        QVERIFY(later.state.startsWith("The cluster worked, "_L1));

        ClusterPlan moved = m_pair;
        moved.nodes[0].ip = u"192.0.2.99"_s;
        QVERIFY_OK(writeFile(path, planToJson(moved), kPublicFileMode));
        QCOMPARE(describeRecentPlan(path, now).state, QString());
    }

    void open_plan_survives_a_visit_to_the_start_page()
    {
        test::WizardDriver driver(m_pair);
        driver.wizard().goToStep(u"databases"_s);
        driver.fill(u"mysqlPasswordEdit"_s, u"secret"_s);
        driver.session().update({}, [](ClusterPlan &plan) { plan.cluster.domain = u"typed"_s; });
        driver.click(u"allClustersButton"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Z, Qt::ControlModifier);
        driver.click(u"returnToPlanButton"_s);
        QVERIFY(driver.find(u"page-databases"_s)->isVisible());
        QCOMPARE(driver.session().plan().cluster.domain, u"typed"_s);
        QVERIFY(driver.session().passwords().all().values().contains("secret"_L1));
    }

    void deleted_recent_plan_is_not_listed()
    {
        const test::TemporarySettings settings;
        const QString path = settings.path(u"gone.dasplan"_s);
        QVERIFY_OK(writeFile(path, "{}", kPublicFileMode));
        addRecentPlan(path);
        QCOMPARE(recentPlanPaths(), QStringList{path});
        QVERIFY(QFile::remove(path));
        QCOMPARE(recentPlanPaths(), QStringList());
    }

    void open_button_asks_for_a_file()
    {
        test::WizardDriver driver;
        driver.wizard().showStartPage();
        driver.dialogs().path = savePair(driver, u"Orders"_s);
        driver.click(u"openPlanButton"_s);
        QCOMPARE(driver.session().plan(), m_pair);
        QCOMPARE(recentPlanPaths(), QStringList{driver.dialogs().path});
    }

    void plan_reopens_on_the_step_where_it_was_left()
    {
        test::WizardDriver driver;
        SetupWizard &wizard = driver.wizard();
        const QStringList ids = wizard.stepIds();
        const QString path = driver.files().path(u"begun.dasplan"_s);
        const auto leaveAndReopen = [&](const ClusterPlan &plan, qsizetype lastStep) {
            wizard.showStartPage();
            driver.session().start(plan);
            QVERIFY_OK(driver.session().save(path));
            for (const QString &id : ids.first(lastStep + 1))
                wizard.goToStep(id);
            wizard.newPlan();
            wizard.files().open(path);
            for (const Step &step : wizard.findChild<WizardPages *>()->steps().mid(lastStep + 1))
                QVERIFY2(step.status.state == State::NotChecked, qPrintable(step.id));
        };
        for (qsizetype step = 0; step <= ids.indexOf(u"review"_s); ++step) {
            leaveAndReopen(m_pair, step);
            QCOMPARE(driver.step(), ids[step]);
        }
        leaveAndReopen(createDefaultPlan(), ids.indexOf(u"databases"_s));
        QCOMPARE(driver.step(), u"nodes"_s); // The addresses are missing.
        QCOMPARE(countIssues(driver.session().issues().ofRules()).errors, 0);
    }
};

const test::Registration<TestStartPage, QApplication> registration;

} // namespace das::tst_startpage

#include "tst_startpage.moc"
