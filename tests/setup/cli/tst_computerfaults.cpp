#include "base/pack/zippack.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "setup/output/clusterchange.h"
#include "setup/output/samplepackzip.h"
#include "setup/output/stagedfolder.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>

namespace das::tst_computerfaults {

/// Kills `bundle` at its file operations, and gives it and `deploy --local` a disk that becomes
/// full at them. The exhaustive test tries each operation, and the other one a sample of them.
class TestComputerFaults : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    void savePlan() const
    {
        QVERIFY_OK(writeFile(path(u"plan.dasplan"_s), planToJson(m_plan), kPublicFileMode));
    }
    QStringList bundleCommand() const
    {
        return {u"bundle"_s, path(u"plan.dasplan"_s), u"--out"_s, path(u"disk/out"_s)};
    }

    /// Saves two sets in the folder "sets", and leaves a plan with a further change.
    void prepareThirdSet()
    {
        for (const int days : {10, 20}) {
            m_plan.eventStore.eventRetentionDays = days;
            savePlan();
            QCOMPARE(test::runCliCommand(bundleCommand()).exitCode, 0);
        }
        QVERIFY_OK(writeFile(path(u"disk/out/cluster/ports.csv"_s), "edited", kPublicFileMode));
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, path(u"disk/out"_s), path(u"sets"_s)}), 0);
        m_plan.eventStore.eventRetentionDays = 30;
        savePlan();
    }
    void restoreTwoSets() const
    {
        QVERIFY(QDir(path(u"disk/out"_s)).removeRecursively());
        QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, path(u"sets"_s), path(u"disk/out"_s)}), 0);
    }
    /// Repeats `bundle`, which must name its change, and keep the earlier sets and the edited file.
    void verifyRepeatedSet(const QString &round) const
    {
        const test::CliRun run = test::runCliCommand(bundleCommand());
        QVERIFY2(run.exitCode == 0 && run.err.contains("20 → 30"),
                 qPrintable(round + QString::fromUtf8(run.err)));
        QList<int> days;
        for (const ClusterChange &change : changesFromJson(readExportNote(path(u"disk/out"_s))))
            days.append(change.plan.eventStore.eventRetentionDays);
        QCOMPARE(days, (QList{10, 20, 30}));
        QCOMPARE(readFile(path(u"disk/out/cluster/ports.csv~"_s)).value_or(QByteArray()), "edited");
        QVERIFY2(filesOnDisk().filter(u"/.das-setup-"_s).size() == 1,
                 qPrintable(round + filesOnDisk().join(u' ')));
    }

    QStringList filesOnDisk() const
    {
        QStringList paths;
        for (QDirIterator files(path(u"disk"_s), QDir::Files | QDir::Hidden,
                                QDirIterator::Subdirectories);
             files.hasNext();)
            paths.append(files.next());
        return paths;
    }
    /// Leaves the disk `count` more blocks or inodes, whichever `resource` names.
    void limitDisk(const QByteArray &resource, int count) const
    {
        const QByteArray disk = QFile::encodeName(path(u"disk"_s));
        struct statvfs usage{};
        QCOMPARE(::statvfs(disk.constData(), &usage), 0);
        const quint64 used = resource == "nr_blocks" ? usage.f_blocks - usage.f_bfree
                                                     : usage.f_files - usage.f_ffree;
        const QByteArray options = resource + '=' + QByteArray::number(used + quint64(count));
        QCOMPARE(::mount(nullptr, disk.constData(), nullptr, MS_REMOUNT, options.constData()), 0);
    }

    static void addResources()
    {
        QTest::addColumn<QByteArray>("resource");
        QTest::newRow("blocks") << "nr_blocks"_qba;
        QTest::newRow("inodes") << "nr_inodes"_qba;
    }
    /// Returns the number that follows `number` in a round of faults.
    static int next(int number) { return number + 1 + (test::isExhaustiveRun() ? 0 : number / 2); }

    static constexpr int kPlenty = 100'000;

