#include "rollout/runfolder.h"

#include "support/fileio.h"

#include <QDir>

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace das {

namespace {

const QString kTemplate = u"das-setup-XXXXXX"_s;
const QString kMark = u"of-a-run"_s; ///< is there once the folder is locked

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
    m_state = lockAndMark();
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

bool isRunUnderWay(const QString &folder)
{
    const int opened = ::open(QFile::encodeName(folder).constData(),
                              O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (opened < 0)
        return errno == EACCES; // of another account
    const bool isFree = ::flock(opened, LOCK_EX | LOCK_NB) == 0;
    ::close(opened);
    return !isFree;
}

RunFolder::~RunFolder()
{
    if (m_lock >= 0)
        ::close(m_lock);
}

} // namespace das
