#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/session/sandboxrun.h"
#include "frame/session/startplan.h"
#include "frame/steps/stepstatus.h"
#include "setup/rules/initialplan.h"
#include "setup/services/hosts/localports.h"
#include "setup/services/probecatalog.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/serverprocess.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QDir>
#include <QLabel>
#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace das::tst_sandboxwindow {

namespace {

constexpr int kSandboxTimeoutMs = 4 * test::kBackgroundWorkTimeoutMs;

/// Simulates a first-time user who has just opened the wizard, and counts the user's clicks.
class FirstTimeUser : public test::SimulatedUser {
public:
    FirstTimeUser() : SimulatedUser(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId))
    {
        connectionTests().setTaskFactory([](const ProbeInput &input) { return probeTasks(input); });
        driver().wizard().resize(1024, 700);
    }

    void clickAndCount(const QString &name)
    {
        QVERIFY(driver().find(name) != nullptr);
        QTRY_VERIFY_WITH_TIMEOUT(driver().find(name)->isVisible() &&
                                     driver().find(name)->isEnabled(),
                                 test::kBackgroundWorkTimeoutMs);
        ++clickCount;
        click(name);
    }

    ConnectionTests &connectionTests() { return driver().session().connectionTests(); }
    SandboxRun &sandbox() { return driver().session().sandbox(); }
    QString bannerText() { return driver().find<QLabel>(u"sandboxBannerText"_s)->text(); }

    int clickCount = 0;
};

} // namespace

class TestSandboxWindow : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        applyStyleAndPalette();
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("svnserve");
    }

    void new_user_reaches_passed_tests_and_written_folders_within_three_clicks()
    {
        FirstTimeUser user;
        user.driver().wizard().showStartPage();
        test::WizardDriver &driver = user.driver();
        user.clickAndCount(u"sandboxButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(user.sandbox().state() != SandboxRun::State::Starting,
                                 kSandboxTimeoutMs);
        QVERIFY2(user.sandbox().state() == SandboxRun::State::Open, qPrintable(user.bannerText()));
        QCOMPARE(driver.step(), u"review"_s);

        QCOMPARE(user.plan().nodes.size(), 7);
        const ServiceIds services = ServiceId::Databases | ServiceId::Subversion;
        QTRY_COMPARE_WITH_TIMEOUT(user.connectionTests().counts().runningCount, 0,
                                  kSandboxTimeoutMs);
        QCOMPARE(user.connectionTests().counts(services).targetCount, 2);
        QCOMPARE(user.connectionTests().counts(services).untestedOrFailedCount, 0);
        QCOMPARE(user.connectionTests().counts(services).passedWithWarningsCount, 0);
        QCOMPARE(errorAndWarningCountText(countIssues(driver.session().issues().all())), QString());
        QTRY_VERIFY_WITH_TIMEOUT(driver.isNextEnabled(), kSandboxTimeoutMs);
        driver.showTab(ReviewTab::Files);
        ++user.clickCount;

        user.clickAndCount(u"nextButton"_s);
        for (const NodePlan &node : user.plan().nodes) {
            QVERIFY(node.home.startsWith(QDir::homePath()));
            QTRY_VERIFY_WITH_TIMEOUT(test::readFilesBelow(node.home)
                                         .value(u"repository/conf/axis2/axis2.xml"_s)
                                         .contains("sandbox.domain"),
                                     test::kBackgroundWorkTimeoutMs);
        }
        QTRY_VERIFY(!driver.wizard().isNavigationBlocked());
        QCOMPARE(driver.headline(), u"7 folders are written"_s);
        QCOMPARE(driver.detail(),
                 u"The sample pack contains no server, so there is nothing to start."_s);
        QVERIFY(user.clickCount <= 3);
        QCOMPARE(driver.dialogs().shownDialogTexts, QStringList());

        QCOMPARE(errorAndWarningCountText(countIssues(driver.session().issues().all())), QString());
        for (const QString &step : driver.wizard().stepIds()) {
            const State state = driver.wizard().page(step)->status().state;
            QVERIFY2(state != State::Warning && state != State::Error, qPrintable(step));
        }
        QVERIFY(!driver.find(u"rolloutTargetRadio"_s)->isEnabled());
        QCOMPARE(driver.wizard().currentPage()->nextButtonText(), u"&Open folder"_s);

        const int databasePort = user.plan().connection().port;
        user.click(u"sandboxBannerButton"_s);
        QVERIFY(isUneditedInitialPlan(user.plan()));
        QVERIFY(!driver.find(u"sandboxBanner"_s)->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(!isPortTaken(u"127.0.0.1"_s, databasePort), kSandboxTimeoutMs);
    }

    void second_start_has_the_password_of_an_added_keystore()
    {
        FirstTimeUser user;
        const auto startSandbox = [&user] {
            user.driver().wizard().showStartPage();
            user.click(u"sandboxButton"_s);
            QTRY_VERIFY_WITH_TIMEOUT(user.sandbox().state() == SandboxRun::State::Open,
                                     kSandboxTimeoutMs);
        };
        startSandbox();
        PlanSession &session = user.driver().session();
        const QString password = QString::fromLatin1(test::kSampleKeystorePassword);
        session.passwords().set(kKeystorePasswordName, password);
        session.update({}, [&session](ClusterPlan &plan) {
            test::addSampleKeystore(plan, QFileInfo(session.filePath()).path());
        });
        QVERIFY_OK(session.save(session.filePath()));
        user.sandbox().stop();
        startSandbox();
        QCOMPARE(session.passwords().all().value(kKeystorePasswordName), password);
    }

    void missing_program_is_shown_in_the_banner_and_the_plan_stays()
    {
        FirstTimeUser user;
        user.driver().wizard().showStartPage();
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", user.path(u"nothing"_s).toUtf8());
        user.click(u"sandboxButton"_s);
        QTRY_VERIFY(user.bannerText().contains("apt install"_L1));
        QVERIFY(isUneditedInitialPlan(user.plan()));
        user.driver().saveScreenshot(u"sandbox-failed"_s);
        user.click(u"sandboxBannerButton"_s);
        QVERIFY(!user.driver().find(u"sandboxBanner"_s)->isVisible());
    }
};

const test::Registration<TestSandboxWindow, QApplication> registration;

} // namespace das::tst_sandboxwindow

#include "tst_sandboxwindow.moc"
