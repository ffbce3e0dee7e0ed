#include "apply/restore.h"

#include "apply/asowner.h"
#include "apply/switchfiles.h"
#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/text.h"

#include <QMap>

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kSameDeploymentSeconds = 15 * 60;

QDateTime backupTime(const QString &name)
{
    QDateTime time = QDateTime::fromString(name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmss'Z'"_s);
    time.setTimeSpec(Qt::UTC);
    return time.toLocalTime();
}

/// Returns whether the backup `set` was made by `deployment`. The apply.sh script runs separately
/// in each installation folder, so its backups count as one deployment if they are close in time.
bool belongsToDeployment(const LocalDeployment &deployment, const BackupSet &set)
{
    const QList<BackupSet> &sets = deployment.sets;
    if (set.name == sets.first().name)
        return true;
    const auto isFromScript = [](const BackupSet &backup) { return backup.homes.isEmpty(); };
    return isFromScript(set) && std::ranges::all_of(sets, isFromScript) &&
           std::ranges::find(sets, set.home, &BackupSet::home) == sets.cend() &&
           deployment.time.secsTo(backupTime(set.name)) < kSameDeploymentSeconds;
}

} // namespace

Result<LocalDeployment> lastDeployment(const QStringList &homes)
{
    QMultiMap<QString, BackupSet> setsByName;
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> sets = backupSets(home);
        if (!sets)
            return tl::unexpected(sets.error());
        for (const BackupSet &set : *sets) {
            if (set.state == BackupState::Applied)
                setsByName.insert(set.name, set);
        }
    }
    LocalDeployment last;
    for (const BackupSet &set : std::as_const(setsByName)) {
        if (last.sets.isEmpty() || !belongsToDeployment(last, set))
            last = {backupTime(set.name), {}};
        last.sets.append(set);
    }
    return last;
}

Result<QList<RestoredFile>> filesToRestore(const BackupSet &set)
{
    const AsOwner owner({set.home});
    QList<RestoredFile> files;
    for (const SavedFile &file : set.files) {
        const Result<QString> currentHash =
            resolveTargetPath(set.home, file.path).and_then(hashOfFile);
        if (!currentHash)
            return tl::unexpected(currentHash.error());
        if (*currentHash != file.before)
            files.append({{*currentHash, file.before, file.path},
                          set.savedCopyPath(file),
                          *currentHash != file.after});
    }
    return files;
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

Result<QStringList> undoDeployment(const QList<BackupSet> &sets, EditedFiles edited)
{
    QStringList homes;
    for (const BackupSet &set : sets) {
        const Result<LocalDeployment> last = lastDeployment({set.home});
        if (!last)
            return tl::unexpected(last.error());
        if (last->sets.value(0).name != set.name)
            return fail(
                Text::tr("was deployed to or restored in the meantime; nothing was changed"),
                set.home);
        homes.append(set.home);
    }
    const Result<RestoreOutcome> outcome = restoreHomes(homes, edited);
    if (!outcome)
        return tl::unexpected(outcome.error());
    if (!outcome->edited.isEmpty()) {
        const EditedFile &file = outcome->edited.first();
        return fail(Text::tr("was edited after the last deployment"), file.home + u'/' + file.path);
    }
    return homes;
}

} // namespace das
