#include "setup/output/nodescript.h"
#include "support/bundlescriptfixture.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QStorageInfo>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das::tst_installfaults {

using test::BundleScriptFixture;
using test::FolderSnapshot;
using test::ScriptRun;

namespace {

const QStringList kShell{u"dash"_s};
const QString kKillCommand = u"kill -9 0"_s; ///< Kills the whole process group of the script.
constexpr int kKiB = 1024;

/// An ext4 file system in an image file, which is mounted on a folder while the object exists.
class DiskImage {
public:
    explicit DiskImage(const QString &folder, const QString &sourceImage = {})
        : m_file(folder + u".img"_s),
          m_mountPoint(folder)
    {
        QFile::remove(m_file);
        QDir().mkpath(m_mountPoint);
        m_isMounted =
            (sourceImage.isEmpty() ? createFileSystem() : QFile::copy(sourceImage, m_file)) &&
            QProcess::execute(u"mount"_s, {u"-o"_s, u"loop"_s, m_file, m_mountPoint}) == 0;
    }
    ~DiskImage()
    {
        ::umount2(qPrintable(m_mountPoint), MNT_DETACH);
        QFile::remove(m_file);
    }
    Q_DISABLE_COPY_MOVE(DiskImage)

    bool isMounted() const { return m_isMounted; }
    QString file() const { return m_file; }
    QString folder() const { return m_mountPoint; }

private:
    bool createFileSystem() const
    {
        QFile file(m_file);
        return file.open(QIODevice::WriteOnly) && file.resize(8 * kKiB * kKiB) &&
               QProcess::execute(u"mkfs.ext4"_s, {u"-q"_s, u"-m"_s, u"0"_s, m_file}) == 0;
    }

    QString m_file;
    QString m_mountPoint;
    bool m_isMounted = false;
};

} // namespace

