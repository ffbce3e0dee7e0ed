#include "deploy/deploypage.h"
#include "deploy/rolloutmarker.h"
#include "deploy/rolloutmodel.h"
#include "review/changesjob.h"
#include "session/deploymentstate.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/wizarddriver.h"
#include "widgets/statedelegate.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QSettings>
#include <QTabBar>
#include <QTableView>
#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace das {

using test::WizardDriver;

namespace {

/// Prints what the callback of the playbooks would, then ends as Ansible does. A deployment that is
/// not to end by itself waits until it is asked to stop.
const QByteArray kAnsible = R"(#!/bin/sh
here=$(dirname "$0")
touch "$here/connected"
[ "$1" != survey.yml ] || [ ! -e "$here/survey" ] || exec cat "$here/survey"
case $1 in
snapshot.yml) exit 1 ;;
check.yml)
    cat "$here/check.yml"
    ! grep -q '"failed"' "$here/check.yml"
    exit
    ;;
esac
cat "$here/events"
if [ -e "$here/waits" ]; then
    until [ -e "$DAS_SETUP_STOP" ]; do sleep 0.1; done
    exit 99
fi
! grep -q '"failed"' "$here/events"
)";

/// SSH of this computer, which knows the hosts in the file `known`.
const QByteArray kSsh = R"sh(#!/bin/sh
for host; do :; done
printf 'hostname %s\nport 22\nuserknownhostsfile %s/known\n' "$host" "$(dirname "$0")"
)sh";

/// The hosts in the file `keys` answer.
const QByteArray kScan = R"(#!/bin/sh
cat "$(dirname "$0")/keys"
)";

QByteArray milestone(const QString &node, const QString &name, const QString &said = {})
{
    return uR"({"event": "milestone", "host": "%1", "milestone": "%2", "said": "%3"})"_s
               .arg(node, name, said)
               .toUtf8() +
           '\n';
}

/// What survey.yml says of a server that runs, and would have to read another password.
QByteArray survey(const QString &node)
{
    return uR"({"event": "found", "host": "%1", "found": {"runs": true, "files": [)"
           uR"({"path": "conf/master-datasources.xml", "names": ["password"], "restarts": true}]}})"_s
               .arg(node)
               .toUtf8() +
           '\n';
}

