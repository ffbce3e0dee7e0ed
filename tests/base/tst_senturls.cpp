#include "base/plan/senturls.h"
#include "base/plan/zookeeper.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QRandomGenerator>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace das::tst_senturls {

namespace {

const QString kMySqlDefaults = defaultDatabaseType().defaultUrlOptions;

DatabaseConnection newConnection()
{
    DatabaseConnection connection;
    changeDatabaseType(connection, defaultDatabaseType());
    return connection;
}

QString randomText(QRandomGenerator &random, QStringView alphabet, int length)
{
    QString text;
    while (text.size() < length)
        text += alphabet[random.bounded(alphabet.size())];
    return text;
}

/// Returns the URLs in which people write this user and password for the server db1.
QStringList urlsWithCredentials(const QString &user, const QString &password)
{
    const QString encoded = QString::fromLatin1(QUrl::toPercentEncoding(password));
    return {u"jdbc:mysql://db1:3307/orders?user=%1&password=%2"_s.arg(user, encoded),
            u"jdbc:mysql://db1/orders?password=%2&amp;autoReconnect=true&amp;user=%1"_s.arg(
                user, encoded),
            u"mysql://%1:%2@db1:3307/orders"_s.arg(user, encoded),
            u"postgres://%1:%2@db1"_s.arg(user, encoded),
            u"jdbc:sqlserver://db1:1433;user=%1;password={%2};encrypt=true"_s.arg(
                user, QString(password).replace(u'}', u"}}"_s)),
            u"jdbc:oracle:thin:%1/\"%2\"@db1:1521/orders"_s.arg(user, password)};
}

} // namespace

/// Tests the readers of addresses, quorums and URLs.
class TestSentUrls : public QObject {
    Q_OBJECT

private slots:
    void host_is_read_as_it_was_written()
    {
        QRandomGenerator random(1);
        for (int i = 0; i < 500; ++i) {
            const HostAndPort host{
                .name = i % 5 == 0 ? u"2001:db8::%1"_s.arg(i)
                                   : randomText(random, u"abcXYZ019.-_", random.bounded(1, 30)),
                .port = random.bounded(1, 65536)};
            QCOMPARE(readHost(u' ' + host.text() + u'\n').text(), host.text());
            QVERIFY(readHost(host.text().toUpper()) == host);
        }
    }

    void text_that_is_no_host_with_a_port_stays_whole()
    {
        for (const QString &text :
             u"db1 db1: db1:0 db1:65536 db1:+80 db1:3306/orders mysql://db1 ::1 :80"_s.split(
                 u' ')) {
            QVERIFY2(!readHostAndPort(text), qPrintable(text));
            QCOMPARE(readHost(text, 7).name, text);
        }
    }

    void quorum_is_taken_apart_data()
    {
        QTest::addColumn<QString>("quorum");
        QTest::addColumn<QString>("entries");
        QTest::addColumn<QString>("address");
        QTest::newRow("plain") << u"a,b"_s << u"a,b"_s << u"a:2181,b:2181/hbase"_s;
        QTest::newRow("one port") << u"a:2182,b:2182"_s << u"a,b"_s << u"a:2182,b:2182/hbase"_s;
        QTest::newRow("other ports")
            << u"a:2182,a:2183,b"_s << u"a:2182,a:2183,b"_s << u"a:2182,a:2183,b:2181/hbase"_s;
        QTest::newRow("znode") << u"a:2182,b:2182/hb"_s << u"a,b"_s << u"a:2182,b:2182/hb"_s;
        QTest::newRow("cluster key") << u"a,b:2182:/hb"_s << u"a,b"_s << u"a:2182,b:2182/hb"_s;
        QTest::newRow("two spellings") << u"a,A:2181"_s << u"a,A:2181"_s << u"a:2181/hbase"_s;
    }

    void quorum_is_taken_apart()
    {
        QFETCH(const QString, quorum);
        EventStorePlan store;
        store.zookeeperQuorum = quorum.split(u',');
        separateZnodeFromQuorum(store);
        separatePortFromQuorum(store);
        QTEST(store.zookeeperQuorum.join(u','), "entries");
        QTEST(QString(zooKeeperConnectString(store) + store.znodeParent), "address");
    }

