#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "support/faultpoints.h"
#include "support/resultmacros.h"
#include "support/sanitizers.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_applykilled {

using test::FolderSnapshot;
using test::InjectedFault;

namespace {

constexpr int kHomeCount = 7;

/// Returns a folder name that would break careless shell quoting or a line-based list.
QString hostileFolderName(int number)
{
    static const QStringList names{
        u"receiver1"_s,   u"two words"_s,   u"it's \"quoted\""_s, u"Empfänger-エージェント"_s,
        u"line\nbreak"_s, u"$(date) ; #"_s, u"trailing "_s};
    return names[number];
}

void createFile(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

/// Creates seven small installation folders. One of them contains a symbolic link.
void createHomes(const QString &folder)
{
    for (int i = 0; i < kHomeCount; ++i) {
        const QString home = folder + u'/' + hostileFolderName(i);
        createFile(home + u"/bin/version.txt"_s, "WSO2 Data Analytics Server v3.0.0");
        createFile(home + u"/conf/axis2.xml"_s, "<axis2 node='stock'/>");
        createFile(home + u"/conf/carbon.xml"_s, "<carbon/>\n");
        QVERIFY(QFile::setPermissions(home + u"/conf/axis2.xml"_s,
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup));
    }
    const QString installationWithSymlink = folder + u'/' + hostileFolderName(1);
    createFile(installationWithSymlink + u"/common/carbon.xml"_s, "<carbon/>\n");
    QVERIFY(QFile::remove(installationWithSymlink + u"/conf/carbon.xml"_s));
    QVERIFY(
        QFile::link(u"../common/carbon.xml"_s, installationWithSymlink + u"/conf/carbon.xml"_s));
}

QList<HomeChanges> plannedChanges(const QString &folder)
{
    QList<HomeChanges> homes;
    for (int i = 0; i < kHomeCount; ++i) {
        const QByteArray number = QByteArray::number(i);
        homes.append({u"node"_s + QString::number(i),
                      folder + u'/' + hostileFolderName(i),
                      {{u"conf/axis2.xml"_s,
                        "<axis2 node='stock'/>",
                        "<axis2 node='" + number + "'/>",
                        0640,
                        false,
                        false,
                        {}},
                       {u"conf/carbon.xml"_s,
                        "<carbon/>\n",
                        "<carbon node='" + number + "'/>\n",
                        0644,
                        false,
                        false,
                        {}},
                       {u"lib/ext/driver.jar"_s, {}, "jar", 0644, true, true, {}}}});
    }
    return homes;
}

/// A fault is injected at every Nth system call. Builds with a sanitizer test only every seventh
/// call, because fork() is slow there.
constexpr int kFaultInjectionInterval = DAS_HAS_SANITIZER ? 7 : 1;

QStringList homePaths(const QList<HomeChanges> &homes)
{
    QStringList paths;
    for (const HomeChanges &home : homes)
        paths.append(home.home);
    return paths;
}

/// Runs `work` in a child process, with `fault` injected at the system call number `faultPoint`.
/// Returns true if the child was killed.
bool runUntilKilled(InjectedFault fault, int faultPoint, const std::function<void()> &work)
{
    const pid_t child = ::fork();
    if (child == 0) {
        test::injectFaultAtCall(fault, faultPoint);
        work();
        ::_exit(0);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return WIFSIGNALED(status);
}

} // namespace

class TestApplyKilled : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        // Prefer a RAM disk, because these tests flush files to disk hundreds of times.
        const QString ramDisk = u"/dev/shm"_s;
        const QString parentFolder = QFileInfo(ramDisk).isWritable() ? ramDisk : QDir::tempPath();
        m_folder = std::make_unique<QTemporaryDir>(parentFolder + u"/tst_applykilled-XXXXXX"_s);
        createHomes(m_folder->path());
        for (const QString &home : homePaths(changes()))
            m_originalSnapshots.insert(home, test::snapshotTree(home));
    }

    void cleanup()
    {
        test::injectFaultAtCall(InjectedFault::None, 0);
        m_originalSnapshots.clear();
    }

