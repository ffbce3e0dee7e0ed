#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sanitizers.h"
#include "support/testmain.h"

#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sys/resource.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_hostileinput {

using test::CliRun;
using test::runCliCommand;

namespace {

const QString kCarbonXml = u"repository/conf/carbon.xml"_s;

/// A kind of malicious or broken file, with a function that creates it at a given path.
struct HostileFile {
    const char *name;
    void (*create)(const QString &path);
};

void writeFileOrAbort(const QString &path, const QByteArray &bytes)
{
    if (!writeFile(path, bytes, kPrivateFileMode))
        qFatal("cannot write %s", qPrintable(path));
}

void writeSparseFile(const QString &path, qint64 size)
{
    writeFileOrAbort(path, "<a b='");
    if (!QFile::resize(path, size))
        qFatal("cannot resize %s", qPrintable(path));
}

const HostileFile kHostileFiles[] = {
    {"empty", [](const QString &path) { writeFileOrAbort(path, {}); }},
    {"binary",
     [](const QString &path) {
         writeFileOrAbort(path, QByteArray("\x7f"
                                           "ELF\0\1\2\3",
                                           8)
                                    .repeated(1000));
     }},
    {"100 MB", [](const QString &path) { writeSparseFile(path, 100'000'000); }},
    {"60 MB", [](const QString &path) { writeSparseFile(path, 60'000'000); }},
    {"8 GB", [](const QString &path) { writeSparseFile(path, 8'000'000'000); }},
    {"deeply nested XML elements",
     [](const QString &path) { writeFileOrAbort(path, QByteArray("<a>").repeated(1'000'000)); }},
    {"deeply nested JSON arrays",
     [](const QString &path) { writeFileOrAbort(path, QByteArray(1'000'000, '[')); }},
    {"XML entity expansion",
     [](const QString &path) {
         writeFileOrAbort(path, "<!DOCTYPE a [<!ENTITY e '" + QByteArray(4000, 'x') +
                                    "'><!ATTLIST a b CDATA '" +
                                    QByteArray("&e;").repeated(200'000) + "'>]><a/>");
     }},
    {"UTF-16",
     [](const QString &path) { writeFileOrAbort(path, QByteArray("\xff\xfe{\0<\0", 6)); }},
    {"folder", [](const QString &path) { QDir().mkpath(path); }},
    {"symbolic link to outside", [](const QString &path) { QFile::link(u"/etc/passwd"_s, path); }},
    {"link to a device", [](const QString &path) { QFile::link(u"/dev/zero"_s, path); }},
    {"link to itself", [](const QString &path) { QFile::link(path, path); }},
};

/// Creates a zip at `path` with all files of `home` except carbon.xml. The Python code in `lines`
/// adds further entries to the open zip `z`.
void createZip(const QString &path, const QString &home, const QString &lines)
{
    QString indentedPythonCode = lines;
    indentedPythonCode.replace(u'\n', u"\n    "_s);
    const QString program =
        u"import copy, os, stat, sys, zipfile\n"
        "def entry(name, kind=stat.S_IFREG):\n"
        "    i = zipfile.ZipInfo('pack/' + name); i.create_system = 3\n"
        "    i.external_attr = (kind | 0o644) << 16; i.compress_type = zipfile.ZIP_DEFLATED\n"
        "    return i\n"
        "carbon = 'repository/conf/carbon.xml'\n"
        "with zipfile.ZipFile(sys.argv[1], 'w', zipfile.ZIP_DEFLATED) as z:\n"
        "    for folder, _, names in os.walk(sys.argv[2]):\n"
        "        for name in names:\n"
        "            path = os.path.join(folder, name); short = os.path.relpath(path, "
        "sys.argv[2])\n"
        "            if short != carbon: z.write(path, 'pack/' + short)\n"
        "    "_s +
        indentedPythonCode;
    QProcess python;
    python.start(u"python3"_s, {u"-W"_s, u"ignore"_s, u"-c"_s, program, path, home});
    QVERIFY(python.waitForFinished(120'000));
    QVERIFY2(python.exitCode() == 0, python.readAllStandardError().constData());
}

/// Returns a sorted list of all entries below `folder`, with the size and modification time of each
/// file.
QStringList listFolder(const QString &folder)
{
    QStringList entryDescriptions;
    QDirIterator iterator(folder,
                          QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot,
                          QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        const QFileInfo info(iterator.next());
        const QDateTime time = info.isFile() ? info.lastModified() : QDateTime();
        entryDescriptions.append(info.filePath() + u' ' + time.toString(Qt::ISODateWithMs) + u' ' +
                                 (info.isFile() ? QString::number(info.size()) : QString()));
    }
    entryDescriptions.sort();
    return entryDescriptions;
}

long peakMemoryKib()
{
    rusage resourceUsage{};
    ::getrusage(RUSAGE_SELF, &resourceUsage);
    return resourceUsage.ru_maxrss;
}

} // namespace

/// Verifies that the commands handle hostile input safely: they name the file in a clear error,
/// write nothing, use little memory, and do not hang.
class TestHostileInput : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path());
        m_plan.source = m_plan.nodes.last().home;
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_initialPeakMemoryKib = peakMemoryKib();
    }

    void cleanup()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
#if !DAS_HAS_SANITIZER
        QCOMPARE_LT(peakMemoryKib() - m_initialPeakMemoryKib, 256L * 1024);
#endif
    }

    void invalid_plan_file_fails_every_command_data() { addHostileFileRows(); }
    void invalid_plan_file_fails_every_command()
    {
        const QString plan = path(u"x.dasplan"_s);
        createHostileFile(plan);
        for (const QStringList &commandLine : selectedForFile(offlineCommandLines(plan))) {
            const CliRun run = runCliCommand(commandLine);
            QCOMPARE(run.exitCode, int(ExitUsage));
            QCOMPARE(run.out, QByteArray());
            QCOMPARE(run.err.count('\n'), 1);
            QVERIFY2(run.err.startsWith(plan.toUtf8() + ':'), run.err.constData());
            QVERIFY2(run.err.size() < 400, run.err.constData());
            QVERIFY(!QFileInfo::exists(path(u"out"_s)));
        }
    }

    void invalid_secrets_file_is_a_usage_error_data() { addHostileFileRows(); }
    void invalid_secrets_file_is_a_usage_error()
    {
        const QString secrets = path(u"secrets"_s);
        createHostileFile(secrets);
        const CliRun run = runCliCommand(
            {u"bundle"_s, savePlan(), u"--out"_s, path(u"out"_s), u"--secrets"_s, secrets});
        QCOMPARE(run.exitCode, int(ExitUsage));
        QVERIFY2(run.err.startsWith(secrets.toUtf8() + ':'), run.err.constData());
        QVERIFY2(run.err.size() < 400, run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
    }

    /// Some commands read carbon.xml from the product pack, and others from an installation folder.
    /// The test plan uses one folder for both purposes, so one invalid file covers both cases.
    void invalid_configuration_file_fails_every_command_that_reads_it_data()
    {
        addHostileFileRows();
    }
    void invalid_configuration_file_fails_every_command_that_reads_it()
    {
        const QString file = m_plan.source + u'/' + kCarbonXml;
        QVERIFY(QFile::remove(file));
        createHostileFile(file);
        const QStringList listingBefore = listFolder(path(u"homes"_s));
        for (const QStringList &commandLine :
             selectedForFile(offlineCommandLines(savePlan()) +
                             QList<QStringList>{{u"import"_s, m_plan.source}})) {
            const CliRun run = runCliCommand(commandLine);
            // The listed commands can work without carbon.xml, so the test does not require them to
            // fail.
            const bool readsCarbonXml =
                !QStringList{u"check"_s, u"diagram"_s, u"databases"_s, u"status"_s}.contains(
                    commandLine.first());
            QVERIFY2(!readsCarbonXml || run.exitCode == ExitFailure || run.exitCode == ExitUsage,
                     qPrintable(commandLine.join(u' ') + u": "_s + QString::fromUtf8(run.err)));
            QVERIFY2(!readsCarbonXml || run.err.contains("carbon.xml"), run.err.constData());
            QVERIFY2(run.err.size() < 20'000, run.err.constData());
            QVERIFY2(!run.out.contains("root:x:0") && !run.err.contains("root:x:0"),
                     "a file outside of the pack was read");
            QVERIFY(!readsCarbonXml || !QFileInfo::exists(path(u"out"_s)));
        }
        QCOMPARE(listFolder(path(u"homes"_s)), listingBefore);
    }

    void named_pipe_in_a_product_pack_blocks_no_command()
    {
        const QString file = m_plan.source + u'/' + kCarbonXml;
        QVERIFY(QFile::remove(file));
        QCOMPARE(::mkfifo(qPrintable(file), 0600), 0);
        for (const QStringList &commandLine : offlineCommandLines(savePlan()))
            QVERIFY2(runCliCommand(commandLine).exitCode >= 0, "it returns");
        m_plan.source = file;
        const CliRun run = runCliCommand({u"bundle"_s, savePlan(), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("is a pipe or a device"), run.err.constData());
    }

    void hostile_zip_writes_no_bundle_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QByteArray>("reason");
        const QString pythonToAddCarbonXml =
            u"z.write(sys.argv[2] + '/' + carbon, 'pack/' + carbon)\n"_s;
        QTest::newRow("entry path leaves the folder with ..")
            << pythonToAddCarbonXml + u"z.writestr(entry('../../x'), 'x')"_s
            << QByteArray("is outside the zip's folder");
        QTest::newRow("absolute entry path")
            << pythonToAddCarbonXml + u"z.writestr(zipfile.ZipInfo('/x'), 'x')"_s
            << QByteArray("is outside the zip's folder");
        QTest::newRow("duplicate entry")
            << pythonToAddCarbonXml + pythonToAddCarbonXml << QByteArray("duplicate entry");
        QTest::newRow("carbon.xml is a symbolic link")
            << u"z.writestr(entry(carbon, stat.S_IFLNK), '/etc/passwd')"_s
            << QByteArray("carbon.xml: is not a regular file");
        QTest::newRow("conf folder is also a symbolic link")
            << pythonToAddCarbonXml +
                   u"z.writestr(entry('repository/conf', stat.S_IFLNK), '/etc')"_s
            << QByteArray("is both a file and a folder");
        QTest::newRow("zip bomb") << u"z.writestr(entry(carbon), bytes(200 << 20))"_s
                                  << QByteArray("carbon.xml: is too long (209715200 bytes)");
        QTest::newRow("zip bomb with a false size")
            << u"i = entry(carbon); z.writestr(i, bytes(200 << 20))\n"
               "i.file_size = 1000"_s
            << QByteArray("carbon.xml: is damaged");
        QTest::newRow("oversized carbon.xml")
            << u"z.writestr(entry(carbon), bytes(60 << 20))"_s
            << QByteArray("carbon.xml: is too long; the limit is 1 MB");
        QTest::newRow("many entries share the same data")
            << pythonToAddCarbonXml +
                   u"z.writestr(entry('x'), os.urandom(1 << 20))\n"
                   "for n in range(1000):\n"
                   "    i = copy.copy(z.filelist[-1]); i.filename = f'pack/{n}'\n"
                   "    z.filelist.append(i)"_s
            << QByteArray("is damaged; download the pack again");
        QTest::newRow("encrypted entry")
            << u"i = entry(carbon); z.writestr(i, 'x' * 100)\ni.flag_bits |= 1"_s
            << QByteArray("carbon.xml: is encrypted");
    }
    void hostile_zip_writes_no_bundle()
    {
        QFETCH(QString, lines);
        QFETCH(QByteArray, reason);
        createZip(path(u"pack.zip"_s), m_plan.source, lines);
        m_plan.source = u"pack.zip"_s;
        const CliRun run = runCliCommand({u"bundle"_s, savePlan(), u"--out"_s, path(u"out"_s)});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains(reason), run.err.constData());
        QVERIFY(!QFileInfo::exists(path(u"out"_s)));
        QVERIFY(!QFileInfo::exists(path(u"x"_s)));
    }

    void hostile_log_is_read_or_refused_with_a_short_error_data()
    {
        QTest::addColumn<QString>("log");
        QTest::addColumn<bool>("isRead");
        QTest::newRow("device") << u"/dev/zero"_s << false;
        QTest::newRow("pipe") << u"pipe"_s << false;
        QTest::newRow("folder") << u"homes"_s << false;
        QTest::newRow("one long line") << u"long"_s << true;
        QTest::newRow("binary") << u"binary"_s << true;
    }
    void hostile_log_is_read_or_refused_with_a_short_error()
    {
        QFETCH(QString, log);
        QFETCH(bool, isRead);
        QCOMPARE(::mkfifo(qPrintable(path(u"pipe"_s)), 0600), 0);
        writeSparseFile(path(u"long"_s), 100'000'000);
        writeFileOrAbort(path(u"binary"_s),
                         QByteArray("TID: [\xff\0\x1b]\r{ERROR} - \n", 20).repeated(100'000));
        const QString file = QDir(m_folder->path()).absoluteFilePath(log);
        const NodePlan node = m_plan.nodes.first();
        const CliRun run =
            runCliCommand({u"status"_s, savePlan(), u"--logs"_s, node.id + u'=' + file});
        QVERIFY(run.exitCode == ExitFailure || isRead);
        QVERIFY2(run.out.contains(file.toUtf8()) || isRead, run.out.constData());
        QCOMPARE_LT(run.out.size() + run.err.size(), 20'000);
    }

private:
    static void addHostileFileRows()
    {
        QTest::addColumn<int>("file");
        for (int i = 0; i < int(std::size(kHostileFiles)); ++i)
            QTest::newRow(kHostileFiles[i].name) << i;
    }

    static void createHostileFile(const QString &path)
    {
        QFETCH(const int, file);
        kHostileFiles[file].create(path);
    }

    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// Returns the command lines to try with the hostile file of the current row. All commands read
    /// a file with the same code. So the first file is tried with all of them, and the other files
    /// with the first one, unless the run is exhaustive.
    static QList<QStringList> selectedForFile(const QList<QStringList> &commandLines)
    {
        QFETCH(const int, file);
        return file == 0 || test::isExhaustiveRun() ? commandLines : commandLines.first(1);
    }

    /// Returns a command line for every command that takes a plan and makes no network connection.
    QList<QStringList> offlineCommandLines(const QString &plan) const
    {
        const QString out = path(u"out"_s);
        return {{u"bundle"_s, plan, u"--out"_s, out},
                {u"deploy"_s, u"--local"_s, plan},
                {u"diff"_s, plan},
                {u"check"_s, plan},
                {u"databases"_s, plan},
                {u"status"_s, plan, u"--logs"_s, u"receiver1=/dev/null"_s},
                {u"diagram"_s, plan, u"--out"_s, out + u".svg"_s}};
    }

    QString savePlan() const
    {
        const QString file = test::samplePlanPath(m_folder->path());
        writeFileOrAbort(file, planToJson(m_plan));
        return file;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    long m_initialPeakMemoryKib = 0;
};

const test::Registration<TestHostileInput> registration;

} // namespace das::tst_hostileinput

#include "tst_hostileinput.moc"
