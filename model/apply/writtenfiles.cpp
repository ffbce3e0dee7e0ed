#include "apply/writtenfiles.h"

#include "apply/asowner.h"
#include "apply/backupset.h"
#include "apply/switchfiles.h"
#include "support/fileio.h"
#include "support/posixfile.h"

#include <QMap>

#include <algorithm>

namespace das {

namespace {

/// One deployment's change to a file.
struct FileRevision {
    const BackupSet *backup = nullptr;
    SavedFile file;
};

/// Reads the original, the last deployed and the current content of one file. `revisions` lists the
/// deployments that changed the file, oldest first.
Result<WrittenFile> readWrittenFile(const QList<FileRevision> &revisions)
{
    const auto &[firstSet, firstChange] = revisions.first();
    const auto &[lastSet, lastChange] = revisions.last();
    WrittenFile file;
    file.path = lastChange.path;
    file.isNew = firstChange.before.isEmpty();
    const QString currentPath = lastSet->home + u'/' + lastChange.path;
    const Result<QString> hash = hashOfFile(currentPath);
    if (!hash)
        return tl::unexpected(hash.error());
    file.exists = !hash->isEmpty();
    file.isEdited = std::ranges::none_of(
        revisions, [&hash](const FileRevision &revision) { return revision.file.after == *hash; });
    const QString written =
        *hash == lastChange.after ? currentPath : lastSet->writtenCopyPath(lastChange);
    const auto read = [](const QString &path, QByteArray &bytes) -> Result<> {
        const Result<QByteArray> found = readRegularFile(path);
        bytes = found.value_or(QByteArray());
        return found ? Result<>() : tl::unexpected(found.error());
    };
    Result<> readResult;
    if (!file.isNew) {
        const Result<std::optional<struct stat>> status =
            statusOf(firstSet->savedCopyPath(firstChange));
        file.stockMode = status && *status ? int((*status)->st_mode & 07777U) : 0644;
        readResult = read(firstSet->savedCopyPath(firstChange), file.stock);
    }
    if (readResult && file.exists)
        readResult = read(currentPath, file.current);
    if (readResult && !lastChange.after.isEmpty())
        readResult = read(written, file.written);
    return readResult ? Result<WrittenFile>(file) : tl::unexpected(readResult.error());
}

} // namespace

Result<QList<WrittenFile>> writtenFiles(const QString &home)
{
    const AsOwner owner({home});
    const Result<QList<BackupSet>> sets = backupSets(home);
    if (!sets)
        return tl::unexpected(sets.error());
    QMap<QString, QList<FileRevision>> revisionsByPath;
    for (const BackupSet &set : *sets) {
        if (set.state != BackupState::Applied)
            continue;
        for (const SavedFile &file : set.files) {
            QList<FileRevision> &revisions = revisionsByPath[file.path];
            // If the file was edited by hand between two deployments, treat the edited content as
            // the original and forget the earlier deployments.
            if (!revisions.isEmpty() && revisions.last().file.after != file.before)
                revisions.clear();
            revisions.append({&set, file});
        }
    }
    QList<WrittenFile> files;
    for (const auto &revisions : std::as_const(revisionsByPath)) {
        const Result<WrittenFile> file = readWrittenFile(revisions);
        if (!file)
            return tl::unexpected(file.error());
        files.append(*file);
    }
    return files;
}

} // namespace das
