#include "deploy/deployment.h"
#include "deploy/deploymentrecords.h"
#include "deploy/deploypage.h"
#include "deploy/rolloutmarker.h"
#include "deploy/rolloutmodel.h"
#include "diagram/diagramview.h"
#include "review/plannedchanges.h"
#include "session/deploymentstate.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/windowtexts.h"
#include "support/wizarddriver.h"
#include "widgets/statedelegate.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QTabBar>
#include <QTableView>
#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace das {

using test::WizardDriver;

namespace {

/// A wizard on the Deploy page, with the sample plan and simulated nodes.
class WizardWithAnsible {
public:
    explicit WizardWithAnsible(bool checksNodes = true)
    {
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()}).exitCode, 0);
        QVERIFY_OK(driver.session().open(path(u"sample.dasplan"_s)));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"write"_s));
        driver.click(u"rolloutTargetRadio"_s);
        driver.click(u"rolloutDatabasesCheck"_s); // There is no database server.
        if (checksNodes)
            driver.click(u"writeRemedyButton"_s);
    }

    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString addressOf(const QString &node) const { return plan().node(node)->ip; }
    void givePasswords()
    {
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(page()->isComplete(), qPrintable(page()->reasonNotReady()),
                                  test::kBackgroundWorkTimeoutMs);
        nodes.expectDeployment(workOf(driver.session()));
    }
    void seeAll()
    {
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes are ready"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }
    /// Presses Next twice, declines the question of the second press, and returns that question.
    QString questionAfterInspection()
    {
        driver.dialogs().shouldAcceptQuestions = false;
        page()->validatePage();
        if (QTest::qWaitFor([this] { return !page()->blocksNavigation(); },
                            test::kBackgroundWorkTimeoutMs))
            page()->validatePage();
        return driver.dialogs().confirmations.value(0);
    }
    /// Presses Next, accepts all questions, and waits for the given headline.
    void deployUntil(const QString &expectedHeadline)
    {
        driver.dialogs().shouldAcceptQuestions = true;
        page()->validatePage();
        QTRY_VERIFY_WITH_TIMEOUT(!page()->blocksNavigation(), test::kBackgroundWorkTimeoutMs);
        QCOMPARE(headline(), expectedHeadline);
    }
    const ClusterPlan &plan() const { return driver.session().plan(); }
    DeployPage *page() { return qobject_cast<DeployPage *>(driver.wizard().page(u"write"_s)); }
    QString headline() { return driver.find<QLabel>(u"writeHeadline"_s)->text(); }
    QString detail() { return driver.find<QLabel>(u"writeDetail"_s)->text(); }
    QModelIndex cell(int row, RolloutModel::Column column)
    {
        return driver.find<QTableView>(u"rolloutTable"_s)->model()->index(row, column);
    }
    QString icon(int row, RolloutModel::Column column)
    {
        return cell(row, column).data(StateDelegate::IconNameRole).toString();
    }

    QTemporaryDir m_folder;
    test::FakeNodes nodes;
    mutable WizardDriver driver;
};

} // namespace

class TestRolloutTarget : public QObject {
    Q_OBJECT

private slots:
    void nothing_connects_before_the_user_asks()
    {
        WizardWithAnsible window(false);
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(!window.nodes.takeWasContacted());
        QCOMPARE(window.driver.reason(), u"Check the nodes to continue"_s);
        window.driver.saveScreenshot(u"rollout-not-checked"_s);
        window.driver.click(u"writeRemedyButton"_s);
        window.seeAll();
        QVERIFY(window.nodes.takeWasContacted());

        window.driver.session().update(
            u"address"_s, [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; });
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(!window.nodes.takeWasContacted());
    }

