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

/// Reads a file's content before the first revision, after the last one, and as it is now.
Result<WrittenFile> readWrittenFile(const QList<FileRevision> &revisions)
{
    const auto &[firstSet, first] = revisions.first();
    const auto &[lastSet, last] = revisions.last();
    WrittenFile file;
    file.path = last.path;
    file.isNew = first.before.isEmpty();
    const QString currentPath = lastSet->home + u'/' + last.path;
    const Result<QString> hash = hashOfFile(currentPath);
    if (!hash)
        return tl::unexpected(hash.error());
    file.isThere = !hash->isEmpty();
    file.isEdited = std::ranges::none_of(
        revisions, [&hash](const FileRevision &revision) { return revision.file.after == *hash; });
    const QString written = *hash == last.after ? currentPath : lastSet->writtenCopyPath(last);
    const auto read = [](const QString &path, QByteArray &bytes) -> Result<> {
        const Result<QByteArray> found = readRegularFile(path);
        bytes = found.value_or(QByteArray());
        return found ? Result<>() : tl::unexpected(found.error());
    };
    Result<> done;
    if (!file.isNew) {
        const Result<std::optional<struct stat>> status = statusOf(firstSet->savedCopyPath(first));
        file.stockMode = status && *status ? int((*status)->st_mode & 07777U) : 0644;
        done = read(firstSet->savedCopyPath(first), file.stock);
    }
    if (done && file.isThere)
        done = read(currentPath, file.current);
    if (done && !last.after.isEmpty())
        done = read(written, file.written);
    return done ? Result<WrittenFile>(file) : tl::unexpected(done.error());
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
            if (!revisions.isEmpty() && revisions.last().file.after != file.before)
                revisions.clear(); // A manual edit between deployments becomes the new baseline.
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
