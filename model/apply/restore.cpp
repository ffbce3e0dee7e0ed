#include "apply/restore.h"

#include "apply/asowner.h"
#include "apply/switchfiles.h"
#include "apply/writesets.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QMap>

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kSameRunSeconds = 15 * 60;

QDateTime timeOf(const QString &name)
{
    QDateTime time = QDateTime::fromString(name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmss'Z'"_s);
    time.setTimeSpec(Qt::UTC);
    return time.toLocalTime();
}

/// Whether both are of one run of the scripts, which know one home only.
bool isSameRun(const BackupTime &time, const BackupSet &set)
{
    if (set.name == time.name)
        return true;
    const auto isOfScripts = [](const BackupSet &one) { return one.homes.isEmpty(); };
    return isOfScripts(set) && std::ranges::all_of(time.sets, isOfScripts) &&
           std::ranges::find(time.sets, set.home, &BackupSet::home) == time.sets.cend() &&
           time.time.secsTo(timeOf(set.name)) < kSameRunSeconds;
}

/// The writes of a home that stand, from that time on, oldest first.
Result<QList<BackupSet>> setsSince(const QString &name, const QString &home)
{
    Result<QList<BackupSet>> sets = backupSets(home);
    if (sets)
        sets->removeIf([&name](const BackupSet &set) {
            return set.state != BackupState::Applied || set.name < name;
        });
    return sets;
}

/// The link as going back to that time changes it.
SavedLink restoreLinkCommand(const QString &name, const QString &home)
{
    for (const BackupSet &set : setsSince(name, home).value_or(QList<BackupSet>())) {
        SavedLink link = set.link;
        if (link.path.isEmpty())
            continue;
        link.goes = !link.goes;
        if (link.goes) // an earlier version did not write down where it leads
            link.target = QFileInfo(link.path).symLinkTarget();
        return link.goes == leadsInto(link.path, home) ? link : SavedLink();
    }
    return {};
}

Result<> saveFile(BackupSet &set, const RestoredFile &change)
{
    const SavedFile &file = change.file;
    const Result<QString> target = targetOf(set.home, file.path);
    const Result<> made = target ? makeCopyFolders(set, file) : tl::unexpected(target.error());
    if (!made)
        return made;
    set.files.append(file);
    const Result<> saved = file.before.isEmpty() ? Result<>() : copyFile(*target, set.saved(file));
    return saved && !file.after.isEmpty() ? copyFile(change.copy, set.written(file)) : saved;
}

/// The folders that were made for new files, as far as they are empty now.
void removeFolders(const QString &name, const QString &home)
{
    const Result<QList<BackupSet>> sets = setsSince(name, home);
    QStringList folders;
    for (const BackupSet &set : sets.value_or(QList<BackupSet>()))
        folders += set.folders;
    std::ranges::sort(folders, std::greater()); // inner ones first
    for (const QString &folder : std::as_const(folders))
        QDir(home).rmdir(folder);
}

} // namespace

Result<QList<BackupTime>> backupTimes(const QStringList &homes)
{
    QMultiMap<QString, BackupSet> all;
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> sets = setsSince({}, home);
        if (!sets)
            return tl::unexpected(sets.error());
        for (const BackupSet &set : *sets)
            all.insert(set.name, set);
    }
    QList<BackupTime> times;
    for (const BackupSet &set : std::as_const(all)) {
        if (times.isEmpty() || !isSameRun(times.first(), set))
            times.prepend({set.name, timeOf(set.name), {}});
        times.first().sets.append(set);
    }
    return times;
}

Result<QList<RestoredFile>> filesToRestore(const QString &name, const QString &home)
{
    const AsOwner owner({home});
    const Result<QList<BackupSet>> sets = setsSince(name, home);
    if (!sets)
        return tl::unexpected(sets.error());
    QMap<QString, RestoredFile> files;
    QMap<QString, QStringList> known; // what the writes found or left
    for (const BackupSet &set : *sets) {
        for (const SavedFile &file : set.files) {
            if (!files.contains(file.path))
                files.insert(file.path, {{{}, file.before, file.path}, set.saved(file)});
            known[file.path] += {file.before, file.after};
        }
    }
    QList<RestoredFile> changed;
    for (RestoredFile &file : files) {
        const Result<QString> target = targetOf(home, file.file.path);
        const Result<QString> now = target ? hashOfFile(*target) : target;
        if (!now)
            return tl::unexpected(now.error());
        file.file.before = *now;
        file.isEdited = !known[file.file.path].contains(*now);
        if (*now != file.file.after)
            changed.append(file);
    }
    return changed;
}

Result<FileChange> restoredFileChange(const QString &home, const RestoredFile &file)
{
    const AsOwner owner({home});
    const auto read = [](const QString &hash, const QString &path) -> Result<QByteArray> {
        return hash.isEmpty() ? QByteArray() : readRegularFile(path);
    };
    const Result<QByteArray> before = read(file.file.before, home + u'/' + file.file.path);
    const Result<QByteArray> after = read(file.file.after, file.copy);
    if (!before || !after)
        return tl::unexpected(before ? after.error() : before.error());
    FileChange change;
    change.path = file.file.path;
    change.before = *before;
    change.after = *after;
    change.isNew = file.file.before.isEmpty();
    change.isBinary = before->contains('\0') || after->contains('\0');
    return change;
}

Result<QStringList> restoreBackup(const QString &name, const QStringList &homes,
                                  const Progress &progress)
{
    const AsOwner owner(homes);
    QStringList changed;
    for (const QString &home : homes) {
        const Result<QString> real = realPathOf(home);
        const Result<QList<RestoredFile>> files =
            real ? filesToRestore(name, *real) : tl::unexpected(real.error());
        if (!files)
            return tl::unexpected(files.error());
        const bool isChanged = !files->isEmpty() || !restoreLinkCommand(name, *real).path.isEmpty();
        if (isChanged && !changed.contains(*real))
            changed.append(*real);
    }
    const auto saveFiles = [&](BackupSet &set, qsizetype index) -> Result<> {
        if (progress && !progress(int(index)))
            return fail(Text::tr("stopped; nothing was changed"));
        const Result<QList<RestoredFile>> files = filesToRestore(name, set.home);
        if (!files)
            return tl::unexpected(files.error());
        for (const RestoredFile &file : *files) {
            if (const Result<> saved = saveFile(set, file); !saved)
                return saved;
        }
        set.link = restoreLinkCommand(name, set.home);
        return {};
    };
    const Result<QList<BackupSet>> sets =
        writeSets(changed, {{u"back"_s, name.toUtf8()}}, saveFiles);
    if (!sets)
        return tl::unexpected(sets.error());
    for (const QString &home : std::as_const(changed))
        removeFolders(name, home);
    return changed;
}

} // namespace das
