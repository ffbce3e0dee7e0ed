#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/deploy/deploypage.h"
#include "setup/output/zipwriter.h"
#include "setup/rules/rules.h"
#include "support/bundlescriptfixture.h"
#include "support/clirun.h"
#include "support/planmistakes.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QScopeGuard>
#include <QTemporaryDir>

namespace das::tst_onegate {

namespace {

/// Spoils a plan, or its files. The pack is the folder "pack" in `folder`.
using FileMutation = std::function<void(ClusterPlan &plan, const QDir &folder)>;

struct FileMistake {
    QString ruleId;
    FileMutation change;
};

QString createFile(const QDir &folder, const QString &name, const QByteArray &bytes)
{
    test::BundleScriptFixture::createFile(folder.filePath(name), bytes);
    return folder.filePath(name);
}

QString createJar(const QDir &folder, const QString &name)
{
    const BundleFile manifest{.path = u"META-INF/MANIFEST.MF"_s,
                              .bytes = "Manifest-Version: 1.0\n"};
    return createFile(folder, name, createZipInMemory({manifest}).value());
}

QString createPack(const QDir &folder, const QString &name, const QString &product)
{
    test::StandInPack(product).writeTo(folder.filePath(name)).value();
    return folder.filePath(name);
}

/// Saves a plan in `folder` that differs from `plan` only in the addresses of its nodes.
void addOtherCluster(ClusterPlan plan, const QDir &folder)
{
    for (NodePlan &node : plan.nodes)
        node.ip.replace("192.0.2."_L1, "198.51.100."_L1);
    createFile(folder, u"other.dasplan"_s, planToJson(plan));
}

/// Returns a mistake for each error that only the files show, and for its milder forms.
QList<FileMistake> errorsInFiles()
{
    QList<FileMistake> rows;
    const auto add = [&rows](const QString &ruleId, const FileMutation &change) {
        rows.append({.ruleId = ruleId, .change = change});
    };
    add(u"mysql.url-options.ssl-mode"_s, [](ClusterPlan &plan, const QDir &folder) {
        createJar(folder, u"pack/repository/components/lib/mysql-connector-java-5.1.49.jar"_s);
        plan.connection().driverJar.clear();
        plan.connection().urlOptions = u"sslMode=REQUIRED"_s;
    });
    add(u"mysql.driver-jar.not-a-driver"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.connection().driverJar = createJar(folder, u"other.jar"_s);
    });
    add(u"sync.client-jars.no-bundle"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.deploymentSync.clientJars[0] = createJar(folder, u"svnkit-all-1.8.7.wso2v1.jar"_s);
    });
    add(u"jar.damaged"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.connection().driverJar = createJar(folder, u"mysql-connector-java-5.1.49.jar"_s);
        QFile::resize(plan.connection().driverJar, 100);
    });
    add(u"jar.damaged"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.deploymentSync.clientJars[0] =
            createFile(folder, u"svnkit-all-1.8.7.wso2v1.jar"_s, "<html>Not found</html>");
    });
    add(u"keystore.unusable"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.security.keystore =
            createFile(folder, u"cluster.jks"_s, test::sampleKeystore(u"trust.jks"_s));
    });
    add(u"pack.unusable"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.source = createFile(folder, u"pack.zip"_s, "no zip");
    });
    add(u"pack.product"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.source = createPack(folder, u"other"_s, u"wso2das-3.1.0"_s);
    });
    add(u"pack.incomplete"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        QFile::remove(folder.filePath(u"pack/repository/conf/registry.xml"_s));
    });
    add(u"pack.unreadable"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        createFile(folder, u"pack/repository/conf/registry.xml"_s, "<open>");
    });
    add(u"pack.line-ends"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        const QString launcher = u"pack/bin/wso2server.sh"_s;
        createFile(folder, launcher,
                   readFile(folder.filePath(launcher)).value().replace("\n", "\r\n"));
    });
    add(u"pack.vault"_s,
        [](ClusterPlan &plan, const QDir & /*folder*/) { plan.cluster.usesSecureVault = true; });
    add(u"pack.home.product"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.nodes[0].localFolder = createPack(folder, u"other"_s, u"wso2das-3.1.0"_s);
    });
    add(u"other-cluster.shared"_s, addOtherCluster);
    add(u"other-cluster.users"_s, addOtherCluster);
    add(u"other-cluster.shared-in-use"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.cluster.exists = true;
        addOtherCluster(plan, folder);
    });
    add(u"pack.analyzer-keys"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.product = u"wso2das-3.2.0"_s;
        plan.source = createPack(folder, u"other"_s, plan.product);
        for (const qsizetype index : {2, 3}) {
            const QString name = plan.nodes[index].id;
            plan.nodes[index].localFolder = createPack(folder, name, plan.product);
            createFile(folder, name + u"/repository/resources/security/wso2carbon.jks"_s,
                       test::sampleKeystore(index == 2 ? u"own.jks"_s : u"stock.jks"_s));
        }
    });
    return rows;
}