/// Runs "node.sh install" and "node.sh undo" with full disks, kills and power cuts. The
/// installation folder must not be left with a mix of old and new files.
class TestInstallFaults : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        // A private mount namespace hides the mounts of this test from other processes.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
            !DiskImage(m_folder.filePath(u"try"_s)).isMounted())
            DAS_SKIP_UNPRIVILEGED("no right to mount a file");
    }

    void installation_completes_or_rolls_back_with_any_amount_of_free_space()
    {
        const DiskImage disk(m_folder.filePath(u"full"_s));
        setUpInstallationFolder(disk.folder());
        int successCount = 0;
        for (int freeKiB = 0; freeKiB <= 400; freeKiB += 8) {
            const QStorageInfo storage(disk.folder());
            QFile diskFillerFile(disk.folder() + u"/filler"_s);
            QVERIFY(diskFillerFile.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
            const QByteArray fillerBlock(4 * kKiB, 'x');
            for (qint64 bytesToFill = storage.bytesAvailable() - freeKiB * kKiB; bytesToFill > 0;
                 bytesToFill -= 4 * kKiB)
                diskFillerFile.write(fillerBlock);
            diskFillerFile.close();
            const ScriptRun run = m_fixture->run(kShell, u"install"_s);
            verifyFilesAfterRun(run, m_installedFiles, m_originalFiles);
            if (run.exitCode == 0) {
                ++successCount;
                verifyFilesAfterRun(undo(), m_originalFiles, m_installedFiles);
            }
            QVERIFY(diskFillerFile.remove());
            if (!installationFilesMatch(m_originalFiles))
                verifyFilesAfterRun(undo(), m_originalFiles, m_installedFiles);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"%1 KiB free"_s.arg(freeKiB)));
        }
        QVERIFY2(successCount > 5 && successCount < 45, qPrintable(QString::number(successCount)));
    }

    void first_installation_and_its_undo_are_finished_after_any_kill()
    {
        setUpInstallationFolder(fastFolder());
        verifyRepetitionAfterEachKill(u"install"_s);
        verifyRepetitionAfterEachKill(u"undo"_s);
    }

    void later_installation_and_its_undo_are_finished_after_any_kill()
    {
        setUpInstallationFolder(fastFolder());
        // The sixth installation also deletes a backup.
        for (int version = 1; version <= 5; ++version) {
            QCOMPARE(m_fixture->run(kShell, u"install"_s).exitCode, 0);
            m_fixture->changes.files.first().after = QByteArray::number(version);
            m_fixture->regenerateBundle();
        }
        m_fixture->changes.files.removeAt(1);
        m_fixture->regenerateBundle();
        verifyRepetitionAfterEachKill(u"install"_s);
        verifyRepetitionAfterEachKill(u"undo"_s);
    }

    void installed_script_finishes_the_deletion_of_its_parts()
    {
        setUpInstallationFolder(fastFolder());
        QCOMPARE(m_fixture->run(kShell, u"install"_s).exitCode, 0);
        m_fixture->bundle = m_fixture->home;
        verifyRepetitionAfterEachKill(u"undo"_s);
    }

    void installed_script_never_runs_with_parts_of_another_version()
    {
        setUpInstallationFolder(fastFolder());
        for (const QString &version : {u"1"_s, u"2"_s}) {
            m_fixture->changes.files.first().after = version.toUtf8();
            m_fixture->regenerateBundle();
            setScriptVersion(version);
            QCOMPARE(m_fixture->run(kShell, u"install"_s).exitCode, 0);
        }
        m_fixture->bundle = m_fixture->home;
        verifyRepetitionAfterEachKill(u"undo"_s);
    }

    void installation_can_be_undone_after_any_kill()
    {
        setUpInstallationFolder(fastFolder());
        for (int callNumber = 1; runUntilKilled(u"install"_s, callNumber, kKillCommand);
             ++callNumber) {
            verifyFilesAfterRun(undo(), m_originalFiles, {});
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"call %1"_s.arg(callNumber)));
        }
        QVERIFY(installationFilesMatch(m_installedFiles));
    }

    void scripts_recover_from_a_power_cut_before_any_command()
    {
        const DiskImage disk(m_folder.filePath(u"cut"_s));
        setUpInstallationFolder(disk.folder());
        const QString copy = m_folder.filePath(u"copy.cut"_s);
        const QString powerCutCommand =
            imageCopyCommand(disk.file(), copy) + u"; "_s + kKillCommand;
        for (int faultCallNumber = 1;
             runUntilKilled(u"install"_s, faultCallNumber, powerCutCommand); faultCallNumber += 3) {
            verifyUndoAfterPowerCut(copy, m_originalFiles);
            QVERIFY2(!QTest::currentTestFailed(),
                     qPrintable(u"install, %1"_s.arg(faultCallNumber)));
            verifyFilesAfterRun(undo(), m_originalFiles, m_originalFiles);
        }
    }

    void applied_files_survive_a_power_cut_up_to_forty_seconds_later()
    {
        const DiskImage disk(m_folder.filePath(u"later"_s));
        setUpInstallationFolder(disk.folder());
        verifyFilesAfterRun(m_fixture->run(kShell, u"install"_s), m_installedFiles,
                            m_installedFiles);
        const QString copy = m_folder.filePath(u"copy.later"_s);
        for (int seconds = 0; seconds <= 40; seconds += 8) {
            QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, imageCopyCommand(disk.file(), copy)}), 0);
            verifyUndoAfterPowerCut(copy, m_installedFiles);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"%1 s"_s.arg(seconds)));
            if (seconds < 40)
                // The test must let real time pass, because the kernel writes its cache to the disk
                // on a timer.
                QTest::qWait(8000);
        }
    }

    void concurrent_runs_complete_or_are_refused()
    {
        setUpInstallationFolder(fastFolder());
        const QString concurrentInstallsCommand =
            u"dash \"$1\" install --home \"$2\" >\"$3/1\" 2>&1 & dash "
            u"\"$1\" install --home \"$2\" >\"$3/2\" "
            "2>&1; a=$?; wait $!; echo $a $?"_s;
        for (int attempt = 0; attempt < 50; ++attempt) {
            const QList<QByteArray> exitCodes =
                test::runProgram(u"dash"_s, {u"-c"_s, concurrentInstallsCommand, u"-"_s,
                                             m_fixture->script(), m_fixture->home, m_folder.path()})
                    .simplified()
                    .split(' ');
            QCOMPARE(exitCodes.size(), 2);
            // Each run either completes (exit code 0) or is refused (exit code 2).
            for (const QByteArray &code : exitCodes)
                QVERIFY2(code == "0" || code == "2", code.constData());
            QVERIFY(installationFilesMatch(exitCodes.contains("0") ? m_installedFiles
                                                                   : m_originalFiles));
            verifyFilesAfterRun(undo(), m_originalFiles, m_originalFiles);
            QVERIFY2(!QTest::currentTestFailed(), qPrintable(u"pair %1"_s.arg(attempt)));
        }
    }

    void cleanup() { m_fixture.reset(); }

