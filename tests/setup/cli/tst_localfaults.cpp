#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/serverprocess.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das::tst_localfaults {

namespace {

/// A wrapper for mv, which makes each change visible, or for rmdir, which releases each lock. It
/// counts its calls, and kills every process of the namespace at the call whose number is in the
/// file "limit".
const QByteArray kKillingWrapper = R"sh(#!/bin/sh
folder=${0%/*}
echo >>"$folder/calls"
[ "$(wc -l <"$folder/calls")" -lt "$(cat "$folder/limit")" ] || { kill -KILL -1; exit; }
exec "/bin/${0##*/}" "$@"
)sh";

/// A wrapper for rm that is killed in the middle of its work. When it is to delete the file whose
/// path is in the file "limit", it deletes that one first, and kills every process of the
/// namespace.
const QByteArray kKilledRm = R"sh(#!/bin/sh
for operand; do
    case $operand in -*) continue ;; [!/]*) operand=$PWD/$operand ;; esac
    file=$(find "$operand" -path "${0%/bin/rm}/homes/receiver?/$(cat "${0%/rm}/limit")" 2>/dev/null)
    [ -z "$file" ] || { /bin/rm "$file"; kill -KILL -1; exit; }
done
exec /bin/rm "$@"
)sh";

/// Wrappers for sha256sum, with which node.sh verifies the files of a change before it makes it.
/// The first kills every process of the namespace. The second fails in the second folder, and notes
/// a call in the first.
const QByteArray kKilledVerification = R"sh(#!/bin/sh
[ "${1:-}" != -c ] || kill -KILL -1
exec /usr/bin/sha256sum "$@"
)sh";
const QByteArray kFailingVerification = R"sh(#!/bin/sh
case ${1:-}:$PWD in
-c:*receiver1) echo >>"${0%sha256sum}calls" ;;
-c:*receiver2) exit 1 ;;
esac
exec /usr/bin/sha256sum "$@"
)sh";

} // namespace