/// Gives the node at `index` a folder with the original files.
QDir createNodeFolder(ClusterPlan &plan, const QDir &folder, qsizetype index = 0)
{
    NodePlan &node = plan.nodes[index];
    node.localFolder = createPack(folder, node.id, plan.product);
    return node.localFolder;
}

void replaceInFile(const QDir &folder, const QString &name, const QByteArray &before,
                   const QByteArray &after)
{
    createFile(folder, name, readFile(folder.filePath(name)).value().replace(before, after));
}

/// Makes a node's folder look as if its server had run with these mounts of the registry.
void addRegistryMounts(const QDir &home, const QByteArray &mounts)
{
    createFile(home, u"repository/logs/wso2carbon.log"_s, {});
    replaceInFile(home, u"repository/conf/registry.xml"_s, "</wso2registry>",
                  mounts + "</wso2registry>");
}

QByteArray registryMount(const QByteArray &path)
{
    return QByteArray(
               R"(<mount path="PATH" overwrite="virtual"><instanceId>one</instanceId><targetPath>PATH</targetPath></mount>)")
        .replace("PATH", path);
}

void installKeystore(const QDir &home, const QString &sampleName)
{
    createFile(home, u"repository/resources/security/wso2carbon.jks"_s,
               test::sampleKeystore(sampleName));
}

/// Returns a mistake in the product pack for each warning and hint about it.
QList<FileMistake> lesserMistakesInPack()
{
    QList<FileMistake> rows;
    const auto add = [&rows](const QString &ruleId, const FileMutation &change) {
        rows.append(
            {.ruleId = ruleId, .change = [change](ClusterPlan &plan, const QDir & /*folder*/) {
                 change(plan, plan.source);
             }});
    };
    const auto addFile = [&add](const QString &ruleId, const QString &name,
                                const QByteArray &bytes) {
        add(ruleId, [name, bytes](ClusterPlan & /*plan*/, const QDir &pack) {
            createFile(pack, name, bytes);
        });
    };
    const auto addFileOfDas310 = [&add](const QString &ruleId, const QString &name,
                                        const QByteArray &bytes) {
        add(ruleId, [name, bytes](ClusterPlan &plan, const QDir &pack) {
            plan.product = u"wso2das-3.1.0"_s;
            plan.source = createPack(QFileInfo(pack.path()).dir(), u"other"_s, plan.product);
            createFile(plan.source, name, bytes);
        });
    };
    addFileOfDas310(u"pack.node-id"_s, u"repository/conf/analytics/my-node-id.dat"_s, "one");
    addFile(u"pack.pid"_s, u"wso2carbon.pid"_s, "0");
    addFileOfDas310(u"pack.hazelcast"_s, u"repository/conf/etc/hazelcast.xml"_s, "<hazelcast/>");
    add(u"pack.datasources"_s, [](ClusterPlan & /*plan*/, const QDir &pack) {
        const QDir folder(pack.filePath(u"repository/conf/datasources"_s));
        QFile::copy(folder.filePath(u"master-datasources.xml"_s),
                    folder.filePath(u"old-datasources.xml"_s));
    });
    addFile(u"pack.store-queries"_s, u"repository/conf/analytics/rdbms-config.xml"_s,
            R"(<rdbms-configuration><database name="mysql"/></rdbms-configuration>)");
    addFile(u"pack.configured"_s, u"das-setup/node.sh"_s, {});
    add(u"pack.purging"_s,
        [](ClusterPlan &plan, const QDir & /*pack*/) { plan.eventStore.eventRetentionDays = 0; });
    add(u"pack.membership"_s, [](ClusterPlan &plan, const QDir & /*pack*/) {
        plan.cluster.membership = Membership::KeepExisting;
    });
    add(u"pack.driver"_s,
        [](ClusterPlan &plan, const QDir & /*pack*/) { plan.connection().driverJar.clear(); });
    add(u"pack.svn-client"_s,
        [](ClusterPlan &plan, const QDir & /*pack*/) { plan.deploymentSync.clientJars.clear(); });
    add(u"pack.several-drivers"_s, [](ClusterPlan &plan, const QDir &pack) {
        plan.connection().driverJar.clear();
        createJar(pack, u"repository/components/lib/mysql-connector-java-5.1.38.jar"_s);
        createJar(pack, u"repository/components/lib/mysql-connector-java-5.1.49.jar"_s);
    });
    add(u"pack.key"_s,
        [](ClusterPlan &plan, const QDir & /*pack*/) { plan.security.keystore.clear(); });
    add(u"pack.key-subject"_s, [](ClusterPlan &plan, const QDir &pack) {
        plan.security.keystore.clear();
        installKeystore(pack, u"lookalike.jks"_s);
    });
    return rows;
}

