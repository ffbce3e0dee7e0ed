#include "support/bundlescriptfixture.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_installjournal {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

constexpr unsigned kOtherUid = 4321;

std::function<void()> asUser(unsigned user)
{
    return [user] {
        if (::setgid(user) != 0 || ::setuid(user) != 0)
            ::_exit(99);
    };
}

} // namespace

/// Tests the backups that node.sh writes to das-setup-backup, and how later runs use them.
class TestInstallJournal : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data() { test::addShellRows(); }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        m_originalFiles = productFiles();
    }

    void second_bundle_applies_over_the_first_and_each_can_be_rolled_back()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot filesAfterFirstInstall = productFiles();
        regenerateBundleWithNewConfig();
        const ScriptRun secondRun = install();
        QVERIFY2(secondRun.exitCode == 0, qPrintable(secondRun.output));
        // The first bundle changed the start script, but the second bundle does not. The start
        // script must therefore have its original content again. The jars of the first bundle
        // remain.
        FolderSnapshot expected = filesAfterFirstInstall;
        expected[m_fixture->carbonXmlPath].content = "changed again\n";
        expected[m_fixture->launcher] = m_originalFiles[m_fixture->launcher];
        QCOMPARE(test::firstDifference(productFiles(), expected), QString());
        QVERIFY(install().output.contains(u"is up to date"_s));
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), filesAfterFirstInstall), QString());
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
        QVERIFY(undo().output.contains(u"no backup to restore"_s));
    }

    void second_bundle_refuses_to_overwrite_edited_files()
    {
        QCOMPARE(install().exitCode, 0);
        for (const QString &path : {m_fixture->carbonXmlPath, m_fixture->launcher}) {
            regenerateBundleWithNewConfig();
            const QByteArray installedContent = readFile(m_fixture->home + u'/' + path).value();
            BundleScriptFixture::createFile(m_fixture->home + u'/' + path, "by hand");
            const FolderSnapshot before = productFiles();
            const ScriptRun refusedRun = install();
            QCOMPARE(refusedRun.exitCode, 2);
            QVERIFY2(refusedRun.output.contains(path + u" is neither"_s),
                     qPrintable(refusedRun.output));
            QCOMPARE(test::firstDifference(productFiles(), before), QString());
            BundleScriptFixture::createFile(m_fixture->home + u'/' + path, installedContent);
        }
    }

    void merged_backup_keeps_the_originals_the_folders_and_the_links()
    {
        const QString link = m_fixture->folder.filePath(u"links/spark"_s);
        m_fixture->plan.spark.symbolicLink = link;
        m_fixture->regenerateBundle();
        QCOMPARE(install().exitCode, 0);
        installChanges(2, 9);
        QCOMPARE(backupNames().size(), 6);
        for (int version = 8; version >= 4; --version) {
            QCOMPARE(undo().exitCode, 0);
            QCOMPARE(productFiles()[m_fixture->carbonXmlPath].content, QByteArray::number(version));
        }
        const ScriptRun refusedRun = undo();
        QVERIFY2(refusedRun.exitCode == 2 && refusedRun.output.contains("only the last five"_L1),
                 qPrintable(refusedRun.output));
        QCOMPARE(run(u"undo"_s, {u"--to"_s, u"-"_s}).exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
        QVERIFY(!QFileInfo::exists(QFileInfo(link).path()));
    }

    void edit_is_not_mistaken_for_the_original_after_a_merge()
    {
        installChanges(1, 1);
        BundleScriptFixture::createFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath, "edit");
        installChanges(2, 7, "edit");
        QVERIFY(backupNames().first().endsWith(".merged"_L1));
        installChanges(8, 8, "edit");
        regenerateBundleWithNewConfig();
        const ScriptRun refusedRun = install();
        QVERIFY2(refusedRun.exitCode == 2 && refusedRun.output.contains("it was edited"_L1),
                 qPrintable(refusedRun.output));
    }

    void backups_that_an_interrupted_merge_has_left_are_ignored_and_then_deleted()
    {
        installChanges(1, 6);
        const QString saved = m_fixture->folder.filePath(u"saved"_s);
        const QString backups = m_fixture->home + u"/das-setup-backup/"_s;
        const QString firstName = backupNames().first();
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, backups + firstName, saved}), 0);
        installChanges(7, 7);
        QVERIFY(QDir().rename(saved, backups + firstName));
        installChanges(8, 8);
        QCOMPARE(backupNames().size(), 6);
        QCOMPARE(run(u"undo"_s, {u"--to"_s, u"-"_s}).exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
    }

    void damaged_backup_copy_is_not_restored()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot before = productFiles();
        BundleScriptFixture::createFile(newestBackupPath() + u"/files/"_s + m_fixture->launcher,
                                        {});
        const ScriptRun refusedRun = undo();
        QCOMPARE(refusedRun.exitCode, 3);
        QVERIFY2(refusedRun.output.contains(m_fixture->launcher + u" is damaged"_s) &&
                     refusedRun.output.contains(u"were restored"_s),
                 qPrintable(refusedRun.output));
        QCOMPARE(test::firstDifference(productFiles(), before), QString());
        BundleScriptFixture::createFile(newestBackupPath() + u"/list"_s, {});
        QVERIFY(undo().output.contains(u"its list is empty"_s));
    }

    void lock_refuses_a_second_run_unless_its_owner_has_exited()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot before = productFiles();
        regenerateBundleWithNewConfig();
        const QString lock = m_fixture->home + u"/das-setup-backup/lock/"_s;
        const QString host = u'@' + QSysInfo::machineHostName();
        BundleScriptFixture::createFile(lock + QString::number(::getpid()) + host, {});
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        for (const QString &command : {u"install"_s, u"undo"_s}) {
            const ScriptRun refusedRun = run(command);
            QCOMPARE(refusedRun.exitCode, 2);
            QVERIFY2(refusedRun.output.contains(u"process %1 on"_s.arg(::getpid())),
                     qPrintable(refusedRun.output));
        }
        QCOMPARE(test::firstDifference(productFiles(), before), QString());

        QProcess exitedProcess;
        exitedProcess.start(u"true"_s, QStringList());
        QVERIFY(exitedProcess.waitForStarted());
        const qint64 exitedPid = exitedProcess.processId();
        QVERIFY(exitedProcess.waitForFinished());
        QVERIFY(QDir(lock).removeRecursively());
        BundleScriptFixture::createFile(lock + QString::number(exitedPid) + host, {});
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(install().exitCode, 0);
        QVERIFY(!QFileInfo::exists(lock));
    }

    void closed_output_pipe_does_not_interrupt_install()
    {
        QFETCH_GLOBAL(QStringList, shell);
        QProcess pipe;
        pipe.start(u"bash"_s,
                   QStringList{u"-c"_s, u"\"$@\" | true; exit ${PIPESTATUS[0]}"_s, u"-"_s} + shell +
                       m_fixture->arguments(u"install"_s));
        QVERIFY(pipe.waitForFinished());
        QCOMPARE(pipe.exitCode(), 0);
        QVERIFY(install().output.contains(u"is up to date"_s));
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
    }

    void owner_can_roll_back_what_root_applied()
    {
        QCOMPARE(install().exitCode, 0);
        const ScriptRun undoRun =
            run(u"undo"_s, {}, asUser(BundleScriptFixture::kInstallationOwnerUid));
        QVERIFY2(undoRun.exitCode == 0, qPrintable(undoRun.output));
        QCOMPARE(test::firstDifference(productFiles(), m_originalFiles), QString());
        // Simulate an earlier version of DAS Setup, which left the backup folder owned by root. The
        // owner of the installation folder then cannot undo the deployment.
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(::chown(qPrintable(m_fixture->home + u"/das-setup-backup"_s), 0, 0), 0);
        const ScriptRun refusedRun =
            run(u"undo"_s, {}, asUser(BundleScriptFixture::kInstallationOwnerUid));
        QCOMPARE(refusedRun.exitCode, 2);
        QVERIFY2(refusedRun.output.contains(u"cannot be read"_s) ||
                     refusedRun.output.contains(u"Check disk space"_s),
                 qPrintable(refusedRun.output));
    }

    void user_other_than_the_owner_is_refused()
    {
        QCOMPARE(::chmod(qPrintable(m_fixture->home), 0777), 0);
        for (const QString &command : {u"install"_s, u"undo"_s}) {
            const ScriptRun refusedRun = run(command, {}, asUser(kOtherUid));
            QCOMPARE(refusedRun.exitCode, 2);
            QVERIFY2(refusedRun.output.contains(u"belongs to 1234"_s),
                     qPrintable(refusedRun.output));
        }
        QVERIFY(!QFileInfo::exists(m_fixture->home + u"/das-setup-backup"_s));
    }

    void unzipped_file_with_a_password_gets_mode_0600()
    {
        m_fixture->changes.files.first().mode = 0600;
        m_fixture->regenerateBundle();
        BundleScriptFixture::createFile(m_fixture->home + u'/' + m_fixture->carbonXmlPath,
                                        "changed\n", 0644);
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(productFiles()[m_fixture->carbonXmlPath].mode & 0777U, 0600U);
    }

