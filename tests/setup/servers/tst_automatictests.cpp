#include "base/plan/sampleplan.h"
#include "frame/session/connectiontests.h"
#include "setup/services/probecatalog.h"
#include "support/mariadbserver.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QPushButton>
#include <QTcpServer>
#include <QTcpSocket>

using namespace Qt::StringLiterals;

namespace das::tst_automatictests {

namespace {

/// A web server that demands a password for its repositories, refuses each one, and counts them.
class RefusingRepository : public QTcpServer {
public:
    RefusingRepository()
    {
        connect(this, &QTcpServer::newConnection, this, [this] {
            QTcpSocket *socket = nextPendingConnection();
            connect(socket, &QIODevice::readyRead, this, [this, socket] { respond(*socket); });
        });
        QVERIFY(listen(QHostAddress::LocalHost));
    }

    QString url(const QString &path) const
    {
        return u"http://127.0.0.1:%1/%2"_s.arg(serverPort()).arg(path);
    }

    int passwordCount = 0;

private:
    void respond(QTcpSocket &socket)
    {
        while (socket.canReadLine()) {
            const QByteArray line = socket.readLine();
            if (line.startsWith("Authorization:"))
                ++passwordCount;
            if (line == "\r\n")
                socket.write("HTTP/1.1 401 Unauthorized\r\n"
                             "WWW-Authenticate: Basic realm=\"test\"\r\n"
                             "Content-Length: 0\r\n\r\n");
        }
    }
};

} // namespace

/// Counts on the servers how often the tests that start by themselves send a password.
class TestAutomaticTests : public QObject {
    Q_OBJECT

    test::MariaDbServer m_database;
    std::unique_ptr<RefusingRepository> m_repository;
    std::unique_ptr<test::SimulatedUser> m_user;

    test::WizardDriver &driver() { return m_user->driver(); }
    ConnectionTests &tests() { return driver().session().connectionTests(); }

    /// Returns the number of accepted and refused sign-ins of any user but the test's own root.
    int databaseSignInCount()
    {
        return m_database
            .rows(u"SELECT COUNT(DISTINCT thread_id) FROM mysql.general_log WHERE command_type = "
                  "'Connect' AND argument NOT LIKE 'root@%'"_s)
            .value(0)
            .value(0, u"-1"_s)
            .toInt();
    }

    /// Waits until the test `probe` has ended with the current values, and the page shows that.
    void waitForTest(ServiceId probe)
    {
        const auto hasEnded = [&] {
            const ConnectionTestCounts counts = tests().counts({probe});
            return counts.lastTestEndedAt.isValid() && !counts.isStale &&
                   tests().counts().runningCount == 0 && !driver().detail().contains("esting"_L1);
        };
        QTRY_VERIFY_WITH_TIMEOUT(hasEnded(), test::kBackgroundWorkTimeoutMs);
    }

    /// Opens Review, changes the plan there, and returns to `step`.
    void visitReview(const QString &step, ServiceId probe)
    {
        QVERIFY(driver().wizard().goToStep(u"review"_s));
        waitForTest(probe);
        driver().session().update({}, [](ClusterPlan &plan) { plan.cluster.domain += u'x'; });
        QCoreApplication::processEvents();
        waitForTest(probe);
        QVERIFY(driver().wizard().goToStep(step));
        waitForTest(probe);
    }

    QString buttonText() { return driver().find<QPushButton>(u"testConnectionButton"_s)->text(); }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("mariadbd");
        QVERIFY2(m_database.start({u"--max-connections=1000"_s}), m_database.output().constData());
        QVERIFY(m_database.execute({u"CREATE USER das@127.0.0.1 IDENTIFIED BY 'secret'"_s,
                                    u"GRANT ALL PRIVILEGES ON *.* TO das@127.0.0.1"_s,
                                    u"SET GLOBAL log_output = 'TABLE', general_log = ON"_s}));
    }

    void init()
    {
        QVERIFY(m_database.execute({u"TRUNCATE mysql.general_log"_s}));
        m_repository = std::make_unique<RefusingRepository>();
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_database.configurePlan(plan, u"das"_s);
        plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        plan.deploymentSync.url = m_repository->url(u"first"_s);
        plan.deploymentSync.user = u"das"_s;
        plan.deploymentSync.allowsPlainHttp = true;
        m_user = std::make_unique<test::SimulatedUser>(plan);
        tests().setTaskFactory([](const ProbeInput &input) {
            return probeTasks(input, {ServiceId::Databases, ServiceId::Subversion});
        });
    }

    void cleanup() { m_user.reset(); }

    void changed_database_address_gets_the_password_only_after_a_click()
    {
        QVERIFY(driver().wizard().goToStep(u"databases"_s));
        m_user->fill(u"mysqlHostEdit"_s, u"127.0.0.2"_s);
        driver().waitForDetail(u"refuses"_s);
        m_user->fill(u"mysqlHostEdit"_s, u"127.0.0.1"_s);
        driver().waitForDetail(u"accepts connections. Enter the password"_s);
        QCOMPARE(databaseSignInCount(), 0);

        m_user->fill(u"mysqlPasswordEdit"_s, u"secret"_s);
        driver().waitForDetail(u"The user can sign in"_s);
        waitForTest(ServiceId::Databases);
        const int countOfOneTest = databaseSignInCount();
        QVERIFY(countOfOneTest > 0);

        m_user->fill(u"mysqlHostEdit"_s, u"localhost"_s);
        driver().waitForDetail(u"The password was not sent"_s);
        visitReview(u"databases"_s, ServiceId::Databases);
        QCOMPARE(databaseSignInCount(), countOfOneTest);
        QCOMPARE(tests().counts(ServiceId::Databases).untestedOrFailedCount, 1);
        QCOMPARE(buttonText(), u"Sign &in"_s);
        m_user->click(u"testConnectionButton"_s);
        driver().waitForDetail(u"The user can sign in"_s);
        waitForTest(ServiceId::Databases);
        QCOMPARE(databaseSignInCount(), 2 * countOfOneTest);

        // A choice changes no address, so its test signs in.
        m_user->click(u"advancedButton"_s);
        driver().click(u"innoDbCheck"_s);
        waitForTest(ServiceId::Databases);
        QCOMPARE(databaseSignInCount(), 3 * countOfOneTest);
    }