/// Returns a mistake in the folder of the first node for each warning and hint about such a folder.
QList<FileMistake> lesserMistakesInNode()
{
    QList<FileMistake> rows;
    const auto add = [&rows](const QString &ruleId, const FileMutation &change) {
        rows.append({.ruleId = ruleId, .change = [change](ClusterPlan &plan, const QDir &folder) {
                         change(plan, createNodeFolder(plan, folder));
                     }});
    };
    const auto addKeystore = [&add](const QString &ruleId, const QString &sampleName) {
        add(ruleId, [sampleName](ClusterPlan &plan, const QDir &home) {
            plan.security.keystore.clear();
            installKeystore(home, sampleName);
        });
    };
    add(u"pack.key-password"_s, [](ClusterPlan &plan, const QDir &home) {
        plan.security.keystore.clear();
        replaceInFile(
            home, u"repository/conf/carbon.xml"_s, "</Server>",
            "<Security><KeyStore><Password>wso2carbon</Password></KeyStore></Security></Server>");
    });
    addKeystore(u"pack.keystore"_s, u"trust.jks"_s);
    addKeystore(u"pack.certificate"_s, u"expired.jks"_s);
    add(u"pack.home"_s, [](ClusterPlan & /*plan*/, const QDir &home) {
        QFile::remove(home.filePath(u"repository/conf/registry.xml"_s));
    });
    add(u"pack.unseen"_s, [](ClusterPlan &plan, const QDir & /*home*/) {
        plan.nodes[1].importedFrom = u"host:/opt/das"_s;
    });
    add(u"pack.quorum"_s, [](ClusterPlan &plan, const QDir &home) {
        plan.nodes.resize(2);
        replaceInFile(home, u"repository/conf/analytics/analytics-config.xml"_s,
                      "</analytics-dataservice-configuration>",
                      R"(<static-quorum enabled="true"/></analytics-dataservice-configuration>)");
    });
    add(u"pack.administrator"_s,
        [](ClusterPlan & /*plan*/, const QDir &home) { addRegistryMounts(home, {}); });
    add(u"pack.local-registry"_s,
        [](ClusterPlan & /*plan*/, const QDir &home) { addRegistryMounts(home, {}); });
    add(u"pack.mount"_s, [](ClusterPlan &plan, const QDir &home) {
        plan.databases.configRegistry.name = u"configdb"_s;
        addRegistryMounts(home,
                          registryMount("/_system/config") + registryMount("/_system/governance"));
    });
    add(u"pack.mount-target"_s, [](ClusterPlan &plan, const QDir &home) {
        plan.registry.configPath = u"/_system/other"_s;
        addRegistryMounts(home, registryMount("/_system/config"));
    });
    add(u"pack.pools"_s, [](ClusterPlan & /*plan*/, const QDir &home) {
        replaceInFile(home, u"repository/conf/datasources/analytics-datasources.xml"_s,
                      "jdbc:h2:", "jdbc:mysql://db/");
    });
    add(u"pack.mail"_s, [](ClusterPlan &plan, const QDir &home) {
        createNodeFolder(plan, QFileInfo(home.path()).dir(), 1);
        createFile(
            home, u"repository/conf/output-event-adapters.xml"_s,
            R"(<outputEventAdaptersConfig><adapterConfig type="email"><property key="mail.smtp.from">das@example.com</property></adapterConfig></outputEventAdaptersConfig>)");
    });
    return rows;
}

