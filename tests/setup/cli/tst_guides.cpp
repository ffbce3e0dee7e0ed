#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace das::tst_guides {

/// Completes both of WSO2's clustering guides, from `sample` to configured installation folders.
/// The test's program is linked without operate/, so it proves that setup/ is complete.
class TestGuides : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }

    void run(const QString &command, const QStringList &options = {}, int exitCode = ExitDone) const
    {
        const test::CliRun result =
            test::runCliCommand(QStringList{command, path(u"cluster.dasplan"_s)} + options);
        QVERIFY2(result.exitCode == exitCode, (result.out + result.err).constData());
    }

    /// Saves the sample plan of `pattern`, and unpacks the product for each of its nodes.
    void createPlan(const QString &pattern)
    {
        const test::CliRun sample = test::runCliCommand({u"sample"_s, u"--pattern"_s, pattern});
        m_plan = planFromJson(sample.out, {}).value();
        const test::StandInPack pack(m_plan.product);
        m_plan.source = path(u"pack"_s);
        m_plan.spark.symbolicLink = path(u"link"_s);
        QVERIFY_OK(pack.writeTo(m_plan.source));
        for (NodePlan &node : m_plan.nodes) {
            node.home = path(node.id);
            QVERIFY_OK(pack.writeTo(node.home));
        }
        QVERIFY_OK(writeFile(path(u"cluster.dasplan"_s), planToJson(m_plan), kPublicFileMode));
    }

    void installBundles() const
    {
        DAS_RUN_STEP(run(u"bundle"_s, {u"--out"_s, path(u"zips"_s)}));
        const QString script = u"cd \"$0\" && unzip -q $1.zip -d $1 && "
                               "sh $1/das-setup/node.sh install >/dev/null"_s;
        for (const NodePlan &node : m_plan.nodes)
            QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, script, path(u"zips"_s), node.id}), 0);
    }

    /// Reads the files of `node` without DAS Setup's parsers.
    void verifyNodeIsMember(const NodePlan &node) const
    {
        const QString file = node.home + u"/repository/conf/axis2/axis2.xml"_s;
        const auto value = [&file](const QString &place) {
            return test::settingValuesInFile(file, readFile(file).value(),
                                             u"/axisconfig/clustering/"_s + place)
                .value()
                .value(0);
        };
        QCOMPARE(value(u"@enable"_s), u"true"_s);
        QCOMPARE(value(u"parameter[@name='domain']"_s), m_plan.cluster.domain);
        QCOMPARE(value(u"parameter[@name='localMemberHost']"_s), node.ip);
    }

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, "db-secret");
        qputenv(kSvnPasswordVariable, "svn-secret");
        m_folder = std::make_unique<QTemporaryDir>();
    }

    void program_has_no_command_of_operate()
    {
        QVERIFY(test::runCliCommand({u"status"_s}).err.startsWith("unknown command"));
        QVERIFY(!test::runCliCommand({u"deploy"_s, u"--help"_s}).out.contains("\n  --user"));
    }

    void guide_is_completed_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<int>("nodeCount");
        QTest::addColumn<bool>("usesZips");
        QTest::newRow("fully distributed, zips") << u"fully-distributed"_s << 7 << true;
        QTest::newRow("fully distributed, folders") << u"fully-distributed"_s << 7 << false;
        QTest::newRow("minimum HA, zips") << u"minimum-ha"_s << 2 << true;
        QTest::newRow("minimum HA, folders") << u"minimum-ha"_s << 2 << false;
    }

    void guide_is_completed()
    {
        QFETCH(const QString, pattern);
        QFETCH(const bool, usesZips);
        DAS_RUN_STEP(createPlan(pattern));
        QTEST(int(m_plan.nodes.size()), "nodeCount");
        DAS_RUN_STEP(run(u"check"_s));
        DAS_RUN_STEP(run(u"diagram"_s, {u"--out"_s, path(u"cluster.svg"_s)}));
        DAS_RUN_STEP(run(u"databases"_s));
        DAS_RUN_STEP(run(u"diff"_s, {}, ExitIssuesFound));
        DAS_RUN_STEP(usesZips ? installBundles() : run(u"deploy"_s, {u"--local"_s}));
        DAS_RUN_STEP(run(u"diff"_s));
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            DAS_RUN_STEP(verifyNodeIsMember(node));
    }
};

const test::Registration<TestGuides> registration;

} // namespace das::tst_guides

#include "tst_guides.moc"
