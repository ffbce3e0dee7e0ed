#include "cli/cli.h"
#include "plan/planjson.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/localpair.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/standinserver.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_packupdate {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kArtifactsFolder = u"/repository/deployment/server/"_s;
const QString kCarbonAppFile = kArtifactsFolder + u"carbonapps/my orders.car"_s;
const QString kSearchIndexFile = u"/repository/data/index_data/0/segments"_s;
const QString kNodeIdFile = u"/repository/conf/analytics/my-node-id.dat"_s;
const QString kCustomizedFile = u"/repository/conf/log4j.properties"_s;
const QString kCarbonXml = u"/repository/conf/carbon.xml"_s;
const QString kPortalIndexPage = kArtifactsFolder + u"jaggeryapps/portal/index.jag"_s;

void createFile(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
}

QByteArray fileContent(const QString &path)
{
    return readFile(path).value_or("missing");
}

/// Returns the sorted paths that the update notes in the installation folder `home` are about.
QStringList pathsInUpdateNotes(const QString &home)
{
    const QString notes =
        QString::fromUtf8(fileContent(home + u"/das-setup-backup/update-notes.txt"_s));
    QStringList paths;
    for (const QString &line : notes.split(u'\n', Qt::SkipEmptyParts))
        paths.append(line.section(u':', 0, 0));
    paths.sort();
    return paths;
}

CliRun runProgram(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments);
    process.waitForFinished(-1);
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

} // namespace

#define VERIFY_RUN(call, expectedCode)                                                             \
    do {                                                                                           \
        m_lastRun = (call);                                                                        \
        QVERIFY2(m_lastRun.exitCode == (expectedCode), output().constData());                      \
    } while (false)
#define VERIFY_OUTPUT(text) QVERIFY2(output().contains(text), output().constData())

