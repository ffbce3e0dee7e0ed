#include "keyring/keyringkeys.h"

#include "base/plan/databases.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_keyringkeys {

class TestKeyringKeys : public QObject {
    Q_OBJECT

private slots:
    void mysql_key_contains_user_host_and_port_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("port");
        QTest::addColumn<QString>("key");
        QTest::newRow("plain") << u"das"_s << u"db.example.com"_s << 3306
                               << u"mysql://das@db.example.com:3306"_s;
        QTest::newRow("case of the host")
            << u"Das"_s << u"DB.example.com"_s << 3307 << u"mysql://Das@db.example.com:3307"_s;
        QTest::newRow("IPv6") << u"das"_s << u"::1"_s << 3306 << u"mysql://das@[::1]:3306"_s;
        QTest::newRow("user name with @ and :")
            << u"a@b:1"_s << u"c"_s << 3306 << u"mysql://a%40b%3A1@c:3306"_s;
        QTest::newRow("no user") << u""_s << u"c"_s << 3306 << QString();
        QTest::newRow("no host") << u"das"_s << u""_s << 3306 << QString();
    }

    void mysql_key_contains_user_host_and_port()
    {
        QFETCH(QString, user);
        QFETCH(QString, host);
        QFETCH(int, port);
        ClusterPlan plan;
        plan.connection().user = user;
        plan.connection().host = host;
        plan.connection().port = port;
        QTEST(keyringKey(plan, kDatabasePasswordName), "key");
    }

    void ssh_password_is_not_offered_to_other_hosts()
    {
        ClusterPlan plan;
        plan.ssh.user = u"ann"_s;
        plan.nodes.resize(2);
        plan.nodes[0].ip = u"192.0.2.12"_s;
        plan.nodes[1].ip = u"192.0.2.11"_s;
        const QString key = u"ssh ann 192.0.2.11,192.0.2.12 0"_s;
        QCOMPARE(keyringKey(plan, kSshPasswordName), key);
        plan.nodes.swapItemsAt(0, 1);
        QCOMPARE(keyringKey(plan, kSshPasswordName), key);
        plan.ssh.jumpHost = u"gateway"_s;
        QCOMPARE(keyringKey(plan, kSshPasswordName), key + u" gateway"_s);
        plan.ssh.user.clear();
        QCOMPARE(keyringKey(plan, kSshPasswordName), QString());
    }

    void additional_users_have_their_own_keys()
    {
        ClusterPlan plan;
        plan.connection().host = u"db"_s;
        plan.connection().user = u"das"_s;
        plan.databases.users = {.name = u"userdb"_s, .user = u"people"_s};
        DatabaseConnection oracle;
        oracle.name = u"reports"_s;
        changeDatabaseType(oracle, databaseTypes()[2]);
        oracle.url = u"jdbc:oracle:thin:@ora:1522/pdb1"_s;
        plan.connections.append(oracle);
        plan.databases.metrics = {.connection = u"reports"_s, .name = u"DAS_METRICS"_s};
        const auto keyringKeyForPassword = [&plan](const QString &name) {
            return keyringKey(plan, name);
        };
        QCOMPARE(keyringKeyForPassword(u"databases.users.password"_s), u"mysql://people@db:3306"_s);
        QCOMPARE(keyringKeyForPassword(u"connections.reports.password"_s),
                 u"oracle://*@ora:1522"_s);
        QCOMPARE(keyringKeyForPassword(u"databases.metrics.password"_s),
                 u"oracle://DAS_METRICS@ora:1522"_s);
        QCOMPARE(keyringKeyForPassword(u"connections.gone.password"_s), QString());
        QCOMPARE(passwordNamesToLookUp(plan),
                 (QStringList{u"mysql.password"_s, u"connections.reports.password"_s,
                              u"databases.users.password"_s, u"databases.metrics.password"_s,
                              u"svn.password"_s}));
    }

    void svn_key_contains_user_and_repository_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("key");
        QTest::newRow("plain") << u"das"_s << u"http://svn.example.com/svn/das"_s
                               << u"svn das http://svn.example.com/svn/das"_s;
        QTest::newRow("URL is normalized") << u"das"_s << u"HTTP://SVN.example.com/svn/./das/"_s
                                           << u"svn das http://svn.example.com/svn/das"_s;
        QTest::newRow("port") << u"das"_s << u"svn://h:3691/r"_s << u"svn das svn://h:3691/r"_s;
        QTest::newRow("credentials in the URL")
            << u"das"_s << u"http://x:s3cret@h/r"_s << u"svn das http://h/r"_s;
        QTest::newRow("user name with a space")
            << u"d as"_s << u"http://h/r"_s << u"svn d%20as http://h/r"_s;
        QTest::newRow("no user") << u""_s << u"http://h/r"_s << QString();
        QTest::newRow("no URL") << u"das"_s << u"h/r"_s << QString();
    }

    void svn_key_contains_user_and_repository()
    {
        QFETCH(QString, user);
        QFETCH(QString, url);
        ClusterPlan plan;
        plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        plan.deploymentSync.user = user;
        plan.deploymentSync.url = url;
        QTEST(keyringKey(plan, kSvnPasswordName), "key");
        plan.deploymentSync.kind = DeploymentSyncKind::None;
        QCOMPARE(keyringKey(plan, kSvnPasswordName), QString());
    }
};

const test::Registration<TestKeyringKeys> registration;

} // namespace das::tst_keyringkeys

#include "tst_keyringkeys.moc"
