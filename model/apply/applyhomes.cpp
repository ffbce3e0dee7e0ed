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

/// The home without symbolic links.
Result<QString> realHome(const HomeChanges &changes)
{
    if (changes.home.isEmpty() || !QFileInfo(changes.home).isDir())
        return fail(
            Text::tr("%1: the installation folder is missing; unpack the product pack there")
                .arg(changes.nodeId),
            changes.home);
    return realPathOf(changes.home);
}

/// Two nodes may not write into one home, nor to one file by way of symbolic links.
Result<> checkApart(const QList<HomeChanges> &homes)
{
    QMap<QString, QString> nodeOfPath;
    for (const HomeChanges &home : homes) {
        QStringList paths{home.home};
        for (const PendingFile &file : home.files) {
            const Result<QString> target = targetOf(home.home, file.saved.path);
            if (!target)
                return tl::unexpected(target.error());
            paths.append(*target);
        }
        for (const QString &path : std::as_const(paths)) {
            const QString other = nodeOfPath.value(path);
            if (!other.isEmpty())
                return fail(
                    Text::tr("%1 and %2 have the same installation folder; choose another one")
                        .arg(other, home.nodeId),
                    path);
            nodeOfPath.insert(path, home.nodeId);
        }
    }
    return {};
}

/// The homes that have changes, without symbolic links; no two of them at one place.
Result<QList<HomeChanges>> homesToWrite(QList<HomeChanges> homes)
{
    homes.removeIf([](const HomeChanges &home) { return home.files.isEmpty(); });
    for (HomeChanges &home : homes) {
        const Result<QString> real = realHome(home);
        if (!real)
            return tl::unexpected(real.error());
        home.home = *real;
    }
    if (const Result<> apart = checkApart(homes); !apart)
        return tl::unexpected(apart.error());
    return homes;
}

/// The server may read a file through its group: where root owns it, since no server runs as root,
/// and where somebody has closed it to all but that group.
int modeFor(const QString &target, int mode)
{
    const std::optional<struct stat> status = statusOf(target).value_or(std::nullopt);
    const bool needsGroup = status && ((status->st_uid == 0 && status->st_gid != 0) ||
                                       (status->st_mode & S_IROTH) == 0);
    return needsGroup ? mode | int(status->st_mode & S_IRGRP) : mode;
}

/// Makes both copies of a file, as it is and as it will be.
Result<> saveFile(BackupSet &set, const PendingFile &file)
{
    const SavedFile &saved = file.saved;
    const bool isNew = saved.before.isEmpty();
    const Result<QString> target = targetOf(set.home, saved.path);
    const Result<QString> now = target ? hashOfFile(*target) : target;
    if (!now)
        return tl::unexpected(now.error());
    if (*now != saved.before)
        return fail(Text::tr("was edited after the changes were computed; review them again"),
                    *target);
    if (const Result<> made = makeCopyFolders(set, saved); !made)
        return made;
    set.files.append(saved);
    if (const Result<> copied = isNew ? Result<>() : copyFile(*target, set.saved(saved));
        !copied || saved.after.isEmpty())
        return copied;
    return writeFileLike(isNew ? ownerModel(set.home) : *target, modeFor(*target, file.mode),
                         set.written(saved), qUncompress(file.compressed));
}

} // namespace

HomeChanges::HomeChanges(QString node, QString folder, const QList<FileChange> &changes)
    : nodeId(std::move(node)),
      home(std::move(folder))
{
    for (const FileChange &change : changes) {
        const bool goes = !change.isNew && change.after.isEmpty();
        files.append({{change.isNew ? QString() : sha256Of(change.before),
                       goes ? QString() : sha256Of(change.after), change.path},
                      change.mode,
                      qCompress(change.after, 1)});
        files.last().compressed.squeeze();
    }
}

Result<QList<AppliedHome>> applyToHomes(const QList<HomeChanges> &homes, const QByteArray &planJson,
                                        const Progress &progress)
{
    const Result<QList<HomeChanges>> changed = homesToWrite(homes);
    if (!changed)
        return tl::unexpected(changed.error());
    QStringList paths;
    for (const HomeChanges &home : *changed)
        paths.append(home.home);
    const AsOwner owner(paths);
    const auto saveFiles = [&](BackupSet &set, qsizetype index) -> Result<> {
        const HomeChanges &home = changed->at(index);
        if (progress && !progress(int(index)))
            return fail(Text::tr("stopped; nothing was changed"));
        for (const PendingFile &file : home.files) {
            if (const Result<> saved = saveFile(set, file); !saved)
                return saved;
        }
        return {};
    };
    const Result<QList<BackupSet>> sets = writeSets(paths, {{kSetPlan, planJson}}, saveFiles);
    if (!sets)
        return tl::unexpected(sets.error());

    QList<AppliedHome> applied;
    for (qsizetype i = 0; i < sets->size(); ++i) {
        QStringList files;
        for (const PendingFile &file : changed->at(i).files)
            files.append(file.saved.path);
        applied.append({changed->at(i).nodeId, paths[i], files, sets->at(i).folder()});
    }
    return applied;
}

} // namespace das