    void restore_recovers_from_a_kill_at_any_call_of_apply()
    {
        int faultPoint = 1;
        for (; runUntilKilled(InjectedFault::Kill, faultPoint,
                              [this] { std::ignore = deployToInstallationFolders(changes(), {}); });
             faultPoint += kFaultInjectionInterval) {
            const Result<RestoreOutcome> restored =
                restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse);
            QVERIFY_OK(restored);
            QVERIFY(restored->edited.isEmpty());
            QVERIFY2(
                hasOriginalFiles(),
                qPrintable(u"killed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
            removeBackups();
        }
        QVERIFY2(faultPoint > 300, "too few calls were counted: are they still intercepted?");
        QVERIFY(hasDeployedFiles());
    }

    void second_apply_completes_after_a_kill_at_any_call()
    {
        int faultPoint = 1;
        for (; runUntilKilled(InjectedFault::Kill, faultPoint,
                              [this] { std::ignore = deployToInstallationFolders(changes(), {}); });
             faultPoint += kFaultInjectionInterval) {
            QVERIFY_OK(recoverInterruptedDeployments(homePaths(changes())));
            if (!hasDeployedFiles()) {
                QVERIFY2(
                    hasOriginalFiles(),
                    qPrintable(
                        u"killed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
                QVERIFY_OK(deployToInstallationFolders(changes(), {}));
            }
            QVERIFY2(
                hasDeployedFiles(),
                qPrintable(u"killed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
            QVERIFY_OK(restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse));
            QVERIFY2(
                hasOriginalFiles(),
                qPrintable(u"killed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
            removeBackups();
        }
        QVERIFY(faultPoint > 300);
    }

    void second_restore_completes_after_a_kill_at_any_call()
    {
        QVERIFY_OK(deployToInstallationFolders(changes(), {}));
        const auto restore = [this] {
            std::ignore =
                restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse);
        };
        for (int faultPoint = 1; runUntilKilled(InjectedFault::Kill, faultPoint, restore);
             faultPoint += kFaultInjectionInterval) {
            QVERIFY_OK(restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse));
            QVERIFY2(
                hasOriginalFiles(),
                qPrintable(u"killed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
            removeBackups();
            QVERIFY_OK(deployToInstallationFolders(changes(), {}));
        }
        QVERIFY(hasOriginalFiles());
    }

    void files_are_synced_before_they_are_renamed()
    {
        test::injectFaultAtCall(InjectedFault::None, 0);
        QVERIFY_OK(deployToInstallationFolders(changes(), {}));
        QCOMPARE(test::crashUnsafeRenameCount(), 0);
        QVERIFY_OK(restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse));
        QCOMPARE(test::crashUnsafeRenameCount(), 0);
    }

    void failure_at_any_call_restores_all_files_data()
    {
        QTest::addColumn<int>("fault");
        QTest::newRow("no space left") << int(InjectedFault::NoSpace);
        QTest::newRow("input/output error") << int(InjectedFault::Fail);
    }
    void failure_at_any_call_restores_all_files()
    {
        QFETCH(const int, fault);
        int failureCount = 0;
        for (int faultPoint = 1;; faultPoint += kFaultInjectionInterval) {
            test::injectFaultAtCall(InjectedFault(fault), faultPoint);
            const Result<QList<DeployedFolder>> deploymentResult =
                deployToInstallationFolders(changes(), {});
            const bool wasFaultInjected = test::fileSystemCallCount() >= faultPoint;
            test::injectFaultAtCall(InjectedFault::None, 0);
            if (!wasFaultInjected)
                break;
            if (deploymentResult) {
                // If the deployment reports success despite the fault, all files must be new.
                QVERIFY2(hasDeployedFiles(),
                         qPrintable(QString::number(faultPoint) + m_firstFileDifference));
                QVERIFY_OK(
                    restoreInstallationFolders(homePaths(changes()), EditedFilePolicy::Refuse));
            } else {
                ++failureCount;
                QVERIFY(!deploymentResult.error().message.isEmpty());
            }
            QVERIFY2(
                hasOriginalFiles(),
                qPrintable(u"failed at call %1: %2"_s.arg(faultPoint).arg(m_firstFileDifference)));
            removeBackups();
        }
        QVERIFY(failureCount > 200 / kFaultInjectionInterval);
    }

private:
    QList<HomeChanges> changes() const { return plannedChanges(m_folder->path()); }

    /// Removes the backups that earlier test iterations left, because they would slow the test
    /// down.
    void removeBackups() const
    {
        for (const HomeChanges &home : changes())
            QDir(backupFolder(home.home)).removeRecursively();
    }

    bool hasOriginalFiles()
    {
        for (auto home = m_originalSnapshots.cbegin(); home != m_originalSnapshots.cend(); ++home) {
            m_firstFileDifference = test::firstDifference(test::snapshotTree(home.key()), *home);
            if (!m_firstFileDifference.isEmpty())
                return false;
        }
        return true;
    }

    bool hasDeployedFiles()
    {
        for (const HomeChanges &home : changes()) {
            FolderSnapshot expected =
                test::withoutModificationTimes(m_originalSnapshots.value(home.home));
            expected[u"conf/axis2.xml"_s].content = qUncompress(home.files[0].compressedContent);
            const QString carbonXmlPath = home.home.endsWith(hostileFolderName(1))
                                              ? u"common/carbon.xml"_s
                                              : u"conf/carbon.xml"_s;
            expected[carbonXmlPath].content = qUncompress(home.files[1].compressedContent);
            test::TreeEntry folder = expected[u"conf"_s];
            expected.insert(u"lib"_s, folder);
            expected.insert(u"lib/ext"_s, folder);
            test::TreeEntry jar = expected[u"bin/version.txt"_s];
            jar.content = "jar";
            expected.insert(u"lib/ext/driver.jar"_s, jar);
            m_firstFileDifference = test::firstDifference(
                test::withoutModificationTimes(test::snapshotTree(home.home)), expected);
            if (!m_firstFileDifference.isEmpty())
                return false;
        }
        return true;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QMap<QString, FolderSnapshot> m_originalSnapshots;
    QString m_firstFileDifference;
};

const test::Registration<TestApplyKilled> registration;

} // namespace das::tst_applykilled

#include "tst_applykilled.moc"
