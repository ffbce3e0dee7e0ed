#include "setup/rules/initialplan.h"
#include "support/editedhomes.h"
#include "support/guideplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_sparksettings {

using test::InMemoryHomes;

namespace {

const QString kEiSparkFile = u"wso2/analytics/conf/analytics/spark/spark-defaults.conf"_s;
const QString kExecutorOptionsKey = u"spark.executor.extraJavaOptions"_s;
const QString kDispatcherThreadsKey = u"spark.rpc.netty.dispatcher.numThreads"_s;

ClusterPlan pairPlan(const QString &product)
{
    ClusterPlan plan = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, product);
    plan.source = u"pack.zip"_s;
    return plan;
}

/// Returns all values that the first node's spark-defaults.conf has for `key`.
QStringList sparkValues(const InMemoryHomes &homes, const QString &key)
{
    const QString file = homes.profile->configuration + u"/analytics/spark/spark-defaults.conf"_s;
    QStringList values;
    for (const QString &line : QString::fromLatin1(homes.bytes(0, file)).split(u'\n')) {
        if (line.startsWith(key))
            values.append(line.mid(key.size() + 1).trimmed());
    }
    return values;
}

} // namespace

/// Tests the settings that avoid faults of Spark (facts: spark, configuration folder) and
/// (facts: spark, dispatcher threads).
class TestSparkSettings : public QObject {
    Q_OBJECT

private slots:
    void only_versions_with_a_fault_get_its_setting_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles())
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }

    void only_versions_with_a_fault_get_its_setting()
    {
        QFETCH(QString, product);
        const QStringList withSpark14{u"wso2das-3.0.0"_s, u"wso2das-3.0.1"_s,
                                      u"wso2am-analytics-2.0.0"_s, u"wso2esb-analytics-5.0.0"_s};
        const QStringList withoutFolder{u"wso2ei-6.0.0"_s, u"wso2ei-6.1.0"_s, u"wso2ei-6.1.1"_s};
        const InMemoryHomes homes(pairPlan(product));
        QCOMPARE(sparkValues(homes, kDispatcherThreadsKey),
                 withSpark14.contains(product) ? QStringList() : QStringList{u"8"_s});
        QCOMPARE(sparkValues(homes, kExecutorOptionsKey),
                 withoutFolder.contains(product)
                     ? QStringList{u"-Dcarbon.config.dir.path=/home/das_symlink/conf"_s}
                     : QStringList());
    }

    void only_a_new_plan_sets_the_codec_that_needs_no_native_library()
    {
        const QString key = u"spark.io.compression.codec"_s;
        InMemoryHomes homes(pairPlan(u"wso2das-3.1.0"_s));
        QCOMPARE(sparkValues(homes, key), QStringList());
        homes.plan.spark.compressionCodec =
            createInitialPlan(Pattern::MinimumHa, homes.plan.product).spark.compressionCodec;
        homes.deploy();
        QCOMPARE(sparkValues(homes, key), QStringList{u"lzf"_s});
    }

    void executors_find_the_configuration_without_a_link()
    {
        InMemoryHomes homes(pairPlan(u"wso2ei-6.1.0"_s));
        homes.plan.spark.symbolicLink.clear();
        homes.plan.nodes[0].home = u"/opt/ei"_s;
        homes.deploy();
        QCOMPARE(sparkValues(homes, kExecutorOptionsKey),
                 QStringList{u"-Dcarbon.config.dir.path=/opt/ei/wso2/analytics/conf"_s});
        for (const QString &home : {QString(), u"/opt/my server"_s}) {
            homes.plan.nodes[0].home = home;
            homes.deploy();
            QCOMPARE(sparkValues(homes, kExecutorOptionsKey),
                     QStringList{u"-Dcarbon.config.dir.path=../../../conf"_s});
        }
    }

    void values_of_the_administrator_are_kept()
    {
        InMemoryHomes homes(pairPlan(u"wso2ei-6.1.0"_s));
        homes.edit(0, kEiSparkFile, u"-Dcarbon.config.dir.path=\\S+"_s, u"-verbose:gc"_s);
        homes.edit(0, kEiSparkFile, u"(?<=numThreads.)8"_s, u"16"_s);
        homes.deploy();
        QCOMPARE(sparkValues(homes, kExecutorOptionsKey),
                 QStringList{u"-verbose:gc -Dcarbon.config.dir.path=/home/das_symlink/conf"_s});
        QCOMPARE(sparkValues(homes, kDispatcherThreadsKey), QStringList{u"16"_s});
    }

    void configuration_folder_follows_the_link_in_a_plan_without_a_pack()
    {
        InMemoryHomes homes(pairPlan(u"wso2ei-6.1.0"_s));
        homes.plan.source.clear();
        homes.plan.spark.symbolicLink = u"/opt/link"_s;
        homes.deploy();
        QCOMPARE(sparkValues(homes, kExecutorOptionsKey),
                 QStringList{u"-Dcarbon.config.dir.path=/opt/link/conf"_s});
    }

    void imported_node_keeps_its_file_and_is_told_the_missing_lines()
    {
        InMemoryHomes homes(pairPlan(u"wso2ei-6.1.0"_s));
        homes.plan.source.clear();
        QCOMPARE(homes.changes(0)->notes, QStringList());
        homes.edit(0, kEiSparkFile, kExecutorOptionsKey + u".*"_s, {});
        homes.edit(0, kEiSparkFile, kDispatcherThreadsKey + u".*"_s, {});
        const Result<ChangeSet> changes = homes.changes(0);
        QVERIFY_OK(changes);
        QCOMPARE(changes->files.size(), 0);
        QCOMPARE(changes->notes.size(), 2);
        QVERIFY(changes->notes[0].endsWith(kDispatcherThreadsKey + u" 8"_s));
        QVERIFY(changes->notes[1].endsWith(kExecutorOptionsKey +
                                           u" -Dcarbon.config.dir.path=/home/das_symlink/conf"_s));
    }
};

const test::Registration<TestSparkSettings> registration;

} // namespace das::tst_sparksettings

#include "tst_sparksettings.moc"
