#include "base/pack/jardownloads.h"
#include "base/pack/zippack.h"
#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/plan/planvalues.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/rules/claims.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/plancopy.h"
#include "setup/rules/validate.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

namespace das::tst_secondcluster {

namespace {

using PlanChange = std::function<void(ClusterPlan &production, const ClusterPlan &staging)>;

void giveAddresses(ClusterPlan &plan)
{
    for (int number = 1; NodePlan &node : plan.nodes)
        node.ip = u"198.51.100.%1"_s.arg(number++);
}

ClusterPlan productionLike(const ClusterPlan &staging)
{
    ClusterPlan plan = copyForNewCluster(staging, {});
    nameCopy(plan, staging, u"Production"_s);
    giveAddresses(plan);
    return plan;
}

QStringList sharedKeys(const ClusterPlan &plan, const ClusterPlan &other)
{
    QStringList keys;
    for (const Claim &claim : findSharedClaims(plan, other))
        keys.append(claim.planKey);
    return keys;
}

} // namespace

/// Tests a second cluster that is made from a first one. Each test starts with the plan of a pair.
class TestSecondCluster : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_staging;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString save(const ClusterPlan &plan, const QString &name) const
    {
        const QString file = path(name + u".dasplan"_s);
        return writeFile(file, planToJson(plan), kPublicFileMode) ? file : QString();
    }
    ClusterPlan load(const QString &name) const
    {
        return planFromJson(readFile(path(name + u".dasplan"_s)).value(), {}).value();
    }
    test::CliRun bundle(const QString &name) const
    {
        return test::runCliCommand(
            {u"bundle"_s, path(name + u".dasplan"_s), u"--out"_s, path(name)});
    }
    test::CliRun sampleLikeStaging(const QStringList &options) const
    {
        return test::runCliCommand(
            QStringList{u"sample"_s, u"--like"_s, path(u"staging.dasplan"_s)} + options);
    }
    /// Returns a line such as "error cluster/domain" for each issue about another cluster.
    static QStringList sharingIssues(const QString &planFile)
    {
        QStringList lines;
        const test::CliRun check = test::runCliCommand({u"check"_s, planFile, u"--json"_s});
        for (const QJsonValue issue : QJsonDocument::fromJson(check.out).array()) {
            if (issue[u"rule"_s].toString().startsWith("other-cluster."_L1))
                lines.append(issue[u"severity"_s].toString() + u' ' + issue[u"where"_s].toString());
        }
        return lines;
    }

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_folder = std::make_unique<QTemporaryDir>();
        m_staging = createExamplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        nameNewCluster(m_staging, u"Staging"_s);
        m_staging.source = u"pack"_s;
        m_staging.deploymentSync = {.kind = DeploymentSyncKind::Svn,
                                    .url = u"svn://192.0.2.60/repository"_s,
                                    .user = u"das"_s,
                                    .autoCommitNodeId = u"node1"_s,
                                    .clientJars = {},
                                    .unknownKeys = {}};
        m_staging.nodes[1].heapSize = u"3g"_s;
        QVERIFY_OK(test::StandInPack(m_staging.product).writeTo(path(u"pack"_s)));
        save(m_staging, u"staging"_s);
    }

    void copy_keeps_the_tuning_and_gets_its_own_secrets()
    {
        // The folders on this computer have the paths that the copy keeps for its hosts.
        for (NodePlan &node : m_staging.nodes)
            node.home = path(u"homes/"_s + node.id);
        m_staging.spark.symbolicLink = path(u"link"_s);
        const test::CliRun deployment = test::runCliCommand(
            {u"deploy"_s, save(m_staging, u"staging"_s), u"--local"_s, u"--yes"_s});
        QVERIFY2(deployment.exitCode == 0, deployment.err.constData());
        const test::FolderSnapshot before = test::snapshotTree(m_folder->path());

        const test::CliRun sample = sampleLikeStaging({u"--name"_s, u"Production"_s});
        ClusterPlan production = planFromJson(sample.out, {}).value();
        QCOMPARE(production.nodes[1].heapSize, u"3g"_s);
        QCOMPARE(production.nodes[0].ip, QString());
        QCOMPARE(production.databases.users.name, u"production_userdb"_s);
        QCOMPARE(production.deploymentSync.url, u"svn://192.0.2.60/repository/production"_s);
        giveAddresses(production);
        QCOMPARE(sharingIssues(save(production, u"production"_s)), QStringList());
        const test::CliRun bundles = bundle(u"production"_s);
        QVERIFY2(bundles.exitCode == 0, bundles.err.constData());
        QCOMPARE(
            test::runCliCommand({u"keys"_s, path(u"production.dasplan"_s), u"--renew"_s}).exitCode,
            0);
        QVERIFY(test::runCliCommand(
                    {u"deploy"_s, path(u"production.dasplan"_s), u"--local"_s, u"--yes"_s})
                    .exitCode != 0);

        const Secrets stagingSecrets = readSecretsFileOfPlan(path(u"staging.dasplan"_s)).value();
        const Secrets ownSecrets = readSecretsFileOfPlan(path(u"production.dasplan"_s)).value();
        QCOMPARE(ownSecrets.keys(), stagingSecrets.keys());
        for (const QString &password : ownSecrets)
            QVERIFY(!stagingSecrets.values().contains(password));
        QVERIFY(bytesOrEmpty(*openZipPack(path(u"production/node1.zip"_s)).value(),
                             u"repository/conf/user-mgt.xml"_s)
                    .contains(ownSecrets[kAdminPasswordName].toUtf8()));
        test::FolderSnapshot after = test::snapshotTree(m_folder->path());
        after.removeIf([](test::FolderSnapshot::iterator entry) {
            return entry.key().contains("production"_L1);
        });
        QCOMPARE(test::firstDifference(after, before), QString());
    }

    void copy_of_each_product_shares_at_most_hadoop()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const Pattern pattern : profile.patterns) {
                const ClusterPlan staging = createExamplePlan(pattern, profile.id);
                const ClusterPlan production = productionLike(staging);
                const QStringList keys = sharedKeys(production, staging);
                QCOMPARE(keys, keys.filter(u"eventStore/"_s));
                QCOMPARE(describeSharedEventStore(production, staging).isEmpty(),
                         staging.eventStore.kind == EventStoreKind::Database);
                for (const Issue &issue : validate(production, &profile))
                    QVERIFY2(issue.severity != Severity::Error,
                             qPrintable(profile.id + u' ' + issue.message));
            }
        }
    }

    void copy_renames_databases_however_they_are_named()
    {
        for (const DatabaseType &type : databaseTypes()) {
            ClusterPlan staging = m_staging;
            changeDatabaseType(staging.connection(), type);
            staging.databases.local = {};
            staging.databases.metrics.user = u"meter"_s;
            staging.databases.registry.url = jdbcUrl(staging, staging.databases.registry);
            for (NodePlan &node : staging.nodes)
                node.database = u"local_"_s + node.id;
            staging.nodes[0].databaseUrl = jdbcUrl(staging, staging.nodes[0]);
            const ClusterPlan production = productionLike(staging);
            QCOMPARE(sharedKeys(production, staging), QStringList());
            QCOMPARE(production.nodes[1].database, u"production_dasnode2"_s);
        }
    }

    void copy_of_an_imported_cluster_has_the_safe_values_of_a_new_one()
    {
        ClusterPlan imported = m_staging;
        imported.security = {.keystore = {}, .adminPasswordExists = true, .unknownKeys = {}};
        imported.cluster = {.domain = u"old"_s,
                            .wellKnownMembers = {},
                            .membership = Membership::KeepExisting,
                            .usesSecureVault = true,
                            .loadBalancerHostName = u"das.example.com"_s,
                            .timeZone = {},
                            .javaHome = {},
                            .exists = true,
                            .unknownKeys = {}};
        imported.nodes[0].importedFrom = u"host:/opt/das"_s;
        imported.hosts = {{.name = u"node1"_s, .address = imported.nodes[0].ip}};
        QVERIFY(productionLike(imported) == productionLike(m_staging));
    }

    void copy_needs_a_name_of_its_own_and_may_have_another_version()
    {
        QVERIFY(sampleLikeStaging({}).err.contains("add --name"));
        QVERIFY(sampleLikeStaging({u"--name"_s, u"STAGING"_s}).err.contains("choose another name"));
        const ClusterPlan plan =
            planFromJson(
                sampleLikeStaging({u"--name"_s, u"Next"_s, u"--product"_s, u"wso2das-3.2.0"_s}).out,
                {})
                .value();
        QCOMPARE(plan.source, u"wso2das-3.2.0.zip"_s);
        QCOMPARE(plan.nodes[0].home, u"/opt/wso2das-3.2.0"_s);
    }

    void shared_thing_is_an_error_at_first_and_a_warning_later_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<PlanChange>("change");
        const auto add = [](const char *name, const QString &key, const PlanChange &change) {
            QTest::newRow(name) << key << change;
        };
        for (const QString &key :
             {u"databases/registry/name"_s, u"databases/eventStore/name"_s, u"deploymentSync/url"_s,
              u"cluster/domain"_s, u"security/keystore"_s, u"nodes/0/localFolder"_s})
            add(qPrintable(key), key, [key](ClusterPlan &plan, const ClusterPlan &staging) {
                setValueAt(plan, key, valueAt(staging, key).value().value);
            });
        add("database under another host name", u"databases/metrics/name"_s,
            [](ClusterPlan &plan, const ClusterPlan &staging) {
                plan.hosts.append({.name = u"db"_s, .address = staging.connection().host});
                plan.connection().host = u"DB"_s;
                plan.databases.metrics = staging.databases.metrics;
            });
        add("users in the other's registry", u"databases/users/name"_s,
            [](ClusterPlan &plan, const ClusterPlan &staging) {
                plan.databases.users.name = staging.databases.registry.name;
            });
        add("folder above that of the other", u"deploymentSync/url"_s,
            [](ClusterPlan &plan, const ClusterPlan &staging) {
                plan.deploymentSync.url = staging.deploymentSync.url + u'/';
                plan.deploymentSync.appendTenantId = false;
            });
        add("address of the other's node", u"nodes/1/home"_s,
            [](ClusterPlan &plan, const ClusterPlan &staging) {
                plan.nodes[1].ip = staging.nodes[1].ip;
            });
    }
    void shared_thing_is_an_error_at_first_and_a_warning_later()
    {
        QFETCH(const QString, key);
        QFETCH(const PlanChange, change);
        m_staging.security.keystore = u"staging.jks"_s;
        m_staging.nodes[0].localFolder = u"node1"_s;
        save(m_staging, u"staging"_s);
        ClusterPlan production = productionLike(m_staging);
        change(production, m_staging);
        QCOMPARE(sharingIssues(save(production, u"production"_s)), QStringList{u"error "_s + key});
        QVERIFY(bundle(u"production"_s).err.contains("[other-cluster.shared]"));
        production.cluster.exists = true;
        QCOMPARE(sharingIssues(save(production, u"production"_s)),
                 QStringList{u"warning "_s + key});
    }

    void users_may_be_shared_and_a_backup_of_the_plan_is_no_other_cluster()
    {
        ClusterPlan production = productionLike(m_staging);
        production.databases.users = m_staging.databases.users;
        save(production, u"production-backup"_s);
        QVERIFY_OK(writeFile(path(u"damaged.dasplan"_s), "{", kPublicFileMode));
        QCOMPARE(sharingIssues(save(production, u"production"_s)),
                 QStringList{u"warning databases/users/name"_s});
        const test::CliRun bundles = bundle(u"production"_s);
        QVERIFY2(bundles.exitCode == 0 && bundles.err.contains("[other-cluster.users]"),
                 bundles.err.constData());
    }

    void renewal_leaves_the_keystore_of_another_cluster_alone()
    {
        QCOMPARE(bundle(u"staging"_s).exitCode, 0);
        ClusterPlan copied = load(u"staging"_s);
        giveAddresses(copied);
        copied.security.keystore = path(u"staging.jks"_s);
        QVERIFY(QDir(m_folder->path()).mkdir(u"elsewhere"_s));
        const QString file = save(copied, u"elsewhere/production"_s);
        const test::FolderSnapshot before = test::snapshotTree(m_folder->path());
        const test::CliRun renewal = test::runCliCommand({u"keys"_s, file, u"--renew"_s});
        QVERIFY2(renewal.exitCode == 2 &&
                     renewal.err.contains("staging.dasplan has this keystore too"),
                 renewal.err.constData());
        QVERIFY(test::runCliCommand({u"check"_s, file})
                    .out.simplified()
                    .contains("If this plan is a copy"));
        QCOMPARE(test::firstDifference(test::snapshotTree(m_folder->path()), before), QString());
    }

    void each_download_is_named_without_its_folder_and_found_again()
    {
        for (const JarDownloadInfo &jar : downloadableJars()) {
            const QString download = jarDownloadFolder() + u'/' + jar.name;
            for (const QString &folder :
                 {jarDownloadFolder(), u"/home/author/.local/share/das-setup/jars"_s}) {
                ClusterPlan plan = m_staging;
                if (const DatabaseType *type = databaseTypeOfJar(jar.name))
                    changeDatabaseType(plan.connection(), *type);
                addJarToPlan(plan, folder + u'/' + jar.name);
                nameDownloadedJars(plan, path(u"staging.dasplan"_s));
                QVERIFY(jarPathsInPlan(plan).contains(jar.name));
                QCOMPARE(jarFileNames(missingJars(plan, {})).count(jar.name), 1);
                PackInspectionResults packs;
                packs.jars.downloadedNames = {jar.name};
                useDownloadedJars(plan, packs);
                QCOMPARE(jarPathsInPlan(plan).filter(jar.name), QStringList{download});
            }
        }
    }

    void own_file_in_an_unpacked_pack_is_named_once()
    {
        QVERIFY(!bundle(u"staging"_s).err.contains("No bundle carries"));
        const QDateTime exportTime = QFileInfo(path(u"staging/.das-setup-files"_s)).lastModified();
        const QString ownFile = path(u"pack/repository/conf/log4j.properties"_s);
        // The clock of the file system advances in steps.
        QTRY_VERIFY(writeFile(ownFile, "own=1\n", kPublicFileMode) &&
                    QFileInfo(ownFile).metadataChangeTime() > exportTime);
        const QString carried = path(u"pack/repository/conf/carbon.xml"_s);
        QVERIFY_OK(writeFile(carried, readFile(carried).value(), kPublicFileMode));
        const QByteArray output = bundle(u"staging"_s).err;
        QVERIFY2(output.count("log4j.properties") == 1 && !output.contains("Nothing differs") &&
                     !output.contains("carbon.xml"),
                 output.constData());
        QVERIFY(!bundle(u"staging"_s).err.contains("log4j.properties"));
    }
};

const test::Registration<TestSecondCluster> registration;

} // namespace das::tst_secondcluster

#include "tst_secondcluster.moc"
