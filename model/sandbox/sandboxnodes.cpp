#include "sandbox/sandboxnodes.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "sandbox/localserver.h"
#include "setup/change/nodehistory.h"
#include "setup/script/operatescript.h"

#include <unistd.h>

#include <QDir>

namespace das {

namespace {

/// A shell script that stops the sandbox's nodes when its standard input closes. If a node is still
/// starting, the script first kills the start job, which would block the command "stop".
const QString kWatchdogScript = uR"(
read -r _
while [ $# -gt 0 ]; do
    job=$(cat "$2/das-setup-state/job/process")
    ! grep -q run_detached_job "/proc/$job/cmdline" || kill -s TERM -- "-$job"
    sh "$1" stop "$2" &
    shift 2
done
wait)"_s;

/// Runs a node's script with `arguments`. If it fails, the error contains the reasons that it has
/// reported.
Result<> runSandboxNodeScript(const QStringList &arguments, const CancelCheck &isCancelled)
{
    return runLocalProgram(u"sh"_s, arguments, isCancelled)
        .and_then([](const ProgramOutcome &outcome) -> Result<> {
            if (outcome.hasSucceeded)
                return {};
            const QList<KeyValueLine> lines = parseKeyValueOutput(outcome.output);
            const QStringList reasons =
                valuesForKey(lines, "failed"_L1) + valuesForKey(lines, "error"_L1);
            return fail(reasons.isEmpty() ? Text::tr("node.sh has ended without giving a reason")
                                          : reasons.join(u". "_s));
        });
}

} // namespace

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
        // The record in the node's folder has the start command.
        if (Result<> written =
                writeFile(nodeScriptPath(node), operateScript(needs, node, {}), kPrivateFileMode);
            !written)
            return written;
        arguments += {nodeScriptPath(node), node.home};
    }
    m_watchdog.setProcessChannelMode(QProcess::MergedChannels);
    m_watchdog.setStandardOutputFile(scriptFolder + u"/stop.log"_s);
    // A separate session protects the watchdog from Ctrl-C.
    m_watchdog.setChildProcessModifier([] { ::setsid(); });
    m_watchdog.start(u"/bin/sh"_s, arguments);
    if (!m_watchdog.waitForStarted(-1))
        return fail(m_watchdog.errorString(), m_watchdog.program());
    return {};
}

Result<> SandboxNodes::start(const NodePlan &node, const CancelCheck &isCancelled) const
{
    const QString script = nodeScriptPath(node);
    return runSandboxNodeScript({script, u"check"_s, u"--no-host-check"_s}, isCancelled)
        .and_then([&] {
            return runSandboxNodeScript({script, u"start"_s}, isCancelled);
        });
}

QString SandboxNodes::nodeScriptPath(const NodePlan &node) const
{
    return u"%1/%2.sh"_s.arg(m_scriptFolder, node.id);
}

} // namespace das