    void files_that_were_not_reviewed_are_shown_before_they_change()
    {
        WizardWithAnsible sample(false);
        // The record makes the review expect nodes that match the plan, but they are unconfigured.
        QList<NodeProgress> deployed = initialProgress(sample.plan());
        for (NodeProgress &node : deployed) {
            node.step = DeploymentStep::Joined;
            node.hasChangedFiles = true;
        }
        recordDeployment(sample.plan(), DeploymentKind::Deploy, deployed);
        sample.driver.click(u"writeRemedyButton"_s);
        sample.givePasswords();
        QCOMPARE(PlannedChanges::of(sample.driver.session()).preview().fileCount(), 0);
        sample.page()->validatePage();
        QTRY_VERIFY_WITH_TIMEOUT(!sample.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
        QVERIFY2(sample.headline().contains(u"not reviewed"_s), qPrintable(sample.headline()));
        QCOMPARE(sample.icon(0, RolloutModel::ConfiguredColumn), u"todo"_s);
        sample.driver.saveScreenshot(u"rollout-not-reviewed"_s);
        sample.driver.click(u"writeAlternativeButton"_s);
        QVERIFY(sample.driver.dialogs().shownTexts.last().contains(
            u"indexer1: repository/conf/carbon.xml"_s));
        sample.deployUntil(u"7 nodes have joined the cluster"_s);
    }

    void nodes_are_checked_deployed_and_restored()
    {
        WizardWithAnsible sample;
        const QAbstractItemModelTester tester(
            sample.driver.find<QTableView>(u"rolloutTable"_s)->model());
        QCOMPARE(sample.headline(), u"Checking 7 nodes"_s);
        QVERIFY(!sample.page()->blocksNavigation());
        sample.seeAll();
        QCOMPARE(sample.cell(6, RolloutModel::TextColumn).data().toString(),
                 u"Debian 12, Java 8, 41 GB free"_s);
        QCOMPARE(sample.icon(6, RolloutModel::ReachedColumn), u"ok"_s);
        QCOMPARE(sample.icon(6, RolloutModel::ConfiguredColumn), u"todo"_s);
        sample.driver.saveScreenshot(u"rollout-ready"_s);

        sample.givePasswords();
        QVERIFY(!sample.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.icon(0, RolloutModel::JoinedColumn), u"ok"_s);
        QCOMPARE(sample.cell(0, RolloutModel::TextColumn).data().toString(), u"started in 49 s"_s);
        sample.driver.saveScreenshot(u"rollout-done"_s);
        QVERIFY(sample.page()->validatePage());

        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes restored"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 1);
        QVERIFY(!sample.page()->validatePage()); // it would deploy again
        QTRY_VERIFY_WITH_TIMEOUT(!sample.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void new_hosts_are_trusted_together()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.setUnknownKey(sample.addressOf(u"receiver1"_s), "SHA256:first");
        sample.nodes.setUnknownKey(sample.addressOf(u"receiver2"_s), "SHA256:second");
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 unknown host keys"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.cell(1, RolloutModel::TextColumn).data().toString(),
                 u"new key: SHA256:second"_s);
        QVERIFY(!sample.page()->isComplete());
        sample.driver.saveScreenshot(u"rollout-new-hosts"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        sample.seeAll();
        QVERIFY(sample.page()->isComplete());
    }

    void unreachable_nodes_can_be_skipped()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.setSshError(sample.addressOf(u"indexer1"_s),
                                 "root@10.0.0.5: Permission denied (publickey).");
        sample.nodes.setSshError(sample.addressOf(u"indexer2"_s),
                                 "ssh: connect to host 10.0.0.6 port 22: Connection refused");
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 nodes cannot be reached"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!sample.page()->isComplete());
        QCOMPARE(sample.icon(4, RolloutModel::ReachedColumn), u"error"_s);
        QTRY_COMPARE(sample.driver.find<QTableView>(u"rolloutTable"_s)->currentIndex().row(), 4);
        sample.driver.saveScreenshot(u"rollout-not-reached"_s);
        emit sample.driver.find<QTableView>(u"rolloutTable"_s)
            ->activated(sample.cell(4, RolloutModel::TextColumn));
        QVERIFY(sample.driver.dialogs().shownTexts.last().contains(u"ssh-add"_s)); // what helps
        sample.driver.click(u"writeAlternativeButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"5 nodes are ready"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Deploy to 5 nodes"_s);
    }

    void wrong_ssh_user_is_named_in_the_headline()
    {
        WizardWithAnsible sample(false);
        for (const NodePlan &node : sample.plan().nodes)
            sample.nodes.setSshError(node.ip, "admin@host: Permission denied (publickey).");
        sample.driver.fill(u"rolloutUserEdit"_s, u"admin"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"Access denied for admin"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(sample.detail().contains("ssh-copy-id"_L1), qPrintable(sample.detail()));
        sample.driver.saveScreenshot(u"rollout-denied"_s);
    }

    void progress_names_the_phase_before_any_file_changes()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.seeAll();
        sample.nodes.setHeld(sample.addressOf(u"analyzer1"_s), u"status"_s, true);
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.driver.find<QLabel>(u"writeProgressHeadline"_s)->text(),
                                  u"Inspecting the nodes"_s, test::kBackgroundWorkTimeoutMs);
        sample.nodes.setHeld(sample.addressOf(u"analyzer1"_s), u"status"_s, false);
        QTRY_VERIFY_WITH_TIMEOUT(!sample.page()->blocksNavigation(),
                                 test::kBackgroundWorkTimeoutMs);
    }

