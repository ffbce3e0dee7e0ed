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

/// What the first of the runs found, the last one wrote, and is there now.
Result<WrittenFile> sidesOf(const QList<FileRevision> &runs)
{
    const auto &[firstSet, first] = runs.first();
    const auto &[lastSet, last] = runs.last();
    WrittenFile file;
    file.path = last.path;
    file.isNew = first.before.isEmpty();
    const QString now = lastSet->home + u'/' + last.path;
    const Result<QString> hash = hashOfFile(now);
    if (!hash)
        return tl::unexpected(hash.error());
    file.isThere = !hash->isEmpty();
    file.isEdited = std::ranges::none_of(
        runs, [&hash](const FileRevision &run) { return run.file.after == *hash; });
    const QString written = *hash == last.after ? now : lastSet->written(last);
    const auto read = [](const QString &path, QByteArray &bytes) -> Result<> {
        const Result<QByteArray> found = readRegularFile(path);
        bytes = found.value_or(QByteArray());
        return found ? Result<>() : tl::unexpected(found.error());
    };
    Result<> done;
    if (!file.isNew) {
        const Result<std::optional<struct stat>> status = statusOf(firstSet->saved(first));
        file.stockMode = status && *status ? int((*status)->st_mode & 07777U) : 0644;
        done = read(firstSet->saved(first), file.stock);
    }
    if (done && file.isThere)
        done = read(now, file.now);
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
    QMap<QString, QList<FileRevision>> runsOfPath;
    for (const BackupSet &set : *sets) {
        if (set.state != BackupState::Applied)
            continue;
        for (const SavedFile &file : set.files) {
            QList<FileRevision> &runs = runsOfPath[file.path];
            if (!runs.isEmpty() && runs.last().file.after != file.before)
                runs.clear(); // somebody edited it in between, and that has to stay
            runs.append({&set, file});
        }
    }
    QList<WrittenFile> files;
    for (const auto &runs : std::as_const(runsOfPath)) {
        const Result<WrittenFile> file = sidesOf(runs);
        if (!file)
            return tl::unexpected(file.error());
        files.append(*file);
    }
    return files;
}

} // namespace das
