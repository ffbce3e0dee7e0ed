#include "base/pack/packarchive.h"
#include "base/pack/unpack.h"
#include "base/support/fileio.h"
#include "setup/output/bundle.h"
#include "setup/output/zipwriter.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QDir>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace das::tst_unpack {

namespace {

QString writePackZip(const QTemporaryDir &folder, QList<BundleFile> files)
{
    files.prepend({u"das/bin/version.txt"_s, "version"});
    const QString path = folder.filePath(u"pack.zip"_s);
    const Result<> written = createZipInMemory(files).and_then(
        [&path](const QByteArray &zip) { return writeFile(path, zip, kPublicFileMode); });
    return written ? path : QString();
}

QStringList folderEntries(const QTemporaryDir &folder)
{
    return QDir(folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
}

} // namespace

class TestUnpack : public QObject {
    Q_OBJECT

private slots:
    void files_keep_content_and_permissions_without_the_top_folder()
    {
        const QTemporaryDir folder;
        const QByteArray largeContent(200'000, 'x');
        const QString zip = writePackZip(folder, {{u"das/bin/start.sh"_s, largeContent, 0755}});
        const QString home = folder.filePath(u"new/home"_s);
        QVERIFY_OK(unpackPack(zip, home));
        QCOMPARE(readFile(home + u"/bin/start.sh"_s).value_or(QByteArray()), largeContent);
        QVERIFY(QFileInfo(home + u"/bin/start.sh"_s).isExecutable());
        QVERIFY(!QFileInfo(home + u"/bin/version.txt"_s).isExecutable());
    }

    void folder_with_files_is_not_replaced()
    {
        const QTemporaryDir folder;
        const QString home = folder.filePath(u"home"_s);
        QVERIFY(QDir().mkpath(home + u"/mine"_s));
        QVERIFY_ERROR(unpackPack(writePackZip(folder, {}), home), home);
        QCOMPARE(QDir(home).entryList(QDir::Dirs | QDir::NoDotAndDotDot), QStringList{u"mine"_s});
    }

    void cancelled_unpacking_leaves_no_folder()
    {
        const QTemporaryDir folder;
        const QString zip = writePackZip(folder, {{u"das/second"_s, "2"}});
        int cancelCheckCount = 0;
        QVERIFY_ERROR(
            unpackPack(zip, folder.filePath(u"home"_s), [&] { return ++cancelCheckCount > 1; }),
            u"cancelled"_s);
        QCOMPARE(folderEntries(folder), QStringList{u"pack.zip"_s});
    }

    void archive_of_a_folder_is_incomplete_if_a_file_has_changed()
    {
        const QTemporaryDir folder;
        const QString pack = folder.filePath(u"pack"_s);
        QVERIFY_OK(unpackPack(writePackZip(folder, {{u"das/lib/a.jar"_s, "1"}}), pack));
        const Result<InputStream> stream = packAsTarArchive(pack);
        QVERIFY_OK(stream);
        QByteArray archive;
        const auto receive = [&archive](QByteArrayView bytes) {
            archive += bytes;
            return true;
        };
        QVERIFY_OK(stream->send(receive));
        QCOMPARE(archive.size(), stream->size);
        QVERIFY(archive.indexOf("bin/version.txt") > archive.indexOf("lib/a.jar"));

        archive.clear();
        QVERIFY_OK(writeFile(pack + u"/lib/a.jar"_s, "12", kPublicFileMode));
        QVERIFY_ERROR(stream->send(receive), u"has changed while it was copied"_s);
        QVERIFY(!archive.contains("bin/version.txt"));
    }
};

const test::Registration<TestUnpack> registration;

} // namespace das::tst_unpack

#include "tst_unpack.moc"
