#include "base/plan/secrets.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/processcalls.h"
#include "cli/frame/cli.h"
#include "operate/rollout/deployonhosts.h"
#include "setup/output/documenttemplate.h"
#include "support/networksandbox.h"
#include "support/receiverpair.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

#include <optional>

using namespace Qt::StringLiterals;

namespace das::tst_fullstop {

/// Tests the order in which a run closes the event ports of a pair, stops and starts its servers,
/// and opens the ports again. The firewall is the real one of a private network.
class TestFullStop : public QObject {
    Q_OBJECT

    static constexpr int kTimeoutMs = 300'000;

    test::NetworkSandbox m_network;
    std::optional<test::ReceiverPair> m_pair;

    /// Returns the commands since the last call, such as "close 2, close 1, stop 2". Commas
    /// separate the batches, and the digits name the receivers. The renewal of a rule is left out.
    QString takeCommands() const
    {
        static const QRegularExpression call(
            uR"(receiver(\d) '?(install|undo|close|open|stop|start|restart)\b.*--job'? \S*\.(\d+))"_s);
        const QString calls = QString::fromUtf8(readFile(m_pair->path(u"calls"_s)).value());
        m_pair->createFile(u"calls"_s, {});
        QMap<int, QStringList> commandsByBatch;
        QSet<QString> closed;
        for (const QRegularExpressionMatch &match : call.globalMatch(calls)) {
            const QString node = match.captured(1);
            const QString command = match.captured(2);
            if (command == "close"_L1 && closed.contains(node))
                continue;
            if (command == "close"_L1)
                closed.insert(node);
            else if (command == "open"_L1)
                closed.remove(node);
            commandsByBatch[match.captured(3).toInt()].append(command + u' ' + node);
        }
        QStringList batches;
        for (QStringList commands : std::as_const(commandsByBatch)) {
            commands.sort();
            batches.append(commands.join(u' '));
        }
        return batches.join(u", "_s);
    }

    static QByteArray runNft(const QString &command)
    {
        const ProcessCallResult result = runProcessCall({test::findProgram(u"nft"_s), {command}});
        return result.hasSucceeded() ? result.output : result.failureText().toUtf8();
    }

    /// Empties the rules of the receivers as their expiry would, and waits for their renewal.
    static void verifyThatExpiredRulesAreRenewed()
    {
        const auto countRules = [] { return runNft(u"list ruleset"_s).count("elements"); };
        const QString tables = QString::fromUtf8(runNft(u"list tables"_s));
        const qsizetype ruleCount = countRules();
        QVERIFY(ruleCount > 0);
        for (QString table : tables.split(u'\n', Qt::SkipEmptyParts))
            QCOMPARE(runNft(table.replace("table"_L1, "flush set"_L1) + u" ports"_s), QByteArray());
        QTRY_COMPARE_WITH_TIMEOUT(countRules(), ruleCount, kTimeoutMs);
    }

    /// Removes all rules as a reload of the firewall would, and waits until the run has noticed it.
    void removeRules() const
    {
        const auto countRenewals = [this] {
            return readFile(m_pair->path(u"calls"_s))->count("receiver1 renew");
        };
        QCOMPARE(runNft(u"flush ruleset"_s), QByteArray());
        const qsizetype earlierCount = countRenewals();
        QTRY_VERIFY_WITH_TIMEOUT(countRenewals() >= earlierCount + 2, kTimeoutMs);
    }

    void verifyRunningWithOpenPorts() const
    {
        QCOMPARE(m_pair->java.runningServerCount(), 2);
        QCOMPARE(runNft(u"list ruleset"_s), QByteArray());
        const QByteArray log =
            readFile(m_pair->plan.nodes[0].home + u"/repository/logs/wso2carbon.log"_s).value();
        QVERIFY(log.lastIndexOf("Became CEP HA Active") > log.lastIndexOf("Became CEP HA Passive"));
    }

    Result<RolloutResult> restart(const RolloutOptions &options, RunCallbacks callbacks) const
    {
        callbacks.acceptFailedTests = [](const QStringList &) { return true; };
        return operateHosts({m_pair->plan, {}, {}, profileById(m_pair->plan.product)},
                            HostOperation::Restart, options, callbacks);
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("nft");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        m_pair.emplace();
    }

