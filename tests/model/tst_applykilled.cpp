#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "support/faultpoints.h"
#include "support/resultmacros.h"
#include "support/sanitizers.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

using test::FolderSnapshot;
using test::InjectedFault;

namespace {

constexpr int kHomes = 7;

/// Names that a shell or a list of lines would stumble over.
QString homeName(int number)
{
    static const QStringList names{
        u"receiver1"_s,   u"two words"_s,   u"it's \"quoted\""_s, u"Empfänger-エージェント"_s,
        u"line\nbreak"_s, u"$(date) ; #"_s, u"trailing "_s};
    return names[number];
}

void write(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

/// Seven small homes, one of them with symbolic links inside.
void makeHomes(const QString &folder)
{
    for (int i = 0; i < kHomes; ++i) {
        const QString home = folder + u'/' + homeName(i);
        write(home + u"/bin/version.txt"_s, "WSO2 Data Analytics Server v3.0.0");
        write(home + u"/conf/axis2.xml"_s, "<axis2 node='stock'/>");
        write(home + u"/conf/carbon.xml"_s, "<carbon/>\n");
        QVERIFY(QFile::setPermissions(home + u"/conf/axis2.xml"_s,
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup));
    }
    const QString linked = folder + u'/' + homeName(1);
    write(linked + u"/common/carbon.xml"_s, "<carbon/>\n");
    QVERIFY(QFile::remove(linked + u"/conf/carbon.xml"_s));
    QVERIFY(QFile::link(u"../common/carbon.xml"_s, linked + u"/conf/carbon.xml"_s));
}

QList<HomeChanges> changesOf(const QString &folder)
{
    QList<HomeChanges> homes;
    for (int i = 0; i < kHomes; ++i) {
        const QByteArray number = QByteArray::number(i);
        homes.append({u"node"_s + QString::number(i),
                      folder + u'/' + homeName(i),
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

/// Every call, but for a sanitizer, with which a process takes long to make.
constexpr int kStep = DAS_HAS_SANITIZER ? 7 : 1;

QStringList pathsOf(const QList<HomeChanges> &homes)
{
    QStringList paths;
    for (const HomeChanges &home : homes)
        paths.append(home.home);
    return paths;
}

/// Runs `work` in a process of its own; true if it was killed.
bool isKilled(InjectedFault fault, int point, const std::function<void()> &work)
{
    const pid_t child = ::fork();
    if (child == 0) {
        test::injectFaultAtCall(fault, point);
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
        // Each round waits hundreds of times for the disk, unless it is none.
        const QString memory = u"/dev/shm"_s;
        const QString place = QFileInfo(memory).isWritable() ? memory : QDir::tempPath();
        m_folder = std::make_unique<QTemporaryDir>(place + u"/tst_applykilled-XXXXXX"_s);
        makeHomes(m_folder->path());
        for (const QString &home : pathsOf(changes()))
            m_oldHomes.insert(home, test::snapshotTree(home));
    }

    void cleanup()
    {
        test::injectFaultAtCall(InjectedFault::None, 0);
        m_oldHomes.clear();
    }

    void restore_recovers_from_a_kill_at_any_call_of_apply()
    {
        int point = 1;
        for (; isKilled(InjectedFault::Kill, point,
                        [this] { std::ignore = applyToHomes(changes(), {}); });
             point += kStep) {
            const Result<RestoreOutcome> restored =
                restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse);
            QVERIFY_OK(restored);
            QVERIFY(restored->edited.isEmpty());
            QVERIFY2(isOld(), qPrintable(u"killed at call %1: %2"_s.arg(point).arg(m_difference)));
            forgetBackups();
        }
        QVERIFY2(point > 300, "too few calls were counted: are they still intercepted?");
        QVERIFY(isNew());
    }

    void second_apply_completes_after_a_kill_at_any_call()
    {
        int point = 1;
        for (; isKilled(InjectedFault::Kill, point,
                        [this] { std::ignore = applyToHomes(changes(), {}); });
             point += kStep) {
            QVERIFY_OK(recoverInterruptedDeployments(pathsOf(changes())));
            if (!isNew()) {
                QVERIFY2(isOld(),
                         qPrintable(u"killed at call %1: %2"_s.arg(point).arg(m_difference)));
                QVERIFY_OK(applyToHomes(changes(), {}));
            }
            QVERIFY2(isNew(), qPrintable(u"killed at call %1: %2"_s.arg(point).arg(m_difference)));
            QVERIFY_OK(restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse));
            QVERIFY2(isOld(), qPrintable(u"killed at call %1: %2"_s.arg(point).arg(m_difference)));
            forgetBackups();
        }
        QVERIFY(point > 300);
    }

    void second_restore_completes_after_a_kill_at_any_call()
    {
        QVERIFY_OK(applyToHomes(changes(), {}));
        const auto restore = [this] {
            std::ignore = restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse);
        };
        for (int point = 1; isKilled(InjectedFault::Kill, point, restore); point += kStep) {
            QVERIFY_OK(restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse));
            QVERIFY2(isOld(), qPrintable(u"killed at call %1: %2"_s.arg(point).arg(m_difference)));
            forgetBackups();
            QVERIFY_OK(applyToHomes(changes(), {}));
        }
        QVERIFY(isOld());
    }

    void files_are_synced_before_they_are_renamed()
    {
        test::injectFaultAtCall(InjectedFault::None, 0);
        QVERIFY_OK(applyToHomes(changes(), {}));
        QCOMPARE(test::crashUnsafeRenameCount(), 0);
        QVERIFY_OK(restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse));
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
        int failures = 0;
        for (int point = 1;; point += kStep) {
            test::injectFaultAtCall(InjectedFault(fault), point);
            const Result<QList<AppliedHome>> applied = applyToHomes(changes(), {});
            const bool isReached = test::fileSystemCallCount() >= point;
            test::injectFaultAtCall(InjectedFault::None, 0);
            if (!isReached)
                break;
            if (applied) {
                // Nothing that a file system calls a success may be half done.
                QVERIFY2(isNew(), qPrintable(QString::number(point) + m_difference));
                QVERIFY_OK(restoreHomes(pathsOf(changes()), EditedFilePolicy::Refuse));
            } else {
                ++failures;
                QVERIFY(!applied.error().message.isEmpty());
            }
            QVERIFY2(isOld(), qPrintable(u"failed at call %1: %2"_s.arg(point).arg(m_difference)));
            forgetBackups();
        }
        QVERIFY(failures > 200 / kStep);
    }

private:
    QList<HomeChanges> changes() const { return changesOf(m_folder->path()); }

    /// Backups of earlier rounds would only cost time.
    void forgetBackups() const
    {
        for (const HomeChanges &home : changes())
            QDir(backupFolder(home.home)).removeRecursively();
    }

    bool isOld()
    {
        for (auto home = m_oldHomes.cbegin(); home != m_oldHomes.cend(); ++home) {
            m_difference = test::firstDifference(test::snapshotTree(home.key()), *home);
            if (!m_difference.isEmpty())
                return false;
        }
        return true;
    }

    bool isNew()
    {
        for (const HomeChanges &home : changes()) {
            FolderSnapshot expected = test::withoutModificationTimes(m_oldHomes.value(home.home));
            expected[u"conf/axis2.xml"_s].content = qUncompress(home.files[0].compressedContent);
            const QString carbon =
                home.home.endsWith(homeName(1)) ? u"common/carbon.xml"_s : u"conf/carbon.xml"_s;
            expected[carbon].content = qUncompress(home.files[1].compressedContent);
            test::TreeEntry folder = expected[u"conf"_s];
            expected.insert(u"lib"_s, folder);
            expected.insert(u"lib/ext"_s, folder);
            test::TreeEntry jar = expected[u"bin/version.txt"_s];
            jar.content = "jar";
            expected.insert(u"lib/ext/driver.jar"_s, jar);
            m_difference = test::firstDifference(
                test::withoutModificationTimes(test::snapshotTree(home.home)), expected);
            if (!m_difference.isEmpty())
                return false;
        }
        return true;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QMap<QString, FolderSnapshot> m_oldHomes;
    QString m_difference;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestApplyKilled)
#include "tst_applykilled.moc"
