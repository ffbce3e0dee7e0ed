#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "operate/status/testevent.h"
#include "support/clirun.h"
#include "support/samplehomes.h"
#include "support/standinreceiver.h"
#include "support/standinservices.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

#include <map>

namespace das::tst_testevent {

using namespace std::chrono_literals;

namespace {

const QString kPassword = u"s3cret: pässword"_s;

/// Returns "KIND NODE OUTCOME" for each step.
QStringList stepSummaries(const TestEventResult &result)
{
    QStringList steps;
    for (const TestEventStep &eventStep : result.eventSteps)
        steps.append(u"%1 %2 %3"_s.arg(eventStepKindName(eventStep.kind), eventStep.node,
                                       eventStepOutcomeName(eventStep.outcome)));
    return steps;
}

TestEventStep firstStepThatDidNotPass(const TestEventResult &result)
{
    const auto eventStep =
        std::ranges::find_if(result.eventSteps, [](const TestEventStep &candidate) {
            return candidate.outcome != TestEventStepOutcome::Passed;
        });
    return eventStep == result.eventSteps.end() ? TestEventStep() : *eventStep;
}

QString summaryOfFirstStepThatDidNotPass(const TestEventResult &result)
{
    return stepSummaries({{firstStepThatDidNotPass(result)}}).first();
}

/// Two receivers, an indexer and a dashboard, whose servers are stand-ins on loopback addresses.
struct FakeClusterFixture {
    explicit FakeClusterFixture(const QSslConfiguration &tls)
    {
        const QStringList ids{u"receiver1"_s, u"receiver2"_s, u"indexer1"_s, u"dashboard"_s};
        plan.nodes.removeIf([&](const NodePlan &node) { return !ids.contains(node.id); });
        plan.deploymentSync.autoCommitNodeId = ids.first();
        services.configurePlan(plan);
        const QString addressPrefix = u"127.77.%1."_s.arg(QRandomGenerator::global()->bounded(256));
        for (NodePlan &node : plan.nodes) {
            node.ip = addressPrefix + QString::number(servers.size() + 1);
            node.portOffset = 12000 + int(servers.size());
            servers[node.id] =
                std::make_unique<test::StandInReceiver>(node, tls, sharedServerState);
        }
        options.confirmDeployment = [](const QString &) { return true; };
        // sendTestEvent() calls isCancelled before each attempt. The test uses that call to
        // simulate that the servers have deployed their artifacts, so it never has to wait.
        options.isCancelled = [this] {
            simulateArtifactDeployment();
            return isCancelled;
        };
        options.deploymentTimeout = options.eventArrivalTimeout = 0s;
    }

    QString home(const QString &node) const { return plan.node(node)->home; }

    void simulateArtifactDeployment()
    {
        const bool usesSvn = plan.deploymentSync.kind == DeploymentSyncKind::Svn;
        for (const auto &[node, server] : servers) {
            if (node != nodeThatIgnoresArtifacts)
                server->deployArtifactsFrom(
                    home(usesSvn ? plan.deploymentSync.autoCommitNodeId : node));
        }
    }

    TestEventResult send() const
    {
        ClusterMonitor monitor({plan, secrets, {}, profileById(plan.product)},
                               {.isLocal = true, .isCancelled = [this] { return isCancelled; }});
        monitor.refresh();
        return sendTestEvent(monitor, options);
    }

    QStringList remainingArtifactFiles() const
    {
        QStringList files;
        for (const NodePlan &node : plan.nodes)
            files += test::deployedArtifactFiles(node.home);
        return files;
    }

    QTemporaryDir folder;
    ClusterPlan plan = test::samplePlanWithHomes(folder.path());
    test::StandInServices services;
    test::FakeClusterState sharedServerState;
    std::map<QString, std::unique_ptr<test::StandInReceiver>> servers;
    Secrets secrets;
    TestEventOptions options;
    QString nodeThatIgnoresArtifacts;
    bool isCancelled = false;
};

} // namespace

class TestTestEvent : public QObject {
    Q_OBJECT