    void changes_end_with_running_servers_and_open_ports()
    {
        DAS_RUN_STEP(first_start_opens_the_ports_when_all_have_started());
        DAS_RUN_STEP(change_stops_all_servers_behind_closed_ports());
        DAS_RUN_STEP(failed_start_rolls_all_nodes_back());
        DAS_RUN_STEP(undo_stops_all_servers_behind_closed_ports());
        DAS_RUN_STEP(request_to_stop_does_not_leave_the_cluster_down());
        DAS_RUN_STEP(waiting_run_renews_the_rules_and_reports_their_loss());
        DAS_RUN_STEP(rolling_restart_makes_the_first_receiver_active_again());
        DAS_RUN_STEP(rolling_deployment_refuses_a_change_that_needs_a_full_stop());
        DAS_RUN_STEP(restart_with_open_ports_needs_a_confirmation());
    }

private:
    // The steps of the scenario, in order.

    void first_start_opens_the_ports_when_all_have_started()
    {
        const test::CliRun run = m_pair->run(u"deploy"_s);
        QVERIFY2(run.exitCode == ExitDone, (run.out + run.err).constData());
        QCOMPARE(takeCommands(),
                 u"install 1 install 2, close 1, start 1, close 2, start 1 start 2, "
                 "open 1 open 2"_s);
        verifyRunningWithOpenPorts();
    }

    void change_stops_all_servers_behind_closed_ports()
    {
        m_pair->plan.connection().user = u"second"_s;
        const test::CliRun run = m_pair->run(u"deploy"_s);
        QVERIFY2(run.exitCode == ExitDone, (run.out + run.err).constData());
        QCOMPARE(takeCommands(), u"install 1 install 2, close 2, close 1, stop 2, stop 1, start 1, "
                                 "start 1 start 2, open 1, open 2"_s);
        const QString review = QString::fromUtf8(run.err).simplified();
        QVERIFY2(review.contains(
                     QString::fromUtf8(renderDocument(u"parts/pause.txt"_s, {})).simplified()) &&
                     review.contains("firewall rule closes the event ports"_L1),
                 qPrintable(review));
        verifyRunningWithOpenPorts();
    }

    void failed_start_rolls_all_nodes_back()
    {
        const QByteArray password = qgetenv(kDatabasePasswordVariable);
        m_pair->java.injectServerFailure(u"refused"_s, m_pair->plan.nodes[1].home);
        qputenv(kDatabasePasswordVariable, "refused-Passw0rd");
        m_pair->plan.connection().user = u"third"_s;
        const test::CliRun run = m_pair->run(u"deploy"_s);
        qputenv(kDatabasePasswordVariable, password);
        m_pair->plan.connection().user = u"second"_s;
        QVERIFY2(run.exitCode == ExitIssuesFound &&
                     (run.out + run.err).simplified().contains("The change was rolled back"),
                 (run.out + run.err).constData());
        QCOMPARE(takeCommands(), u"install 1 install 2, close 2, close 1, stop 2, stop 1, start 1, "
                                 "start 1 start 2, stop 2, stop 1, undo 1 undo 2, start 1, "
                                 "start 1 start 2, open 1, open 2"_s);
        QVERIFY(m_pair->hasDatabaseUser(0, "second") && m_pair->hasDatabaseUser(1, "second"));
        verifyRunningWithOpenPorts();
    }

    void undo_stops_all_servers_behind_closed_ports()
    {
        const test::CliRun run = m_pair->run(u"undo"_s);
        QVERIFY2(run.exitCode == ExitDone, (run.out + run.err).constData());
        QCOMPARE(takeCommands(), u"close 2, close 1, stop 2, stop 1, undo 1 undo 2, start 1, "
                                 "start 1 start 2, open 1, open 2"_s);
        QVERIFY(m_pair->hasDatabaseUser(0, "first") && m_pair->hasDatabaseUser(1, "first"));
        m_pair->plan.connection().user = u"first"_s;
        verifyRunningWithOpenPorts();
    }

