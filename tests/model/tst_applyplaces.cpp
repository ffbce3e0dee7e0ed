#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QStorageInfo>
#include <QTemporaryDir>
#include <QTest>

#include <sched.h>
#include <sys/mount.h>

using namespace Qt::StringLiterals;

namespace das::tst_applyplaces {

namespace {

void createFile(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

} // namespace

/// Deploys to installation folders on real file systems that are full, read-only or separate from
/// each other.
class TestApplyPlaces : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        // A private mount namespace hides the mounts of this test from other processes.
        if (::unshare(CLONE_NEWNS) != 0 ||
            ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount");
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(QDir().mkpath(path(u"mounted"_s)));
    }

    void cleanup() { ::umount(path(u"mounted"_s).toLocal8Bit().constData()); }

    void full_disk_leaves_every_home_unchanged_data()
    {
        QTest::addColumn<qsizetype>("room");
        for (const qsizetype room : {0, 4, 40, 60, 100, 140})
            QTest::addRow("%d KiB left", int(room)) << room;
    }
    void full_disk_leaves_every_home_unchanged()
    {
        QFETCH(const qsizetype, room);
        mountTmpfs("size=512k");
        createHomes(u"mounted/home"_s);
        // Fill the disk until too little space is left for the backups and the new configuration
        // files.
        const auto freeBytes = [this] {
            const QStorageInfo storage(path(u"mounted"_s));
            return qsizetype(storage.bytesAvailable());
        };
        createFile(path(u"mounted/filler"_s), QByteArray(freeBytes() - room * 1024, 'x'));
        const test::FolderSnapshot before = snapshot();
        const Result<QList<DeployedFolder>> applied =
            deployToInstallationFolders(changes(u"mounted/home"_s), {});
        QVERIFY_ERROR(applied, u"No space left"_s);
        QVERIFY2(applied.error().text().contains(path(u"mounted/home"_s)),
                 qPrintable(applied.error().text()));
        QCOMPARE(test::firstDifference(snapshot(), before), QString());
        QCOMPARE(
            foldersWithInterruptedDeployment({path(u"mounted/home"_s), path(u"home"_s)}).value(),
            QStringList());
    }

    void read_only_home_is_refused_before_any_home_is_changed()
    {
        mountTmpfs("size=1m");
        createHomes(u"mounted/home"_s);
        const QByteArray mountPoint = path(u"mounted"_s).toLocal8Bit();
        QCOMPARE(::mount("none", mountPoint.constData(), nullptr, MS_REMOUNT | MS_RDONLY, nullptr),
                 0);
        const test::FolderSnapshot before = snapshot();
        QVERIFY_ERROR(deployToInstallationFolders(changes(u"mounted/home"_s), {}),
                      u"Read-only file system"_s);
        QCOMPARE(test::firstDifference(snapshot(), before), QString());
    }

    void a_home_on_another_file_system_is_written_and_restored()
    {
        mountTmpfs("size=1m");
        createHomes(u"mounted/home"_s);
        const test::FolderSnapshot before = snapshot();
        const QList<HomeChanges> homes = changes(u"mounted/home"_s);
        QVERIFY_OK(deployToInstallationFolders(homes, {}));
        for (const HomeChanges &home : homes) {
            QFile file(home.home + u"/conf/carbon.xml"_s);
            QVERIFY(file.open(QIODevice::ReadOnly));
            QCOMPARE(file.readAll(), qUncompress(home.files.first().compressedContent));
        }
        QVERIFY_OK(
            restoreInstallationFolders({homes[0].home, homes[1].home}, EditedFilePolicy::Refuse));
        QCOMPARE(test::firstDifference(snapshot(), before), QString());
    }

    void home_subfolder_on_another_file_system_is_written_and_restored()
    {
        createHomes(u"other"_s);
        QVERIFY(QDir().rmdir(path(u"mounted"_s)));
        QVERIFY(QDir().rename(path(u"other/conf"_s), path(u"mounted"_s)));
        QVERIFY(QDir().mkpath(path(u"other/conf"_s)));
        const QByteArray mountPoint = path(u"other/conf"_s).toLocal8Bit();
        QCOMPARE(::mount("none", mountPoint.constData(), "tmpfs", 0, "size=1m"), 0);
        createFile(path(u"other/conf/carbon.xml"_s), originalContent());
        const test::FolderSnapshot before = snapshot();
        QVERIFY_OK(deployToInstallationFolders(changes(u"other"_s), {}));
        QVERIFY_OK(restoreInstallationFolders({path(u"other"_s), path(u"home"_s)},
                                              EditedFilePolicy::Refuse));
        QCOMPARE(test::firstDifference(snapshot(), before), QString());
        ::umount(mountPoint.constData());
    }

private:
    QString path(const QString &name) const { return m_folder->filePath(name); }
    static QByteArray originalContent() { return QByteArray(60'000, 's'); }
    test::FolderSnapshot snapshot() const { return test::snapshotTree(m_folder->path()); }

    void mountTmpfs(const char *options) const
    {
        const QByteArray mountPoint = path(u"mounted"_s).toLocal8Bit();
        QCOMPARE(::mount("none", mountPoint.constData(), "tmpfs", 0, options), 0);
    }

    /// Creates two installation folders, "home" and `secondHome`.
    void createHomes(const QString &secondHome) const
    {
        for (const QString &home : {u"home"_s, secondHome}) {
            createFile(path(home + u"/bin/version.txt"_s), "WSO2 Data Analytics Server v3.0.0");
            createFile(path(home + u"/conf/carbon.xml"_s), originalContent());
        }
    }

    QList<HomeChanges> changes(const QString &secondHome) const
    {
        QList<HomeChanges> homes;
        for (const QString &home : {u"home"_s, secondHome})
            homes.append({home,
                          path(home),
                          {{u"conf/carbon.xml"_s,
                            originalContent(),
                            originalContent() + "new",
                            0644,
                            false,
                            false,
                            {}}}});
        return homes;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

const test::Registration<TestApplyPlaces> registration;

} // namespace das::tst_applyplaces

#include "tst_applyplaces.moc"
