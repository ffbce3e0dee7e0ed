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
        const QTemporaryDir temporary;
        qputenv("TMPDIR", temporary.path().toLocal8Bit());
        const pid_t killed = ::fork();
        if (killed == 0) {
            const RunFolder folder;
            const Result<> written =
                writeFile(folder.filePath(u"password"_s), "secret", kPrivateFileMode);
            ::_exit(written ? 0 : 1); // This skips the destructor.
        }
        QCOMPARE(::waitpid(killed, nullptr, 0), killed);
        QTRY_VERIFY(QDir(temporary.path()).isEmpty());
    }

    void next_run_removes_only_abandoned_folders()
    {
        const QTemporaryDir temporary;
        qputenv("TMPDIR", temporary.path().toLocal8Bit());
        const QDir left(temporary.path());
        QVERIFY(left.mkdir(u"das-setup-killed"_s));
        QVERIFY(writeFile(left.filePath(u"das-setup-killed/of-a-run"_s), {}, kPrivateFileMode));
        QVERIFY(left.mkdir(u"das-setup-orders"_s)); // This folder has no mark.

        const RunFolder first;
        const RunFolder second;
        QVERIFY(first.check() && second.check());
        QStringList expected{u"das-setup-orders"_s, QDir(first.path()).dirName(),
                             QDir(second.path()).dirName()};
        expected.sort();
        QCOMPARE(left.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name), expected);
    }

    void folder_that_cannot_be_marked_reports_an_error()
    {
        const QTemporaryDir temporary(QDir::currentPath() + u"/runfolder-XXXXXX"_s);
        qputenv("TMPDIR", temporary.path().toLocal8Bit());
        rlimit original{};
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &original), 0);
        // The lock takes the last free file descriptor, so none is left for the mark.
        const int lastDescriptor = ::dup(STDOUT_FILENO);
        ::close(lastDescriptor);
        const rlimit lowered{rlim_t(lastDescriptor) + 1, original.rlim_max};
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &lowered), 0);
        const RunFolder folder;
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &original), 0);
        QVERIFY(!folder.check());
        QCOMPARE(folder.check().error().file, folder.filePath(u"of-a-run"_s));
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRunFolder)
#include "tst_runfolder.moc"
