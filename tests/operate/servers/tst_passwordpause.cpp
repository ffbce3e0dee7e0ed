#include "base/plan/planpaths.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "operate/rollout/deployonhosts.h"
#include "operate/status/hostclient.h"
#include "setup/output/clusterchange.h"
#include "setup/output/databasemoves.h"
#include "support/mariadbserver.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/sshcluster.h"
#include "support/testmain.h"

#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_passwordpause {

namespace {

const QString kOldPassword = u"old-Passw0rd"_s;
const QString kNewPassword = u"new-Passw0rd"_s;

/// The simulated user's reply to one question of a run whose servers are stopped.
struct Answer {
    QString passwordOnServer; ///< Empty to leave the server alone.
    bool goesOn = true;
};

} // namespace

/// Changes the database password of a running node over SSH, with a real MariaDB.
class TestPasswordPause : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    test::MariaDbServer m_mysql;
    QList<Answer> m_answers;
    QStringList m_tasks; ///< The instructions that came with the questions of the last run.
    int m_serversRunningInPause = 0;
    bool m_createsDatabases = true;

    bool setPasswordOnServer(const QString &password)
    {
        return m_mysql.execute(
            {u"ALTER USER 'das'@'127.0.0.1' IDENTIFIED BY '%1'"_s.arg(password)});
    }

    bool answer(const QString &task)
    {
        m_tasks.append(task);
        m_serversRunningInPause += m_cluster.java.runningServerCount();
        if (m_answers.isEmpty())
            return false;
        const Answer next = m_answers.takeFirst();
        return (next.passwordOnServer.isEmpty() || setPasswordOnServer(next.passwordOnServer)) &&
               next.goesOn;
    }

    /// Returns the first failure of the run. Without `answers`, nobody can be asked.
    QString run(DeploymentKind kind, const QString &password, const QList<Answer> &answers)
    {
        DeploymentInput input{.plan = m_cluster.plan,
                              .secrets = {{kDatabasePasswordName, password}},
                              .source = m_cluster.path(u"sample/wso2das-3.0.0-sample.zip"_s),
                              .profile = profileById(m_cluster.plan.product),
                              .newPasswordNames = {kDatabasePasswordName},
                              .reason = u"CHG-7"_s};
        resolvePlanPaths(input.plan, m_cluster.path(u"cluster.dasplan"_s));
        m_answers = answers;
        m_tasks.clear();
        RunCallbacks callbacks{
            .acceptRisks = [](const QList<Risk> & /*risks*/) { return true; },
            .acceptFailedTests = [](const QStringList & /*tests*/) { return true; }};
        if (!answers.isEmpty())
            callbacks.askInPause = [this](const QString &task, const QString & /*question*/) {
                return answer(task);
            };
        // The sample pack has no scripts for tables, which only a run that waits does not need.
        const Result<RolloutResult> result =
            deployOnHosts(input, {.kind = kind},
                          {.access = sshAccessFromPlan(m_cluster.plan),
                           .skipsHostChecks = true,
                           .createsDatabases = m_createsDatabases && !answers.isEmpty()},
                          callbacks);
        if (result && kind == DeploymentKind::History)
            return result->history.last().describeChanges().join(u'\n');
        return result ? result->firstFailureText() : result.error().text();
    }

    QByteArray datasources() const
    {
        return readFile(m_cluster.plan.nodes.first().home +
                        u"/repository/conf/datasources/master-datasources.xml"_s)
            .value_or(QByteArray());
    }

    void verifyNodeRunsWith(const QString &password) const
    {
        QVERIFY(datasources().contains(password.toUtf8()));
        QCOMPARE(m_cluster.java.runningServerCount(), 1);
        QCOMPARE(m_serversRunningInPause, 0);
        QVERIFY(m_answers.isEmpty());
        QVERIFY(!m_tasks.join(u' ').contains("Passw0rd"_L1));
    }

    void run_without_a_user_stops_nothing()
    {
        m_cluster.java.takeStartsAndStops();
        QVERIFY(run(DeploymentKind::Deploy, kNewPassword, {}).contains("was not written"_L1));
        QCOMPARE(m_cluster.java.takeStartsAndStops(), QString());
        verifyNodeRunsWith(kOldPassword);
    }

    void way_back_waits_for_the_previous_password()
    {
        const QString failure = run(DeploymentKind::Deploy, kNewPassword,
                                    {{.passwordOnServer = u"mistyped"_s},
                                     {.passwordOnServer = u"mistyped"_s, .goesOn = false},
                                     {.passwordOnServer = kOldPassword}});
        QVERIFY2(failure.contains("was not set on its server"_L1), qPrintable(failure));
        QCOMPARE(m_tasks.size(), 3);
        verifyNodeRunsWith(kOldPassword);
    }

    void password_changes_in_the_pause()
    {
        QCOMPARE(run(DeploymentKind::Deploy, kNewPassword, {{.passwordOnServer = kNewPassword}}),
                 QString());
        QVERIFY(m_tasks.value(0).contains("the new password"_L1));
        verifyNodeRunsWith(kNewPassword);
        QCOMPARE(run(DeploymentKind::History, kNewPassword, {}),
                 u"Reason: CHG-7\n"_s + describePasswordChange(kDatabasePasswordName));
    }

    void undo_waits_for_the_previous_password()
    {
        QCOMPARE(run(DeploymentKind::Undo, kNewPassword, {{.passwordOnServer = kOldPassword}}),
                 QString());
        QVERIFY(m_tasks.value(0).contains("the previous password"_L1));
        verifyNodeRunsWith(kOldPassword);
    }

    void run_waits_for_the_copy_of_a_moved_database()
    {
        m_cluster.plan.databases.users.name = u"moved_users"_s;
        const auto hasMoved = [this] { return datasources().contains("moved_users"); };
        QVERIFY(
            run(DeploymentKind::Deploy, kOldPassword, {{.passwordOnServer = {}, .goesOn = false}})
                .contains("was not confirmed"_L1));
        QVERIFY(m_tasks.value(0).contains(u'/' + kCopyScriptFileName));
        QVERIFY(!hasMoved());
        verifyNodeRunsWith(kOldPassword);
        QCOMPARE(run(DeploymentKind::Deploy, kOldPassword, {{.passwordOnServer = {}}}), QString());
        QVERIFY(hasMoved());
        verifyNodeRunsWith(kOldPassword);
    }

    void run_waits_if_the_server_cannot_be_tested()
    {
        m_mysql.stop();
        QCOMPARE(run(DeploymentKind::Deploy, kNewPassword, {{.passwordOnServer = {}}}), QString());
        verifyNodeRunsWith(kNewPassword);
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("mariadbd");
        if (::geteuid() != 0 || !m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("only root can start the SSH hosts in a network of their own");
        m_network.writeHostsFile("127.0.0.1 localhost database\n");
        m_cluster.start({u"receiver1"_s});
        m_cluster.useSshConfiguration();
        QVERIFY2(m_mysql.start(), m_mysql.output().constData());
        QVERIFY(m_mysql.execute({u"CREATE USER 'das'@'127.0.0.1'"_s,
                                 u"GRANT ALL PRIVILEGES ON *.* TO 'das'@'127.0.0.1'"_s}));
        QVERIFY(setPasswordOnServer(kOldPassword));
        ClusterPlan &plan = m_cluster.plan;
        m_mysql.configurePlan(plan, u"das"_s);
        plan.connection().host = u"database"_s;
        plan.pattern = Pattern::Custom;
        plan.deploymentSync = {};
        plan.spark = {};
        plan.security = {};
        plan.databases.metrics = {};
        plan.nodes.first().roles |= Role::Analyzer | Role::Indexer | Role::Dashboard;
        QCOMPARE(run(DeploymentKind::Deploy, kOldPassword, {}), QString());
    }

    void password_changes_only_while_all_servers_are_stopped()
    {
        DAS_RUN_STEP(run_without_a_user_stops_nothing());
        DAS_RUN_STEP(way_back_waits_for_the_previous_password());
        DAS_RUN_STEP(password_changes_in_the_pause());
        DAS_RUN_STEP(undo_waits_for_the_previous_password());
        m_createsDatabases = false;
        DAS_RUN_STEP(run_waits_for_the_copy_of_a_moved_database());
        DAS_RUN_STEP(run_waits_if_the_server_cannot_be_tested());
    }
};

const test::Registration<TestPasswordPause> registration;

} // namespace das::tst_passwordpause

#include "tst_passwordpause.moc"
