#include "base/pack/packsource.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/change/computechanges.h"
#include "setup/output/bundle.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <ctime>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_fullpack {

namespace {

const QString kTopFolder = u"wso2das-3.0.0/"_s;
const QString kDriverJarName = u"mysql-connector-java-5.1.49.jar"_s;

QStringList folderEntries(const QString &folder)
{
    return QDir(folder).entryList(
        QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
}

unsigned fileMode(const QString &path)
{
    struct stat status {};
    return ::stat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
}

QByteArray runUnzip(const QStringList &arguments)
{
    QProcess unzip;
    unzip.start(u"unzip"_s, arguments);
    return unzip.waitForFinished(-1) && unzip.exitCode() == 0 ? unzip.readAllStandardOutput()
                                                              : QByteArray("failed");
}

/// Limits the size of written files while the object exists. A write beyond the limit fails instead
/// of raising SIGXFSZ.
class FileSizeLimit {
public:
    explicit FileSizeLimit(rlim_t bytes) : m_originalHandler(std::signal(SIGXFSZ, SIG_IGN))
    {
        ::getrlimit(RLIMIT_FSIZE, &m_originalLimit);
        const rlimit limit{bytes, m_originalLimit.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FileSizeLimit()
    {
        ::setrlimit(RLIMIT_FSIZE, &m_originalLimit);
        std::signal(SIGXFSZ, m_originalHandler);
    }
    Q_DISABLE_COPY_MOVE(FileSizeLimit)

private:
    void (*m_originalHandler)(int);
    rlimit m_originalLimit{};
};

} // namespace

class TestFullPack : public QObject {
    Q_OBJECT

    QTemporaryDir m_packsFolder;
    QString m_zipWithUnusualEntries;
    QString m_largeZip; ///< A pack that is large enough to be written in several steps.
    ClusterPlan m_plan;
    std::unique_ptr<QTemporaryDir> m_folder;

    static const ProductProfile &profile() { return *profileById(kSamplePackProductId); }
    QString outputFolder() const { return m_folder->filePath(u"a/b"_s); }

    QList<ChangeSet> changesForPack(const QString &zip) const
    {
        QList<ChangeSet> changes;
        const auto pack = openPack(zip);
        for (const NodePlan &node : m_plan.nodes)
            changes.append(
                computeChanges(profile(), m_plan, node,
                               {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}},
                               **pack)
                    .value());
        return changes;
    }

    Result<QStringList> writeFullPacks(const QString &zip,
                                       const ProgressCallback &progress = {}) const
    {
        return writeBundles({m_plan,
                             {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}},
                             zip,
                             &profile()},
                            outputFolder(), progress, BundleKind::WholePack);
    }

private slots:
    void initTestCase()
    {
        qputenv("XDG_CACHE_HOME", m_packsFolder.filePath(u"cache"_s).toLocal8Bit());
        m_zipWithUnusualEntries = m_packsFolder.filePath(u"odd.zip"_s);
        m_largeZip = m_packsFolder.filePath(u"long.zip"_s);
        QVERIFY(test::makePackZip(m_zipWithUnusualEntries, {u"--odd"_s}));
        QVERIFY(test::makePackZip(m_largeZip, {u"--megabytes"_s, u"6"_s, u"--files"_s, u"3"_s}));
        QVERIFY_OK(writeFile(m_packsFolder.filePath(kDriverJarName), "jar", kPublicFileMode));
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
        m_plan.connection().driverJar = m_packsFolder.filePath(kDriverJarName);
    }

    void cleanup()
    {
        qunsetenv("SOURCE_DATE_EPOCH");
        qunsetenv("TZ");
        ::tzset();
    }

    void unchanged_entries_are_copied_verbatim_data()
    {
        QTest::addColumn<QStringList>("options");
        QTest::newRow("sizes before the data") << QStringList{u"--odd"_s};
        QTest::newRow("sizes behind the data") << QStringList{u"--odd"_s, u"--streamed"_s};
    }

    void unchanged_entries_are_copied_verbatim()
    {
        QFETCH(QStringList, options);
        const QString zip = m_folder->filePath(u"pack.zip"_s);
        QVERIFY(test::makePackZip(zip, options));
        QVERIFY_OK(writeFullPacks(zip));
        for (const ChangeSet &node : changesForPack(zip)) {
            const QString fullPackPath = outputFolder() + u'/' + node.nodeId + u".zip"_s;
            QStringList changed;
            QStringList added{kTopFolder + kStartHereFileName};
            for (const FileChange &file : node.files)
                (file.isNew ? added : changed).append(kTopFolder + file.path);
            changed.sort();
            added.sort();
            test::ZipDifference difference = test::compareZips(zip, fullPackPath);
            QVERIFY(difference.addedEntryNames.contains(kTopFolder + u"das-setup/node.sh"_s));
            difference.addedEntryNames.removeIf(
                [](const QString &name) { return name.startsWith(kTopFolder + u"das-setup"_s); });
            QCOMPARE(difference.changedEntryNames, changed);
            QCOMPARE(difference.addedEntryNames, added);
            QVERIFY(added.filter(kDriverJarName).size() == 1 &&
                    difference.keepsEntryOrderAndZipComment);
            QVERIFY(runUnzip({u"-t"_s, fullPackPath}).contains("No errors detected"));
        }
    }

    void common_zip_tools_read_the_whole_pack_data()
    {
        QTest::addColumn<QStringList>("call");
        QTest::newRow("unzip") << QStringList{u"unzip"_s, u"-tq"_s};
        QTest::newRow("zip") << QStringList{u"zip"_s, u"-Tq"_s};
        QTest::newRow("Python") << QStringList{
            u"python3"_s, u"-c"_s,
            u"import sys, zipfile; sys.exit(zipfile.ZipFile(sys.argv[1]).testzip())"_s};
        if (!QStandardPaths::findExecutable(u"jar"_s).isEmpty())
            QTest::newRow("Java") << QStringList{u"jar"_s, u"tf"_s};
    }

    void common_zip_tools_read_the_whole_pack()
    {
        QFETCH(QStringList, call);
        QVERIFY_OK(writeFullPacks(m_largeZip));
        const QString program = call.takeFirst();
        QCOMPARE(
            QProcess::execute(program, call + QStringList(outputFolder() + u"/receiver1.zip"_s)),
            0);
    }

    void zip64_pack_is_copied()
    {
        const QString zip = m_folder->filePath(u"pack.zip"_s);
        QVERIFY(test::makePackZip(zip, {u"--zip64"_s}));
        m_plan.nodes.resize(1); // Each zip has 66,000 entries, so one of them is enough.
        QVERIFY_OK(writeFullPacks(zip));
        const test::ZipDifference difference =
            test::compareZips(zip, outputFolder() + u"/receiver1.zip"_s);
        QVERIFY(difference.keepsEntryOrderAndZipComment);
        const QStringList names = difference.changedEntryNames + difference.addedEntryNames;
        QCOMPARE(names.size() - names.filter(u"/das-setup"_s).size(),
                 changesForPack(zip).first().files.size() + 1); // START-HERE.txt is added too.
        QVERIFY(runUnzip({u"-p"_s, outputFolder() + u"/receiver1.zip"_s,
                          kTopFolder + u"long.bin"_s}) == "in the long form");
    }

    void changed_files_have_their_bytes_mode_and_date()
    {
        QVERIFY_OK(writeFullPacks(m_zipWithUnusualEntries));
        const ChangeSet node = changesForPack(m_zipWithUnusualEntries).first();
        const QString fullPackPath = outputFolder() + u'/' + node.nodeId + u".zip"_s;
        const auto pack = openPack(fullPackPath);
        QVERIFY_OK(pack);
        for (const FileChange &file : node.files) {
            QCOMPARE(runUnzip({u"-p"_s, fullPackPath, kTopFolder + file.path}), file.after);
            const auto read = (*pack)->read(file.path);
            QVERIFY_OK(read);
            QCOMPARE(read->value().mode, file.mode);
            const QByteArray date = file.isNew ? "19800101.120000" : "20160229.235958";
            QVERIFY(
                runUnzip({u"-Z"_s, u"-T"_s, fullPackPath, kTopFolder + file.path}).contains(date));
        }
    }

    void unpacked_pack_needs_no_further_change()
    {
        QVERIFY_OK(writeFullPacks(m_zipWithUnusualEntries));
        for (const NodePlan &node : m_plan.nodes) {
            const QString home = m_folder->filePath(node.id);
            // Do not extract the file whose name is not valid UTF-8, because Qt could not delete it
            // when it removes the temporary folder.
            runUnzip({u"-q"_s, outputFolder() + u'/' + node.id + u".zip"_s, u"-x"_s,
                      u"*/gr*n.txt"_s, u"-d"_s, home});
            const auto pack = openPack(home);
            QVERIFY_OK(pack);
            const auto changes = computeChanges(
                profile(), m_plan, node,
                {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}}, **pack);
            QVERIFY_OK(changes);
            QCOMPARE(changes->files.size(), 0);
            QCOMPARE(QFile::symLinkTarget(home + u'/' + kTopFolder + u"bin/link"_s),
                     QFileInfo(home + u'/' + kTopFolder + u"bin/wso2server.sh"_s).filePath());
        }
    }

