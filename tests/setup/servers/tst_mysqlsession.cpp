#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/services/mysql/mysqlsession.h"
#include "setup/services/probecatalog.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/scriptedserver.h"
#include "support/testmain.h"

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_mysqlsession {

using test::ScriptedServer;

namespace {

const QString kPassword = u"pass-in-the-clear"_s;

QByteArray mysqlPacket(char sequenceNumber, const QByteArray &body)
{
    const auto size = body.size();
    return QByteArray(1, char(size)) + char(size >> 8) + char(size >> 16) + sequenceNumber + body;
}

QByteArray greetingPacket(const QByteArray &plugin, bool offersTls = false)
{
    return mysqlPacket(0, "\x0a" + "8.0.36"_ba + '\0' + "\x09\0\0\0"_ba + "abcdefgh" + '\0' +
                              (offersTls ? "\xff\xff"_ba : "\xff\xf7"_ba) +
                              "\x21\x02\0\xff\xc1\x15"_ba + QByteArray(10, '\0') + "ijklmnopqrst" +
                              '\0' + plugin + '\0');
}

QByteArray authSwitchPacket(const QByteArray &plugin)
{
    return mysqlPacket(2, "\xfe" + plugin + '\0' + "abcdefghijklmnopqrst" + '\0');
}

/// Returns the OK packet with which a MySQL server accepts a sign-in.
QByteArray okPacket(char sequenceNumber)
{
    return mysqlPacket(sequenceNumber, "\0\0\0\x02\0\0\0"_ba);
}

/// Sends one byte about every 50 ms until the client disconnects, to simulate a very slow server.
void sendBytesSlowly(ScriptedServer &scriptedServer, QTcpSocket &socket)
{
    while (!scriptedServer.isStopping() && socket.state() == QAbstractSocket::ConnectedState) {
        scriptedServer.send(socket, "\x01");
        socket.waitForReadyRead(50);
    }
}

QList<ProbeReport> runProbe(int port, std::chrono::milliseconds timeout = 60s)
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    plan.connection().host = u"127.0.0.1"_s;
    plan.connection().port = port;
    plan.connection().urlOptions = u"useSSL=true&verifyServerCertificate=false"_s;
    const ProbeInput input{plan, profileById(plan.product), {{kDatabasePasswordName, kPassword}}};
    return test::runProbeTask(databaseTestTasks(input).first(), timeout);
}

} // namespace

