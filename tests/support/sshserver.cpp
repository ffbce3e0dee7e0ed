#include "support/sshserver.h"

#include "support/faultserver.h"

#include <QDir>
#include <QProcess>

#include <unistd.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// The arguments of sshd. The configuration path is relative to the server's working folder.
const QStringList kSshdArguments{u"-D"_s, u"-e"_s, u"-f"_s, u"sshd.conf"_s};

} // namespace

void SshServer::makeKey(const QString &file)
{
    runProgram(u"ssh-keygen"_s,
               {u"-q"_s, u"-t"_s, u"ed25519"_s, u"-N"_s, QString(), u"-f"_s, file});
}

bool SshServer::start(const QString &publicKeyFile)
{
    configure(publicKeyFile);
    return m_process.start(u"sshd"_s, kSshdArguments, m_port);
}

bool SshServer::start(const QString &publicKeyFile, const SimulatedHostSettings &hostSettings)
{
    configure(publicKeyFile, "ListenAddress " + hostSettings.address.toUtf8() + ":22\n",
              "JAVA_HOME=" + hostSettings.javaHome.toUtf8() +
                  " TMPDIR=" + m_process.path(u"tmp"_s).toUtf8());
    // Give each simulated host its own TMPDIR. The names of temporary files are derived from the
    // installation path, so hosts with the same path would overwrite each other's files.
    QDir().mkpath(m_process.path(u"tmp"_s));
    QFile::copy(u"/etc/hosts"_s, m_process.path(u"hosts"_s));
    const QString mountScript =
        u"mount --bind \"$0\" /opt && mount --bind hosts /etc/hosts && exec \"$@\""_s;
    return m_process.start(u"unshare"_s,
                           QStringList{u"--mount"_s, u"sh"_s, u"-c"_s, mountScript,
                                       hostSettings.home, findProgram(u"sshd"_s)} +
                               kSshdArguments,
                           m_port);
}

bool SshServer::startWithHostsFile(const QString &publicKeyFile, const QString &hostsFile)
{
    configure(publicKeyFile);
    return m_process.start(u"unshare"_s,
                           QStringList{u"--mount"_s, u"sh"_s, u"-c"_s,
                                       u"mount --bind \"$0\" /etc/hosts && exec \"$@\""_s,
                                       hostsFile, findProgram(u"sshd"_s)} +
                               kSshdArguments,
                           m_port);
}

bool SshServer::startWithPassword(const QString &password)
{
    configure(u"none"_s, "Match User guest\nPasswordAuthentication yes\n");
    QProcess hashing;
    hashing.start(u"openssl"_s, {u"passwd"_s, u"-6"_s, password});
    hashing.waitForFinished();
    m_process.writeFile(u"shadow"_s, "guest:" + hashing.readAll().trimmed() + ":19000::::::\n");
    m_process.writeFile(u"passwd"_s, "root:x:0:0::/:/bin/sh\nsshd:x:101:65534::/:/bin/false\n"
                                     "guest:x:2001:2001::/:/bin/false\n");
    const QString mountScript =
        u"mount --bind passwd /etc/passwd && mount --bind shadow /etc/shadow && exec \"$@\""_s;
    return m_process.start(
        u"unshare"_s,
        QStringList{u"--mount"_s, u"sh"_s, u"-c"_s, mountScript, u"sh"_s, findProgram(u"sshd"_s)} +
            kSshdArguments,
        m_port);
}

void SshServer::configure(const QString &publicKeyFile, const QByteArray &extraConfig,
                          const QByteArray &sessionEnvironment)
{
    m_port = findFreePort();
    makeKey(m_process.path(u"host"_s));
    m_process.writeFile(
        u"sshd.conf"_s,
        "ListenAddress 127.0.0.1\n"
        "Port " +
            QByteArray::number(m_port) + "\nHostKey " + m_process.path(u"host"_s).toUtf8() +
            "\nAuthorizedKeysFile " + publicKeyFile.toUtf8() +
            "\nPidFile none\n"
            "StrictModes no\n"
            "UsePAM no\n"
            "PasswordAuthentication no\n"
            "PermitRootLogin prohibit-password\n"
            "Subsystem sftp internal-sftp\n"
            // The default key exchange of OpenSSH 9.2 costs 0.2 CPU seconds for each connection.
            "KexAlgorithms curve25519-sha256\n"
            // Use a private HOME, or every command would run the user's .bashrc.
            "SetEnv HOME=" +
            m_process.path({}).toUtf8() + ' ' + sessionEnvironment + '\n' + extraConfig);
    // When run as root, sshd needs this folder, which the system service normally creates.
    if (::geteuid() == 0)
        QDir().mkpath(u"/run/sshd"_s);
}

} // namespace das::test
