#include "base/support/fileio.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>

using namespace Qt::StringLiterals;

namespace das::tst_fileio {

class TestFileIo : public QObject {
    Q_OBJECT

    static mode_t fileMode(const QString &path)
    {
        struct stat status{};
        return ::stat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
    }

private slots:
    void written_bytes_are_read_back()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a"_s);
        QVERIFY_OK(writeFile(path, "one\r\ntwo", kPublicFileMode));
        const Result<QByteArray> read = readFile(path);
        QVERIFY_OK(read);
        QCOMPARE(*read, QByteArray("one\r\ntwo"));
    }

    void private_file_has_mode_0600()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"secret"_s);
        QVERIFY_OK(writeFile(path, "x", kPrivateFileMode));
        QCOMPARE(fileMode(path), 0600U);
    }

    void failed_write_leaves_no_temporary_file()
    {
        const QTemporaryDir folder;
        QVERIFY_ERROR(writeFile(folder.filePath(u"missing/a"_s), "x", kPublicFileMode),
                      u"missing/a"_s);
        QCOMPARE(
            QDir(folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
            QStringList());
    }

    void partial_write_names_its_cause_and_keeps_the_old_file()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a"_s);
        QVERIFY_OK(writeFile(path, "old", kPublicFileMode));
        // A limit on the size of files cuts a write short, as a full disk does.
        rlimit limit{};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &limit), 0);
        const rlimit lowLimit{.rlim_cur = 1000, .rlim_max = limit.rlim_max};
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);
        QList<Result<>> results;
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &lowLimit), 0);
        for (const qsizetype size : {2'000, 200'000}) { // Qt buffers only the first size.
            for (const QFileDevice::Permissions mode : {kPublicFileMode, kPrivateFileMode})
                results.append(writeFile(path, QByteArray(size, 'x'), mode));
        }
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &limit), 0);
        std::signal(SIGXFSZ, handler);
        for (const Result<> &result : std::as_const(results))
            QVERIFY_ERROR(result, path + u": cannot be written: File too large"_s);
        QCOMPARE(*readFile(path), QByteArray("old"));
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList(u"a"_s));
    }

    void existing_file_keeps_its_mode_unless_written_as_private()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"shared"_s);
        QVERIFY_OK(writeFile(path, "x", kPublicFileMode));
        QCOMPARE(::chmod(qPrintable(path), 0660), 0);
        QVERIFY_OK(writeFile(path, "y", kPublicFileMode));
        QCOMPARE(fileMode(path), 0660U);
        QVERIFY_OK(writeFile(path, "y", kPrivateFileMode));
        QCOMPARE(fileMode(path), 0600U);
    }

    void writing_follows_symbolic_links()
    {
        const QTemporaryDir folder;
        QVERIFY(QDir(folder.path()).mkdir(u"below"_s));
        const QString targetFile = folder.filePath(u"below/real"_s);
        const QString link = folder.filePath(u"below/link"_s);
        const QString linkToLink = folder.filePath(u"first"_s);
        QVERIFY(::symlink("real", qPrintable(link)) == 0 &&
                ::symlink("below/link", qPrintable(linkToLink)) == 0);
        for (const char *text : {"new", "newer"}) { // The first write goes through a dangling link.
            QVERIFY_OK(writeFile(linkToLink, text, kPublicFileMode));
            QVERIFY(QFileInfo(linkToLink).isSymLink() && QFileInfo(link).isSymLink());
            QCOMPARE(*readFile(targetFile), QByteArray(text));
        }
    }

    void writing_to_a_pipe_does_not_replace_it()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"pipe"_s);
        QCOMPARE(::mkfifo(qPrintable(path), 0600), 0);
        const int reader = ::open(qPrintable(path), O_RDWR | O_NONBLOCK);
        // Like /dev/stdout, this link points to an open file descriptor in /proc/self/fd.
        const QString link = folder.filePath(u"stdout"_s);
        QVERIFY(QFile::link(u"/proc/self/fd/%1"_s.arg(reader), link));
        for (const QString &name : {path, link}) {
            QVERIFY_OK(writeFile(name, "plan", kPublicFileMode));
            QByteArray bytesFromPipe(5, '\0');
            QCOMPARE(::read(reader, bytesFromPipe.data(), 5), 4);
            QCOMPARE(bytesFromPipe.first(4), QByteArray("plan"));
        }
        QVERIFY(QFileInfo(link).isSymLink() && !QFileInfo(path).isFile());
        ::close(reader);
    }

    void writing_to_an_open_descriptor_appends()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"log"_s);
        QVERIFY_OK(writeFile(path, "before\n", kPublicFileMode));
        const int output = ::open(qPrintable(path), O_WRONLY | O_APPEND);
        QVERIFY_OK(writeFile(u"/dev/fd/%1"_s.arg(output), "plan\n", kPublicFileMode));
        QCOMPARE(::write(output, "after\n", 6), 6);
        ::close(output);
        QCOMPARE(*readFile(path), QByteArray("before\nplan\nafter\n"));
    }

    void writing_to_a_full_device_fails()
    {
        const int fullDevice = ::open("/dev/full", O_WRONLY);
        const QString path = u"/dev/fd/%1"_s.arg(fullDevice);
        QVERIFY_ERROR(writeFile(path, "plan", kPublicFileMode), u"No space left"_s);
        ::close(fullDevice);
    }

    void backup_copy_is_made_only_if_the_content_changes()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.dasplan"_s);
        QCOMPARE(*writeFileWithBackupCopy(path, "one"), false);
        QCOMPARE(*writeFileWithBackupCopy(path, "one"), false);
        QVERIFY(!QFileInfo::exists(path + u'~'));
        QCOMPARE(*writeFileWithBackupCopy(path, "two"), true);
        QCOMPARE(*readFile(path + u'~'), QByteArray("one"));
        QCOMPARE(*readFile(path), QByteArray("two"));
    }

    void reading_an_endless_device_stops_at_the_size_limit()
    {
        QVERIFY_ERROR(readFile(u"/dev/zero"_s), u"/dev/zero: is too long; the limit is 64 MB"_s);
    }

    void pipe_is_read_to_its_end()
    {
        std::array<int, 2> pipeEnds{};
        QCOMPARE(::pipe(pipeEnds.data()), 0);
        QCOMPARE(::write(pipeEnds[1], "plan", 4), 4);
        ::close(pipeEnds[1]);
        const Result<QByteArray> read = readFile(u"/dev/fd/%1"_s.arg(pipeEnds[0]));
        ::close(pipeEnds[0]);
        QVERIFY_OK(read);
        QCOMPARE(*read, QByteArray("plan"));
    }

    void reading_a_regular_file_refuses_a_pipe_without_blocking()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"pipe"_s);
        QCOMPARE(::mkfifo(qPrintable(path), 0600), 0);
        QVERIFY_ERROR(readRegularFile(path), u"pipe: is not a regular file"_s);
        QVERIFY_ERROR(readRegularFile(folder.path()), u"is not a regular file"_s);
        QVERIFY_ERROR(readRegularFile(folder.filePath(u"gone"_s)), u"gone: cannot be read"_s);
    }

    void error_names_the_missing_file()
    {
        QVERIFY_ERROR(readFile(u"/nonexistent/file"_s), u"/nonexistent/file"_s);
    }
};

const test::Registration<TestFileIo> registration;

} // namespace das::tst_fileio

#include "tst_fileio.moc"
