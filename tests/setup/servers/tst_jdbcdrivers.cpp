#include "base/pack/jardownloads.h"
#include "base/pack/keystore.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/change/knownfiles.h"
#include "setup/services/blocking.h"
#include "setup/services/databases/databasefixes.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/jdbc/nodesignin.h"
#include "setup/services/probecatalog.h"
#include "support/mariadbserver.h"
#include "support/proberun.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
#include <QSslCertificate>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_jdbcdrivers {

using test::reportForCheck;

namespace {

const QString kPassword = u"pa$$ wörd"_s;
const QString kDriver5 = u"mysql-connector-java-5.1.49.jar"_s;
const QString kDriver8 = kConnectorJ8Jar.name;
const QString kWorkingEncryption = u"sslMode=REQUIRED&fallbackToSystemKeyStore=false"_s;

QString driverPath(const QString &name)
{
    return qEnvironmentVariable("DAS_SETUP_DRIVERS") + u'/' + name;
}

} // namespace

/// Runs real drivers against a real MariaDB, whose host is in central Europe in summer. Like MySQL
/// as it is installed, that server offers TLS and verifies the certificate that a client offers.
class TestJdbcDrivers : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        DAS_NEEDS_PROGRAM("mariadb-install-db");
        DAS_NEEDS_PROGRAM("openssl");
        DAS_NEEDS_PROGRAM("java");
        if (!QFile::exists(driverPath(kDriver8)))
            DAS_SKIP_MISSING_DEPENDENCY(
                "DAS_SETUP_DRIVERS does not name the folder of the drivers");
        m_clientAuthority.emplace();
        m_server.setTimeZone(u"CEST-2"_s);
        const bool isStarted = m_server.start(m_server.tlsOptions()
                                              << u"--ssl-ca="_s + m_clientAuthority->certificate());
        QVERIFY2(isStarted, m_server.output().constData());
        for (const QString &user : {u"das"_s, u"secure"_s, u"powerless"_s})
            QVERIFY(m_server.execute(
                {u"CREATE USER %1@'127.0.0.1' IDENTIFIED BY '%2'"_s.arg(user, kPassword)}));
        QVERIFY(m_server.execute({u"GRANT ALL ON *.* TO das@'127.0.0.1'"_s,
                                  u"GRANT ALL ON *.* TO secure@'127.0.0.1' REQUIRE SSL"_s}));
    }

    void init()
    {
        m_home.emplace();
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_plan.source.clear();
        m_plan.deploymentSync = {};
        m_plan.security = {};
        m_plan.nodes.resize(1);
        m_plan.nodes.first().localFolder = m_home->path();
        m_server.configurePlan(m_plan, u"das"_s);
        m_plan.connection().driverJar.clear();
        QVERIFY_OK(test::StandInPack(m_plan.product).writeTo(m_home->path()));
        writeStore(u"wso2carbon.jks"_s, test::sampleKeystore(u"stock.jks"_s));
        writeStore(u"client-truststore.jks"_s, test::sampleKeystore(u"trust.jks"_s));
        QVERIFY_OK(createMissingDatabases(probeInput()));
    }

    void driver_decides_data()
    {
        QTest::addColumn<QString>("jar");
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("check");
        QTest::addColumn<QString>("failure");
        const auto addRow = [](const char *name, const QString &jar, const QString &options,
                               const char *check = "driver", const char *failure = "") {
            QTest::newRow(name) << jar << options << QString::fromLatin1(check)
                                << QString::fromLatin1(failure);
        };
        const QString mariaDb = u"mariadb-java-client-2.7.12.jar"_s;
        addRow("new plan", kDriver5, defaultDatabaseType().defaultUrlOptions);
        addRow("encrypted", kDriver8, kWorkingEncryption);
        addRow("5.1 offers the node's key", kDriver5,
               u"useSSL=true&verifyServerCertificate=false&enabledTLSProtocols=TLSv1.2"_s, "driver",
               "need mysql-connector-j-8.0.33.jar and");
        addRow("8 offers the node's key", kDriver8, {}, "driver",
               "need the URL parameters sslMode=REQUIRED&fallbackToSystemKeyStore=false");
        addRow("5.1 ignores sslMode", kDriver5, u"useSSL=false&sslMode=REQUIRED"_s, "tls",
               "ignores the URL parameter sslMode");
        addRow("parameter in the wrong case", kDriver5,
               u"usessl=true&verifyServerCertificate=false"_s, "tls", "does not encrypt");
        addRow("summer time", u"mysql-connector-java-8.0.17.jar"_s, u"useSSL=false"_s, "driver",
               "serverTimezone=Europe/Berlin");
        addRow("unknown encoding", kDriver5, u"useSSL=false&characterEncoding=utf8mb4"_s, "driver",
               "Unsupported character encoding");
        addRow("MariaDB's name", mariaDb, {}, "driver", "Add useMysqlMetadata=true");
        addRow("MariaDB's driver", mariaDb, u"useMysqlMetadata=true"_s);
    }
    void driver_decides()
    {
        QFETCH(const QString, jar);
        QFETCH(const QString, options);
        QFETCH(const QString, check);
        QFETCH(const QString, failure);
        installDriver(jar);
        m_plan.connection().urlOptions = options;
        const QList<ProbeReport> reports = runProbe();
        const QString text = test::formatReports(reports);
        const ProbeReport report = reportForCheck(reports, check);
        QVERIFY2(report.status == (failure.isEmpty() ? State::Passed : State::Error),
                 qPrintable(text));
        QVERIFY2((report.summary + report.hint).contains(failure), qPrintable(text));
        QVERIFY(!text.contains(kPassword));
        if (failure.isEmpty())
            QCOMPARE(reportForCheck(reports, u"tls"_s).facts.isEncrypted,
                     options == kWorkingEncryption);
    }

    void one_fix_leads_from_a_new_plan_to_required_encryption()
    {
        installDriver(kDriver5);
        m_plan.connection().user = u"secure"_s;
        const ProbeReport refusal = reportForCheck(runProbe(), u"tls"_s);
        QCOMPARE(refusal.summary, u"secure can sign in only over an encrypted connection"_s);
        fixSuggestedByDatabaseTest(refusal.facts.fix, refusal.target).apply(m_plan);
        QCOMPARE(m_plan.connection().urlOptions,
                 u"characterEncoding=UTF-8&"_s + kWorkingEncryption);
        const ProbeReport beforeDownload = reportForCheck(runProbe(), u"driver"_s);
        QCOMPARE(beforeDownload.status, State::NotChecked);
        QVERIFY(beforeDownload.hint.contains("--fetch-jars"_L1));

        QVERIFY(QDir().mkpath(jarDownloadFolder()));
        QVERIFY(QFile::copy(driverPath(kDriver8), jarDownloadFolder() + u'/' + kDriver8));
        QCOMPARE(addDownloadedJars(m_plan, {}), QStringList{kDriver8});
        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(reportForCheck(reports, u"driver"_s).summary.startsWith(kDriver8 + u" connects"_s),
                 qPrintable(test::formatReports(reports)));
        QCOMPARE(reportForCheck(reports, u"tls"_s).facts.isEncrypted, true);
    }

    void driver_offers_the_key_of_the_node_or_else_a_throwaway_key()
    {
        installDriver(kDriver8);
        m_plan.connection().urlOptions = u"sslMode=REQUIRED"_s;
        const QString key = m_home->filePath(u"key.pem"_s);
        const QString certificate = m_home->filePath(u"certificate.pem"_s);
        m_clientAuthority->issue(key, certificate);
        test::runProgram(u"openssl"_s, {u"pkcs12"_s, u"-export"_s, u"-inkey"_s, key, u"-in"_s,
                                        certificate, u"-passout"_s, u"pass:wso2carbon"_s, u"-out"_s,
                                        storePath(u"wso2carbon.jks"_s)});
        QCOMPARE(reportForCheck(runProbe(), u"driver"_s).status, State::Passed);
        m_plan.security.keystore = m_home->filePath(u"not-created-yet.jks"_s);
        QCOMPARE(reportForCheck(runProbe(), u"driver"_s).facts.fix, SuggestedFix::Encrypt);
    }

    void driver_trusts_only_what_the_node_trusts()
    {
        installDriver(kDriver8);
        m_plan.connection().urlOptions = u"sslMode=VERIFY_CA&fallbackToSystemKeyStore=false"_s;
        QCOMPARE(reportForCheck(runProbe(), u"driver"_s).summary, u"Requires the encryption"_s);
        QVERIFY(wouldTestWithholdPassword(server()));

        qputenv("DAS_SETUP_DATABASE_CA", m_server.authorityFile().toUtf8());
        const auto unset = qScopeGuard([] { qunsetenv("DAS_SETUP_DATABASE_CA"); });
        QVERIFY(!wouldTestWithholdPassword(server()));
        const ProbeReport untrusted = reportForCheck(runProbe(), u"driver"_s);
        QVERIFY2(untrusted.hint.contains("client-truststore.jks"_L1),
                 qPrintable(untrusted.summary));
        ServerCertificate authority;
        authority.der = QSslCertificate(readFile(m_server.authorityFile()).value()).toDer();
        writeStore(u"client-truststore.jks"_s,
                   truststoreWithCertificate({}, authority, u"unknown here"_s));
        QCOMPARE(reportForCheck(runProbe(), u"driver"_s).status, State::Passed);
    }

    void refused_user_of_one_database_fails_the_sign_in()
    {
        installDriver(kDriver5);
        m_plan.databases.users.user = u"nobody"_s;
        const ProbeReport signIn = reportForCheck(runProbe(), u"sign-in"_s);
        QCOMPARE(signIn.status, State::Error);
        QVERIFY2(signIn.summary.contains("as nobody"_L1), qPrintable(signIn.summary));
    }

    void driver_is_not_run_without_java()
    {
        installDriver(kDriver5);
        const QByteArray path = qgetenv("PATH");
        qputenv("PATH", m_home->path().toUtf8());
        const ProbeReport driver = reportForCheck(runProbe(), u"driver"_s);
        qputenv("PATH", path);
        QCOMPARE(driver.status, State::Warning);
        QCOMPARE(driver.summary, u"The driver was not run: this computer has no Java"_s);
        QVERIFY(driver.hint.startsWith("Install Java"_L1));
    }

    void sign_in_from_a_host_tells_errors_apart_by_their_codes_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("database");
        QTest::addColumn<QString>("options");
        QTest::addColumn<State>("status");
        const QString plain = u"useSSL=false"_s;
        QTest::newRow("missing database") << u"das"_s << u"later"_s << plain << State::Passed;
        QTest::newRow("no privileges") << u"powerless"_s << u"mysql"_s << plain << State::Error;
        QTest::newRow("key refused")
            << u"das"_s << u"mysql"_s << u"sslMode=REQUIRED"_s << State::Error;
        QTest::newRow("encrypted")
            << u"secure"_s << u"mysql"_s << kWorkingEncryption << State::Passed;
    }
    void sign_in_from_a_host_tells_errors_apart_by_their_codes()
    {
        QFETCH(const QString, user);
        QFETCH(const QString, database);
        QFETCH(const QString, options);
        m_plan.connection().user = user;
        m_plan.connection().urlOptions = options;
        m_plan.databases = {};
        m_plan.databases.local.isEmbedded = true;
        m_plan.databases.users.name = database;
        const QString script =
            u". \"$1\" && java=$(readlink -f \"$(command -v java)\") && "
            "head -c \"$3\" | sh -c \"$signin_script\" node.sh \"${java%/bin/java}\" \"$2\" \"$2\""_s;
        const QString library = test::projectRootFolder() + u"/resources/node/operate/signin.sh"_s;
        const QByteArray input = nodeSignInInput(server(), driverPath(kDriver8), false, {});
        QByteArray output;
        QVERIFY_OK(runHelperProgram(
            ProbeRun({}, 60s, {}),
            {.program = u"sh"_s,
             .arguments = {u"-c"_s, script, u"sh"_s, library, m_home->path(),
                           QString::number(input.size())},
             .input = {{InputStream::fromBytes(input)}},
             .onOutputLine = [&output](const QByteArray &line) { output += line + '\n'; }}));
        QTEST(nodeSignInResult(server(), output).status, "status");
    }

