#include "support/networksandbox.h"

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
    const bool isLoopbackUp = ::ioctl(socket, SIOCSIFFLAGS, &request) == 0;
    ::close(socket);
    return isLoopbackUp;
}

} // namespace

bool enterOwnNetwork()
{
    return ::unshare(CLONE_NEWNET) == 0 && enableLoopback();
}

bool NetworkSandbox::addLoopbackAddress(const QByteArray &address)
{
    const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    static int count = 0;
    ifreq request{};
    std::snprintf(request.ifr_name, sizeof request.ifr_name, "lo:%d", ++count);
    sockaddr_in socketAddress{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {}, .sin_zero = {}};
    ::inet_pton(AF_INET, address.constData(), &socketAddress.sin_addr);
    std::memcpy(&request.ifr_addr, &socketAddress, sizeof socketAddress);
    const bool isAddressAdded = ::ioctl(socket, SIOCSIFADDR, &request) == 0;
    ::close(socket);
    return isAddressAdded;
}

bool NetworkSandbox::enterNamespaces()
{
    if (::unshare(CLONE_NEWNS) != 0 ||
        ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 || !enterOwnNetwork())
        return false;
    // Hide the host's systemd, so that a deployment cannot install services on this computer.
    if (QFile::exists(u"/run/systemd"_s) &&
        ::mount("none", "/run/systemd", "tmpfs", 0, nullptr) != 0)
        return false;
    writeHostsFile({});
    writeResolvConf({});
    write(m_folder.filePath(u"nsswitch.conf"_s), "hosts: files dns\n");
    return overrideEtcFile(u"hosts"_s) && overrideEtcFile(u"resolv.conf"_s) &&
           overrideEtcFile(u"nsswitch.conf"_s);
}

/// Bind-mounts the private file `name` over the file with the same name in /etc.
bool NetworkSandbox::overrideEtcFile(const QString &name) const
{
    const QByteArray replacementFilePath = m_folder.filePath(name).toLocal8Bit();
    const QByteArray etcFilePath = "/etc/" + name.toLocal8Bit();
    return ::mount(replacementFilePath.constData(), etcFilePath.constData(), nullptr, MS_BIND,
                   nullptr) == 0;
}

bool NetworkSandbox::setUserHomeFolder(const QString &folder) const
{
    const passwd *currentUser = ::getpwuid(::geteuid());
    QFile passwdFile(u"/etc/passwd"_s);
    if (currentUser == nullptr || !passwdFile.open(QIODevice::ReadOnly))
        return false;
    const QByteArray passwdHomeField = ':' + QByteArray(currentUser->pw_dir) + ':';
    QByteArray text = passwdFile.readAll();
    const qsizetype userLineOffset =
        ('\n' + text).indexOf('\n' + QByteArray(currentUser->pw_name) + ':');
    const qsizetype homeFieldOffset = text.indexOf(passwdHomeField, userLineOffset);
    write(m_folder.filePath(u"passwd"_s),
          text.replace(homeFieldOffset, passwdHomeField.size(), ':' + folder.toLocal8Bit() + ':'));
    return overrideEtcFile(u"passwd"_s);
}

void NetworkSandbox::writeHostsFile(const QByteArray &text) const
{
    write(m_folder.filePath(u"hosts"_s), text);
}

void NetworkSandbox::writeResolvConf(const QByteArray &text) const
{
    write(m_folder.filePath(u"resolv.conf"_s), text);
}

} // namespace das::test