    void second_run_gives_the_same_bytes()
    {
        qputenv("SOURCE_DATE_EPOCH", "1700000000");
        const Result<QStringList> written = writeFullPacks(m_zipWithUnusualEntries);
        QVERIFY_OK(written);
        const QStringList &paths = *written;
        QList<QByteArray> first;
        for (const QString &path : paths)
            first.append(readFile(path).value_or(""));
        qputenv("TZ", "America/Los_Angeles");
        ::tzset();
        QVERIFY_OK(writeFullPacks(m_zipWithUnusualEntries));
        for (qsizetype i = 0; i < paths.size(); ++i)
            QVERIFY2(readFile(paths[i]).value_or("") == first[i], qPrintable(paths[i]));
    }

    void exported_zip_can_be_used_as_the_product_pack()
    {
        QVERIFY_OK(writeFullPacks(m_zipWithUnusualEntries));
        const QString source = m_folder->filePath(u"again.zip"_s);
        QVERIFY(QFile::copy(outputFolder() + u"/receiver1.zip"_s, source));
        QVERIFY_OK(writeFullPacks(source));
        const test::ZipDifference difference =
            test::compareZips(source, outputFolder() + u"/receiver1.zip"_s);
        QCOMPARE(difference.addedEntryNames, QStringList());
        // The files of the earlier bundle become private, but keep their contents.
        for (const QString &name : difference.changedEntryNames) {
            if (!name.startsWith(kTopFolder + u"das-setup/"_s) &&
                name != kTopFolder + kStartHereFileName)
                QCOMPARE(runUnzip({u"-p"_s, outputFolder() + u"/receiver1.zip"_s, name}),
                         runUnzip({u"-p"_s, source, name}));
        }
    }

