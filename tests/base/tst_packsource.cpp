#include "base/pack/packsource.h"
#include "base/support/fileio.h"
#include "support/resultmacros.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

using namespace Qt::StringLiterals;

namespace das::tst_packsource {

namespace {

const QString kVersionFile = u"bin/version.txt"_s;

void createFile(const QString &path, const QByteArray &bytes, unsigned mode = 0644)
{
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    QCOMPARE(::chmod(qPrintable(path), mode), 0);
}

/// Creates a zip at `path` by running the Python statements `lines`, which add entries to the
/// ZipFile `z`.
void makeZip(const QString &path, const QString &lines)
{
    const QString program =
        u"import sys, stat, zipfile\n"
        "def entry(name, mode=0o644, kind=stat.S_IFREG):\n"
        "    i = zipfile.ZipInfo(name); i.create_system = 3\n"
        "    i.external_attr = (kind | mode) << 16\n"
        "    return i\n"
        "with zipfile.ZipFile(sys.argv[1], 'w', zipfile.ZIP_DEFLATED) as z:\n"_s;
    QString indentedStatements = lines;
    indentedStatements.replace(u'\n', u"\n    "_s);
    QProcess python;
    python.start(u"python3"_s,
                 {u"-W"_s, u"ignore"_s, u"-c"_s, program + u"    "_s + indentedStatements, path});
    QVERIFY(python.waitForFinished(-1));
    QVERIFY2(python.exitCode() == 0, python.readAllStandardError().constData());
}

const QString kPythonToAddVersionFile = u"z.writestr(entry('pack/bin/version.txt'), 'v')\n"_s;

} // namespace

class TestPackSource : public QObject {
    Q_OBJECT

private slots:
    void file_of_a_folder_is_opened_again_only_after_a_change()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "0");
        const int watcher = ::inotify_init1(IN_NONBLOCK);
        const auto closeWatcher = qScopeGuard([watcher] { ::close(watcher); });
        QVERIFY(::inotify_add_watch(watcher, qPrintable(folder.filePath(kVersionFile)),
                                    IN_ACCESS) >= 0);
        const auto isReadFromMemory = [&](const QByteArray &expected) {
            std::array<char, 4096> events{};
            return bytesOrEmpty(*folderAsPack(folder.path()), kVersionFile) == expected &&
                   ::read(watcher, events.data(), events.size()) < 0;
        };
        QTRY_VERIFY(isReadFromMemory("0"));

