#include "setup/services/mysql/mysqlgrants.h"
#include "setup/services/mysql/mysqlgreeting.h"
#include "setup/services/mysql/mysqlsignin.h"
#include "setup/services/mysql/mysqltls.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_mysqlparsers {

namespace {

/// Returns the payload of the handshake packet that MySQL 5.6 and later send.
QByteArray greetingPayload(const QByteArray &version, bool offersTls, const QByteArray &plugin)
{
    return "\x0a" + version + '\0' + "\x09\0\0\0"_ba + "abcdefgh" + '\0' +
           (offersTls ? "\xff\xff"_ba : "\xff\xf7"_ba) + "\x21\x02\0"_ba + "\xff\xc1"_ba + "\x15" +
           QByteArray(10, '\0') + "ijklmnopqrst" + '\0' + plugin + '\0';
}

} // namespace

class TestMysqlParsers : public QObject {
    Q_OBJECT

private slots:
    void versions_are_parsed_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QTest::newRow("MySQL 8") << u"8.0.36"_s << u"MySQL 8.0.36"_s;
        QTest::newRow("MySQL 5.7 of a distribution")
            << u"5.7.42-0ubuntu0.18.04.1-log"_s << u"MySQL 5.7.42"_s;
        QTest::newRow("MariaDB") << u"11.4.2-MariaDB-ubu2404"_s << u"MariaDB 11.4.2"_s;
        QTest::newRow("MariaDB for older clients")
            << u"5.5.5-10.11.6-MariaDB-0+deb12u1"_s << u"MariaDB 10.11.6"_s;
        QTest::newRow("MySQL 5.5.5 itself") << u"5.5.5"_s << u"MySQL 5.5.5"_s;
        QTest::newRow("nonsense") << u"hello"_s << u"MySQL 0.0.0"_s;
    }
    void versions_are_parsed()
    {
        QFETCH(const QString, text);
        QTEST(mySqlVersion(text).text(), "expected");
    }

    void greeting_is_parsed()
    {
        const Result<MySqlGreeting> parsed =
            parseGreeting(greetingPayload("8.0.36", true, "caching_sha2_password"));
        QVERIFY_OK(parsed);
        QCOMPARE(parsed->versionText, u"8.0.36"_s);
        QCOMPARE(parsed->authPlugin, u"caching_sha2_password"_s);
        QVERIFY(parsed->offersTls);
        QVERIFY(parsed->version.isMySqlAtLeast(8, 0));
        QVERIFY(!parseGreeting(greetingPayload("8.0.36", false, "x"))->offersTls);
    }

    void connection_refusal_is_parsed()
    {
        const Result<MySqlGreeting> parsed =
            parseGreeting("\xff\x69\x04Host '10.0.0.9' is blocked"_ba);
        QVERIFY_OK(parsed);
        QCOMPARE(parsed->serverErrorCode, 1129U);
        QCOMPARE(parsed->refusalReason, u"Host '10.0.0.9' is blocked"_s);
        QCOMPARE(parseGreeting("\xff\x10\x04#08004Too many connections"_ba)->refusalReason,
                 u"Too many connections"_s);
    }

    void truncated_or_corrupted_greeting_does_not_crash()
    {
        const QByteArray payload = greetingPayload("8.0.36", true, "caching_sha2_password");
        for (qsizetype size = 0; size < payload.size(); ++size) {
            const Result<MySqlGreeting> truncatedGreeting = parseGreeting(payload.first(size));
            QVERIFY(!truncatedGreeting || truncatedGreeting->version.major == 8);
            for (const char byte : {'\0', '\x7f', '\xff'}) {
                QByteArray corruptedPayload = payload;
                corruptedPayload[size] = byte;
                const Result<MySqlGreeting> changed = parseGreeting(corruptedPayload);
                QVERIFY(!changed || changed->authPlugin.size() < 100);
            }
        }
    }

    void greeting_length_is_zero_for_a_non_mysql_header_data()
    {
        QTest::addColumn<QByteArray>("header");
        QTest::addColumn<qsizetype>("length");
        QTest::newRow("greeting") << "\x4a\0\0\0"_ba << qsizetype(74);
        QTest::newRow("HTTP") << "HTTP"_ba << qsizetype(0);
        QTest::newRow("second packet") << "\x4a\0\0\1"_ba << qsizetype(0);
        QTest::newRow("megabytes") << "\xff\xff\xff\0"_ba << qsizetype(0);
        QTest::newRow("short") << "\x4a\0\0"_ba << qsizetype(0);
    }
    void greeting_length_is_zero_for_a_non_mysql_header()
    {
        QFETCH(const QByteArray, header);
        QTEST(parseGreetingBodyLength(header), "length");
    }

    void grants_are_evaluated_like_the_server_does_data()
    {
        QTest::addColumn<QStringList>("lines");
        QTest::addColumn<QString>("database");
        QTest::addColumn<QString>("missing");
        const QString allPrivileges = requiredTablePrivileges().join(u',');
        QTest::newRow("USAGE only")
            << QStringList{u"GRANT USAGE ON *.* TO `das`@`%`"_s} << u"regdb"_s << allPrivileges;
        QTest::newRow("everything") << QStringList{u"GRANT ALL PRIVILEGES ON *.* TO `r`@`%` WITH "
                                                   "GRANT OPTION"_s}
                                    << u"regdb"_s << QString();
        QTest::newRow("everything by name, as MySQL 8 lists it")
            << QStringList{u"GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, RELOAD, "
                           "REFERENCES, INDEX, ALTER, CREATE TEMPORARY TABLES ON *.* TO `r`@`%`"_s,
                           u"GRANT BACKUP_ADMIN,CLONE_ADMIN ON *.* TO `r`@`%`"_s}
            << u"regdb"_s << QString();
        QTest::newRow("one database")
            << QStringList{u"GRANT ALL PRIVILEGES ON `regdb`.* TO `das`@`%`"_s} << u"regdb"_s
            << QString();
        QTest::newRow("another database")
            << QStringList{u"GRANT ALL PRIVILEGES ON `regdb`.* TO `das`@`%`"_s} << u"regdb2"_s
            << allPrivileges;
        QTest::newRow("wildcards") << QStringList{u"GRANT ALL PRIVILEGES ON `das%`.* TO `d`@`%`"_s}
                                   << u"dasreceiver1"_s << QString();
        QTest::newRow("one character")
            << QStringList{u"GRANT ALL PRIVILEGES ON `das_1`.* TO `d`@`%`"_s} << u"dasX1"_s
            << QString();
        QTest::newRow("escaped wildcard")
            << QStringList{u"GRANT ALL PRIVILEGES ON `das\\_1`.* TO `d`@`%`"_s} << u"dasX1"_s
            << allPrivileges;
        QTest::newRow("escaped wildcard, the name itself")
            << QStringList{u"GRANT ALL PRIVILEGES ON `das\\_1`.* TO `d`@`%`"_s} << u"das_1"_s
            << QString();
        QTest::newRow("only the most specific pattern counts")
            << QStringList{u"GRANT ALL PRIVILEGES ON `das%`.* TO `d`@`%`"_s,
                           u"GRANT SELECT ON `das\\_1`.* TO `d`@`%`"_s}
            << u"das_1"_s << u"INSERT,UPDATE,DELETE,CREATE,ALTER,INDEX,DROP,REFERENCES"_s;
        QTest::newRow("privileges of a role are added")
            << QStringList{u"GRANT `app` TO `d`@`%`"_s, u"GRANT SELECT ON `regdb`.* TO `d`@`%`"_s,
                           u"GRANT ALL PRIVILEGES ON `reg%`.* TO `app`"_s}
            << u"regdb"_s << QString();
        QTest::newRow("tables and columns do not count")
            << QStringList{u"GRANT ALL PRIVILEGES ON `regdb`.`REG_PATH` TO `d`@`%`"_s,
                           u"GRANT SELECT (`a, b`, `c`), INSERT (`a`) ON `regdb`.`t` TO `d`@`%`"_s,
                           u"GRANT EXECUTE ON PROCEDURE `regdb`.`p` TO `d`@`%`"_s,
                           u"GRANT PROXY ON ''@'%' TO `d`@`%`"_s}
            << u"regdb"_s << allPrivileges;
        QTest::newRow("backtick, dot and quote in a name")
            << QStringList{u"GRANT ALL PRIVILEGES ON `a``b.c\"d`.* TO `d`@`%`"_s} << u"a`b.c\"d"_s
            << QString();
        QTest::newRow("double quotes, as with ANSI_QUOTES")
            << QStringList{u"GRANT ALL PRIVILEGES ON \"regdb\".* TO \"d\"@\"%\""_s} << u"regdb"_s
            << QString();
        QTest::newRow("not ASCII") << QStringList{u"GRANT ALL PRIVILEGES ON `größe`.* TO `d`@`%`"_s}
                                   << u"größe"_s << QString();
        QTest::newRow("partial revoke")
            << QStringList{u"GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX, DROP, "
                           "REFERENCES ON *.* TO `d`@`%`"_s,
                           u"REVOKE INSERT, DROP ON `regdb`.* FROM `d`@`%`"_s}
            << u"regdb"_s << u"INSERT,DROP"_s;
        QTest::newRow("case counts")
            << QStringList{u"GRANT ALL PRIVILEGES ON `RegDb`.* TO `d`@`%`"_s} << u"regdb"_s
            << allPrivileges;
        QTest::newRow("no line at all") << QStringList() << u"regdb"_s << allPrivileges;
        QTest::newRow("lines of nonsense")
            << QStringList{u"GRANT"_s, u"GRANT ALL ON"_s, u"GRANT ALL ON `"_s, u"ON ON ON"_s}
            << u"regdb"_s << allPrivileges;
    }
    void grants_are_evaluated_like_the_server_does()
    {
        QFETCH(const QStringList, lines);
        QFETCH(const QString, database);
        QTEST(missingPrivileges(parseGrants(lines), database, requiredTablePrivileges(), {})
                  .join(u','),
              "missing");
    }

    void grant_matching_follows_case_and_wildcard_settings()
    {
        QVERIFY(grantPatternMatchesDatabase(u"RegDb"_s, u"regdb"_s, {true, false}));
        QVERIFY(!grantPatternMatchesDatabase(u"das%"_s, u"das1"_s, {false, true}));
        QVERIFY(grantPatternMatchesDatabase(u"das_1"_s, u"das_1"_s, {false, true}));
        QVERIFY(grantPatternMatchesDatabase(u"%a%b%"_s, u"xaxbx"_s, {}));
        QVERIFY(!grantPatternMatchesDatabase(u"%a%b"_s, u"xaxbx"_s, {}));
        QVERIFY(grantPatternMatchesDatabase(u"%"_s, QString(), {}));
        QVERIFY(!grantPatternMatchesDatabase(u"_"_s, QString(), {}));
    }

    void url_parameters_determine_the_tls_mode_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("use");
        QTest::addColumn<bool>("checks");
        const auto neverEncrypt = int(TlsMode::Policy::NeverEncrypt);
        const auto encryptIfOffered = int(TlsMode::Policy::EncryptIfOffered);
        const auto alwaysEncrypt = int(TlsMode::Policy::AlwaysEncrypt);
        QTest::newRow("nothing") << QString() << encryptIfOffered << false;
        QTest::newRow("other options") << u"autoReconnect=true"_s << encryptIfOffered << false;
        QTest::newRow("off") << u"a=b&useSSL=false"_s << neverEncrypt << false;
        QTest::newRow("useSSL=false overrides requireSSL")
            << u"useSSL=false&requireSSL=true"_s << neverEncrypt << false;
        QTest::newRow("on") << u"useSSL=true"_s << encryptIfOffered << true;
        QTest::newRow("on, certificate not verified")
            << u"usessl=TRUE&verifyServerCertificate=false"_s << encryptIfOffered << false;
        QTest::newRow("required") << u"useSSL=true&requireSSL=true"_s << alwaysEncrypt << true;
        QTest::newRow("verification alone")
            << u"verifyServerCertificate=true"_s << alwaysEncrypt << true;
        QTest::newRow("last value applies")
            << u"useSSL=false&useSSL=true"_s << encryptIfOffered << true;
        QTest::newRow("mode off") << u"sslMode=DISABLED&useSSL=true"_s << neverEncrypt << false;
        QTest::newRow("mode preferred") << u"sslMode=preferred"_s << encryptIfOffered << false;
        QTest::newRow("mode required") << u"sslMode=REQUIRED"_s << alwaysEncrypt << false;
        QTest::newRow("mode verified") << u"sslMode=VERIFY_CA"_s << alwaysEncrypt << true;
    }
    void url_parameters_determine_the_tls_mode()
    {
        QFETCH(const QString, options);
        const TlsMode tlsMode = mySqlTlsMode(options);
        QTEST(int(tlsMode.policy), "use");
        QTEST(tlsMode.checksCertificate, "checks");
    }

    void each_error_code_has_a_summary_and_a_hint_data()
    {
        QTest::addColumn<unsigned>("code");
        QTest::addColumn<QString>("summary");
        QTest::addColumn<QString>("hint");
        const auto addRow = [](unsigned code, const char *summary, const char *hint) {
            QTest::addRow("%u", code)
                << code << QString::fromLatin1(summary) << QString::fromLatin1(hint);
        };
        addRow(1040, "has too many connections", "max_connections");
        addRow(1044, "does not have the privileges", "GRANT ALL PRIVILEGES");
        addRow(1045, "wrong user or password", "Response: SAID");
        addRow(1129, "blocks this computer", "FLUSH HOSTS");
        addRow(1130, "does not allow connections from this computer", "CREATE USER");
        addRow(1203, "has too many connections", "limit of the user");
        addRow(1251, "old format", "old_passwords");
        addRow(1698, "cannot sign in to", "Create a user");
        addRow(1820, "has expired", "ALTER USER");
        addRow(2013, "closed the connection", "error log");
        addRow(2026, "Cannot establish an encrypted connection", "useSSL=false");
        addRow(2059, "method that is not available here", "libmariadb3");
        addRow(2061, "was interrupted: SAID", "allowPublicKeyRetrieval=true");
        addRow(3118, "is locked", "UNLOCK");
        addRow(3159, "only encrypted connections", "offers a driver");
        addRow(4151, "is locked", "UNLOCK");
        addRow(5010, "is not secure", "mysql_native_password");
        addRow(7777, "Response of", "error 7777");
    }
    void each_error_code_has_a_summary_and_a_hint()
    {
        QFETCH(const unsigned, code);
        QFETCH(const QString, summary);
        QFETCH(const QString, hint);
        const ProbeError fault = describeMySqlError(code, u"SAID"_s, {u"%3%1"_s, u"db:3306"_s});
        QVERIFY2(fault.summary.contains(summary), qPrintable(fault.summary));
        QVERIFY2(fault.hint.contains(hint), qPrintable(fault.hint));
        if (code == 1820)
            QCOMPARE(fault.summary, u"The password of %3%1 has expired"_s);
    }

    void missing_client_plugin_is_not_reported_as_a_wrong_password()
    {
        const QString message = u"Plugin client_ed25519 could not be loaded: no such file"_s;
        const ProbeError fault = describeMySqlError(1045, message, {u"das"_s, u"db:3306"_s});
        QVERIFY2(fault.summary.contains("plugin is missing on this computer"_L1),
                 qPrintable(fault.summary));
        QVERIFY2(fault.hint.contains(message), qPrintable(fault.hint));
    }
};

const test::Registration<TestMysqlParsers> registration;

} // namespace das::tst_mysqlparsers

#include "tst_mysqlparsers.moc"