/// A wizard on Write, with the sample plan and a stand-in for Ansible.
class WizardWithAnsible {
public:
    explicit WizardWithAnsible(bool checksNodes = true) : m_path(qgetenv("PATH"))
    {
        for (const auto &[name, script] : {std::pair{u"ansible-playbook"_s, kAnsible},
                                           {u"ssh"_s, kSsh},
                                           {u"ssh-keyscan"_s, kScan}})
            QVERIFY_OK(writeFile(path(name), script, kPrivateFileMode | QFile::ExeOwner));
        qputenv("PATH", m_folder.path().toUtf8() + ':' + m_path);
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, m_folder.path()}).exitCode, 0);
        QVERIFY_OK(driver.session().open(path(u"sample.dasplan"_s)));
        driver.wizard().resize(1180, 800);
        QVERIFY(driver.wizard().goToStep(u"write"_s));
        see(u"keys"_s);
        see(u"check.yml"_s, eventsOf(u"reached"_s, u"Debian 12, Java 8, 41 GB free"_s));
        driver.click(u"rolloutTargetRadio"_s);
        driver.click(u"rolloutDatabasesCheck"_s); // there are none
        if (checksNodes)
            driver.click(u"writeRemedyButton"_s);
    }
    ~WizardWithAnsible() { qputenv("PATH", m_path); }

    QString path(const QString &name) const { return m_folder.filePath(name); }
    void givePasswords()
    {
        driver.fill(u"writeDatabasePasswordEdit"_s, u"mysql-pass"_s);
        driver.fill(u"writeSvnPasswordEdit"_s, u"svn-pass"_s);
        QTRY_VERIFY2(page()->isComplete(), qPrintable(page()->reasonNotReady()));
    }
    QByteArray eventsOf(const QString &everyNode, const QString &said = {}) const
    {
        QByteArray events;
        const RolloutProgress progress(plan());
        for (const NodeProgress &node : progress.nodes())
            events += milestone(node.node, everyNode, said);
        return events;
    }
    /// What the next look at the nodes says, by its playbook.
    void see(const QString &playbook, const QByteArray &events = {}) const
    {
        QVERIFY_OK(writeFile(path(playbook), events, kPublicFileMode));
    }
    void seeAll()
    {
        QTRY_COMPARE_WITH_TIMEOUT(headline(), u"7 nodes are ready"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }
    /// What the next run says: this of every node, and that.
    void say(const QString &everyNode, const QByteArray &more = {}) const
    {
        const QString said =
            everyNode == "joined"_L1 ? u"WSO2 Carbon started in 49 sec"_s : QString();
        QVERIFY_OK(writeFile(path(u"events"_s), eventsOf(everyNode, said) + more, kPublicFileMode));
    }
    /// The same of nodes whose files were changed.
    void sayWritten(const QString &everyNode) const
    {
        say(everyNode);
        QByteArray events;
        for (const NodePlan &node : plan().nodes)
            events += milestone(node.id, u"written"_s).replace("}", R"(, "changed": true})");
        QVERIFY_OK(writeFile(path(u"events"_s), events + readFile(path(u"events"_s)).value(),
                             kPublicFileMode));
    }
    /// Presses Next twice for running nodes whose cluster.json is `memory`. Declines the question
    /// of the second press and returns it.
    QString questionAfterSurvey(const QByteArray &memory)
    {
        givePasswords();
        seeAll();
        QByteArray found;
        for (const NodePlan &node : plan().nodes)
            found += survey(node.id).replace(R"("runs")", R"("memory": )" + memory + R"(, "runs")");
        see(u"survey"_s, found);
        driver.dialogs().shouldAcceptQuestions = false;
        page()->validatePage();
        if (QTest::qWaitFor([this] { return !page()->blocksNavigation(); },
                            test::kBackgroundWorkTimeoutMs))
            page()->validatePage();
        return driver.dialogs().confirmations.value(0);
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
    QByteArray m_path;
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
        QVERIFY(!QFile::exists(window.path(u"connected"_s)));
        QCOMPARE(window.driver.reason(), u"Check the nodes to continue"_s);
        window.driver.saveScreenshot(u"rollout-not-checked"_s);
        window.driver.click(u"writeRemedyButton"_s);
        window.seeAll();
        QVERIFY(QFile::remove(window.path(u"connected"_s)));

        window.driver.session().update(
            u"address"_s, [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; });
        QThreadPool::globalInstance()->waitForDone();
        QVERIFY(!QFile::exists(window.path(u"connected"_s)));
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
        sample.say(u"joined"_s);
        QVERIFY(!sample.page()->validatePage());
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.icon(0, RolloutModel::JoinedColumn), u"ok"_s);
        QCOMPARE(sample.cell(0, RolloutModel::TextColumn).data().toString(), u"started in 49 s"_s);
        sample.driver.saveScreenshot(u"rollout-done"_s);
        QVERIFY(sample.page()->validatePage());

        sample.say(u"back"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes restored"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 1);
        QVERIFY(!sample.page()->validatePage()); // it would deploy again
        QTRY_VERIFY(!sample.page()->blocksNavigation());
    }

    void new_hosts_are_trusted_together()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        QByteArray keys;
        for (int i = 0; i < 2; ++i)
            keys += sample.plan().nodes[i].ip.toUtf8() + " ssh-rsa b2xk\n" +
                    sample.plan().nodes[i].ip.toUtf8() + " ssh-ed25519 a2V5\n";
        sample.see(u"keys"_s, keys);
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 unknown host keys"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.cell(1, RolloutModel::TextColumn).data().toString(),
                 u"new key: SHA256:LHDhK3oGRvkiefQnx7OOczTY5Tic/xZ6HcMOc/gmtoM"_s);
        QVERIFY(!sample.page()->isComplete());
        sample.driver.saveScreenshot(u"rollout-new-hosts"_s);
        sample.driver.click(u"writeRemedyButton"_s);
        sample.seeAll();
        QVERIFY(sample.page()->isComplete());
        QCOMPARE(readFile(sample.path(u"known"_s)).value().count(" ssh-ed25519 a2V5\n"), 2);
    }

    void unreachable_nodes_can_be_skipped()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.see(u"check.yml"_s,
                   R"({"event": "failed", "host": "indexer1", "said": )"
                   R"("Failed to connect to the host via ssh: root@10.0.0.5: Permission denied."})"
                   "\n"
                   R"({"event": "failed", "host": "indexer2", "said": "Connection refused"})"
                   "\n");
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 nodes cannot be reached"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(!sample.page()->isComplete());
        QCOMPARE(sample.cell(4, RolloutModel::TextColumn).data().toString(),
                 u"Permission denied."_s);
        sample.driver.saveScreenshot(u"rollout-not-reached"_s);
        emit sample.driver.find<QTableView>(u"rolloutTable"_s)
            ->activated(sample.cell(4, RolloutModel::TextColumn));
        QVERIFY(sample.driver.dialogs().shownTexts.last().contains(u"ssh-add"_s)); // what helps
        sample.see(u"check.yml"_s);
        sample.driver.click(u"writeAlternativeButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"5 nodes are ready"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Deploy to 5 nodes"_s);
    }

    void deploying_to_unready_nodes_needs_confirmation()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.see(u"check.yml"_s,
                   sample.eventsOf(u"reached"_s) +
                       R"({"event": "failed", "host": "analyzer1", "said": "port 7077 is taken",)"
                       R"( "log": ["ok Java 8", "failed port 7077 is taken"]})"
                       "\n"
                       R"({"event": "failed", "host": "analyzer2", "said": "no Java"})"
                       "\n");
        sample.driver.click(u"writeRemedyButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"2 nodes have issues"_s,
                                  test::kBackgroundWorkTimeoutMs);
        sample.driver.saveScreenshot(u"rollout-not-ready"_s);
        emit sample.driver.find<QTableView>(u"rolloutTable"_s)
            ->activated(sample.cell(2, RolloutModel::NodeColumn));
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 1);
        sample.say(u"joined"_s);
        sample.page()->validatePage();
        QCOMPARE(sample.driver.dialogs().shownTexts.size(), 2);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void deployed_plan_skips_the_runbook_and_offers_a_restore()
    {
        WizardWithAnsible sample;
        const auto nextSteps = [&sample] {
            return sample.driver.wizard().page(u"next-steps"_s)->status();
        };
        sample.givePasswords();
        sample.sayWritten(u"joined"_s);
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(nextSteps().summary, u"Not needed"_s);
        QCOMPARE(nextSteps().state, StepState::NotNeeded);

        // As after a restart.
        sample.driver.session().start({});
        QVERIFY(nextSteps().state != StepState::NotNeeded);
        QVERIFY_OK(sample.driver.session().open(sample.path(u"sample.dasplan"_s)));
        QCOMPARE(nextSteps().state, StepState::NotNeeded);
        QVERIFY(sample.driver.wizard().goToStep(u"write"_s));
        auto *tabs = sample.driver.find<QTabBar>(u"writeTabs"_s);
        tabs->setCurrentIndex(1);
        QTRY_VERIFY(sample.driver.find(u"restoreButton"_s)->isEnabled());
        sample.driver.saveScreenshot(u"backups-rolled-out"_s);
        sample.say(u"back"_s);
        sample.driver.click(u"restoreButton"_s);
        QCOMPARE(sample.driver.dialogs().confirmations, QStringList{u"Restore 7 nodes?"_s});
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes restored"_s,
                                  test::kBackgroundWorkTimeoutMs);
        tabs->setCurrentIndex(1);
        QTRY_COMPARE(sample.headline(), u"No deployment to undo"_s);
        QVERIFY(nextSteps().state != StepState::NotNeeded);
    }

    void failure_names_the_node_and_next_resumes_there()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.seeAll();
        sample.say(
            u"configured"_s,
            milestone(u"receiver1"_s, u"joined"_s) + milestone(u"receiver2"_s, u"joined"_s) +
                R"({"event": "failed", "host": "analyzer1", "said": "no line", "log": [)"
                R"("TID: [-1] [] [2026-01-01 10:00:00,000] ERROR {a.B} -  Address already in use {a.B}"]})"
                "\n");
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"analyzer1: A port is in use"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY2(sample.detail().contains(u"2 nodes keep running"_s), qPrintable(sample.detail()));
        QCOMPARE(sample.icon(2, RolloutModel::StartedColumn), u"error"_s);
        QCOMPARE(sample.icon(3, RolloutModel::StartedColumn), u"todo"_s);
        QCOMPARE(sample.cell(6, RolloutModel::TextColumn).data().toString(),
                 u"waits for group 3"_s);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from analyzer1"_s);
        sample.driver.saveScreenshot(u"rollout-failed"_s);
        sample.driver.wizard().resize(1024, 700);
        sample.driver.saveScreenshot(u"rollout-failed-1024x700"_s);
        sample.say(u"joined"_s);
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes have joined the cluster"_s,
                                  test::kBackgroundWorkTimeoutMs);
    }

    void stop_leaves_started_nodes_running()
    {
        WizardWithAnsible sample;
        sample.givePasswords();
        sample.seeAll();
        sample.say(u"configured"_s, milestone(u"receiver1"_s, u"joined"_s));
        QVERIFY_OK(writeFile(sample.path(u"waits"_s), {}, kPublicFileMode));
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.icon(0, RolloutModel::JoinedColumn), u"ok"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QVERIFY(sample.page()->blocksNavigation());
        QTRY_VERIFY(sample.driver.find(u"stopWritingButton"_s)->isVisible());
        sample.driver.saveScreenshot(u"rollout-progress"_s);
        QTest::mouseClick(sample.page()->findChild<QWidget *>(u"stopWritingButton"_s),
                          Qt::LeftButton);
        QCOMPARE(sample.driver.find<QLabel>(u"writeProgressHeadline"_s)->text(),
                 u"Stopping after the current step"_s);
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"Stopped: 1 node is running"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from receiver2"_s);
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
        QByteArray found;
        for (const NodePlan &node : sample.plan().nodes)
            found += survey(node.id);
        QVERIFY_OK(writeFile(sample.path(u"survey"_s), found, kPublicFileMode));
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"7 nodes will change, one after another"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Change 7 nodes"_s);
        QCOMPARE(sample.cell(0, RolloutModel::NodeColumn).data().toString(), u"dashboard"_s);
        QVERIFY(sample.cell(6, RolloutModel::TextColumn)
                    .data()
                    .toString()
                    .startsWith(u"restarts: password"_s));
        sample.driver.saveScreenshot(u"rollout-told"_s);
        QVERIFY_OK(writeFile(sample.path(u"events"_s),
                             milestone(u"dashboard"_s, u"joined"_s) +
                                 R"({"event": "failed", "host": "indexer2", "said": "no line"})"
                                 "\n" +
                                 milestone(u"indexer2"_s, u"joined"_s),
                             kPublicFileMode));
        sample.page()->validatePage();
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"indexer2: no line"_s,
                                  test::kBackgroundWorkTimeoutMs);
        QCOMPARE(sample.detail(),
                 u"It is running again with its previous files. The other nodes keep running."_s);
        QCOMPARE(sample.page()->buttonText(QWizard::NextButton), u"&Resume from indexer2"_s);
        sample.driver.saveScreenshot(u"rollout-changefailed"_s);
    }

    void removing_a_node_needs_confirmation()
    {
        WizardWithAnsible sample;
        const QString question = sample.questionAfterSurvey(
            R"({"nodes": [{"id": "old", "address": "192.0.2.99", "home": "/opt/das"}]})");
        QCOMPARE(question, u"Remove 1 node from the cluster?"_s);
        QVERIFY(!sample.page()->blocksNavigation());
    }

    void replacing_an_unfinished_deployment_needs_confirmation()
    {
        WizardWithAnsible sample;
        const QString question = sample.questionAfterSurvey(
            R"({"open": true, "by": {"who": "admin@elsewhere", "folder": "/none", "since": "today"}})");
        QCOMPARE(question, u"Replace the unfinished deployment?"_s);
        QVERIFY(!sample.page()->blocksNavigation());
    }

    void failure_to_update_the_snapshots_is_reported()
    {
        WizardWithAnsible sample(false);
        ClusterWork work = workOf(sample.driver.session());
        work.plan.nodes.first().snapshot = sample.path(u"receiver1.snapshot"_s);
        sample.say(u"back"_s);
        const Result<RolloutEnd> end = rollout(work, RolloutKind::PutBack, {},
                                               [](const QList<NodeProgress> &) { return true; });
        QVERIFY_OK(end);
        QVERIFY(end->isDone);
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
        QVERIFY(sample.detail().contains(u"apt install ansible-core"_s));
        QVERIFY(!sample.driver.isNextEnabled());
    }
};

} // namespace das

QTEST_MAIN(das::TestRolloutTarget)
#include "tst_rollouttarget.moc"
