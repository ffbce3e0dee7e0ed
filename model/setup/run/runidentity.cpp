#include "setup/run/runidentity.h"

#include "base/support/fileio.h"

#include <QDateTime>
#include <QDir>
#include <QStandardPaths>
#include <QSysInfo>
#include <QUuid>

#include <sys/file.h>

namespace das {

namespace {

QString markerFilePathForRun(const QString &id)
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/runs/"_s + id;
}

bool tryToLock(const QFile &file)
{
    return ::flock(file.handle(), LOCK_EX | LOCK_NB) == 0;
}

} // namespace

RunIdentity::RunIdentity()
    : m_id(QUuid::createUuid().toString(QUuid::WithoutBraces)),
      m_markerFile(markerFilePathForRun(m_id))
{
    // Create a marker file named after this run's ID. If this run crashes, the file tells the next
    // run that the locks left on the nodes are stale. If the file cannot be created, the next run
    // asks the user before it takes over the locks.
    QDir().mkpath(markerFilePathForRun({}));
    if (m_markerFile.open(QIODevice::WriteOnly, kPrivateFileMode) && !tryToLock(m_markerFile))
        m_markerFile.remove();
    m_author = QFileInfo(m_markerFile).owner() + u'@' + QSysInfo::machineHostName();
    m_lockHolderDescription =
        m_author + u", "_s + QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
}

RunIdentity::~RunIdentity()
{
    if (!m_holdsLocks)
        m_markerFile.remove();
}

bool RunIdentity::isFinishedLocalRun(const QString &id)
{
    QFile marker(markerFilePathForRun(QUuid::fromString(id).toString(QUuid::WithoutBraces)));
    return marker.open(QIODevice::ReadOnly) && tryToLock(marker);
}

} // namespace das