/// Runs `deploy --local` and `undo` on two folders, with kills and on real file systems that are
/// full, read-only or separate from each other. tst_installfaults has the faults of a single
/// folder.
class TestLocalFaults : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    QByteArray m_mountPoint;
    bool m_mayRemoveCluster = true;
    bool m_answersYes = false;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QStringList arguments(const QString &command) const
    {
        QStringList words{command, test::samplePlanPath(m_folder->path()), u"--local"_s};
        if (m_answersYes)
            words.append(u"--yes"_s);
        return command == "undo"_L1 && m_mayRemoveCluster ? words << u"--accept=remove-cluster"_s
                                                          : words;
    }
    test::CliRun run(const QString &command) const
    {
        return test::runCliCommand(arguments(command));
    }
    test::FolderSnapshot files() const
    {
        return test::withoutModificationTimes(test::snapshotTree(path(u"homes"_s)));
    }

    /// Moves the contents of `folder` to a file system of its own.
    void mountTmpfs(const QString &folder)
    {
        m_mountPoint = folder.toLocal8Bit();
        QVERIFY(QDir().rename(folder, path(u"contents"_s)) && QDir().mkpath(folder));
        QCOMPARE(::mount("none", m_mountPoint.constData(), "tmpfs", 0, "size=2m,mode=755"), 0);
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, path(u"contents/."_s), folder}), 0);
    }

    /// Returns the paths of all files in the installation folders, including those of the backups.
    QString remainingFiles() const
    {
        QStringList paths;
        QDirIterator iterator(path(u"homes"_s), QDir::Files | QDir::Hidden,
                              QDirIterator::Subdirectories);
        while (iterator.hasNext())
            paths.append(iterator.next());
        return paths.join(u' ');
    }

    /// Changes the plan so that a deployment creates both installation folders.
    void useMissingFolders()
    {
        m_plan.source = path(u"pack"_s);
        QVERIFY(QDir().rename(m_plan.nodes.first().home, m_plan.source));
        QVERIFY(QDir(m_plan.nodes.last().home).removeRecursively());
        QVERIFY_OK(
            writeFile(test::samplePlanPath(m_folder->path()), planToJson(m_plan), kPublicFileMode));
    }

    /// Deploys an administrator's password, and prepares its change, which is a risk in both
    /// directions.
    void prepareRiskyChange()
    {
        qputenv("DAS_SETUP_ADMIN_PASSWORD", "first-admin");
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        qputenv("DAS_SETUP_ADMIN_PASSWORD", "second-admin");
        m_mayRemoveCluster = false;
        m_answersYes = true;
    }
    qsizetype countFoldersWithFirstPassword() const
    {
        return std::ranges::count_if(m_plan.nodes, [](const NodePlan &node) {
            return readFile(node.home + u"/repository/conf/user-mgt.xml"_s)
                ->contains("first-admin");
        });
    }

    /// Saves the folders for prepareRound(). Call it before the first deployment.
    void saveOriginalFolders() const
    {
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, path(u"homes"_s), path(u"originals"_s)}), 0);
    }

    /// Returns to the saved folders, and deploys to them if the `killed` command is an undo.
    ///
    /// A round of kills cannot continue with the folders of the last one. They are changed in
    /// parallel, so chance decides whether their last deployment has changed one of them or both.
    void prepareRound(const QString &killed) const
    {
        QVERIFY(QDir(path(u"homes"_s)).removeRecursively());
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, path(u"originals"_s), path(u"homes"_s)}), 0);
        if (killed == "undo"_L1)
            QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
    }

    /// Runs `command`, and kills it with all its processes at the call `limit` of `program`.
    /// Returns false if the command has ended before that call.
    bool runUntilKilled(const QString &command, int limit, const QString &program = u"mv"_s) const
    {
        return runWithWrapper(command, program, kKillingWrapper, QByteArray::number(limit));
    }

    /// Runs `command` with the script `wrapper` in place of `program`, and with `limit` in the file
    /// "limit". Returns true if the wrapper has killed it.
    bool runWithWrapper(const QString &command, const QString &program, const QByteArray &wrapper,
                        const QByteArray &limit) const
    {
        QDir().mkpath(path(u"bin"_s));
        QFile::remove(path(u"bin/calls"_s));
        if (!writeFile(path(u"bin/"_s + program), wrapper, kPrivateFileMode | QFile::ExeOwner) ||
            !writeFile(path(u"bin/limit"_s), limit, kPrivateFileMode))
            qFatal("cannot write the wrapper");
        QProcess process;
        process.start(u"unshare"_s, QStringList{u"--pid"_s, u"--fork"_s, u"--mount-proc"_s, u"sh"_s,
                                                u"-c"_s, uR"(PATH=$0:$PATH; "$@"; exit)"_s,
                                                path(u"bin"_s), test::cliProgram()} +
                                        arguments(command));
        process.waitForFinished(-1);
        return process.exitCode() != 0;
    }