    void half_typed_password_is_not_sent()
    {
        QVERIFY(driver().wizard().goToStep(u"databases"_s));
        m_user->fill(u"mysqlUserEdit"_s, u"das"_s);
        QVERIFY(driver().find(u"mysqlPasswordEdit"_s)->hasFocus());
        m_user->type(u"sec"_s);
        QCoreApplication::processEvents(); // Leaving the user has made a test due.
        QTRY_COMPARE(tests().counts().runningCount, 0);
        QCOMPARE(databaseSignInCount(), 0);
    }

    void refused_database_password_is_sent_again_only_after_a_click()
    {
        QVERIFY(driver().wizard().goToStep(u"databases"_s));
        m_user->fill(u"mysqlPasswordEdit"_s, u"mistyped"_s);
        driver().waitForDetail(u"Access denied"_s);
        QCOMPARE(databaseSignInCount(), 1);

        m_user->click(u"advancedButton"_s);
        driver().click(u"innoDbCheck"_s);
        waitForTest(ServiceId::Databases);
        driver().waitForDetail(u"Access denied"_s);
        for (const QString &host : {u"localhost"_s, u"127.0.0.1"_s}) {
            m_user->fill(u"mysqlHostEdit"_s, host);
            waitForTest(ServiceId::Databases);
        }
        driver().session().update({}, [](ClusterPlan &plan) {
            plan.connection().driverJar = u"/jars/mysql-connector-java-5.1.48.jar"_s;
            plan.databases.users.name = u"people"_s;
        });
        visitReview(u"databases"_s, ServiceId::Databases);
        driver().waitForDetail(u"Access denied"_s);
        QCOMPARE(databaseSignInCount(), 1);

        m_user->click(u"testConnectionButton"_s);
        waitForTest(ServiceId::Databases);
        QCOMPARE(databaseSignInCount(), 2);
        m_user->fill(u"mysqlPasswordEdit"_s, u"secret"_s);
        driver().waitForDetail(u"The user can sign in"_s);
    }

    void changed_repository_gets_the_password_only_after_a_click()
    {
        const QString step = u"deployment-synchronizer"_s;
        driver().session().passwords().set(kSvnPasswordName, u"secret"_s);
        QVERIFY(driver().wizard().goToStep(step));
        m_user->fill(u"svnUrlEdit"_s, m_repository->url(u"second"_s));
        driver().waitForDetail(u"responds. The password was not sent"_s);
        visitReview(step, ServiceId::Subversion);
        QCOMPARE(m_repository->passwordCount, 0);
        QCOMPARE(buttonText(), u"Sign &in"_s);
        m_user->click(u"testConnectionButton"_s);
        waitForTest(ServiceId::Subversion);
        QCOMPARE(m_repository->passwordCount, 1);
    }

    void password_goes_over_plain_http_only_after_consent()
    {
        const auto allowPlainHttp = [this](bool isAllowed) {
            driver().session().update(u"x"_s, [isAllowed](ClusterPlan &plan) {
                plan.deploymentSync.allowsPlainHttp = isAllowed;
            });
        };
        allowPlainHttp(false);
        QVERIFY(driver().wizard().goToStep(u"deployment-synchronizer"_s));
        m_user->fill(u"svnPasswordEdit"_s, u"secret"_s);
        waitForTest(ServiceId::Subversion);
        m_user->click(u"testConnectionButton"_s);
        waitForTest(ServiceId::Subversion);
        QCOMPARE(m_repository->passwordCount, 0);
        driver().saveScreenshot(u"synchronizer-plain-http"_s);
        allowPlainHttp(true);
        waitForTest(ServiceId::Subversion);
        m_user->click(u"testConnectionButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_repository->passwordCount > 0, test::kBackgroundWorkTimeoutMs);
    }

    void refused_subversion_password_is_sent_again_only_after_a_click()
    {
        const QString step = u"deployment-synchronizer"_s;
        QVERIFY(driver().wizard().goToStep(step));
        m_user->fill(u"svnPasswordEdit"_s, u"mistyped"_s);
        driver().waitForDetail(u"Access denied"_s);
        QCOMPARE(m_repository->passwordCount, 1);

        m_user->click(u"advancedButton"_s);
        driver().click(u"appendTenantIdCheck"_s);
        waitForTest(ServiceId::Subversion);
        driver().waitForDetail(u"Access denied"_s);
        m_user->fill(u"svnUserEdit"_s, u"other"_s);
        driver().waitForDetail(u"The password was not sent"_s);
        visitReview(step, ServiceId::Subversion);
        QCOMPARE(m_repository->passwordCount, 1);
        m_user->click(u"testConnectionButton"_s);
        waitForTest(ServiceId::Subversion);
        QCOMPARE(m_repository->passwordCount, 2);
    }
};

const test::Registration<TestAutomaticTests, QApplication> registration;

} // namespace das::tst_automatictests

#include "tst_automatictests.moc"