    void request_to_stop_does_not_leave_the_cluster_down()
    {
        bool hasStopBegun = false;
        RunCallbacks callbacks;
        callbacks.reportProgress = [&hasStopBegun](const QList<NodeProgress> &nodes) {
            hasStopBegun |= std::ranges::count(nodes, "stops"_L1, &NodeProgress::activity) > 0;
        };
        callbacks.stopRequest = [&hasStopBegun] {
            return hasStopBegun ? StopRequest::AfterStep : StopRequest::None;
        };
        QVERIFY_OK(restart({}, callbacks));
        QVERIFY(hasStopBegun);
        QCOMPARE(takeCommands(),
                 u"close 2, close 1, stop 2, stop 1, start 1, start 1 start 2, open 1, open 2"_s);
        verifyRunningWithOpenPorts();
    }

    void waiting_run_renews_the_rules_and_reports_their_loss()
    {
        bool hasWaited = false;
        RunCallbacks callbacks;
        callbacks.reportProgress = [&](const QList<NodeProgress> &nodes) {
            if (nodes.last().activity != "stops"_L1 || std::exchange(hasWaited, true))
                return;
            verifyThatExpiredRulesAreRenewed();
            removeRules();
        };
        const Result<RolloutResult> result = restart({}, callbacks);
        QVERIFY_OK(result);
        QCOMPARE(result->nodes.first().warnings.filter(u"opened too early"_s).size(), 1);
        takeCommands();
        verifyRunningWithOpenPorts();
    }

    void rolling_restart_makes_the_first_receiver_active_again()
    {
        QStringList activities;
        RunCallbacks callbacks;
        callbacks.reportProgress = [&activities](const QList<NodeProgress> &nodes) {
            activities.append(nodes.first().activity);
        };
        const Result<RolloutResult> result = restart({.isRolling = true}, callbacks);
        QVERIFY_OK(result);
        QCOMPARE(result->status, DeploymentResult::Status::Done);
        QCOMPARE(takeCommands(),
                 u"close 2, close 1, open 2 restart 1, close 2, open 1 restart 2, open 2"_s);
        QVERIFY(activities.contains("closes its event ports within a minute"_L1));
        QVERIFY(activities.contains("runs for two minutes before it takes over"_L1));
        QVERIFY(result->review.value_or(Review()).eventLossWarning.contains(
            "Spark can lose its application"_L1));
        QCOMPARE(result->nodes.first().warnings.filter(u"opened too early"_s), QStringList());
        // The stand-in never logs that it has copied the state.
        QCOMPARE(result->nodes.first().warnings.filter(u"had copied the state"_s).size(), 1);
        verifyRunningWithOpenPorts();
    }

    void rolling_deployment_refuses_a_change_that_needs_a_full_stop()
    {
        const QString domain = std::exchange(m_pair->plan.cluster.domain, u"other.domain"_s);
        const test::CliRun run = m_pair->run(u"deploy"_s, {u"--rolling"_s});
        m_pair->plan.cluster.domain = domain;
        m_pair->savePlan();
        QVERIFY2(run.exitCode != ExitDone && run.err.contains("All servers must stop together"),
                 (run.out + run.err).constData());
        QCOMPARE(takeCommands(), QString());
    }

    void restart_with_open_ports_needs_a_confirmation()
    {
        for (const QString &program : {u"bin/nft"_s, u"bin/iptables"_s})
            QVERIFY_OK(writeFile(m_pair->path(program), "#!/bin/sh\nexit 1\n",
                                 kPublicFileMode | QFile::ExeOwner));
        test::CliRun run = m_pair->runWithSavedPlan(u"restart"_s, {u"--yes"_s});
        QVERIFY2(run.exitCode == ExitUsage && run.err.contains("use --accept event-loss") &&
                     run.err.simplified().contains("cannot be closed on receiver1, receiver2"),
                 (run.out + run.err).constData());
        QCOMPARE(takeCommands(), QString());
        run = m_pair->runWithSavedPlan(u"restart"_s, {u"--yes"_s, u"--accept=event-loss"_s});
        QVERIFY2(run.exitCode == ExitDone, (run.out + run.err).constData());
        QCOMPARE(takeCommands(), u"stop 2, stop 1, start 1, start 1 start 2"_s);
    }
};

const test::Registration<TestFullStop> registration;

} // namespace das::tst_fullstop

#include "tst_fullstop.moc"
