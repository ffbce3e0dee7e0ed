#include "base/plan/planjson.h"
#include "base/plan/zookeeper.h"
#include "base/support/fileio.h"
#include "setup/input/hadoopsettings.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/sitefiles.h"
#include "support/testmain.h"

#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_hadoopfiles {

namespace {

const QString kWholeCluster =
    u"zk1.example.com:2182,zk2.example.com:2182,zk3.example.com:2182/hbase-unsecure hdfs://analytics nn1.example.com:8020 nn2.example.com:8020"_s;

QString describe(const EventStorePlan &store)
{
    return (QStringList{zooKeeperConnectString(store) + store.znodeParent, store.hbaseMaster,
                        store.hdfs} +
            store.nameNodes)
        .join(u' ')
        .simplified();
}

Result<HadoopSettings> settingsIn(const QString &text, const EventStorePlan &store = {})
{
    return HadoopConfiguration::fromText(text).and_then(
        [&store](const HadoopConfiguration &configuration) {
            return readHadoopSettings(configuration, store);
        });
}

/// Returns the settings in `text` followed by their warnings, or the error.
QString describeText(const QString &text)
{
    const Result<HadoopSettings> settings = settingsIn(text);
    return settings ? describe(settings->store) + settings->warnings.join(u' ')
                    : settings.error().message;
}

} // namespace

/// Tests how Hadoop's site files are read, and `das-setup sample --hadoop`.
class TestHadoopFiles : public QObject {
    Q_OBJECT

    void save(const QString &name, const QString &text) const
    {
        QVERIFY(QDir(m_folder.path()).mkpath(name.section(u'/', 0, -2)));
        QVERIFY_OK(writeFile(m_folder.filePath(name), text.toUtf8(), kPublicFileMode));
    }
    test::CliRun sample(const QStringList &names) const
    {
        QStringList arguments{u"sample"_s, u"--hadoop"_s};
        for (const QString &name : names)
            arguments.append(m_folder.filePath(name));
        return test::runCliCommand(arguments);
    }

    QTemporaryDir m_folder;

private slots:
    void initTestCase()
    {
        save(u"conf/hbase-site.xml"_s, test::kHBaseSite);
        save(u"conf/core-site.xml"_s, test::kCoreSite);
        save(u"conf/hdfs-site.xml"_s, test::kHdfsSite);
        save(u"conf/log4j.properties"_s, u"a=b"_s);
        save(u"other/core-site.xml"_s, test::siteFile({u"fs.defaultFS=hdfs://other:8020"_s}));
        save(u"cut/hbase-site.xml"_s, test::kHBaseSite.chopped(40));
        QProcess shell;
        shell.setWorkingDirectory(m_folder.path());
        shell.start(
            u"sh"_s,
            {u"-ec"_s,
             u"zip -qr conf.zip conf; tar czf conf.tar.gz conf; head -c 500 conf.zip >cut.zip"_s});
        QVERIFY(shell.waitForFinished() && shell.exitCode() == 0);
    }

    void sample_has_the_cluster_of_the_files_data()
    {
        QTest::addColumn<QStringList>("paths");
        QTest::newRow("files") << QStringList{u"conf/hbase-site.xml"_s, u"conf/hdfs-site.xml"_s,
                                              u"conf/core-site.xml"_s};
        for (const char *name : {"conf", "conf.zip", "conf.tar.gz"})
            QTest::newRow(name) << QStringList{QString::fromLatin1(name)};
    }

    void sample_has_the_cluster_of_the_files()
    {
        QFETCH(const QStringList, paths);
        const test::CliRun run = sample(paths);
        QCOMPARE(run.err, QByteArray());
        const Result<ClusterPlan> plan = planFromJson(run.out, {});
        QVERIFY_OK(plan);
        QCOMPARE(describe(plan->eventStore), kWholeCluster);
        QVERIFY(plan->hosts.isEmpty());
    }

    void unusable_file_is_named_data()
    {
        QTest::addColumn<QStringList>("paths");
        QTest::addColumn<QByteArray>("message");
        QTest::newRow("two clusters")
            << QStringList{u"conf"_s, u"other"_s} << "different fs.defaultFS"_ba;
        QTest::newRow("cut file") << QStringList{u"cut"_s} << "not well-formed"_ba;
        QTest::newRow("cut zip") << QStringList{u"cut.zip"_s} << "cut.zip"_ba;
        QTest::newRow("other file")
            << QStringList{u"conf/log4j.properties"_s} << "not a site file"_ba;
    }

