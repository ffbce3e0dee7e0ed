#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/page/interruptionmarker.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/sessioninput.h"
#include "operate/ssh/hostaccess.h"
#include "setup/changes/changesview.h"
#include "setup/changes/plannedchanges.h"
#include "setup/deploy/deploypage.h"
#include "setup/diagram/diagramview.h"
#include "setup/run/deployment.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/resultmacros.h"
#include "support/rundialogs.h"
#include "support/simulateduser.h"
#include "support/testmain.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"
#include "support/wizardwithfakenodes.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace das::tst_sshdeploytarget {

using test::kDeployedHeadline;
using test::WizardWithFakeNodes;

/// Tests the questions and failures of a deployment over SSH from the window. tst_deployfromwindow
/// has the ordinary cases.
class TestSshDeployTarget : public QObject {
    Q_OBJECT

private slots:
    void init() { QTest::failOnWarning(QRegularExpression(u"^QFSFileEngine"_s)); }

    void hosts_are_contacted_only_while_ssh_is_the_chosen_way()
    {
        WizardWithFakeNodes window(false);
        QTRY_VERIFY_WITH_TIMEOUT(window.driver.plannedChanges().state() ==
                                     PlannedChanges::State::Ready,
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(!window.nodes.wasContactedSinceLastCall());
        window.chooseSsh();
        QVERIFY(!window.page()->isComplete());
        window.waitUntilNodesAreReady();
        QVERIFY(window.detail().contains(u"/etc/hosts"_s));
        QVERIFY(window.nodes.wasContactedSinceLastCall());
        window.driver.showTab(ReviewTab::Drawing);
        QVERIFY(window.driver.find(u"topologyView"_s)->isVisible());
        QVERIFY(test::duplicateMnemonics(window.driver.wizard()).isEmpty());

        window.driver.click(u"bundlesTargetRadio"_s);
        window.driver.session().update(
            {}, [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; });
        QTRY_VERIFY_WITH_TIMEOUT(window.driver.plannedChanges().state() ==
                                     PlannedChanges::State::Ready,
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(!window.nodes.wasContactedSinceLastCall());
    }

    void dry_run_does_not_sign_in_to_a_changed_database_address()
    {
        WizardWithFakeNodes window(false);
        PlanSession &session = window.driver.session();
        session.passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        session.passwords().set(kSvnPasswordName, u"svn-pass"_s);
        session.update({}, [](ClusterPlan &plan) { plan.connection().host = u"192.0.2.54"_s; });
        const QString host = window.nodeAddress(u"receiver1"_s);
        window.chooseSsh();
        window.waitUntilNodesAreReady();
        QVERIFY(!window.hasRun(host, u"signin"_s));
        session.passwords().set(kDatabasePasswordName, u"entered afterwards"_s);
        session.passwords().finishEntry(kDatabasePasswordName);
        QTRY_VERIFY_WITH_TIMEOUT(window.hasRun(host, u"signin"_s), test::kBackgroundWorkTimeoutMs);
    }

    void host_sends_a_refused_password_again_only_after_a_click()
    {
        WizardWithFakeNodes window(false);
        PlanSession &session = window.driver.session();
        session.passwords().set(kDatabasePasswordName, u"mysql-pass"_s);
        session.passwords().set(kSvnPasswordName, u"svn-pass"_s);
        const QString host = window.nodeAddress(u"receiver1"_s);
        window.nodes.setCommandFailure(host, u"signin"_s,
                                       "failed\tsql\t28000\t1045\tAccess denied\n");
        window.chooseSsh();
        window.driver.waitForDetail(u"The driver cannot sign in"_s);

        // The error would end if the host signed in again.
        window.nodes.setCommandFailure(host, u"signin"_s, {});
        QVERIFY(window.driver.wizard().goToStep(u"nodes"_s));
        session.update({}, [](ClusterPlan &plan) { plan.cluster.domain += u'x'; });
        QVERIFY(window.nodes.wasContactedSinceLastCall());
        QVERIFY(window.driver.wizard().goToStep(u"review"_s));
        QVERIFY(QTest::qWaitFor([&window] { return window.nodes.wasContactedSinceLastCall(); },
                                test::kBackgroundWorkTimeoutMs));
        QTRY_VERIFY_WITH_TIMEOUT(!window.detail().contains(u"Checking the hosts"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY2(window.detail().contains(u"The driver cannot sign in"_s),
                 qPrintable(window.detail()));

        window.checkAgain();
        window.waitUntilNodesAreReady();
    }

    void run_asks_for_the_passwords_that_it_needs()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.driver.session().passwords().set(kSvnPasswordName, std::nullopt);
        QVERIFY(fixture.page()->isComplete());
        QVERIFY(!fixture.detail().contains(u"Enter the Subversion password"_s));
        fixture.page()->validatePage();
        QCOMPARE(test::answerPasswordQuestion({}), u"Enter the Subversion password"_s);
        fixture.waitForEndOfRun(u"Failed on this computer"_s);
        QVERIFY(!fixture.hasRun(fixture.nodeAddress(u"receiver1"_s), u"install"_s));
        fixture.checkAgain();

        fixture.page()->validatePage();
        QCOMPARE(test::answerPasswordQuestion(u"svn-pass"_s), u"Enter the Subversion password"_s);
        fixture.waitForEndOfRun(kDeployedHeadline);
    }

    void administrator_password_is_generated_and_saved_for_new_nodes()
    {
        WizardWithFakeNodes fixture(false);
        PlanSession &session = fixture.driver.session();
        session.update({}, [](ClusterPlan &plan) { plan.security.hasCustomAdminPassword = true; });
        fixture.chooseSsh();
        fixture.enterPasswords();
        session.passwords().set(kAdminPasswordName, std::nullopt);
        const QString previous =
            readSecretsFileOfPlan(session.filePath()).value().value(kAdminPasswordName);
        fixture.deployAndExpectHeadline(kDeployedHeadline);
        const QString saved =
            readSecretsFileOfPlan(session.filePath()).value().value(kAdminPasswordName);
        QVERIFY(!saved.isEmpty() && saved != previous);
        QCOMPARE(session.passwords().all().value(kAdminPasswordName), saved);
    }

    void ssh_password_is_asked_once_for_all_pages()
    {
        WizardWithFakeNodes fixture(false);
        for (const NodePlan &node : fixture.plan().nodes)
            fixture.nodes.setSshPassword(node.ip, "ssh-pass");
        fixture.chooseSsh();
        QVERIFY(test::answerPasswordQuestion(u"ssh-pass"_s).startsWith(u"Password for SSH"_s));
        fixture.waitUntilNodesAreReady();
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        fixture.waitForHeadline(u"No bundles were found"_s);
        fixture.driver.click(u"readHistoryButton"_s);
        fixture.waitForHeadline(u"No deployment to undo"_s);
        QVERIFY_OK(fixture.driver.session().open(fixture.path(u"sample.dasplan"_s)));
        QVERIFY(fixture.driver.wizard().goToStep(u"review"_s));
        fixture.chooseSsh();
        QVERIFY(test::answerPasswordQuestion(u"ssh-pass"_s).startsWith(u"Password for SSH"_s));
    }

    void equal_warnings_of_several_hosts_are_one_line()
    {
        WizardWithFakeNodes fixture(false);
        for (const QString &node : {u"receiver1"_s, u"receiver2"_s})
            fixture.nodes.setCheckOutput(fixture.nodeAddress(node), "warning=ps is missing\n");
        fixture.chooseSsh();
        fixture.waitUntilNodesAreReady();
        QCOMPARE(fixture.detail().count(u"ps is missing"_s), 1);
        QVERIFY(fixture.detail().contains(u"receiver1, receiver2: Needs attention"_s));
    }

    void root_as_the_servers_user_must_be_accepted()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        // The host changes after the node check, so only the deployment finds the risk.
        fixture.nodes.setCheckOutput(
            fixture.nodeAddress(u"receiver1"_s),
            "runs_as_root=yes\nwarning=/opt/das belongs to root, so the server will run as root\n");
        fixture.page()->validatePage();
        QVERIFY(test::giveConsent(fixture.driver, u"acceptRiskCheck-root"_s));
        QVERIFY(fixture.driver.isNextEnabled());
        fixture.driver.saveScreenshot(u"review-late-risk"_s);
        fixture.driver.showTab(ReviewTab::Files);
        QVERIFY(fixture.page()->findChild<ChangesView *>()->isVisible());
        QVERIFY(test::duplicateMnemonics(fixture.driver.wizard()).isEmpty());
        test::answerReview(fixture.driver, false);

        fixture.checkAgain();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.page()->reasonNotReady(),
                                  u"Select \"Run servers as root\" to continue"_s,
                                  test::kBackgroundWorkTimeoutMs);
        fixture.driver.saveScreenshot(u"ssh-root"_s);
        fixture.driver.click(u"acceptRiskCheck-root"_s);
        fixture.deployAndExpectHeadline(kDeployedHeadline);
    }

    void mounts_that_delete_must_be_accepted_for_every_way_to_deploy()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.driver.session().update({}, [](ClusterPlan &plan) {
            plan.registry.mount = RegistryMountMode::DiscardExisting;
        });
        const QWidget *checkBox = fixture.driver.find(u"acceptRiskCheck-registry-loss"_s);
        for (const QString &method : {u"rollout"_s, u"homes"_s, u"bundles"_s}) {
            fixture.driver.click(method + u"TargetRadio"_s);
            QVERIFY2(checkBox->isVisible(), qPrintable(method));
        }
        QTRY_VERIFY2_WITH_TIMEOUT(
            fixture.page()->reasonNotReady().contains(u"Delete the dashboards"_s),
            qPrintable(fixture.page()->reasonNotReady()), test::kBackgroundWorkTimeoutMs);
        fixture.driver.click(u"acceptRiskCheck-registry-loss"_s);
        QCOMPARE(fixture.page()->reasonNotReady(), QString());
    }

