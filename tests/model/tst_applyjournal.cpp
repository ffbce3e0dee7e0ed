#include "support/bundlescriptfixture.h"
#include "support/resultmacros.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

constexpr unsigned kSomebodyElse = 4321;

std::function<void()> asUser(unsigned user)
{
    return [user] {
        if (::setgid(user) != 0 || ::setuid(user) != 0)
            ::_exit(99);
    };
}

} // namespace

/// What node.sh leaves in das-setup-backup, and what the next run makes of it.
class TestApplyJournal : public QObject {
    Q_OBJECT

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<QStringList>("shell");
        QTest::newRow("dash") << QStringList{u"dash"_s};
        QTest::newRow("bash") << QStringList{u"bash"_s, u"--posix"_s};
        QTest::newRow("busybox sh") << QStringList{u"busybox"_s, u"sh"_s};
    }

    void init()
    {
        m = std::make_unique<BundleScriptFixture>();
        m_stock = tree();
    }

    void second_bundle_applies_over_the_first_and_each_can_be_rolled_back()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot first = tree();
        changePlan();
        const ScriptRun second = install();
        QVERIFY2(second.exitCode == 0, qPrintable(second.output));
        // The launcher, which the second bundle does not speak of, is stock again; the jar stays.
        FolderSnapshot expected = first;
        expected[m->config].content = "changed again\n";
        expected[m->launcher] = m_stock[m->launcher];
        QCOMPARE(test::firstDifference(tree(), expected), QString());
        QVERIFY(install().output.contains(u"is up to date"_s));
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(tree(), first), QString());
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(tree(), m_stock), QString());
        QVERIFY(undo().output.contains(u"no backup to restore"_s));
    }

    void second_bundle_refuses_to_overwrite_edited_files()
    {
        QCOMPARE(install().exitCode, 0);
        for (const QString &path : {m->config, m->launcher}) {
            changePlan();
            const QByteArray written = readFile(m->home + u'/' + path).value();
            BundleScriptFixture::createFile(m->home + u'/' + path, "by hand");
            const FolderSnapshot before = tree();
            const ScriptRun refused = install();
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.output.contains(path + u" is neither"_s), qPrintable(refused.output));
            QCOMPARE(test::firstDifference(tree(), before), QString());
            BundleScriptFixture::createFile(m->home + u'/' + path, written);
        }
    }

    void damaged_backup_copy_is_not_restored()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot before = tree();
        BundleScriptFixture::createFile(newestWrite() + u"/files/"_s + m->launcher, {});
        const ScriptRun refused = undo();
        QCOMPARE(refused.exitCode, 3);
        QVERIFY2(refused.output.contains(m->launcher + u" is damaged"_s) &&
                     refused.output.contains(u"were restored"_s),
                 qPrintable(refused.output));
        QCOMPARE(test::firstDifference(tree(), before), QString());
        BundleScriptFixture::createFile(newestWrite() + u"/list"_s, {});
        QVERIFY(undo().output.contains(u"its list is empty"_s));
    }

    void lock_refuses_a_second_run_unless_its_owner_has_exited()
    {
        QCOMPARE(install().exitCode, 0);
        const FolderSnapshot before = tree();
        changePlan();
        const QString lock = m->home + u"/das-setup-backup/lock/"_s;
        const QString host = u'@' + QSysInfo::machineHostName();
        BundleScriptFixture::createFile(lock + QString::number(::getpid()) + host, {});
        m->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        for (const QString &command : {u"install"_s, u"undo"_s}) {
            const ScriptRun refused = run(command);
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.output.contains(u"process %1 on"_s.arg(::getpid())),
                     qPrintable(refused.output));
        }
        QCOMPARE(test::firstDifference(tree(), before), QString());

        QProcess gone;
        gone.start(u"true"_s, QStringList());
        QVERIFY(gone.waitForStarted());
        const qint64 process = gone.processId();
        QVERIFY(gone.waitForFinished());
        QVERIFY(QDir(lock).removeRecursively());
        BundleScriptFixture::createFile(lock + QString::number(process) + host, {});
        m->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(install().exitCode, 0);
        QVERIFY(!QFileInfo::exists(lock));
    }

    void closed_output_pipe_does_not_interrupt_install()
    {
        QFETCH_GLOBAL(QStringList, shell);
        QProcess pipe;
        pipe.start(u"bash"_s,
                   QStringList{u"-c"_s, u"\"$@\" | true; exit ${PIPESTATUS[0]}"_s, u"-"_s} + shell +
                       m->arguments(u"install"_s));
        QVERIFY(pipe.waitForFinished());
        QCOMPARE(pipe.exitCode(), 0);
        QVERIFY(install().output.contains(u"is up to date"_s));
        QCOMPARE(undo().exitCode, 0);
        QCOMPARE(test::firstDifference(tree(), m_stock), QString());
    }

    void owner_can_roll_back_what_root_applied()
    {
        QCOMPARE(install().exitCode, 0);
        const ScriptRun back =
            run(u"undo"_s, {}, asUser(BundleScriptFixture::kInstallationOwnerUid));
        QVERIFY2(back.exitCode == 0, qPrintable(back.output));
        QCOMPARE(test::firstDifference(tree(), m_stock), QString());
        // As earlier versions left it.
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(::chown(qPrintable(m->home + u"/das-setup-backup"_s), 0, 0), 0);
        const ScriptRun refused =
            run(u"undo"_s, {}, asUser(BundleScriptFixture::kInstallationOwnerUid));
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.output.contains(u"cannot be read"_s) ||
                     refused.output.contains(u"Check disk space"_s),
                 qPrintable(refused.output));
    }

    void user_other_than_the_owner_is_refused()
    {
        QCOMPARE(::chmod(qPrintable(m->home), 0777), 0);
        for (const QString &command : {u"install"_s, u"undo"_s}) {
            const ScriptRun refused = run(command, {}, asUser(kSomebodyElse));
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.output.contains(u"belongs to 1234"_s), qPrintable(refused.output));
        }
        QVERIFY(!QFileInfo::exists(m->home + u"/das-setup-backup"_s));
    }

    void unzipped_file_with_a_password_is_made_private()
    {
        m->changes.files.first().mode = 0600;
        m->regenerateBundle();
        BundleScriptFixture::createFile(m->home + u'/' + m->config, "changed\n", 0644);
        QCOMPARE(install().exitCode, 0);
        QCOMPARE(tree()[m->config].mode & 0777U, 0600U);
    }

    void backup_in_the_first_format_is_restored()
    {
        QCOMPARE(install().exitCode, 0);
        const QString made = newestWrite();
        QVERIFY(QDir(made + u"/written"_s).removeRecursively());
        QVERIFY(QFile::remove(made + u"/folders"_s));
        QVERIFY(QDir().rename(made, m->home + u"/das-setup-backup/20261122T101500Z-1"_s));
        const ScriptRun back = undo();
        QVERIFY2(back.exitCode == 0, qPrintable(back.output));
        FolderSnapshot expected = m_stock;
        keepFolders(expected); // which it did not note
        QCOMPARE(test::firstDifference(tree(), expected), QString());
    }

private:
    ScriptRun run(const QString &command, const QStringList &options = {},
                  const std::function<void()> &prepare = {}) const
    {
        QFETCH_GLOBAL(QStringList, shell);
        return m->run(shell, command, options, {}, prepare);
    }
    ScriptRun install() const { return run(u"install"_s); }
    ScriptRun undo() const { return run(u"undo"_s); }
    FolderSnapshot tree() const { return BundleScriptFixture::productFilesIn(m->home); }

    void changePlan() const
    {
        m->changes.files = {{m->config, "stock\n", "changed again\n", 0644, false, false, {}}};
        m->regenerateBundle();
    }

    /// The folders that were made for the jar stay.
    void keepFolders(FolderSnapshot &expected) const
    {
        for (const QString &folder : {u"repository/components"_s, u"repository/components/lib"_s})
            expected.insert(folder, tree()[folder]);
    }

    QString newestWrite() const
    {
        const QDir backups(m->home + u"/das-setup-backup"_s);
        return backups.filePath(backups.entryList({u"*Z-*"_s}, QDir::Dirs, QDir::Name).last());
    }

    std::unique_ptr<BundleScriptFixture> m;
    FolderSnapshot m_stock;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestApplyJournal)
#include "tst_applyjournal.moc"
