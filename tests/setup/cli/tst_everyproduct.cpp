#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_everyproduct {

using test::CliRun;
using test::runCliCommand;
using test::StandInPack;

/// Tests every product in each of its deployment patterns, from the sample plan to configured
/// installation folders.
class TestEveryProduct : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void check_diff_and_bundle_commands_succeed_on_the_sample_plan_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Pattern>("pattern");
        // tst_goldens computes every product. These two differ in the layout of their folders.
        for (const ProductProfile &profile :
             test::testedProducts({u"wso2das-3.1.0"_s, u"wso2ei-6.1.1"_s}))
            for (const Pattern pattern :
                 test::isExhaustiveRun() ? profile.patterns : profile.patterns.first(1))
                QTest::addRow("%s, %s", qPrintable(profile.id), qPrintable(patternName(pattern)))
                    << profile.id << pattern;
    }

    void check_diff_and_bundle_commands_succeed_on_the_sample_plan()
    {
        QFETCH(QString, product);
        QFETCH(Pattern, pattern);
        const QTemporaryDir folder;
        const auto path = [&folder](const QString &name) { return folder.filePath(name); };
        const CliRun sample = runCliCommand(
            {u"sample"_s, u"--pattern"_s, patternName(pattern), u"--product"_s, product});
        QVERIFY2(sample.exitCode == ExitDone, sample.err.constData());
        Result<ClusterPlan> plan = planFromJson(sample.out, u"sample"_s);
        QVERIFY_OK(plan);

        const StandInPack pack(product);
        plan->source = path(u"pack"_s);
        QVERIFY_OK(pack.writeTo(plan->source));
        for (NodePlan &node : plan->nodes) {
            node.localFolder = path(u"homes/"_s + node.id);
            QVERIFY_OK(pack.writeTo(node.localFolder));
        }
        const QString file = path(u"cluster.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(*plan), kPublicFileMode));

        const CliRun check = runCliCommand({u"check"_s, file});
        QVERIFY2(check.exitCode == ExitDone, check.out.constData());
        const CliRun diffBefore = runCliCommand({u"diff"_s, file});
        QCOMPARE(diffBefore.exitCode, int(ExitIssuesFound));
        for (const NodePlan &node : plan->nodes)
            QVERIFY(diffBefore.out.contains("+++ b/" + node.id.toUtf8() + '/'));
        const CliRun bundle = runCliCommand({u"bundle"_s, file, u"--out"_s, path(u"out"_s)});
        QVERIFY2(bundle.exitCode == ExitDone, bundle.err.constData());
        for (const NodePlan &node : plan->nodes) {
            const QStringList arguments{u"-q"_s, u"-o"_s, path(u"out/"_s + node.id + u".zip"_s),
                                        u"-d"_s, node.localFolder};
            QCOMPARE(QProcess::execute(u"unzip"_s, arguments), 0);
        }
        const CliRun diffAfter = runCliCommand({u"diff"_s, file});
        QCOMPARE(diffAfter.out, QByteArray());
        QCOMPARE(diffAfter.exitCode, int(ExitDone));
    }

    void sample_plan_defaults_to_the_products_first_deployment_pattern()
    {
        const CliRun run = runCliCommand({u"sample"_s, u"--product"_s, u"wso2ei-6.1.1"_s});
        QCOMPARE(run.exitCode, int(ExitDone));
        QCOMPARE(planFromJson(run.out, {}).value().pattern, Pattern::MinimumHa);
    }

    void error_for_an_unsupported_pattern_lists_the_supported_patterns()
    {
        const CliRun run = runCliCommand({u"sample"_s, u"--product"_s, u"wso2ei-6.1.1"_s,
                                          u"--pattern"_s, u"fully-distributed"_s});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.contains("does not support fully-distributed; use minimum-ha, custom"),
                 run.err.constData());
    }

    void unsupported_pack_is_refused_with_the_reason_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<QByteArray>("reason");
        QTest::newRow("EI 6.4.0") << QByteArray("WSO2 Enterprise Integrator v6.4.0")
                                  << QByteArray("based on Stream Processor");
        QTest::newRow("Stream Processor")
            << QByteArray("WSO2 Stream Processor v4.4.0") << QByteArray("the successor of");
        QTest::newRow("unknown version") << QByteArray("WSO2 Data Analytics Server v9.9.9")
                                         << QByteArray("v9.9.9 is not supported");
        QTest::newRow("AM Analytics 2.6.0") << QByteArray("WSO2 API Manager Analytics v2.6.0")
                                            << QByteArray("based on Stream Processor");
        QTest::newRow("Enterprise Integrator without analytics")
            << QByteArray("WSO2 Enterprise Integrator v6.1.1")
            << QByteArray("contains only the integrator");
    }

    void unsupported_pack_is_refused_with_the_reason()
    {
        QFETCH(QByteArray, version);
        QFETCH(QByteArray, reason);
        const QTemporaryDir folder;
        QVERIFY(QDir().mkpath(folder.filePath(u"pack/bin"_s)));
        QVERIFY_OK(
            writeFile(folder.filePath(u"pack/bin/version.txt"_s), version + '\n', kPublicFileMode));
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2ei-6.1.1"_s);
        plan.source = folder.filePath(u"pack"_s);
        const QString file = folder.filePath(u"cluster.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        for (const QStringList &commandLine :
             {QStringList{u"diff"_s, file},
              QStringList{u"bundle"_s, file, u"--out"_s, folder.filePath(u"out"_s)}}) {
            const CliRun run = runCliCommand(commandLine);
            QCOMPARE(run.exitCode, int(ExitUsage));
            QVERIFY2(run.err.contains(reason), run.err.constData());
            QVERIFY2(run.err.contains("WSO2 EI Analytics 6.3.0"), run.err.constData());
        }
        QVERIFY(!QDir(folder.filePath(u"out"_s)).exists());
    }
};

const test::Registration<TestEveryProduct> registration;

} // namespace das::tst_everyproduct

#include "tst_everyproduct.moc"
