#include "bundle/bundle.h"
#include "bundle/databasesql.h"
#include "bundle/nodebundles.h"
#include "bundle/nodereadme.h"
#include "bundle/runbook.h"
#include "bundle/samplepackzip.h"
#include "bundle/stagedfolder.h"
#include "change/computechanges.h"
#include "pack/packsource.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "profile/startline.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_bundle {

namespace {

const QString kMySqlPassword = u"mysql-Passw0rd"_s;
const QString kSvnPassword = u"svn-Passw0rd"_s;

unsigned fileMode(const QString &path)
{
    struct stat status {};
    return ::stat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
}

QStringList folderEntries(const QString &folder)
{
    return QDir(folder).entryList(
        QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
}

QByteArray bundleFileContent(const QList<BundleFile> &files, const QString &path)
{
    const auto found = std::ranges::find(files, path, &BundleFile::path);
    return found == files.end() ? QByteArray("missing") : found->bytes;
}

} // namespace

class TestBundle : public QObject {
    Q_OBJECT

    QTemporaryDir m_pack;
    ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
    DeploymentInput m_input;
    QList<ChangeSet> m_changes;

    static const ProductProfile &profile() { return *profileById(u"wso2das-3.0.0"); }

private slots:
    void initTestCase()
    {
        const Result<QString> zip = writeSamplePack(m_pack.path());
        QVERIFY_OK(zip);
        m_input = {m_plan,
                   {{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}},
                   *zip,
                   &profile()};
        const std::unique_ptr<PackSource> pack = samplePack();
        for (const NodePlan &node : m_plan.nodes) {
            const Result<ChangeSet> changes = computeChanges(
                profile(), m_plan, node,
                {{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}}, *pack);
            QVERIFY_OK(changes);
            m_changes.append(*changes);
        }
    }

    void writes_a_zip_per_node_and_the_cluster_folder()
    {
        const QTemporaryDir folder;
        const QString outputFolder = folder.filePath(u"new/out"_s);
        const Result<ExportResult> written = writeBundles(m_input, outputFolder);
        QVERIFY_OK(written);
        QCOMPARE(written->paths.size(),
                 m_plan.nodes.size() + clusterWideFiles(profile(), m_plan, m_changes).size());
        for (const NodePlan &node : m_plan.nodes)
            QCOMPARE(fileMode(outputFolder + u'/' + node.id + u".zip"_s), 0600U);
        for (const QString &path : written->paths)
            QVERIFY2(QFileInfo(path).isFile(), qPrintable(path));
        QVERIFY(written->paths.contains(outputFolder + u"/cluster/RUNBOOK.md"_s));
        QCOMPARE(folderEntries(outputFolder).filter(u".das-setup"_s),
                 QStringList{u".das-setup-files"_s});
        const Result<QByteArray> first = readFile(written->paths.first());
        QVERIFY_OK(first);
        QVERIFY_OK(writeBundles(m_input, outputFolder));
        QCOMPARE(*readFile(written->paths.first()), *first);
    }

    void edited_output_file_is_kept_with_a_tilde_suffix()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(writeBundles(m_input, folder.path()));
        const QString runbook = folder.filePath(u"cluster/RUNBOOK.md"_s);
        const QByteArray editedRunbook = *readFile(runbook) + "Ask Ana for the keys.\n";
        QVERIFY_OK(writeFile(runbook, editedRunbook, kPublicFileMode));
        DeploymentInput changed = m_input;
        // Changing the clustering domain changes every generated file except the SQL script.
        changed.plan.cluster.domain = u"other"_s;
        const Result<ExportResult> written = writeBundles(changed, folder.path());
        QVERIFY_OK(written);
        QCOMPARE(written->paths.filter(u"~"_s), QStringList{runbook + u'~'});
        QCOMPARE(*readFile(runbook + u'~'), editedRunbook);
        QVERIFY(readFile(runbook)->contains("other"));
    }

