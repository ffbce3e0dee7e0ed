#include "remote/runfolder.h"

#include "remote/processcalls.h"
#include "support/fileio.h"

#include <QDir>
#include <QProcess>

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace das {

namespace {

const QString kTempFolderNameTemplate = u"das-setup-XXXXXX"_s;
/// The name of the file that is created in a RunFolder once the folder is locked. The clean-up
/// after a crash removes only folders that contain this file.
const QString kLockMarkerFileName = u"of-a-run"_s;

bool isOwnedByCurrentUser(int folder)
{
    struct stat status {};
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
    std::array<int, 2> pipeEnds{};
    if (!m_folder.isValid() || ::pipe2(pipeEnds.data(), O_CLOEXEC) != 0)
        return;
    m_watchdog = spawnInNewSession({u"/bin/sh"_s, u"-c"_s, uR"(read x; rm -rf -- "$0")"_s, path()},
                                   QProcess::systemEnvironment(), {.input = pipeEnds[0]});
    ::close(pipeEnds[0]);
    m_watchdogPipe = pipeEnds[1];
}

Result<> RunFolder::lockAndCreateMarkerFile()
{
    if (!m_folder.isValid())
        return fail(m_folder.errorString(), QDir::tempPath());
    // Child processes such as Ansible inherit this descriptor, so the folder stays locked for as
    // long as they run, even if this process is killed.
    m_lockDescriptor = ::open(QFile::encodeName(path()).constData(), O_RDONLY);
    if (m_lockDescriptor < 0 || ::flock(m_lockDescriptor, LOCK_EX | LOCK_NB) != 0)
        return fail(qt_error_string(), path());
    return writeFile(filePath(kLockMarkerFileName), {}, kPrivateFileMode);
}

RunFolder::~RunFolder()
{
    m_folder.remove();
    if (m_watchdog > 0) {
        ::kill(m_watchdog, SIGKILL);
        ::waitpid(m_watchdog, nullptr, 0);
    }
    if (m_watchdogPipe >= 0)
        ::close(m_watchdogPipe);
    if (m_lockDescriptor >= 0)
        ::close(m_lockDescriptor);
}

} // namespace das
