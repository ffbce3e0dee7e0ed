#include "setup/services/probecatalog.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/scriptedserver.h"
#include "support/serverprocess.h"
#include "support/svnservers.h"
#include "support/testmain.h"
#include "support/truncatingproxy.h"

#include <QElapsedTimer>
#include <QJsonArray>
#include <QTest>

#include <algorithm>
#include <atomic>
#include <memory>
#include <thread>
#include <vector>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_svnprobe {

using test::Fault;
using test::SvnServers;

namespace {

const QString kPassword = u"s3cret-of-svn"_s;

/// Returns the connection test for the Subversion URL `url`. The name svn.test resolves to
/// 127.0.0.1.
ProbeTask svnTaskFor(const QString &url, const QString &user = u"writer"_s,
                     const QString &password = kPassword, bool appendTenantId = true)
{
    ProbeInput input;
    input.plan.hosts = {{u"svn.test"_s, u"127.0.0.1"_s}};
    input.plan.deploymentSync = {.kind = DeploymentSyncKind::Svn,
                                 .url = url,
                                 .user = user,
                                 .allowsPlainHttp = true,
                                 .appendTenantId = appendTenantId,
                                 .autoCommitNodeId = {},
                                 .clientJars = {},
                                 .unknownKeys = {}};
    input.secrets.insert(kSvnPasswordName, password);
    return svnTestTasks(input).value(0);
}

/// Summarizes the reports as "server passed, certificate failed". Skipped checks and the clock
/// check are left out.
QString summarizeChecks(const QList<ProbeReport> &reports)
{
    QStringList checkOutcomes;
    for (const ProbeReport &report : reports) {
        if (report.status != State::NotChecked && report.check != CheckId::Clock)
            checkOutcomes.append(checkName(report.check) + u' ' + probeStatusName(report.status));
    }
    return checkOutcomes.join(", "_L1);
}

QString summaryOfFailedCheck(const QList<ProbeReport> &reports)
{
    for (const ProbeReport &report : reports) {
        if (report.status == State::Error)
            return report.summary;
    }
    return {};
}

qsizetype countWithStatus(const QList<ProbeReport> &reports, State status)
{
    return std::ranges::count(reports, status, &ProbeReport::status);
}

} // namespace

