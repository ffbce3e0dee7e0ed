#include "apply/restorehomes.h"
#include "plan/sparklinks.h"
#include "support/bundlescriptfixture.h"
#include "support/resultmacros.h"

#include <QDirIterator>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::ScriptRun;

namespace {

/// Turns the newest backup into one that removed `link`, as the window of version 1.0.0 wrote them.
bool recordLinkAsRemoved(const QString &home, const QString &link)
{
    QDir backup(listBackups(home).value().last().folder());
    return QFile::remove(link) && backup.rename(u"link"_s, u"unlink"_s);
}

unsigned modeOf(const QString &path)
{
    struct stat status {};
    return ::lstat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
}

unsigned ownerOf(const QString &path)
{
    struct stat status {};
    return ::lstat(qPrintable(path), &status) == 0 ? status.st_uid : ~0U;
}

QByteArray bytesOf(const QString &path)
{
    return readFile(path).value_or(QByteArray("missing"));
}

/// Every file below the folder with its mode and bytes, to see that nothing changed.
QStringList snapshot(const QString &folder)
{
    QStringList entries;
    QDirIterator files(folder,
                       QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString path = files.next();
        const QString bytes =
            files.fileInfo().isFile() ? QString::fromUtf8(bytesOf(path)) : QString();
        entries.append(u"%1 %2 %3"_s.arg(path, QString::number(modeOf(path), 8), bytes));
    }
    entries.sort();
    return entries;
}

} // namespace

class TestApplyScript : public QObject {
    Q_OBJECT

    std::unique_ptr<BundleScriptFixture> m;

    ScriptRun run(const QString &command, const QStringList &options = {},
                  const QString &path = {}) const
    {
        QFETCH(QStringList, shell);
        return m->run(shell, command, options, path);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo(const QStringList &options = {}) const { return run(u"undo"_s, options); }

    /// Adds an analyzer on another host to the plan, and creates the bundle again.
    void addAnalyzer(const QString &home)
    {
        NodePlan &other = m->plan.nodes.emplaceBack();
        other.id = u"analyzer%1"_s.arg(m->plan.nodes.size());
        other.roles = Role::Analyzer;
        other.ip = u"192.0.2.%1"_s.arg(m->plan.nodes.size());
        other.home = home;
        m->regenerateBundle();
    }

    static void shells()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s};
        QTest::newRow("bash") << QStringList{u"/bin/bash"_s, u"--posix"_s};
        QTest::newRow("busybox sh") << QStringList{u"busybox"_s, u"sh"_s};
    }

