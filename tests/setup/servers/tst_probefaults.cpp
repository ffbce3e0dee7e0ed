#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_probefaults {

using test::Fault;

namespace {

constexpr auto kProbeTimeout = 1500ms;

/// Returns the input for a plan in which every service points to the faulty server on `port`.
ProbeInput probeInputFor(int port, const QString &svnScheme)
{
    ProbeInput input;
    input.plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    input.plan.nodes = input.plan.nodes.first(2);
    for (NodePlan &node : input.plan.nodes)
        // This address does not belong to this computer, and no test connects to it.
        node.ip = u"192.0.2.1"_s;
    const QString portText = QString::number(port);
    input.plan.connection().host = u"127.0.0.1"_s;
    input.plan.connection().port = port;
    input.plan.eventStore.zookeeperQuorum = {u"127.0.0.1"_s};
    input.plan.eventStore.zookeeperPort = port;
    input.plan.eventStore.hbaseMaster = u"127.0.0.1:"_s + portText;
    input.plan.eventStore.hdfs = u"hdfs://127.0.0.1:"_s + portText;
    input.plan.deploymentSync.url = svnScheme + u"://127.0.0.1:"_s + portText + u"/repository"_s;
    input.plan.hosts.clear();
    input.profile = profileById(input.plan.product);
    input.secrets = {{kDatabasePasswordName, u"mysql-s3cret"_s},
                     {kSvnPasswordName, u"svn-s3cret"_s}};
    return input;
}

/// Returns texts of which at least one must appear in the report of `fault`, for any protocol.
QStringList acceptableErrorTexts(Fault fault)
{
    switch (fault) {
    case Fault::Refused:
        return {u"refuses the connection"_s};
    case Fault::Filtered:
        return {u"did not respond within"_s};
    case Fault::Silent:
        return {u"does not respond"_s};
    case Fault::Slow:
        return {u"too slow"_s, u"is not"_s, u"does not use"_s};
    case Fault::ClosesAtOnce:
        return {u"closes the connection"_s};
    case Fault::Garbage:
        return {u"another protocol"_s, u"response: "_s, u"is not"_s, u"does not use"_s};
    case Fault::WrongProtocol:
        return {u"HTTP"_s};
    case Fault::None:
        break;
    }
    return {};
}

} // namespace

/// Runs every connection test of the catalog against every kind of faulty server.
class TestProbeFaults : public QObject {
    Q_OBJECT

private slots:
    void each_probe_reports_each_fault_within_its_timeout_data()
    {
        QTest::addColumn<ServiceId>("probe");
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QString>("scheme");
        const QList<std::pair<const char *, Fault>> faults{
            {"refused", Fault::Refused},         {"filtered", Fault::Filtered},
            {"silent", Fault::Silent},           {"slow", Fault::Slow},
            {"closes", Fault::ClosesAtOnce},     {"garbage", Fault::Garbage},
            {"web server", Fault::WrongProtocol}};
        for (const Service &probe : allServices()) {
            // Skip two connection tests: "hosts" opens no connections, and "hbase" relies on the
            // ZooKeeper test to report a faulty server.
            if (probe.id == ServiceId::Hosts || probe.id == ServiceId::HBase)
                continue;
            const QStringList schemes = probe.id == ServiceId::Subversion
                                            ? QStringList{u"svn"_s, u"http"_s, u"https"_s}
                                            : QStringList{u"svn"_s};
            for (const QString &scheme : schemes) {
                for (const auto &[name, fault] : faults) {
                    // The "wrong protocol" server responds with HTTP, which is correct for an
                    // http:// URL, so skip that combination.
                    if (fault == Fault::WrongProtocol && scheme == u"http"_s)
                        continue;
                    QTest::addRow("%s over %s: %s", probe.name.data(), qPrintable(scheme), name)
                        << probe.id << fault << scheme;
                }
            }
        }
    }
    void each_probe_reports_each_fault_within_its_timeout()
    {
        QFETCH(const ServiceId, probe);
        QFETCH(const Fault, fault);
        QFETCH(const QString, scheme);
        const test::FaultServer server(fault);
        const QList<ProbeTask> tasks = probeTasks(probeInputFor(server.port(), scheme), probe);
        QVERIFY(!tasks.isEmpty());
        ProbeRunner runner;
        const test::HangGuard hangGuard;
        QList<QFuture<ProbeReport>> futures;
        for (const ProbeTask &task : tasks)
            futures.append(runner.start(task, kProbeTimeout));
        for (qsizetype i = 0; i < tasks.size(); ++i) {
            futures[i].waitForFinished();
            const QList<ProbeReport> reports = futures[i].results();
            const QString text = test::formatReports(reports);
            QCOMPARE(reports.size(), tasks[i].checks.size());
            QVERIFY2(std::ranges::count(reports, State::Error, &ProbeReport::status) == 1,
                     qPrintable(text));
            QVERIFY2(std::ranges::any_of(acceptableErrorTexts(fault),
                                         [&](const QString &expectedText) {
                                             return text.contains(expectedText,
                                                                  Qt::CaseInsensitive);
                                         }),
                     qPrintable(text));
            QVERIFY2(!text.contains(u"s3cret"_s), qPrintable(text));
            const auto failedReport =
                std::ranges::find(reports, State::Error, &ProbeReport::status);
            QVERIFY2(!failedReport->hint.isEmpty(), qPrintable(text));
        }
    }

    void cancelled_probe_ends_long_before_its_timeout_data()
    {
        QTest::addColumn<ServiceId>("probe");
        for (const Service &probe : allServices()) {
            if (probe.id != ServiceId::Hosts)
                QTest::addRow("%s", probe.name.data()) << probe.id;
        }
    }
    void cancelled_probe_ends_long_before_its_timeout()
    {
        QFETCH(const ServiceId, probe);
        const test::FaultServer server(Fault::Silent);
        ProbeRunner runner;
        QFuture<ProbeReport> future =
            runner.start(probeTasks(probeInputFor(server.port(), u"svn"_s), probe).first(), 60s);
        QTRY_VERIFY(server.acceptedConnectionCount() > 0);
        const test::HangGuard hangGuard;
        future.cancel();
        future.waitForFinished();
    }
};

const test::Registration<TestProbeFaults> registration;

} // namespace das::tst_probefaults

#include "tst_probefaults.moc"