    void damaged_entry_is_reported()
    {
        const QString zip = m_folder->filePath(u"damaged.zip"_s);
        QVERIFY(QFile::copy(m_zipWithUnusualEntries, zip));
        // The exporter caches the result of its zip integrity check. Export the intact zip first,
        // to verify that the cache does not hide later damage.
        QVERIFY_OK(writeFullPacks(zip));
        QVERIFY(QDir(outputFolder()).removeRecursively());
        QByteArray bytes = *readFile(m_zipWithUnusualEntries);
        // Damage a file that the export only copies and never edits. The export must still detect
        // the damage.
        const QByteArray name = kTopFolder.toUtf8() + "stored.bin";
        const qsizetype content = bytes.indexOf(name) + name.size() + 100;
        bytes[content] = char(bytes[content] ^ 1);
        QVERIFY_OK(writeFile(zip, bytes, kPublicFileMode));
        QVERIFY_ERROR(writeFullPacks(zip), u"stored.bin\" is damaged"_s);
        QVERIFY(!QFileInfo::exists(outputFolder()));
    }

    void output_zip_has_mode_0600_even_while_it_is_written()
    {
        QStringList observedZipStates;
        const auto inspectStagedFiles = [&](int) {
            QDirIterator stagedZipIterator(outputFolder(), {u"*.zip"_s}, QDir::Files | QDir::Hidden,
                                           QDirIterator::Subdirectories);
            while (stagedZipIterator.hasNext()) {
                const QFileInfo info(stagedZipIterator.next());
                if (fileMode(info.filePath()) != 0600U)
                    observedZipStates.append(u"open to others: "_s + info.filePath());
                if (info.size() > 0)
                    observedZipStates.append(u"half written"_s);
            }
            return true;
        };
        QVERIFY_OK(writeFullPacks(m_largeZip, inspectStagedFiles));
        observedZipStates.removeDuplicates();
        QCOMPARE(observedZipStates, QStringList{u"half written"_s});
        for (const NodePlan &node : m_plan.nodes)
            QCOMPARE(fileMode(outputFolder() + u'/' + node.id + u".zip"_s), 0600U);
    }

