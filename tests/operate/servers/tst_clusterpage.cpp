#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/plan/secrets.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/look/desktoplook.h"
#include "frame/page/planpage.h"
#include "frame/session/deploymentstate.h"
#include "frame/widgets/checklist.h"
#include "operate/rollout/deployonhosts.h"
#include "operate/status/clustermonitor.h"
#include "setup/diagram/diagramview.h"
#include "setup/drawing/topologystate.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/fakenodes.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/scenario.h"
#include "support/serverprocess.h"
#include "support/standinhbase.h"
#include "support/standinjava.h"
#include "support/standinreceiver.h"
#include "support/standinservices.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QInputDialog>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTimer>

#include <csignal>
#include <list>

using namespace Qt::StringLiterals;

namespace das::tst_clusterpage {

namespace {

constexpr int kCheckTimeoutMs = 120'000;

/// Opens the wizard on its Cluster page, and reads what the page shows.
struct ClusterPageFixture {
    explicit ClusterPageFixture(const ClusterPlan &plan) : driver(plan)
    {
        driver.wizard().resize(1366, 768);
        driver.wizard().goToStep(u"cluster"_s);
        view = driver.find<DiagramView>(u"clusterView"_s);
    }

    QString label(const QString &node) const { return view->card(u"node:"_s + node).label; }
    QString headline() { return driver.find<QLabel>(u"pageTitle"_s)->text(); }
    StepStatus status() { return driver.wizard().page(u"cluster"_s)->status(); }
    QString firstIssueTitle()
    {
        return driver.find<CheckList>(u"clusterDetails"_s)->rows().value(0).title;
    }
    /// Returns the texts of the page's buttons, without its links.
    QStringList visibleButtonTexts()
    {
        QStringList texts;
        for (const QPushButton *button :
             driver.wizard().currentPage()->findChildren<QPushButton *>()) {
            if (button->isVisible() && !button->isFlat())
                texts.append(button->text());
        }
        return texts;
    }
    bool draws(const QString &text) const
    {
        return std::ranges::any_of(view->diagram().texts, [&text](const DiagramText &drawn) {
            return std::ranges::any_of(
                drawn.runs, [&text](const TextRun &run) { return run.text.contains(text); });
        });
    }
    ColourRole arrowColour(const QString &id) const
    {
        return std::ranges::find(view->diagram().arrows, id, &DiagramArrow::id)->colour;
    }
    bool hasGreenIcon() const
    {
        return std::ranges::count(view->diagram().icons, ColourRole::Passed, &DiagramIcon::colour) >
               0;
    }
    /// Waits for a password dialog and answers it. Returns its label, or nothing if none appears.
    static QString enterPassword(const QString &password)
    {
        const auto findPasswordDialog = [] {
            return qobject_cast<QInputDialog *>(QApplication::activeModalWidget());
        };
        if (!QTest::qWaitFor([&] { return findPasswordDialog() != nullptr; }, kCheckTimeoutMs) ||
            findPasswordDialog()->textEchoMode() != QLineEdit::Password)
            return {};
        const QString label = findPasswordDialog()->labelText();
        findPasswordDialog()->setTextValue(password);
        findPasswordDialog()->accept();
        return label;
    }
    bool waitForNodeState(const QString &node, const QString &state) const
    {
        return QTest::qWaitFor([&] { return label(node).section(u", "_s, 1, 1) == state; },
                               kCheckTimeoutMs);
    }

    bool waitUntilCommandHasEnded()
    {
        return QTest::qWaitFor([this] { return driver.find(u"startAndStopButton"_s)->isEnabled(); },
                               kCheckTimeoutMs);
    }

