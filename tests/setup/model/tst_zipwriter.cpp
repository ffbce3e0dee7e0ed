#include "base/pack/packsource.h"
#include "base/support/fileio.h"
#include "setup/output/zipwriter.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <ctime>

using namespace Qt::StringLiterals;

namespace das::tst_zipwriter {

namespace {

QList<BundleFile> sampleFiles()
{
    return {{u"bin/version.txt"_s, "version\n", 0644},
            {u"bin/run me.sh"_s, "#!/bin/sh\n", 0755},
            {u"bin/größe.txt"_s, QByteArray("x").repeated(100000), 0600},
            {u"empty"_s, {}, 0640}};
}

QString runTool(const QString &program, const QStringList &arguments)
{
    QProcess tool;
    tool.start(program, arguments);
    return tool.waitForFinished(-1) && tool.exitCode() == 0
               ? QString::fromUtf8(tool.readAllStandardOutput())
               : QString::fromUtf8(tool.readAllStandardError()).prepend(u"failed: "_s);
}

} // namespace

class TestZipWriter : public QObject {
    Q_OBJECT

private slots:
    void cleanup()
    {
        qunsetenv("TZ");
        ::tzset();
    }

    void same_input_gives_same_bytes_data()
    {
        QTest::addColumn<QByteArray>("timeZone");
        for (const char *zone : {"UTC", "Asia/Colombo", "America/Los_Angeles", "Pacific/Apia"})
            QTest::newRow(zone) << QByteArray(zone);
    }
    void same_input_gives_same_bytes()
    {
        QFETCH(QByteArray, timeZone);
        const Result<QByteArray> first = createZipInMemory(sampleFiles());
        QVERIFY_OK(first);
        qputenv("TZ", timeZone);
        ::tzset();
        const Result<QByteArray> second = createZipInMemory(sampleFiles());
        QVERIFY_OK(second);
        QCOMPARE(*second, *first);
    }

    void unzip_sees_names_modes_and_the_fixed_date()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.zip"_s);
        const Result<QByteArray> zip = createZipInMemory(sampleFiles());
        QVERIFY_OK(zip);
        QVERIFY_OK(writeFile(path, *zip, kPrivateFileMode));
        const QString listing = runTool(u"unzip"_s, {u"-Z"_s, u"-T"_s, path});
        for (const QString &mode :
             {u"-rw-r--r--"_s, u"-rwxr-xr-x"_s, u"-rw-------"_s, u"-rw-r-----"_s})
            QVERIFY2(listing.contains(mode), qPrintable(listing));
        QCOMPARE(listing.count(u"19800101.120000"_s), 4);
        QVERIFY2(listing.contains(u"bin/größe.txt"_s), qPrintable(listing));
        QVERIFY(runTool(u"unzip"_s, {u"-t"_s, path}).contains(u"No errors detected"_s));
    }

    void files_are_read_back_as_written()
    {
        const QTemporaryDir folder;
        const Result<QByteArray> zip = createZipInMemory(sampleFiles());
        QVERIFY_OK(zip);
        QVERIFY_OK(writeFile(folder.filePath(u"a.zip"_s), *zip, kPrivateFileMode));
        const auto pack = openPack(folder.filePath(u"a.zip"_s));
        QVERIFY_OK(pack);
        for (const BundleFile &file : sampleFiles()) {
            const auto read = (*pack)->read(file.path);
            QVERIFY_OK(read);
            QVERIFY(read->has_value());
            QCOMPARE(read->value().bytes, file.bytes);
            QCOMPARE(read->value().mode, file.mode);
        }
    }

    void only_jars_are_not_compressed()
    {
        const QByteArray bytes = QByteArray("x").repeated(1000);
        QVERIFY(createZipInMemory({{u"lib/a.jar"_s, bytes, 0644}}).value().contains(bytes));
        QVERIFY(!createZipInMemory({{u"conf/a.xml"_s, bytes, 0644}}).value().contains(bytes));
    }

    void duplicate_name_is_an_error()
    {
        QVERIFY_ERROR(createZipInMemory({{u"a"_s, "1"}, {u"a"_s, "2"}}),
                      u"a: cannot be added to the zip"_s);
    }
};

const test::Registration<TestZipWriter> registration;

} // namespace das::tst_zipwriter

#include "tst_zipwriter.moc"
