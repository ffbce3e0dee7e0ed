#include "setup/services/probesocket.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/testmain.h"

#include <QDeadlineTimer>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_probesocket {

using test::Fault;

class TestProbeSocket : public QObject {
    Q_OBJECT

private slots:
    void each_fault_is_reported_within_the_timeout_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<SocketFailure>("expected");
        QTest::addColumn<QString>("words");
        QTest::newRow("refused") << Fault::Refused << SocketFailure::Refused
                                 << u"refuses the connection"_s;
        QTest::newRow("filtered") << Fault::Filtered << SocketFailure::Filtered
                                  << u"did not respond within 0.4 s"_s;
        QTest::newRow("silent") << Fault::Silent << SocketFailure::Silent
                                << u"does not respond within 0.4 s"_s;
        QTest::newRow("slow") << Fault::Slow << SocketFailure::Slow << u"too slow"_s;
        QTest::newRow("closing at once")
            << Fault::ClosesAtOnce << SocketFailure::Closed << u"before the MySQL handshake"_s;
        QTest::newRow("garbage") << Fault::Garbage << SocketFailure::None << QString();
    }
    void each_fault_is_reported_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const SocketFailure, expected);
        QFETCH(const QString, words);
        const test::FaultServer server(fault);
        ProbeRun run({}, 400ms, [](const ProbeReport &) {});
        const test::HangGuard hangGuard;
        ProbeSocket socket(run, u"127.0.0.1"_s, server.port());
        if (socket.connectToHost())
            socket.read(40);
        QCOMPARE(socket.failure(), expected);
        QVERIFY2(socket.fault(u"MySQL"_s).summary.contains(words),
                 qPrintable(socket.fault(u"MySQL"_s).summary));
        QCOMPARE(socket.fault({}).hint.isEmpty(), expected == SocketFailure::None);
    }

    void cancelled_run_ends_before_its_timeout()
    {
        const test::FaultServer server(Fault::Silent);
        const test::HangGuard hangGuard;
        QDeadlineTimer cancellation(QDeadlineTimer::Forever);
        ProbeRun run({}, 60s, {}, [&cancellation] { return cancellation.hasExpired(); });
        ProbeSocket socket(run, u"127.0.0.1"_s, server.port());
        QVERIFY(socket.connectToHost());
        cancellation.setRemainingTime(100ms); // Cancel the run while read() waits.
        QCOMPARE(socket.read(1), QByteArray());
        QCOMPARE(socket.failure(), SocketFailure::Cancelled);
    }

    void unresolvable_name_is_reported()
    {
        ProbeRun run({}, 3s, [](const ProbeReport &) {});
        ProbeSocket socket(run, u"no-such-host.invalid"_s, 1);
        QVERIFY(!socket.connectToHost());
        QCOMPARE(socket.failure(), SocketFailure::NoAddress);
        QVERIFY(socket.fault({}).summary.contains(u"no-such-host.invalid"_s));
    }

    /// The WSO2 servers run Java with IPv4 only, so they could not reach a server that has only an
    /// IPv6 address.
    void ipv6_only_server_is_reported_as_having_no_address_data()
    {
        QTest::addColumn<QString>("host");
        QTest::newRow("address") << u"::1"_s;
        QTest::newRow("name") << u"six.invalid"_s;
    }
    void ipv6_only_server_is_reported_as_having_no_address()
    {
        QFETCH(const QString, host);
        QTcpServer server;
        if (!server.listen(QHostAddress::LocalHostIPv6))
            QSKIP("this machine has no IPv6");
        ProbeTask task;
        task.hosts.insert(u"six.invalid"_s, u"::1"_s);
        ProbeRun run(task, 3s, [](const ProbeReport &) {});
        ProbeSocket socket(run, host, server.serverPort());
        QVERIFY(!socket.connectToHost());
        QCOMPARE(socket.failure(), SocketFailure::NoAddress);
        QVERIFY2(socket.fault({}).summary.contains(host + u" has only an IPv6 address"_s),
                 qPrintable(socket.fault({}).summary));
    }

    void hosts_table_of_the_plan_overrides_the_resolver()
    {
        const test::FaultServer server(Fault::Silent);
        ProbeTask task;
        task.hosts.insert(u"hdfs-master.invalid"_s, u"127.0.0.1"_s);
        ProbeRun run(task, 3s, [](const ProbeReport &) {});
        ProbeSocket socket(run, u"hdfs-master.invalid"_s, server.port());
        QVERIFY(socket.connectToHost());
        QCOMPARE(socket.address(), u"127.0.0.1"_s);
    }

    void other_protocols_are_identified_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("expected");
        QTest::newRow("http") << "HTTP/1.1 400 Bad Request\r\n"_ba << u"it responds with HTTP"_s;
        QTest::newRow("tls") << "\x15\x03\x01\x00\x02\x02\x28"_ba << u"it responds with TLS"_s;
        QTest::newRow("ssh") << "SSH-2.0-OpenSSH_9.2\r\n"_ba << u"it responds with SSH"_s;
        QTest::newRow("unknown text protocol") << "+OK ready\r\n"_ba << u"response: “+OK ready”"_s;
        QTest::newRow("unknown binary protocol")
            << "\xff\x00\xfe"_ba << u"it uses another protocol"_s;
        QTest::newRow("response that contains the password")
            << "hello s3cret you"_ba << u"response: “hello •••••••• you”"_s;
    }
    void other_protocols_are_identified()
    {
        QFETCH(const QByteArray, bytes);
        ProbeTask task;
        task.secrets = {u"s3cret"_s};
        const ProbeRun run(task, 1s, [](const ProbeReport &) {});
        QTEST(describeUnexpectedResponse(bytes, run), "expected");
    }
};

const test::Registration<TestProbeSocket> registration;

} // namespace das::tst_probesocket

#include "tst_probesocket.moc"
