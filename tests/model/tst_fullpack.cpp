#include "change/computechanges.h"
#include "export/bundle.h"
#include "pack/packsource.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/packzip.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"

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

namespace das {

namespace {

const QString kTop = u"wso2das-3.0.0/"_s;
const QString kDriver = u"mysql-connector-java-5.1.49.jar"_s;

QStringList entriesOf(const QString &folder)
{
    return QDir(folder).entryList(
        QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot, QDir::Name);
}

unsigned modeOf(const QString &path)
{
    struct stat status {};
    return ::stat(qPrintable(path), &status) == 0 ? status.st_mode & 07777U : 0;
}

QByteArray unzipped(const QStringList &arguments)
{
    QProcess unzip;
    unzip.start(u"unzip"_s, arguments);
    return unzip.waitForFinished() && unzip.exitCode() == 0 ? unzip.readAllStandardOutput()
                                                            : QByteArray("failed");
}

/// For a scope: no file may grow beyond so many bytes; writing more is an error, not a signal.
class FileLimit {
public:
    explicit FileLimit(rlim_t bytes) : m_handler(std::signal(SIGXFSZ, SIG_IGN))
    {
        ::getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit limit{bytes, m_before.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FileLimit()
    {
        ::setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }
    Q_DISABLE_COPY_MOVE(FileLimit)

private:
    void (*m_handler)(int);
    rlimit m_before{};
};

} // namespace

class TestFullPack : public QObject {
    Q_OBJECT

    QTemporaryDir m_packs;
    QString m_odd;
    QString m_long; ///< long enough to be written in several steps
    ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
    std::unique_ptr<QTemporaryDir> m_folder;

    static const ProductProfile &profile() { return *profileById(kSamplePackProductId); }
    QString out() const { return m_folder->filePath(u"a/b"_s); }

    QList<NodeChanges> changesOf(const QString &zip) const
    {
        QList<NodeChanges> changes;
        const auto pack = openPack(zip);
        for (const NodePlan &node : m_plan.nodes)
            changes.append(
                computeChanges(profile(), m_plan, node,
                               {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}},
                               **pack)
                    .value());
        return changes;
    }

