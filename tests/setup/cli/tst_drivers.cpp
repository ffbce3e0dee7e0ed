#include "base/pack/drivers.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "cli/frame/commandcontext.h"
#include "setup/change/knownfiles.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/databases/nodedrivers.h"
#include "support/bundlescriptfixture.h"
#include "support/clirun.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_drivers {

using test::CliRun;

namespace {

const QString kOldDriver = u"mysql-connector-java-5.1.38-bin.jar"_s;
const QString kNewDriver = u"mysql-connector-java-5.1.49.jar"_s;

void verify(const CliRun &run, int exitCode = ExitDone, const QString &text = {})
{
    const QByteArray output = (run.out + run.err).simplified();
    QVERIFY2(run.exitCode == exitCode && output.contains(text.toUtf8()), output.constData());
}

} // namespace

/// Tests that a node has one JDBC driver for each type of database. tst_deploycommand does so over
/// SSH.
class TestDrivers : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    const ProductProfile &profile() const { return *profileById(m_plan.product); }
    void createFile(const QString &name, const QByteArray &bytes) const
    {
        test::BundleScriptFixture::createFile(path(name), bytes);
    }

    void createPair(const QString &product = u"wso2das-3.1.0"_s)
    {
        m_plan = samplePlan(Pattern::MinimumHa, product);
        m_plan.source = path(u"pack"_s);
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.deploymentSync = {};
        for (const QString &folder : {u"pack"_s, u"node1"_s, u"node2"_s})
            QVERIFY(test::StandInPack(product).writeTo(path(folder)));
        for (NodePlan &node : m_plan.nodes)
            node.home = path(node.id);
    }
    void choose(const QString &name, const QString &folder = u"chosen"_s)
    {
        createFile(folder + u'/' + name, test::standInJar(name.toUtf8()));
        m_plan.connection().driverJar = path(folder + u'/' + name);
    }
    void addJar(const QString &folder, const QString &name) const
    {
        createFile(folder + u'/' + profile().driverFolder + u'/' + name,
                   test::standInJar(name.toUtf8()));
    }
    /// Writes the OSGi bundles of node1's jars, as a starting server does.
    void startServer(const QByteArray &content = "first start") const
    {
        for (const QString &name :
             QDir(path(u"node1/"_s + profile().driverFolder)).entryList({u"*.jar"_s}))
            createFile(u"node1/%1/%2_1.0.0.jar"_s.arg(profile().osgiBundleFolder,
                                                      name.chopped(4).replace(u'-', u'_')),
                       content);
    }
    QStringList jarsOf(const QString &node = u"node1"_s) const
    {
        QStringList names;
        for (const QString &jar : jarPathsIn(*folderAsPack(path(node)), profile()))
            names.append(jar.section(u'/', -1));
        return names;
    }

    CliRun run(const QString &commandLine) const
    {
        createFile(u"plan.dasplan"_s, planToJson(m_plan));
        QStringList arguments = commandLine.split(u' ', Qt::SkipEmptyParts);
        arguments.insert(1, path(u"plan.dasplan"_s));
        return test::runCliCommand(arguments);
    }
    CliRun runShell(const QString &script) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder->path());
        shell.start(u"sh"_s, {u"-ec"_s, script});
        shell.waitForFinished(-1);
        return {shell.exitCode(), shell.readAllStandardOutput(), shell.readAllStandardError()};
    }
    /// Deploys to node1. The sender of a zip sees only the product pack.
    CliRun deploy(bool usesZip, const QString &options = {}) const
    {
        if (!usesZip)
            return run(u"deploy --local --yes --node node1 "_s + options);
        verify(run(u"bundle --out "_s + path(u"zips"_s)));
        return runShell(u"rm -rf bundle; unzip -q zips/node1.zip -d bundle\n"
                        "sh bundle/das-setup/node.sh install "_s +
                        options);
    }
    CliRun undo() const
    {
        return runShell(
            u"cd node1/das-setup; sh node.sh undo $(sed -n 's/^bundle //p' node.txt) --accept removal"_s);
    }

    static void addWays()
    {
        QTest::addColumn<bool>("usesZip");
        QTest::newRow("folder") << false;
        QTest::newRow("zip") << true;
    }

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "secret");
        m_folder = std::make_unique<QTemporaryDir>();
    }

    void chosen_driver_replaces_the_old_one_until_it_is_undone_data() { addWays(); }
    void chosen_driver_replaces_the_old_one_until_it_is_undone()
    {
        QFETCH(const bool, usesZip);
        createPair();
        addJar(u"node1"_s, kOldDriver);
        addJar(u"node1"_s, u"ojdbc8.jar"_s);
        verify(deploy(usesZip));
        startServer();
        const QStringList before = jarsOf();

        choose(kNewDriver);
        const CliRun replacement = deploy(usesZip);
        verify(replacement, ExitDone, u"lib/"_s + kOldDriver);
        verify(replacement, ExitDone, u"dropins/mysql_connector_java_5.1.38_bin_1.0.0.jar"_s);
        QCOMPARE(jarsOf(), (QStringList{kNewDriver, u"ojdbc8.jar"_s, u"ojdbc8_1.0.0.jar"_s}));
        startServer();
        verify(usesZip ? runShell(u"sh bundle/das-setup/node.sh install"_s) : deploy(false));
        QCOMPARE(QDir(path(u"node1/das-setup-backup"_s)).entryList({u"1*"_s}).size(), 2);

        verify(undo());
        QCOMPARE(jarsOf(), before);
        QCOMPARE(readFile(path(u"node1/repository/components/lib/"_s + kOldDriver)).value(),
                 test::standInJar(kOldDriver.toUtf8()));
    }

    void newer_driver_replaces_the_one_of_an_earlier_deployment_data() { addWays(); }
    void newer_driver_replaces_the_one_of_an_earlier_deployment()
    {
        QFETCH(const bool, usesZip);
        createPair();
        for (const QString &name : {kOldDriver, kNewDriver}) {
            choose(name);
            verify(deploy(usesZip));
            QCOMPARE(jarsOf(), QStringList(name));
            startServer();
        }
        verify(undo());
        QCOMPARE(jarsOf(), (QStringList{kOldDriver, generatedBundleName(kOldDriver)}));
        verify(undo());
        QCOMPARE(jarsOf(), QStringList());
    }

    void only_a_downgrade_needs_a_confirmation_data()
    {
        QTest::addColumn<QString>("older");
        QTest::addColumn<QString>("newer");
        const auto addRow = [](const char *older, const char *newer) {
            QTest::newRow(newer) << QString::fromLatin1(older) << QString::fromLatin1(newer);
        };
        addRow("mysql-connector-java-5.1.49.jar", "mysql-connector-j-8.0.33.jar");
        addRow("mariadb-java-client-2.7.9.jar", "mariadb-java-client-2.7.12.jar");
        addRow("postgresql-9.4-1201.jdbc41.jar", "postgresql-42.2.29.jar");
        addRow("ojdbc7.jar", "ojdbc8-19.3.0.0.jar");
        addRow("sqljdbc42.jar", "mssql-jdbc-12.10.1.jre8.jar");
    }
    void only_a_downgrade_needs_a_confirmation()
    {
        QFETCH(const QString, older);
        QFETCH(const QString, newer);
        createPair();
        if (older.startsWith("mariadb"_L1))
            m_plan.connection().driverClass = u"org.mariadb.jdbc.Driver"_s;
        addJar(u"node1"_s, older);
        for (const bool usesZip : {true, false}) {
            startServer();
            choose(newer);
            verify(deploy(usesZip));
            QCOMPARE(jarsOf(), QStringList(newer));
            startServer();
            choose(older);
            verify(deploy(usesZip), ExitUsage, u"--accept older-driver"_s);
            QVERIFY(jarsOf().contains(newer));
            verify(deploy(usesZip, u"--accept older-driver"_s));
            QCOMPARE(jarsOf(), QStringList(older));
        }
    }

    void driver_without_a_version_in_its_name_may_be_newer_data() { addWays(); }
    void driver_without_a_version_in_its_name_may_be_newer()
    {
        QFETCH(const bool, usesZip);
        createPair();
        addJar(u"node1"_s, u"ojdbc8.jar"_s);
        choose(u"ojdbc8-12.2.0.1.jar"_s);
        verify(deploy(usesZip), ExitUsage, u"--accept older-driver"_s);
    }

    void another_driver_needs_a_confirmation_on_a_node_that_has_run_data() { addWays(); }
    void another_driver_needs_a_confirmation_on_a_node_that_has_run()
    {
        QFETCH(const bool, usesZip);
        createPair();
        addJar(u"node1"_s, kOldDriver);
        verify(deploy(usesZip));
        startServer();
        createFile(u"node1/repository/logs/wso2carbon.log"_s, "started");
        choose(kNewDriver);
        if (usesZip)
            verify(deploy(true), ExitUsage,
                   u"JDBC driver: %1 -> %2 "_s.arg(kOldDriver, kNewDriver));
        else
            verify(run(u"deploy --local --node node1"_s), ExitUsage, u"--yes"_s);
        QVERIFY(jarsOf().contains(kOldDriver));
        verify(deploy(usesZip, usesZip ? u"--accept driver-change"_s : QString()));
        QCOMPARE(jarsOf(), QStringList(kNewDriver));

        verify(undo(), ExitUsage, u"JDBC driver: %1 -> %2 "_s.arg(kNewDriver, kOldDriver));
        verify(run(u"undo --local"_s), ExitUsage, u"--yes"_s);
        verify(run(u"undo --local --yes"_s));
        QVERIFY(jarsOf().contains(kOldDriver) && !jarsOf().contains(kNewDriver));
    }

    void chosen_svn_libraries_replace_the_other_versions_data() { addWays(); }
    void chosen_svn_libraries_replace_the_other_versions()
    {
        QFETCH(const bool, usesZip);
        qputenv(kSvnPasswordVariable, "secret");
        createPair();
        m_plan.deploymentSync =
            samplePlan(Pattern::FullyDistributed, m_plan.product).deploymentSync;
        m_plan.deploymentSync.autoCommitNodeId = u"node1"_s;
        const auto useJars = [this](const QStringList &names, const QString &folder) {
            m_plan.deploymentSync.clientJars.clear();
            for (const QString &name : names) {
                createFile(folder + u'/' + name, test::standInJar(name.toUtf8()));
                m_plan.deploymentSync.clientJars.append(path(folder + u'/' + name));
            }
        };
        const QStringList older{u"trilead-ssh2-1.0.0-build215.jar"_s,
                                u"svnkit-all-1.8.7.wso2v1.jar"_s};
        const QStringList newer{u"trilead-ssh2-1.0.0-build222.jar"_s,
                                u"svnkit-all-1.8.13.wso2v1.jar"_s};
        useJars(older, u"chosen"_s);
        verify(deploy(usesZip));
        startServer();
        const QStringList before = jarsOf();

        useJars(newer, u"das-setup/jars"_s); // Downloaded jars replace nothing.
        verify(deploy(usesZip));
        QCOMPARE(jarsOf(), before);
        useJars(newer, u"chosen"_s);
        verify(deploy(usesZip), ExitDone, older.first());
        QCOMPARE(jarsOf(), newer);
        useJars(older, u"chosen"_s);
        verify(deploy(usesZip), ExitUsage, u"--accept older-driver"_s);
        verify(undo());
        QCOMPARE(jarsOf(), before);
    }

    void driver_class_must_be_in_the_jar_of_the_folders()
    {
        createPair();
        m_plan.connection().driverClass = u"com.mysql.cj.jdbc.Driver"_s;
        addJar(u"node1"_s, kNewDriver);
        verify(run(u"check"_s), ExitIssuesFound, kNewDriver + u" does not contain the class"_s);
    }

    void rewritten_bundle_is_no_edit()
    {
        createPair();
        addJar(u"node1"_s, kOldDriver);
        for (const QString &name : {kNewDriver, kOldDriver}) {
            startServer();
            choose(name);
            verify(deploy(false, u"--accept older-driver"_s));
        }
        startServer("later start");
        QVERIFY(!deploy(false).err.contains("Edited on"));
        verify(undo());
        verify(undo());
        QCOMPARE(jarsOf(), (QStringList{kOldDriver, generatedBundleName(kOldDriver)}));
    }

    void driver_of_enterprise_integrator_needs_a_confirmation_data() { addWays(); }
    void driver_of_enterprise_integrator_needs_a_confirmation()
    {
        QFETCH(const bool, usesZip);
        createPair(u"wso2ei-6.1.1"_s);
        addJar(u"node1"_s, kOldDriver);
        startServer();
        const QStringList before = jarsOf();
        choose(kNewDriver);
        verify(deploy(usesZip), ExitUsage, u"--accept shared-driver"_s);
        verify(deploy(usesZip, u"--accept shared-driver"_s));
        QCOMPARE(jarsOf(), QStringList(kNewDriver));
        startServer();
        verify(undo());
        QCOMPARE(jarsOf(), before);
    }

    void downloaded_driver_is_only_for_a_node_without_one_data() { addWays(); }
    void downloaded_driver_is_only_for_a_node_without_one()
    {
        QFETCH(const bool, usesZip);
        createPair();
        addJar(u"node1"_s, kOldDriver);
        choose(kNewDriver, u"das-setup/jars"_s);
        verify(deploy(usesZip));
        QCOMPARE(jarsOf(), QStringList(kOldDriver));
        verify(runShell(u"rm node1/repository/components/lib/*.jar"_s));
        verify(deploy(usesZip));
        QCOMPARE(jarsOf(), QStringList(kNewDriver));
    }

    void only_the_node_without_a_driver_is_told_to_download_one()
    {
        createPair();
        addJar(u"node1"_s, kOldDriver);
        const CliRun deployment = run(u"deploy --local --yes"_s);
        const QString driver = kConnectorJ8Jar.name;
        verify(deployment, ExitDone, u"will lack "_s + driver);
        verify(deployment, ExitDone, u"2 nodes configured, but the database driver is missing"_s);
        QVERIFY(!readFile(path(u"node1/START-HERE.txt"_s))->contains(driver.toUtf8()));
        QVERIFY(readFile(path(u"node2/START-HERE.txt"_s))->contains(driver.toUtf8()));
    }

    void peer_counts_without_being_named()
    {
        createPair();
        addJar(u"node1"_s, kOldDriver);
        verify(deploy(false));
        verify(runShell(u"rm -r node2"_s));
        const auto outputs = [this] {
            QByteArray text;
            for (const QString &command : {u"check"_s, u"deploy --local --dry-run"_s}) {
                const CliRun result = run(command);
                text += result.out + result.err;
            }
            return text;
        };
        const QByteArray unnamed = outputs();
        m_plan.nodes[1].templateNodeId = u"node1"_s;
        QCOMPARE(unnamed, outputs());
        m_plan.nodes[1].templateNodeId.clear();
        const CliRun deployment = run(u"deploy --local --yes"_s);
        QVERIFY2(!deployment.err.contains("will lack"), deployment.err.constData());
        QCOMPARE(jarsOf(u"node2"_s), QStringList(kOldDriver));
    }

    void driver_of_a_peer_is_not_copied_beside_another()
    {
        createPair();
        addJar(u"node1"_s, kOldDriver);
        verify(deploy(false));
        addJar(u"node2"_s, kNewDriver);
        verify(run(u"deploy --local --yes"_s), ExitDone, u"jars of node1"_s);
        QCOMPARE(jarsOf(u"node2"_s), QStringList(kNewDriver));
    }

    void test_judges_each_driver_that_a_node_will_load()
    {
        createPair();
        const auto judge = [&] {
            QStringList judged;
            const PackInspectionResults packs =
                inspectKnownFiles({m_plan, {}, m_plan.source, &profile()});
            const ProbeInput input = withNodeDrivers({m_plan, &profile(), {}}, packs);
            testNodeDrivers(splitInputByServer(input).constFirst(),
                            [&judged](const ProbeInput &server) {
                                const QString jar = server.plan.connection().driverJar;
                                judged += identifyJar(jar).version.toString();
                                return DriverTest();
                            });
            return judged;
        };
        addJar(u"node1"_s, kOldDriver);
        startServer();
        QCOMPARE(judge(), (QStringList{QString(), u"5.1.38"_s}));
        addJar(u"node2"_s, kNewDriver);
        verify(runShell(u"rm node1/repository/components/lib/*.jar"_s));
        QCOMPARE(judge(), (QStringList{u"5.1.38"_s, u"5.1.49"_s}));
        choose(u"mysql-connector-j-8.0.33.jar"_s);
        QCOMPARE(judge(), QStringList(u"8.0.33"_s));
    }
};

const test::Registration<TestDrivers> registration;

} // namespace das::tst_drivers

#include "tst_drivers.moc"
