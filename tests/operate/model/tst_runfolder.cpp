#include "base/support/fileio.h"
#include "operate/ssh/runfolder.h"
#include "support/testmain.h"

#include <QDir>
#include <QTest>

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_runfolder {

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
        // This folder must be kept: it lacks the file "of-a-run", so DAS Setup did not create it.
        QVERIFY(parentFolder.mkdir(u"das-setup-orders"_s));

        const RunFolder first;
        const RunFolder second;
        QVERIFY(first.check() && second.check());
        QStringList expected{u"das-setup-orders"_s, QDir(first.path()).dirName(),
                             QDir(second.path()).dirName()};
        expected.sort();
        QCOMPARE(parentFolder.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name), expected);
    }

    void failure_to_create_the_marker_file_is_reported()
    {
        const QTemporaryDir temporaryFolder(QDir::currentPath() + u"/runfolder-XXXXXX"_s);
        qputenv("TMPDIR", temporaryFolder.path().toLocal8Bit());
        // This test uses up all file descriptors and then provokes a translated error message.
        // UBSan needs a free descriptor the first time that it checks the translator's type.
        // Translate a text now, so that this first check happens early.
        QCOMPARE(QCoreApplication::translate("das", "a text"), u"a text"_s);
        rlimit originalOpenFileLimit{};
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &originalOpenFileLimit), 0);
        // Leave only one file descriptor free. RunFolder uses it for its lock, and then fails to
        // create the file that marks the folder as its own.
        const int lowestFreeDescriptor = ::dup(STDOUT_FILENO);
        ::close(lowestFreeDescriptor);
        const rlimit loweredOpenFileLimit{rlim_t(lowestFreeDescriptor) + 1,
                                          originalOpenFileLimit.rlim_max};
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &loweredOpenFileLimit), 0);
        const RunFolder folder;
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &originalOpenFileLimit), 0);
        QVERIFY(!folder.check());
        QCOMPARE(folder.check().error().file, folder.filePath(u"of-a-run"_s));
    }
};

const test::Registration<TestRunFolder> registration;

} // namespace das::tst_runfolder

#include "tst_runfolder.moc"