    /// When a node is removed from the plan, its old zip is renamed to "NODE.zip~". Installing that
    /// zip by mistake would start a server that the other nodes do not list as a member.
    void bundle_of_a_removed_node_gets_a_tilde_suffix()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(writeBundles(m_input, folder.path()));
        const QString pack = folder.filePath(u"somebodys.zip"_s);
        QVERIFY(QFile::copy(m_input.source, pack));
        const QString staleBundle = folder.filePath(m_plan.nodes.last().id + u".zip"_s);
        const QString copy = folder.filePath(u"copy.zip"_s);
        QVERIFY(QFile::copy(staleBundle, copy));
        const QByteArray bytes = *readFile(staleBundle);
        DeploymentInput inputWithRenamedNode = m_input;
        inputWithRenamedNode.plan.nodes.last().id = u"renamed"_s;
        inputWithRenamedNode.plan.connections.append(inputWithRenamedNode.plan.connection());
        inputWithRenamedNode.plan.connections.last().name = u"second"_s;
        const Result<ExportResult> written = writeBundles(inputWithRenamedNode, folder.path());
        QVERIFY_OK(written);
        const QString sql = folder.filePath(u"cluster/create-databases.sql"_s);
        QCOMPARE(written->paths.filter(u"~"_s), (QStringList{staleBundle + u'~', sql + u'~'}));
        QCOMPARE(*readFile(staleBundle + u'~'), bytes);
        QVERIFY(!QFileInfo::exists(staleBundle));
        QVERIFY(QFileInfo::exists(pack) && QFileInfo::exists(copy));

