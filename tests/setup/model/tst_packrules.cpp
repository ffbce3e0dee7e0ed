#include "base/pack/packinspection.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/rules/safevalues.h"
#include "setup/rules/validate.h"
#include "support/fakepack.h"
#include "support/guideplan.h"
#include "support/rulerows.h"
#include "support/samplekeystores.h"
#include "support/testmain.h"

#include <QSet>
#include <QTest>

#include <functional>

using namespace Qt::StringLiterals;

namespace das::tst_packrules {

using test::FakePack;
using test::kConfigurationFolder;
using test::kProductId;

using InputMutation = std::function<void(ClusterPlan &, PackInspectionResults &)>;

namespace {

/// Returns the inspection result of a product pack for which validation reports no issue.
PackInspectionResult inspectionWithoutIssues()
{
    PackInspectionResult inspection;
    inspection.productId = kProductId;
    inspection.driverPaths = QStringList{u"lib/mysql-connector-java-5.1.49-bin.jar"_s};
    inspection.installedJarNames = QStringList{kSvnKitBundleJar.name, kTrileadSshJar.name};
    inspection.keystore.inspection.certificate =
        ServerCertificate{QDateTime::currentDateTimeUtc().addYears(1)};
    return inspection;
}

ClusterPlan planWithCustomPattern()
{
    ClusterPlan plan = test::samplePlanWithWso2GuideHomes(Pattern::Custom, kProductId);
    plan.connection().urlOptions.clear(); // The pack has Connector/J 5.1.
    return findMissingSafeValues(plan, {}).safePlan;
}

/// Returns a line such as "warning pack.node-id source" for each issue.
QStringList issueLines(const QList<Issue> &issues)
{
    QStringList lines;
    for (const Issue &issue : issues)
        lines.append(severityName(issue.severity) + u' ' + issue.id + u' ' + issue.where);
    return lines;
}

QList<Issue> validateWithPacks(const ClusterPlan &plan, const PackInspectionResults &packs)
{
    QList<Issue> issues = validate(plan, profileById(plan.product), packs);
    // Ignore the hint that the nodes have different installation paths, which is always true in
    // these tests.
    issues.removeIf([](const Issue &issue) { return issue.id == u"spark.home.different"_s; });
    return issues;
}

} // namespace

/// Tests the rules that turn the inspection results of product packs and installation folders into
/// issues.
class TestPackRules : public QObject {
    Q_OBJECT

private slots:
    void each_trace_of_earlier_use_gives_an_issue_data();
    void each_trace_of_earlier_use_gives_an_issue();
    void expired_certificate_is_renewed_with_the_same_key();
    void every_pack_rule_has_a_test_row();
    void jars_in_the_pack_remove_the_missing_jar_hints();
};

namespace {

struct Trace {
    const char *name;
    QStringList
        issueLines; ///< The severity, the ID and the key of each issue that must be reported.
    QString text;
    InputMutation spoil;
};

QList<Trace> tracesOfEarlierUse()
{
    QList<Trace> rows;
    const auto addRow = [&rows](const char *name, const QStringList &lines, const QString &text,
                                const InputMutation &spoil) {
        rows.append({name, lines, text, spoil});
    };
    const auto addInspectionForNode = [](ClusterPlan &plan, PackInspectionResults &packs,
                                         qsizetype node) -> PackInspectionResult & {
        PackInspectionResult home = inspectionWithoutIssues();
        home.wasDeployed = true;
        return *packs.homes.insert(plan.nodes[node].home, home);
    };

    addRow("no issues", {}, {},
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0);
           });
    addRow(
        "no pack", {u"error pack.unusable source"_s}, u"cannot be used"_s,
        [](ClusterPlan &, PackInspectionResults &packs) { packs.source->problem = u"no zip"_s; });
    addRow("another version", {u"error pack.product source"_s},
           u"WSO2 DAS 3.0.1, but the plan is for WSO2 DAS 3.1.0"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->productId = u"wso2das-3.0.1"_s;
           });
    addRow("file missing", {u"error pack.incomplete source"_s},
           u"repository/conf/a.xml is missing"_s, [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->missingFiles = {kConfigurationFolder + u"a.xml"_s};
           });
    addRow("installation folder without a product", {u"warning pack.home nodes/1/home"_s},
           u"intake2"_s, [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1).problem = u"empty"_s;
           });
    addRow("home of another version", {u"warning pack.home nodes/1/home"_s}, u"WSO2 DAS 3.1.0"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1).productId = u"wso2das-3.0.1"_s;
           });
    addRow("chosen folder of another version", {u"error pack.home.product nodes/1/localFolder"_s},
           u"WSO2 DAS 3.1.0"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1).productId = u"wso2das-3.0.1"_s;
               plan.nodes[1].localFolder = plan.nodes[1].home;
           });
    addRow("home incomplete", {u"warning pack.home nodes/1/home"_s}, u"intake2"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1).missingFiles = {u"a"_s};
           });
    addRow("imported nodes that were not read", {u"hint pack.unseen nodes"_s}, u"intake1"_s,
           [](ClusterPlan &plan, PackInspectionResults &) {
               for (NodePlan &node : plan.nodes)
                   node.importedFrom = node.ip + u':' + node.home;
           });
    addRow("node id in the pack", {u"warning pack.node-id source"_s}, u"my-node-id.dat"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->nodeId = {u"my-node-id.dat"_s, "1"};
           });
    addRow("node ids of two homes", {u"warning pack.node-id nodes/3/home"_s},
           u"intake2 and evaluation2 have the same node ID"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0).nodeId = {u"id"_s, "1"};
               addInspectionForNode(plan, packs, 1).nodeId = {u"id"_s, "2"};
               addInspectionForNode(plan, packs, 3).nodeId = {u"id"_s, "2"};
           });
    addRow("pid in the pack", {u"warning pack.pid source"_s}, u"wso2carbon.pid"_s,
           [](ClusterPlan &, PackInspectionResults &packs) { packs.source->processId = 7; });
    addRow("server runs in a home", {u"warning pack.pid nodes/2/home"_s},
           u"The installation folder of evaluation1 has a running server: process 7"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1).processId =
                   6; // A stale PID file causes no issue.
               PackInspectionResult &running = addInspectionForNode(plan, packs, 2);
               running.processId = 7;
               running.isRunning = true;
           });
    addRow("pool without a test", {u"warning pack.pools nodes/0/home"_s}, u"may not recover"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               PackInspectionResult &home = addInspectionForNode(plan, packs, 0);
               home.missingStorePoolSettings.insert(u"testOnBorrow"_s, u"true"_s);
           });
    addRow("nothing is purged", {u"hint pack.purging eventStore/keepDays"_s},
           u"grows without limit"_s,
           [](ClusterPlan &, PackInspectionResults &packs) { packs.source->isPurgingOff = true; });
    addRow("mail server of one receiver", {u"warning pack.mail nodes/1/home"_s},
           u"intake1 and intake2"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0).mailSenderAndHost =
                   u"das@a.example, smtp.a.example"_s;
               addInspectionForNode(plan, packs, 1);
               // This node is not a receiver, so its mail settings must be ignored.
               addInspectionForNode(plan, packs, 2);
           });
    addRow("default password in configured folders", {u"hint pack.administrator nodes/0/home"_s},
           u"admin, on intake1, evaluation1"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 1);
               for (const int index : {0, 2}) {
                   PackInspectionResult &configuredNodeInspection =
                       addInspectionForNode(plan, packs, index);
                   configuredNodeInspection.hasDefaultAdminPassword = true;
                   configuredNodeInspection.editedFiles =
                       QStringList{u"repository/conf/user-mgt.xml"_s};
               }
           });
    addRow("default password on a used server", {u"hint pack.administrator nodes/0/home"_s},
           u"admin, on intake1"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->hasDefaultAdminPassword = true;
               PackInspectionResult &usedServer = addInspectionForNode(plan, packs, 0);
               usedServer.hasDefaultAdminPassword = usedServer.hasRun = true;
               usedServer.mountsConfigRegistry = true;
           });
    addRow("default password in a new plan",
           {u"warning security.admin-password security/ownAdminLogin"_s},
           u"default administrator"_s, [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->hasDefaultAdminPassword = true;
           });
    addRow("default keystore",
           {u"warning pack.key nodes/1/home"_s, u"hint pack.key-password nodes/2/home"_s},
           u"intake2"_s, [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               const QDateTime futureExpiry = QDateTime::currentDateTimeUtc().addYears(1);
               addInspectionForNode(plan, packs, 0).keystore.inspection.certificate = {futureExpiry,
                                                                                       false};
               PackInspectionResult &defaultKeystore = addInspectionForNode(plan, packs, 1);
               defaultKeystore.keystore.inspection.certificate = {futureExpiry, true};
               // This node has both the default key and the default keystore password. Only the
               // default key must be reported for it.
               defaultKeystore.hasDefaultKeystorePassword = true;
               addInspectionForNode(plan, packs, 2).hasDefaultKeystorePassword = true;
           });
    addRow("keystore with a defect", {u"warning pack.keystore nodes/0/home"_s}, u"truststore"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0).keystore.isCertificateMissingFromTruststore =
                   true;
           });
    addRow("configured node without the planned vault", {u"error pack.vault cluster/secureVault"_s},
           u"intake2"_s, [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               plan.cluster.usesSecureVault = true;
               addInspectionForNode(plan, packs, 0).hasSecureVault = true;
               addInspectionForNode(plan, packs, 1).editedFiles.append(u"carbon.xml"_s);
           });
    addRow(
        "expiring certificates",
        {u"warning pack.certificate nodes/1/home"_s, u"warning pack.certificate nodes/2/home"_s},
        u"(on intake2)"_s, [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
            const QDateTime now = QDateTime::currentDateTimeUtc();
            addInspectionForNode(plan, packs, 0).keystore.inspection.certificate = {
                now.addDays(100), false};
            addInspectionForNode(plan, packs, 1).keystore.inspection.certificate = {now.addDays(-1),
                                                                                    false};
            addInspectionForNode(plan, packs, 2).keystore.inspection.certificate = {now.addDays(80),
                                                                                    false};
        });
    addRow("older store queries", {u"warning pack.store-queries source"_s}, u"recordMergeQuery"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               const FakePack pack({{kConfigurationFolder + u"analytics/rdbms-config.xml"_s,
                                     "<rdbms-configuration><database "
                                     "name='h2'><recordMergeQuery/></database><database "
                                     "name='mysql'/></rdbms-configuration>"}});
               packs.source->databaseTypesLackingInsertQuery =
                   pack.inspect(kProductId).databaseTypesLackingInsertQuery;
               QCOMPARE(packs.source->databaseTypesLackingInsertQuery, {u"mysql"_s});
           });
    addRow("existing membership scheme is not in the pack", {u"warning pack.membership source"_s},
           u"membership"_s, [](ClusterPlan &plan, PackInspectionResults &) {
               plan.cluster.membership = Membership::KeepExisting;
           });
    addRow("member that only serves the quorum", {u"hint pack.quorum cluster/domain"_s},
           u"quorum"_s, [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               plan = test::samplePlanWithWso2GuideHomes(Pattern::MinimumHa, plan.product);
               addInspectionForNode(plan, packs, 0).isQuorumEnabled = true;
           });
    addRow("a config registry for nodes that have run",
           {u"warning pack.mount databases/configRegistry/name"_s}, u"old database"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               plan.databases.configRegistry.name = u"configdb"_s;
               PackInspectionResult &inspection = addInspectionForNode(plan, packs, 0);
               inspection.usesOneRemoteInstanceForBothRegistries = true;
               inspection.mountsConfigRegistry = true;
               inspection.hasRun = true;
           });
    addRow("another path for a virtual mount of a server that has run",
           {u"warning pack.mount-target registry/configPath"_s}, u"/_system/old"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               plan.registry.configPath = u"/_system/new"_s;
               PackInspectionResult &inspection = addInspectionForNode(plan, packs, 0);
               inspection.mountsConfigRegistry = true;
               inspection.virtualConfigMountTarget = u"/_system/old"_s;
               inspection.hasRun = true;
           });
    addRow("a server that has run on its local registry",
           {u"warning pack.local-registry nodes/0/home"_s}, u"dashboards"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0).hasRun = true;
           });
    addRow("hazelcast.xml",
           {u"warning pack.hazelcast source"_s, u"warning pack.hazelcast nodes/0/home"_s},
           u"hazelcast.xml"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->hazelcastConfigPath = u"repository/conf/etc/hazelcast.xml"_s;
               addInspectionForNode(plan, packs, 0).hazelcastConfigPath =
                   packs.source->hazelcastConfigPath;
           });
    addRow("unknown key with WSO2's subject", {u"warning pack.key-subject source"_s},
           u"may be one that WSO2 has published"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->keystore.inspection.certificate =
                   serverCertificate(test::sampleKeystore(u"lookalike.jks"_s), kDefaultKeyAlias);
           });
    const auto analyzersWithOwnKeys = [addInspectionForNode](const QString &product) {
        return [=](ClusterPlan &plan, PackInspectionResults &packs) {
            plan.product = packs.source->productId = product;
            plan.eventStore.hdfs.clear();
            plan.eventStore.dfsDataDir.clear();
            for (const int index : {2, 3}) {
                PackInspectionResult &home = addInspectionForNode(plan, packs, index);
                home.productId = product;
                home.keystore.inspection.certificate->publicKey = QByteArray::number(index);
            }
        };
    };
    addRow("analyzers with two keys", {u"error pack.analyzer-keys security/keystore"_s},
           u"evaluation1"_s, analyzersWithOwnKeys(u"wso2das-3.2.0"_s));
    addRow("analyzers with two keys, in a version that allows it", {}, {},
           analyzersWithOwnKeys(u"wso2das-3.1.0"_s));
    addRow("PKCS12 keystore, which is not the default", {}, {},
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->keystore.inspection = {.isPkcs12 = true};
           });
    addRow("launcher from Windows", {u"error pack.line-ends source"_s}, u"bin/wso2server.sh"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->scriptsWithWindowsLineEnds = QStringList{u"bin/wso2server.sh"_s};
           });
    addRow("broken file", {u"error pack.unreadable source"_s}, u"cannot be read"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->unreadableFiles = {{u"is cut off"_s, u"registry.xml"_s}};
           });
    addRow("copies of data sources",
           {u"warning pack.datasources source"_s, u"warning pack.datasources source"_s,
            u"warning pack.datasources nodes/0/home"_s},
           u"the server also loads a-datasources.xml, which defines A, B again"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->invalidDatasourceFiles = {{u"a-datasources.xml"_s, {u"A"_s, u"B"_s}},
                                                       {u"b-datasources.xml"_s, {}}};
               addInspectionForNode(plan, packs, 0).invalidDatasourceFiles =
                   packs.source->invalidDatasourceFiles.first(1);
           });
    addRow("configured pack", {u"warning pack.configured source"_s}, u"a, b, c and 2 more"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->editedFiles = {u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s};
               // Edited files are reported for the product pack, but not for a node's installation
               // folder, where they are normal.
               addInspectionForNode(plan, packs, 0).editedFiles = {u"a"_s};
           });
    addRow("a new node beside nodes that were set up by hand",
           {u"warning node.like.missing nodes/3/like"_s},
           u"is a new node, it would start from the original files"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               for (const int index : {0, 1, 2}) {
                   PackInspectionResult &home = addInspectionForNode(plan, packs, index);
                   home.editedFiles = {u"a"_s};
                   home.wasDeployed = false;
               }
           });
    addRow("pack with a bundle", {u"warning pack.configured source"_s}, u"das-setup"_s,
           [](ClusterPlan &, PackInspectionResults &packs) { packs.source->wasDeployed = true; });
    addRow("pack that is the written folder of a node", {}, {},
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               for (int i = 0; i < plan.nodes.size(); ++i)
                   addInspectionForNode(plan, packs, i).wasDeployed = true;
               plan.source = plan.nodes[0].home;
               packs.source->wasDeployed = true;
           });
    addRow("no driver", {u"warning pack.driver connections/main/driverJar"_s}, u"no MySQL driver"_s,
           [](ClusterPlan &, PackInspectionResults &packs) { packs.source->driverPaths.clear(); });
    addRow("bundle of a deleted driver", {u"warning pack.several-drivers source"_s},
           u"mysql_connector_java_5.1.38_1.0.0.jar"_s,
           [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->driverPaths.append(u"dropins/mysql_connector_java_5.1.38_1.0.0.jar"_s);
           });
    addRow("driver in the plan", {}, {}, [](ClusterPlan &plan, PackInspectionResults &packs) {
        packs.source->driverPaths.clear();
        plan.connection().driverJar = u"/srv/mysql-connector-java-5.1.49-bin.jar"_s;
    });
    addRow("the driver of another server", {u"warning pack.driver connections/second/driverJar"_s},
           u"no PostgreSQL driver"_s, [](ClusterPlan &plan, PackInspectionResults &) {
               plan.connections.append(plan.connection());
               plan.connections.last().name = plan.databases.metrics.connection = u"second"_s;
               changeDatabaseType(plan.connections.last(),
                                  *databaseTypeOfUrl(u"jdbc:postgresql:"_s));
           });
    addRow("no driver in a home", {u"warning pack.driver nodes/3/home"_s}, u"evaluation2"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 3).driverPaths.clear();
           });
    addRow("driver missing on several nodes is reported once",
           {u"warning pack.driver connections/main/driverJar"_s},
           u"The installation folders of intake1, evaluation2 have no MySQL driver"_s,
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               addInspectionForNode(plan, packs, 0).driverPaths.clear();
               addInspectionForNode(plan, packs, 3).driverPaths.clear();
           });
    addRow("all homes have the driver that the pack lacks", {}, {},
           [addInspectionForNode](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->driverPaths.clear();
               for (qsizetype i = 0; i < plan.nodes.size(); ++i)
                   addInspectionForNode(plan, packs, i);
           });
    addRow("no SVNKit", {u"warning pack.svn-client deploymentSync/clientJars"_s},
           u"needs SVN client libraries"_s, [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->installedJarNames.removeFirst();
           });
    addRow("no Trilead", {u"warning pack.svn-client deploymentSync/clientJars"_s},
           u"needs SVN client libraries"_s, [](ClusterPlan &, PackInspectionResults &packs) {
               packs.source->installedJarNames.removeLast();
           });
    addRow("plan and pack have one jar each", {}, {},
           [](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->installedJarNames.removeLast();
               plan.deploymentSync.clientJars = {u"/srv/trilead-ssh2-1.0.0-build215.jar"_s};
           });
    addRow("no Subversion", {u"hint sync.none deploymentSync/kind"_s}, {},
           [](ClusterPlan &plan, PackInspectionResults &packs) {
               packs.source->installedJarNames.removeFirst();
               plan.deploymentSync = {};
           });
    return rows;
}

} // namespace

