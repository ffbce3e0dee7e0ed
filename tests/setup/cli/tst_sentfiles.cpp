#include "base/pack/keystoreinspection.h"
#include "base/plan/planvalues.h"
#include "cli/frame/cli.h"
#include "support/keystorefixture.h"
#include "support/localpair.h"
#include "support/testmain.h"

#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_sentfiles {

namespace {

const QByteArray kPassword = "Zr8cNv61Qa5"_ba;
const QString kDatasources = u"pack/repository/conf/datasources/master-datasources.xml"_s;

QByteArray inUtf16(const QByteArray &utf8)
{
    QStringEncoder encoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
    return encoder(QString::fromUtf8(utf8));
}

} // namespace

/// Tests packs, plans and password files in the forms in which other programs write them.
class TestSentFiles : public QObject, private test::KeystoreFixture {
    Q_OBJECT

    test::CliRun shell(const QString &script) const
    {
        return runShell(m_pair->path({}), {u"-ec"_s, script});
    }
    test::CliRun bundle(const QStringList &options = {}) const
    {
        return m_pair->run(u"bundle"_s, QStringList{u"--out"_s, m_pair->path(u"out"_s)} + options);
    }
    void save(const QString &name, const QByteArray &bytes) const
    {
        QVERIFY(writeFile(m_pair->path(name), bytes, kPrivateFileMode));
    }

