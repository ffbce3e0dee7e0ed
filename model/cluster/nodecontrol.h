#pragma once

/// \file
/// Starts or restarts an individual server outside a deployment, and reads its log. The functions
/// block. Each opens its own SSH connection, so that a ClusterMonitor can keep running in another
/// thread.

#include "cluster/clustermonitor.h"

namespace das {

enum class ServerControlCommand : quint8 { Start, Restart };

/// Returns true if the address of each node belongs to this computer.
bool areAllNodeAddressesLocal(const ClusterPlan &plan);

/// Starts or restarts the server of `node`, and waits until its log reports that the start is
/// complete. No service is installed and the hosts file is not changed. Cancelling ends only the
/// wait; the command continues on the host.
///
/// Fails if the node cannot be reached, if a deployment has locked it, or if the server does not
/// start.
Result<> controlServer(const DeploymentInput &work, NodeAccess options, const QString &node,
                       ServerControlCommand command);

/// Returns the last `maxLines` lines that the server of `node` has logged in its last run. Very
/// long lines are shortened. Fails if the node cannot be reached or has no installation folder.
Result<QString> readServerLog(const DeploymentInput &work, const NodeAccess &options,
                              const QString &node, int maxLines);

} // namespace das
