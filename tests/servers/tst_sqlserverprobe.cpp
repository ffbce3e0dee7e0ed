#include "plan/databases.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "services/databases/databasehosts.h"
#include "services/probecatalog.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/proberun.h"
#include "support/scriptedserver.h"
#include "support/stock.h"
#include "support/testauthority.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_sqlserverprobe {

using test::Fault;
using test::FaultServer;
using test::reportForCheck;

/// No real Microsoft SQL Server is available. These tests use the real ODBC driver FreeTDS, and
/// standinsqlserver.py as its server.
class TestSqlServerProbe : public QObject {
    Q_OBJECT

    const QString m_serverPassword = u"{pa;ss=wörd%1"_s;
    QTemporaryDir m_folder;
    ClusterPlan m_plan;
    Secrets m_secrets;

    ProbeInput probeInput() const { return {m_plan, profileById(m_plan.product), m_secrets}; }
    QList<ProbeReport> runProbe(std::chrono::milliseconds timeout = 20s) const
    {
        return test::runProbeTask(databaseProbe().tasks(probeInput()).first(), timeout);
    }

private slots:
    void initTestCase()
    {
        if (!QFile::exists(u"/etc/odbcinst.ini"_s))
            DAS_SKIP_MISSING_DEPENDENCY("FreeTDS is not installed");
        test::TestAuthority().issue(m_folder.filePath(u"key"_s),
                                    m_folder.filePath(u"certificate"_s));
    }

    void init()
    {
        m_plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        changeDatabaseType(m_plan.connection(), *databaseTypeOfUrl(u"jdbc:sqlserver:"_s));
        m_plan.connection().host = u"127.0.0.1"_s;
        m_plan.connection().user = u"das"_s;
        m_secrets = {{kDatabasePasswordName, m_serverPassword}};
    }

    void reports_what_the_server_answers_data()
    {
        QTest::addColumn<QString>("password");
        // The user's right in the database userdb, as standinsqlserver.py names it. An empty right
        // means that the database does not exist.
        QTest::addColumn<QString>("rightInUserDatabase");
        // The expected statuses of the checks "sign-in", "databases" and "rights", in that order.
        QTest::addColumn<QString>("statuses");
        QTest::addColumn<QString>("text");
        QTest::newRow("ready") << m_serverPassword << u"owner"_s << u"passed passed passed"_s
                               << u"can create tables in every database"_s;
        QTest::newRow("wrong password") << u"other"_s << u"owner"_s << u"failed skipped skipped"_s
                                        << u"wrong user or password"_s;
        QTest::newRow("closing brace")
            << u"a}b"_s << u"owner"_s << u"warned skipped skipped"_s << u"closing brace"_s;
        QTest::newRow("missing database")
            << m_serverPassword << QString() << u"passed failed skipped"_s << u"userdb"_s;
        QTest::newRow("read only") << m_serverPassword << u"reader"_s << u"passed passed failed"_s
                                   << u"das cannot create tables in userdb"_s;
        QTest::newRow("no access") << m_serverPassword << u"closed"_s << u"passed passed failed"_s
                                   << u"abrir o banco de dados"_s;
    }
    void reports_what_the_server_answers()
    {
        QFETCH(const QString, password);
        QFETCH(const QString, rightInUserDatabase);
        QFETCH(const QString, text);
        const int port = test::findFreePort();
        m_plan.connection().port = port;
        m_plan.connection().urlOptions = u"encrypt=true;trustServerCertificate=true"_s;
        m_secrets[kDatabasePasswordName] = password;
        QStringList arguments{test::testSourcesFolder() + u"/support/standinsqlserver.py"_s,
                              QString::number(port), m_folder.filePath(u"certificate"_s),
                              m_folder.filePath(u"key"_s), m_serverPassword};
        for (const PlannedDatasource &datasource : plannedDatasources(probeInput())) {
            const QString right =
                datasource.database == "userdb"_L1 ? rightInUserDatabase : u"owner"_s;
            if (!right.isEmpty())
                arguments.append(datasource.database + u'=' + right);
        }
        test::ServerProcess server;
        QVERIFY2(server.start(test::findProgram(u"python3"_s), arguments, port),
                 server.output().constData());

        const QList<ProbeReport> reports = runProbe();
        QVERIFY2(test::formatReports(reports).contains(text),
                 qPrintable(test::formatReports(reports)));
        QStringList statuses;
        for (const QString &check : {u"sign-in"_s, u"databases"_s, u"rights"_s})
            statuses.append(probeStatusName(reportForCheck(reports, check).status));
        QTEST(statuses.join(u' '), "statuses");
    }

    void faulty_server_fails_within_the_timeout_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QString>("check");
        QTest::newRow("refused") << Fault::Refused << u"server"_s;
        QTest::newRow("silent") << Fault::Silent << u"sign-in"_s;
        QTest::newRow("wrong protocol") << Fault::WrongProtocol << u"sign-in"_s;
    }
    void faulty_server_fails_within_the_timeout()
    {
        QFETCH(const Fault, fault);
        QFETCH(const QString, check);
        const FaultServer server(fault);
        m_plan.connection().port = server.port();
        const test::HangGuard hangGuard;
        const QList<ProbeReport> reports = runProbe(1s);
        QVERIFY2(reportForCheck(reports, check).status == ProbeStatus::Failed &&
                     std::ranges::count(reports, ProbeStatus::Failed, &ProbeReport::status) == 1,
                 qPrintable(test::formatReports(reports)));
    }

    void odbc_does_not_sign_in_if_the_url_demands_verification_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("signsIn");
        QTest::newRow("default of the driver") << QString() << false;
        QTest::newRow("encrypted") << u"encrypt=false;Encrypt=true"_s << false;
        QTest::newRow("strict") << u"encrypt=strict;trustServerCertificate=true"_s << false;
        QTest::newRow("any certificate") << u"encrypt=true;trustServerCertificate=true"_s << true;
    }
    void odbc_does_not_sign_in_if_the_url_demands_verification()
    {
        QFETCH(const QString, options);
        test::ScriptedServer scriptedServer(
            [](test::ScriptedServer &server, QTcpSocket &client) { server.receive(client); });
        m_plan.connection().port = scriptedServer.port();
        m_plan.connection().urlOptions = options;
        const ProbeReport report = reportForCheck(runProbe(), u"sign-in"_s);
        QTEST(!report.summary.contains("did not send the password"_L1), "signsIn");
        QTEST(!scriptedServer.receivedBytes().isEmpty(), "signsIn");
    }
};

const test::Registration<TestSqlServerProbe> registration;

} // namespace das::tst_sqlserverprobe

#include "tst_sqlserverprobe.moc"
