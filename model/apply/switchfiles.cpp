#include "apply/switchfiles.h"

#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>

namespace das {

namespace {

constexpr int kFolderMode = 0755;

/// A file on its way into its place.
struct Move {
    QString target; ///< without symbolic links
    QString staged; ///< the copy beside it; empty: the file goes
    std::optional<struct stat> seen;
};

/// The name under which a copy waits beside its place. No file the product looks for ends so
/// (facts: files, datasource files).
QString stagedPath(const QString &target)
{
    return target + u".das-setup-new"_s;
}

tl::unexpected<Error> editedMeanwhile(const QString &path)
{
    return fail(Text::tr("was edited after the changes were computed; review them again"), path);
}

/// Copies one file of the set beside its place, unless it is there already.
Result<> stage(const BackupSet &set, const SavedFile &file, FileVersion version, QList<Move> &moves)
{
    const bool isWritten = version == FileVersion::Written;
    const QString &wanted = isWritten ? file.after : file.before;
    const Result<QString> target = targetOf(set.home, file.path);
    if (!target)
        return tl::unexpected(target.error());
    const Result<std::optional<struct stat>> seen = statusOf(*target);
    const Result<QString> now = hashOfFile(*target);
    if (!seen || !now)
        return tl::unexpected(seen ? now.error() : seen.error());
    if (*now == wanted)
        return {};
    if (*now != (isWritten ? file.before : file.after))
        return isWritten ? editedMeanwhile(*target) : Result<>();
    Move move{*target, {}, *seen};
    if (!wanted.isEmpty()) {
        const QString copy = isWritten ? set.written(file) : set.saved(file);
        move.staged = stagedPath(*target);
        const Result<> made = makeFolders(QFileInfo(*target).path(), set.home, kFolderMode);
        if (!made)
            return made;
        if (const Result<> copied = copyFile(copy, move.staged); !copied)
            return copied;
        const Result<QString> hash = hashOfFile(move.staged);
        if (!hash || *hash != wanted)
            return hash ? fail(Text::tr("is damaged; nothing was changed"), copy)
                        : tl::unexpected(hash.error());
    }
    moves.append(move);
    return {};
}

/// Whether nobody wrote to the file since it was staged.
Result<> checkStill(const Move &move)
{
    const Result<std::optional<struct stat>> now = statusOf(move.target);
    if (!now)
        return tl::unexpected(now.error());
    const auto isSame = [](const struct stat &one, const struct stat &other) {
        return one.st_ino == other.st_ino && one.st_size == other.st_size &&
               one.st_mtim.tv_sec == other.st_mtim.tv_sec &&
               one.st_mtim.tv_nsec == other.st_mtim.tv_nsec;
    };
    if (now->has_value() != move.seen.has_value() || (move.seen && !isSame(**now, *move.seen)))
        return editedMeanwhile(move.target);
    return {};
}

Result<> place(const Move &move)
{
    if (const Result<> still = checkStill(move); !still)
        return still;
    return move.staged.isEmpty() ? removeFile(move.target) : renameFile(move.staged, move.target);
}

Result<> removeStaged(const QList<BackupSet> &sets)
{
    for (const BackupSet &set : sets) {
        for (const SavedFile &file : set.files) {
            const Result<QString> target = targetOf(set.home, file.path);
            if (!target)
                return tl::unexpected(target.error());
            if (const Result<> removed = removeFile(stagedPath(*target)); !removed)
                return removed;
        }
    }
    return {};
}

/// The folders that were made for new files, as far as they are empty.
void removeFolders(const BackupSet &set)
{
    for (auto folder = set.folders.crbegin(); folder != set.folders.crend(); ++folder)
        QDir(set.home).rmdir(*folder);
}

/// Returns whether `link` is a symbolic link to `home` or to a folder inside it.
bool leadsInto(const QString &link, const QString &home)
{
    const QString inside = QFileInfo(link).canonicalFilePath() + u'/';
    return QFileInfo(link).isSymLink() &&
           inside.startsWith(QFileInfo(home).canonicalFilePath() + u'/');
}

/// One that leads elsewhere by now is somebody else's; one in a folder of root stays, and does no
/// harm.
Result<> turnLink(const BackupSet &set, FileVersion version)
{
    const SavedLink &link = set.link;
    const bool isWanted = link.goes == (version == FileVersion::Saved);
    if (link.path.isEmpty() || isWanted == leadsInto(link.path, set.home))
        return {};
    if (isWanted && !QFile::link(link.target, link.path))
        return fail(Text::tr("cannot create a symbolic link to %1").arg(link.target), link.path);
    if (!isWanted)
        QFile::remove(link.path);
    return {};
}

} // namespace

Result<> switchFiles(const QList<BackupSet> &sets, FileVersion version)
{
    // Whoever finds a copy beside its place finds the set that tells of it.
    if (const Result<> ready = syncSets(sets).and_then([&sets] { return removeStaged(sets); });
        !ready)
        return ready;
    QList<Move> moves;
    QStringList folders;
    for (const BackupSet &set : sets) {
        folders.append(set.home); // those below it may go
        for (const SavedFile &file : set.files) {
            if (const Result<> staged = stage(set, file, version, moves); !staged)
                return staged;
        }
    }
    for (const Move &move : std::as_const(moves))
        folders.append(QFileInfo(move.target).path());
    folders.removeDuplicates();
    if (const Result<> synced = syncFileSystems(folders); !synced)
        return synced;
    for (const Move &move : std::as_const(moves)) {
        if (const Result<> placed = place(move); !placed)
            return placed;
    }
    for (const BackupSet &set : sets) {
        if (version == FileVersion::Saved)
            removeFolders(set);
        if (const Result<> linked = turnLink(set, version); !linked)
            return linked;
    }
    return syncFileSystems(folders);
}

Result<QString> targetOf(const QString &home, const QString &path)
{
    const QString whole = home + u'/' + path;
    return QFileInfo(QFileInfo(whole).path()).isDir() ? realPathOf(whole) : whole;
}

Result<QString> hashOfFile(const QString &path)
{
    const Result<std::optional<struct stat>> status = statusOf(path);
    if (!status)
        return tl::unexpected(status.error());
    if (!status->has_value())
        return QString();
    const Result<QByteArray> bytes = readRegularFile(path);
    return bytes ? Result<QString>(sha256Of(*bytes)) : tl::unexpected(bytes.error());
}

} // namespace das
