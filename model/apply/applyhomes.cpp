#include "apply/applyhomes.h"

#include "apply/asowner.h"
#include "apply/switchfiles.h"
#include "apply/writesets.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFileInfo>
#include <QMap>

namespace das {

namespace {

/// Returns the installation folder with symbolic links resolved. Fails if it does not exist.
Result<QString> resolveHome(const HomeChanges &changes)
{
    if (changes.home.isEmpty() || !QFileInfo(changes.home).isDir())
        return fail(
            Text::tr("%1: the installation folder is missing; unpack the product pack there")
                .arg(changes.nodeId),
            changes.home);
    return realPathOf(changes.home);
}

/// Fails if two nodes share an installation folder, or share a file through symbolic links.
Result<> checkNoSharedPaths(const QList<HomeChanges> &homes)
{
    QMap<QString, QString> nodeIdByPath;
    for (const HomeChanges &home : homes) {
        QStringList paths{home.home};
        for (const PendingFile &file : home.files) {
            const Result<QString> target = resolveTargetPath(home.home, file.saved.path);
            if (!target)
                return tl::unexpected(target.error());
            paths.append(*target);
        }
        for (const QString &path : std::as_const(paths)) {
            const QString otherNodeId = nodeIdByPath.value(path);
            if (!otherNodeId.isEmpty())
                return fail(
                    Text::tr("%1 and %2 have the same installation folder; choose another one")
                        .arg(otherNodeId, home.nodeId),
                    path);
            nodeIdByPath.insert(path, home.nodeId);
        }
    }
    return {};
}

/// Returns the entries of `homes` that have changes, with their paths resolved. Fails if a folder
/// is missing or shared by two nodes.
Result<QList<HomeChanges>> homesToWrite(QList<HomeChanges> homes)
{
    homes.removeIf([](const HomeChanges &home) { return home.files.isEmpty(); });
    for (HomeChanges &home : homes) {
        const Result<QString> resolvedHome = resolveHome(home);
        if (!resolvedHome)
            return tl::unexpected(resolvedHome.error());
        home.home = *resolvedHome;
    }
    if (const Result<> sharingCheck = checkNoSharedPaths(homes); !sharingCheck)
        return tl::unexpected(sharingCheck.error());
    return homes;
}

/// Returns `mode`, with group read permission added if the existing file has it and the server may
/// need it to read the file: the owner is root but the group is not, or others cannot read it.
int modeKeepingGroupRead(const QString &target, int mode)
{
    const std::optional<struct stat> status = statusOf(target).value_or(std::nullopt);
    const bool needsGroupRead = status && ((status->st_uid == 0 && status->st_gid != 0) ||
                                           (status->st_mode & S_IROTH) == 0);
    return needsGroupRead ? mode | int(status->st_mode & S_IRGRP) : mode;
}

/// Stores the current and the new version of `file` in the backup. Fails if the file was edited
/// after the change was computed.
Result<> saveFile(BackupSet &set, const PendingFile &file)
{
    const SavedFile &saved = file.saved;
    const bool isNew = saved.before.isEmpty();
    const Result<QString> target = resolveTargetPath(set.home, saved.path);
    const Result<QString> currentHash = target ? hashOfFile(*target) : target;
    if (!currentHash)
        return tl::unexpected(currentHash.error());
    if (*currentHash != saved.before)
        return fail(Text::tr("was edited after the changes were computed; review them again"),
                    *target);
    if (const Result<> folderResult = makeCopyFolders(set, saved); !folderResult)
        return folderResult;
    set.files.append(saved);
    if (const Result<> copyResult =
            isNew ? Result<>() : copyFile(*target, set.savedCopyPath(saved));
        !copyResult || saved.after.isEmpty())
        return copyResult;
    return createFileWithOwnerOf(isNew ? ownerReferenceFile(set.home) : *target,
                                 modeKeepingGroupRead(*target, file.mode),
                                 set.writtenCopyPath(saved), qUncompress(file.compressedContent));
}

} // namespace

HomeChanges::HomeChanges(QString node, QString folder, const QList<FileChange> &changes)
    : nodeId(std::move(node)),
      home(std::move(folder))
{
    for (const FileChange &change : changes) {
        const bool isRemoved = !change.isNew && change.after.isEmpty();
        files.append({{change.isNew ? QString() : sha256Of(change.before),
                       isRemoved ? QString() : sha256Of(change.after), change.path},
                      change.mode,
                      qCompress(change.after, 1)});
        files.last().compressedContent.squeeze();
    }
}

Result<QList<AppliedHome>> applyToHomes(const QList<HomeChanges> &homes, const QByteArray &planJson,
                                        const Progress &progress)
{
    const Result<QList<HomeChanges>> changedHomes = homesToWrite(homes);
    if (!changedHomes)
        return tl::unexpected(changedHomes.error());
    QStringList paths;
    for (const HomeChanges &home : *changedHomes)
        paths.append(home.home);
    const AsOwner owner(paths);
    const auto saveFiles = [&](BackupSet &set, qsizetype index) -> Result<> {
        const HomeChanges &home = changedHomes->at(index);
        if (progress && !progress(int(index)))
            return fail(Text::tr("stopped; nothing was changed"));
        for (const PendingFile &file : home.files) {
            if (const Result<> saved = saveFile(set, file); !saved)
                return saved;
        }
        return {};
    };
    const Result<QList<BackupSet>> sets =
        writeSets(paths, {{kBackupPlanFileName, planJson}}, saveFiles);
    if (!sets)
        return tl::unexpected(sets.error());

    QList<AppliedHome> appliedHomes;
    for (qsizetype i = 0; i < sets->size(); ++i) {
        QStringList files;
        for (const PendingFile &file : changedHomes->at(i).files)
            files.append(file.saved.path);
        appliedHomes.append({changedHomes->at(i).nodeId, paths[i], files, sets->at(i).folder()});
    }
    return appliedHomes;
}

} // namespace das
