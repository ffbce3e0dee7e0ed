#include "base/document/secretvalues.h"
#include "setup/output/linediff.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_linediff {

namespace {

FileChange makeFileChange(const QByteArray &before, const QByteArray &after)
{
    FileChange change;
    change.path = u"conf/a.txt"_s;
    change.before = before;
    change.after = after;
    change.bytesInPack = before;
    return change;
}

} // namespace

class TestLineDiff : public QObject {
    Q_OBJECT

private slots:
    void copied_file_shows_its_edits_without_context()
    {
        FileChange change = makeFileChange("original\n", "a\nnew\nb\nd\n");
        change.copiedFile = {u"peer"_s, "a\nb\nc\nd\n"};
        QCOMPARE(unifiedDiff(u"n"_s, change, PasswordVisibility::Masked).unified,
                 u"Copied from peer: n/conf/a.txt\n--- a/peer/conf/a.txt\n+++ b/n/conf/a.txt\n"
                 "@@ -1,0 +2 @@\n+new\n@@ -3 +3,0 @@\n-c\n"_s);
        change.after = change.copiedFile->bytes;
        QCOMPARE(unifiedDiff(u"n"_s, change, PasswordVisibility::Shown).unified,
                 u"Copied from peer: n/conf/a.txt\n"_s);
    }

    void unchanged_line_is_shown_only_if_the_pack_has_it()
    {
        FileChange change = makeFileChange("a\nown user:token\nb\nc\nown too\nd\n",
                                           "a\nown user:token\nb\nC\nown too\nD\n");
        change.bytesInPack = "a\r\nb\r\nc\r\nd\r\n";
        const QString header = u"--- a/n/conf/a.txt\n+++ b/n/conf/a.txt\n"_s;
        QCOMPARE(unifiedDiff(u"n"_s, change, PasswordVisibility::Masked).unified,
                 header + u"@@ -3,2 +3,2 @@\n b\n-c\n+C\n@@ -6 +6 @@\n-d\n+D\n"_s);
        change.bytesInPack.clear();
        QCOMPARE(unifiedDiff(u"n"_s, change, PasswordVisibility::Masked).unified,
                 header + u"@@ -4 +4 @@\n-c\n+C\n@@ -6 +6 @@\n-d\n+D\n"_s);
    }

    void equal_files_have_no_diff()
    {
        QCOMPARE(
            unifiedDiff(u"n"_s, makeFileChange("a\n", "a\n"), PasswordVisibility::Masked).unified,
            QString());
    }

    void diff_lists_and_counts_the_changed_lines()
    {
        const FileDiff diff = unifiedDiff(u"n"_s, makeFileChange("a\nb\nc\n", "a\nB\nc\nd\n"),
                                          PasswordVisibility::Masked);
        QCOMPARE(
            diff.unified,
            u"--- a/n/conf/a.txt\n+++ b/n/conf/a.txt\n@@ -1,3 +1,4 @@\n a\n-b\n+B\n c\n+d\n"_s);
        QCOMPARE(diff.addedLineCount, 2);
        QCOMPARE(diff.removedLineCount, 1);
    }