/// Tests moving a node from its old installation folder to a new one that contains an updated
/// product pack. The tests move the sample node analyzer1, and simulate that its server has run
/// before.
class TestPackUpdate : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    QString m_oldHome;
    QString m_newHome;
    CliRun m_lastRun;

    QByteArray output() const { return m_lastRun.out + m_lastRun.err; }
    QString path(const QString &name) const { return m_folder->filePath(name); }
    NodePlan &node(const QString &id = u"analyzer1"_s)
    {
        return *std::ranges::find(m_plan.nodes, id, &NodePlan::id);
    }
    CliRun run(const QString &command, const QStringList &options = {u"--local"_s}) const
    {
        createFile(test::samplePlanPath(m_folder->path()), planToJson(m_plan));
        return runCliCommand(QStringList{command, test::samplePlanPath(m_folder->path())} +
                             options);
    }
    void unpackUpdatedPack() const
    {
        QDir().mkpath(QFileInfo(m_newHome).path());
        QCOMPARE(runProgram(u"cp"_s, {u"-a"_s, path(u"stock"_s), m_newHome}).exitCode, 0);
        createFile(m_newHome + kPortalIndexPage, "corrected");
        createFile(m_newHome + kArtifactsFolder + u"webapps/analytics.war"_s, "corrected");
        createFile(m_newHome + kCustomizedFile, "of the new pack");
        createFile(m_newHome + u"/repository/components/lib/common-1.1.jar"_s, "corrected");
    }
    void takeSnapshot(const QString &id, const QStringList &options = {})
    {
        createFile(path(u"snapshot.sh"_s), runCliCommand({u"snapshot-script"_s}).out);
        node(id).snapshot = path(id + u".snapshot"_s);
        createFile(
            node(id).snapshot,
            runProgram(u"sh"_s, QStringList{path(u"snapshot.sh"_s)} + options << node(id).home)
                .out);
    }
    void unzipBundle(const QString &id = u"analyzer1"_s)
    {
        VERIFY_RUN(run(u"bundle"_s, {u"--out"_s, path(u"bundles"_s)}), ExitDone);
        QCOMPARE(runProgram(u"python3"_s, {u"-m"_s, u"zipfile"_s, u"-e"_s,
                                           path(u"bundles/%1.zip"_s.arg(id)), path(u"bundle"_s)})
                     .exitCode,
                 0);
    }
    CliRun runNodeScript(const QStringList &arguments) const
    {
        return runProgram(u"sh"_s, QStringList{path(u"bundle/das-setup/node.sh"_s)} + arguments
                                       << u"--no-host-check"_s);
    }
    void verifyFilesAreIn(const QString &home) const
    {
        QCOMPARE(fileContent(home + kNodeIdFile), "the ID");
        QCOMPARE(fileContent(home + kSearchIndexFile), "index");
        QCOMPARE(fileContent(home + kCarbonAppFile), "orders");
        QCOMPARE(fileContent(home + kCustomizedFile), "own");
        QVERIFY(fileContent(home + u"/repository/conf/datasources/master-datasources.xml"_s)
                    .contains("db-secret"));
    }
    void verifyNodeIsInstalledIn(const QString &home) const
    {
        verifyFilesAreIn(home);
        QCOMPARE(QFileInfo(m_plan.spark.symbolicLink).symLinkTarget(), home);
    }

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_plan = test::samplePlanWithHomes(
            m_folder->path(), {u"receiver1"_s, u"receiver2"_s, u"analyzer1"_s, u"indexer1"_s});
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.deploymentSync = {};
        m_plan.deploymentSync.kind = DeploymentSyncKind::None;
        m_plan.source = path(u"sample/wso2das-3.0.0-sample.zip"_s);
        VERIFY_RUN(runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}), ExitDone);
        m_oldHome = node().home;
        m_newHome = path(u"homes/updated"_s);
        QCOMPARE(runProgram(u"cp"_s, {u"-a"_s, m_oldHome, path(u"stock"_s)}).exitCode, 0);
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        QVERIFY(QFile::link(m_oldHome, m_plan.spark.symbolicLink));
        createFile(m_oldHome + u"/repository/logs/wso2carbon.log"_s, "started");
        createFile(m_oldHome + kNodeIdFile, "the ID");
        createFile(m_oldHome + kSearchIndexFile, "index");
        createFile(m_oldHome + kCarbonAppFile, "orders");
        createFile(m_oldHome + kCustomizedFile, "own");
        createFile(m_oldHome + kPortalIndexPage, "vulnerable");
    }

    void local_deployment_moves_the_node_and_leaves_the_old_folder()
    {
        unpackUpdatedPack();
        const test::FolderSnapshot snapshotBefore =
            test::snapshotTree(m_oldHome + u"/repository"_s);
        node().home = m_newHome;
        VERIFY_RUN(run(u"diff"_s, {}), ExitIssuesFound);
        VERIFY_OUTPUT("analyzer1: moves from " + m_oldHome.toUtf8() + " to " + m_newHome.toUtf8());
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        VERIFY_OUTPUT("configured   analyzer1  moves from");
        // The link is outside the folders, so the user is only told how to change it.
        QCOMPARE(QFileInfo(m_plan.spark.symbolicLink).symLinkTarget(), m_oldHome);
        VERIFY_OUTPUT("ln -sfn '" + m_newHome.toUtf8());
        verifyFilesAreIn(m_newHome);
        QCOMPARE(
            test::firstDifference(test::snapshotTree(m_oldHome + u"/repository"_s), snapshotBefore),
            QString());
        VERIFY_RUN(run(u"diff"_s, {}), ExitDone);
    }

    void fixes_in_the_updated_pack_are_kept_and_differences_are_listed()
    {
        createFile(m_oldHome + kArtifactsFolder + u"webapps/analytics.war"_s, "vulnerable");
        createFile(m_oldHome + kArtifactsFolder + u"webapps/analytics/index.jsp"_s, "vulnerable");
        createFile(m_oldHome + u"/repository/components/lib/common-1.0.jar"_s, "vulnerable");
        createFile(m_oldHome + u"/repository/components/patches/patch0007/core.jar"_s, "outdated");
        createFile(m_oldHome + u"/repository/components/plugins/core.jar"_s, "vulnerable");
        createFile(m_oldHome + u"/bin/own.sh"_s, "own");
        createFile(m_oldHome + u"/repository/conf/own.xml"_s, m_oldHome.toUtf8() + "/own.jks");
        QVERIFY(QFile::setPermissions(m_oldHome,
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
        unpackUpdatedPack();
        node().home = m_newHome;
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        VERIFY_OUTPUT("update-notes.txt");
        QCOMPARE(runProgram(u"grep"_s, {u"-r"_s, u"-l"_s, u"-x"_s, u"-e"_s, u"vulnerable"_s,
                                        u"-e"_s, u"outdated"_s, m_newHome})
                     .out,
                 "");
        QCOMPARE(QFileInfo(m_newHome).permissions(), QFileInfo(m_oldHome).permissions());
        QCOMPARE(fileContent(m_newHome + u"/das-setup-backup/replaced"_s + kCustomizedFile),
                 "of the new pack");
        QStringList filesInUpdateNotes;
        for (const QString &file : pathsInUpdateNotes(m_newHome))
            filesInUpdateNotes.append(file.section(u'/', -1, -1, QString::SectionSkipEmpty));
        filesInUpdateNotes.sort();
        QCOMPARE(
            filesInUpdateNotes.join(u' '),
            u"analytics.war common-1.0.jar index.jag log4j.properties own.sh own.xml patch0007"_s);
    }

    void files_of_the_integrator_are_listed_and_stay_in_the_old_folder()
    {
        test::LocalPair pair(u"wso2ei-6.1.1"_s);
        pair.plan.spark.symbolicLink = pair.path(u"link"_s);
        VERIFY_RUN(pair.deploy(), ExitDone);
        QString &home = pair.plan.nodes[0].home;
        const QString oldHome = home;
        const QStringList ownFiles{u"conf/carbon.xml"_s, kCarbonAppFile.mid(1),
                                   u"wso2/broker/conf/broker.xml"_s};
        const QStringList filesOfServers{u"repository/logs/wso2carbon.log"_s,
                                         u"wso2carbon.pid"_s,
                                         u"wso2/tmp/upload"_s,
                                         u"wso2/analytics/repository/logs/wso2carbon.log"_s,
                                         u"wso2/analytics/solr/data/index/segments"_s,
                                         u"wso2/components/default/configuration/cache"_s};
        for (const QString &file : ownFiles + filesOfServers)
            createFile(oldHome + u'/' + file, "own");
        home = pair.unpack(u"updated"_s);
        VERIFY_RUN(pair.deploy(), ExitDone);
        VERIFY_OUTPUT("update-notes.txt");
        QCOMPARE(pathsInUpdateNotes(home), ownFiles);
        for (const QString &file : ownFiles) {
            QCOMPARE(fileContent(oldHome + u'/' + file), "own");
            QCOMPARE_NE(fileContent(home + u'/' + file), "own");
        }
    }

    void undo_copies_the_current_index_and_applications_to_the_old_folder()
    {
        const QByteArray carbonXml = fileContent(m_oldHome + kCarbonXml);
        createFile(m_oldHome + kArtifactsFolder + u"carbonapps/deleted.car"_s, "deleted later");
        unpackUpdatedPack();
        node().home = m_newHome;
        node().managementHostName = u"changed.example.com"_s;
        const QStringList options{u"--local"_s, u"--node"_s, u"analyzer1"_s};
        VERIFY_RUN(run(u"deploy"_s, options), ExitDone);
        QVERIFY(fileContent(m_newHome + kCarbonXml).contains("changed.example.com"));
        createFile(m_newHome + kSearchIndexFile + u'2', "newer");
        createFile(m_newHome + kArtifactsFolder + u"eventstreams/newer.json"_s, "newer");
        QVERIFY(QFile::remove(m_newHome + kArtifactsFolder + u"carbonapps/deleted.car"_s));
        VERIFY_RUN(runCliCommand({u"undo"_s, m_newHome}), ExitDone);
        verifyFilesAreIn(m_oldHome);
        QCOMPARE(fileContent(m_oldHome + kCarbonXml), carbonXml);
        QCOMPARE(fileContent(m_oldHome + kSearchIndexFile + u'2'), "newer");
        QCOMPARE(fileContent(m_oldHome + kArtifactsFolder + u"eventstreams/newer.json"_s), "newer");
        QCOMPARE(fileContent(m_oldHome + kArtifactsFolder + u"carbonapps/deleted.car"_s),
                 "missing");
        QCOMPARE(fileContent(m_oldHome + kPortalIndexPage), "vulnerable");
        QCOMPARE(fileContent(m_oldHome + kArtifactsFolder + u"webapps/analytics.war"_s), "missing");
        VERIFY_RUN(runCliCommand({u"undo"_s, m_newHome}), ExitIssuesFound);
        VERIFY_OUTPUT("The node has moved to " + m_oldHome.toUtf8());

        createFile(m_oldHome + kSearchIndexFile + u'2', "newest");
        VERIFY_RUN(run(u"deploy"_s, options), ExitDone);
        verifyFilesAreIn(m_newHome);
        QCOMPARE(fileContent(m_newHome + kSearchIndexFile + u'2'), "newest");
    }

    void undo_refuses_if_the_old_folder_is_gone()
    {
        node().home = m_newHome;
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        QVERIFY(QDir(m_oldHome).removeRecursively());
        const QString otherNodeHome = node(u"receiver1"_s).home;
        const QByteArray otherNodeCarbonXml = fileContent(otherNodeHome + kCarbonXml);
        VERIFY_RUN(runCliCommand({u"undo"_s, otherNodeHome, m_newHome}), ExitIssuesFound);
        VERIFY_OUTPUT("cannot return to");
        verifyFilesAreIn(m_newHome);
        QCOMPARE(fileContent(otherNodeHome + kCarbonXml), otherNodeCarbonXml);
    }

    void symlinked_search_index_survives_deletion_of_the_old_folder_data()
    {
        QTest::addColumn<QString>("linkTarget");
        QTest::newRow("inside the installation folder") << u"../index"_s;
        QTest::newRow("outside the installation folder") << u"../../../index"_s;
    }
    void symlinked_search_index_survives_deletion_of_the_old_folder()
    {
        QFETCH(QString, linkTarget);
        const QString dataFolder = m_oldHome + u"/repository/data"_s;
        QVERIFY(QDir().rename(dataFolder, m_oldHome + u"/repository/"_s + linkTarget));
        QVERIFY(QFile::link(linkTarget, dataFolder));
        m_newHome = path(u"homes/deeper/updated"_s);
        node().home = m_newHome;
        unpackUpdatedPack();
        unzipBundle();
        VERIFY_RUN(runNodeScript({u"install"_s, u"--from"_s, m_oldHome}), 0);
        QVERIFY(QDir(m_oldHome).removeRecursively());
        QCOMPARE(fileContent(m_newHome + kSearchIndexFile), "index");
    }

    void running_server_prevents_a_local_move()
    {
        const test::StandInServer server(m_oldHome);
        node().home = m_newHome;
        VERIFY_RUN(run(u"deploy"_s, {u"--local"_s, u"--yes"_s}), ExitIssuesFound);
        VERIFY_OUTPUT("stop it first, because the node moves");
        QVERIFY(!QFileInfo::exists(m_newHome));
    }

    void data_is_not_copied_from_a_folder_of_another_cluster()
    {
        node().home = m_newHome;
        m_plan.cluster.domain = u"another.domain"_s;
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        VERIFY_OUTPUT("analyzer1  gets the product pack");
        QVERIFY(fileContent(m_newHome + kCarbonXml).contains(node().hostName.toUtf8()));
        QCOMPARE(fileContent(m_newHome + kSearchIndexFile), "missing");
    }

    void install_needs_the_from_option_if_two_old_installations_exist()
    {
        QCOMPARE(runProgram(u"cp"_s, {u"-a"_s, m_oldHome, m_oldHome + u".copy"_s}).exitCode, 0);
        unpackUpdatedPack();
        node().home = m_newHome;
        unzipBundle();
        VERIFY_RUN(runNodeScript({u"install"_s}), 2);
        VERIFY_OUTPUT("several folders contain analyzer1");
        VERIFY_RUN(runNodeScript({u"install"_s, u"--from"_s, m_oldHome}), 0);
        verifyNodeIsInstalledIn(m_newHome);
    }

    void bundle_from_a_snapshot_moves_the_node_to_a_different_parent_folder()
    {
        QVERIFY(QDir(m_oldHome + u"/das-setup-backup"_s).removeRecursively());
        QVERIFY(QDir(m_oldHome + u"/repository/logs"_s).removeRecursively());
        takeSnapshot(u"analyzer1"_s);
        m_newHome = path(u"elsewhere/updated"_s);
        unpackUpdatedPack();
        node().home = m_newHome;
        unzipBundle();
        VERIFY_OUTPUT("analyzer1: moves from");
        QVERIFY(fileContent(path(u"bundle/START-HERE.txt"_s)).contains("restart --install"));
        QVERIFY(fileContent(path(u"bundles/cluster/runbook.html"_s))
                    .contains("move to an updated product pack: analyzer1."));
        VERIFY_RUN(runNodeScript({u"install"_s, QDir::current().relativeFilePath(m_newHome)}), 0);
        verifyNodeIsInstalledIn(m_newHome);
        VERIFY_RUN(runNodeScript({u"install"_s, u"--check"_s}), 0);
        VERIFY_RUN(runProgram(u"sh"_s, {m_newHome + u"/das-setup/node.sh"_s, u"undo"_s}), 0);
        verifyNodeIsInstalledIn(m_oldHome);
    }

    void undo_in_the_folder_that_the_node_has_left_changes_nothing()
    {
        unpackUpdatedPack();
        node().home = m_newHome;
        unzipBundle();
        VERIFY_RUN(runNodeScript({u"install"_s}), 0);
        const QStringList undoInNewFolder{m_newHome + u"/das-setup/node.sh"_s, u"undo"_s};
        VERIFY_RUN(runProgram(u"sh"_s, undoInNewFolder), 0);
        verifyNodeIsInstalledIn(m_oldHome);
        VERIFY_RUN(runProgram(u"sh"_s, undoInNewFolder), 2);
        VERIFY_OUTPUT("nothing was undone");
        verifyNodeIsInstalledIn(m_oldHome);
    }

    void failed_copy_leaves_the_node_in_its_folder()
    {
        unpackUpdatedPack();
        createFile(m_newHome + kArtifactsFolder + u"carbonapps"_s, "in the way of a folder");
        node().home = m_newHome;
        unzipBundle();
        VERIFY_RUN(runNodeScript({u"install"_s}), 3);
        VERIFY_OUTPUT("could not move");
        verifyNodeIsInstalledIn(m_oldHome);
        QVERIFY(QFile::remove(m_newHome + kArtifactsFolder + u"carbonapps"_s));
        VERIFY_RUN(runNodeScript({u"install"_s}), 0);
        verifyNodeIsInstalledIn(m_newHome);
    }

    void forged_move_record_cannot_redirect_to_another_users_folder()
    {
        if (::geteuid() != 0)
            QSKIP("only root can give a folder to another user");
        unzipBundle();
        const QString otherNodeHome = node(u"indexer1"_s).home;
        createFile(otherNodeHome + u"/repository/logs/wso2carbon.log"_s, "started");
        createFile(m_oldHome + u"/das-setup-backup/moved-to"_s, otherNodeHome.toUtf8() + '\n');
        const QStringList status{u"status"_s, u"--porcelain"_s};
        VERIFY_RUN(runNodeScript(status), 0);
        VERIFY_OUTPUT("current_home=");
        QCOMPARE(runProgram(u"chmod"_s, {u"755"_s, m_folder->path()}).exitCode, 0);
        QCOMPARE(runProgram(u"chown"_s, {u"-R"_s, u"daemon"_s, m_oldHome}).exitCode, 0);
        VERIFY_RUN(runNodeScript(status), 0);
        QVERIFY(!output().contains("current_home="));
    }

    void new_node_gets_the_applications_of_its_template_node_data()
    {
        QTest::addColumn<bool>("usesSnapshot");
        QTest::newRow("from an installation folder") << false;
        QTest::newRow("from a snapshot") << true;
    }
    void new_node_gets_the_applications_of_its_template_node()
    {
        QFETCH(const bool, usesSnapshot);
        createFile(node(u"receiver2"_s).home + kCarbonAppFile, "orders");
        createFile(node(u"receiver2"_s).home + kArtifactsFolder + u"webapps/own.war"_s, "large");
        if (usesSnapshot)
            takeSnapshot(u"receiver2"_s, {u"--with-secrets"_s});
        QVERIFY(QDir(node(u"receiver1"_s).home).removeRecursively());
        node(u"receiver1"_s).templateNodeId = u"receiver2"_s;
        VERIFY_RUN(run(u"deploy"_s), ExitDone);
        QCOMPARE(fileContent(node(u"receiver1"_s).home + kCarbonAppFile), "orders");
        VERIFY_OUTPUT("webapps/own.war is not copied; copy it from receiver2");
    }

    void import_reports_different_applications_data()
    {
        new_node_gets_the_applications_of_its_template_node_data();
    }
    void import_reports_different_applications()
    {
        QFETCH(const bool, usesSnapshot);
        createFile(node(u"receiver2"_s).home + kCarbonAppFile, "orders");
        QStringList arguments{u"import"_s};
        for (const QString &id : {u"receiver1"_s, u"receiver2"_s}) {
            createFile(node(id).home + kArtifactsFolder + u"eventstreams/same.json"_s, "same");
            createFile(node(id).home + kArtifactsFolder + u"eventstreams/orders.json"_s,
                       id.toUtf8());
            createFile(node(id).home + kArtifactsFolder + u"eventreceivers/jms.xml"_s,
                       "password=guessable");
            createFile(node(id).home + kArtifactsFolder + u"artifactMetafiles/a.properties"_s,
                       id.toUtf8());
            if (usesSnapshot)
                takeSnapshot(id);
            arguments.append(node(id).currentConfigurationPath());
        }
        m_lastRun = runCliCommand(arguments);
        VERIFY_OUTPUT("receiver1 lacks applications that receiver2 has: carbonapps/my orders.car");
        VERIFY_OUTPUT("receiver2 and receiver1 have different versions of applications: "
                      "eventstreams/orders.json");
        QVERIFY(!output().contains("same.json") && !output().contains("artifactMetafiles"));
        if (usesSnapshot)
            QVERIFY(
                fileContent(arguments.last())
                    .contains("application - repository/deployment/server/eventreceivers/jms.xml"));
    }
};

const test::Registration<TestPackUpdate> registration;

} // namespace das::tst_packupdate

#include "tst_packupdate.moc"