private slots:
    void initTestCase()
    {
        // A private mount namespace hides the mounts of this test from other processes.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount");
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path(), {u"receiver1"_s, u"receiver2"_s});
        m_plan.spark = {};
        m_mayRemoveCluster = true;
        m_answersYes = false;
        qunsetenv("DAS_SETUP_ADMIN_PASSWORD");
        QVERIFY_OK(
            writeFile(test::samplePlanPath(m_folder->path()), planToJson(m_plan), kPublicFileMode));
    }

    void cleanup() { ::umount(m_mountPoint.constData()); }

    void folders_are_whole_once_a_command_has_followed_a_kill_data()
    {
        QTest::addColumn<QString>("killed");
        QTest::addColumn<QString>("next");
        QTest::newRow("deploy, then deploy") << u"deploy"_s << u"deploy"_s;
        QTest::newRow("deploy, then undo") << u"deploy"_s << u"undo"_s;
        QTest::newRow("undo, then undo") << u"undo"_s << u"undo"_s;
        QTest::newRow("undo, then deploy") << u"undo"_s << u"deploy"_s;
    }
    void folders_are_whole_once_a_command_has_followed_a_kill()
    {
        QFETCH(const QString, killed);
        QFETCH(const QString, next);
        // The record, and the lock of a killed command, are not a part of the configuration.
        const auto configuration = [this] {
            test::FolderSnapshot tree = test::withoutScriptCopies(files());
            tree.removeIf([](test::FolderSnapshot::iterator entry) {
                return entry.key().contains("das-setup-"_L1);
            });
            return tree;
        };
        const test::FolderSnapshot oldFiles = configuration();
        saveOriginalFolders();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        const test::FolderSnapshot newFiles = configuration();
        int killCount = 0;
        for (int limit = 1;; limit += 3, ++killCount) {
            prepareRound(killed);
            if (!runUntilKilled(killed, limit))
                break;
            const test::CliRun nextRun = run(next);
            QVERIFY2(nextRun.exitCode == ExitDone, (nextRun.out + nextRun.err).constData());
            QCOMPARE(
                test::firstDifference(configuration(), next == "deploy"_L1 ? newFiles : oldFiles),
                QString());
        }
        QVERIFY(killCount > 3);
    }

    /// A kill between the two folders leaves the second one to be copied from the first.
    void folder_that_is_copied_from_its_peer_gets_the_same_instructions()
    {
        const QString home = m_plan.nodes[1].home;
        const auto instructionsWithoutId = [&] {
            static const QRegularExpression idPattern(uR"(\d{8}T\d{9}Z\s+of\s+\S+\s+\S+)"_s);
            return QString::fromUtf8(readFile(home + u"/START-HERE.txt"_s).value_or(QByteArray()))
                .remove(idPattern);
        };
        const auto redeployedInstructions = [&] {
            test::runProgram(u"sh"_s, {home + u"/das-setup/node.sh"_s, u"undo"_s, u"all"_s,
                                       u"--accept"_s, u"removal"_s});
            return run(u"deploy"_s).exitCode == ExitDone ? instructionsWithoutId() : QString();
        };
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        const QString instructions = instructionsWithoutId();
        QCOMPARE(redeployedInstructions(), instructions);

        QFile launcher(m_plan.nodes[0].home + u"/bin/wso2server.sh"_s);
        QVERIFY(launcher.open(QIODevice::Append) && launcher.write("ulimit -n 8192\n") > 0);
        launcher.close();
        QVERIFY(!redeployedInstructions().isEmpty());
        QVERIFY(readFile(home + u"/das-setup/changes.diff"_s)
                    ->contains("bin/wso2server.sh is not copied"));
    }

    void created_folders_are_filled_or_removed_after_a_kill_data()
    {
        QTest::addColumn<QString>("killed");
        QTest::addColumn<int>("stride");
        QTest::newRow("deploy") << u"deploy"_s << 5;
        QTest::newRow("undo") << u"undo"_s << 3;
    }
    void created_folders_are_filled_or_removed_after_a_kill()
    {
        QFETCH(const QString, killed);
        QFETCH(const int, stride);
        useMissingFolders();
        saveOriginalFolders();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        const test::FolderSnapshot newFiles = test::withoutScriptCopies(files());
        int killCount = 0;
        for (int limit = 1;; limit += stride, ++killCount) {
            prepareRound(killed);
            if (!runUntilKilled(killed, limit))
                break;
            const test::CliRun nextRun = run(killed);
            QVERIFY2(nextRun.exitCode == ExitDone, (nextRun.out + nextRun.err).constData());
            // The other node is killed at any moment. After its last file is gone, nothing records
            // that its empty folder was to be removed.
            QCOMPARE(killed == "deploy"_L1
                         ? test::firstDifference(test::withoutScriptCopies(files()), newFiles)
                         : remainingFiles(),
                     QString());
        }
        QVERIFY(killCount > 3);
    }

    void undo_finishes_a_deletion_that_was_killed_data()
    {
        QTest::addColumn<QByteArray>("deletedFile");
        QTest::newRow("the script") << "das-setup/node.sh"_ba;
        QTest::newRow("the record of the unpacked product") << "das-setup-state/unpacked"_ba;
    }
    void undo_finishes_a_deletion_that_was_killed()
    {
        QFETCH(const QByteArray, deletedFile);
        useMissingFolders();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        QVERIFY(runWithWrapper(u"undo"_s, u"rm"_s, kKilledRm, deletedFile));
        QCOMPARE(run(u"undo"_s).exitCode, int(ExitDone));
        QCOMPARE(remainingFiles(), QString());
    }

    void repeated_undo_goes_back_only_one_deployment_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<int>("stride");
        QTest::newRow("while files are replaced") << u"mv"_s << 3;
        QTest::newRow("while the locks are released") << u"rmdir"_s << 1;
    }
    void repeated_undo_goes_back_only_one_deployment()
    {
        QFETCH(const QString, program);
        QFETCH(const int, stride);
        const QString file = m_plan.nodes.last().home + u"/repository/conf/axis2/axis2.xml"_s;
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        const QByteArray previous = readFile(file).value();
        m_plan.cluster.domain = u"changed"_s;
        m_mayRemoveCluster = false;
        QVERIFY_OK(
            writeFile(test::samplePlanPath(m_folder->path()), planToJson(m_plan), kPublicFileMode));
        int killCount = 0;
        for (int limit = 1;; limit += stride, ++killCount) {
            QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
            if (!runUntilKilled(u"undo"_s, limit, program))
                break;
            const test::CliRun nextRun = run(u"undo"_s);
            QVERIFY2(nextRun.exitCode == ExitDone, (nextRun.out + nextRun.err).constData());
            QCOMPARE(readFile(file).value(), previous);
        }
        QVERIFY(killCount >= m_plan.nodes.size());
    }

    void interrupted_undo_is_finished_without_another_confirmation()
    {
        prepareRiskyChange();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        // The undo is killed when it first verifies its copies, so no folder has changed yet.
        QVERIFY(runWithWrapper(u"undo"_s, u"sha256sum"_s, kKilledVerification, {}));
        QCOMPARE(countFoldersWithFirstPassword(), 0);
        m_answersYes = false;
        const test::CliRun nextRun = run(u"undo"_s);
        QVERIFY2(nextRun.exitCode == ExitDone, (nextRun.out + nextRun.err).constData());
        QCOMPARE(countFoldersWithFirstPassword(), 2);
    }

    void rollback_of_a_risky_change_needs_no_confirmation()
    {
        prepareRiskyChange();
        QVERIFY(runWithWrapper(u"deploy"_s, u"sha256sum"_s, kFailingVerification, {}));
        QVERIFY(QFile::exists(path(u"bin/calls"_s)));
        QCOMPARE(countFoldersWithFirstPassword(), 2);
    }

    void full_disk_leaves_every_folder_unchanged_data()
    {
        QTest::addColumn<qsizetype>("room");
        for (const qsizetype room : {0, 4, 16, 40, 80})
            QTest::addRow("%d KiB left", int(room)) << room;
    }
    void full_disk_leaves_every_folder_unchanged()
    {
        QFETCH(const qsizetype, room);
        const QString home = m_plan.nodes.last().home;
        mountTmpfs(home);
        QVERIFY_OK(writeFile(home + u"/filler"_s,
                             QByteArray(QStorageInfo(home).bytesAvailable() - room * 1024, 'x'),
                             kPublicFileMode));
        const test::FolderSnapshot before = files();
        const test::CliRun failedRun = run(u"deploy"_s);
        QVERIFY2(failedRun.exitCode == ExitIssuesFound &&
                     failedRun.out.contains("failed       receiver2") &&
                     failedRun.out.contains("space"),
                 (failedRun.out + failedRun.err).constData());
        QCOMPARE(test::firstDifference(files(), before), QString());
    }

    void read_only_folder_is_refused_before_any_folder_is_written()
    {
        mountTmpfs(m_plan.nodes.last().home);
        QCOMPARE(
            ::mount("none", m_mountPoint.constData(), nullptr, MS_REMOUNT | MS_RDONLY, nullptr), 0);
        const test::CliRun refusedRun = run(u"deploy"_s);
        QVERIFY2(refusedRun.out.contains("read-only file system"),
                 (refusedRun.out + refusedRun.err).constData());
        QVERIFY(!QFileInfo::exists(m_plan.nodes.first().home + u"/das-setup"_s));
    }

    void backups_may_be_on_another_file_system()
    {
        const QString home = m_plan.nodes.last().home;
        QVERIFY(QDir().mkpath(home + u"/das-setup-backup"_s));
        mountTmpfs(home + u"/das-setup-backup"_s);
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        QVERIFY(QFileInfo::exists(home + u"/START-HERE.txt"_s));
        QVERIFY(QFileInfo::exists(home + u"/das-setup/cluster/runbook.html"_s));
    }

    void subfolder_on_another_file_system_is_written_and_restored()
    {
        mountTmpfs(m_plan.nodes.last().home + u"/repository/conf"_s);
        const test::FolderSnapshot before = files();
        QCOMPARE(run(u"deploy"_s).exitCode, int(ExitDone));
        QCOMPARE(run(u"undo"_s).exitCode, int(ExitDone));
        QCOMPARE(test::firstDifference(files(), before), QString());
    }
};

const test::Registration<TestLocalFaults> registration;

} // namespace das::tst_localfaults

#include "tst_localfaults.moc"