class TestSvnProbe : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("svnserve");
        DAS_NEEDS_PROGRAM("svnadmin");
        DAS_NEEDS_PROGRAM("apache2");
        DAS_NEEDS_PROGRAM("htpasswd");
        DAS_NEEDS_PROGRAM("openssl");
        m_servers = std::make_unique<SvnServers>(kPassword);
        QVERIFY2(m_servers->start(), m_servers->output().constData());
        // OpenSSL reads its default trusted certificates from the paths in these variables.
        qputenv("SSL_CERT_FILE", m_servers->caCertificateFile().toLocal8Bit());
        qputenv("SSL_CERT_DIR", "/nonexistent");
        qputenv("HOME", m_servers->home().toLocal8Bit());
    }
    /// Verifies that no connection test has left a transaction, a lock or a file.
    void cleanupTestCase()
    {
        if (!m_servers)
            return;
        for (const QString &repository : {u"repo"_s, u"open"_s, u"readable"_s}) {
            QTRY_COMPARE(m_servers->runSvnadmin(u"lstxns"_s, repository), QByteArray());
            QCOMPARE(m_servers->runSvnadmin(u"lslocks"_s, repository), QByteArray());
        }
        QCOMPARE(m_servers->latestRevision(u"repo"_s), QByteArray("1"));
        QCOMPARE(m_servers->latestRevision(u"open"_s), QByteArray("0"));
        QCOMPARE(QDir(m_servers->home())
                     .entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
                 QStringList());
        m_servers.reset();
    }

    void user_with_write_access_passes_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("expected");
        const QString outcomeWithoutTls =
            u"server passed, sign-in passed, repository passed, read passed, "
            "commit passed, version passed"_s;
        const QString outcomeWithTls =
            QString(outcomeWithoutTls)
                .replace(u"server passed"_s, u"server passed, certificate passed"_s);
        QTest::newRow("svn") << m_servers->svnUrl(u"repo/das"_s) << outcomeWithoutTls;
        QTest::newRow("svn, at the root") << m_servers->svnUrl(u"repo"_s) << outcomeWithoutTls;
        QTest::newRow("http") << m_servers->httpUrl(u"repo/das"_s) << outcomeWithoutTls;
        QTest::newRow("http, at the root") << m_servers->httpUrl(u"repo/"_s) << outcomeWithoutTls;
        QTest::newRow("https") << m_servers->httpsUrl(SvnServers::Valid, u"repo/das"_s)
                               << outcomeWithTls;
        QTest::newRow("svn, folder of the tenant")
            << m_servers->svnUrl(u"repo/used"_s) << outcomeWithoutTls;
        QTest::newRow("http, folder of the tenant")
            << m_servers->httpUrl(u"repo/used"_s) << outcomeWithoutTls;
        QTest::newRow("svn, folders do not exist yet")
            << m_servers->svnUrl(u"repo/not/yet"_s) << outcomeWithoutTls;
        QTest::newRow("http, folders do not exist yet")
            << m_servers->httpUrl(u"repo/not/yet"_s) << outcomeWithoutTls;
    }
    void user_with_write_access_passes()
    {
        QFETCH(const QString, url);
        QFETCH(const QString, expected);
        const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url));
        QVERIFY2(summarizeChecks(reports) == expected, qPrintable(test::formatReports(reports)));
        const QJsonObject facts = test::printedFacts(reports, u"repository"_s);
        QCOMPARE(facts.value("revision"_L1).toInt(), 1);
        QCOMPARE(facts.value("uuid"_L1).toString(), m_servers->uuid());
        QVERIFY(url.startsWith(facts.value("root"_L1).toString()));
        QVERIFY(
            test::reportForCheck(reports, u"sign-in"_s).summary.contains(u"Signed in as writer"_s));
    }

    void open_repository_passes_without_credentials()
    {
        for (const QString &url :
             {m_servers->svnUrl(u"open"_s), m_servers->anonymousHttpUrl(u"open"_s)}) {
            const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url, {}, {}));
            QVERIFY2(countWithStatus(reports, State::Error) == 0,
                     qPrintable(test::formatReports(reports)));
            QCOMPARE(test::reportForCheck(reports, u"commit"_s).status, State::Passed);
        }
    }

    void clock_and_version_of_a_web_server_are_read()
    {
        const QList<ProbeReport> reports =
            test::runProbeTask(svnTaskFor(m_servers->httpUrl(u"repo"_s)));
        QCOMPARE(test::reportForCheck(reports, u"clock"_s).status, State::Passed);
        QVERIFY(test::printedFacts(reports, u"version"_s)
                    .value("version"_L1)
                    .toString()
                    .startsWith(u"1."_s));
    }

    void each_problem_gives_exactly_one_failure_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("password");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("words");
        for (const auto &[scheme, baseUrl] :
             {std::pair{"svn", m_servers->svnUrl({})}, std::pair{"http", m_servers->httpUrl({})},
              std::pair{"https", m_servers->httpsUrl(SvnServers::Valid, {})}}) {
            const auto row = [scheme = scheme](const char *name) -> QTestData & {
                return QTest::addRow("%s, %s", scheme, name);
            };
            const QString svnFolderUrl = baseUrl + u"repo/das"_s;
            row("wrong password") << svnFolderUrl << u"writer"_s << u"wr0ng-one"_s << u"sign-in"_s
                                  << u"Access denied for writer"_s;
            row("unknown user") << svnFolderUrl << u"ghost"_s << kPassword << u"sign-in"_s
                                << u"Access denied for ghost"_s;
            row("no user") << svnFolderUrl << QString() << QString() << u"sign-in"_s
                           << u"Reading requires a user"_s;
            row("may only read") << svnFolderUrl << u"reader"_s << kPassword << u"commit"_s
                                 << u"reader can sign in, but not commit"_s;
            row("may write elsewhere only")
                << svnFolderUrl << u"elsewhere"_s << kPassword << u"commit"_s
                << u"elsewhere can sign in, but not commit"_s;
            row("may not even read") << baseUrl + u"repo/secret"_s << u"reader"_s << kPassword
                                     << u"read"_s << u"reader can sign in, but not read"_s;
            row("no repository") << baseUrl + u"nothing/das"_s << u"writer"_s << kPassword
                                 << u"repository"_s << u"No repository at "_s;
        }
        QTest::newRow("svn, anybody reads, no user commits")
            << m_servers->svnUrl(u"readable"_s) << QString() << QString() << u"commit"_s
            << u"Committing requires a user"_s;
        QTest::newRow("svn, anybody reads, wrong password")
            << m_servers->svnUrl(u"readable"_s) << u"writer"_s << u"wr0ng-one"_s << u"commit"_s
            << u"Access denied for writer"_s;
        QTest::newRow("http, moved")
            << m_servers->httpUrl({}).chopped(4) + u"moved"_s << u"writer"_s << kPassword
            << u"repository"_s << u"The server redirects to http://svn.test:"_s;
        QTest::newRow("http, no repository at all")
            << m_servers->httpUrl({}).chopped(4) + u"elsewhere"_s << u"writer"_s << kPassword
            << u"repository"_s << u"No repository at "_s;
    }
    void each_problem_gives_exactly_one_failure()
    {
        QFETCH(const QString, url);
        QFETCH(const QString, user);
        QFETCH(const QString, password);
        QFETCH(const QString, check);
        QFETCH(const QString, words);
        const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url, user, password));
        const QByteArray text = test::formatReports(reports).toUtf8();
        QVERIFY2(countWithStatus(reports, State::Error) == 1, text.constData());
        QVERIFY2(test::reportForCheck(reports, check).status == State::Error, text.constData());
        QVERIFY2(summaryOfFailedCheck(reports).contains(words), text.constData());
        QVERIFY(!test::reportForCheck(reports, check).hint.isEmpty());
        QVERIFY(!text.contains("s3cret"));
        QVERIFY(!text.contains("wr0ng"));
    }

    void untrusted_certificate_is_shown_and_gets_no_password_data()
    {
        QTest::addColumn<SvnServers::Certificate>("certificate");
        QTest::addColumn<QString>("words");
        QTest::newRow("issuer unknown")
            << SvnServers::UntrustedIssuer << u"this computer does not trust its issuer"_s;
        QTest::newRow("expired") << SvnServers::Expired << u"it has expired"_s;
        QTest::newRow("another host")
            << SvnServers::WrongHostName << u"issued for another host name"_s;
    }
    void untrusted_certificate_is_shown_and_gets_no_password()
    {
        QFETCH(const SvnServers::Certificate, certificate);
        QFETCH(const QString, words);
        const QList<ProbeReport> reports =
            test::runProbeTask(svnTaskFor(m_servers->httpsUrl(certificate, u"repo/das"_s)));
        const ProbeReport report = test::reportForCheck(reports, u"certificate"_s);
        QVERIFY2(report.summary.contains(words), qPrintable(test::formatReports(reports)));
        // An untrusted certificate is only a warning, because the WSO2 server's SVN client accepts
        // it silently. The connection test still sends no password to that server.
        QCOMPARE(summarizeChecks(reports), u"server passed, certificate warned"_s);
        QCOMPARE(factsAndDetailsToJson(report).value("sha256"_L1).toString(),
                 m_servers->sha256Fingerprint(certificate));
        QVERIFY(report.summary.contains(m_servers->sha256Fingerprint(certificate)));
        QCOMPARE(factsAndDetailsToJson(report).value("failures"_L1).toArray().size(), 1);
        QVERIFY(!factsAndDetailsToJson(report).value("issuer"_L1).toString().isEmpty());
        QCOMPARE(m_servers->httpsRequestCount(certificate), 0);
    }

    void each_fault_is_reported_within_the_timeout_data()
    {
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QString>("words");
        struct Row {
            const char *name;
            Fault fault;
            QString words;
        };
        const QList<Row> rows{
            {"refused", Fault::Refused, u"refuses the connection"_s},
            {"filtered", Fault::Filtered, u"did not respond within 0.6 s"_s},
            {"silent", Fault::Silent, u"does not respond within 0.6 s"_s},
            {"slow", Fault::Slow, u"is too slow: not finished within 0.6 s"_s},
            {"closing at once", Fault::ClosesAtOnce, u"closes the connection before"_s},
            {"garbage", Fault::Garbage, u"does not use"_s},
        };
        for (const char *scheme : {"svn", "http", "https"}) {
            for (const Row &row : rows)
                QTest::addRow("%s, %s", scheme, row.name)
                    << QString::fromLatin1(scheme) << row.fault << row.words;
        }
        QTest::newRow("svn, wrong protocol") << u"svn"_s << Fault::WrongProtocol
                                             << u"does not use Subversion: it responds with HTTP"_s;
        QTest::newRow("https, wrong protocol")
            << u"https"_s << Fault::WrongProtocol << u"does not use TLS: it responds with HTTP"_s;
        QTest::newRow("http, a web server without repositories")
            << u"http"_s << Fault::WrongProtocol << u"A web server, but without Subversion"_s;
    }
    void each_fault_is_reported_within_the_timeout()
    {
        QFETCH(const QString, scheme);
        QFETCH(const Fault, fault);
        QFETCH(const QString, words);
        const QByteArray incompleteResponse = scheme == "svn"_L1 ? "( success ( 2 2 ( ) ( edit"_ba
                                              : scheme == "http"_L1
                                                  ? "HTTP/1.1 200 OK\r\nServer: "_ba
                                                  : "\x16\x03\x03\x40\x00\x02"_ba;
        const test::FaultServer server(fault, incompleteResponse);
        const QString url = u"%1://127.0.0.1:%2/repo"_s.arg(scheme).arg(server.port());
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url), 600ms);
        QVERIFY2(summaryOfFailedCheck(reports).contains(words),
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(countWithStatus(reports, State::Error), 1);
    }

    /// The fake server offers only plain-text authentication. libsvn would then send the password
    /// unencrypted, which the connection test must prevent.
    void svn_protocol_never_sends_a_plain_text_password()
    {
        test::ScriptedServer scriptedServer([](test::ScriptedServer &server, QTcpSocket &client) {
            server.send(client, "( success ( 2 2 ( ) ( edit-pipeline svndiff1 ) ) ) ");
            if (server.receive(client)) {
                server.send(client, "( success ( ( PLAIN LOGIN ) 4:test ) ) ");
                server.receive(client);
            }
        });
        const QList<ProbeReport> reports =
            test::runProbeTask(svnTaskFor(u"svn://127.0.0.1:%1/repo"_s.arg(scriptedServer.port())));
        const ProbeReport report = test::reportForCheck(reports, u"sign-in"_s);
        QCOMPARE(report.status, State::Error);
        QVERIFY2(report.summary.contains(u"unencrypted password. It was not sent"_s),
                 qPrintable(test::formatReports(reports)));
        const QByteArray receivedBytes = scriptedServer.receivedBytes();
        QVERIFY2(receivedBytes.contains("edit-pipeline") && !receivedBytes.contains("PLAIN"),
                 receivedBytes.constData());
    }

    void server_that_switches_to_basic_authentication_gets_no_password_data()
    {
        QTest::addColumn<QByteArray>("first");
        QTest::addColumn<bool>("isSent");
        QTest::newRow("Digest, then Basic")
            << "WWW-Authenticate: Digest realm=\"a\", nonce=\"b\", qop=\"auth\"\r\n"_ba << false;
        QTest::newRow("Basic from the start")
            << "WWW-Authenticate: Basic realm=\"a\"\r\n"_ba << true;
    }
    void server_that_switches_to_basic_authentication_gets_no_password()
    {
        QFETCH(const QByteArray, first);
        QByteArray challengeHeader = first;
        test::ScriptedServer scriptedServer([&challengeHeader](test::ScriptedServer &server,
                                                               QTcpSocket &client) {
            while (server.receive(client)) {
                server.send(client,
                            "HTTP/1.1 401 No\r\nContent-Length: 0\r\n" + challengeHeader + "\r\n");
                challengeHeader = "WWW-Authenticate: Basic realm=\"a\"\r\n";
            }
        });
        const QList<ProbeReport> reports = test::runProbeTask(
            svnTaskFor(u"http://127.0.0.1:%1/repo"_s.arg(scriptedServer.port())), 5s);
        QCOMPARE(countWithStatus(reports, State::Error), 1);
        QTEST(scriptedServer.receivedBytes().contains("Authorization: Basic"), "isSent");
    }

    void server_that_stops_midway_times_out_data()
    {
        QTest::addColumn<QString>("scheme");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<bool>("closes");
        for (const int bytes : {150, 900, 8000}) {
            for (const bool closes : {false, true}) {
                for (const char *scheme : {"svn", "http", "https"})
                    QTest::addRow("%s, %s after %d bytes", scheme,
                                  closes ? "closes" : "falls silent", bytes)
                        << QString::fromLatin1(scheme) << bytes << closes;
            }
        }
    }
    void server_that_stops_midway_times_out()
    {
        QFETCH(const QString, scheme);
        QFETCH(const int, bytes);
        QFETCH(const bool, closes);
        const test::TruncatingProxy proxy(m_servers->portForScheme(scheme), bytes, closes);
        const QString url = u"%1://svn.test:%2/%3repo/das"_s.arg(scheme)
                                .arg(proxy.port())
                                .arg(scheme == "svn"_L1 ? QString() : u"svn/"_s);
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url), 900ms);
        if (bytes == 150)
            QVERIFY2(!summarizeChecks(reports).contains(u"certificate passed"_s),
                     qPrintable(test::formatReports(reports)));
        QVERIFY2(countWithStatus(reports, State::Error) == 1 ||
                     summarizeChecks(reports).contains(u"commit passed"_s),
                 qPrintable(test::formatReports(reports)));
    }

    void cancelled_run_ends_promptly()
    {
        const test::TruncatingProxy proxy(m_servers->portForScheme(u"http"_s), 1500, false);
        const ProbeTask task = svnTaskFor(u"http://svn.test:%1/svn/repo/das"_s.arg(proxy.port()));
        const test::HangGuard hangGuard;
        QElapsedTimer timer;
        timer.start();
        QList<ProbeReport> reports;
        ProbeRun run(
            task, 60s, [&reports](const ProbeReport &report) { reports.append(report); },
            [&timer] { return timer.elapsed() > 400; });
        task.run(run);
        QVERIFY2(summaryOfFailedCheck(reports).contains(u"Stopped"_s),
                 qPrintable(test::formatReports(reports)));
    }

    void urls_that_the_servers_cannot_use_are_refused_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("words");
        QTest::newRow("svn+ssh") << u"svn+ssh://127.0.0.1/repo"_s << u"svn+ssh is not supported"_s;
        QTest::newRow("file") << u"file:///srv/svn/repo"_s << u"a folder on one host"_s;
        QTest::newRow("example URL from the original files")
            << u"http://svnrepo.example.com/repos/"_s << u"the example URL"_s;
        QTest::newRow("no scheme") << u"svn.test/repo"_s << u"has no scheme"_s;
        QTest::newRow("ftp") << u"ftp://127.0.0.1/repo"_s
                             << u"Subversion does not support ftp://"_s;
        QTest::newRow("credentials in the URL")
            << u"http://writer:s3cret-of-svn@127.0.0.1/repo"_s << u"contains a user"_s;
        QTest::newRow("unfilled placeholder")
            << u"http://<host>/repo"_s << u"The URL is not valid"_s;
    }
    void urls_that_the_servers_cannot_use_are_refused()
    {
        QFETCH(const QString, url);
        QFETCH(const QString, words);
        const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url));
        QCOMPARE(summarizeChecks(reports), u"server failed"_s);
        QVERIFY2(summaryOfFailedCheck(reports).contains(words),
                 qPrintable(test::formatReports(reports)));
        QVERIFY(!test::formatReports(reports).contains(kPassword));
    }

    void concurrent_runs_do_not_interfere()
    {
        constexpr int kRunCount = 8;
        std::vector<std::thread> threads;
        threads.reserve(kRunCount);
        std::atomic<int> passedCount = 0;
        for (int i = 0; i < kRunCount; ++i) {
            threads.emplace_back([this, i, &passedCount] {
                const QString url = i % 2 == 0
                                        ? m_servers->svnUrl(u"repo/das"_s)
                                        : m_servers->httpsUrl(SvnServers::Valid, u"repo/das"_s);
                const QList<ProbeReport> reports = test::runProbeTask(svnTaskFor(url));
                passedCount += test::reportForCheck(reports, u"commit"_s).status == State::Passed;
            });
        }
        for (std::thread &thread : threads)
            thread.join();
        QCOMPARE(passedCount, kRunCount);
    }

private:
    std::unique_ptr<SvnServers> m_servers;
};

const test::Registration<TestSvnProbe> registration;

} // namespace das::tst_svnprobe

#include "tst_svnprobe.moc"
