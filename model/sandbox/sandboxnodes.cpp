#include "sandbox/sandboxnodes.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "sandbox/localserver.h"
#include "sandbox/logging.h"
#include "setup/output/nodescript.h"
#include "setup/records/nodehistory.h"
#include "setup/script/folderscript.h"

#include <unistd.h>

#include <QDir>

namespace das {

namespace {

/// A shell script that stops the sandbox's nodes when its standard input closes.
const QString kWatchdogScript = uR"(
read -r _
while [ $# -gt 0 ]; do
    sh "$1" stop "$2" &
    shift 2
done
wait)"_s;

} // namespace

QByteArray sandboxScript(const NodeNeeds &needs, const NodePlan &node)
{
    return (folderSettings(needs.profile(), needs.plan(), node) + javaSettings(needs, node))
               .toUtf8() +
           sharedServerCode() +
           shellFiles(kRunFiles + QStringList{u"run/java.sh"_s, u"run/sandbox.sh"_s});
}

SandboxNodes::~SandboxNodes()
{
    m_watchdog.closeWriteChannel();
    m_watchdog.waitForFinished(-1);
}

Result<> SandboxNodes::startWatchdog(const DeploymentInput &input, const QString &scriptFolder)
{
    m_scriptFolder = scriptFolder;
    const NodeNeeds needs(*input.profile, input.plan);
    QDir().mkpath(scriptFolder);
    QStringList arguments{u"-c"_s, kWatchdogScript, u"das-setup-sandbox"_s};
    for (const NodePlan &node : input.plan.nodes) {
        if (Result<> written =
                writeFile(nodeScriptPath(node), sandboxScript(needs, node), kPrivateFileMode);
            !written)
            return written;
        arguments += {nodeScriptPath(node), node.home};
    }
    m_watchdog.setProcessChannelMode(QProcess::MergedChannels);
    m_watchdog.setStandardOutputFile(scriptFolder + u"/stop.log"_s);
    // A separate session protects the watchdog from Ctrl-C.
    m_watchdog.setChildProcessModifier([] { ::setsid(); });
    startLoggedProcess(lcSandbox(), m_watchdog, u"/bin/sh"_s, arguments);
    if (!m_watchdog.waitForStarted(-1))
        return fail(m_watchdog.errorString(), m_watchdog.program());
    return {};
}

Result<> SandboxNodes::start(const NodePlan &node, const CancelCheck &isCancelled) const
{
    return runLocalProgram(u"sh"_s, {nodeScriptPath(node), u"start"_s, node.home}, isCancelled)
        .and_then([](const ProcessCallResult &outcome) -> Result<> {
            if (outcome.hasSucceeded())
                return {};
            const QStringList reasons =
                valuesForKey(parseKeyValueOutput(outcome.output), "error"_L1);
            return fail(reasons.isEmpty() ? Text::tr("node.sh has ended without giving a reason")
                                          : reasons.join(u". "_s));
        });
}

QString SandboxNodes::nodeScriptPath(const NodePlan &node) const
{
    return u"%1/%2.sh"_s.arg(m_scriptFolder, node.id);
}

} // namespace das
