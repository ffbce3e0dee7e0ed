#include "support/bundlescriptfixture.h"
#include "support/serverprocess.h"

#include <QRegularExpression>
#include <QStorageInfo>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

const QStringList kShell{u"dash"_s};
constexpr int kKiB = 1024;

/// An ext4 file system in a file, mounted in a folder.
class Image {
public:
    explicit Image(const QString &folder, const QString &copied = {})
        : m_file(folder + u".img"_s),
          m_mounted(folder)
    {
        QFile::remove(m_file);
        QDir().mkpath(m_mounted);
        m_isMounted = (copied.isEmpty() ? make() : QFile::copy(copied, m_file)) &&
                      QProcess::execute(u"mount"_s, {u"-o"_s, u"loop"_s, m_file, m_mounted}) == 0;
    }
    ~Image()
    {
        ::umount2(qPrintable(m_mounted), MNT_DETACH);
        QFile::remove(m_file);
    }
    Q_DISABLE_COPY_MOVE(Image)

    bool isMounted() const { return m_isMounted; }
    QString file() const { return m_file; }
    QString folder() const { return m_mounted; }

private:
    bool make() const
    {
        QFile file(m_file);
        return file.open(QIODevice::WriteOnly) && file.resize(8 * kKiB * kKiB) &&
               QProcess::execute(u"mkfs.ext4"_s, {u"-q"_s, u"-m"_s, u"0"_s, m_file}) == 0;
    }

    QString m_file;
    QString m_mounted;
    bool m_isMounted = false;
};

} // namespace

/// Runs "node.sh install" and "node.sh undo" with full disks, kills and power cuts. The
/// installation folder must be entirely old or entirely new afterwards, as the script reports.
class TestApplyFaults : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        // Mounts of this process only.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
            !Image(m_folder.filePath(u"try"_s)).isMounted())
            DAS_SKIP_UNPRIVILEGED("no right to mount a file");
    }

    void apply_completes_or_rolls_back_with_any_amount_of_free_space()
    {
        const Image disk(m_folder.filePath(u"full"_s));
        use(disk.folder());
        int applied = 0;
        for (int room = 0; room <= 200; room += 4) {
            const QStorageInfo storage(disk.folder());
            QFile filler(disk.folder() + u"/filler"_s);
            QVERIFY(filler.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
            const QByteArray block(4 * kKiB, 'x');
            for (qint64 left = storage.bytesAvailable() - room * kKiB; left > 0; left -= 4 * kKiB)
                filler.write(block);
            filler.close();
            const ScriptRun run = m->run(kShell, u"install"_s);
            check(run, m_new, m_old);
            if (run.exitCode == 0) {
                ++applied;
                check(m->run(kShell, u"undo"_s), m_old, m_new);
            }
            QVERIFY(filler.remove());
            if (!isAs(m_old))
                check(m->run(kShell, u"undo"_s), m_old, m_new);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"%1 KiB free"_s.arg(room)));
            forgetBackups();
        }
        QVERIFY2(applied > 5 && applied < 45, qPrintable(QString::number(applied)));
    }

    void scripts_recover_from_a_kill_before_any_command()
    {
        use(QFileInfo(u"/dev/shm"_s).isWritable() ? u"/dev/shm"_s : QDir::tempPath());
        const auto kill = u"kill -9 0"_s; // the whole group
        for (int point = 1; isCut(u"install"_s, point, kill); ++point) {
            check(m->run(kShell, u"undo"_s), m_old, m_old);
            forgetBackups(); // the same commands again
            if (!isCut(u"install"_s, point, kill))
                break; // this run had fewer commands, and came to its end
            check(m->run(kShell, u"install"_s), m_new, m_new);
            check(m->run(kShell, u"undo"_s), m_old, m_old);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"install, %1"_s.arg(point)));
            forgetBackups();
        }
        QVERIFY(isAs(m_new));
        int point = 1;
        for (; isCut(u"undo"_s, point, kill); ++point) {
            check(m->run(kShell, u"undo"_s), m_old, m_old);
            forgetBackups();
            check(m->run(kShell, u"install"_s), m_new, m_new);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"undo, %1"_s.arg(point)));
        }
        QVERIFY(isAs(m_old));
        QVERIFY2(point > 15, qPrintable(u"only %1 commands were counted"_s.arg(point)));
    }

    void scripts_recover_from_a_power_cut_before_any_command()
    {
        const Image disk(m_folder.filePath(u"cut"_s));
        use(disk.folder());
        const QString copy = m_folder.filePath(u"copy.cut"_s);
        const QString cut = copyOf(disk.file(), copy) + u"; kill -9 0"_s;
        for (int point = 1; isCut(u"install"_s, point, cut); point += 3) {
            checkCopy(copy, m_old);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"install, %1"_s.arg(point)));
            check(m->run(kShell, u"undo"_s), m_old, m_old);
            forgetBackups();
        }
    }

    void applied_files_survive_a_power_cut_up_to_forty_seconds_later()
    {
        const Image disk(m_folder.filePath(u"later"_s));
        use(disk.folder());
        check(m->run(kShell, u"install"_s), m_new, m_new);
        const QString copy = m_folder.filePath(u"copy.later"_s);
        for (int seconds = 0; seconds <= 40; seconds += 8) {
            QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, copyOf(disk.file(), copy)}), 0);
            checkCopy(copy, m_new);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"%1 s"_s.arg(seconds)));
            if (seconds < 40)
                QTest::qWait(8000); // the kernel writes by the clock: that is what is tested
        }
    }

    void concurrent_runs_complete_or_are_refused()
    {
        use(QFileInfo(u"/dev/shm"_s).isWritable() ? u"/dev/shm"_s : QDir::tempPath());
        const QString both = u"dash \"$1\" install --no-host-check \"$2\" >\"$3/1\" 2>&1 & dash "
                             u"\"$1\" install --no-host-check \"$2\" >\"$3/2\" "
                             "2>&1; a=$?; wait $!; echo $a $?"_s;
        for (int pair = 0; pair < 50; ++pair) {
            const QList<QByteArray> codes =
                test::runProgram(u"dash"_s,
                                 {u"-c"_s, both, u"-"_s, m->script(), m->home, m_folder.path()})
                    .simplified()
                    .split(' ');
            QCOMPARE(codes.size(), 2);
            // Who is refused says so; who is not has done it all.
            for (const QByteArray &code : codes)
                QVERIFY2(code == "0" || code == "2", code.constData());
            QVERIFY(isAs(codes.contains("0") ? m_new : m_old));
            check(m->run(kShell, u"undo"_s), m_old, m_old);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"pair %1"_s.arg(pair)));
            forgetBackups();
        }
    }

    void cleanup() { m.reset(); }