private:
    QString storePath(const QString &name) const
    {
        return m_home->filePath(u"repository/resources/security/"_s + name);
    }
    void writeStore(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY(QDir().mkpath(storePath({})));
        QVERIFY_OK(writeFile(storePath(name), bytes, kPrivateFileMode));
    }
    void installDriver(const QString &name)
    {
        const QString folder = m_home->filePath(u"repository/components/lib/"_s);
        QVERIFY(QDir().mkpath(folder) && QFile::copy(driverPath(name), folder + name));
        if (name.startsWith("mariadb"_L1))
            m_plan.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
    }
    ProbeInput probeInput() const
    {
        const ProductProfile *profile = profileById(m_plan.product);
        return withNodeDrivers({m_plan, profile, {{kDatabasePasswordName, kPassword}}},
                               inspectKnownFiles({m_plan, {}, {}, profile}));
    }
    ProbeInput server() const { return splitInputByServer(probeInput()).constFirst(); }
    QList<ProbeReport> runProbe() const
    {
        return test::runProbeTask(databaseTestTasks(probeInput()).constFirst(), 60s);
    }

    test::MariaDbServer m_server;
    std::optional<test::TestAuthority> m_clientAuthority;
    std::optional<QTemporaryDir> m_home;
    ClusterPlan m_plan;
};

const test::Registration<TestJdbcDrivers> registration;

} // namespace das::tst_jdbcdrivers

#include "tst_jdbcdrivers.moc"