    void patch_applies_the_diff_to_give_the_new_file_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QByteArray numberedLines;
        for (int i = 0; i < 60; ++i)
            numberedLines += QByteArray::number(i) + '\n';
        QByteArray orderedLines;
        QByteArray shuffledLines;
        // Multiplying modulo the prime 4001 permutes the numbers, so both texts have the same lines
        // in a different order.
        for (int i = 0; i < 4001; ++i) {
            orderedLines += QByteArray::number(i) + '\n';
            shuffledLines += QByteArray::number(i * 1234 % 4001) + '\n';
        }
        QTest::newRow("thousands of moved lines") << orderedLines << shuffledLines;
        QTest::newRow("two far hunks")
            << numberedLines
            << QByteArray(numberedLines).replace("\n5\n", "\nfive\n").replace("\n50\n", "\n");
        QTest::newRow("hunks that touch")
            << numberedLines
            << QByteArray(numberedLines).replace("\n5\n", "\nx\n").replace("\n11\n", "\ny\n");
        QTest::newRow("first and last line") << numberedLines << "new\n" + numberedLines + "end\n";
        QTest::newRow("no final newline before") << QByteArray("a\nb") << QByteArray("a\nb\n");
        QTest::newRow("no final newline after") << QByteArray("a\nb\n") << QByteArray("a\nB");
        QTest::newRow("no final newline in both") << QByteArray("a\nb\nc") << QByteArray("A\nb\nc");
        QTest::newRow("crlf") << QByteArray("a\r\nb\r\n") << QByteArray("a\r\nB\r\n");
        QTest::newRow("byte order mark")
            << QByteArray("\xEF\xBB\xBFx\ny\n") << QByteArray("\xEF\xBB\xBFX\ny\n");
        QTest::newRow("from empty") << QByteArray("") << QByteArray("a\n");
    }

    void patch_applies_the_diff_to_give_the_new_file()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        const QTemporaryDir folder;
        QDir(folder.path()).mkpath(u"conf"_s);
        QFile file(folder.filePath(u"conf/a.txt"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(before);
        file.close();
        QProcess patch;
        patch.setWorkingDirectory(folder.path());
        patch.start(u"patch"_s, {u"-p2"_s, u"--binary"_s});
        patch.write(unifiedDiff(u"n"_s, makeFileChange(before, after), PasswordVisibility::Masked)
                        .unified.toUtf8());
        patch.closeWriteChannel();
        QVERIFY2(patch.waitForFinished(), qPrintable(patch.errorString()));
        QCOMPARE(patch.exitCode(), 0);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), after);
    }

    void changed_password_shows_as_a_masked_change()
    {
        const FileDiff diff = unifiedDiff(u"n"_s,
                                          makeFileChange("<password>old-secret</password>\n",
                                                         "<password>new-secret</password>\n"),
                                          PasswordVisibility::Masked);
        QVERIFY(diff.unified.contains(
            u"-<password>********</password>\n+<password>********</password>\n"_s));
        QVERIFY(!diff.unified.contains(u"secret"_s));
    }

    void line_within_a_multiline_password_is_masked_data()
    {
        QTest::addColumn<QByteArray>("begin");
        QTest::addColumn<QByteArray>("end");
        QTest::newRow("element") << QByteArray("<password>") << QByteArray("</password>");
        QTest::newRow("CDATA") << QByteArray("<password><![CDATA[") << QByteArray("]]></password>");
        QTest::newRow("comment") << QByteArray("<!-- password:") << QByteArray("-->");
    }
    void line_within_a_multiline_password_is_masked()
    {
        QFETCH(QByteArray, begin);
        QFETCH(QByteArray, end);
        const auto text = [&](const QByteArray &last) {
            return begin + "\n1\n2\n3\n4\nsecret\n" + last + end + "\n";
        };
        const FileDiff diff =
            unifiedDiff(u"n"_s, makeFileChange(text("a"), text("b")), PasswordVisibility::Masked);
        QVERIFY2(!diff.unified.contains(u"secret"_s), qPrintable(diff.unified));
        QCOMPARE(diff.addedLineCount, 1);
    }

    void secret_beside_a_change_is_not_shown_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char *text :
             {"<a:password b='c'>\r\n Qq\r\n Zz </a:password>",
              "<password>\n <![CDATA[Qq<Zz]]></password>",
              "<password><!-- of production -->Qq</password>",
              "<passwordOld>Qq</passwordOld><!-- <password_prod>Zz</password_prod> -->",
              "<Pin>Qq</Pin><SymmetricKey>Zz</SymmetricKey>",
              "<Property name=\"BindPW\">Qq</Property>",
              "<parameter name=\"KUBERNETES_API_SERVER_TOKEN\">Qq</parameter>",
              "<Connector keyPass=\"Qq\" requiredSecret=\"Zz\"/>",
              "<name>fs.s3n.awsSecretAccessKey</name>\n<description>a\nb</description>\n<value>Qq</"
              "value>",
              "<value>Qq</value>\n\n\n<name>fs.s3a.secret.key</name>",
              "<name>fs.azure.account.key.das.blob.core.windows.net</name><value>Qq</value>",
              "<name>hbase.zookeeper.auth</name><value>digest:das:Qq</value>",
              "<!-- Kennwort: Qq --><!-- senha: Zz -->",
              "<a>ssl.trustStorePassword=Qq;b=c;\n password=Zz</a>",
              "<url>jdbc:sqlserver://db;accessToken=Qq;password={a;Zz}</url>",
              "<url>jdbc:db2://db:50000/a:password=Qq;</url>",
              "<url>jdbc:mysql://(host=db,password=Qq)/a?password1=Zz</url>",
              "<url>jdbc:mysql://das:a/Qq@Zz@db/das</url>",
              "<url>jdbc:oracle:thin:das/\"a Qq\"@db:1521/das</url>",
              "<url>jdbc:h2:a;INIT=SET PASSWORD 'Qq'</url>",
              "<initSQL>SET ROLE das IDENTIFIED BY Qq</initSQL>",
              "<property key=\"headers\">Authorization: Bearer Qq</property>",
              "<property key=\"headers\">X-Api-Key:Qq</property>",
              "{\"oauth\": {\"password\": \"Qq\\\"Zz\"}}",
              "spark.executorEnv.AWS_SECRET_ACCESS_KEY Qq",
              "spark.executor.extraJavaOptions -Ddb.pw=Qq -Dpassword.db=Zz",
              "A=\"-Da.keyStorePassword=\\\"Qq\\\"\"",
              "export A=1 PASSWORD_PROD=Qq && ENCRYPTION_KEY='Zz'",
              ": ${DB_PASSWORD:=Qq}",
              "# the old password: Qq",
              "db.password.analytics=Qq\npasswordForLdap=Zz",
              "a.password = \\\n  Qq",
              "<a>-----BEGIN RSA PRIVATE KEY-----\nQq\nZz\n-----END RSA PRIVATE KEY-----</a>",
              "keytool -storepass Qq -file a; sshpass -p Zz scp a b:",
              "until mysql -h db -P3306 -p'Qq Zz' -e 'SELECT 1'; do :; done",
              "curl -s -u a:\"Qq\" b"})
            QTest::newRow(QByteArray(text).simplified().constData()) << QByteArray(text);
    }
    /// The context of a diff can begin and end anywhere, so each distance from the change is tried.
    void secret_beside_a_change_is_not_shown()
    {
        QFETCH(QByteArray, text);
        for (int distance = 0; distance < 3; ++distance) {
            const QByteArray gap(distance + 1, '\n');
            for (const FileChange &change :
                 {makeFileChange("a" + gap + text + '\n', "b" + gap + text + '\n'),
                  makeFileChange(text + gap + "a\n", text + gap + "b\n")}) {
                const QString diff =
                    unifiedDiff(u"n"_s, change, PasswordVisibility::Masked).unified;
                QVERIFY2(diff.contains("\n-a\n+b\n"_L1), qPrintable(diff));
                QVERIFY2(!diff.contains("Qq"_L1) && !diff.contains("Zz"_L1), qPrintable(diff));
            }
        }
    }

    void passwords_are_shown_on_request()
    {
        const FileDiff diff = unifiedDiff(
            u"n"_s, makeFileChange("<password>a</password>\n", "<password>b</password>\n"),
            PasswordVisibility::Shown);
        QVERIFY(diff.unified.contains(u"+<password>b</password>"_s));
    }

    void binary_files_are_not_shown()
    {
        FileChange change = makeFileChange("", QByteArray("\0\1", 2));
        change.isNew = true;
        change.isBinary = true;
        QCOMPARE(unifiedDiff(u"n"_s, change, PasswordVisibility::Masked).unified,
                 u"Binary files /dev/null and b/n/conf/a.txt differ\n"_s);
    }

    void password_is_masked_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("masked");
        QTest::newRow("element") << u"<password>x y</password>"_s
                                 << u"<password>********</password>"_s;
        QTest::newRow("element with an attribute")
            << u"<password svns:secretAlias=\"a\">x</password>"_s
            << u"<password svns:secretAlias=\"a\">********</password>"_s;
        QTest::newRow("SvnPassword") << u"<SvnPassword>p&amp;&lt;q</SvnPassword>"_s
                                     << u"<SvnPassword>********</SvnPassword>"_s;
        QTest::newRow("in a comment")
            << u"<!-- <Password>x</Password> -->"_s << u"<!-- <Password>********</Password> -->"_s;
        QTest::newRow("comment markers merged with the tags")
            << u"<!--password>x</password-->"_s << u"<!--password>********</password-->"_s;
        QTest::newRow("over two lines")
            << u"<password>x\ny</password>"_s << u"<password>********\n</password>"_s;
        QTest::newRow("cdata") << u"<password><![CDATA[a<b]]></password>"_s
                               << u"<password>********</password>"_s;
        QTest::newRow("property") << u"<Property name=\"ConnectionPassword\">x</Property>"_s
                                  << u"<Property name=\"ConnectionPassword\">********</Property>"_s;
        QTest::newRow("attribute") << u"<Connector keystorePass=\"x\" port=\"1\"/>"_s
                                   << u"<Connector keystorePass=\"********\" port=\"1\"/>"_s;
        QTest::newRow("url") << u"jdbc:mysql://h/d?user=a&amp;password=b&amp;c=d"_s
                             << u"jdbc:mysql://h/d?user=a&amp;password=********&amp;c=d"_s;
        QTest::newRow("first of a list")
            << u"<a>keyStorePassword=x;b=c</a>"_s << u"<a>keyStorePassword=********;b=c</a>"_s;
        QTest::newRow("credentials") << u"<a name='naming.credentials'>x</a>"_s
                                     << u"<a name='naming.credentials'>********</a>"_s;
        QTest::newRow("properties file")
            << u"a=b\nremote.password = x y\nc=d"_s << u"a=b\nremote.password = ********\nc=d"_s;
        QTest::newRow("value beside the name")
            << u"<property name=\"mail.password\" value=\"x\"/>"_s
            << u"<property name=\"mail.password\" value=\"********\"/>"_s;
        QTest::newRow("value before the name") << u"<property value='x' name='password'/>"_s
                                               << u"<property value='********' name='password'/>"_s;
        QTest::newRow("key") << u"<property key=\"mail.smtp.password\">x</property>"_s
                             << u"<property key=\"mail.smtp.password\">********</property>"_s;
        QTest::newRow("account in a URL") << u"<SvnUrl>http://das:x%40y@host/repo</SvnUrl>"_s
                                          << u"<SvnUrl>http://das:********@host/repo</SvnUrl>"_s;
        QTest::newRow("port in a URL stays") << u"<SvnUrl>http://host:80/das@1</SvnUrl>"_s
                                             << u"<SvnUrl>http://host:80/das@1</SvnUrl>"_s;
        QTest::newRow("Oracle URL") << u"jdbc:oracle:thin:das/x@//host:1521/db"_s
                                    << u"jdbc:oracle:thin:das/********@//host:1521/db"_s;
        QTest::newRow("words in a comment")
            << u"<a/><!-- the old password was x -->\n<b>c</b>"_s
            << u"<a/><!-- the old password ******** -->\n<b>c</b>"_s;
        QTest::newRow("comment without a password value")
            << u"<!-- Private Key password-->"_s << u"<!-- Private Key password-->"_s;
        QTest::newRow("elements in a password element stay")
            << u"<Password>\n  <a>b</a>\n</Password>"_s << u"<Password>\n  <a>b</a>\n</Password>"_s;
        QTest::newRow("user name stays")
            << u"<username>root</username>"_s << u"<username>root</username>"_s;
        QTest::newRow("empty stays") << u"<password></password>"_s << u"<password></password>"_s;
        QTest::newRow("AWS secret key")
            << u"<parameter name=\"secretKey\">x</parameter><parameter name=\"accessKey\">y"_s
            << u"<parameter name=\"secretKey\">********</parameter><parameter name=\"accessKey\">y"_s;
        QTest::newRow("Hadoop secret key") << u"<property>\nfs.s3a.secret.key = x"_s
                                           << u"<property>\nfs.s3a.secret.key = ********"_s;
        QTest::newRow("Spark, with a blank")
            << u"a 1\nspark.authenticate.secret  x y\nspark.ssl.keyPassword\tz"_s
            << u"a 1\nspark.authenticate.secret  ********\nspark.ssl.keyPassword\t********"_s;
        QTest::newRow("option of Java")
            << u"java -Djavax.net.ssl.keyStorePassword=x -Dcarbon.home=y \\"_s
            << u"java -Djavax.net.ssl.keyStorePassword=******** -Dcarbon.home=y \\"_s;
        QTest::newRow("any Secure Vault value") << u"Datasources.A.Configuration.Url=[x y]"_s
                                                << u"Datasources.A.Configuration.Url=[********]"_s;
        QTest::newRow("list stays")
            << u"loggers = [\"a\"]\nlayout=[%d] %m%n"_s << u"loggers = [\"a\"]\nlayout=[%d] %m%n"_s;
        QTest::newRow("option about passwords stays")
            << u"<Property name=\"StoreSaltedPassword\">true</Property>"_s
            << u"<Property name=\"StoreSaltedPassword\">true</Property>"_s;
        QTest::newRow("two in a line")
            << u"<password>a</password><password>b</password>"_s
            << u"<password>********</password><password>********</password>"_s;
    }

    void password_is_masked()
    {
        QFETCH(QString, text);
        QFETCH(QString, masked);
        QCOMPARE(withPasswordsMasked(text), masked);
    }
};

const test::Registration<TestLineDiff> registration;

} // namespace das::tst_linediff

#include "tst_linediff.moc"
