#include "support/systemdcontainer.h"

#include "base/support/fileio.h"
#include "support/stock.h"

#include <QDir>
#include <QTest>

#include <csignal>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

bool mountAt(const QString &mountPoint, const char *type, const QByteArray &options = {})
{
    return QDir().mkpath(mountPoint) &&
           ::mount(type, qPrintable(mountPoint), type, 0, options.constData()) == 0;
}

} // namespace

SystemdContainer::~SystemdContainer()
{
    powerOff();
    for (const QString &mountPoint : {u"root"_s, u"groups"_s, QString()})
        ::umount2(qPrintable(m_folder.filePath(mountPoint)), MNT_DETACH);
}

bool SystemdContainer::mountFileSystem()
{
    const QString folder = m_folder.path();
    if (::unshare(CLONE_NEWNS) != 0 ||
        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
        !mountAt(folder, "tmpfs") || !mountAt(folder + u"/groups"_s, "cgroup2") ||
        !QDir().mkpath(folder + u"/changes"_s) || !QDir().mkpath(folder + u"/work"_s) ||
        !mountAt(folder + u"/root"_s, "overlay",
                 u"lowerdir=/,upperdir=%1/changes,workdir=%1/work"_s.arg(folder).toUtf8()))
        return false;
    QDir systemUnitFolder(path(u"/lib/systemd/system"_s));
    for (const QString &enabledUnitsFolder : systemUnitFolder.entryList({u"*.wants"_s}))
        QDir(systemUnitFolder.filePath(enabledUnitsFolder)).removeRecursively();
    const QString localUnitFolder = path(u"/etc/systemd/system"_s);
    return QDir(localUnitFolder).removeRecursively() && QDir().mkpath(localUnitFolder);
}

bool SystemdContainer::boot()
{
    // Start the container in its own cgroup, so that the cgroups that systemd creates stay separate
    // from those of the host.
    const QString cgroupFolder =
        m_folder.filePath(u"groups/"_s + QFileInfo(m_folder.path()).fileName());
    if (!QDir().mkpath(cgroupFolder))
        return false;
    m_process.setChildProcessModifier([] { ::prctl(PR_SET_PDEATHSIG, SIGKILL); });
    m_process.setStandardOutputFile(m_folder.filePath(u"console"_s));
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.start(u"sh"_s,
                    {u"-c"_s,
                     u"echo $$ >\"$1/cgroup.procs\" && exec unshare --mount --pid --fork "
                     "--kill-child --net --uts --ipc --cgroup sh \"$2\" \"$3\""_s,
                     u"sh"_s, cgroupFolder, testSourcesFolder() + u"/support/systemdcontainer.sh"_s,
                     m_folder.path()});
    const QString unsharePid = QString::number(m_process.processId());
    return QTest::qWaitFor(
        [&] {
            m_systemdPid =
                QString::fromLatin1(
                    readFile(u"/proc/%1/task/%1/children"_s.arg(unsharePid)).value_or(QByteArray()))
                    .trimmed();
            return run({u"systemctl"_s, u"is-system-running"_s}) == "running\n"_L1;
        },
        20'000);
}

void SystemdContainer::powerOff()
{
    if (!m_systemdPid.isEmpty())
        ::kill(m_systemdPid.toInt(), SIGKILL); // Killing the init process ends the whole container.
    m_process.waitForFinished();
    m_systemdPid.clear();
    // Remove the remaining control groups, or the next boot would reuse them.
    for (const QFileInfo &cgroupFolder :
         QDir(m_folder.filePath(u"groups"_s))
             .entryInfoList({QFileInfo(m_folder.path()).fileName()}, QDir::Dirs))
        QProcess::execute(u"find"_s,
                          {cgroupFolder.filePath(), u"-depth"_s, u"-type"_s, u"d"_s, u"-delete"_s});
}

QString SystemdContainer::run(const QStringList &command, int *exitCode) const
{
    if (m_systemdPid.isEmpty())
        return {};
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(u"nsenter"_s,
                  QStringList{u"--target"_s, m_systemdPid, u"--all"_s, u"--root"_s, u"--wd"_s} +
                      command);
    process.waitForFinished();
    if (exitCode != nullptr)
        *exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
    return QString::fromUtf8(process.readAll());
}

} // namespace das::test
