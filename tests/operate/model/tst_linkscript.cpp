#include "base/plan/sparklinks.h"
#include "support/exhaustive.h"
#include "support/filelisting.h"
#include "support/hostscriptfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_linkscript {

using test::BundleScriptFixture;
using test::fileContent;
using test::fileMode;
using test::fileOwner;
using test::listFiles;
using test::ScriptRun;

/// Tests how the script for a host creates and removes the links for Spark.
class TestLinkScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m_fixture;

    ScriptRun run(const QString &command, const QStringList &options = {}) const
    {
        QFETCH(QStringList, shell);
        return m_fixture->run(shell, command, options);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo() const { return run(u"undo"_s, {u"--to"_s, u"-"_s}); }

    /// Adds an analyzer on another host to the plan, and creates the bundle again.
    void addAnalyzer(const QString &home)
    {
        NodePlan &analyzer = m_fixture->plan.nodes.emplaceBack();
        analyzer.id = u"analyzer%1"_s.arg(m_fixture->plan.nodes.size());
        analyzer.roles = Role::Analyzer;
        analyzer.ip = u"192.0.2.%1"_s.arg(m_fixture->plan.nodes.size());
        analyzer.home = home;
        m_fixture->regenerateBundle();
    }

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        test::useHostScript(*m_fixture);
    }

    void symbolic_link_is_created_and_removed_data() { test::addShellRows(); }
    void symbolic_link_is_created_and_removed()
    {
        const QString link = m_fixture->folder.filePath(u"das's link"_s);
        m_fixture->plan.spark.symbolicLink = link;
        m_fixture->regenerateBundle();
        const ScriptRun installRun = install();
        QVERIFY2(installRun.exitCode == 0, qPrintable(installRun.output));
        QCOMPARE(QFileInfo(link).symLinkTarget(), QFileInfo(m_fixture->home).canonicalFilePath());
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 0);
        QCOMPARE(undo().exitCode, 0);
        QVERIFY(!QFileInfo(link).isSymLink());
        BundleScriptFixture::createFile(link, "something else");
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun refusedRun = install();
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(link), qPrintable(refusedRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
    }

    void missing_permission_for_a_link_is_reported_with_a_command_for_root()
    {
        // The user who runs the script cannot create this link, because its folder belongs to root.
        const QString link = m_fixture->folder.filePath(u"link"_s);
        m_fixture->plan.spark.symbolicLink = link;
        m_fixture->regenerateBundle();
        const QString owner = QString::number(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(QProcess::execute(u"chown"_s, {u"-R"_s, owner, m_fixture->bundle}), 0);
        const QStringList before = listFiles(m_fixture->home);
        const ScriptRun refusedRun =
            m_fixture->run({u"setpriv"_s, u"--reuid="_s + owner, u"--regid="_s + owner,
                            u"--clear-groups"_s, u"/bin/dash"_s},
                           u"install"_s);
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(u"run as root first: "_s) &&
                     refusedRun.output.contains(link),
                 qPrintable(refusedRun.output));
        QCOMPARE(listFiles(m_fixture->home), before);
    }

    void folders_of_other_analyzers_are_linked_and_removed_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::addColumn<unsigned>("creator");
        for (const QStringList &shell : test::testedShells())
            QTest::addRow("%s, by root", qPrintable(shell.first())) << shell << 0U;
        QTest::newRow("by the owner")
            << QStringList{u"/bin/dash"_s} << BundleScriptFixture::kInstallationOwnerUid;
    }
    void folders_of_other_analyzers_are_linked_and_removed()
    {
        QFETCH(const unsigned, creator);
        const QString parentFolder = m_fixture->folder.filePath(u"place"_s);
        QVERIFY(QDir().mkpath(parentFolder + u"/empty"_s));
        for (const QString &folder : {parentFolder, QString(parentFolder + u"/empty"_s)})
            QCOMPARE(::chown(qPrintable(folder), creator, 0), 0);
        const QStringList before = listFiles(parentFolder);
        QCOMPARE(install().exitCode, 0);
        const QString firstBackup = u"1001-"_s + m_fixture->bundleId;

        // Spark needs a symbolic link at the installation path of each analyzer on another host.
        // The configuration files are up to date, so this deployment creates only those links.
        const QStringList analyzerLinkPaths{parentFolder + u"/analyzer's 2/a/das"_s,
                                            parentFolder + u"/analyzer's 2/b/das"_s,
                                            parentFolder + u"/empty/das"_s};
        for (const QString &link : analyzerLinkPaths)
            addAnalyzer(link + u'/');
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 1);
        QCOMPARE(listFiles(parentFolder), before);
        const ScriptRun installRun = install();
        QVERIFY2(installRun.exitCode == 0, qPrintable(installRun.output));
        for (const QString &link : analyzerLinkPaths) {
            QCOMPARE(QFileInfo(link).symLinkTarget(),
                     QFileInfo(m_fixture->home).canonicalFilePath());
            QCOMPARE(fileOwner(link), creator);
            QCOMPARE(fileMode(QFileInfo(link).path()), 0755U);
        }
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 0);

        // Remove all nodes from the plan. Undo must still delete the symbolic links, because it
        // reads their paths on the node.
        m_fixture->plan.nodes.clear();
        m_fixture->regenerateBundle();
        const ScriptRun restored = run(u"undo"_s, {u"--to"_s, firstBackup});
        QVERIFY2(restored.exitCode == 0, qPrintable(restored.output));
        QCOMPARE(listFiles(parentFolder), before);
        QCOMPARE(fileContent(m_fixture->home + u'/' + m_fixture->carbonXmlPath),
                 QByteArray("changed\n"));
    }

    void restore_removes_all_links_and_their_folders_data() { test::addShellRows(); }
    void restore_removes_all_links_and_their_folders()
    {
        const QString parentFolder = m_fixture->folder.filePath(u"place"_s);
        QVERIFY(QDir().mkpath(parentFolder));
        QCOMPARE(::chown(qPrintable(parentFolder), BundleScriptFixture::kInstallationOwnerUid, 0),
                 0);
        m_fixture->plan.spark.symbolicLink = parentFolder + u"/link"_s;
        addAnalyzer(parentFolder + u"/analyzer2/das"_s);
        QCOMPARE(install().exitCode, 0);
        QVERIFY(QFileInfo(parentFolder + u"/analyzer2/das"_s).isSymLink());
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(listFiles(parentFolder), QStringList());
    }

    void existing_link_or_installation_is_used_and_kept_data() { test::addShellRows(); }
    void existing_link_or_installation_is_used_and_kept()
    {
        const QString parentFolder = m_fixture->folder.filePath(u"place"_s);
        BundleScriptFixture::createFile(parentFolder + u"/installed/bin/version.txt"_s,
                                        "another node\n");
        QVERIFY(QFile::link(m_fixture->home, parentFolder + u"/linked"_s));
        m_fixture->plan.spark.symbolicLink = parentFolder + u"/linked"_s;
        addAnalyzer(parentFolder + u"/installed"_s);
        const QStringList before = listFiles(parentFolder);
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(listFiles(parentFolder), before);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(listFiles(parentFolder), before);
    }

    void other_folder_at_the_path_of_a_link_is_refused_data() { test::addShellRows(); }
    void other_folder_at_the_path_of_a_link_is_refused()
    {
        const QString folder = m_fixture->folder.filePath(u"analyzer2"_s);
        BundleScriptFixture::createFile(folder + u"/notes"_s, "not an installation\n");
        addAnalyzer(folder);
        const QStringList before = listFiles(m_fixture->home) + listFiles(folder);
        const ScriptRun refusedRun = install();
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(folder + u" exists, but Spark needs a symbolic link"_s),
                 qPrintable(refusedRun.output));
        QCOMPARE(listFiles(m_fixture->home) + listFiles(folder), before);
    }

    /// The deployment creates symbolic links at the installation paths of other Spark nodes. It
    /// must skip nodes on the same host, because their real installation folder belongs at that
    /// path.
    void folder_of_a_node_on_the_same_host_is_not_linked()
    {
        addAnalyzer(u"/srv/second"_s);
        addAnalyzer(u"/srv/third"_s);
        m_fixture->node.ip = m_fixture->plan.nodes.first().ip;
        QCOMPARE(symlinkPathsForSpark(m_fixture->plan, m_fixture->node),
                 QStringList{u"/srv/third"_s});
        m_fixture->plan.spark.master = u"spark://spark.example.com:7077"_s;
        QCOMPARE(symlinkPathsForSpark(m_fixture->plan, m_fixture->node), QStringList());
    }
};

const test::Registration<TestLinkScript> registration;

} // namespace das::tst_linkscript

#include "tst_linkscript.moc"