private slots:
    void initTestCase()
    {
        // A private mount namespace hides the mounts of this test from other processes.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount");
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::MinimumHa, kSamplePackProductId);
        m_plan.source = writeSamplePack(m_folder->path()).value();
        m_plan.deploymentSync = {};
        QVERIFY(QDir().mkpath(path(u"disk"_s)));
        QCOMPARE(::mount("none", qPrintable(path(u"disk"_s)), "tmpfs", 0,
                         "size=400m,nr_inodes=100k,mode=755"),
                 0);
        QVERIFY_OK(
            writeFile(path(u"disk/.used"_s), "A limit of 0 would mean none.", kPublicFileMode));
    }

    void cleanup() { ::umount(qPrintable(path(u"disk"_s))); }

    void killed_bundle_names_its_change_when_it_is_repeated_data()
    {
        QTest::addColumn<QString>("call");
        for (const char *call : {"rename", "unlink", "mkdir", "rmdir", "linkat"})
            QTest::newRow(call) << QString::fromLatin1(call);
    }
    void killed_bundle_names_its_change_when_it_is_repeated()
    {
        QFETCH(const QString, call);
        prepareThirdSet();
        int number = 1;
        for (; !QTest::currentTestFailed(); number = next(number)) {
            restoreTwoSets();
            QProcess killed;
            killed.start(u"strace"_s,
                         QStringList{u"-o"_s, u"/dev/null"_s, u"-e"_s,
                                     u"inject=/^%1:signal=KILL:when=%2"_s.arg(call).arg(number),
                                     test::cliProgram()} +
                             bundleCommand());
            QVERIFY(killed.waitForFinished(-1));
            if (killed.exitStatus() == QProcess::NormalExit)
                break;
            verifyRepeatedSet(u"call %1: "_s.arg(number));
        }
        QCOMPARE_GT(number, 1);
    }

    void full_disk_keeps_the_earlier_sets_data() { addResources(); }
    void full_disk_keeps_the_earlier_sets()
    {
        QFETCH(const QByteArray, resource);
        prepareThirdSet();
        for (int count = 0; !QTest::currentTestFailed(); count = next(count)) {
            restoreTwoSets();
            limitDisk(resource, count);
            const test::CliRun run = test::runCliCommand(bundleCommand());
            limitDisk(resource, kPlenty);
            if (run.exitCode == 0) {
                QCOMPARE_GT(count, 0);
                return;
            }
            verifyRepeatedSet(u"%1 free: "_s.arg(count));
        }
    }

    void full_disk_leaves_no_lock_and_no_part_of_a_pack_data() { addResources(); }
    void full_disk_leaves_no_lock_and_no_part_of_a_pack()
    {
        QFETCH(const QByteArray, resource);
        for (NodePlan &node : m_plan.nodes)
            node.localFolder = path(u"disk/homes/"_s + node.id);
        savePlan();
        const QStringList command{u"deploy"_s, path(u"plan.dasplan"_s), u"--local"_s, u"--yes"_s};
        for (int count = 0; !QTest::currentTestFailed(); count = next(count)) {
            QVERIFY(QDir(path(u"disk/homes"_s)).removeRecursively());
            limitDisk(resource, count);
            const test::CliRun failed = test::runCliCommand(command);
            limitDisk(resource, kPlenty);
            if (failed.exitCode == 0) {
                QCOMPARE_GT(count, 0);
                return;
            }
            const QStringList files = filesOnDisk();
            const QString round =
                u"%1 free: %2 %3"_s.arg(count).arg(QString::fromUtf8(failed.err), files.join(u' '));
            static const QRegularExpression leftover(
                uR"(lock|/pack[/.]|/node\d\.\d|das-setup-removed)"_s);
            QVERIFY2(files.filter(leftover).isEmpty(), qPrintable(round));
            const test::CliRun repeated = test::runCliCommand(command);
            QVERIFY2(repeated.exitCode == 0, qPrintable(round + QString::fromUtf8(repeated.err)));
        }
    }
};

const test::Registration<TestComputerFaults> registration;

} // namespace das::tst_computerfaults

#include "tst_computerfaults.moc"
