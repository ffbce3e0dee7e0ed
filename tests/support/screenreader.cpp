#include "support/screenreader.h"

#include "base/support/fileio.h"
#include "support/clirun.h"
#include "support/serverprocess.h"
#include "support/stock.h"

#include <QFile>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kScreenReaderTimeoutMs = 120'000;
const QString kAtSpiLauncherPath = u"/usr/libexec/at-spi-bus-launcher"_s;
/// Debian's system Python, which has the AT-SPI bindings.
const QString kSystemPythonPath = u"/usr/bin/python3"_s;

void stopProcess(QProcess &process)
{
    process.terminate();
    if (!process.waitForFinished(10'000))
        process.kill();
    process.waitForFinished();
}

} // namespace

ScreenReader::ScreenReader(QString wizardProgram) : m_wizardProgram(std::move(wizardProgram)) {}

ScreenReader::~ScreenReader()
{
    stopProcess(m_atSpiLauncher);
    stopProcess(m_displayServer);
}

QString ScreenReader::missingDependency()
{
    for (const QString &program : {u"Xvfb"_s, u"dbus-daemon"_s, u"python3"_s}) {
        if (findProgram(program).isEmpty())
            return program;
    }
    if (!QFile::exists(kAtSpiLauncherPath))
        return u"at-spi2-core"_s;
    const QString atSpiImportScript = u"import gi; gi.require_version('Atspi', '2.0')"_s;
    return QProcess::execute(kSystemPythonPath, {u"-c"_s, atSpiImportScript}) == 0
               ? QString()
               : u"gir1.2-atspi-2.0"_s;
}

bool ScreenReader::start()
{
    if (!m_session.start() || !startDisplay())
        return false;
    m_atSpiLauncher.setProcessEnvironment(m_environment);
    m_atSpiLauncher.start(kAtSpiLauncherPath, {u"--launch-immediately"_s});
    if (!m_atSpiLauncher.waitForStarted() ||
        runCliCommand({u"sample"_s, u"--out"_s, m_session.path(u"plan"_s)}).exitCode != 0)
        return false;
    // The Review page tests the connections by itself, so all addresses must be on this computer.
    const QString plan = m_session.path(u"plan/sample.dasplan"_s);
    return writeFile(plan, readFile(plan).value_or("").replace("192.0.2.", "127.0.2."),
                     kPublicFileMode)
        .has_value();
}

QJsonDocument ScreenReader::read(const QString &page, const QStringList &arguments)
{
    QProcess wizard;
    wizard.setProcessEnvironment(m_environment);
    wizard.setProcessChannelMode(QProcess::ForwardedChannels);
    wizard.start(m_wizardProgram, {m_session.path(u"plan/sample.dasplan"_s), u"--page"_s, page});
    QProcess screenReaderProcess;
    screenReaderProcess.setProcessEnvironment(m_environment);
    screenReaderProcess.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    screenReaderProcess.start(kSystemPythonPath,
                              QStringList{testSourcesFolder() + u"/support/screenreader.py"_s} +
                                  arguments);
    screenReaderProcess.waitForFinished(kScreenReaderTimeoutMs);
    stopProcess(wizard);
    return QJsonDocument::fromJson(screenReaderProcess.readAllStandardOutput());
}

bool ScreenReader::startDisplay()
{
    // Without -noreset, Xvfb restarts whenever its last client disconnects. It refuses new clients
    // during that restart.
    m_displayServer.start(u"Xvfb"_s, {u"-displayfd"_s, u"1"_s, u"-nolisten"_s, u"tcp"_s,
                                      u"-noreset"_s, u"-screen"_s, u"0"_s, u"1600x1200x24"_s});
    if (!m_displayServer.waitForReadyRead(kScreenReaderTimeoutMs))
        return false;
    m_environment = m_session.environment();
    m_environment.insert(
        u"DISPLAY"_s,
        u':' + QString::fromLatin1(m_displayServer.readAllStandardOutput().trimmed()));
    m_environment.insert(u"QT_QPA_PLATFORM"_s, u"xcb"_s);
    // Clear PATH, so that the wizard does not find ssh and cannot deploy over SSH.
    m_environment.insert(u"PATH"_s, QString());
    m_environment.insert(u"QT_LINUX_ACCESSIBILITY_ALWAYS_ON"_s, u"1"_s);
    return true;
}

} // namespace das::test