    void deploying_to_unready_nodes_needs_confirmation()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.setFailure(sample.addressOf(u"analyzer1"_s), u"check"_s,
                                "failed=port 7077 is taken");
        sample.nodes.setFailure(sample.addressOf(u"analyzer2"_s), u"check"_s, "failed=no Java");
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 nodes have issues"_s,
                                  test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"rollout-not-ready"_s);
        emit sample.driver.find<QTableView>(u"rolloutTable"_s)
            ->activated(sample.cell(2, RolloutModel::NodeColumn));
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 1);
        sample.page()->validatePage();
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 2);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void reopened_plan_offers_to_undo_its_deployment()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);

        // As after a restart.
        sample.driver.session().start({});
        QVERIFY_OK(sample.driver.session().open(sample.path(u"sample.dasplan"_s)));
        QVERIFY(sample.driver.wizard().goToStep(u"write"_s));
        auto *tabs = sample.driver.find<QTabBar>(u"writeTabs"_s);
        tabs->setCurrentIndex(1);
        QTRY_VERIFY(sample.driver.find(u"restoreButton"_s)->isEnabled());
        sample.driver.saveScreenshot(u"backups-rolled-out"_s);
        sample.driver.click(u"restoreButton"_s);
        QCOMPARE(sample.driver.dialogs().confirmations, QStringList{u"Restore 7 nodes?"_s});
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes restored"_s,
                                  test::kBackgroundWorkTimeoutMs);
        tabs->setCurrentIndex(1);
        QTRY_COMPARE(sample.headline(), u"No deployment to undo"_s);
    }

    void failure_names_the_node_and_next_resumes_there()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.seeAll();
        const QString analyzer = sample.addressOf(u"analyzer1"_s);
        sample.nodes.setFailure(analyzer, u"start"_s,
                                "error=The server has ended\nlog=TID: [-1] [] [2026-01-01 "
                                "10:00:00,000] ERROR {a.B} -  Address already in use {a.B}");
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"analyzer1: A port is in use"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(sample.detail().contains(u"2 nodes keep running"_s), qPrintable(sample.detail()));
        QCOMPARE(sample.icon(2, RolloutModel::StartedColumn), u"error"_s);
        QCOMPARE(sample.icon(4, RolloutModel::StartedColumn), u"todo"_s);
        QCOMPARE(sample.cell(6, RolloutModel::TextColumn).data().toString(),
                 u"waits for other nodes"_s);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from analyzer1"_s);
        QVERIFY(test::duplicateMnemonics(sample.driver.wizard()).isEmpty());
        sample.driver.saveScreenshot(u"rollout-failed"_s);
        sample.driver.wizard().resize(1024, 700);
        sample.driver.saveScreenshot(u"rollout-failed-1024x700"_s);
        sample.nodes.setFailure(analyzer, u"start"_s, {});
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void stop_leaves_started_nodes_running()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.seeAll();
        sample.nodes.setHeld(sample.addressOf(u"analyzer1"_s), u"start"_s, true);
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.icon(2, RolloutModel::StartedColumn), u"running"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(sample.page()->blocksNavigation());
        QTRY_VERIFY(sample.driver.find(u"stopWritingButton"_s)->isVisible());
        sample.driver.saveScreenshot(u"rollout-progress"_s);
        const auto *drawing = sample.driver.find<DiagramView>(u"rolloutView"_s);
        QVERIFY(drawing->isVisible());
        QVERIFY(drawing->hasFocus());
        QCOMPARE(drawing->card(u"node:receiver1"_s).label, u"receiver1, Joined"_s);
        QCOMPARE(drawing->card(u"node:analyzer1"_s).label, u"analyzer1, In progress"_s);
        QCOMPARE(drawing->card(u"node:indexer1"_s).label, u"indexer1, Configured"_s);
        QTest::mouseClick(sample.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QCOMPARE(sample.driver.find<QLabel>(u"writeProgressHeadline"_s)->text(),
                 u"Stopping after the current step"_s);
        sample.nodes.setHeld(sample.addressOf(u"analyzer1"_s), u"start"_s, false);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"Stopped: 4 nodes are running"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from indexer1"_s);
        QVERIFY(sample.driver.find(u"rolloutTable"_s)->isVisible());
    }

    void next_start_reports_an_interrupted_deployment()
    {
        WizardWithAnsible sample;
        const QString plan = sample.path(u"sample.dasplan"_s);
        QStringList &shown = sample.driver.dialogs().shownTexts;
        RolloutMarker running;
        running.begin(plan);
        sample.driver.wizard().offerRecovery();
        QCOMPARE(shown, QStringList()); // that window is there
        running.end();

        QSettings().setValue(u"rollout/underWay"_s, plan); // what a killed one leaves
        sample.driver.session().start({});
        sample.driver.wizard().goToStep(u"start"_s);
        sample.driver.wizard().offerRecovery();
        QCOMPARE(shown, QStringList{u"DAS Setup closed during a deployment"_s});
        QCOMPARE(sample.driver.session().filePath(), plan);
        QCOMPARE(sample.driver.step(), u"write"_s);
        sample.driver.wizard().offerRecovery();
        QCOMPARE(shown.size(), 1);

        QSettings().setValue(u"rollout/underWay"_s, plan);
        const ClusterPlan changed = sample.driver.session().plan();
        sample.driver.session().start(changed, true); // it is not saved, and stays
        sample.driver.wizard().goToStep(u"start"_s);
        sample.driver.wizard().offerRecovery();
        QCOMPARE(sample.driver.step(), u"start"_s);
    }

    void running_servers_change_only_after_the_order_is_shown()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.runWithOutdatedFiles(sample.plan());
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes will change, one after another"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Change 7 nodes"_s);
        QCOMPARE(sample.cell(0, RolloutModel::NodeColumn).data().toString(), u"dashboard"_s);
        QVERIFY(sample.cell(6, RolloutModel::TextColumn)
                    .data()
                    .toString()
                    .startsWith(u"restarts, because its files have changed"_s));
        sample.driver.saveScreenshot(u"rollout-told"_s);
        sample.nodes.setFailure(sample.addressOf(u"indexer2"_s), u"restart"_s, "error=no line");
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"indexer2: no line"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.detail(), u"Its server is still running. The other nodes keep running."_s);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from indexer2"_s);
        sample.driver.saveScreenshot(u"rollout-changefailed"_s);
    }

    void removing_a_node_needs_confirmation()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.addFormerNode(sample.plan(), {u"old"_s, u"192.0.2.99"_s, u"/opt/das"_s});
        QCOMPARE(sample.questionAfterInspection(), u"Remove 1 node from the cluster?"_s);
        QVERIFY(!sample.page()->blocksNavigation());
        sample.deployUntil(u"7 nodes have joined the cluster"_s);
    }

    void replacing_an_unfinished_deployment_needs_confirmation()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.addStatus(sample.addressOf(u"indexer1"_s), "lock=1 admin@elsewhere, today");
        QCOMPARE(sample.questionAfterInspection(), u"Replace the unfinished deployment?"_s);
        QVERIFY(!sample.page()->blocksNavigation());
        sample.deployUntil(u"7 nodes have joined the cluster"_s);
    }

    void ssh_fields_edit_the_plan_except_for_the_password()
    {
        WizardWithAnsible sample(false);
        PlanSession &session = sample.driver.session();
        sample.driver.fill(u"rolloutUserEdit"_s, u"admin"_s);
        sample.driver.fill(u"rolloutKeyFileEdit"_s, u"key"_s);
        sample.driver.fill(u"rolloutJumpHostEdit"_s, u"gateway"_s);
        sample.driver.fill(u"rolloutPortEdit"_s, u"2222"_s);
        sample.driver.fill(u"rolloutOwnerEdit"_s, u"wso2"_s);
        sample.driver.fill(u"rolloutPasswordEdit"_s, u"secret"_s);
        QVERIFY(sample.plan().ssh ==
                SshPlan({u"admin"_s, 2222, u"key"_s, u"gateway"_s, u"wso2"_s, {}}));
        const SshAccess access = DeploymentState::of(session).access();
        QCOMPARE(access.keyFile, sample.path(u"key"_s));
        QCOMPARE(access.password, u"secret"_s);
        session.undoStack().undo();
        QCOMPARE(sample.driver.find<QLineEdit>(u"rolloutOwnerEdit"_s)->text(), QString());
    }

    void failure_to_update_the_snapshots_is_reported()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.nodes.runWithOutdatedFiles(sample.plan());
        ClusterWork work = workOf(sample.driver.session());
        work.plan.nodes.first().snapshot = sample.path(u"receiver1.snapshot"_s);
        QVERIFY_OK(writeFile(work.plan.nodes.first().snapshot, "das-setup-snapshot 1\n",
                             kPrivateFileMode));
        const Result<DeploymentResult> end = deploy(work, {.kind = DeploymentKind::Undo});
        QVERIFY_OK(end);
        QVERIFY(end->outcome == DeploymentResult::Outcome::Done);
        QVERIFY2(end->warning.contains(u"snapshots of the plan were not updated"_s),
                 qPrintable(end->warning));
    }

    void missing_ansible_shows_how_to_install_it()
    {
        WizardWithAnsible sample;
        sample.seeAll();
        qputenv("PATH", sample.path(u"nothing"_s).toUtf8());
        sample.driver.click(u"rolloutTargetRadio"_s);
        QCOMPARE(sample.headline(), u"Ansible is not installed on this computer"_s);
        QVERIFY(sample.detail().contains(u"program ansible-playbook"_s));
        QVERIFY(!sample.driver.isNextEnabled());
    }
};

} // namespace das

QTEST_MAIN(das::TestRolloutTarget)
#include "tst_rollouttarget.moc"