    void cancel_while_writing_a_zip_leaves_no_output_folder()
    {
        int callCount = 0;
        const auto cancelAtFifthCall = [&callCount](int) { return ++callCount < 5; };
        QVERIFY_ERROR(writeFullPacks(m_largeZip, cancelAtFifthCall),
                      u"stopped; nothing was changed"_s);
        QCOMPARE(callCount, 5);
        QCOMPARE(folderEntries(m_folder->path()), QStringList());
    }

    void failure_while_writing_a_zip_leaves_no_output_folder()
    {
        const FileSizeLimit limit(3'000'000);
        QVERIFY_ERROR(writeFullPacks(m_largeZip), u"cannot be written: File too large"_s);
        QCOMPARE(folderEntries(m_folder->path()), QStringList());
    }

    void lack_of_disk_space_is_reported_before_writing()
    {
        const QByteArray mountPoint = QFile::encodeName(m_folder->filePath(u"a"_s));
        QVERIFY(QDir(m_folder->path()).mkdir(u"a"_s));
        if (::mount("tmpfs", mountPoint.constData(), "tmpfs", 0, "size=8m") != 0)
            DAS_SKIP_UNPRIVILEGED("only root can mount a small disk");
        const auto unmountGuard = qScopeGuard([&] { ::umount(mountPoint.constData()); });
        int progressCallCount = 0;
        const Result<QStringList> written = writeFullPacks(
            m_largeZip, [&progressCallCount](int) { return ++progressCallCount > 0; });
        QVERIFY_ERROR(written, u"not enough disk space: 8.4 MB free, 42."_s);
        QCOMPARE(progressCallCount, 0);
        QCOMPARE(folderEntries(m_folder->filePath(u"a"_s)), QStringList());
    }

    void required_disk_space_is_enough_to_write_all_packs()
    {
        const QByteArray mountPoint = QFile::encodeName(m_folder->filePath(u"a"_s));
        QVERIFY(QDir(m_folder->path()).mkdir(u"a"_s));
        // The 43 MB disk has room for the seven output zips of 6 MB each, but not for an additional
        // temporary copy.
        if (::mount("tmpfs", mountPoint.constData(), "tmpfs", 0, "size=43m") != 0)
            DAS_SKIP_UNPRIVILEGED("only root can mount a small disk");
        const auto unmountGuard = qScopeGuard([&] { ::umount(mountPoint.constData()); });
        QVERIFY_OK(writeFullPacks(m_largeZip));
    }

    void unusable_source_is_reported_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("message");
        const QByteArray pack = readFile(m_zipWithUnusualEntries).value_or("");
        QTest::newRow("folder") << QByteArray() << u"is a folder, but whole packs need a zip"_s;
        QTest::newRow("no zip") << QByteArray("PK") << u"cannot be opened as a zip"_s;
        QTest::newRow("cut short") << pack.first(pack.size() / 2) << u"cannot be opened as a zip"_s;
    }

    void unusable_source_is_reported()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, message);
        const QString source = m_folder->filePath(u"source"_s);
        if (bytes.isEmpty())
            QVERIFY(QDir().mkpath(source));
        else
            QVERIFY_OK(writeFile(source, bytes, kPublicFileMode));
        const Result<QStringList> written = writeFullPacks(source);
        QVERIFY_ERROR(written, message);
        QVERIFY(written.error().text().contains(source));
        QCOMPARE(folderEntries(m_folder->path()), QStringList{u"source"_s});
    }

    void source_that_changes_during_writing_is_reported()
    {
        const QString source = m_folder->filePath(u"source"_s);
        const QByteArray pack = readFile(m_largeZip).value_or("");
        QVERIFY_OK(writeFile(source, pack, kPublicFileMode));
        const QByteArray modifiedPack =
            QByteArray(pack).replace("conf/carbon.xml", "conf/nothing.xm");
        bool isSourceModified = false;
        const auto modifySource = [&](int done) {
            if (done + 1 == m_plan.nodes.size() && !isSourceModified)
                isSourceModified = writeFile(source, modifiedPack, kPublicFileMode).has_value();
            return true;
        };
        const Result<QStringList> written = writeFullPacks(source, modifySource);
        QVERIFY_ERROR(written, source + u"/wso2das-3.0.0/repository/conf/carbon.xml"_s);
        QCOMPARE(folderEntries(m_folder->path()), QStringList{u"source"_s});
    }
};

const test::Registration<TestFullPack> registration;

} // namespace das::tst_fullpack

#include "tst_fullpack.moc"