QList<FileMistake> fileMistakes()
{
    return errorsInFiles() + lesserMistakesInPack() + lesserMistakesInNode();
}

QStringList errorIds(const QList<Issue> &issues)
{
    QStringList ids;
    for (const Issue &issue : issues) {
        if (issue.severity == Severity::Error)
            ids.append(issue.id);
    }
    return ids;
}

QStringList errorIds(const test::CliRun &check)
{
    QStringList ids;
    for (const QJsonValue issue : QJsonDocument::fromJson(check.out).array()) {
        if (issue[u"severity"_s] == "error"_L1)
            ids.append(issue[u"rule"_s].toString());
    }
    return ids;
}

} // namespace

/// Tests that `check`, the window and the three commands that write agree about each mistake.
class TestOneGate : public QObject {
    Q_OBJECT

    /// Verifies that `command` names exactly those of the `errors` of check that block `use`.
    static void verifyRefusal(const QStringList &command, PlanUse use, const QStringList &errors)
    {
        const auto blocks = [use](const QString &id) {
            return findRule(id)->blockedUses.testFlag(use);
        };
        if (use == PlanUse::Hosts && std::ranges::none_of(errors, blocks))
            return; // The command would go on to contact the hosts.
        const test::CliRun run = test::runCliCommand(command);
        for (const QString &id : errors)
            QVERIFY2(run.err.contains('[' + id.toUtf8() + ']') == blocks(id), run.err.constData());
        const bool isRefused = run.err.contains("Correct these ");
        QVERIFY2(isRefused == std::ranges::any_of(errors, blocks), run.err.constData());
        QVERIFY(!isRefused || run.exitCode >= ExitUsage);
    }

    /// Verifies that each way to deploy in the window is blocked by its `errors`, and by no others.
    /// The window must also list a `mistake` in the files, unless a page has its own place for it.
    static void verifyWindow(const QString &planFile, const QStringList &errors,
                             const Rule &mistake)
    {
        test::WizardDriver driver;
        QVERIFY_OK(driver.session().open(planFile));
        driver.wizard().goToStep(u"review"_s);
        QTRY_COMPARE(errorIds(driver.session().issues().ofRules()), errors);
        if (mistake.flags.testFlag(IssueFlag::AboutFiles) &&
            !mistake.flags.testAnyFlags(IssueFlag::MissingJar | IssueFlag::FollowsFromChoice))
            QTRY_VERIFY(std::ranges::contains(driver.session().issues().ofRules(),
                                              QString::fromLatin1(mistake.id), &Issue::id));
        const QList<DeployTarget *> methods =
            driver.wizard().findChild<DeployPage *>()->deployMethods();
        QCOMPARE(methods.size(), 3);
        for (const DeployTarget *method : methods) {
            QCOMPARE(method->blockingError() != nullptr,
                     std::ranges::any_of(errors, [method](const QString &id) {
                         return findRule(id)->blockedUses.testFlag(method->methodDescription().use);
                     }));
        }
    }

private slots:
    void each_rule_about_files_has_a_mistake()
    {
        for (const QString &id : ruleIds()) {
            const Rule &rule = *findRule(id);
            if (rule.flags.testFlag(IssueFlag::AboutFiles))
                QVERIFY2(std::ranges::contains(fileMistakes(), id, &FileMistake::ruleId), rule.id);
        }
    }

