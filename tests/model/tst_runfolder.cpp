#include "remote/runfolder.h"
#include "support/fileio.h"

#include <QDir>
#include <QTest>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

class TestRunFolder : public QObject {
    Q_OBJECT

private slots:
    void cleanup() { qunsetenv("TMPDIR"); }

    void watchdog_removes_the_folder_of_a_killed_run()
    {
        const QTemporaryDir temporaryFolder;
        qputenv("TMPDIR", temporaryFolder.path().toLocal8Bit());
        const pid_t childPid = ::fork();
        if (childPid == 0) {
            const RunFolder folder;
            const Result<> written =
                writeFile(folder.filePath(u"password"_s), "secret", kPrivateFileMode);
            ::_exit(written ? 0 : 1); // Exits without cleanup, like a killed process.
        }
        QCOMPARE(::waitpid(childPid, nullptr, 0), childPid);
        QTRY_VERIFY(QDir(temporaryFolder.path()).isEmpty());
    }

    void next_run_removes_only_abandoned_folders()
    {
        const QTemporaryDir temporaryFolder;
        qputenv("TMPDIR", temporaryFolder.path().toLocal8Bit());
        const QDir parentFolder(temporaryFolder.path());
        QVERIFY(parentFolder.mkdir(u"das-setup-killed"_s));
        QVERIFY(
            writeFile(parentFolder.filePath(u"das-setup-killed/of-a-run"_s), {}, kPrivateFileMode));
        QVERIFY(parentFolder.mkdir(
            u"das-setup-orders"_s)); // This folder lacks the marker file of a run.

        const RunFolder first;
        const RunFolder second;
        QVERIFY(first.check() && second.check());
        QStringList expected{u"das-setup-orders"_s, QDir(first.path()).dirName(),
                             QDir(second.path()).dirName()};
        expected.sort();
        QCOMPARE(parentFolder.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name), expected);
    }

    void folder_that_cannot_be_marked_reports_an_error()
    {
        const QTemporaryDir temporaryFolder(QDir::currentPath() + u"/runfolder-XXXXXX"_s);
        qputenv("TMPDIR", temporaryFolder.path().toLocal8Bit());
        // The undefined-behaviour sanitizer needs free file descriptors for its first check of a
        // type. Let it check the translator now, which the error message will use.
        QCOMPARE(QCoreApplication::translate("das", "a text"), u"a text"_s);
        rlimit originalLimit{};
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &originalLimit), 0);
        // The lock takes the last free file descriptor, so the marker file cannot be created.
        const int lastDescriptor = ::dup(STDOUT_FILENO);
        ::close(lastDescriptor);
        const rlimit loweredLimit{rlim_t(lastDescriptor) + 1, originalLimit.rlim_max};
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &loweredLimit), 0);
        const RunFolder folder;
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &originalLimit), 0);
        QVERIFY(!folder.check());
        QCOMPARE(folder.check().error().file, folder.filePath(u"of-a-run"_s));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRunFolder)
#include "tst_runfolder.moc"
