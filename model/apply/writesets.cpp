#include "apply/writesets.h"

#include "apply/homelock.h"
#include "apply/restorehomes.h"
#include "apply/switchfiles.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <tuple>

namespace das {

namespace {

Result<std::vector<HomeLock>> lockAllHomes(const QStringList &homes)
{
    std::vector<HomeLock> locks;
    for (const QString &home : homes) {
        Result<HomeLock> lock = HomeLock::take(home);
        if (!lock)
            return tl::unexpected(lock.error());
        locks.push_back(std::move(*lock));
        const Result<QStringList> interrupted = interruptedHomes({home});
        if (!interrupted)
            return tl::unexpected(interrupted.error());
        if (!interrupted->isEmpty())
            return fail(
                Text::tr("an earlier deployment was interrupted; run das-setup restore first"),
                home);
    }
    return locks;
}

QByteArray deploymentJson(const QStringList &homes)
{
    return QJsonDocument(QJsonObject{{u"format"_s, u"das-setup-run"_s},
                                     {u"version"_s, 1},
                                     {u"homes"_s, QJsonArray::fromStringList(homes)}})
        .toJson();
}

/// Returns the folders that must be created for new files, as relative paths with parents first.
QStringList missingFolders(const BackupSet &set)
{
    QSet<QString> missing;
    for (const SavedFile &file : set.files) {
        for (QString folder = QFileInfo(file.path).path();
             !QFileInfo(set.home + u'/' + folder).isDir(); folder = QFileInfo(folder).path())
            missing.insert(folder);
    }
    QStringList folders(missing.cbegin(), missing.cend());
    folders.sort();
    return folders;
}

Result<> createBackup(BackupSet &set, qsizetype index, const QList<MetadataFile> &metadata,
                      const BackupFiller &fill)
{
    QDir(set.folder()).removeRecursively(); // Remove the leftovers of a killed deployment.
    const Result<> createResult = makeFolders(set.folder(), set.home, kPrivateFolderMode);
    if (const Result<> fillResult = createResult ? fill(set, index) : createResult; !fillResult)
        return fillResult;
    set.folders = missingFolders(set);
    const Result<QByteArray> list = savedFilesList(set.files);
    if (!list)
        return tl::unexpected(list.error());
    for (const auto &[name, bytes] :
         metadata + QList<MetadataFile>{{u"folders"_s, set.folders.join(u'\n').toUtf8()},
                                        {u"open"_s, {}},
                                        {u"list"_s, *list}}) {
        if (const Result<> writeResult = writeMetadataFile(set, name, bytes); !writeResult)
            return writeResult;
    }
    return {};
}

/// Creates the backups and deploys their files. The folders must be locked. After a failure, some
/// files may already be replaced.
Result<> backUpAndDeploy(QList<BackupSet> &sets, const QStringList &homes,
                         const QList<MetadataFile> &metadata, const BackupFiller &fill)
{
    for (qsizetype i = 0; i < sets.size(); ++i) {
        if (const Result<> createResult = createBackup(sets[i], i, metadata, fill); !createResult)
            return createResult;
    }
    if (const Result<> syncResult = syncSets(sets); !syncResult)
        return syncResult;
    const QString name = newBackupName(homes);
    for (BackupSet &set : sets) {
        if (const Result<> renameResult = renameSet(set, name); !renameResult)
            return renameResult;
    }
    // Mark the backups as applied only after all files are in place. Crash recovery takes one
    // applied backup as proof that the whole deployment finished.
    return switchFiles(sets, FileVersion::Written).and_then([&sets] { return closeSets(sets); });
}

/// Restores the files after a failed deployment. Returns `error`, extended if restoring fails too.
Error rollBackDeployment(QList<BackupSet> &sets, Error error)
{
    if (const Result<> restoreResult = switchFiles(sets, FileVersion::Saved); !restoreResult) {
        error.message +=
            Text::tr(
                "; not all files were restored (%1): fix the cause, then run das-setup restore")
                .arg(restoreResult.error().text());
        return error;
    }
    for (BackupSet &set : sets) {
        // Clear the backup's name, so that releasing the lock deletes the backup. A failure is
        // harmless: the files are already restored, and `das-setup restore` cleans up the backup.
        if (!set.name.isEmpty())
            std::ignore = renameSet(set, {});
    }
    return error;
}

} // namespace

Result<QList<BackupSet>> writeSets(const QStringList &homes, const QList<MetadataFile> &metadata,
                                   const BackupFiller &fill)
{
    const Result<std::vector<HomeLock>> locks = lockAllHomes(homes);
    if (!locks)
        return tl::unexpected(locks.error());
    QList<BackupSet> sets(homes.size());
    for (qsizetype i = 0; i < sets.size(); ++i)
        sets[i].home = homes[i];
    if (const Result<> writeResult = backUpAndDeploy(
            sets, homes, QList<MetadataFile>{{u"run.json"_s, deploymentJson(homes)}} + metadata,
            fill);
        !writeResult)
        return tl::unexpected(rollBackDeployment(sets, writeResult.error()));
    return sets;
}

Result<> makeCopyFolders(const BackupSet &set, const SavedFile &file)
{
    for (const QString &copy : {set.savedCopyPath(file), set.writtenCopyPath(file)}) {
        const Result<> createResult =
            makeFolders(QFileInfo(copy).path(), set.home, kPrivateFolderMode);
        if (!createResult)
            return createResult;
    }
    return {};
}

} // namespace das
