#include "remote/runfolder.h"

#include "remote/sshprocess.h"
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

const QString kTemplate = u"das-setup-XXXXXX"_s;
const QString kMark = u"of-a-run"_s; ///< This file is created once the folder is locked.

bool isOwn(int folder)
{
    struct stat status {};
    return ::fstat(folder, &status) == 0 && status.st_uid == ::geteuid();
}

void removeAbandoned()
{
    const QDir all = QDir::temp();
    for (const QString &name :
         all.entryList({QString(kTemplate).replace(u'X', u'?')}, QDir::Dirs)) {
        const QString path = all.filePath(name);
        if (!QFile::exists(path + u'/' + kMark))
            continue;
        const int folder =
            ::open(QFile::encodeName(path).constData(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
        if (folder >= 0 && isOwn(folder) && ::flock(folder, LOCK_EX | LOCK_NB) == 0)
            QDir(path).removeRecursively();
        ::close(folder);
    }
}

} // namespace

RunFolder::RunFolder() : m_folder(QDir::temp().filePath(kTemplate))
{
    removeAbandoned();
    startWatchdog();
    m_state = lockAndMark();
}

/// A failure is ignored, because the next RunFolder also removes an abandoned folder.
void RunFolder::startWatchdog()
{
    std::array<int, 2> ends{};
    if (!m_folder.isValid() || ::pipe2(ends.data(), O_CLOEXEC) != 0)
        return;
    m_watchdog = spawnInNewSession({u"/bin/sh"_s, u"-c"_s, uR"(read x; rm -rf -- "$0")"_s, path()},
                                   QProcess::systemEnvironment(), {.input = ends[0]});
    ::close(ends[0]);
    m_watchdogPipe = ends[1];
}

Result<> RunFolder::lockAndMark()
{
    if (!m_folder.isValid())
        return fail(m_folder.errorString(), QDir::tempPath());
    // Ansible inherits it, and ends its step when this process is killed.
    m_lock = ::open(QFile::encodeName(path()).constData(), O_RDONLY);
    if (m_lock < 0 || ::flock(m_lock, LOCK_EX | LOCK_NB) != 0)
        return fail(qt_error_string(), path());
    return writeFile(filePath(kMark), {}, kPrivateFileMode);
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
    if (m_lock >= 0)
        ::close(m_lock);
}

} // namespace das