        // If one output file cannot be replaced, the files that were already renamed to "NAME~"
        // must get their old names back.
        const QByteArray sqlBackupContent = *readFile(sql + u'~');
        QVERIFY_OK(writeFile(sql, "edited", kPublicFileMode));
        QVERIFY(QDir().mkpath(folder.filePath(u"renamed.zip~"_s)));
        QVERIFY_ERROR(writeBundles(m_input, folder.path()), u"cannot be replaced"_s);
        QCOMPARE(*readFile(sql), QByteArray("edited"));
        QCOMPARE(*readFile(sql + u'~'), sqlBackupContent);
    }

    void failure_keeps_older_bundles_and_adds_no_files()
    {
        const QTemporaryDir folder;
        const QString olderBundle = folder.filePath(m_plan.nodes.first().id + u".zip"_s);
        QVERIFY_OK(writeFile(olderBundle, "older", kPrivateFileMode));
        const QString folderAtBundlePath = folder.filePath(m_plan.nodes.last().id + u".zip"_s);
        QVERIFY(QDir().mkpath(folderAtBundlePath));
        const QStringList before = folderEntries(folder.path());
        QVERIFY_ERROR(writeBundles(m_input, folder.path()), u"is not a file"_s);
        QCOMPARE(*readFile(olderBundle), QByteArray("older"));
        QCOMPARE(folderEntries(folder.path()), before);
    }

    void failure_while_moving_files_restores_older_bundles()
    {
        const QTemporaryDir folder;
        const QString olderBundle = folder.filePath(m_plan.nodes.first().id + u".zip"_s);
        QVERIFY_OK(writeFile(olderBundle, "older", kPrivateFileMode));
        QVERIFY(QFile::link(u"nowhere"_s, folder.filePath(u"cluster"_s)));
        const QStringList before = folderEntries(folder.path());
        QVERIFY_ERROR(writeBundles(m_input, folder.path()), u"cannot be replaced"_s);
        QCOMPARE(*readFile(olderBundle), QByteArray("older"));
        QCOMPARE(folderEntries(folder.path()), before);
    }

    void next_run_removes_the_staging_folder_of_a_killed_run()
    {
        const QTemporaryDir target;
        // Simulate an export that is still running. Its staging folder must not be cleaned up.
        const StagedFolder activeStagingFolder(target.path(), m_input);
        const pid_t childPid = ::fork();
        if (childPid == 0) {
            StagedFolder stage(target.path(), m_input);
            stage.add(u"node.zip"_s, "password", kPrivateFileMode);
            ::_exit(0);
        }
        QCOMPARE(::waitpid(childPid, nullptr, 0), childPid);
        const auto stagingFolders = [&target] {
            return QDir(target.path()).entryList({u".das-setup-*"_s}, QDir::Dirs | QDir::Hidden);
        };
        QCOMPARE(stagingFolders().size(), 2);
        {
            StagedFolder stagingFolderOfNextRun(target.path(), m_input);
            stagingFolderOfNextRun.add(u"node.zip"_s, "password", kPrivateFileMode);
            QVERIFY_OK(stagingFolderOfNextRun.place());
        }
        QCOMPARE(stagingFolders().size(), 1);
        QVERIFY_OK(activeStagingFolder.check());
    }

    void duplicate_node_names_are_refused()
    {
        const QTemporaryDir folder;
        DeploymentInput input = m_input;
        input.plan.nodes.append(m_plan.nodes.first());
        QVERIFY_ERROR(writeBundles(input, folder.filePath(u"out"_s)), u"duplicate node name"_s);
        QCOMPARE(folderEntries(folder.path()), QStringList());
    }

    void cancel_leaves_no_output_folder()
    {
        const QTemporaryDir folder;
        const auto cancelAtThirdBundle = [](int done) { return done < 2; };
        QVERIFY_ERROR(writeBundles(m_input, folder.filePath(u"a/b"_s), cancelAtThirdBundle),
                      u"stopped; nothing was changed"_s);
        QCOMPARE(folderEntries(folder.path()), QStringList());
    }

    void file_as_output_folder_is_refused()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"file"_s);
        QVERIFY_OK(writeFile(file, "x", kPublicFileMode));
        QVERIFY_ERROR(writeBundles(m_input, file), file);
        QCOMPARE(*readFile(file), QByteArray("x"));
    }

    void node_id_cannot_escape_the_output_folder()
    {
        const QTemporaryDir folder;
        DeploymentInput input = m_input;
        input.plan.nodes.first().id = u"../x"_s;
        QVERIFY_ERROR(writeBundles(input, folder.filePath(u"out"_s)),
                      u"is not a valid node name"_s);
        QCOMPARE(folderEntries(folder.path()), QStringList());
    }

    void bundle_contains_changed_files_readme_and_manifest()
    {
        const NodePlan &node = m_plan.nodes.first();
        const ChangeSet &changes = m_changes.first();
        const QList<BundleFile> files = nodeBundle(profile(), m_plan, node, changes);
        for (const FileChange &file : changes.files)
            QCOMPARE(bundleFileContent(files, file.path), file.after);
        const QByteArray readme = bundleFileContent(files, u"das-setup/README.md"_s);
        QVERIFY(readme.contains("sh das-setup/node.sh install"));
        QVERIFY(readme.contains(node.home.toUtf8()));
        QVERIFY(bundleFileContent(files, u"das-setup/hosts"_s)
                    .contains("192.0.2.167 hbase1.example.com\n"));
        const QJsonObject manifest =
            QJsonDocument::fromJson(bundleFileContent(files, u"das-setup/manifest.json"_s))
                .object();
        QCOMPARE(manifest[u"product"_s].toString(), profile().id);
        QCOMPARE(manifest[u"node"_s].toString(), node.id);
        const QJsonArray manifestFiles = manifest[u"files"_s].toArray();
        QCOMPARE(manifestFiles.size(), changes.files.size());
        QCOMPARE(manifestFiles[0][u"path"_s].toString(), changes.files.first().path);
        QCOMPARE(manifestFiles[0][u"after"_s].toString().size(), 64);
    }

    void readme_fits_one_screen_and_needs_no_runbook()
    {
        for (const bool hasVault : {false, true}) {
            ClusterPlan plan = m_plan;
            plan.cluster.usesSecureVault = hasVault;
            for (const NodePlan &node : plan.nodes) {
                for (const std::optional<QString> &topFolder :
                     {std::optional<QString>(), {u"das"_s}}) {
                    const QString readme =
                        nodeReadme(profile(), plan, node, {}, hostsFileLines(plan), topFolder);
                    QVERIFY2(readme.count(u'\n') <= (hasVault ? 56 : 46), qPrintable(readme));
                    for (const QString &line : readme.split(u'\n'))
                        QVERIFY2(line.size() <= 100, qPrintable(line));
                    QVERIFY(!readme.contains("runbook"_L1, Qt::CaseInsensitive));
                }
            }
        }
    }

    void readme_names_its_databases_and_the_nodes_that_start_first()
    {
        const auto readmeForNode = [this](const QString &id) {
            return nodeReadme(profile(), m_plan, *m_plan.node(id), {}, {}).simplified();
        };
        QVERIFY(
            readmeForNode(u"receiver1"_s).contains("This node starts first. Start `receiver2`"_L1));
        QVERIFY(
            readmeForNode(u"receiver2"_s)
                .contains("gets no applications. - At later starts: `receiver1` starts first."_L1));
        const QString readme = readmeForNode(u"indexer2"_s);
        QVERIFY(readme.contains("running first: `receiver1`, `receiver2`, `analyzer1`, "
                                "`analyzer2`. Start this node together with `indexer1`."_L1));
        QVERIFY(readme.contains(m_plan.node(u"indexer2"_s)->database));
        QVERIFY(readme.contains(m_plan.databases.users.name));
        QVERIFY(!readme.contains(m_plan.node(u"indexer1"_s)->database));
    }

    void readme_explains_the_node_params_variable_for_mixed_roles_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Pattern>("pattern");
        QTest::addColumn<bool>("tells");
        QTest::newRow("mixed roles, product with Machine Learner")
            << u"wso2das-3.1.0"_s << Pattern::Custom << true;
        QTest::newRow("mixed roles, product without Machine Learner")
            << u"wso2das-3.0.1"_s << Pattern::Custom << false;
        QTest::newRow("one role") << u"wso2das-3.1.0"_s << Pattern::FullyDistributed << false;
        QTest::newRow("all roles") << u"wso2das-3.1.0"_s << Pattern::MinimumHa << false;
    }

    void readme_explains_the_node_params_variable_for_mixed_roles()
    {
        QFETCH(QString, product);
        QFETCH(Pattern, pattern);
        QFETCH(bool, tells);
        const ClusterPlan plan = samplePlan(pattern, product);
        const ProductProfile &profile = *profileById(product);
        const QString readme = nodeReadme(profile, plan, plan.nodes.first(), {}, {});
        QVERIFY(runbook(profile, plan, {})
                    .contains(startCommandLine(profile, plan.nodes.first(), false)));
        QCOMPARE(readme.contains(u"change `NODE_PARAMS` in `bin/wso2server.sh`"_s), tells);
    }

    void runbook_counts_every_connection_pool_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<EventStoreKind>("store");
        QTest::addColumn<int>("pools");
        QTest::newRow("HBase") << u"wso2das-3.0.0"_s << EventStoreKind::HBase << 5;
        QTest::newRow("MySQL") << u"wso2das-3.1.0"_s << EventStoreKind::Database << 6;
        QTest::newRow("MySQL with the index data")
            << u"wso2das-3.0.0"_s << EventStoreKind::Database << 7;
    }

    void runbook_counts_every_connection_pool()
    {
        QFETCH(QString, product);
        QFETCH(EventStoreKind, store);
        QFETCH(int, pools);
        ClusterPlan plan = samplePlan(Pattern::Custom, product);
        plan.eventStore.kind = store;
        const QString text = runbook(*profileById(product), plan, {});
        QVERIFY(text.contains(u"Each node uses %1 databases"_s.arg(std::min(pools, 6))));
        QVERIFY(text.contains(u"`max_connections` above %1."_s.arg(pools * 50 * 4)));
    }

    void runbook_lists_the_databases_of_each_database_server()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        DatabaseConnection oracleConnection;
        changeDatabaseType(oracleConnection, *databaseTypeOfUrl(u"jdbc:oracle:"_s));
        oracleConnection.name = u"ora"_s;
        oracleConnection.host = u"db9"_s;
        plan.connections.append(oracleConnection);
        plan.databases.metrics = {.connection = oracleConnection.name, .name = u"das_metrics"_s};
        plan.databases.users.user = u"useradmin"_s;
        plan.databases.local.isEmbedded = true;
        const QString text = runbook(*profileById(plan.product), plan, {});
        const auto lineStartingWith = [&text](const QString &prefix) {
            return text.section(u"\n"_s + prefix, 1, 1).section(u'\n', 0, 0);
        };
        QVERIFY(lineStartingWith(u"- MySQL on "_s).contains(u"uses 3 databases"_s));
        QVERIFY(lineStartingWith(u"- Oracle on db9"_s).contains(u"uses 1 database,"_s));
        QVERIFY(lineStartingWith(u"- Oracle on db9"_s).contains(u"`processes` above 350."_s));
        QVERIFY(lineStartingWith(u"| `das_metrics`"_s).contains(u", on db9 |"_s));
        QVERIFY(lineStartingWith(u"| `userdb`"_s).contains(u", user useradmin |"_s));
        QVERIFY(text.contains(u"MySQL Connector/J and Oracle JDBC in "_s));
        const QByteArray readme =
            bundleFileContent(nodeBundle(*profileById(plan.product), plan, plan.nodes.first(), {}),
                              u"das-setup/README.md"_s);
        QVERIFY(readme.contains("- Copy MySQL Connector/J to `"));
        QVERIFY(readme.contains("- Copy Oracle JDBC to `"));
    }

    void db2_server_is_not_called_mysql()
    {
        ClusterPlan plan = m_plan;
        plan.connection().url = u"jdbc:db2://db.example:50000/{database}"_s;
        plan.connection().driverClass = u"com.ibm.db2.jcc.DB2Driver"_s;
        const QByteArray texts =
            runbook(profile(), plan, {}).toUtf8() +
            bundleFileContent(nodeBundle(profile(), plan, plan.nodes.first(), {}),
                              u"das-setup/README.md"_s) +
            bundleFileContent(clusterWideFiles(profile(), plan, {}), u"ports.csv"_s);
        QVERIFY(texts.contains("- DB2 on "));
        QVERIFY(texts.contains("- Copy DB2 JDBC to "));
        for (const QByteArray &line : texts.split('\n'))
            QVERIFY2(!line.contains("MySQL") || line.contains("REG_CREATED_TIME"),
                     line.constData());
    }

    void passwords_appear_only_in_the_product_files()
    {
        QList<BundleFile> files = clusterWideFiles(profile(), m_plan, m_changes);
        for (const ChangeSet &changes : m_changes) {
            QList<BundleFile> filesInDasSetupFolder =
                nodeBundle(profile(), m_plan, *m_plan.node(changes.nodeId), changes);
            filesInDasSetupFolder.removeIf(
                [](const BundleFile &file) { return !file.path.startsWith("das-setup/"_L1); });
            QVERIFY(!filesInDasSetupFolder.isEmpty());
            files += filesInDasSetupFolder;
        }
        for (const BundleFile &file : files) {
            QVERIFY2(!file.bytes.contains(kMySqlPassword.toUtf8()), qPrintable(file.path));
            QVERIFY2(!file.bytes.contains(kSvnPassword.toUtf8()), qPrintable(file.path));
        }
    }

    void runbook_verifies_the_log_of_every_node()
    {
        const QByteArray runbook =
            bundleFileContent(clusterWideFiles(profile(), m_plan, m_changes), u"RUNBOOK.md"_s);
        QVERIFY(
            runbook.contains("das-setup status PLAN \\\n  --logs receiver1=receiver1.log \\\n"));
        QCOMPARE(runbook.count("  --logs "), m_plan.nodes.size());
    }

    void runbook_gives_each_command_once()
    {
        const QString text = runbook(profile(), m_plan, m_changes);
        const QString block = u"On %1:\n\n```sh\n%2\n```"_s;
        QCOMPARE(text.count(u"node.sh install"_s), 1);
        QVERIFY(text.contains(block.arg(
            u"every node"_s,
            u"umask 077; unzip -q NODE.zip -d NODE && sh NODE/das-setup/node.sh install"_s)));
        QVERIFY(text.contains(
            block.arg(u"receiver1, receiver2"_s, u"sh NODE/das-setup/node.sh start"_s)));
        QVERIFY(
            text.contains(block.arg(u"dashboard"_s, u"sh dashboard/das-setup/node.sh start"_s)));
    }

    void runbook_starts_the_nodes_in_order()
    {
        const QByteArray runbook =
            bundleFileContent(clusterWideFiles(profile(), m_plan, m_changes), u"RUNBOOK.md"_s);
        const qsizetype receivers = runbook.indexOf("### Start the receivers");
        const qsizetype analyzers = runbook.indexOf("### Start the analyzers");
        const qsizetype indexers = runbook.indexOf("### Start the indexers");
        QVERIFY2(receivers > 0 && receivers < analyzers && analyzers < indexers,
                 runbook.constData());
        const QByteArray script =
            bundleFileContent(clusterWideFiles(profile(), m_plan, m_changes), u"databases.sh"_s);
        QVERIFY(script.contains("sql_mode=''"));
        QVERIFY(!script.contains("mysql5.7.sql"));
    }

    void firewall_list_groups_the_nodes_by_role()
    {
        ClusterPlan plan = m_plan;
        plan.nodes[1].portOffset = 1;
        const auto portsCsv = [](const ClusterPlan &cluster) {
            return bundleFileContent(clusterWideFiles(profile(), cluster, {}), u"ports.csv"_s);
        };
        const QByteArray csv = portsCsv(m_plan);
        QVERIFY(csv.startsWith(R"("from","to","port","why",)"));
        QCOMPARE(csv.count(R"(,"4000",)"), 1);
        QVERIFY(csv.contains(R"("all nodes","all nodes","4000")"));
        QVERIFY(csv.contains(
            R"("clients","receiver nodes","7611","Thrift events","","192.0.2.205 192.0.2.21")"));
        QVERIFY(csv.contains(R"("analyzer nodes","analyzer nodes","7077")"));
        QVERIFY(portsCsv(plan).contains(R"("clients","receiver2","7612")"));
    }

    void database_names_cannot_escape_their_quotes()
    {
        ClusterPlan plan = m_plan;
        plan.databases.users.name = u"a`; DROP DATABASE x; -- "_s;
        plan.nodes.first().id = u"n\nDROP DATABASE y;"_s;
        const QString sql = createDatabasesSql(profile(), plan);
        QVERIFY(sql.contains(
            u"CREATE DATABASE IF NOT EXISTS `a``; DROP DATABASE x; -- ` CHARACTER SET latin1;"_s));
        for (const QString &line : sql.split(u'\n', Qt::SkipEmptyParts))
            QVERIFY2(line.startsWith(u"-- "_s) || line.startsWith(u"CREATE DATABASE"_s),
                     qPrintable(line));
    }
};

const test::Registration<TestBundle> registration;

} // namespace das::tst_bundle

#include "tst_bundle.moc"