        // These changes keep the size and the inode, and follow each other faster than the clock.
        for (char digit = '1'; digit <= '9'; ++digit) {
            QFile file(folder.filePath(kVersionFile));
            QVERIFY(file.open(QIODevice::ReadWrite) && file.putChar(digit) && file.flush());
            QCOMPARE(bytesOrEmpty(*folderAsPack(folder.path()), kVersionFile),
                     QByteArray(1, digit));
        }
    }

    void file_content_and_permissions_are_read_from_a_folder()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "version\r\n");
        createFile(folder.filePath(u"bin/run.sh"_s), "#!/bin/sh\n", 0755);
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        const auto version = (*pack)->read(kVersionFile);
        QVERIFY_OK(version);
        QCOMPARE(version->value().bytes, QByteArray("version\r\n"));
        QCOMPARE(version->value().mode, 0644);
        const auto script = (*pack)->read(u"bin/run.sh"_s);
        QVERIFY_OK(script);
        QCOMPARE(script->value().mode, 0755);
        QCOMPARE((*pack)->fileNames(u"bin"_s), (QStringList{u"run.sh"_s, u"version.txt"_s}));
        QCOMPARE((*pack)->fileNames(u"missing"_s), QStringList());
    }

    void missing_file_is_not_an_error()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "v");
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        const auto read = (*pack)->read(u"repository/conf/carbon.xml"_s);
        QVERIFY_OK(read);
        QVERIFY(!read->has_value());
    }

    void parent_of_the_unpacked_folder_is_accepted()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(u"wso2das-3.0.0/bin/version.txt"_s), "v");
        createFile(folder.filePath(u"wso2das-3.0.0.zip"_s), "the download beside it");
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        QVERIFY((*pack)->describe(kVersionFile).endsWith(u"/wso2das-3.0.0/bin/version.txt"_s));
    }

    void path_that_is_not_a_pack_is_refused_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("part");
        QTest::newRow("no name") << QString() << u"choose a product pack"_s;
        QTest::newRow("missing") << u"gone"_s << u"does not exist"_s;
        QTest::newRow("folder without bin/version.txt")
            << u"empty"_s << u"bin/version.txt is missing: choose"_s;
        QTest::newRow("folder of two packs") << u"two"_s << u"bin/version.txt is missing: choose"_s;
        QTest::newRow("not a zip") << u"text"_s << u"cannot be opened as a zip"_s;
        QTest::newRow("zip of something else") << u"other.zip"_s << u"bin/version.txt is missing"_s;
    }
    void path_that_is_not_a_pack_is_refused()
    {
        QFETCH(QString, path);
        QFETCH(QString, part);
        const QTemporaryDir folder;
        QVERIFY(QDir(folder.path()).mkdir(u"empty"_s));
        createFile(folder.filePath(u"two/one/bin/version.txt"_s), "v");
        createFile(folder.filePath(u"two/other/bin/version.txt"_s), "v");
        createFile(folder.filePath(u"text"_s), "no zip");
        makeZip(folder.filePath(u"other.zip"_s), u"z.writestr('a/b', 'c')"_s);
        QVERIFY_ERROR(openPack(path.isEmpty() ? path : folder.filePath(path)), part);
    }

    void links_are_followed_only_inside_the_folder()
    {
        const QTemporaryDir outsideFolder;
        createFile(outsideFolder.filePath(u"secret"_s), "secret");
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "v");
        const auto createLink = [&folder](const QString &target, const QString &name) {
            QCOMPARE(::symlink(qPrintable(target), qPrintable(folder.filePath(name))), 0);
        };
        createLink(u"bin/version.txt"_s, u"inside"_s);
        createLink(outsideFolder.filePath(u"secret"_s), u"file"_s);
        createLink(outsideFolder.path(), u"folder"_s);
        createLink(u"nowhere"_s, u"broken"_s);
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        QVERIFY_OK((*pack)->read(u"inside"_s));
        for (const QString &name : {u"file"_s, u"folder/secret"_s, u"broken"_s})
            QVERIFY_ERROR((*pack)->read(name), u"symbolic link to outside the product pack"_s);
        QVERIFY_ERROR((*pack)->read(u"bin/../../x"_s), u"is outside the product pack"_s);
    }

    void reading_a_pipe_or_folder_is_refused()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "v");
        QCOMPARE(::mkfifo(qPrintable(folder.filePath(u"pipe"_s)), 0600), 0);
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        QVERIFY_ERROR((*pack)->read(u"pipe"_s), u"is not a regular file; replace it"_s);
        QVERIFY_ERROR((*pack)->read(u"bin"_s), u"is not a regular file"_s);
    }

    void file_content_and_permissions_are_read_from_a_zip()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"pack.zip"_s);
        makeZip(path, kPythonToAddVersionFile +
                          u"z.writestr(entry('pack/bin/run.sh', 0o755), 'run' * 1000)\n"
                          "z.writestr(entry('pack/bin/deep/x'), '')\n"
                          "i = zipfile.ZipInfo('pack/dos'); i.create_system = 0\n"
                          "z.writestr(i, 'dos')"_s);
        const auto pack = openPack(path);
        QVERIFY_OK(pack);
        const auto script = (*pack)->read(u"bin/run.sh"_s);
        QVERIFY_OK(script);
        QCOMPARE(script->value().bytes, QByteArray("run").repeated(1000));
        QCOMPARE(script->value().mode, 0755);
        const auto entryWithoutUnixMode = (*pack)->read(u"dos"_s);
        QVERIFY_OK(entryWithoutUnixMode);
        QCOMPARE(entryWithoutUnixMode->value().mode, 0644);
        const auto emptyFile = (*pack)->read(u"bin/deep/x"_s);
        QVERIFY_OK(emptyFile);
        QCOMPARE(emptyFile->value().bytes, QByteArray());
        QCOMPARE((*pack)->fileNames(u"bin"_s), (QStringList{u"run.sh"_s, u"version.txt"_s}));
        QCOMPARE((*pack)->fileNames(QString()), QStringList{u"dos"_s});
        const auto missing = (*pack)->read(u"bin"_s);
        QVERIFY_OK(missing);
        QVERIFY(!missing->has_value());
        QCOMPARE((*pack)->describe(kVersionFile), path + u"/pack/bin/version.txt"_s);
    }

    void zip_without_top_folder_is_read()
    {
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s), u"z.writestr('bin/version.txt', 'v')"_s);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        QVERIFY_OK(pack);
        QVERIFY_OK((*pack)->read(kVersionFile));
    }

    void zip_with_names_outside_its_folder_is_refused_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("parent folder after the top folder") << u"pack/../../etc/passwd"_s;
        QTest::newRow("parent folder at the start") << u"../x"_s;
        QTest::newRow("absolute") << u"/etc/passwd"_s;
        QTest::newRow("backslash") << u"pack\\\\..\\\\x"_s;
        QTest::newRow("drive") << u"C:/x"_s;
        QTest::newRow("dot") << u"pack/./x"_s;
        QTest::newRow("empty part") << u"pack//x"_s;
        QTest::newRow("line break") << u"pack/a\\nb"_s;
    }
    void zip_with_names_outside_its_folder_is_refused()
    {
        QFETCH(QString, name);
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s),
                kPythonToAddVersionFile + u"z.writestr(entry('%1'), 'x')"_s.arg(name));
        QVERIFY_ERROR(openPack(folder.filePath(u"p.zip"_s)), u"is outside the zip's folder"_s);
    }

    void zip_with_a_duplicate_entry_is_refused()
    {
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s), kPythonToAddVersionFile + kPythonToAddVersionFile);
        QVERIFY_ERROR(openPack(folder.filePath(u"p.zip"_s)), u"duplicate entry"_s);
    }

    /// In this kind of zip bomb, every entry of the central directory points to the same data.
    void zip_with_overlapping_entries_is_refused()
    {
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s),
                kPythonToAddVersionFile +
                    u"import copy, random\n"
                    "z.writestr(entry('pack/x'), random.Random(1).randbytes(20000))\n"
                    "for n in range(100):\n"
                    " e = copy.copy(z.filelist[-1]); e.filename = f'pack/{n}'\n"
                    " z.filelist.append(e)"_s);
        QVERIFY_ERROR(openPack(folder.filePath(u"p.zip"_s)),
                      u"is damaged; download the pack again"_s);
    }

    void zip_with_a_file_and_folder_of_the_same_name_is_refused_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::newRow("link")
            << u"z.writestr(entry('pack/conf', 0o777, stat.S_IFLNK), '/etc')\n"
               "z.writestr(entry('pack/conf-2'), '')\nz.writestr(entry('pack/conf/passwd'), '')"_s;
        QTest::newRow("file") << u"z.writestr(entry('pack/bin'), '')"_s;
        QTest::newRow("top folder") << u"z.writestr(entry('pack'), '')"_s;
    }
    void zip_with_a_file_and_folder_of_the_same_name_is_refused()
    {
        QFETCH(QString, lines);
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s), kPythonToAddVersionFile + lines);
        QVERIFY_ERROR(openPack(folder.filePath(u"p.zip"_s)), u"is both a file and a folder"_s);
    }

    void link_in_a_zip_is_not_followed()
    {
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s),
                kPythonToAddVersionFile +
                    u"z.writestr(entry('pack/link', 0o777, stat.S_IFLNK), '/etc/passwd')"_s);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        QVERIFY_OK(pack);
        QVERIFY_ERROR((*pack)->read(u"link"_s), u"not a regular file"_s);
    }

    void encrypted_entry_is_refused()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "v");
        QProcess zip;
        zip.setWorkingDirectory(folder.path());
        zip.start(u"zip"_s, {u"-q"_s, u"-P"_s, u"word"_s, u"p.zip"_s, kVersionFile});
        QVERIFY(zip.waitForFinished(-1) && zip.exitCode() == 0);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        QVERIFY_OK(pack);
        QVERIFY_ERROR((*pack)->read(kVersionFile), u"is encrypted"_s);
    }

    void oversized_entry_is_refused()
    {
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s),
                kPythonToAddVersionFile + u"z.writestr(entry('pack/bomb'), b'0' * (65 << 20))"_s);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        QVERIFY_OK(pack);
        QVERIFY_ERROR((*pack)->read(u"bomb"_s), u"is too long"_s);
    }

    void entry_with_wrong_size_or_checksum_is_refused_data()
    {
        QTest::addColumn<QString>("field");
        QTest::newRow("claims to be shorter") << u"s.file_size = 10"_s;
        QTest::newRow("claims to be longer") << u"s.file_size = 5000"_s;
        QTest::newRow("other checksum") << u"s.CRC ^= 1"_s;
    }
    void entry_with_wrong_size_or_checksum_is_refused()
    {
        QFETCH(QString, field);
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s),
                kPythonToAddVersionFile + u"s = entry('pack/x'); z.writestr(s, b'0' * 1000)\n"_s +
                    field);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        QVERIFY_OK(pack);
        QVERIFY_ERROR((*pack)->read(u"x"_s), u"download the pack again"_s);
    }

    void unusual_archives_are_refused_or_read_correctly_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("error");
        QTest::newRow("names that differ by case")
            << u"z.writestr(entry('pack/A'), '1')\nz.writestr(entry('pack/a'), '2')"_s << QString();
        QTest::newRow("names that differ by composition")
            << u"z.writestr(entry('pack/\\u00e9'), '1')\nz.writestr(entry('pack/e\\u0301'), '2')"_s
            << QString();
        QTest::newRow("name that is not UTF-8")
            << u"zipfile.ZipInfo._encodeFilenameFlags = lambda s: (b'pack/\\xff\\xfe', 0x800)\n"
               "z.writestr(entry('pack/y'), '')\nz.close()"_s
            << u"cannot be opened as a zip"_s;
        QTest::newRow("long form of sizes")
            << u"f = z.open(entry('pack/x'), 'w', force_zip64=True)\nf.write(b'x')\nf.close()"_s
            << QString();
        QTest::newRow("70,000 entries")
            << u"for n in range(70000): z.writestr(entry(f'pack/many/{n}'), '')"_s << QString();
        QTest::newRow("cut off") << u"z.close()\nb = open(sys.argv[1], 'rb').read()\n"
                                    "open(sys.argv[1], 'wb').write(b[:len(b) - 30])\nz.close()"_s
                                 << u"cannot be opened as a zip"_s;
        QTest::newRow("entry outside of the file")
            << u"z.filelist[-1].header_offset = 1 << 20"_s << u"*"_s;
    }
    void unusual_archives_are_refused_or_read_correctly()
    {
        QFETCH(QString, lines);
        QFETCH(QString, error);
        const QTemporaryDir folder;
        makeZip(folder.filePath(u"p.zip"_s), kPythonToAddVersionFile + lines);
        const auto pack = openPack(folder.filePath(u"p.zip"_s));
        if (pack && error == u"*"_s) {
            QVERIFY(!(*pack)->read(kVersionFile));
        } else if (!error.isEmpty()) {
            QVERIFY_ERROR(pack, error == u"*"_s ? QString() : error);
        } else {
            QVERIFY_OK(pack);
            const auto version = (*pack)->read(kVersionFile);
            QVERIFY_OK(version);
            QCOMPARE(version->value().bytes, QByteArray("v"));
        }
    }

    void pipe_is_refused_without_blocking()
    {
        const QTemporaryDir folder;
        const QString pipe = folder.filePath(u"p.zip"_s);
        QCOMPARE(::mkfifo(qPrintable(pipe), 0600), 0);
        QVERIFY_ERROR(openPack(pipe), u"is a pipe or a device"_s);
        QVERIFY_ERROR(openPack(u"/dev/zero"_s), u"is a pipe or a device"_s);
    }

    void error_names_the_unreadable_file()
    {
        const QTemporaryDir folder;
        createFile(folder.filePath(kVersionFile), "v", 0);
        QCOMPARE(::chmod(qPrintable(folder.path()), 0755), 0);
        const auto pack = openPack(folder.path());
        QVERIFY_OK(pack);
        // Root can read every file, so the test switches users.
        const bool isRoot = ::geteuid() == 0;
        constexpr uid_t kNobodyUid = 65534;
        QVERIFY(!isRoot || ::seteuid(kNobodyUid) == 0);
        const auto read = (*pack)->read(kVersionFile);
        QVERIFY(!isRoot || ::seteuid(0) == 0);
        QVERIFY_ERROR(read, u"bin/version.txt: cannot be read"_s);
    }

    void sample_pack_is_compiled_in()
    {
        const std::unique_ptr<PackSource> pack = samplePack();
        const auto version = pack->read(kVersionFile);
        QVERIFY_OK(version);
        QVERIFY(version->has_value());
        QCOMPARE(version->value().bytes.trimmed(), QByteArray("WSO2 Data Analytics Server v3.0.0"));
        QCOMPARE(version->value().mode, 0644);
        QVERIFY(pack->fileNames(u"bin"_s).contains(u"version.txt"_s));
    }

    void original_pack_folders_can_be_opened()
    {
        DAS_NEEDS_PRODUCT_PACKS();
        for (const QString &tree : test::unpackedPackNames())
            QVERIFY_OK(openPack(test::unpackedPacksFolder() + u'/' + tree));
    }
};

const test::Registration<TestPackSource> registration;

} // namespace das::tst_packsource

#include "tst_packsource.moc"