    test::WizardDriver driver;
    DiagramView *view = nullptr;
};

ClusterPlan remoteHaPairPlan()
{
    return samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
}

/// Saves a plan whose installation folders are in `folder`. It has seven nodes in an exhaustive
/// run, and otherwise two receivers and a node with all other roles.
ClusterPlan createLocalCluster(const QString &folder)
{
    if (test::isExhaustiveRun())
        return test::samplePlanWithHomes(folder);
    ClusterPlan plan =
        test::samplePlanWithHomes(folder, {u"receiver1"_s, u"receiver2"_s, u"dashboard"_s});
    plan.nodes.first().roles = Role::Receiver;
    plan.nodes.last().roles |= Role::Indexer | Role::Analyzer;
    if (!writeFile(test::samplePlanPath(folder), planToJson(plan), kPublicFileMode))
        qFatal("The plan cannot be saved.");
    return plan;
}

} // namespace

/// Tests the wizard's Cluster page with installation folders on this computer. The script
/// node.sh is real, but java is a fake, and so is ssh in the sign-in tests.
class TestClusterPage : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    std::optional<QTemporaryDir> m_folder;
    test::StandInJava m_java;
    std::optional<test::StandInServices> m_services;
    std::optional<test::StandInHBase> m_hbase;
    ClusterPlan m_plan;

    /// Sets m_plan to a new cluster whose folders are written, and whose servers have never run.
    void deployNewCluster()
    {
        m_plan = createLocalCluster(m_folder.emplace().path());
        const test::CliRun run = test::runCliCommand(
            {u"deploy"_s, test::samplePlanPath(m_folder->path()), u"--local"_s});
        QVERIFY2(run.exitCode == 0, run.err.constData());
    }
    Result<> startServer(const QString &node) const
    {
        return operateHosts({m_plan, {}, {}, profileById(m_plan.product)}, HostOperation::Start,
                            {.isLocal = true, .selectedNode = node})
            .and_then([](const DeploymentResult &result) {
                return result.firstFailureText().isEmpty() ? Result<>()
                                                           : fail(result.firstFailureText());
            });
    }
    QString runningSummary(qsizetype count) const
    {
        return u"%1 of %2 running"_s.arg(count).arg(m_plan.nodes.size());
    }
    int serverProcessIdForNode(const QString &node) const
    {
        return test::StandInJava::serverProcessId(m_plan.node(node)->home);
    }
    bool killServer(const QString &node) const
    {
        return serverProcessIdForNode(node) > 0 &&
               ::kill(serverProcessIdForNode(node), SIGKILL) == 0;
    }

private slots:
    void initTestCase()
    {
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("this user may not create a network namespace");
        applyStyleAndPalette();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "s3cret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "s3cret");
        qputenv("JAVA_HOME", m_java.home().toUtf8());
        for (const NodePlan &node :
             samplePlan(Pattern::FullyDistributed, kSamplePackProductId).nodes)
            QVERIFY(test::NetworkSandbox::addLoopbackAddress(node.ip.toLatin1()));
    }

    void no_host_is_contacted_until_the_user_asks()
    {
        const test::FakeNodes nodes;
        ClusterPageFixture page(remoteHaPairPlan());
        QCOMPARE(page.headline(), u"The cluster is not observed"_s);
        QCOMPARE(page.visibleButtonTexts(), QStringList(u"S&ign in to the nodes"_s));
        QVERIFY(!page.view->isVisible() && !page.driver.find(u"verdictBar"_s)->isVisible());
        QVERIFY(page.driver.detail().contains("/carbon"_L1));
        page.driver.click(u"copyPublishersButton"_s);
        QVERIFY(QApplication::clipboard()->text().contains("tcp://"_L1));
        QVERIFY(!nodes.wasContactedSinceLastCall());
        page.driver.saveScreenshot(u"cluster-not-checked"_s);
        page.driver.click(u"checkClusterButton"_s);
        QVERIFY(page.waitForNodeState(u"node1"_s, u"Not started"_s));
        QCOMPARE(page.headline(), u"The cluster was not started yet"_s);
        QCOMPARE(page.status().state, State::NotChecked);
        QVERIFY(page.view->isVisible() && !page.driver.find(u"clusterAddresses"_s)->isVisible());
        page.driver.saveScreenshot(u"cluster-not-started"_s);
        QVERIFY(nodes.wasContactedSinceLastCall());
    }