private:
    ScriptRun run(const QString &command, const QStringList &options = {},
                  const std::function<void()> &prepare = {}) const
    {
        QFETCH_GLOBAL(QStringList, shell);
        return m_fixture->run(shell, command, options, {}, prepare);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo() const { return run(u"undo"_s); }
    FolderSnapshot productFiles() const
    {
        return BundleScriptFixture::snapshotProductFiles(m_fixture->home);
    }

    void regenerateBundleWithNewConfig() const
    {
        m_fixture->changes.files = {
            {m_fixture->carbonXmlPath, "stock\n", "changed again\n", 0644, false, false, {}}};
        m_fixture->regenerateBundle();
    }

    /// Installs bundles that replace `original` in carbon.xml with each number up to `last`.
    void installChanges(int first, int last, const QByteArray &original = "stock\n") const
    {
        for (int version = first; version <= last; ++version) {
            m_fixture->changes.files = {{m_fixture->carbonXmlPath,
                                         original,
                                         QByteArray::number(version),
                                         0644,
                                         false,
                                         false,
                                         {}}};
            m_fixture->regenerateBundle();
            const ScriptRun installation = install();
            QVERIFY2(installation.exitCode == 0, qPrintable(installation.output));
        }
    }

    QStringList backupNames() const
    {
        return QDir(m_fixture->home + u"/das-setup-backup"_s)
            .entryList({u"*Z-*"_s}, QDir::Dirs, QDir::Name);
    }

    QString newestBackupPath() const
    {
        return m_fixture->home + u"/das-setup-backup/"_s + backupNames().last();
    }

    std::unique_ptr<BundleScriptFixture> m_fixture;
    FolderSnapshot m_originalFiles;
};

const test::Registration<TestInstallJournal> registration;

} // namespace das::tst_installjournal

#include "tst_installjournal.moc"