    void all_ways_agree_data()
    {
        QTest::addColumn<QString>("ruleId");
        QTest::addColumn<FileMutation>("change");
        int number = 0;
        for (const test::Mistake &mistake : test::mistakes()) {
            const QString id = mistake.issueLine.section(u' ', 1, 1);
            if (id != "product.unsupported"_L1) // No command can even load such a plan.
                QTest::addRow("%d %s", ++number, qPrintable(id))
                    << id << FileMutation([mistake](ClusterPlan &plan, const QDir & /*folder*/) {
                           mistake.change(plan);
                       });
        }
        for (const FileMistake &mistake : fileMistakes())
            QTest::addRow("%d %s", ++number, qPrintable(mistake.ruleId))
                << mistake.ruleId << mistake.change;
    }
    void all_ways_agree()
    {
        QFETCH(const QString, ruleId);
        QFETCH(const FileMutation, change);
        const QTemporaryDir folder;
        ClusterPlan plan = test::planWithoutIssues();
        plan.source = folder.filePath(u"pack"_s);
        const QString product = plan.product;
        createPack(folder.path(), u"pack"_s, product);
        change(plan, folder.path());
        if (plan.product != product && !plan.source.isEmpty() && !plan.source.endsWith("other"_L1))
            plan.source = createPack(folder.path(), u"other"_s, plan.product);
        const QString file = createFile(folder.path(), u"plan.dasplan"_s, planToJson(plan));

        const test::CliRun check = test::runCliCommand({u"check"_s, file, u"--json"_s});
        QVERIFY2(check.out.contains('"' + ruleId.toUtf8() + '"') ||
                     !findRule(ruleId)->flags.testFlag(IssueFlag::AboutFiles),
                 check.out.constData());
        const QStringList errors = errorIds(check);
        QCOMPARE(errors.contains(ruleId), findRule(ruleId)->severity == Severity::Error);
        // No command has a password, so that one which passes the gate writes nothing either.
        verifyRefusal({u"bundle"_s, file, u"--out"_s, folder.filePath(u"zips"_s)}, PlanUse::Bundles,
                      errors);
        verifyRefusal({u"deploy"_s, file, u"--local"_s, u"--dry-run"_s}, PlanUse::Folders, errors);
        verifyRefusal({u"deploy"_s, file, u"--user"_s, u"admin"_s}, PlanUse::Hosts, errors);
        QVERIFY(!QFileInfo::exists(folder.filePath(u"zips"_s)));
        verifyWindow(file, errors, *findRule(ruleId));
    }

    /// No rule sees this mistake. Each way finds it when it computes the changes.
    void file_that_cannot_be_edited_stops_each_way()
    {
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.deploymentSync = {};
        plan.cluster.timeZone =
            u"UTC"_s; // This setting needs the java command of the start script.
        plan.source = createPack(folder.path(), u"pack"_s, plan.product);
        createFile(plan.source, u"bin/wso2server.sh"_s, "#!/bin/sh\nexit 0\n");
        for (NodePlan &node : plan.nodes)
            node.localFolder = folder.filePath(node.id);
        const QString file = createFile(folder.path(), u"plan.dasplan"_s, planToJson(plan));
        qputenv(kDatabasePasswordVariable, "password");
        const auto forgetPassword = qScopeGuard(clearPasswordVariables);
        for (const QStringList &command :
             {QStringList{u"check"_s, file},
              {u"bundle"_s, file, u"--out"_s, folder.filePath(u"zips"_s)},
              {u"deploy"_s, file, u"--local"_s, u"--yes"_s}}) {
            const test::CliRun run = test::runCliCommand(command);
            const QByteArray output = run.out + run.err;
            QVERIFY2(run.exitCode != ExitDone && output.contains("wso2server.sh"),
                     output.constData());
        }
        QCOMPARE(QDir(folder.path()).entryList(QDir::Dirs | QDir::NoDotAndDotDot),
                 QStringList{u"pack"_s});
        test::WizardDriver driver;
        QVERIFY_OK(driver.session().open(file));
        driver.session().passwords().set(kDatabasePasswordName, u"password"_s);
        driver.wizard().goToStep(u"review"_s);
        driver.waitForDetail(u"wso2server.sh"_s);
        QVERIFY(!driver.isNextEnabled());
    }
};

const test::Registration<TestOneGate, QApplication> registration;

} // namespace das::tst_onegate

#include "tst_onegate.moc"