private:
    static QString fastFolder()
    {
        return QFileInfo(u"/dev/shm"_s).isWritable() ? u"/dev/shm"_s : QDir::tempPath();
    }

    /// Returns a shell command that copies a disk image. It repeats the copy until both files are
    /// equal, because the kernel may write to the image meanwhile.
    static QString imageCopyCommand(const QString &disk, const QString &copy)
    {
        return u"until %3 --sparse=always '%1' '%2' && %4 -s '%1' '%2'; do :; done"_s.arg(
            disk, copy, test::findProgram(u"cp"_s), test::findProgram(u"cmp"_s));
    }

    /// Creates an installation folder below `parentFolder`, and takes snapshots of its files before
    /// and after "node.sh install".
    void setUpInstallationFolder(const QString &parentFolder)
    {
        // Root owns the folder, because the injected commands read the disk image.
        m_fixture = std::make_unique<BundleScriptFixture>(parentFolder, 0);
        m_originalFiles = productFiles(m_fixture->home);
        QCOMPARE(m_fixture->run(kShell, u"install"_s).exitCode, 0);
        m_installedFiles = productFiles(m_fixture->home);
        QVERIFY(!installationFilesMatch(m_originalFiles));
        verifyFilesAfterRun(undo(), m_originalFiles, {});
        createFaultInjectingWrappers();
    }

    static FolderSnapshot productFiles(const QString &home)
    {
        return BundleScriptFixture::snapshotProductFiles(home);
    }
    bool installationFilesMatch(const FolderSnapshot &expected) const
    {
        return test::firstDifference(productFiles(m_fixture->home), expected).isEmpty();
    }
    QStringList undoOptions() const { return {m_fixture->bundleId, u"--accept"_s, u"removal"_s}; }
    ScriptRun undo() const { return m_fixture->run(kShell, u"undo"_s, undoOptions()); }

    /// Edits the bundle's node.sh and its parts, so that they work only with those of `version`.
    void setScriptVersion(const QString &version) const
    {
        const QString command = uR"sh(cd "$0" && sed -i "2i script_version=$1" das-setup/node.sh &&
                sed -i "1i [ \$script_version = $1 ] || exit 9" das-setup/lib/* &&
                sums=$(cut -c 67- das-setup/SHA256SUMS | xargs -d '\n' sha256sum) &&
                echo "$sums" >das-setup/SHA256SUMS)sh"_s;
        QCOMPARE(QProcess::execute(u"sh"_s, {u"-c"_s, command, m_fixture->bundle, version}), 0);
    }

    /// Returns the files with the record, and the names of the backups and of all leftovers.
    FolderSnapshot wholeState() const
    {
        FolderSnapshot state = test::withoutModificationTimes(test::snapshotTree(m_fixture->home));
        static const QRegularExpression processId(u"-[0-9]+$"_s);
        for (QString name : QDir(m_fixture->home + u"/das-setup-backup"_s).entryList())
            state.insert(u"backup "_s + name.remove(processId), {});
        return state;
    }

    /// Kills `command` before each of its programs. Mixed files must be marked, and a repetition
    /// must have the result of an undisturbed command.
    void verifyRepetitionAfterEachKill(const QString &command) const
    {
        const QString &home = m_fixture->home;
        const QString saved = m_fixture->folder.filePath(u"saved"_s);
        const auto copyFolder = [](const QString &from, const QString &to) {
            return QDir(to).removeRecursively() &&
                   QProcess::execute(u"cp"_s, {u"-a"_s, from, to}) == 0;
        };
        const QStringList options = command == "undo"_L1 ? undoOptions() : QStringList();
        QVERIFY(copyFolder(home, saved));
        const FolderSnapshot filesBefore = productFiles(home);
        VERIFY_RUN(m_fixture->run(kShell, command, options), 0, "");
        const FolderSnapshot filesAfter = productFiles(home);
        QVERIFY(!installationFilesMatch(filesBefore));
        const FolderSnapshot expected = wholeState();
        int callNumber = 1;
        for (; copyFolder(saved, home) && runUntilKilled(command, callNumber, kKillCommand);
             ++callNumber) {
            if (!QFile::exists(m_fixture->script())) { // The undo deletes it when it is complete.
                QVERIFY(installationFilesMatch(filesAfter));
                QVERIFY(
                    !QDirIterator(home, {u"node.txt"_s}, QDir::Files, QDirIterator::Subdirectories)
                         .hasNext());
                continue;
            }
            if (!installationFilesMatch(filesBefore) && !installationFilesMatch(filesAfter)) {
                VERIFY_RUN(m_fixture->run(kShell, u"status"_s), 1, "[interrupted]");
                const auto check =
                    m_fixture->run(kShell, command, options + QStringList{u"--check"_s});
                QVERIFY(check.mentions("this comparison may be wrong"));
            }
            VERIFY_RUN(m_fixture->run(kShell, command, options), 0, "");
            const QString difference = test::firstDifference(wholeState(), expected);
            QVERIFY2(difference.isEmpty(),
                     qPrintable(u"%1, call %2: %3"_s.arg(command).arg(callNumber).arg(difference)));
        }
        QVERIFY2(callNumber > 15, qPrintable(u"only %1 calls were counted"_s.arg(callNumber)));
    }

    /// Verifies that a successful run left `filesOnSuccess`, or that a failed run reported its
    /// failure and left `filesOnFailure`.
    void verifyFilesAfterRun(const ScriptRun &run, const FolderSnapshot &filesOnSuccess,
                             const FolderSnapshot &filesOnFailure) const
    {
        const bool hasSucceeded = run.exitCode == 0;
        const bool reportsCleanFailure = run.output.contains(u"Nothing was changed"_s) ||
                                         run.output.contains(u"were restored"_s);
        QVERIFY2(hasSucceeded || reportsCleanFailure, qPrintable(run.output));
        const QString firstFileDifference = test::firstDifference(
            productFiles(m_fixture->home), hasSucceeded ? filesOnSuccess : filesOnFailure);
        QVERIFY2(firstFileDifference.isEmpty(),
                 qPrintable(firstFileDifference + u'\n' + run.output));
    }

    /// Mounts a copy of the disk image, as a host would after a power cut, and verifies that
    /// "node.sh undo" restores the original files.
    void verifyUndoAfterPowerCut(const QString &copy, const FolderSnapshot &expected) const
    {
        const DiskImage disk(m_folder.filePath(u"found"_s), copy);
        QVERIFY(disk.isMounted());
        const QString home =
            disk.folder() + m_fixture->home.mid(QFileInfo(m_fixture->folder.path()).path().size());
        if (expected == m_installedFiles)
            QCOMPARE(test::firstDifference(productFiles(home), m_installedFiles), QString());
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(kShell.first(),
                      QStringList{m_fixture->script(), u"undo"_s, u"--home"_s, home} +
                          undoOptions());
        process.waitForFinished();
        QVERIFY2(process.exitCode() == 0, process.readAll().constData());
        QCOMPARE(test::firstDifference(productFiles(home), m_originalFiles), QString());
    }

    /// Runs node.sh, and executes the shell command `action` before the script's external command
    /// number `faultCallNumber`. Returns true if that killed the script.
    bool runUntilKilled(const QString &command, int faultCallNumber, const QString &action) const
    {
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u"count"_s),
                                        QByteArray::number(faultCallNumber) + '\n');
        BundleScriptFixture::createFile(m_fixture->folder.filePath(u"deed"_s),
                                        action.toUtf8() + '\n');
        const ScriptRun run =
            m_fixture->run(kShell, command, command == "undo"_L1 ? undoOptions() : QStringList(),
                           m_fixture->folder.filePath(u"tools"_s), [] { ::setpgid(0, 0); });
        return run.exitCode == -1;
    }

    /// Wraps every program that node.sh may call in a script that counts the calls, and that
    /// injects the fault at the chosen call.
    void createFaultInjectingWrappers() const
    {
        const QString text = QString::fromUtf8(shellFiles(nodeScriptPaths()));
        static const QRegularExpression word(u"\\b[a-z][a-z0-9]+\\b"_s);
        const QString wrapperScript =
            u"#!/bin/dash\nread -r n <'%1/count'\necho $((n - 1)) >'%1/count'\n"
            "[ $n != 1 ] || . '%1/deed'\nexec %2 \"$@\"\n"_s;
        for (auto match = word.globalMatch(text); match.hasNext();) {
            const QString name = match.next().captured();
            const QString wrapperPath = m_fixture->folder.filePath(u"tools/"_s + name);
            const QString program =
                QFileInfo::exists(wrapperPath) ? QString() : test::findProgram(name);
            if (!program.isEmpty())
                BundleScriptFixture::createFile(
                    wrapperPath, wrapperScript.arg(m_fixture->folder.path(), program).toUtf8(),
                    0755);
        }
    }

    QTemporaryDir m_folder;
    std::unique_ptr<BundleScriptFixture> m_fixture;
    FolderSnapshot m_originalFiles;
    FolderSnapshot m_installedFiles;
};

const test::Registration<TestInstallFaults> registration;

} // namespace das::tst_installfaults

#include "tst_installfaults.moc"