    Result<WrittenExport> write(const QString &zip, const Progress &progress = {}) const
    {
        return writeBundles({m_plan,
                             {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}},
                             zip,
                             &profile()},
                            out(), progress, BundleKind::WholePack);
    }

private slots:
    void initTestCase()
    {
        qputenv("XDG_CACHE_HOME", m_packs.filePath(u"cache"_s).toLocal8Bit());
        m_odd = m_packs.filePath(u"odd.zip"_s);
        m_long = m_packs.filePath(u"long.zip"_s);
        QVERIFY(test::makePackZip(m_odd, {u"--odd"_s}));
        QVERIFY(test::makePackZip(m_long, {u"--megabytes"_s, u"6"_s, u"--files"_s, u"3"_s}));
        m_plan.connection().driverJar = m_packs.filePath(kDriver);
        QVERIFY_OK(writeFile(m_plan.connection().driverJar, "jar", kPublicFileMode));
    }

    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void cleanup()
    {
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
        QVERIFY_OK(write(zip));
        for (const NodeChanges &node : changesOf(zip)) {
            const QString full = out() + u'/' + node.nodeId + u".zip"_s;
            QStringList changed;
            QStringList added{kTop + u"das-setup/README.md"_s, kTop + u"das-setup/hosts"_s,
                              kTop + u"das-setup/manifest.json"_s, kTop + u"das-setup/node.sh"_s};
            for (const FileChange &file : node.files)
                (file.isNew ? added : changed).append(kTop + file.path);
            changed.sort();
            added.sort();
            const test::ZipDifference difference = test::compareZips(zip, full);
            QCOMPARE(difference.changedEntryNames, changed);
            QCOMPARE(difference.addedEntryNames, added);
            QVERIFY(added.filter(kDriver).size() == 1 && difference.hasSameOrderAndComment);
            QVERIFY(unzipped({u"-t"_s, full}).contains("No errors detected"));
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
        QVERIFY_OK(write(m_long));
        const QString program = call.takeFirst();
        QCOMPARE(QProcess::execute(program, call + QStringList(out() + u"/receiver1.zip"_s)), 0);
    }

    void zip64_pack_is_copied()
    {
        const QString zip = m_folder->filePath(u"pack.zip"_s);
        QVERIFY(test::makePackZip(zip, {u"--zip64"_s}));
        QVERIFY_OK(write(zip));
        const test::ZipDifference difference = test::compareZips(zip, out() + u"/receiver1.zip"_s);
        QVERIFY(difference.hasSameOrderAndComment);
        QCOMPARE(difference.changedEntryNames.size() + difference.addedEntryNames.size(),
                 changesOf(zip).first().files.size() + 4);
        QVERIFY(unzipped({u"-p"_s, out() + u"/receiver1.zip"_s, kTop + u"long.bin"_s}) ==
                "in the long form");
    }

    void changed_files_have_their_bytes_mode_and_date()
    {
        QVERIFY_OK(write(m_odd));
        const NodeChanges node = changesOf(m_odd).first();
        const QString full = out() + u'/' + node.nodeId + u".zip"_s;
        const auto pack = openPack(full);
        QVERIFY_OK(pack);
        for (const FileChange &file : node.files) {
            QCOMPARE(unzipped({u"-p"_s, full, kTop + file.path}), file.after);
            const auto read = (*pack)->read(file.path);
            QVERIFY_OK(read);
            QCOMPARE(read->value().mode, file.mode);
            const QByteArray date = file.isNew ? "19800101.120000" : "20160229.235958";
            QVERIFY(unzipped({u"-Z"_s, u"-T"_s, full, kTop + file.path}).contains(date));
        }
    }

    void unpacked_pack_needs_no_further_change()
    {
        QVERIFY_OK(write(m_odd));
        for (const NodePlan &node : m_plan.nodes) {
            const QString home = m_folder->filePath(node.id);
            unzipped({u"-q"_s, out() + u'/' + node.id + u".zip"_s, u"-x"_s, u"*/gr*n.txt"_s,
                      u"-d"_s, home}); // which Qt could not remove afterwards
            const auto pack = openPack(home);
            QVERIFY_OK(pack);
            const auto changes = computeChanges(
                profile(), m_plan, node,
                {{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}}, **pack);
            QVERIFY_OK(changes);
            QCOMPARE(changes->files.size(), 0);
            QCOMPARE(QFile::symLinkTarget(home + u'/' + kTop + u"bin/link"_s),
                     QFileInfo(home + u'/' + kTop + u"bin/wso2server.sh"_s).filePath());
        }
    }

    void second_run_gives_the_same_bytes()
    {
        const Result<WrittenExport> written = write(m_odd);
        QVERIFY_OK(written);
        const QStringList &paths = written->paths;
        QList<QByteArray> first;
        for (const QString &path : paths)
            first.append(readFile(path).value_or(""));
        qputenv("TZ", "America/Los_Angeles");
        ::tzset();
        QVERIFY_OK(write(m_odd));
        for (qsizetype i = 0; i < paths.size(); ++i)
            QVERIFY2(readFile(paths[i]).value_or("") == first[i], qPrintable(paths[i]));
    }

    void full_pack_can_be_a_source_again()
    {
        QVERIFY_OK(write(m_odd));
        const QString source = m_folder->filePath(u"again.zip"_s);
        QVERIFY(QFile::copy(out() + u"/receiver1.zip"_s, source));
        QVERIFY_OK(write(source));
        const test::ZipDifference difference =
            test::compareZips(source, out() + u"/receiver1.zip"_s);
        QCOMPARE(difference.addedEntryNames, QStringList());
        QCOMPARE(difference.changedEntryNames, QStringList{kTop + u"das-setup/manifest.json"_s});
    }

    void damaged_entry_is_reported()
    {
        const QString zip = m_folder->filePath(u"damaged.zip"_s);
        QVERIFY(QFile::copy(m_odd, zip));
        QVERIFY_OK(write(zip)); // was sound before, which is remembered
        QVERIFY(QDir(out()).removeRecursively());
        QByteArray bytes = *readFile(m_odd);
        const QByteArray name = kTop.toUtf8() + "stored.bin"; // no edit reads it
        const qsizetype content = bytes.indexOf(name) + name.size() + 100;
        bytes[content] = char(bytes[content] ^ 1);
        QVERIFY_OK(writeFile(zip, bytes, kPublicFileMode));
        QVERIFY_ERROR(write(zip), u"stored.bin\" is damaged"_s);
        QVERIFY(!QFileInfo::exists(out()));
    }

    void readme_explains_how_to_unzip_data()
    {
        QTest::addColumn<QString>("home");
        QTest::addColumn<QByteArray>("lines");
        QTest::newRow("home of the pack's own name")
            << u"/srv/a b/wso2das-3.0.0/"_s
            << QByteArray(
                   "umask 077; mkdir -p '/srv/a b' && unzip receiver1.zip -d '/srv/a b'\ncd ");
        QTest::newRow("home of another name")
            << u"/srv/das"_s
            << QByteArray("unzip receiver1.zip -d /srv\nmv /srv/wso2das-3.0.0 /srv/das\ncd ");
        QTest::newRow("no home") << QString()
                                 << QByteArray(
                                        "unzip receiver1.zip\nDAS_HOME=$PWD/wso2das-3.0.0\n");
    }

    void readme_explains_how_to_unzip()
    {
        QFETCH(QString, home);
        QFETCH(QByteArray, lines);
        m_plan.nodes.first().home = home;
        QVERIFY_OK(write(m_odd));
        const QByteArray readme =
            unzipped({u"-p"_s, out() + u"/receiver1.zip"_s, kTop + u"das-setup/README.md"_s});
        QVERIFY2(readme.contains(lines), readme.constData());
        QVERIFY(readme.contains("sh das-setup/node.sh start"));
        QVERIFY(!readme.contains("node.sh install") && !readme.contains("`undo`"));
    }

    void pack_is_private_from_the_first_byte()
    {
        QStringList seen;
        const auto look = [&](int) {
            QDirIterator staged(out(), {u"*.zip"_s}, QDir::Files | QDir::Hidden,
                                QDirIterator::Subdirectories);
            while (staged.hasNext()) {
                const QFileInfo info(staged.next());
                if (modeOf(info.filePath()) != 0600U)
                    seen.append(u"open to others: "_s + info.filePath());
                if (info.size() > 0)
                    seen.append(u"half written"_s);
            }
            return true;
        };
        QVERIFY_OK(write(m_long, look));
        seen.removeDuplicates();
        QCOMPARE(seen, QStringList{u"half written"_s});
        for (const NodePlan &node : m_plan.nodes)
            QCOMPARE(modeOf(out() + u'/' + node.id + u".zip"_s), 0600U);
    }

    void cancel_during_a_pack_leaves_no_output_folder()
    {
        int calls = 0;
        const auto stop = [&calls](int) { return ++calls < 5; };
        QVERIFY_ERROR(write(m_long, stop), u"stopped; nothing was changed"_s);
        QCOMPARE(calls, 5);
        QCOMPARE(entriesOf(m_folder->path()), QStringList());
    }

    void failure_during_a_pack_leaves_no_output_folder()
    {
        const FileLimit limit(3'000'000);
        QVERIFY_ERROR(write(m_long), u"cannot be written: File too large"_s);
        QCOMPARE(entriesOf(m_folder->path()), QStringList());
    }

    void lack_of_disk_space_is_reported_before_writing()
    {
        const QByteArray place = QFile::encodeName(m_folder->filePath(u"a"_s));
        QVERIFY(QDir(m_folder->path()).mkdir(u"a"_s));
        if (::mount("tmpfs", place.constData(), "tmpfs", 0, "size=8m") != 0)
            DAS_SKIP_UNPRIVILEGED("only root can mount a small disk");
        const auto unmount = qScopeGuard([&] { ::umount(place.constData()); });
        int begun = 0;
        const Result<WrittenExport> written = write(m_long, [&begun](int) { return ++begun > 0; });
        QVERIFY_ERROR(written, u"not enough disk space: 8.4 MB free, 42."_s);
        QCOMPARE(begun, 0);
        QCOMPARE(entriesOf(m_folder->filePath(u"a"_s)), QStringList());
    }

    void the_space_that_the_check_requires_is_enough()
    {
        const QByteArray place = QFile::encodeName(m_folder->filePath(u"a"_s));
        QVERIFY(QDir(m_folder->path()).mkdir(u"a"_s));
        // The disk holds seven packs of 6 MB, but no temporary copy of one.
        if (::mount("tmpfs", place.constData(), "tmpfs", 0, "size=43m") != 0)
            DAS_SKIP_UNPRIVILEGED("only root can mount a small disk");
        const auto unmount = qScopeGuard([&] { ::umount(place.constData()); });
        QVERIFY_OK(write(m_long));
    }

    void unusable_source_is_reported_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("message");
        const QByteArray pack = readFile(m_odd).value_or("");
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
        const Result<WrittenExport> written = write(source);
        QVERIFY_ERROR(written, message);
        QVERIFY(written.error().text().contains(source));
        QCOMPARE(entriesOf(m_folder->path()), QStringList{u"source"_s});
    }

    void source_that_changes_during_writing_is_reported()
    {
        const QString source = m_folder->filePath(u"source"_s);
        const QByteArray pack = readFile(m_long).value_or("");
        QVERIFY_OK(writeFile(source, pack, kPublicFileMode));
        const QByteArray other = QByteArray(pack).replace("conf/carbon.xml", "conf/nothing.xm");
        bool isChanged = false;
        const auto change = [&](int done) {
            if (done + 1 == m_plan.nodes.size() && !isChanged)
                isChanged = writeFile(source, other, kPublicFileMode).has_value();
            return true;
        };
        const Result<WrittenExport> written = write(source, change);
        QVERIFY_ERROR(written, source + u"/wso2das-3.0.0/repository/conf/carbon.xml"_s);
        QCOMPARE(entriesOf(m_folder->path()), QStringList{u"source"_s});
    }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestFullPack)
#include "tst_fullpack.moc"