    void drawing_shows_what_is_deployed_and_not_what_is_planned()
    {
        DAS_RUN_STEP(deployNewCluster());
        ClusterPlan edited = m_plan;
        edited.eventStore.eventRetentionDays = 30;
        edited.nodes.last().id = u"renamed"_s;
        ClusterPageFixture page(edited);
        QVERIFY(page.waitForNodeState(u"receiver1"_s, u"Not started"_s));
        page.driver.saveScreenshot(u"cluster-edited"_s);
        QVERIFY(page.draws(u"Events are never deleted"_s) && !page.draws(u"renamed"_s));
        QVERIFY(!page.driver.detail().contains("shows the plan"_L1));
    }

    void drawing_claims_no_purging_of_nodes_that_have_stored_no_plan()
    {
        const test::FakeNodes nodes;
        ClusterPlan plan = remoteHaPairPlan();
        plan.eventStore.eventRetentionDays = 30;
        ClusterPageFixture page(plan);
        page.driver.click(u"checkClusterButton"_s);
        QVERIFY(page.waitForNodeState(u"node1"_s, u"Not started"_s));
        QVERIFY(page.draws(u"Event store"_s) && !page.draws(u"deleted"_s));
        QVERIFY(page.driver.detail().contains("The drawing shows the plan"_L1));
    }

    void local_folder_is_not_mistaken_for_a_remote_node()
    {
        DAS_RUN_STEP(deployNewCluster());
        ClusterPlan plan = m_plan;
        plan.nodes[0].ip = u"203.0.113.9"_s;
        ClusterPageFixture page(plan);
        QCOMPARE(page.headline(), u"The cluster is not observed"_s);
    }

    void cluster_without_access_is_grey_and_leads_to_the_ssh_settings()
    {
        const test::FakeNodes nodes;
        const ClusterPlan plan = remoteHaPairPlan();
        for (const NodePlan &node : plan.nodes)
            nodes.setUnknownHostKey(node.ip, "SHA256:abc");
        ClusterPageFixture page(plan);
        page.driver.dialogs().shouldAcceptQuestions = false;
        page.driver.click(u"checkClusterButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page.driver.find(u"signInObstacles"_s)->isVisible(),
                                 kCheckTimeoutMs);
        page.driver.saveScreenshot(u"cluster-no-access"_s);
        QCOMPARE(page.headline(), u"The cluster is not observed"_s);
        QCOMPARE(page.status().summary, u"Not observed"_s);
        QVERIFY(!page.view->isVisible());
        QCOMPARE(page.driver.find<CheckList>(u"signInObstacles"_s)->rows()[0].icon, u"todo"_s);
        page.driver.click(u"sshSettingsLink"_s);
        QVERIFY(page.driver.find(u"sshUserEdit"_s)->hasFocus());
    }

    void declined_host_key_leaves_the_node_unreachable()
    {
        const test::FakeNodes nodes;
        nodes.setUnknownHostKey(remoteHaPairPlan().nodes[1].ip, "SHA256:abc");
        ClusterPageFixture page(remoteHaPairPlan());
        page.driver.dialogs().shouldAcceptQuestions = false;
        page.driver.click(u"checkClusterButton"_s);
        QVERIFY(page.waitForNodeState(u"node2"_s, u"Unreachable"_s));
        QCOMPARE(page.driver.dialogs().confirmationQuestions.size(), 1);
        page.view->selectCard(u"node:node2"_s);
        QVERIFY(!page.driver.find(u"restartServerButton"_s)->isVisible());

        page.driver.dialogs().shouldAcceptQuestions = true;
        page.driver.click(u"signInAgainButton"_s);
        QVERIFY(page.waitForNodeState(u"node2"_s, u"Not started"_s));
    }

