#pragma once

#include "base/support/progresscallbacks.h"
#include "setup/change/deploymentinput.h"

#include <QProcess>

namespace das {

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

    /// Writes each node's node.sh to a subfolder of `scriptFolder`, and starts the watchdog
    /// process that stops the nodes when this program ends. Fails if a script cannot be written or
    /// the process cannot be started.
    Result<> startWatchdog(const DeploymentInput &input, const QString &scriptFolder);
    /// Checks that `node` can run on this computer, starts its server, and waits until it has
    /// started. Call startWatchdog() first. Fails if the check fails, the server does not start or
    /// the call is cancelled. The error is the reason that node.sh has given.
    Result<> start(const NodePlan &node, const CancelCheck &isCancelled) const;

private:
    QString nodeScriptPath(const NodePlan &node) const;

    QString m_scriptFolder;
    QProcess m_watchdog;
};

} // namespace das