void TestPackRules::each_trace_of_earlier_use_gives_an_issue_data()
{
    QTest::addColumn<QStringList>("lines");
    QTest::addColumn<QString>("text"); // A part of the first issue's message.
    QTest::addColumn<InputMutation>("spoil");
    for (const Trace &trace : tracesOfEarlierUse())
        QTest::newRow(trace.name) << trace.issueLines << trace.text << trace.spoil;
}

void TestPackRules::each_trace_of_earlier_use_gives_an_issue()
{
    QFETCH(QStringList, lines);
    QFETCH(QString, text);
    QFETCH(InputMutation, spoil);
    ClusterPlan changed = planWithCustomPattern();
    PackInspectionResults packs{inspectionWithoutIssues(), {}};
    spoil(changed, packs);
    QList<Issue> issues = validateWithPacks(changed, packs);
    // Ignore the general findings about missing jars and safe values, which have their own tests.
    issues.removeIf([](const Issue &issue) {
        return issue.id == u"mysql.driver-jar.missing"_s || issue.id == u"security.safe-values"_s ||
               issue.id == u"sync.client-jars.missing"_s;
    });
    QVERIFY2(issueLines(issues) == lines, qPrintable(issueLines(issues).join(u'\n')));
    if (issues.isEmpty())
        return;
    QVERIFY2(issues[0].message.contains(text), qPrintable(issues[0].message));
    for (const Issue &issue : std::as_const(issues)) {
        QVERIFY(!issue.message.endsWith(u'.'));
        QVERIFY(!issue.fix.label.isEmpty());
        if (!issue.fix.apply)
            continue;
        issue.fix.apply(changed);
        QVERIFY(!issueLines(validateWithPacks(changed, packs)).contains(lines.first()));
    }
}

