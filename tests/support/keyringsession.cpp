#include "support/keyringsession.h"

#include "support/serverprocess.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QTest>

#include <array>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// The configuration of the private D-Bus daemon. It lists no service folders, so that the daemon
/// never starts a service automatically.
constexpr const char *kBusConfiguration = R"(<busconfig>
  <type>session</type>
  <listen>%1</listen>
  <auth>EXTERNAL</auth>
  <policy context="default">
    <allow send_destination="*" eavesdrop="true"/>
    <allow eavesdrop="true"/>
    <allow own="*"/>
  </policy>
</busconfig>
)";

void stopProcess(QProcess &process)
{
    process.terminate();
    if (!process.waitForFinished(5000))
        process.kill();
    process.waitForFinished();
}

/// The environment variables that are removed for tests, so that programs can neither open windows
/// on the user's desktop nor select the desktop's keyring.
constexpr std::array kDesktopEnvironmentVariables{
    "DISPLAY", "WAYLAND_DISPLAY", "XDG_CURRENT_DESKTOP", "DESKTOP_SESSION", "KDE_FULL_SESSION"};
constexpr std::array kUserFolderVariables{"HOME", "XDG_RUNTIME_DIR", "XDG_DATA_HOME",
                                          "XDG_CONFIG_HOME", "XDG_CACHE_HOME"};

} // namespace

KeyringSession::KeyringSession() : m_environment(QProcessEnvironment::systemEnvironment())
{
    for (const char *name : kDesktopEnvironmentVariables)
        m_environment.remove(QLatin1StringView(name));
    for (const char *name : kUserFolderVariables) {
        const QString folder = path(QString::fromLatin1(name).toLower());
        QDir().mkpath(folder);
        QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        m_environment.insert(QLatin1StringView(name), folder);
    }
    m_environment.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, address());
}

KeyringSession::~KeyringSession()
{
    stopProcess(m_keyringDaemon);
    stopProcess(m_bus);
}

void KeyringSession::exportEnvironmentVariables() const
{
    for (const char *name : kDesktopEnvironmentVariables)
        qunsetenv(name);
    for (const char *name : kUserFolderVariables)
        qputenv(name, m_environment.value(QLatin1StringView(name)).toLocal8Bit());
    qputenv("DBUS_SESSION_BUS_ADDRESS", address().toLocal8Bit());
}

QString KeyringSession::address() const
{
    return u"unix:path="_s + path(u"bus"_s);
}

bool KeyringSession::start()
{
    QFile configuration(path(u"bus.conf"_s));
    if (!configuration.open(QIODevice::WriteOnly))
        return false;
    configuration.write(QString::fromLatin1(kBusConfiguration).arg(address()).toUtf8());
    configuration.close();
    m_bus.setProcessEnvironment(m_environment);
    m_bus.start(findProgram(u"dbus-daemon"_s),
                {u"--nofork"_s, u"--nopidfile"_s, u"--print-address"_s,
                 u"--config-file="_s + configuration.fileName()});
    return m_bus.waitForStarted() && m_bus.waitForReadyRead();
}

bool KeyringSession::startKeyring(bool shouldUnlock)
{
    m_keyringDaemon.setProcessEnvironment(m_environment);
    QStringList arguments{u"--foreground"_s, u"--components=secrets"_s};
    if (shouldUnlock)
        arguments.append(u"--unlock"_s);
    m_keyringDaemon.start(findProgram(u"gnome-keyring-daemon"_s), arguments);
    if (!m_keyringDaemon.waitForStarted())
        return false;
    m_keyringDaemon.write("the ring's own");
    m_keyringDaemon.closeWriteChannel();
    QProcess dbusSendProcess;
    dbusSendProcess.setProcessEnvironment(m_environment);
    for (int i = 0; i < 100; ++i) {
        dbusSendProcess.start(u"dbus-send"_s,
                              {u"--session"_s, u"--print-reply"_s, u"--reply-timeout=2000"_s,
                               u"--dest=org.freedesktop.secrets"_s,
                               u"/org/freedesktop/secrets/aliases/default"_s,
                               u"org.freedesktop.DBus.Properties.Get"_s,
                               u"string:org.freedesktop.Secret.Collection"_s, u"string:Locked"_s});
        if (dbusSendProcess.waitForFinished() && dbusSendProcess.exitCode() == 0)
            return dbusSendProcess.readAllStandardOutput().contains(shouldUnlock ? "false"
                                                                                 : "true");
        QTest::qWait(100);
    }
    return false;
}

void KeyringSession::stopKeyring()
{
    stopProcess(m_keyringDaemon);
}

QStringList filesContaining(const QByteArray &text, const QString &folder)
{
    QStringList pathsContainingText;
    QDirIterator iterator(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        QFile file(iterator.next());
        if (file.open(QIODevice::ReadOnly) && file.readAll().contains(text))
            pathsContainingText.append(file.fileName());
    }
    return pathsContainingText;
}

} // namespace das::test
