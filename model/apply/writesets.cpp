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

Result<std::vector<HomeLock>> lockAll(const QStringList &homes)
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

QByteArray runJson(const QStringList &homes)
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

Result<> makeSet(BackupSet &set, qsizetype index, const QList<MetadataFile> &metadata,
                 const BackupFiller &fill)
{
    QDir(set.folder()).removeRecursively(); // Remove the leftovers of a killed deployment.
    const Result<> made = makeFolders(set.folder(), set.home, kPrivateFolderMode);
    if (const Result<> filled = made ? fill(set, index) : made; !filled)
        return filled;
    set.folders = missingFolders(set);
    const Result<QByteArray> list = savedFilesList(set.files);
    if (!list)
        return tl::unexpected(list.error());
    for (const auto &[name, bytes] :
         metadata + QList<MetadataFile>{{u"folders"_s, set.folders.join(u'\n').toUtf8()},
                                        {u"open"_s, {}},
                                        {u"list"_s, *list}}) {
        if (const Result<> written = writeMetadataFile(set, name, bytes); !written)
            return written;
    }
    return {};
}

/// Creates the backups and deploys their files. The folders must be locked. After a failure, some
/// files may already be replaced.
Result<> backUpAndDeploy(QList<BackupSet> &sets, const QStringList &homes,
                         const QList<MetadataFile> &metadata, const BackupFiller &fill)
{
    for (qsizetype i = 0; i < sets.size(); ++i) {
        if (const Result<> made = makeSet(sets[i], i, metadata, fill); !made)
            return made;
    }
    if (const Result<> synced = syncSets(sets); !synced)
        return synced;
    const QString name = newSetName(homes);
    for (BackupSet &set : sets) {
        if (const Result<> named = renameSet(set, name); !named)
            return named;
    }
    // Close the backups last: one closed backup proves that all folders have all their files.
    return switchFiles(sets, FileVersion::Written).and_then([&sets] { return closeSets(sets); });
}

/// Restores the files after a failed deployment. Returns `error`, extended if restoring fails too.
Error rollBackDeployment(QList<BackupSet> &sets, Error error)
{
    if (const Result<> undone = switchFiles(sets, FileVersion::Saved); !undone) {
        error.message +=
            Text::tr(
                "; not all files were restored (%1): fix the cause, then run das-setup restore")
                .arg(undone.error().text());
        return error;
    }
    for (BackupSet &set : sets) {
        // A set without a name is removed with the lock. If renaming fails, the files are restored
        // all the same, and `das-setup restore` closes the set that is left.
        if (!set.name.isEmpty())
            std::ignore = renameSet(set, {});
    }
    return error;
}

} // namespace

Result<QList<BackupSet>> writeSets(const QStringList &homes, const QList<MetadataFile> &metadata,
                                   const BackupFiller &fill)
{
    const Result<std::vector<HomeLock>> locks = lockAll(homes);
    if (!locks)
        return tl::unexpected(locks.error());
    QList<BackupSet> sets(homes.size());
    for (qsizetype i = 0; i < sets.size(); ++i)
        sets[i].home = homes[i];
    if (const Result<> written = backUpAndDeploy(
            sets, homes, QList<MetadataFile>{{u"run.json"_s, runJson(homes)}} + metadata, fill);
        !written)
        return tl::unexpected(rollBackDeployment(sets, written.error()));
    return sets;
}

Result<> makeCopyFolders(const BackupSet &set, const SavedFile &file)
{
    for (const QString &copy : {set.savedCopyPath(file), set.writtenCopyPath(file)}) {
        const Result<> made = makeFolders(QFileInfo(copy).path(), set.home, kPrivateFolderMode);
        if (!made)
            return made;
    }
    return {};
}

} // namespace das
