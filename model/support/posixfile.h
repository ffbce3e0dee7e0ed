#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <optional>

#include <sys/stat.h>

namespace das {

/// Files with owner, mode, access lists and times as they were. Nothing is on the disk before
/// syncFileSystems(). Errors name the file and the reason of the system.

/// The failure of a system call on `path`; `what` says what was tried: "cannot be written".
tl::unexpected<Error> systemFailure(const QString &what, const QString &path, int error);

/// lstat(); nothing where there is no such file.
Result<std::optional<struct stat>> statusOf(const QString &path);

/// The path without symbolic links, of a file that is there or of a new one in a folder that is.
Result<QString> realPathOf(const QString &path);

/// Copies to a file that must not exist, with owner, mode, extended attributes and times.
Result<> copyFile(const QString &from, const QString &to);

/// Writes a file that must not exist. Owner and extended attributes are those of `model`, but not
/// its access lists where `mode` closes the file to others; no moment shows more than `mode` does.
Result<> writeFileLike(const QString &model, int mode, const QString &to, const QByteArray &bytes);

/// Of folders that hold passwords.
inline constexpr int kPrivateFolderMode = 0700;

/// Makes a folder and its missing parents below `root`, which is there, owned as `root` is.
Result<> makeFolders(const QString &folder, const QString &root, int mode);

/// rename(), which replaces `to` in one step.
Result<> renameFile(const QString &from, const QString &to);

/// Removes a file; it may be missing.
Result<> removeFile(const QString &path);

/// Waits until all that was written to the file systems of these folders is on the disk, as
/// `sync -f` does in the scripts. A folder that is not there has none.
Result<> syncFileSystems(const QStringList &folders);

/// Holds a folder for one at a time, until it goes or its process ends, however that ends.
class FolderLock {
public:
    explicit FolderLock(const QString &folder);
    ~FolderLock();
    Q_DISABLE_COPY_MOVE(FolderLock)

    bool isHeld() const { return m_isHeld; }

private:
    int m_folder;
    bool m_isHeld;
};

} // namespace das