    std::unique_ptr<test::LocalPair> m_pair;

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, kPassword);
        m_pair = std::make_unique<test::LocalPair>();
    }

    void pack_is_found_in_any_form_of_zip_data()
    {
        QTest::addColumn<QString>("nameInPython");
        QTest::newRow("top folder") << u"'top/' + name"_s;
        QTest::newRow("no top folder") << u"name"_s;
        QTest::newRow("extra top folder") << u"'sent by mail/top/' + name"_s;
        QTest::newRow("leading dot") << u"'./top/' + name"_s;
        QTest::newRow("backslashes") << u"('top/' + name).replace('/', chr(92))"_s;
    }

    void pack_is_found_in_any_form_of_zip()
    {
        QFETCH(const QString, nameInPython);
        save(u"rezip.py"_s, uR"(import pathlib, zipfile
with zipfile.ZipFile('sent.zip', 'w') as pack:
    for file in filter(pathlib.Path.is_file, pathlib.Path('pack').rglob('*')):
        name = str(file.relative_to('pack'))
        entry = zipfile.ZipInfo(%1)
        entry.create_system = 0
        pack.writestr(entry, file.read_bytes())
    if entry.filename != name:
        pack.writestr('__MACOSX/top/bin/._version.txt', 'x')
)"_s.arg(nameInPython)
                                .toUtf8());
        QVERIFY_EXIT(shell(u"python3 rezip.py; rm -r node1 node2"_s), 0);
        m_pair->plan.source = m_pair->path(u"sent.zip"_s);
        QVERIFY_EXIT(bundle(), ExitDone);
        // unzip ends with a warning if it converts backslashes.
        QVERIFY_EXIT(shell(u"mkdir home; unzip -p out/node1.zip START-HERE.txt | "
                           "sed -n '/unzip .* -d das-pack/,/rm -r das-pack/p' | DAS_HOME=home sh; "
                           "diff -r pack home"_s),
                     0);
        QVERIFY_EXIT(m_pair->deploy(), ExitDone);
        QVERIFY_EXIT(
            shell(u"cmp pack/bin/version.txt node1/bin/version.txt; test ! -e node1/__MACOSX"_s),
            0);
    }

    void diff_is_readable_and_has_no_password_in_any_encoding_data()
    {
        QTest::addColumn<QByteArray>("encoding");
        for (const char *name : {"UTF-16", "windows-1252", "US-ASCII", "ISO-8859-1"})
            QTest::newRow(name) << QByteArray(name);
    }

    void diff_is_readable_and_has_no_password_in_any_encoding()
    {
        QFETCH(const QByteArray, encoding);
        const QByteArray original = readFile(m_pair->path(kDatasources)).value();
        const QByteArray xml = "<?xml version='1.0' encoding='" + encoding + "'?>\n" +
                               original.sliced(original.indexOf("<datasources-configuration"));
        save(kDatasources, encoding == "UTF-16" ? inUtf16(xml) : xml);
        QVERIFY_EXIT(bundle(), ExitDone);
        const QByteArray diff = shell(u"unzip -p out/node1.zip das-setup/changes.diff"_s).out;
        QVERIFY(!diff.contains('\0') && !diff.contains(kPassword));
        QVERIFY(diff.contains("<name>WSO2_DAS_UM</name>"));
    }

    void plan_and_passwords_open_in_utf16()
    {
        m_pair->plan.connection().user = u"zürich"_s;
        QCOMPARE(planFromJson(inUtf16(planToJson(m_pair->plan)), {}).value().connection().user,
                 u"zürich"_s);
        save(u"passwords.json"_s, inUtf16(R"({"mysql.password": "from-the-file"})"));
        QVERIFY_EXIT(m_pair->run(u"deploy"_s,
                                 {u"--local"_s, u"--secrets"_s, m_pair->path(u"passwords.json"_s)}),
                     ExitDone);
        QVERIFY(m_pair->file(u"datasources/master-datasources.xml"_s).contains("from-the-file"));
    }

    void launcher_keeps_bytes_that_are_not_utf8()
    {
        const QString launcher = u"bin/wso2server.sh"_s;
        m_pair->addLaunchers();
        const QByteArray comment = "# Z\xfcrich\n";
        save(u"pack/"_s + launcher,
             readFile(m_pair->path(u"pack/"_s + launcher)).value() + comment);
        QVERIFY_EXIT(shell(u"rm -r node1 node2"_s), 0);
        m_pair->plan.nodes[0].heapSize = u"3g"_s;
        QVERIFY_EXIT(m_pair->deploy(), ExitDone);
        const QByteArray edited = readFile(m_pair->path(u"node1/"_s + launcher)).value();
        QVERIFY(edited.contains("-Xmx3g") && edited.endsWith(comment));
    }

    void certificate_is_not_taken_for_a_damaged_keystore()
    {
        QVERIFY_EXIT(
            shell(u"openssl req -x509 -newkey rsa:2048 -nodes -keyout key -subj /CN=a -out a.pem; "
                  "openssl x509 -in a.pem -outform der -out a.cer"_s),
            0);
        for (const QString &name : {u"a.pem"_s, u"a.cer"_s})
            QVERIFY(inspectKeystoreFile(m_pair->path(name), u"secret"_s)
                        .problem.contains("a certificate"_L1));
    }

    void password_in_a_url_of_the_plan_is_not_repeated_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("value");
        for (const char *key :
             {"connections/main/host", "connections/main/url", "connections/main/user",
              "databases/users/url", "databases/users/name", "nodes/0/databaseUrl"})
            QTest::newRow(key) << QString::fromLatin1(key)
                               << u"jdbc:mysql://db1/orders?user=das&password=InThePlan7 "_s;
        QTest::newRow("host without a scheme")
            << u"connections/main/host"_s << u"das:InThePlan7@db1"_s;
        QTest::newRow("parameters")
            << u"connections/main/urlOptions"_s << u"password=InThePlan7 "_s;
        QTest::newRow("repository")
            << u"deploymentSync/url"_s << u"svn://das:InThePlan7@svn1/${repo}"_s;
    }

    void password_in_a_url_of_the_plan_is_not_repeated()
    {
        QFETCH(const QString, key);
        QFETCH(const QString, value);
        m_pair->plan.deploymentSync.kind = DeploymentSyncKind::Svn;
        setValueAt(m_pair->plan, key, value);
        const test::CliRun check = m_pair->run(u"check"_s, {});
        QVERIFY2(check.exitCode != 0 && (check.out + check.err).contains("a password"),
                 check.out.constData());
        for (const test::CliRun &run :
             {check, bundle(), m_pair->deploy(), m_pair->run(u"diff"_s, {u"--offline"_s}),
              m_pair->run(u"diagram"_s, {}), m_pair->run(u"databases"_s, {}),
              m_pair->run(u"test"_s, {u"--verbose"_s, u"--timeout"_s, u"1"_s})})
            QVERIFY2(!(run.out + run.err).contains("InThePlan7"), (run.out + run.err).constData());
    }

    void quorum_of_a_plan_may_have_ports_and_a_znode()
    {
        EventStorePlan &store = m_pair->plan.eventStore;
        store.kind = EventStoreKind::HBase;
        store.zookeeperQuorum = {u"ZK1:2182"_s, u"zk1:2183"_s, u"10.0.0.3:2184/hbase-unsecure"_s};
        store.hdfs = u"hdfs://Zk1:8020"_s;
        m_pair->plan.hosts = {{.name = u"zK1"_s, .address = u"10.0.0.1"_s}};
        QVERIFY(!m_pair->run(u"check"_s, {}).out.contains("hosts.unlisted"));
        QVERIFY_EXIT(m_pair->deploy(), ExitDone);
        const QByteArray datasources = m_pair->file(u"datasources/analytics-datasources.xml"_s);
        QVERIFY(datasources.contains(">ZK1:2182,zk1:2183,10.0.0.3:2184<") &&
                datasources.contains(">/hbase-unsecure<"));
    }

    void overlong_text_of_a_plan_is_refused()
    {
        m_pair->plan.name = QString(kMaxPlanTextLength + 1, u'a');
        const Result<ClusterPlan> plan = planFromJson(planToJson(m_pair->plan), {});
        QVERIFY(!plan && plan.error().text().contains("characters"_L1));
    }

    void mistyped_name_of_a_password_is_refused()
    {
        m_pair->plan.databases.users.user = u"um"_s;
        save(u"passwords.json"_s, R"({"databases.user.password": "other"})");
        const test::CliRun run = bundle({u"--secrets"_s, m_pair->path(u"passwords.json"_s)});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("databases.user.password") &&
                     run.err.contains("databases.users.password"),
                 run.err.constData());
    }
};

const test::Registration<TestSentFiles> registration;

} // namespace das::tst_sentfiles

#include "tst_sentfiles.moc"
