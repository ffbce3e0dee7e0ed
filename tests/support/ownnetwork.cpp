#include "support/ownnetwork.h"

#include <QFile>

#include <arpa/inet.h>
#include <net/if.h>
#include <pwd.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstdio>
#include <cstring>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

void write(const QString &path, const QByteArray &text)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
        qFatal("cannot write %s", qPrintable(path));
}

bool enableLoopback()
{
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    ifreq request{};
    std::strcpy(request.ifr_name, "lo");
    request.ifr_flags = IFF_UP | IFF_RUNNING;
    const bool isUp = ::ioctl(socket, SIOCSIFFLAGS, &request) == 0;
    ::close(socket);
    return isUp;
}

} // namespace

bool OwnNetwork::addAddress(const QByteArray &address)
{
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    static int count = 0;
    ifreq request{};
    std::snprintf(request.ifr_name, sizeof request.ifr_name, "lo:%d", ++count);
    sockaddr_in socketAddress{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {}, .sin_zero = {}};
    ::inet_pton(AF_INET, address.constData(), &socketAddress.sin_addr);
    std::memcpy(&request.ifr_addr, &socketAddress, sizeof socketAddress);
    const bool isAdded = ::ioctl(socket, SIOCSIFADDR, &request) == 0;
    ::close(socket);
    return isAdded;
}

bool OwnNetwork::enter()
{
    if (::unshare(CLONE_NEWNS | CLONE_NEWNET) != 0 ||
        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 || !enableLoopback())
        return false;
    // Hide the host's systemd, so that a deployment cannot install services on this computer.
    if (QFile::exists(u"/run/systemd"_s) &&
        ::mount("none", "/run/systemd", "tmpfs", 0, nullptr) != 0)
        return false;
    setHosts({});
    setResolver({});
    write(m_folder.filePath(u"nsswitch.conf"_s), "hosts: files dns\n");
    return mountOverEtc(u"hosts"_s) && mountOverEtc(u"resolv.conf"_s) &&
           mountOverEtc(u"nsswitch.conf"_s);
}

/// Bind-mounts the private file `name` over the file with the same name in /etc.
bool OwnNetwork::mountOverEtc(const QString &name) const
{
    const QByteArray privateFile = m_folder.filePath(name).toLocal8Bit();
    const QByteArray systemFile = "/etc/" + name.toLocal8Bit();
    return ::mount(privateFile.constData(), systemFile.constData(), nullptr, MS_BIND, nullptr) == 0;
}

bool OwnNetwork::setHome(const QString &folder) const
{
    const passwd *account = ::getpwuid(::geteuid());
    QFile passwdFile(u"/etc/passwd"_s);
    if (account == nullptr || !passwdFile.open(QIODevice::ReadOnly))
        return false;
    const QByteArray home = ':' + QByteArray(account->pw_dir) + ':';
    QByteArray text = passwdFile.readAll();
    const qsizetype line = ('\n' + text).indexOf('\n' + QByteArray(account->pw_name) + ':');
    const qsizetype at = text.indexOf(home, line);
    write(m_folder.filePath(u"passwd"_s),
          text.replace(at, home.size(), ':' + folder.toLocal8Bit() + ':'));
    return mountOverEtc(u"passwd"_s);
}

void OwnNetwork::setHosts(const QByteArray &text) const
{
    write(m_folder.filePath(u"hosts"_s), text);
}

void OwnNetwork::setResolver(const QByteArray &text) const
{
    write(m_folder.filePath(u"resolv.conf"_s), text);
}

} // namespace das::test
