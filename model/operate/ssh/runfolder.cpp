#include "operate/ssh/runfolder.h"

#include "base/support/fileio.h"
#include "operate/ssh/logging.h"

#include <QDir>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace das {

namespace {

const QString kTempFolderNameTemplate = u"das-setup-XXXXXX"_s;
/// The name of the file that is created in a RunFolder once the folder is locked. The clean-up
/// after a crash removes only folders that contain this file.
const QString kLockMarkerFileName = u"of-a-run"_s;

bool isOwnedByCurrentUser(int folder)
{
    struct stat status{};
    return ::fstat(folder, &status) == 0 && status.st_uid == ::geteuid();
}

void removeAbandonedRunFolders()
{
    const QDir tempFolder = QDir::temp();
    for (const QString &name :
         tempFolder.entryList({QString(kTempFolderNameTemplate).replace(u'X', u'?')}, QDir::Dirs)) {
        const QString path = tempFolder.filePath(name);
        if (!QFile::exists(path + u'/' + kLockMarkerFileName))
            continue;
        const int folder =
            ::open(QFile::encodeName(path).constData(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
        if (folder >= 0 && isOwnedByCurrentUser(folder) && ::flock(folder, LOCK_EX | LOCK_NB) == 0)
            QDir(path).removeRecursively();
        ::close(folder);
    }
}

} // namespace

RunFolder::RunFolder() : m_folder(QDir::temp().filePath(kTempFolderNameTemplate))
{
    removeAbandonedRunFolders();
    startWatchdog();
    m_state = lockAndCreateMarkerFile();
}

/// Starts the process that removes the folder if this program is killed. A failure is ignored,
/// because the next RunFolder also removes an abandoned folder.
void RunFolder::startWatchdog()
{
    if (!m_folder.isValid())
        return;
    m_watchdog.setChildProcessModifier([] { ::setsid(); });
    startLoggedProcess(lcSsh(), m_watchdog, u"/bin/sh"_s,
                       {u"-c"_s, uR"(read x; rm -rf -- "$0")"_s, path()});
    m_watchdog.waitForStarted(-1);
}

Result<> RunFolder::lockAndCreateMarkerFile()
{
    if (!m_folder.isValid())
        return fail(m_folder.errorString(), QDir::tempPath());
    m_lockDescriptor = ::open(QFile::encodeName(path()).constData(), O_RDONLY | O_CLOEXEC);
    if (m_lockDescriptor < 0 || ::flock(m_lockDescriptor, LOCK_EX | LOCK_NB) != 0)
        return fail(qt_error_string(), path());
    return writeFile(filePath(kLockMarkerFileName), {}, kPrivateFileMode);
}

RunFolder::~RunFolder()
{
    m_folder.remove();
    m_watchdog.kill();
    m_watchdog.waitForFinished(-1);
    if (m_lockDescriptor >= 0)
        ::close(m_lockDescriptor);
}

} // namespace das
