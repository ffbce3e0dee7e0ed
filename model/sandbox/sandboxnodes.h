#pragma once

#include "support/progresscallbacks.h"
#include "work/deploymentinput.h"

#include <QProcess>

namespace das {

/// Starts the servers of a sandbox's nodes, and stops them when the object or the program ends.
///
/// A node's server detaches itself, so the kernel cannot stop it as it does a LocalServer. Instead,
/// a small shell process waits for the end of a pipe from this program, and then stops all nodes,
/// whoever has started them.
class SandboxNodes {
public:
    SandboxNodes() = default;
    ~SandboxNodes();
    Q_DISABLE_COPY_MOVE(SandboxNodes)

    /// Writes each node's node.sh to `scriptFolder`, and starts the process that stops the nodes.
    Result<> watch(const DeploymentInput &work, const QString &scriptFolder);
    /// Checks that `node` can run on this computer, starts its server, and waits until it has
    /// started. Call watch() first.
    Result<> start(const NodePlan &node, const CancelCheck &isCancelled) const;

private:
    QString nodeScriptPath(const NodePlan &node) const;

    QString m_scriptFolder;
    QProcess m_watchdog;
};

} // namespace das