/// The advice for an expired certificate must keep the key, because Secure Vault could not decrypt
/// its passwords with a new one.
void TestPackRules::expired_certificate_is_renewed_with_the_same_key()
{
    PackInspectionResults packs{inspectionWithoutIssues(), {}};
    packs.homes.insert(planWithCustomPattern().nodes[0].home, inspectionWithoutIssues())
        ->keystore.inspection.certificate =
        ServerCertificate{.expiryTime = QDateTime::currentDateTimeUtc().addDays(-1)};
    const QList<Issue> issues = validateWithPacks(planWithCustomPattern(), packs);
    const auto issue = std::ranges::find(issues, u"pack.certificate"_s, &Issue::id);
    QVERIFY(issue != issues.end());
    QVERIFY2(issue->fix.label.contains("with the same key"_L1), qPrintable(issue->fix.label));
}

void TestPackRules::every_pack_rule_has_a_test_row()
{
    QSet<QString> testedRuleIds;
    for (const Trace &trace : tracesOfEarlierUse()) {
        for (const QString &line : trace.issueLines)
            testedRuleIds.insert(line.section(u' ', 1, 1));
    }
    // tst_secondcluster has the rules about the files of other plans.
    for (const QString &id : ruleIds())
        QVERIFY2(!test::isPackContentRule(id) || testedRuleIds.contains(id) ||
                     id.startsWith("other-cluster."_L1),
                 qPrintable(id + u" has no row"_s));
}