private:
    /// Copies the disk as it is at one moment: the kernel may write to it meanwhile.
    static QString copyOf(const QString &disk, const QString &copy)
    {
        return u"until %3 --sparse=always '%1' '%2' && %4 -s '%1' '%2'; do :; done"_s.arg(
            disk, copy, test::findProgram(u"cp"_s), test::findProgram(u"cmp"_s));
    }

    /// A home at `place`, and what it is before and after.
    void use(const QString &place)
    {
        m = std::make_unique<BundleScriptFixture>(place, 0); // whose scripts run in one process
        m_old = tree(m->home);
        QCOMPARE(m->run(kShell, u"install"_s).exitCode, 0);
        m_new = tree(m->home);
        QVERIFY(!isAs(m_old));
        check(m->run(kShell, u"undo"_s), m_old, {});
        forgetBackups();
        makeTools();
    }

    static FolderSnapshot tree(const QString &home)
    {
        return BundleScriptFixture::productFilesIn(home);
    }
    bool isAs(const FolderSnapshot &expected) const
    {
        return test::firstDifference(tree(m->home), expected).isEmpty();
    }
    void forgetBackups() const
    {
        QDir(m->home + u"/das-setup-backup"_s).removeRecursively();
        QDir(m->home + u"/das-setup"_s).removeRecursively();
    }

    /// A run that succeeded left `done`; another one said so and left `before`.
    void check(const ScriptRun &run, const FolderSnapshot &done, const FolderSnapshot &before) const
    {
        const bool isDone = run.exitCode == 0;
        const bool saysSo = run.output.contains(u"nothing was changed"_s) ||
                            run.output.contains(u"were restored"_s);
        QVERIFY2(isDone || saysSo, qPrintable(run.output));
        const QString difference = test::firstDifference(tree(m->home), isDone ? done : before);
        QVERIFY2(difference.isEmpty(), qPrintable(difference + u'\n' + run.output));
    }

    /// What a machine finds that starts from a copy of the disk.
    void checkCopy(const QString &copy, const FolderSnapshot &expected) const
    {
        const Image disk(m_folder.filePath(u"found"_s), copy);
        QVERIFY(disk.isMounted());
        const QString home = disk.folder() + m->home.mid(QFileInfo(m->folder.path()).path().size());
        const auto run = [&](const QString &command) {
            QProcess process;
            process.setProcessChannelMode(QProcess::MergedChannels);
            process.start(kShell.first(), {m->script(), command, home});
            process.waitForFinished();
            QVERIFY2(process.exitCode() == 0, process.readAll().constData());
        };
        if (expected == m_new)
            QCOMPARE(test::firstDifference(tree(home), m_new), QString());
        run(u"undo"_s);
        QCOMPARE(test::firstDifference(tree(home), m_old), QString());
    }

    /// Whether the script was ended by `deed` before its command number `point`; `m` is then as it
    /// was left.
    bool isCut(const QString &command, int point, const QString &action) const
    {
        BundleScriptFixture::createFile(m->folder.filePath(u"count"_s),
                                        QByteArray::number(point) + '\n');
        BundleScriptFixture::createFile(m->folder.filePath(u"deed"_s), action.toUtf8() + '\n');
        const ScriptRun run =
            m->run(kShell, command, {}, m->folder.filePath(u"tools"_s), [] { ::setpgid(0, 0); });
        return run.exitCode == -1;
    }

    /// Every program that the scripts may call, behind a script that counts.
    void makeTools() const
    {
        const QString text = QString::fromUtf8(readFile(m->script()).value_or(QByteArray()));
        static const QRegularExpression word(u"\\b[a-z][a-z0-9]+\\b"_s);
        const QString counting =
            u"#!/bin/dash\nread -r n <'%1/count'\necho $((n - 1)) >'%1/count'\n"
            "[ $n != 1 ] || . '%1/deed'\nexec %2 \"$@\"\n"_s;
        for (auto match = word.globalMatch(text); match.hasNext();) {
            const QString name = match.next().captured();
            const QString tool = m->folder.filePath(u"tools/"_s + name);
            const QString program = QFileInfo::exists(tool) ? QString() : test::findProgram(name);
            if (!program.isEmpty())
                BundleScriptFixture::createFile(
                    tool, counting.arg(m->folder.path(), program).toUtf8(), 0755);
        }
    }

    QTemporaryDir m_folder;
    std::unique_ptr<BundleScriptFixture> m;
    FolderSnapshot m_old;
    FolderSnapshot m_new;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestApplyFaults)
#include "tst_applyfaults.moc"