private slots:
    void init() { m = std::make_unique<BundleScriptFixture>(); }

    void files_are_installed_with_their_modes_and_owner_data() { shells(); }
    void files_are_installed_with_their_modes_and_owner()
    {
        const ScriptRun applied = install();
        QVERIFY2(applied.exitCode == 0, qPrintable(applied.output));
        QCOMPARE(bytesOf(m->home + u'/' + m->config), QByteArray("changed\n"));
        QCOMPARE(modeOf(m->home + u'/' + m->config), 0640U);
        QCOMPARE(ownerOf(m->home + u'/' + m->config), BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(modeOf(m->home + u'/' + m->launcher), 0755U);
        QCOMPARE(bytesOf(m->home + u'/' + m->jar), QByteArray("j\0r", 3));
        QCOMPARE(modeOf(m->home + u'/' + m->jar), 0644U);
        QCOMPARE(ownerOf(m->home + u'/' + m->jar), BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(modeOf(m->home + u"/das-setup-backup"_s), 0700U);
        QVERIFY(test::snapshotTree(m->home).keys().filter(u"das-setup-new"_s).isEmpty());
    }

    void second_run_has_nothing_to_do_data() { shells(); }
    void second_run_has_nothing_to_do()
    {
        QCOMPARE(install().exitCode, 0);
        const QStringList before = snapshot(m->home);
        const ScriptRun second = install();
        QCOMPARE(second.exitCode, 0);
        QVERIFY2(second.output.contains(u"is up to date"_s), qPrintable(second.output));
        QCOMPARE(snapshot(m->home), before);
    }

    void edit_between_two_deployments_is_not_mistaken_for_the_original_data() { shells(); }
    void edit_between_two_deployments_is_not_mistaken_for_the_original()
    {
        const auto applied = [this](const QByteArray &before, const QByteArray &after) {
            m->changes.files.first().before = before;
            m->changes.files.first().after = after;
            m->regenerateBundle();
            return install().exitCode;
        };
        QCOMPARE(install().exitCode, 0);
        BundleScriptFixture::createFile(m->home + u'/' + m->config, "edited\n");
        QCOMPARE(applied("edited\n", "edited, changed\n"), 0);
        QCOMPARE(applied("stock\n", "changed again\n"), 2);
        QCOMPARE(bytesOf(m->home + u'/' + m->config), QByteArray("edited, changed\n"));
    }

    void check_reports_pending_work_and_changes_nothing_data() { shells(); }
    void check_reports_pending_work_and_changes_nothing()
    {
        const auto check = [this](const QString &command, int expected) {
            const QStringList before = snapshot(m->home);
            const ScriptRun checked = run(command, {u"--check"_s});
            QVERIFY2(checked.exitCode == expected, qPrintable(checked.output));
            QCOMPARE(snapshot(m->home), before);
        };
        check(u"undo"_s, 0);
        check(u"install"_s, 1);
        QCOMPARE(install().exitCode, 0);
        check(u"install"_s, 0);
        check(u"undo"_s, 1);
        BundleScriptFixture::createFile(m->home + u'/' + m->config, "edited");
        check(u"install"_s, 2);
        check(u"undo"_s, 2);
    }

    void undo_restores_bytes_and_modes_data() { shells(); }
    void undo_restores_bytes_and_modes()
    {
        const auto withoutBackups = [this] {
            QStringList files;
            for (const QString &entry : snapshot(m->home)) {
                if (!entry.contains(u"das-setup-backup"_s))
                    files.append(entry);
            }
            return files;
        };
        const QStringList before = withoutBackups();
        QCOMPARE(install().exitCode, 0);
        const ScriptRun back = undo();
        QVERIFY2(back.exitCode == 0, qPrintable(back.output));
        QCOMPARE(withoutBackups(), before);
        QVERIFY(!QFileInfo::exists(m->home + u'/' + m->jar));
        QCOMPARE(ownerOf(m->home + u'/' + m->config), BundleScriptFixture::kInstallationOwnerUid);
        const ScriptRun again = undo();
        QCOMPARE(again.exitCode, 0);
        QVERIFY2(again.output.contains(u"no backup to restore"_s), qPrintable(again.output));
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(bytesOf(m->home + u'/' + m->config), QByteArray("changed\n"));
    }

    void missing_folder_is_created_for_a_new_file_and_removed_on_undo_data() { shells(); }
    void missing_folder_is_created_for_a_new_file_and_removed_on_undo()
    {
        QFETCH(QStringList, shell);
        m->changes.files.append({u"lib/driver.jar"_s, {}, "jar", 0644, true, true, {}});
        m->regenerateBundle();
        const QStringList inTime{u"timeout"_s, u"-s"_s, u"KILL"_s, u"30"_s};
        const ScriptRun applied = m->run(inTime + shell, u"install"_s);
        QVERIFY2(applied.exitCode == 0, qPrintable(applied.output));
        QCOMPARE(bytesOf(m->home + u"/lib/driver.jar"_s), QByteArray("jar"));
        QCOMPARE(undo().exitCode, 0);
        QVERIFY(!QFileInfo::exists(m->home + u"/lib"_s));
    }

    void file_with_a_password_is_made_private_data() { shells(); }
    void file_with_a_password_is_made_private()
    {
        m->changes.files.first().mode = 0600;
        m->regenerateBundle();
        QVERIFY(QFile::setPermissions(m->home + u'/' + m->config, kPublicFileMode));
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(modeOf(m->home + u'/' + m->config), 0600U);
        QCOMPARE(modeOf(m->home + u'/' + m->launcher), 0755U);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(modeOf(m->home + u'/' + m->config), 0644U);
    }

    void refusal_names_the_file_and_touches_nothing_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("part");
        const QStringList dash{u"/bin/dash"_s};
        const QStringList busybox{u"busybox"_s, u"sh"_s};
        for (const QStringList &shell : {dash, busybox}) {
            const QByteArray name = shell.first().toUtf8();
            QTest::addRow("%s: edited file", name.constData())
                << shell << u"home/"_s + m->config << QByteArray("edited") << u"it was edited"_s;
            QTest::addRow("%s: other file where a new one goes", name.constData())
                << shell << u"home/"_s + m->jar << QByteArray("other") << u"it was edited"_s;
            QTest::addRow("%s: other version", name.constData())
                << shell << u"home/bin/version.txt"_s
                << QByteArray("WSO2 Data Analytics Server v3.1.0")
                << u"contains \"WSO2 Data Analytics Server v3.1.0\", but this bundle is for"_s;
            QTest::addRow("%s: damaged bundle", name.constData())
                << shell << u"bundle/"_s + m->config << QByteArray("x")
                << u"unzip the bundle again"_s;
        }
    }
    void refusal_names_the_file_and_touches_nothing()
    {
        QFETCH(QString, path);
        QFETCH(QByteArray, bytes);
        QFETCH(QString, part);
        const bool isHome = path.startsWith(u"home/"_s);
        const QString file =
            isHome ? m->home + path.mid(4) : m->bundle + path.mid(QStringView(u"bundle").size());
        BundleScriptFixture::createFile(file, bytes);
        m->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        const QStringList before = snapshot(m->home);
        const ScriptRun refused = install();
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(part), qPrintable(refused.output));
        QCOMPARE(snapshot(m->home), before);
    }

    void home_without_a_version_is_recognised_by_its_files_data() { shells(); }
    void home_without_a_version_is_recognised_by_its_files()
    {
        BundleScriptFixture::createFile(m->home + u"/bin/version.txt"_s,
                                        "${product.name} v${product.version}\n");
        const ScriptRun applied = install();
        QVERIFY2(applied.exitCode == 0, qPrintable(applied.output));
    }

    void missing_home_is_refused_data() { shells(); }
    void missing_home_is_refused()
    {
        for (const QString &home : {QString(), m->home + u"/bin"_s}) {
            m->home = home;
            const ScriptRun refused = install();
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.output.contains(u"enter the installation folder"_s) ||
                         refused.output.contains(u"bin/version.txt is missing"_s),
                     qPrintable(refused.output));
        }
    }

    void undo_of_an_edited_file_needs_force_data() { shells(); }
    void undo_of_an_edited_file_needs_force()
    {
        QCOMPARE(install().exitCode, 0);
        BundleScriptFixture::createFile(m->home + u'/' + m->config, "edited");
        const QStringList before = snapshot(m->home);
        const ScriptRun refused = undo();
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(m->config), qPrintable(refused.output));
        QCOMPARE(snapshot(m->home), before);
        const ScriptRun forced = undo({u"--force"_s});
        QVERIFY2(forced.exitCode == 0, qPrintable(forced.output));
        QCOMPARE(bytesOf(m->home + u'/' + m->config), QByteArray("stock\n"));
        QCOMPARE(snapshot(m->home).filter(u"carbon.xml 644 edited"_s).size(), 1);
    }

    void failure_half_way_restores_all_files_data()
    {
        QTest::addColumn<QStringList>("shell"); // busybox sh would run its own mv
        QTest::newRow("dash") << QStringList{u"/bin/dash"_s};
    }
    void failure_half_way_restores_all_files()
    {
        // An mv that fails for the jar, the last file.
        const QString tools = m->folder.filePath(u"tools"_s);
        BundleScriptFixture::createFile(
            tools + u"/mv"_s,
            "#!/bin/sh\nfor a; do case $a in *.jar) exit 1;; esac; done\nexec /bin/mv \"$@\"\n",
            0755);
        const QStringList before = snapshot(m->home);
        const ScriptRun failed = run(u"install"_s, {}, tools + u':' + qEnvironmentVariable("PATH"));
        QCOMPARE(failed.exitCode, 3);
        QVERIFY2(failed.output.contains(u"were restored"_s), qPrintable(failed.output));
        QCOMPARE(snapshot(m->home), before);
    }

    void symbolic_link_is_created_and_removed_data() { shells(); }
    void symbolic_link_is_created_and_removed()
    {
        const QString link = m->folder.filePath(u"das's link"_s);
        m->plan.spark.symbolicLink = link;
        m->regenerateBundle();
        const ScriptRun applied = install();
        QVERIFY2(applied.exitCode == 0, qPrintable(applied.output));
        QCOMPARE(QFileInfo(link).symLinkTarget(), QFileInfo(m->home).canonicalFilePath());
        QVERIFY(install().output.contains(u"is up to date"_s));
        QCOMPARE(undo().exitCode, 0);
        QVERIFY(!QFileInfo(link).isSymLink());
        BundleScriptFixture::createFile(link, "something else");
        const QStringList before = snapshot(m->home);
        const ScriptRun refused = install();
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(link), qPrintable(refused.output));
        QCOMPARE(snapshot(m->home), before);
    }

    void undo_recreates_a_link_that_the_backup_removed_data() { shells(); }
    void undo_recreates_a_link_that_the_backup_removed()
    {
        QCOMPARE(install().exitCode, 0); // Without an older deployment, undo removes the link.
        QCOMPARE(
            ::chown(qPrintable(m->folder.path()), BundleScriptFixture::kInstallationOwnerUid, 0),
            0);
        const QString link = m->folder.filePath(u"link"_s);
        m->plan.spark.symbolicLink = link;
        m->regenerateBundle();
        QCOMPARE(install().exitCode, 0);
        QVERIFY(recordLinkAsRemoved(m->home, link));
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(QFileInfo(link).symLinkTarget(), QFileInfo(m->home).canonicalFilePath());
        QVERIFY(QFile::remove(link));
        QCOMPARE(install().exitCode, 0);
        QVERIFY(recordLinkAsRemoved(m->home, link));
        QVERIFY_OK(restoreHomes({m->home}, EditedFilePolicy::Refuse));
        QVERIFY(QFileInfo(link).isSymLink());
    }

    void undo_does_not_write_into_a_foreign_symbolic_link_data() { shells(); }
    void undo_does_not_write_into_a_foreign_symbolic_link()
    {
        QCOMPARE(
            ::chown(qPrintable(m->folder.path()), BundleScriptFixture::kInstallationOwnerUid, 0),
            0);
        const QString link = m->folder.filePath(u"link"_s);
        const QString others = m->folder.filePath(u"others"_s);
        m->plan.spark.symbolicLink = link;
        m->regenerateBundle();
        QCOMPARE(install().exitCode, 0);
        QVERIFY(recordLinkAsRemoved(m->home, link));
        QVERIFY(QDir().mkpath(others) && QFile::link(others, link));
        const ScriptRun failed = undo();
        QCOMPARE(failed.exitCode, 3);
        QVERIFY2(failed.output.contains(link), qPrintable(failed.output));
        QVERIFY(QDir(others).isEmpty());
        QVERIFY(bytesOf(m->home + u'/' + m->config) != "stock\n");
    }

    void link_without_permission_is_refused_with_the_command_for_root()
    {
        const QString link = m->folder.filePath(u"link"_s); // in a folder of root
        m->plan.spark.symbolicLink = link;
        m->regenerateBundle();
        const QString owner = QString::number(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(QProcess::execute(u"chown"_s, {u"-R"_s, owner, m->bundle}), 0);
        const QStringList before = snapshot(m->home);
        const ScriptRun refused =
            m->run({u"setpriv"_s, u"--reuid="_s + owner, u"--regid="_s + owner, u"--clear-groups"_s,
                    u"/bin/dash"_s},
                   u"install"_s);
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(u"run as root first: "_s) && refused.output.contains(link),
                 qPrintable(refused.output));
        QCOMPARE(snapshot(m->home), before);
    }

    void folders_of_other_analyzers_are_linked_and_removed_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::addColumn<unsigned>("creator");
        QTest::newRow("dash, by root") << QStringList{u"/bin/dash"_s} << 0U;
        QTest::newRow("dash, by the owner")
            << QStringList{u"/bin/dash"_s} << BundleScriptFixture::kInstallationOwnerUid;
        QTest::newRow("busybox sh, by root") << QStringList{u"busybox"_s, u"sh"_s} << 0U;
    }
    void folders_of_other_analyzers_are_linked_and_removed()
    {
        QFETCH(const unsigned, creator);
        const QString place = m->folder.filePath(u"place"_s);
        QVERIFY(QDir().mkpath(place + u"/empty"_s));
        for (const QString &folder : {place, QString(place + u"/empty"_s)})
            QCOMPARE(::chown(qPrintable(folder), creator, 0), 0);
        const QStringList before = snapshot(place);
        QCOMPARE(install().exitCode, 0);

        // The files are up to date, so this deployment creates only the links.
        const QStringList links{place + u"/analyzer's 2/a/das"_s, place + u"/analyzer's 2/b/das"_s,
                                place + u"/empty/das"_s};
        for (const QString &link : links)
            addAnalyzer(link + u'/');
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 1);
        QCOMPARE(snapshot(place), before);
        const ScriptRun applied = install();
        QVERIFY2(applied.exitCode == 0, qPrintable(applied.output));
        for (const QString &link : links) {
            QCOMPARE(QFileInfo(link).symLinkTarget(), QFileInfo(m->home).canonicalFilePath());
            QCOMPARE(ownerOf(link), creator);
            QCOMPARE(modeOf(QFileInfo(link).path()), 0755U);
        }
        QCOMPARE(run(u"install"_s, {u"--check"_s}).exitCode, 0);

        m->plan.nodes.clear(); // The backup lists the links, whatever the plan contains by now.
        m->regenerateBundle();
        const ScriptRun restored = undo();
        QVERIFY2(restored.exitCode == 0, qPrintable(restored.output));
        QCOMPARE(snapshot(place), before);
        QCOMPARE(bytesOf(m->home + u'/' + m->config), QByteArray("changed\n"));
    }

    void restore_removes_all_links_and_their_folders_data() { shells(); }
    void restore_removes_all_links_and_their_folders()
    {
        const QString place = m->folder.filePath(u"place"_s);
        QVERIFY(QDir().mkpath(place));
        QCOMPARE(::chown(qPrintable(place), BundleScriptFixture::kInstallationOwnerUid, 0), 0);
        m->plan.spark.symbolicLink = place + u"/link"_s;
        addAnalyzer(place + u"/analyzer2/das"_s);
        QCOMPARE(install().exitCode, 0);
        QVERIFY(QFileInfo(place + u"/analyzer2/das"_s).isSymLink());
        QVERIFY_OK(restoreHomes({m->home}, EditedFilePolicy::Refuse));
        QCOMPARE(snapshot(place), QStringList());
    }

    void existing_link_or_installation_is_used_and_kept_data() { shells(); }
    void existing_link_or_installation_is_used_and_kept()
    {
        const QString place = m->folder.filePath(u"place"_s);
        BundleScriptFixture::createFile(place + u"/installed/bin/version.txt"_s, "another node\n");
        QVERIFY(QFile::link(m->home, place + u"/linked"_s));
        m->plan.spark.symbolicLink = place + u"/linked"_s;
        addAnalyzer(place + u"/installed"_s);
        const QStringList before = snapshot(place);
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(snapshot(place), before);
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(snapshot(place), before);
    }

    void other_folder_at_the_path_of_a_link_is_refused_data() { shells(); }
    void other_folder_at_the_path_of_a_link_is_refused()
    {
        const QString folder = m->folder.filePath(u"analyzer2"_s);
        BundleScriptFixture::createFile(folder + u"/notes"_s, "not an installation\n");
        addAnalyzer(folder);
        const QStringList before = snapshot(m->home) + snapshot(folder);
        const ScriptRun refused = install();
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(folder + u" exists, but Spark needs a symbolic link"_s),
                 qPrintable(refused.output));
        QCOMPARE(snapshot(m->home) + snapshot(folder), before);
    }

    /// The deployment may still have to unpack the other node there.
    void folder_of_a_node_on_the_same_host_is_not_linked()
    {
        addAnalyzer(u"/srv/second"_s);
        addAnalyzer(u"/srv/third"_s);
        m->node.ip = m->plan.nodes.first().ip;
        QCOMPARE(requiredSparkLinkPaths(m->plan, m->node), QStringList{u"/srv/third"_s});
        m->plan.spark.master = u"spark://spark.example.com:7077"_s;
        QCOMPARE(requiredSparkLinkPaths(m->plan, m->node), QStringList());
    }

    void link_is_only_for_nodes_that_run_spark()
    {
        m->plan.spark.symbolicLink = u"/home/das_symlink"_s;
        m->node.roles = Role::Receiver;
        m->regenerateBundle();
        QVERIFY(!bytesOf(m->script()).contains("das_symlink"));
    }

    void script_passes_shellcheck()
    {
        QProcess check;
        check.start(u"shellcheck"_s, {u"-s"_s, u"sh"_s, m->script()});
        QVERIFY2(check.waitForStarted(), "shellcheck is missing: packaging/packages-test names it");
        QVERIFY(check.waitForFinished(-1));
        QVERIFY2(check.exitCode() == 0, check.readAllStandardOutput().constData());
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestApplyScript)
#include "tst_applyscript.moc"