void TestPackRules::jars_in_the_pack_remove_the_missing_jar_hints()
{
    const QStringList hints{u"hint mysql.driver-jar.missing connections/main/driverJar"_s,
                            u"hint sync.client-jars.missing deploymentSync/clientJars"_s};
    QCOMPARE(issueLines(validateWithPacks(planWithCustomPattern(), {})), hints);
    QCOMPARE(
        issueLines(validateWithPacks(planWithCustomPattern(), {inspectionWithoutIssues(), {}})),
        QStringList());
    PackInspectionResults homes;
    const ClusterPlan clusterPlan = planWithCustomPattern();
    for (const NodePlan &node : clusterPlan.nodes) {
        // The hints about missing jars remain until the jars have been found in the installation
        // folder of every node.
        QCOMPARE(issueLines(validateWithPacks(clusterPlan, homes)), hints);
        homes.homes.insert(node.home, inspectionWithoutIssues());
    }
    QCOMPARE(issueLines(validateWithPacks(clusterPlan, homes)), QStringList());
    PackInspectionResult otherVersionInspection = inspectionWithoutIssues();
    otherVersionInspection.productId = u"wso2das-3.0.1"_s;
    QCOMPARE(issueLines(validateWithPacks(clusterPlan, {otherVersionInspection, {}})).mid(1),
             hints);
}

const test::Registration<TestPackRules> registration;

} // namespace das::tst_packrules

#include "tst_packrules.moc"