    const QSslConfiguration m_localhostTls = test::selfSignedConfiguration(u"localhost"_s);
    const QSslConfiguration m_exampleComTls = test::selfSignedConfiguration(u"das.example.com"_s);

private slots:
    void event_of_each_receiver_is_stored_and_found()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.sharedServerState.password = kPassword.toUtf8();
        cluster.secrets = {{kAdminPasswordName, kPassword}};
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result).join(u", "_s),
                 u"sign-in receiver1 passed, sign-in receiver2 passed, "
                 "deploy-stream receiver1 passed, deploy-stream receiver2 passed, "
                 "send receiver1 passed, store dashboard passed, index dashboard passed, "
                 "send receiver2 passed, store dashboard passed, index dashboard passed, "
                 "clean-up receiver1 passed"_s);
        QVERIFY(result.hasPassed);
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
        QCOMPARE(cluster.sharedServerState.openSessionCount, 0);
        QVERIFY(!cluster.sharedServerState.unencryptedBytes.contains(kPassword.toUtf8()));
    }

    void nothing_is_sent_while_the_database_is_down()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.services.database.reset();
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result), QStringList{u"services receiver1 failed"_s});
        QVERIFY2(result.summary.contains("MySQL is down"_L1), qPrintable(result.summary));
        QCOMPARE(cluster.sharedServerState.signInCount, 0);
    }

    void spark_reads_the_stored_event_data()
    {
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<QString>("step");
        const auto fault = [](const QByteArray &text) {
            return test::soapResponse("500",
                                      "<s:Fault><faultstring>" + text + "</faultstring></s:Fault>");
        };
        QTest::newRow("found") << QByteArray() << u"query dashboard passed"_s;
        QTest::newRow("no rows") << test::soapResponse("200", {}) << u"query dashboard failed"_s;
        QTest::newRow("fault") << fault("Exception in executing query")
                               << u"query dashboard failed"_s;
        QTest::newRow("no admin service")
            << fault("The service cannot be found for the endpoint") << QString();
    }
    void spark_reads_the_stored_event()
    {
        QFETCH(const QByteArray, response);
        QFETCH(const QString, step);
        FakeClusterFixture cluster(m_localhostTls);
        cluster.plan.nodes.last().roles |= Role::Analyzer;
        if (!response.isEmpty())
            cluster.sharedServerState.httpResponses.insert("POST /services", response);
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result).filter(u"query"_s).join(u' '), step);
        QCOMPARE(result.hasPassed, !step.endsWith("failed"_L1));
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
    }

    void without_subversion_the_test_artifacts_are_copied_to_each_receiver()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.plan.deploymentSync.kind = DeploymentSyncKind::None;
        QString question;
        cluster.options.confirmDeployment = [&](const QString &text) {
            question = text;
            return true;
        };
        QVERIFY(cluster.send().hasPassed);
        QVERIFY2(question.contains(u"receiver1, receiver2"_s), qPrintable(question));
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
    }

    void nothing_is_written_without_confirmation()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.options.confirmDeployment = [](const QString &) { return false; };
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result).last(), u"deploy-stream receiver1 skipped"_s);
        QVERIFY(!result.hasPassed);
        QVERIFY(QDir(cluster.home(u"receiver1"_s) + u"/repository/deployment/server"_s).isEmpty());
    }

    void wrong_password_is_tried_once_and_fails_the_sign_in_step()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.secrets = {{kAdminPasswordName, kPassword}};
        cluster.options.askPassword = [](const QString &) { return u"admin"_s; };
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result), QStringList{u"sign-in receiver1 failed"_s});
        QVERIFY(result.summary.contains(eventStepTitle(TestEventStepKind::SignIn)));
        QCOMPARE(cluster.sharedServerState.signInCount, 1);
    }

    void admin_password_is_requested_if_the_default_password_is_refused()
    {
        FakeClusterFixture cluster(m_localhostTls);
        for (const NodePlan &node : std::as_const(cluster.plan.nodes)) {
            const QString file = node.home + u"/repository/conf/user-mgt.xml"_s;
            QVERIFY(writeFile(file, readFile(file)->replace("<UserName>admin", "<UserName>ops"),
                              kPublicFileMode));
        }
        cluster.sharedServerState.user = "ops";
        cluster.sharedServerState.password = kPassword.toUtf8();
        QStringList usersAskedForPassword;
        cluster.options.askPassword = [&](const QString &user) {
            usersAskedForPassword.append(user);
            return kPassword;
        };
        QVERIFY(cluster.send().hasPassed);
        QCOMPARE(usersAskedForPassword, QStringList{u"ops"_s});
    }

    void password_in_a_response_is_not_shown()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.secrets = {{kAdminPasswordName, kPassword}};
        cluster.sharedServerState.signInErrorMessage = "LDAP has refused " + kPassword.toUtf8();
        const QString message = firstStepThatDidNotPass(cluster.send()).message;
        QVERIFY2(message.endsWith(u"LDAP has refused ***"_s), qPrintable(message));
    }

    void password_is_not_sent_to_a_server_with_an_unexpected_certificate()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.secrets = {{kAdminPasswordName, kPassword}};
        cluster.servers[u"receiver1"_s]->signInServer.setSslConfiguration(m_exampleComTls);
        QVERIFY(QFile::remove(cluster.home(u"receiver2"_s) +
                              u"/repository/resources/security/wso2carbon.jks"_s));
        const TestEventResult result = cluster.send();
        QCOMPARE(stepSummaries(result),
                 QStringList({u"sign-in receiver1 failed"_s, u"sign-in receiver2 failed"_s}));
        QVERIFY(result.eventSteps[0].message.contains(u"is not the one in the node's keystore"_s));
        QVERIFY(result.eventSteps[1].message.contains(u"keystore could not be read"_s));
        QCOMPARE(cluster.sharedServerState.receivedBytes, QByteArray());
    }

    void trusted_certificate_must_have_the_name_of_the_node()
    {
        const QSslConfiguration original = QSslConfiguration::defaultConfiguration();
        const auto restore =
            qScopeGuard([&] { QSslConfiguration::setDefaultConfiguration(original); });
        QSslConfiguration tlsWithTrustedCertificate = original;
        tlsWithTrustedCertificate.setCaCertificates({m_exampleComTls.localCertificate()});
        QSslConfiguration::setDefaultConfiguration(tlsWithTrustedCertificate);
        FakeClusterFixture cluster(m_localhostTls);
        cluster.servers[u"dashboard"_s]->httpsServer.setSslConfiguration(m_exampleComTls);
        QCOMPARE(summaryOfFirstStepThatDidNotPass(cluster.send()),
                 u"store dashboard not-read-back"_s);
        QVERIFY(!cluster.sharedServerState.receivedBytes.contains("Authorization"));
        cluster.plan.nodes.last().hostName = u"das.example.com"_s;
        const TestEventResult result = cluster.send();
        QVERIFY2(result.hasPassed, qPrintable(firstStepThatDidNotPass(result).message));
    }

    void closed_event_port_fails_the_send_step_and_the_other_receiver_is_tested()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.servers[u"receiver1"_s]->eventServer.close();
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), u"send receiver1 failed"_s);
        QVERIFY(firstStepThatDidNotPass(result).message.contains(u":21611 "_s));
        QVERIFY(stepSummaries(result).contains(u"index dashboard passed"_s));
        QVERIFY(!result.hasPassed);
    }

    void test_artifacts_are_not_written_to_a_stopped_svn_commit_node()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.servers.erase(u"receiver1"_s);
        QCOMPARE(stepSummaries(cluster.send()),
                 QStringList({u"sign-in receiver1 failed"_s, u"sign-in receiver2 passed"_s,
                              u"deploy-stream receiver1 failed"_s}));
    }

    void no_event_is_sent_unless_all_receivers_have_the_stream()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.nodeThatIgnoresArtifacts = u"receiver2"_s;
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), u"deploy-stream receiver2 failed"_s);
        QVERIFY(firstStepThatDidNotPass(result).remedy.contains(u"Subversion"_s));
        QCOMPARE(cluster.sharedServerState.unencryptedBytes, QByteArray());
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
    }

    void test_stream_is_not_deployed_if_a_receiver_cannot_be_inspected()
    {
        FakeClusterFixture cluster(m_localhostTls);
        QVERIFY(QFile::remove(cluster.home(u"receiver2"_s) + u"/bin/version.txt"_s));
        QCOMPARE(stepSummaries(cluster.send()),
                 QStringList({u"sign-in receiver1 passed"_s, u"sign-in receiver2 skipped"_s,
                              u"deploy-stream receiver2 skipped"_s}));
    }

    void repeated_test_passes_and_causes_no_errors()
    {
        FakeClusterFixture cluster(m_localhostTls);
        QVERIFY(cluster.send().hasPassed);
        QVERIFY(cluster.send().hasPassed);
        const QString log = cluster.home(u"dashboard"_s) + u"/repository/logs/wso2carbon.log"_s;
        QVERIFY(!readFile(log)->contains("ERROR"));
    }

    void event_from_an_earlier_run_does_not_count_as_stored()
    {
        FakeClusterFixture cluster(m_localhostTls);
        QVERIFY(cluster.send().hasPassed);
        cluster.sharedServerState.storesEvents = false;
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), u"store dashboard failed"_s);
        QVERIFY(!stepSummaries(result).join(u' ').contains(u"index"_s));
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
    }

    void stopped_indexers_fail_the_index_step()
    {
        FakeClusterFixture cluster(m_localhostTls);
        cluster.servers.erase(u"indexer1"_s);
        cluster.sharedServerState.indexesEvents = false;
        // With the indexer stopped, sending must fail at once. If it waited for the event to
        // arrive, this long timeout would make the test hang.
        cluster.options.eventArrivalTimeout = 1h;
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), u"index dashboard failed"_s);
        QVERIFY(firstStepThatDidNotPass(result).remedy.startsWith(u"Start the indexers"_s));
    }

    void unexpected_http_response_is_not_reported_as_a_lost_event_data()
    {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<QString>("step");
        const QString store = u"store dashboard not-read-back"_s;
        const QString index = u"index dashboard not-read-back"_s;
        const auto row = [](const char *name, const char *request, const char *response,
                            const QString &step) {
            QTest::newRow(name) << QByteArray(request) << QByteArray(response) << step;
        };
        row("no API", "GET", "HTTP/1.1 302 \r\nLocation: /carbon\r\n\r\n", store);
        row("web page", "GET", "HTTP/1.1 200 \r\n\r\n<html></html>", store);
        row("truncated", "GET", "HTTP/1.1 200 \r\n\r\n[{\"values\":", store);
        row("other records", "GET", "HTTP/1.1 200 \r\n\r\n[\"a\"]", store);
        row("not HTTP", "GET", "SSH-2.0-OpenSSH_9.2\r\n", store);
        row("error", "POST", "HTTP/1.1 500 \r\n\r\n{\"status\":\"failed\",\"message\":\"x\"}",
            index);
        row("no number", "POST", "HTTP/1.1 200 \r\n\r\n[]", index);
    }
    void unexpected_http_response_is_not_reported_as_a_lost_event()
    {
        QFETCH(QByteArray, request);
        QFETCH(QByteArray, response);
        QFETCH(QString, step);
        FakeClusterFixture cluster(m_localhostTls);
        cluster.sharedServerState.httpResponses.insert(request, response);
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), step);
        QVERIFY(result.summary.contains(u"could not be read back"_s));
    }

    void cancelling_removes_the_test_artifacts()
    {
        FakeClusterFixture cluster(m_localhostTls);
        qsizetype fileCount = 0;
        cluster.options.reportStep = [&](const TestEventStep &eventStep) {
            if (eventStep.kind == TestEventStepKind::Store &&
                !std::exchange(cluster.isCancelled, true))
                fileCount = cluster.remainingArtifactFiles().size();
        };
        const TestEventResult result = cluster.send();
        QCOMPARE(fileCount, 3);
        QCOMPARE(stepSummaries(result).last(2),
                 QStringList({u"store dashboard skipped"_s, u"clean-up receiver1 passed"_s}));
        QVERIFY(!result.hasPassed);
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList());
    }

    void file_that_cannot_be_written_is_reported_and_the_others_are_removed()
    {
        FakeClusterFixture cluster(m_localhostTls);
        const QString fileInPlaceOfFolder =
            cluster.home(u"receiver1"_s) + u"/repository/deployment/server/eventsink"_s;
        QVERIFY(writeFile(fileInPlaceOfFolder, {}, kPublicFileMode));
        const TestEventResult result = cluster.send();
        QCOMPARE(summaryOfFirstStepThatDidNotPass(result), u"deploy-stream receiver1 failed"_s);
        QVERIFY(firstStepThatDidNotPass(result).message.contains(fileInPlaceOfFolder));
        QCOMPARE(cluster.remainingArtifactFiles(), QStringList{fileInPlaceOfFolder});
    }

    void event_stream_left_by_an_interrupted_run_is_undeployed_first()
    {
        FakeClusterFixture cluster(m_localhostTls);
        const QString repository = cluster.home(u"receiver1"_s) + u"/repository/"_s;
        for (const QString &name :
             {u"eventstreams/DAS_SETUP_TEST_1.0.0.json"_s, u"eventsink/DAS_SETUP_TEST.xml"_s,
              u"eventreceivers/DAS_SETUP_TEST.xml"_s}) {
            const QString path = repository + u"deployment/server/"_s + name;
            QVERIFY(QDir().mkpath(QFileInfo(path).path()) && writeFile(path, {}, kPublicFileMode));
        }
        cluster.simulateArtifactDeployment();
        QVERIFY(cluster.send().hasPassed);
        QCOMPARE(readFile(repository + u"logs/wso2carbon.log"_s)->count("Deployed successfully"),
                 2);
    }

    void root_writes_as_the_owner_of_the_folder()
    {
        if (::geteuid() != 0)
            QSKIP("only root switches to the owner of a folder");
        FakeClusterFixture cluster(m_localhostTls);
        QCOMPARE(QProcess::execute(u"chown"_s, {u"-R"_s, u"nobody"_s, cluster.folder.path()}), 0);
        QStringList owners;
        cluster.options.reportStep = [&](const TestEventStep &) {
            for (const QString &file : cluster.remainingArtifactFiles())
                owners.append(QFileInfo(file).owner());
        };
        QVERIFY(cluster.send().hasPassed);
        owners.removeDuplicates();
        QCOMPARE(owners, QStringList{u"nobody"_s});
    }

    void status_command_reports_the_steps_as_json()
    {
        FakeClusterFixture cluster(m_localhostTls);
        const QString planFile = test::samplePlanPath(cluster.folder.path());
        QVERIFY(writeFile(planFile, planToJson(cluster.plan), kPublicFileMode));
        cluster.sharedServerState.password = kPassword.toUtf8();
        qputenv(kAdminPasswordVariable, kPassword.toUtf8());
        const auto unsetPasswordGuard = qScopeGuard([] { qunsetenv(kAdminPasswordVariable); });
        const test::CliRun run =
            test::runCliCommand({u"status"_s, planFile, u"--event"_s, u"--json"_s});
        QCOMPARE(run.exitCode, 1);
        const QJsonValue steps = QJsonDocument::fromJson(run.out)[u"nodes"_s][0][u"event"_s];
        QCOMPARE(steps[0][u"step"_s].toString(), u"sign-in"_s);
        QCOMPARE(steps[0][u"outcome"_s].toString(), u"passed"_s);
        QCOMPARE(steps[1][u"outcome"_s].toString(), u"skipped"_s);
        QVERIFY2(run.err.contains("--yes"), run.err.constData());
        QVERIFY(!(run.out + run.err).contains(kPassword.toUtf8()));
    }
};

const test::Registration<TestTestEvent> registration;

} // namespace das::tst_testevent

#include "tst_testevent.moc"
