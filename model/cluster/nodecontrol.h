#pragma once

/// \file
/// Starts and restarts single servers outside a deployment, and reads their logs. The functions
/// block, and each uses connections of its own, so that a ClusterMonitor can go on meanwhile.

#include "cluster/clustermonitor.h"

namespace das {

enum class NodeControl : quint8 { Start, Restart };

/// Returns true if the address of each node belongs to this computer.
bool areAllNodeAddressesLocal(const ClusterPlan &plan);

/// Runs `command` on `node`, and waits until the server has logged the end of its start. It does
/// not install a service or change the hosts file. If it is cancelled, the command still runs to
/// its end on the host.
///
/// Fails if the node cannot be reached, if a deployment holds its lock, or if the server does not
/// start.
Result<> controlServer(const DeploymentInput &work, MonitorOptions options, const QString &node,
                       NodeControl command);

/// Returns the last `maxLines` lines that the server of `node` has logged in its last run. Very
/// long lines are shortened. Fails if the node cannot be reached or has no installation folder.
Result<QString> readServerLog(const DeploymentInput &work, const MonitorOptions &options,
                              const QString &node, int maxLines);

} // namespace das