    void deployment_with_errors_in_its_diagnosis_is_shown_as_an_error()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.appendStatusOutput(fixture.nodeAddress(u"indexer1"_s), "ports=\n");
        fixture.deployAndExpectHeadline(u"All 7 nodes are running. There is 1 error."_s);
        QVERIFY2(fixture.detail().contains(u"indexer1: The server runs, but does not listen"_s),
                 qPrintable(fixture.detail()));
        QCOMPARE(fixture.page()->status().state, State::Error);
        fixture.driver.saveScreenshot(u"ssh-not-working"_s);
    }

    void unknown_ssh_host_keys_are_trusted_in_one_step()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.setUnknownHostKey(fixture.nodeAddress(u"receiver1"_s), "SHA256:first");
        fixture.nodes.setUnknownHostKey(fixture.nodeAddress(u"receiver2"_s), "SHA256:second");
        fixture.checkAgain();
        fixture.driver.waitForDetail(u"receiver1, receiver2: Host key is unknown"_s);
        QVERIFY(
            fixture.detail().contains(fixture.nodeAddress(u"receiver2"_s) + u": SHA256:second"_s));
        QVERIFY(!fixture.page()->isComplete());
        QVERIFY(fixture.driver.find(u"trustHostKeysButton"_s)->isVisible());
        fixture.driver.saveScreenshot(u"ssh-new-hosts"_s);
        fixture.driver.click(u"trustHostKeysButton"_s);
        fixture.waitUntilNodesAreReady();
        QVERIFY(fixture.page()->isComplete());
    }

    void unreachable_nodes_can_be_skipped()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.setSshError(fixture.nodeAddress(u"indexer1"_s),
                                  "root@10.0.0.5: Permission denied (publickey).");
        fixture.nodes.setSshError(fixture.nodeAddress(u"indexer2"_s),
                                  "ssh: connect to host 10.0.0.6 port 22: Connection refused");
        fixture.checkAgain();
        // The hosts have separate rows, because another SSH user can help only on the first.
        fixture.driver.waitForDetail(u"indexer1: Cannot sign in"_s);
        fixture.driver.waitForDetail(u"indexer2: Cannot sign in"_s);
        QVERIFY(!fixture.page()->isComplete());
        QVERIFY(fixture.detail().contains(u"ssh-add"_s));
        fixture.driver.saveScreenshot(u"ssh-not-reached"_s);
        fixture.driver.click(u"skipButton"_s);
        fixture.driver.waitForDetail(u"5 hosts are ready"_s);
        QCOMPARE(fixture.page()->nextButtonText(), u"&Deploy to 5 nodes"_s);
    }

    void wrong_ssh_user_is_named_once_and_leads_to_its_field()
    {
        WizardWithFakeNodes fixture(false);
        for (const NodePlan &node : fixture.plan().nodes)
            fixture.nodes.setSshError(node.ip, "admin@host: Permission denied (publickey).");
        fixture.driver.session().update({}, [](ClusterPlan &plan) { plan.ssh.user = u"admin"_s; });
        fixture.chooseSsh();
        fixture.driver.waitForDetail(u"All 7 hosts: Cannot sign in"_s);
        QCOMPARE(fixture.driver.find(u"reviewDetails"_s)
                     ->accessibleDescription()
                     .count(u"Access denied for admin"_s),
                 1);
        QVERIFY2(fixture.detail().contains("ssh-copy-id"_L1), qPrintable(fixture.detail()));
        fixture.driver.saveScreenshot(u"ssh-denied"_s);
        fixture.driver.click(u"sshSettingsButton"_s);
        QVERIFY(fixture.driver.find(u"sshUserEdit"_s)->hasFocus());
    }

    void progress_headline_shows_that_nodes_are_being_inspected()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.waitUntilNodesAreReady();
        fixture.nodes.setCommandBlocked(fixture.nodeAddress(u"analyzer1"_s), u"inspect"_s, true);
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.driver.find<QLabel>(u"writeProgressHeadline"_s)->text(),
                                  u"Inspecting the nodes"_s, test::kBackgroundWorkTimeoutMs);
        fixture.nodes.setCommandBlocked(fixture.nodeAddress(u"analyzer1"_s), u"inspect"_s, false);
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void deploying_to_unready_nodes_needs_confirmation()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.setCommandFailure(fixture.nodeAddress(u"analyzer1"_s), u"check"_s,
                                        "failed=port 7077 is taken");
        fixture.nodes.setCommandFailure(fixture.nodeAddress(u"analyzer2"_s), u"check"_s,
                                        "failed=no Java");
        fixture.checkAgain();
        fixture.driver.waitForDetail(u"analyzer1, analyzer2: Not ready"_s);
        fixture.driver.saveScreenshot(u"ssh-not-ready"_s);
        QVERIFY(!fixture.page()->isComplete());
        fixture.driver.click(u"skipButton"_s);
        fixture.driver.waitForDetail(u"The host check is skipped"_s);
        fixture.page()->validatePage();
        // Without the host checks, the services are not asked either.
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(),
                                  u"All 7 nodes are running. There is 1 warning."_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void closing_the_window_cancels_an_undo()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.waitUntilNodesAreReady();
        fixture.deployAndExpectHeadline(kDeployedHeadline);
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        QTRY_VERIFY_WITH_TIMEOUT(test::offersUndo(fixture.driver), test::kBackgroundWorkTimeoutMs);
        fixture.driver.click(u"undoDeploymentButton"_s);
        QVERIFY(!fixture.driver.wizard().close());
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.driver.wizard().isVisible(),
                                 test::kBackgroundWorkTimeoutMs);
        for (const NodePlan &node : fixture.plan().nodes)
            QVERIFY2(!fixture.hasRun(node.ip, u"stop"_s), qPrintable(node.id));
    }

    void backups_of_an_unknown_plan_are_read_only_on_request()
    {
        WizardWithFakeNodes fixture(false);
        QVERIFY(fixture.driver.wizard().goToStep(u"history"_s));
        fixture.waitForHeadline(u"No bundles were found"_s);
        QVERIFY(!fixture.nodes.wasContactedSinceLastCall());
        fixture.driver.click(u"readHistoryButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"No deployment to undo"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!fixture.driver.session().deploymentState().isKnownAsDeployed());
    }

    void failed_node_is_named_and_deployment_resumes_at_it()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.waitUntilNodesAreReady();
        const QString analyzerAddress = fixture.nodeAddress(u"analyzer1"_s);
        fixture.nodes.setCommandFailure(
            analyzerAddress, u"start"_s,
            "error=The server has ended\nlog=TID: [-1] [] [2026-01-01 "
            "10:00:00,000] ERROR {a.B} -  Address already in use {a.B}\n");
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"Failed on analyzer1"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(fixture.detail().contains(
                     u"analyzer1: The server has ended. According to the log: A port is in use"_s),
                 qPrintable(fixture.detail()));
        QVERIFY(fixture.cardLabel(u"analyzer1"_s).contains(u"Failed"_s));
        QCOMPARE(fixture.cardLabel(u"indexer1"_s), u"indexer1, Configured"_s);
        QCOMPARE(fixture.page()->nextButtonText(), u"&Resume from analyzer1"_s);
        QVERIFY(test::duplicateMnemonics(fixture.driver.wizard()).isEmpty());
        fixture.driver.saveScreenshot(u"ssh-failed"_s);
        fixture.driver.wizard().resize(1024, 700);
        fixture.driver.saveScreenshot(u"ssh-failed-1024x700"_s);
        fixture.driver.click(u"showFailureLogButton"_s);
        const auto *log = fixture.driver.find<QPlainTextEdit>(u"logText"_s);
        QVERIFY(log->toPlainText().endsWith("Address already in use {a.B}"_L1));
        QCOMPARE(log->window()->windowTitle(), u"Log of analyzer1"_s);
        log->window()->close();
        fixture.nodes.setCommandFailure(analyzerAddress, u"start"_s, {});
        fixture.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), kDeployedHeadline,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void stopping_a_deployment_leaves_started_nodes_running()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.waitUntilNodesAreReady();
        fixture.nodes.setCommandBlocked(fixture.nodeAddress(u"analyzer1"_s), u"start"_s, true);
        fixture.page()->validatePage();
        QTRY_VERIFY_WITH_TIMEOUT(fixture.cardLabel(u"receiver1"_s).endsWith(u"Joined"_s) &&
                                     fixture.cardLabel(u"analyzer1"_s).endsWith(u"In progress"_s),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY(fixture.page()->blocksNavigation());
        QTRY_VERIFY(fixture.driver.find(u"stopWritingButton"_s)->isVisible());
        fixture.driver.saveScreenshot(u"ssh-progress"_s);
        const auto *diagramView = fixture.driver.find<DiagramView>(u"sshDeployView"_s);
        QVERIFY(diagramView->isVisible());
        QVERIFY(diagramView->hasFocus());
        QCOMPARE(diagramView->card(u"node:receiver1"_s).label, u"receiver1, Joined"_s);
        QCOMPARE(diagramView->card(u"node:analyzer1"_s).label, u"analyzer1, In progress"_s);
        QCOMPARE(diagramView->card(u"node:indexer1"_s).label, u"indexer1, Configured"_s);
        QTest::mouseClick(fixture.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QCOMPARE(fixture.driver.find<QLabel>(u"writeProgressHeadline"_s)->text(),
                 u"Stopping after the current step"_s);
        fixture.nodes.setCommandBlocked(fixture.nodeAddress(u"analyzer1"_s), u"start"_s, false);
        QTRY_COMPARE_WITH_TIMEOUT(fixture.headline(), u"Stopped before the end"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(fixture.page()->nextButtonText(), u"&Resume from indexer1"_s);
        QVERIFY(diagramView->isVisible());
    }

    void program_reports_an_interrupted_deployment_at_startup()
    {
        WizardWithFakeNodes fixture;
        const QString plan = fixture.path(u"sample.dasplan"_s);
        QStringList &shownDialogTexts = fixture.driver.dialogs().shownDialogTexts;
        InterruptionMarker runningDeploymentMarker;
        runningDeploymentMarker.begin(plan);
        fixture.driver.wizard().offerRecovery();
        // A deployment that is still running is not reported as interrupted.
        QCOMPARE(shownDialogTexts, QStringList());
        runningDeploymentMarker.end();

        // Simulate a program that was killed during a deployment, which leaves this setting behind.
        QSettings().setValue(u"rollout/underWay"_s, plan);
        fixture.driver.session().start({});
        fixture.driver.wizard().goToStep(u"product"_s);
        fixture.driver.wizard().offerRecovery();
        QCOMPARE(shownDialogTexts, QStringList{u"DAS Setup closed during a deployment"_s});
        QCOMPARE(fixture.driver.session().filePath(), plan);
        QCOMPARE(fixture.driver.step(), u"review"_s);
        fixture.driver.wizard().offerRecovery();
        QCOMPARE(shownDialogTexts.size(), 1);

        QSettings().setValue(u"rollout/underWay"_s, plan);
        const ClusterPlan unsavedPlan = fixture.driver.session().plan();
        // Open a plan with unsaved changes. When the wizard then reports the interrupted
        // deployment, it must not switch to that deployment's plan.
        fixture.driver.session().start(unsavedPlan, true);
        fixture.driver.wizard().goToStep(u"product"_s);
        fixture.driver.wizard().offerRecovery();
        QCOMPARE(fixture.driver.step(), u"product"_s);
    }

    void removing_a_node_needs_confirmation()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.addFormerNode(fixture.plan(), {u"old"_s, u"192.0.2.99"_s, u"/opt/das"_s});
        fixture.driver.dialogs().shouldAcceptQuestions = false;
        fixture.page()->validatePage();
        fixture.waitForEndOfRun(u"Nothing was changed"_s);
        QCOMPARE(fixture.driver.dialogs().confirmationQuestions,
                 QStringList{u"Sign in to hosts that are not in the plan?"_s});
        QVERIFY(!fixture.hasRun(u"192.0.2.99"_s, u"inspect"_s));
        fixture.checkAgain();

        fixture.driver.dialogs().shouldAcceptQuestions = true;
        fixture.page()->validatePage();
        QVERIFY(test::giveConsent(fixture.driver, u"consentCheck"_s));
        const QString review = test::answerReview(fixture.driver, true);
        QVERIFY2(review.contains(u"Is no longer in the plan"_s), qPrintable(review));
        fixture.waitForEndOfRun(kDeployedHeadline);
    }

    void unreachable_former_node_can_be_given_up()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        auto *giveUp = fixture.driver.find<QCheckBox>(u"sshDeployGiveUpCheck"_s);
        QVERIFY(!giveUp->isVisible());
        const KnownNode former{u"old"_s, u"192.0.2.99"_s, u"/opt/das"_s};
        // Two hosts list the node, so the check signs in there without a question.
        ClusterPlan reporters = fixture.plan();
        fixture.nodes.addFormerNode(reporters, former);
        reporters.nodes.removeFirst();
        fixture.nodes.addFormerNode(reporters, former);
        fixture.nodes.setSshError(former.address,
                                  "ssh: connect to host 192.0.2.99 port 22: No route to host");
        fixture.checkAgain();
        fixture.driver.showTab(ReviewTab::Details);
        QTRY_VERIFY(giveUp->isVisible());
        fixture.driver.saveScreenshot(u"ssh-former-node"_s);

        fixture.driver.click(giveUp->objectName());
        QTRY_VERIFY_WITH_TIMEOUT(fixture.page()->isComplete(), test::kBackgroundWorkTimeoutMs);
        fixture.deployAndExpectHeadline(kDeployedHeadline);
        QVERIFY(fixture.nodes.lastArguments(fixture.nodeAddress(u"indexer1"_s), u"unlock"_s)
                    .join(u' ')
                    .contains("forgotten=old"_L1));
    }

    void replacing_an_unfinished_deployment_needs_confirmation()
    {
        WizardWithFakeNodes fixture;
        fixture.enterPasswords();
        fixture.nodes.appendStatusOutput(fixture.nodeAddress(u"indexer1"_s),
                                         "lock=1 admin@elsewhere, today");
        fixture.driver.dialogs().shouldAcceptQuestions = false;
        fixture.page()->validatePage();
        fixture.waitForEndOfRun(u"Nothing was changed"_s);
        QCOMPARE(fixture.driver.dialogs().confirmationQuestions,
                 QStringList{u"Another deployment has not finished: admin@elsewhere, today"_s});
        fixture.checkAgain();
        fixture.deployAndExpectHeadline(kDeployedHeadline);
    }

    void ssh_settings_are_stored_in_the_plan()
    {
        WizardWithFakeNodes fixture(false);
        PlanSession &session = fixture.driver.session();
        fixture.driver.wizard().goToField(u"ssh/keyFile"_s);
        fixture.driver.fill(u"sshUserEdit"_s, u"admin"_s);
        fixture.driver.fill(u"sshKeyFileEdit"_s, u"key"_s);
        fixture.driver.fill(u"sshJumpHostEdit"_s, u"gateway"_s);
        fixture.driver.fill(u"sshPortEdit"_s, u"2222"_s);
        fixture.driver.fill(u"sshOwnerEdit"_s, u"wso2"_s);
        QVERIFY(
            fixture.plan().ssh ==
            SshPlan({u"admin"_s, 2222, u"key"_s, u"gateway"_s, u"wso2"_s, true, true, 600, {}}));
        const SshAccess access = HostAccess(session).sshAccess();
        QCOMPARE(access.keyFile, fixture.path(u"key"_s));
        session.undoStack().undo();
        QCOMPARE(fixture.driver.find<QLineEdit>(u"sshOwnerEdit"_s)->text(), QString());
    }
};

const test::Registration<TestSshDeployTarget, QApplication> registration;

} // namespace das::tst_sshdeploytarget

#include "tst_sshdeploytarget.moc"
