#pragma once

#include "base/support/progresscallbacks.h"
#include "setup/change/deploymentinput.h"
#include "setup/output/nodeneeds.h"

#include <QProcess>

namespace das {

/// Returns the script that starts and stops the server of `node`; see
/// resources/node/run/sandbox.sh.
QByteArray sandboxScript(const NodeNeeds &needs, const NodePlan &node);

/// Starts the WSO2 servers of a sandbox, and stops them when the object or the program ends.
///
/// A WSO2 server runs as a daemon, so it does not end together with this program. A small watchdog
/// script therefore waits until this program closes a pipe, and then stops all of the sandbox's
/// servers, even those that the user has started.
class SandboxNodes {
public:
    SandboxNodes() = default;
    ~SandboxNodes();
    Q_DISABLE_COPY_MOVE(SandboxNodes)

    /// Writes the sandboxScript() of each node into `scriptFolder`, and starts the
    /// watchdog process that stops the nodes when this program ends. Fails if a script cannot be
    /// written or the process cannot be started.
    Result<> startWatchdog(const DeploymentInput &input, const QString &scriptFolder);
    /// Starts the server of `node` with the node.sh in its folder, and waits until it has started.
    /// Call startWatchdog() first. Fails if no suitable Java is found, the server does not start or
    /// the call is cancelled.
    Result<> start(const NodePlan &node, const CancelCheck &isCancelled) const;

private:
    QString nodeScriptPath(const NodePlan &node) const;

    QString m_scriptFolder;
    QProcess m_watchdog;
};

} // namespace das
