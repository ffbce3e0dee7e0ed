#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_importcommand {

using test::CliRun;
using test::runCliCommand;
using test::StandInPack;

namespace {

/// Returns `plan` without the values that an import cannot read from installation folders (see
/// model/operate/import/importhomes.h). In a custom deployment pattern, only the receiver and
/// analyzer roles are kept, because the other roles cannot be inferred from the node names.
ClusterPlan withoutUnimportableValues(ClusterPlan plan)
{
    plan = test::asImported(plan);
    if (plan.pattern == Pattern::Custom) {
        for (NodePlan &node : plan.nodes)
            node.roles &= Role::Receiver | Role::Analyzer;
    }
    return plan;
}

QStringList homePaths(const ClusterPlan &plan)
{
    QStringList homes;
    for (const NodePlan &node : plan.nodes)
        homes.append(node.home);
    return homes;
}

} // namespace

class TestImportCommand : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void folders_that_were_just_written_give_their_stored_plan_data()
    {
        QTest::addColumn<QString>("home");
        QTest::newRow("folder on the host") << u"/opt/das"_s;
        QTest::newRow("no folder on the host") << QString();
    }

    void folders_that_were_just_written_give_their_stored_plan()
    {
        QFETCH(QString, home);
        test::LocalPair pair;
        pair.plan.spark.symbolicLink.clear();
        pair.plan.cluster.javaHome = u"/opt/java"_s; // Only the stored plan has this value.
        for (NodePlan &node : pair.plan.nodes)
            node.localFolder = std::exchange(node.home, home);
        QCOMPARE(pair.deploy().exitCode, int(ExitDone));
        const CliRun run = pair.import();
        QVERIFY2(run.exitCode == ExitDone && !run.err.contains("import.stored-plan"),
                 run.err.constData());
        QCOMPARE(pair.plan.cluster.javaHome, u"/opt/java"_s);
        QCOMPARE(pair.plan.nodes[1].home, home);
        QCOMPARE(pair.run(u"diff"_s).exitCode, int(ExitDone));
    }

    void jump_host_that_only_the_nodes_name_is_not_used()
    {
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
        plan.ssh.jumpHost = u"gateway"_s;
        const QString imported = folder.filePath(u"imported.dasplan"_s);
        QStringList arguments{u"import"_s, u"--out"_s, imported};
        for (NodePlan &node : plan.nodes) {
            node.home = folder.filePath(node.id);
            QVERIFY_OK(StandInPack(plan.product).writeTo(node.home));
            arguments.append(node.home);
        }
        const QString file = folder.filePath(u"cluster.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        const CliRun deployRun = runCliCommand({u"deploy"_s, u"--local"_s, file});
        QVERIFY2(deployRun.exitCode == ExitDone, deployRun.err.constData());
        const CliRun importRun = runCliCommand(arguments);
        QVERIFY2((importRun.out + importRun.err).contains("through the jump host gateway"),
                 (importRun.out + importRun.err).constData());
        QVERIFY(!readFile(imported).value().contains("gateway"));
    }

    void import_reproduces_the_applied_plan_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Pattern>("pattern");
        QTest::addColumn<EventStoreKind>("store");
        QTest::addColumn<QString>("stock");
        const QStringList realPackNames = test::unpackedPackNames();
        // tst_importhomes imports every product. These two differ in the layout of their folders.
        for (const ProductProfile &profile :
             test::testedProducts({kSamplePackProductId, u"wso2ei-6.1.1"_s})) {
            for (const Pattern pattern :
                 test::isExhaustiveRun() ? profile.patterns : profile.patterns.first(1)) {
                const QString name = profile.id + u", "_s + patternName(pattern);
                const ClusterPlan plan = samplePlan(pattern, profile.id);
                QTest::newRow(qPrintable(name))
                    << profile.id << pattern << plan.eventStore.kind << QString();
                if (test::isExhaustiveRun() && plan.eventStore.kind == EventStoreKind::HBase)
                    QTest::newRow(qPrintable(name + u", MySQL"_s))
                        << profile.id << pattern << EventStoreKind::Database << QString();
                if (realPackNames.contains(profile.id))
                    QTest::newRow(qPrintable(name + u", real product pack"_s))
                        << profile.id << pattern << plan.eventStore.kind
                        << QString(test::unpackedPacksFolder() + u'/' + profile.id);
            }
        }
    }

    void import_reproduces_the_applied_plan()
    {
        QFETCH(QString, product);
        QFETCH(Pattern, pattern);
        QFETCH(EventStoreKind, store);
        QFETCH(QString, stock);
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(pattern, product);
        if (store != plan.eventStore.kind) {
            plan.eventStore = {};
            plan.eventStore.kind = store;
            plan.databases.eventStore = {.connection = plan.connection().name,
                                         .name = u"analytics_event_store"_s};
            plan.connection().urlOptions = u"useSSL=false&autoReconnect=true"_s;
            plan.hosts.clear();
        }
        const StandInPack pack(product);
        for (NodePlan &node : plan.nodes) {
            node.home = folder.filePath(u"homes/"_s + node.id);
            if (stock.isEmpty()) {
                QVERIFY_OK(pack.writeTo(node.home));
                continue;
            }
            QVERIFY(QDir().mkpath(folder.filePath(u"homes"_s)));
            QCOMPARE(QProcess::execute(u"cp"_s, {u"-r"_s, stock, node.home}), 0);
        }
        const QString file = folder.filePath(u"cluster.dasplan"_s);
        QVERIFY_OK(writeFile(file, planToJson(plan), kPublicFileMode));
        const CliRun deployRun = runCliCommand({u"deploy"_s, u"--local"_s, file});
        QVERIFY2(deployRun.exitCode == ExitDone, deployRun.err.constData());

        const QString importedPlanFile = folder.filePath(u"imported.dasplan"_s);
        const CliRun run = runCliCommand(QStringList{u"import"_s} + homePaths(plan) +
                                         QStringList{u"--out"_s, importedPlanFile});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QVERIFY(run.out.isEmpty());
        const Result<QByteArray> bytes = readFile(importedPlanFile);
        QVERIFY_OK(bytes);
        const Result<ClusterPlan> imported = planFromJson(*bytes, importedPlanFile);
        QVERIFY_OK(imported);
        QCOMPARE(planToJson(withoutUnimportableValues(*imported)),
                 planToJson(withoutUnimportableValues(plan)));
        for (const QByteArray &password : {"db-secret"_ba, "svn-secret"_ba}) {
            QVERIFY(!bytes->contains(password));
            QVERIFY(!run.err.contains(password));
        }

        const CliRun diff = runCliCommand({u"diff"_s, importedPlanFile});
        QCOMPARE(diff.out, QByteArray());
        QVERIFY2(diff.exitCode == ExitDone, diff.err.constData());
    }

    void plan_goes_to_standard_output_by_default()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(StandInPack(u"wso2das-3.0.0"_s).writeTo(folder.filePath(u"one"_s)));
        const CliRun run = runCliCommand({u"import"_s, folder.filePath(u"one"_s)});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        const Result<ClusterPlan> plan = planFromJson(run.out, u"output"_s);
        QVERIFY_OK(plan);
        QCOMPARE(plan->nodes.size(), qsizetype(1));
        QVERIFY2(run.err.startsWith("error        nodes/0: one is an original WSO2 DAS 3.0.0 "
                                    "[import.home.stock]\n             " +
                                    folder.filePath(u"one"_s).toUtf8()),
                 run.err.constData());
    }

    void parent_folder_imports_the_installation_folders_in_it()
    {
        const QTemporaryDir folder;
        for (const QString &name : {u"one"_s, u"two"_s})
            QVERIFY_OK(StandInPack(u"wso2das-3.0.0"_s).writeTo(folder.filePath(name)));
        QVERIFY(QFile::link(u"one"_s, folder.filePath(u"spark-link"_s)));
        const CliRun run = runCliCommand({u"import"_s, folder.path()});
        QVERIFY2(run.err.contains("imported nodes: 2,"), run.err.constData());
    }

    void json_option_prints_an_array_of_issues()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(StandInPack(u"wso2das-3.0.0"_s).writeTo(folder.filePath(u"one"_s)));
        const CliRun run = runCliCommand({u"import"_s, folder.filePath(u"one"_s), u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitIssuesFound));
        const QJsonArray array = QJsonDocument::fromJson(run.out).array();
        QVERIFY(!array.isEmpty());
        const QJsonObject firstIssue = array.first().toObject();
        QCOMPARE(firstIssue.keys(),
                 (QStringList{u"detail"_s, u"file"_s, u"fix"_s, u"line"_s, u"message"_s, u"rule"_s,
                              u"severity"_s, u"where"_s}));
        QCOMPARE(firstIssue.value(u"severity"_s).toString(), u"error"_s);
        QVERIFY(run.err.isEmpty());
    }

    void folders_without_a_version_file_need_the_product_option()
    {
        const QTemporaryDir folder;
        const QString home = folder.filePath(u"home"_s);
        QVERIFY_OK(StandInPack(u"wso2ei-6.1.1"_s).writeTo(home));
        QVERIFY_OK(writeFile(home + u"/bin/version.txt"_s, "${product.name} v${product.version}\n",
                             kPublicFileMode));
        QVERIFY_OK(writeFile(home + u"/bin/wso2carbon-version.txt"_s,
                             "WSO2 Carbon Framework v4.4.16\n", kPublicFileMode));
        const CliRun runWithoutProduct = runCliCommand({u"import"_s, home});
        QCOMPARE(runWithoutProduct.exitCode, int(ExitUsage));
        QVERIFY2(runWithoutProduct.err.contains("--product wso2ei-6.1.0 | wso2ei-6.1.1"),
                 runWithoutProduct.err.constData());
        const CliRun runWithProduct =
            runCliCommand({u"import"_s, home, u"--product"_s, u"wso2ei-6.1.0"_s});
        QVERIFY2(runWithProduct.out.contains("\"product\": \"wso2ei-6.1.0\""),
                 runWithProduct.err.constData());
        const CliRun runWithWrongProduct =
            runCliCommand({u"import"_s, home, u"--product"_s, u"wso2das-3.1.0"_s});
        QCOMPARE(runWithWrongProduct.exitCode, int(ExitUsage));
    }

    void unusable_folders_are_refused_with_the_reason_data()
    {
        QTest::addColumn<QStringList>("homes");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("reason");
        QTest::newRow("missing folder")
            << QStringList{u"nothing"_s} << int(ExitUsage) << QByteArray("is not a folder");
        QTest::newRow("folder without a product")
            << QStringList{u"empty"_s} << int(ExitUsage) << QByteArray("version.txt");
        QTest::newRow("unsupported product")
            << QStringList{u"other"_s} << int(ExitUsage) << QByteArray("is not supported");
        QTest::newRow("two products") << QStringList{u"das"_s, u"ei"_s} << int(ExitUsage)
                                      << QByteArray("A cluster has one product");
        QTest::newRow("same folder given twice") << QStringList{u"das"_s, u"das/../das"_s}
                                                 << int(ExitUsage) << QByteArray("is a duplicate");
        QTest::newRow("malformed carbon.xml")
            << QStringList{u"broken"_s} << int(ExitFailure) << QByteArray("carbon.xml:2:");
    }

    void unusable_folders_are_refused_with_the_reason()
    {
        QFETCH(QStringList, homes);
        QFETCH(int, exitCode);
        QFETCH(QByteArray, reason);
        const QTemporaryDir folder;
        const auto path = [&folder](const QString &name) { return folder.filePath(name); };
        QVERIFY(QDir().mkpath(path(u"empty"_s)));
        QVERIFY(QDir().mkpath(path(u"other/bin"_s)));
        QVERIFY_OK(writeFile(path(u"other/bin/version.txt"_s),
                             "WSO2 Data Analytics Server v9.9.9\n", kPublicFileMode));
        QVERIFY_OK(StandInPack(u"wso2das-3.0.0"_s).writeTo(path(u"das"_s)));
        QVERIFY_OK(StandInPack(u"wso2ei-6.1.1"_s).writeTo(path(u"ei"_s)));
        QVERIFY_OK(StandInPack(u"wso2das-3.0.0"_s).writeTo(path(u"broken"_s)));
        QVERIFY_OK(writeFile(path(u"broken/repository/conf/carbon.xml"_s), "<Server>\n</Sever>\n",
                             kPublicFileMode));
        QStringList arguments{u"import"_s};
        for (const QString &home : homes)
            arguments.append(path(home));
        const CliRun run = runCliCommand(arguments);
        QCOMPARE(run.exitCode, exitCode);
        QVERIFY2(run.err.contains(reason), run.err.constData());
        QVERIFY(run.out.isEmpty());
    }
};

const test::Registration<TestImportCommand> registration;

} // namespace das::tst_importcommand

#include "tst_importcommand.moc"
