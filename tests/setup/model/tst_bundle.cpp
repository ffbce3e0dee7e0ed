#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "setup/change/changecalculator.h"
#include "setup/output/bundle.h"
#include "setup/output/nodebundles.h"
#include "setup/output/samplepackzip.h"
#include "setup/output/stagedfolder.h"
#include "setup/prerequisites/databasesql.h"
#include "support/fixedbundletime.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QDir>
#include <QScopeGuard>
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
    struct stat status{};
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

    QList<BundleFile> bundleFiles(const ChangeSet &changes) const
    {
        return NodeBundles(profile(), m_plan)
            .filesForNode(*m_plan.node(changes.nodeId), changes, newBundleStamp());
    }

private slots:
    void initTestCase()
    {
        const Result<QString> zip = writeSamplePack(m_pack.path());
        QVERIFY_OK(zip);
        m_input = {m_plan,
                   {{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}},
                   *zip,
                   &profile()};
        ChangeCalculator calculator(m_input);
        for (const Baseline &baseline : bundleBaselines(m_input)) {
            const Result<ChangeSet> changes = calculator.changesFor(baseline);
            QVERIFY_OK(changes);
            m_changes.append(*changes);
        }
    }

    void writes_a_zip_per_node_and_the_cluster_folder()
    {
        const QTemporaryDir folder;
        const QString outputFolder = folder.filePath(u"new/out"_s);
        const Result<QStringList> written = writeBundles(m_input, outputFolder);
        QVERIFY_OK(written);
        QCOMPARE(written->size(),
                 m_plan.nodes.size() + clusterWideFiles(profile(), m_plan, m_changes).size());
        for (const NodePlan &node : m_plan.nodes)
            QCOMPARE(fileMode(outputFolder + u'/' + node.id + u".zip"_s), 0600U);
        for (const QString &path : *written)
            QVERIFY2(QFileInfo(path).isFile(), qPrintable(path));
        QVERIFY(written->contains(outputFolder + u"/cluster/runbook.html"_s));
        QCOMPARE(folderEntries(outputFolder).filter(u".das-setup"_s),
                 QStringList{u".das-setup-files"_s});
    }

    void zips_of_one_set_share_an_id_that_source_date_epoch_fixes()
    {
        const QTemporaryDir folder;
        const auto writeFirstZip = [&] {
            return readFile(writeBundles(m_input, folder.path())->first()).value();
        };
        const QByteArray zipOfToday = writeFirstZip();
        QSet<QString> ids;
        for (const NodePlan &node : m_plan.nodes)
            ids.insert(
                parseNodeRecord(
                    test::runProgram(u"unzip"_s,
                                     {u"-p"_s, folder.filePath(node.id + u".zip"_s), kRecordPath}))
                    .value()
                    .deployment);
        QCOMPARE(ids.size(), 1);
        QVERIFY(writeFirstZip() != zipOfToday);

        const test::FixedBundleTime fixedTime;
        QCOMPARE(timeOfDeploymentId(newBundleStamp().deployment).toSecsSinceEpoch(), 1'700'000'000);
        const QByteArray fixedZip = writeFirstZip();
        QVERIFY(writeFirstZip() == fixedZip);
    }

    void edited_output_file_is_kept_with_a_tilde_suffix()
    {
        const QTemporaryDir folder;
        QVERIFY_OK(writeBundles(m_input, folder.path()));
        const QString runbook = folder.filePath(u"cluster/runbook.html"_s);
        const QByteArray editedRunbook = *readFile(runbook) + "Ask Ana for the keys.\n";
        QVERIFY_OK(writeFile(runbook, editedRunbook, kPublicFileMode));
        DeploymentInput changed = m_input;
        // Changing the clustering domain changes every generated file except the SQL script.
        changed.plan.cluster.domain = u"other"_s;
        const Result<QStringList> written = writeBundles(changed, folder.path());
        QVERIFY_OK(written);
        QCOMPARE(written->filter(u"~"_s), QStringList{runbook + u'~'});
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
        const Result<QStringList> written = writeBundles(inputWithRenamedNode, folder.path());
        QVERIFY_OK(written);
        const QString sql = folder.filePath(u"cluster/create-databases.sql"_s);
        QCOMPARE(written->filter(u"~"_s), (QStringList{staleBundle + u'~', sql + u'~'}));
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
            stage.add(u"node.zip"_s, "password");
            ::_exit(0);
        }
        QCOMPARE(::waitpid(childPid, nullptr, 0), childPid);
        const auto stagingFolders = [&target] {
            return QDir(target.path()).entryList({u".das-setup-*"_s}, QDir::Dirs | QDir::Hidden);
        };
        QCOMPARE(stagingFolders().size(), 2);
        {
            StagedFolder stagingFolderOfNextRun(target.path(), m_input);
            stagingFolderOfNextRun.add(u"node.zip"_s, "password");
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

    void bundle_contains_changed_files_instructions_and_record()
    {
        const NodePlan &node = m_plan.nodes.first();
        const ChangeSet &changes = m_changes.first();
        const QList<BundleFile> files = bundleFiles(changes);
        for (const FileChange &file : changes.files)
            QCOMPARE(bundleFileContent(files, file.path), file.after);
        const QByteArray readme = bundleFileContent(files, kStartHereFileName);
        QVERIFY(readme.contains("das-setup/node.sh install"));
        QVERIFY(readme.contains(node.home.toUtf8()));
        QVERIFY(bundleFileContent(files, u"das-setup/hosts"_s)
                    .contains("192.0.2.167 hbase1.example.com\n"));
        const std::optional<NodeRecord> record =
            parseNodeRecord(bundleFileContent(files, kRecordPath));
        QVERIFY(record);
        QCOMPARE(record->nodeId, node.id);
        QCOMPARE(record->files.size(), changes.files.size());
        for (const FileChange &file : changes.files) {
            QCOMPARE(record->findFile(file.path)->installed, sha256HexDigest(file.after));
            if (!file.isNew)
                QCOMPARE(bundleFileContent(files, kOriginalsFolder + u'/' + file.path),
                         file.before);
        }
    }

    void passwords_appear_only_in_the_product_files()
    {
        QList<BundleFile> files = clusterWideFiles(profile(), m_plan, m_changes);
        for (const ChangeSet &changes : m_changes) {
            QList<BundleFile> filesInDasSetupFolder = bundleFiles(changes);
            filesInDasSetupFolder.removeIf([](const BundleFile &file) {
                return !file.path.startsWith("das-setup/"_L1) && file.path != kStartHereFileName &&
                       file.path != kUpdateFileName;
            });
            QVERIFY(!filesInDasSetupFolder.isEmpty());
            files += filesInDasSetupFolder;
        }
        for (const BundleFile &file : files) {
            QVERIFY2(!file.bytes.contains(kMySqlPassword.toUtf8()), qPrintable(file.path));
            QVERIFY2(!file.bytes.contains(kSvnPassword.toUtf8()), qPrintable(file.path));
        }
    }

    void database_script_suits_the_product()
    {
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
        QVERIFY(sql.contains(u"'GRANT ALL PRIVILEGES ON `a``; DROP DATABASE x; -- `.* TO '"_s));
        QVERIFY(!sql.contains(u"\nDROP"_s));
    }
};

const test::Registration<TestBundle> registration;

} // namespace das::tst_bundle

#include "tst_bundle.moc"
