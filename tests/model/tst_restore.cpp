#include "apply/applyhomes.h"
#include "apply/restore.h"
#include "apply/restorehomes.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <future>

#include <linux/capability.h>
#include <sys/syscall.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_restore {

/// Deploys to two installation folders several times, and undoes the deployments.
class TestRestore : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        for (const QString &home : homes()) {
            createFile(home + u"/bin/version.txt"_s, "WSO2 Data Analytics Server v3.0.0");
            createFile(home + kCarbonXmlPath, "stock\n");
        }
    }

    void repeated_undo_leads_to_the_original_files()
    {
        const test::FolderSnapshot originalFiles = snapshotFolders();
        deployCarbonXml("one\n", true);
        const test::FolderSnapshot filesAfterFirstDeployment = snapshotFolders();
        deployCarbonXml("two\n", false);

        QVERIFY_OK(undoDeployment(lastBackups(), EditedFilePolicy::Refuse));
        QCOMPARE(test::firstDifference(snapshotFolders(), filesAfterFirstDeployment), QString());
        QCOMPARE(filesToRestore(lastBackups().first()).value().size(), 2);
        QVERIFY_OK(undoDeployment(lastBackups(), EditedFilePolicy::Refuse));
        // The comparison includes modes, owners and modification times.
        QCOMPARE(test::firstDifference(snapshotFolders(), originalFiles), QString());
        QVERIFY(lastBackups().isEmpty());
    }

    void last_deployment_excludes_folders_that_it_did_not_change()
    {
        deployCarbonXml("one\n", false);
        deployCarbonXml("two\n", false);
        QVERIFY_OK(restoreInstallationFolders({homes().last()}, EditedFilePolicy::Refuse));
        QCOMPARE(lastBackups().size(), 1);
        QCOMPARE(lastBackups().first().home, homes().first());
    }

    void edited_file_is_reported_and_kept()
    {
        deployCarbonXml("one\n", false);
        const QString edited = homes().first() + kCarbonXmlPath;
        createFile(edited, "by hand\n");
        const auto isEdited = [](const QString &home) {
            return filesToRestore(listBackups(home).value().last()).value().first().isEdited;
        };
        QVERIFY(isEdited(homes().first()));
        QVERIFY(!isEdited(homes().last()));
        QVERIFY_ERROR(undoDeployment(lastBackups(), EditedFilePolicy::Refuse), u"was edited"_s);
        QVERIFY_OK(undoDeployment(lastBackups(), EditedFilePolicy::Replace));
        QCOMPARE(readFile(edited).value(), "stock\n");
        const BackupSet backup = listBackups(homes().first()).value().last();
        QCOMPARE(readFile(backup.contentAfterDeploymentPath(backup.files.first())).value(),
                 "by hand\n");
    }

    void undo_refuses_if_another_deployment_followed()
    {
        deployCarbonXml("one\n", false);
        const QList<BackupSet> backupsOfFirstDeployment = lastBackups();
        deployCarbonXml("two\n", false);
        const test::FolderSnapshot filesAfterSecondDeployment = snapshotFolders();
        QVERIFY_ERROR(undoDeployment(backupsOfFirstDeployment, EditedFilePolicy::Replace),
                      u"in the meantime"_s);
        QCOMPARE(test::firstDifference(snapshotFolders(), filesAfterSecondDeployment), QString());
    }

    void damaged_backup_leaves_all_folders_unchanged()
    {
        deployCarbonXml("one\n", false);
        const test::FolderSnapshot filesAfterFirstDeployment = snapshotFolders();
        const BackupSet backup = listBackups(homes().last()).value().first();
        createFile(backup.contentBeforeDeploymentPath(backup.files.first()), "damaged\n");
        QVERIFY_ERROR(undoDeployment(lastBackups(), EditedFilePolicy::Refuse), u"is damaged"_s);
        QCOMPARE(test::firstDifference(snapshotFolders(), filesAfterFirstDeployment), QString());
        QCOMPARE(foldersWithInterruptedDeployment(homes()).value(), QStringList());
    }

    void root_that_cannot_become_the_owner_changes_nothing()
    {
        if (::geteuid() != 0)
            QSKIP("only root switches to the owner of a folder");
        deployCarbonXml("one\n", false);
        const uid_t owner = 54321;
        QCOMPARE(::chown(qPrintable(homes().first()), owner, owner), 0);
        QCOMPARE(::chown(qPrintable(fileToCopyOwnerFrom(homes().first())), owner, owner), 0);
        // Drops CAP_SETUID and then restores the files. Linux capabilities are per thread, so the
        // other tests are not affected.
        const auto restoreWithoutSetuid = [this]() -> Result<RestoreOutcome> {
            __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
            std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> capabilities{};
            ::syscall(SYS_capget, &header, capabilities.data());
            capabilities[0].effective &= ~CAP_TO_MASK(CAP_SETUID);
            ::syscall(SYS_capset, &header, capabilities.data());
            return restoreInstallationFolders({homes().first()}, EditedFilePolicy::Refuse);
        };
        QVERIFY_ERROR(std::async(std::launch::async, restoreWithoutSetuid).get(),
                      u"cannot switch to the owner"_s);
        QCOMPARE(readFile(homes().first() + kCarbonXmlPath).value(), "one\n");
    }

private:
    static constexpr auto kCarbonXmlPath = "/repository/conf/carbon.xml"_L1;

    QStringList homes() const { return {m_folder->filePath(u"a"_s), m_folder->filePath(u"b"_s)}; }
    QList<BackupSet> lastBackups() const { return lastDeployment(homes()).value().sets; }
    test::FolderSnapshot snapshotFolders() const { return test::snapshotTree(m_folder->path()); }

    static void createFile(const QString &path, const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    }

    /// Deploys `text` as carbon.xml to both installation folders. If `addsJar` is true, also adds a
    /// jar in a new folder.
    void deployCarbonXml(const QByteArray &text, bool addsJar) const
    {
        QList<HomeChanges> changes;
        for (const QString &home : homes()) {
            QList<FileChange> files;
            files.append({QString(kCarbonXmlPath).mid(1),
                          readFile(home + kCarbonXmlPath).value(),
                          text,
                          0640,
                          false,
                          false,
                          {}});
            if (addsJar)
                files.append({u"new/driver.jar"_s, {}, "j", 0644, true, true, {}});
            changes.append({home, home, files});
        }
        QVERIFY_OK(deployToInstallationFolders(changes, "{}"));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

const test::Registration<TestRestore> registration;

} // namespace das::tst_restore

#include "tst_restore.moc"
