#include "frame/session/connectiontests.h"
#include "setup/deploy/readinesspanel.h"
#include "support/scriptedprobes.h"
#include "support/testmain.h"
#include "support/windowtexts.h"
#include "support/wizardwithfakenodes.h"

#include <QApplication>

using namespace Qt::StringLiterals;

namespace das::tst_deploymethods {

using test::WizardDriver;

namespace {

/// Tests the connections with a Subversion server that refuses every password.
void refuseSubversionPassword(WizardDriver &driver)
{
    ConnectionTests &tests = driver.session().connectionTests();
    tests.setTaskFactory([](const ProbeInput &) {
        return QList{
            test::fakeConnectionTest(ServiceId::Subversion, u"svn"_s, u"deploymentSync/url"_s,
                                     {{CheckId::SignIn, State::Error, u"Access denied"_s}})};
    });
    tests.start();
    driver.waitForDetail(u"Error: Subversion: Access denied"_s);
}

} // namespace

/// Tests what holds for all three ways to deploy, and the change from one to another.
class TestDeployMethods : public QObject {
    Q_OBJECT

private slots:
    void failed_test_is_asked_about_data()
    {
        QTest::addColumn<QString>("radioButton");
        QTest::addColumn<QString>("finalHeadline");
        const QString written = u"The files were written, but 1 error remains"_s;
        QTest::newRow("bundles") << u"bundlesTargetRadio"_s << written;
        QTest::newRow("folders") << u"homesTargetRadio"_s << written;
        QTest::newRow("SSH") << u"rolloutTargetRadio"_s << test::kDeployedHeadline;
    }

    void failed_test_is_asked_about()
    {
        QFETCH(const QString, radioButton);
        QFETCH(const QString, finalHeadline);
        test::WizardWithFakeNodes window(false);
        WizardDriver &driver = window.driver;
        driver.usePackThatNeedsNoJars();
        if (radioButton == "homesTargetRadio"_L1)
            driver.session().update({}, [&window](ClusterPlan &plan) {
                plan.nodes.first().localFolder = window.path(u"folder"_s);
            });
        driver.click(radioButton);
        window.enterPasswords();
        const auto *button = driver.find<QAbstractButton>(u"nextButton"_s);
        QVERIFY(button->font().bold() && !button->text().contains("anyway"_L1));

        refuseSubversionPassword(driver);
        QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), test::kBackgroundWorkTimeoutMs);
        QVERIFY(!button->font().bold() && button->text().endsWith(" anyway"_L1));
        QVERIFY(window.page()->status().summary.startsWith(u"1 error"_s));
        driver.saveScreenshot(u"review-anyway"_s);
        driver.dialogs().shouldAcceptQuestions = false;
        driver.next();
        QVERIFY(!window.page()->blocksNavigation());
        window.deployAndExpectHeadline(finalHeadline);
        QCOMPARE(driver.dialogs().confirmationQuestions,
                 QStringList(2, u"Continue although a test has failed?"_s));
    }

    void earlier_host_check_is_not_shown_as_ready()
    {
        test::WizardWithFakeNodes window;
        window.waitUntilNodesAreReady();
        for (const QString &radioButton : {u"bundlesTargetRadio"_s, u"homesTargetRadio"_s}) {
            window.driver.click(radioButton);
            QVERIFY(!window.detail().contains(u"are ready"_s));
        }
    }

    void error_that_disables_the_button_comes_first()
    {
        test::WizardWithFakeNodes window(false);
        window.enterPasswords();
        window.nodes.setSshError(window.nodeAddress(u"indexer1"_s), "Connection refused");
        refuseSubversionPassword(window.driver);
        const auto *list = window.page()->findChild<ReadinessPanel *>();
        window.chooseSsh();
        QTRY_COMPARE_WITH_TIMEOUT(list->rows().first().title, u"indexer1: Cannot sign in"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(QFile::remove(window.path(window.plan().source)));
        window.driver.click(u"bundlesTargetRadio"_s);
        QCOMPARE(window.driver.reason(), u"Choose a product pack"_s);
    }

    void loss_of_a_new_plan_is_in_sight_in_every_way_and_view()
    {
        test::WizardWithFakeNodes fixture(false);
        test::WizardDriver &driver = fixture.driver;
        driver.wizard().resize(1024, 700);
        driver.session().update({}, [&fixture](ClusterPlan &plan) {
            plan.eventStore.eventRetentionDays = 3;
            for (NodePlan &node : plan.nodes)
                node.localFolder = fixture.path(node.id);
        });
        for (const QString &way : {u"rollout"_s, u"homes"_s, u"bundles"_s}) {
            driver.click(way + u"TargetRadio"_s);
            fixture.enterPasswords();
            for (const QString &view : {u"drawing"_s, u"diff"_s}) {
                driver.showTab(view == "diff"_L1 ? ReviewTab::Files : ReviewTab::Drawing);
                QVERIFY2(driver.detail().contains(u"Events older than 3 days"_s),
                         qPrintable(way + view));
                QTRY_VERIFY2(test::isWhollyInSight(driver.find(u"lossText"_s)),
                             qPrintable(way + view));
                QVERIFY(test::duplicateMnemonics(driver.wizard()).isEmpty());
                driver.saveScreenshot(u"loss-%1-%2"_s.arg(way, view));
            }
        }
    }
};

const test::Registration<TestDeployMethods, QApplication> registration;

} // namespace das::tst_deploymethods

#include "tst_deploymethods.moc"