    void jdbc_url_is_taken_apart_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("database");
        const auto add = [](const char *name, const QString &text, const QString &url,
                            const QString &database = u"orders"_s) {
            QTest::newRow(name) << text << url << database;
        };
        const QString plain = u"jdbc:mysql://db1:3306/X?"_s + kMySqlDefaults;
        add("plain", u"jdbc:mysql://db1/orders"_s, plain);
        add("no database", u"jdbc:mysql://db1"_s, plain, {});
        add("MariaDB", u"jdbc:mariadb://db1:3306/orders"_s, plain);
        add("sentence", u"Please use jdbc:mysql://db1/orders.\r\nRegards"_s, plain);
        add("curly quotes", u"Use \u201cjdbc:mysql://db1/orders\u201d\u00a0now"_s, plain);
        add("invisible character", u"jdbc:mysql://db1\u200b/orders"_s, plain);
        add("XML", u"<url>jdbc:mysql://db1/orders?a=1&amp;b=2</url>"_s, plain + u"&a=1&b=2"_s);
        add("failover", u"jdbc:mysql://db1:3307,db2/orders"_s,
            u"jdbc:mysql://db1:3307,db2:3306/X?"_s + kMySqlDefaults);
        add("TLS is required", u"jdbc:mysql://db1/orders?requireSSL=true"_s,
            u"jdbc:mysql://db1:3306/X?allowPublicKeyRetrieval=true&characterEncoding=UTF-8&fallbackToSystemKeyStore=false&requireSSL=true&sslMode=REQUIRED"_s);
        add("replication", u"jdbc:mysql:replication://db1,db2/orders?a=1"_s,
            u"jdbc:mysql:replication://db1,db2/X?a=1"_s);
        add("PostgreSQL", u"postgresql://pg1/orders?currentSchema=das&sslmode=require"_s,
            u"jdbc:postgresql://pg1:5432/X?sslmode=require&currentSchema=das"_s);
        add("SQL Server", u"jdbc:sqlserver://ms1\\das; database=orders; encrypt=true;"_s,
            u"jdbc:sqlserver://ms1\\das;databaseName=X;SendStringParametersAsUnicode=false;encrypt=true"_s);
        add("SQL Server without a database",
            u"jdbc:sqlserver://ms1;password=a b;encrypt=true and so on"_s,
            u"jdbc:sqlserver://ms1:1433;databaseName=X;SendStringParametersAsUnicode=false;encrypt=true"_s,
            {});
        add("wrapped by a mail", u"> jdbc:mysql://db1/orders?a=1&\r\n> b=2"_s,
            plain + u"&a=1&b=2"_s);
        add("ampersand in a password", u"jdbc:mysql://db1/orders?password=se&cret&a=1"_s,
            plain + u"&a=1"_s);
        add("Oracle", u"jdbc:oracle:thin:@//ora1:1522/orders"_s,
            u"jdbc:oracle:thin:@ora1:1522/orders"_s, {});
        add("Oracle's descriptor",
            u"jdbc:oracle:thin:@(DESCRIPTION=\n  (ADDRESS=(HOST=o1)(PORT=1521))) Thanks"_s,
            u"jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(HOST=o1)(PORT=1521)))"_s, {});
    }

    void jdbc_url_is_taken_apart()
    {
        QFETCH(const QString, text);
        DatabaseConnection connection = newConnection();
        const Result<QString> database = useJdbcUrl(connection, findJdbcUrls(text).value(0));
        QVERIFY_OK(database);
        QTEST(*database, "database");
        QTEST(jdbcUrl(connection, u"X"_s), "url");
    }

    void url_of_another_server_changes_nothing()
    {
        DatabaseConnection connection = newConnection();
        const Result<QString> database =
            useJdbcUrl(connection, {.url = u"jdbc:db2://db1:50000/orders"_s, .user = u"das"_s});
        QVERIFY(!database && database.error().message.contains("DB2"_L1));
        QVERIFY(connection == newConnection());
    }

    void two_urls_are_ambiguous()
    {
        QVERIFY(
            !onlyUrl(findJdbcUrls(u"Production: jdbc:mysql://db1/a Test: jdbc:mysql://db2/a"_s)));
        QVERIFY(onlyUrl(findRepositoryUrls(u"https://svn1/repo <https://svn1/repo>"_s)));
    }

    void credentials_are_read_as_they_were_written()
    {
        QRandomGenerator random(2);
        for (int i = 0; i < 300; ++i) {
            const QString user = u"u"_s + randomText(random, u"abc019_", 5);
            const QString password =
                u"Zq"_s + randomText(random, u"aB3!#$%&*+,-./:;=?@^_{}~\u00e4", 8);
            for (const QString &text : urlsWithCredentials(user, password)) {
                const UrlWithCredentials url = findJdbcUrls(text).value(0);
                QVERIFY2(url.user == user && url.password == password, qPrintable(text));
                QVERIFY2(url.url.contains("db1"_L1) && !url.url.contains("Zq"_L1) &&
                             !url.url.contains(user),
                         qPrintable(text));
            }
        }
    }

    void password_need_not_be_encoded()
    {
        for (const QString &password : u"p@ss p/ss p?s#s 100% a+b 12345 a:b a/b?c"_s.split(u' ')) {
            const UrlWithCredentials url =
                findRepositoryUrls(u"<svn://das@corp:%1@svn1/repo>"_s.arg(password)).value(0);
            QCOMPARE((QStringList{url.url, url.user, url.password}),
                     (QStringList{u"svn://svn1/repo"_s, u"das@corp"_s, password}));
        }
    }

    void no_part_of_a_typed_password_is_passed_on()
    {
        const QString password = u"7Zq9"_s;
        for (const QString &text : urlsWithCredentials(u"das"_s, password)
                                       << u"svn://das:7Zq9@svn1/repo"_s << u"das:Zq9@db1"_s) {
            const QString passwordAlone = QString(text).remove(u":3307"_s);
            for (qsizetype length = 0; length <= passwordAlone.size(); ++length) {
                const QString stored = withoutUnfinishedPassword(passwordAlone.first(length));
                QVERIFY2(!stored.contains(u'7') && !stored.contains(u'Z'), qPrintable(stored));
            }
        }
    }

    void typed_address_without_a_password_is_passed_on_whole()
    {
        for (
            const QString &text :
            u"db1:3307 db1:3307,db2:3308 :sid das@corp https://svn1:8443/repo jdbc:oracle:thin:@o1:1521/das jdbc:sqlserver://ms1:1433;user=a@b"_s
                .split(u' '))
            QCOMPARE(withoutUnfinishedPassword(text), text);
    }
};

const test::Registration<TestSentUrls> registration;

} // namespace das::tst_senturls

#include "tst_senturls.moc"