    void mistyped_password_is_asked_again_and_the_right_one_is_kept_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<QString>("denial");
        QTest::newRow("SSH") << u"SSH"_s << u"Access denied"_s;
        QTest::newRow("sudo") << u"sudo"_s << u"The password for sudo is wrong"_s;
    }

    void mistyped_password_is_asked_again_and_the_right_one_is_kept()
    {
        QFETCH(const QString, program);
        QFETCH(const QString, denial);
        const test::FakeNodes nodes;
        ClusterPlan plan = remoteHaPairPlan();
        plan.ssh.owner = u"wso2"_s;
        if (program == "SSH"_L1)
            nodes.setSshPassword(plan.nodes[1].ip, "right");
        else
            nodes.setSudoPassword(plan.nodes[1].ip, "right");
        const QString question = u"Password for %1 on %2"_s.arg(program, plan.nodes[1].ip);
        ClusterPageFixture page(plan);
        page.driver.click(u"checkClusterButton"_s);
        QCOMPARE(ClusterPageFixture::enterPassword(u"wrong"_s), question);
        QVERIFY(page.waitForNodeState(u"node2"_s, u"Unreachable"_s));
        page.view->selectCard(u"node:node2"_s);
        QVERIFY2(page.firstIssueTitle().contains(denial), qPrintable(page.firstIssueTitle()));

        page.driver.click(u"signInAgainButton"_s);
        QCOMPARE(ClusterPageFixture::enterPassword(u"right"_s), question);
        QVERIFY(page.waitForNodeState(u"node2"_s, u"Not started"_s));

        page.driver.click(u"signInAgainButton"_s);
        QCOMPARE(page.label(u"node2"_s), u"node2, Unknown"_s);
        QVERIFY(page.waitForNodeState(u"node2"_s, u"Not started"_s));
    }

    void opening_a_deployed_plan_shows_and_checks_the_cluster()
    {
        const test::FakeNodes nodes;
        test::WizardDriver driver;
        const QString file = driver.files().path(u"pair.dasplan"_s);
        QVERIFY(writeFile(file, planToJson(remoteHaPairPlan()), kPublicFileMode));
        QVERIFY(driver.session().open(file));
        driver.session().deploymentState().markAsDeployed();
        driver.session().start({});
        QVERIFY(driver.session().open(file));
        driver.wizard().showOpenedPlan();
        QCOMPARE(driver.step(), u"cluster"_s);
        QTRY_COMPARE_WITH_TIMEOUT(driver.wizard().page(u"cluster"_s)->status().summary,
                                  u"0 of 2 running"_s, kCheckTimeoutMs);
    }

    void test_event_highlights_its_route_in_the_diagram_data()
    {
        QTest::addColumn<bool>("isPasswordRight");
        QTest::newRow("arrives") << true;
        QTest::newRow("access denied") << false;
    }

    void test_event_highlights_its_route_in_the_diagram()
    {
        QFETCH(const bool, isPasswordRight);
        const QTemporaryDir folder;
        ClusterPlan plan = test::samplePlanWithHomes(folder.path());
        const test::StandInServices services;
        services.configurePlan(plan);
        const QSslConfiguration tls = test::selfSignedConfiguration(u"localhost"_s);
        test::FakeClusterState backend;
        backend.password = "other";
        std::list<test::StandInReceiver> servers;
        for (NodePlan &node : plan.nodes) {
            node.portOffset = 100;
            servers.emplace_back(node, tls, backend);
        }
        QTimer artifactDeploymentTimer;
        artifactDeploymentTimer.callOnTimeout([&] {
            for (test::StandInReceiver &server : servers)
                server.deployArtifactsFrom(plan.node(plan.deploymentSync.autoCommitNodeId)->home);
        });
        artifactDeploymentTimer.start(50);

        ClusterPageFixture page(plan);
        QTRY_VERIFY_WITH_TIMEOUT(page.driver.find(u"sendTestEventButton"_s)->isEnabled(),
                                 kCheckTimeoutMs);
        page.driver.click(u"sendTestEventButton"_s);
        QCOMPARE(ClusterPageFixture::enterPassword(isPasswordRight ? u"other"_s : u"wrong"_s),
                 u"Password of the DAS user admin"_s);
        const auto *title = page.driver.find<QLabel>(u"clusterDetailsTitle"_s);
        QTRY_VERIFY_WITH_TIMEOUT(title->text().startsWith("Test event at"_L1), kCheckTimeoutMs);
        page.driver.saveScreenshot(isPasswordRight ? u"cluster-event"_s
                                                   : u"cluster-event-denied"_s);
        QVERIFY2(
            page.firstIssueTitle().startsWith(isPasswordRight ? "Spark query"_L1 : "Sign in"_L1),
            qPrintable(page.firstIssueTitle()));
        QCOMPARE(page.arrowColour(kPublisherToReceiverArrowId),
                 isPasswordRight ? ColourRole::Passed : ColourRole::Error);
        QCOMPARE(page.arrowColour(kStoreToIndexerArrowId),
                 isPasswordRight ? ColourRole::Passed : ColourRole::Link);
    }

    void button_closes_the_gap_in_the_index()
    {
        const QTemporaryDir folder;
        ClusterPlan plan =
            test::samplePlanWithHomes(folder.path(), {u"receiver1"_s, u"indexer1"_s});
        plan.product = u"wso2das-3.1.0"_s; // DAS 3.0.0 cannot index events again.
        plan.eventStore.kind = EventStoreKind::Database;
        const test::StandInServices services;
        services.configurePlan(plan);
        const QSslConfiguration tls = test::selfSignedConfiguration(u"localhost"_s);
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        test::FakeClusterState backend{.showsHttpsPort = true,
                                       .tables = {{"ORDERS", {{now}, {now}}}}};
        std::list<test::StandInReceiver> servers;
        for (NodePlan &node : plan.nodes) {
            node.portOffset = 100;
            servers.emplace_back(node, tls, backend);
            QVERIFY(QDir(node.home).mkdir(u"das-setup-state"_s));
            QVERIFY(writeFile(node.home + u"/das-setup-state/history"_s,
                              "unindexed=" + QByteArray::number(now) + '\n', kPrivateFileMode) &&
                    writeFile(node.home + u"/bin/version.txt"_s,
                              "WSO2 Data Analytics Server v3.1.0\n", kPublicFileMode));
        }
        ClusterPageFixture page(plan);
        const QWidget *button = page.driver.find(u"reindexButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(button->isVisible(), kCheckTimeoutMs);
        page.driver.saveScreenshot(u"cluster-index-gap"_s);
        page.driver.click(u"reindexButton"_s);
        QVERIFY(!ClusterPageFixture::enterPassword(u"admin"_s).isEmpty());
        QVERIFY(page.waitUntilCommandHasEnded());
        QCOMPARE(backend.tables["ORDERS"].unindexedTimestamps, QList<qint64>());
        QVERIFY(!button->isVisible());
    }

    void node_is_not_restarted_during_a_deployment()
    {
        DAS_RUN_STEP(deployNewCluster());
        const QString lock = m_plan.nodes[0].home + u"/das-setup-state/deployment-lock"_s;
        QVERIFY(QDir().mkpath(lock));
        QVERIFY(writeFile(lock + u"/0123456789abcdef"_s, "alice@laptop\n", kPrivateFileMode));
        QString holder;
        const Result<RolloutResult> result =
            operateHosts({m_plan, {}, {}, profileById(m_plan.product)}, HostOperation::Restart,
                         {.isLocal = true, .selectedNode = m_plan.nodes[0].id},
                         {.confirmTakeOver = [&holder](const QString &name) {
                             holder = name;
                             return false;
                         }});
        QVERIFY(QDir(lock).removeRecursively());
        QVERIFY(result && result->status == DeploymentResult::Status::Declined);
        QCOMPARE(holder, u"alice@laptop"_s);
    }

    void page_follows_a_running_cluster()
    {
        DAS_NEEDS_ZOOKEEPER();
        DAS_RUN_STEP(deployNewCluster());
        m_services.emplace().configurePlan(m_plan);
        QVERIFY(m_hbase.emplace().start(m_plan));
        // A restart tests the services that the nodes were deployed with.
        const Result<DeploymentResult> result = deployInFolders(
            {m_plan, secretsFromEnvironment(), {}, profileById(m_plan.product)}, {});
        QVERIFY_OK(result);
        QVERIFY2(result->outcome.isComplete(), qPrintable(result->outcome.cause));
        DAS_RUN_STEP(running_cluster_is_green_only_while_it_is_watched());
        DAS_RUN_STEP(killed_node_turns_red_shows_its_log_and_can_be_started());
        DAS_RUN_STEP(restart_asks_for_confirmation());
        DAS_RUN_STEP(log_is_limited_to_its_last_lines());
        DAS_RUN_STEP(dead_region_server_turns_its_card_and_the_verdicts_red());
        DAS_RUN_STEP(all_servers_are_stopped_and_started());
        DAS_RUN_STEP(closing_the_window_cancels_the_command());
        DAS_RUN_STEP(no_status_is_green_when_all_servers_are_down());
    }

private:
    // The steps of the scenario, in order.

    void running_cluster_is_green_only_while_it_is_watched()
    {
        QVERIFY(QDir(m_plan.node(u"dashboard")->home)
                    .mkpath(u"repository/deployment/server/jaggeryapps/portal"_s));
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            const Result<> startResult = startServer(node.id);
            QVERIFY_OK(startResult);
        }
        // In a real cluster, only one analyzer leads Spark, but every fake server logs that it
        // does. Remove that line from the log of analyzer2.
        const NodePlan *secondAnalyzer = m_plan.node(u"analyzer2");
        if (secondAnalyzer != nullptr) {
            const QString log = secondAnalyzer->home + u"/repository/logs/wso2carbon.log"_s;
            QVERIFY(writeFile(log, readFile(log)->replace("Started Spark CLIENT", "-"),
                              kPublicFileMode));
        }
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitForNodeState(u"receiver1"_s, u"Running"_s));
        page.driver.saveScreenshot(u"cluster"_s);
        if (secondAnalyzer != nullptr)
            QCOMPARE(page.label(u"analyzer2"_s), u"analyzer2, Running, Spark standby"_s);
        QCOMPARE(page.label(u"receiver1"_s), u"receiver1, Running, Active"_s);
        QCOMPARE(page.label(u"receiver2"_s), u"receiver2, Running, Standby"_s);
        QCOMPARE(page.status().summary, runningSummary(m_plan.nodes.size()));
        QVERIFY(page.status().state == State::Passed);
        QVERIFY(page.driver.find<QLabel>(u"pageSubtitle"_s)->text().contains(u':'));
        QCOMPARE(page.headline(), u"The cluster works"_s);
        QCOMPARE(page.firstIssueTitle(), u"Dashboard"_s);
        const DeploymentInput input{m_plan, {}, {}, profileById(m_plan.product)};
        const ClusterDiagnosis status = ClusterMonitor(input, {.isLocal = true}).refresh();
        for (const FunctionVerdict &job : status.verdicts)
            QCOMPARE(page.driver.find<QLabel>(job.name() + u"Verdict"_s)->text(), job.reason);

        page.driver.wizard().goToStep(u"nodes"_s);
        QTRY_VERIFY(page.status().state == State::NotChecked);
        QVERIFY(page.status().summary.startsWith(runningSummary(m_plan.nodes.size()) + u" at "_s));
        page.driver.wizard().goToStep(u"cluster"_s);
        QVERIFY(!page.hasGreenIcon());
    }

    void killed_node_turns_red_shows_its_log_and_can_be_started()
    {
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitForNodeState(u"dashboard"_s, u"Running"_s));
        QVERIFY(killServer(u"dashboard"_s));
        QVERIFY(page.waitForNodeState(u"dashboard"_s, u"Stopped"_s));
        QVERIFY2(page.firstIssueTitle().startsWith("dashboard"_L1),
                 qPrintable(page.firstIssueTitle()));
        page.driver.wizard().goToAdjacentIssue(true); // As the key F8 does.
        QCOMPARE(page.view->selectedCard().id, u"node:dashboard"_s);
        QCOMPARE(page.view->selectedCard().fill, ColourRole::ErrorTint);
        QVERIFY(page.status().state == State::Error);
        page.driver.saveScreenshot(u"cluster-node-stopped"_s);

        page.driver.click(u"showLogButton"_s);
        auto *log = page.driver.find<QPlainTextEdit>(u"logText"_s);
        QTRY_VERIFY_WITH_TIMEOUT(log->toPlainText().contains("WSO2 Carbon started"_L1),
                                 kCheckTimeoutMs);
        const QString path = m_plan.node(u"dashboard")->home + u"/repository/logs/wso2carbon.log"_s;
        for (const QByteArray &line :
             {QByteArray("A long line. ").repeated(30) + "End", "More"_ba}) {
            QVERIFY(writeFile(path, *readFile(path) + QByteArray(line + '\n').repeated(100),
                              kPublicFileMode));
            QTRY_VERIFY_WITH_TIMEOUT(log->toPlainText().endsWith(QLatin1StringView(line)),
                                     kCheckTimeoutMs);
        }
        log->window()->close();

        page.driver.click(u"startServerButton"_s);
        QCOMPARE(page.label(u"dashboard"_s), u"dashboard, Starting"_s);
        QVERIFY(page.waitForNodeState(u"dashboard"_s, u"Running"_s));
        QCOMPARE(page.driver.dialogs().shownDialogTexts, QStringList());
    }

    void restart_asks_for_confirmation()
    {
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitForNodeState(u"dashboard"_s, u"Running"_s));
        const int oldProcessId = serverProcessIdForNode(u"dashboard"_s);
        page.view->selectCard(u"node:dashboard"_s);
        page.driver.dialogs().shouldAcceptQuestions = false;
        page.driver.click(u"restartServerButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page.driver.dialogs().confirmationQuestions.size(), 1,
                                  kCheckTimeoutMs);
        QVERIFY(page.waitUntilCommandHasEnded());
        QCOMPARE(serverProcessIdForNode(u"dashboard"_s), oldProcessId);

        page.driver.dialogs().shouldAcceptQuestions = true;
        page.driver.click(u"restartServerButton"_s);
        QVERIFY(page.waitUntilCommandHasEnded());
        QVERIFY(page.waitForNodeState(u"dashboard"_s, u"Running"_s));
        QVERIFY(serverProcessIdForNode(u"dashboard"_s) != oldProcessId);
    }

    void log_is_limited_to_its_last_lines()
    {
        const DeploymentInput input{m_plan, {}, {}, profileById(m_plan.product)};
        HostClient nodeClient(input, {.isLocal = true});
        const Result<QString> log = readServerLog(nodeClient, u"dashboard"_s, 1);
        QVERIFY(log);
        QVERIFY2(log->contains("Mgt Console URL"_L1) && !log->contains(u'\n'), qPrintable(*log));
    }

    void dead_region_server_turns_its_card_and_the_verdicts_red()
    {
        ClusterPageFixture page(m_plan);
        const auto storing = [&page] {
            return page.driver.find<QLabel>(u"storingVerdict"_s)->text();
        };
        QTRY_COMPARE_WITH_TIMEOUT(storing(), u"The event store responds"_s, kCheckTimeoutMs);
        m_hbase->regionServer.reset();
        QTRY_COMPARE_WITH_TIMEOUT(storing(), u"Failing"_s, kCheckTimeoutMs);
        QCOMPARE(page.headline(), u"Events are not being stored"_s);
        QCOMPARE(page.arrowColour(kReceiverToStoreArrowId), ColourRole::Error);
        QCOMPARE(page.view->card(kHBaseCardId).fill, ColourRole::ErrorTint);
        QVERIFY(page.firstIssueTitle().startsWith("HBase region server is down"_L1));
        QVERIFY(!page.driver.find(u"clusterDetails"_s)
                     ->accessibleDescription()
                     .contains("Events are not being stored"_L1)); // The verdicts say that.
        QVERIFY(page.status().state == State::Error);
        page.driver.saveScreenshot(u"cluster-hbase-down"_s);
        page.driver.wizard().resize(1024, 700);
        page.view->selectCard(kZooKeeperCardId);
        QVERIFY(page.firstIssueTitle().startsWith("ZooKeeper at"_L1));
        page.view->selectCard(kHBaseCardId);
        QVERIFY2(page.firstIssueTitle().startsWith("HBase master at"_L1),
                 qPrintable(page.firstIssueTitle()));
        page.driver.saveScreenshot(u"cluster-small"_s);
    }

    void all_servers_are_stopped_and_started()
    {
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitUntilCommandHasEnded());
        const QList<QAction *> actions =
            page.driver.find<QPushButton>(u"startAndStopButton"_s)->menu()->actions();
        actions.last()->trigger();
        page.driver.click(u"cancelCommandButton"_s);
        QVERIFY(page.waitUntilCommandHasEnded());
        QCOMPARE(page.status().summary, runningSummary(m_plan.nodes.size()));
        page.driver.dialogs().confirmationQuestions.clear();

        actions.last()->trigger();
        page.driver.wizard().newPlan();
        page.driver.dialogs().shouldAcceptQuestions = false;
        QVERIFY(!page.driver.wizard().close());
        QCOMPARE(page.driver.dialogs().confirmationQuestions.takeLast(),
                 u"Stop after this node?"_s);
        page.driver.dialogs().shouldAcceptQuestions = true;
        QCOMPARE(page.driver.session().plan(), m_plan);
        QVERIFY(page.waitUntilCommandHasEnded());
        QCOMPARE(page.status().summary, runningSummary(0));
        actions.first()->trigger();
        QVERIFY(page.waitUntilCommandHasEnded());
        QVERIFY2(page.status().summary == runningSummary(m_plan.nodes.size()),
                 qPrintable(page.driver.dialogs().shownDialogTexts.last()));
        QCOMPARE(page.driver.dialogs().confirmationQuestions,
                 QStringList{u"Stop these servers?"_s});
    }

    void closing_the_window_cancels_the_command()
    {
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitUntilCommandHasEnded());
        const QStringList history = m_java.startStopHistory();
        page.driver.find<QPushButton>(u"startAndStopButton"_s)->menu()->actions().last()->trigger();
        QVERIFY(!page.driver.wizard().close());
        QTRY_VERIFY_WITH_TIMEOUT(!page.driver.wizard().isVisible(), kCheckTimeoutMs);
        QCOMPARE(m_java.startStopHistory(), history);
    }

    void no_status_is_green_when_all_servers_are_down()
    {
        m_services.reset();
        m_hbase.reset();
        ClusterPageFixture page(m_plan);
        QVERIFY(page.waitForNodeState(u"receiver1"_s, u"Running"_s));
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            QVERIFY(killServer(node.id));
        QTRY_COMPARE_WITH_TIMEOUT(page.status().summary, runningSummary(0), kCheckTimeoutMs);
        QVERIFY(!page.hasGreenIcon());
        QVERIFY(page.status().state == State::Error);
        QVERIFY(!page.driver.find(u"openDashboardButton"_s)->isEnabled());
        page.driver.saveScreenshot(u"cluster-dead"_s);
    }
};

const test::Registration<TestClusterPage, QApplication> registration;

} // namespace das::tst_clusterpage

#include "tst_clusterpage.moc"