    void unusable_file_is_named()
    {
        QFETCH(const QStringList, paths);
        QFETCH(const QByteArray, message);
        const test::CliRun run = sample(paths);
        QVERIFY(run.exitCode != 0 && run.out.isEmpty());
        QVERIFY2(run.err.simplified().contains(message), run.err.constData());
    }

    void rules_of_hadoop_apply_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("result");
        const auto add = [](const char *name, const QString &properties, const QString &result) {
            QTest::newRow(name) << test::siteFile(properties.split(u' ')) << result;
        };
        add("defaults", u"hbase.zookeeper.quorum=a"_s, u"a:2181/hbase"_s);
        add("no quorum", u"hbase.tmp.dir=/tmp"_s, u"The quorum of these files is localhost"_s);
        add("empty value", u"hbase.zookeeper.quorum=a hbase.zookeeper.quorum="_s,
            u"a:2181/hbase"_s);
        add("last value", u"hbase.zookeeper.quorum=a hbase.zookeeper.quorum=b"_s,
            u"b:2181/hbase"_s);
        add("old name", u"fs.defaultFS=hdfs://a:1 fs.default.name=b:9000"_s, u"hdfs://b:9000"_s);
        add("variables", u"hbase.zookeeper.quorum=${a} a=${b}1 b=zk"_s, u"zk1:2181/hbase"_s);
        add("unknown variable", u"hbase.zookeeper.quorum=${env.ZK}"_s, u"uses ${env.ZK}"_s);
        add("circle", u"hbase.zookeeper.quorum=${a} a=${a}"_s, u"refers to itself"_s);
        add("only HBase's folder", u"hbase.zookeeper.quorum=a hbase.rootdir=hdfs://nn:9000/hbase"_s,
            u"/hbase hdfs://nn:9000"_s);
        add("old master", u"hbase.zookeeper.quorum=a hbase.master=hdfs://m:60000"_s,
            u"/hbase m:16000"_s);
        add("invalid port",
            u"hbase.zookeeper.quorum=a hbase.master.hostname=m hbase.master.port=x"_s,
            u"of hbase.master.port"_s);
        add("Kerberos", u"fs.defaultFS=hdfs://a:1 hadoop.security.authentication=Kerberos"_s,
            u"ask for Kerberos"_s);
        add("nameservice alone", u"fs.defaultFS=hdfs://analytics"_s, u"add hdfs-site.xml"_s);
        add("other file system", u"fs.defaultFS=s3a://bucket"_s, u"neither"_s);
        QTest::newRow("final value")
            << u"<property><name>fs.defaultFS</name><value>hdfs://a:1</value><final>true</final></property>"_s +
                   test::kCoreSite
            << u"hdfs://a:1"_s;
        QTest::newRow("comment")
            << test::kCoreSite +
                   u"<!-- <property><name>fs.defaultFS</name><value>x:1</value></property> -->"_s
            << u"hdfs://analytics"_s;
    }

    void rules_of_hadoop_apply()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, result);
        QVERIFY2(describeText(text).contains(result), qPrintable(describeText(text)));
    }

    void single_property_leaves_the_other_settings()
    {
        const EventStorePlan store = settingsIn(test::kHBaseSite).value_or(HadoopSettings()).store;
        const Result<HadoopSettings> settings = settingsIn(
            u"<property><name>hbase.zookeeper.quorum</name><value>a</value></property>"_s, store);
        QVERIFY_OK(settings);
        QCOMPARE(describe(settings->store), u"a:2182/hbase-unsecure"_s);
    }

    void files_give_one_result_in_any_order_and_form()
    {
        QRandomGenerator random(4);
        QStringList files{test::kHBaseSite, test::kCoreSite, test::kHdfsSite};
        const QStringList paddings{u" "_s, u"\r\n\t"_s, u"\u00a0"_s, u"<!-- a note -->"_s};
        for (int i = 0; i < 50; ++i) {
            std::ranges::shuffle(files, random);
            EventStorePlan store;
            QString mail = u"Hello <das@example.com>, R&D has sent:\n"_s;
            for (QString file : std::as_const(files)) {
                file.replace("</value>"_L1, paddings[random.bounded(4)] + "</value>"_L1);
                mail += file + u"and also\n"_s;
                store = settingsIn(file, store).value_or(HadoopSettings()).store;
            }
            QCOMPARE(describe(store), kWholeCluster);
            QCOMPARE(describeText(mail), kWholeCluster);
        }
    }
};

const test::Registration<TestHadoopFiles> registration;

} // namespace das::tst_hadoopfiles

#include "tst_hadoopfiles.moc"