class TestMysqlSession : public QObject {
    Q_OBJECT

private slots:
    void refused_connection_reports_the_reason_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("words");
        QTest::newRow("blocked") << "\xff\x69\x04Host '127.0.0.1' is blocked"_ba
                                 << u"blocks this computer"_s;
        QTest::newRow("not allowed") << "\xff\x6a\x04Host '127.0.0.1' is not allowed"_ba
                                     << u"does not allow connections from this computer"_s;
        QTest::newRow("too many connections")
            << "\xff\x10\x04#08004Too many connections"_ba << u"has too many connections"_s;
    }
    void refused_connection_reports_the_reason()
    {
        QFETCH(const QByteArray, body);
        QFETCH(const QString, words);
        const ScriptedServer scriptedServer([&body](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, mysqlPacket(0, body));
        });
        const ProbeReport report =
            test::reportForCheck(runProbe(scriptedServer.port()), u"server"_s);
        QCOMPARE(report.status, State::Error);
        QVERIFY2(report.summary.contains(words), qPrintable(report.summary));
    }

    void stall_after_the_greeting_times_out()
    {
        const ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password"));
            if (server.receive(socket)) {
                server.send(socket, "\xff\xff\0\x02"_ba);
                sendBytesSlowly(server, socket);
            }
        });
        const test::HangGuard hangGuard;
        const ProbeReport report =
            test::reportForCheck(runProbe(scriptedServer.port(), 500ms), u"sign-in"_s);
        QCOMPARE(report.status, State::Error);
        QVERIFY2(report.summary.contains(u"is too slow: not finished within 0.5 s"_s),
                 qPrintable(report.summary));
    }

    void aborted_tls_handshake_fails_the_encryption_check()
    {
        const ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password", true));
            if (server.receive(socket))
                server.send(socket, "\x15\x03\x01\0\x02\x02\x28"_ba); // TLS: handshake failure
        });
        const QList<ProbeReport> reports = runProbe(scriptedServer.port());
        const ProbeReport report = test::reportForCheck(reports, u"tls"_s);
        QCOMPARE(report.status, State::Error);
        QVERIFY2(report.summary.contains(u"Cannot establish an encrypted connection"_s),
                 qPrintable(report.summary));
        QCOMPARE(test::reportForCheck(reports, u"sign-in"_s).status, State::NotChecked);
    }

    void session_is_not_downgraded_after_encryption_was_offered()
    {
        bool offersTls = true;
        ScriptedServer scriptedServer([&offersTls](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket,
                        greetingPacket("mysql_native_password", std::exchange(offersTls, false)));
            server.receive(socket);
        });
        const QList<ProbeReport> reports = runProbe(scriptedServer.port());
        QVERIFY2(std::ranges::count(reports, State::Error, &ProbeReport::status) == 1,
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(scriptedServer.receivedBytes(), QByteArray());
    }

    void stalled_tls_handshake_times_out()
    {
        const ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password", true));
            if (server.receive(socket)) {
                server.send(socket, "\x16\x03\x03\x40\0"_ba);
                sendBytesSlowly(server, socket);
            }
        });
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = runProbe(scriptedServer.port(), 500ms);
        QCOMPARE(test::reportForCheck(reports, u"tls"_s).status, State::NotChecked);
        const ProbeReport report = test::reportForCheck(reports, u"sign-in"_s);
        QCOMPARE(report.status, State::Error);
        QVERIFY2(report.summary.contains(u"is too slow: not finished within 0.5 s"_s),
                 qPrintable(report.summary));
    }

    void cancel_ends_a_session_immediately()
    {
        const ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password"));
            sendBytesSlowly(server, socket);
        });
        const test::HangGuard hangGuard;
        QElapsedTimer timer;
        timer.start();
        const ProbeRun run(
            {}, 60s, [](const ProbeReport &) {}, [&timer] { return timer.elapsed() > 200; });
        MySqlSession session(run);
        QVERIFY(!session.open({u"127.0.0.1"_s, scriptedServer.port(), u"das"_s, kPassword}));
    }

    void password_is_never_sent_in_clear_text_data()
    {
        QTest::addColumn<QByteArray>("plugin");
        QTest::newRow("clear-text plugin") << "mysql_clear_password"_ba;
        QTest::newRow("dialog plugin") << "dialog"_ba;
        QTest::newRow("old password plugin") << "mysql_old_password"_ba;
    }
    void password_is_never_sent_in_clear_text()
    {
        QFETCH(const QByteArray, plugin);
        ScriptedServer scriptedServer([&plugin](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password"));
            if (server.receive(socket)) {
                server.send(socket, authSwitchPacket(plugin));
                server.receive(socket);
            }
        });
        const QList<ProbeReport> reports = runProbe(scriptedServer.port());
        const ProbeReport report = test::reportForCheck(reports, u"sign-in"_s);
        QVERIFY2(report.summary.contains(u"is not secure"_s), qPrintable(report.summary));
        const QByteArray receivedBytes = scriptedServer.receivedBytes();
        QVERIFY(receivedBytes.contains("mysql_native_password"));
        QVERIFY(!receivedBytes.contains(kPassword.toUtf8()));
    }

    void caching_sha2_requests_the_public_key()
    {
        constexpr char kFullAuthenticationRequired = 4;
        constexpr char kPublicKeyRequest = 2;
        ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("caching_sha2_password"));
            if (server.receive(socket)) {
                server.send(socket,
                            mysqlPacket(2, QByteArray("\x01") + kFullAuthenticationRequired));
                server.receive(socket);
            }
        });
        const QList<ProbeReport> reports = runProbe(scriptedServer.port());
        QCOMPARE(test::reportForCheck(reports, u"sign-in"_s).status, State::Error);
        QCOMPARE(test::printedFacts(reports, u"server"_s).value(u"authPlugin"_s).toString(),
                 u"caching_sha2_password"_s);
        const QByteArray receivedBytes = scriptedServer.receivedBytes();
        QVERIFY2(receivedBytes.endsWith(mysqlPacket(3, QByteArray(1, kPublicKeyRequest))),
                 receivedBytes.toHex().constData());
        QVERIFY(!receivedBytes.contains(kPassword.toUtf8()));
    }

    void caching_sha2_signs_in_from_the_cache()
    {
        constexpr char kFastAuthenticationSucceeded = 3;
        const ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("caching_sha2_password"));
            if (server.receive(socket)) {
                server.send(socket,
                            mysqlPacket(2, QByteArray("\x01") + kFastAuthenticationSucceeded) +
                                okPacket(3));
                server.receive(socket);
            }
        });
        const ProbeRun run({}, 3s, [](const ProbeReport &) {});
        MySqlSession session(run);
        QVERIFY2(session.open({u"127.0.0.1"_s, scriptedServer.port(), u"das"_s, kPassword}),
                 qPrintable(session.errorText()));
    }

    void local_file_is_never_sent_to_the_server()
    {
        ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password"));
            if (server.receive(socket)) {
                server.send(socket, okPacket(2));
                server.receive(socket);
                server.send(socket, mysqlPacket(1, "\xfb/etc/passwd"));
                server.receive(socket);
            }
        });
        const ProbeRun run({}, 3s, [](const ProbeReport &) {});
        {
            MySqlSession session(run);
            QVERIFY(session.open({u"127.0.0.1"_s, scriptedServer.port(), u"das"_s, kPassword}));
            QVERIFY(!session.query(u"SELECT 1"_s));
        }
        QVERIFY(!scriptedServer.receivedBytes().contains("root:"));
    }

    void endless_response_is_cut_off()
    {
        ScriptedServer scriptedServer([](ScriptedServer &server, QTcpSocket &socket) {
            server.send(socket, greetingPacket("mysql_native_password"));
            if (!server.receive(socket))
                return;
            server.send(socket, okPacket(2));
            server.receive(socket);
            server.send(socket, mysqlPacket(1, "\x01") +
                                    mysqlPacket(2, "\x03"
                                                   "def\0\0\0\x01"
                                                   "a\0\x0c\x21\0\xff\0\0\0\xfd\0\0\0\0\0"_ba) +
                                    mysqlPacket(3, "\xfe\0\0\x02\0"_ba));
            const QByteArray cell(60'000, 'x');
            for (char sequenceNumber = 4; socket.state() == QAbstractSocket::ConnectedState;
                 ++sequenceNumber) {
                server.send(socket, mysqlPacket(sequenceNumber, "\xfc\x60\xea" + cell));
                socket.waitForReadyRead(0);
            }
        });
        const ProbeRun run({}, 10s, [](const ProbeReport &) {});
        MySqlSession session(run);
        QVERIFY(session.open({u"127.0.0.1"_s, scriptedServer.port(), u"das"_s, kPassword}));
        QVERIFY(!session.query(u"SELECT a"_s));
        QVERIFY(!session.isTimeUp());
    }
};

const test::Registration<TestMysqlSession> registration;

} // namespace das::tst_mysqlsession

#include "tst_mysqlsession.moc"
