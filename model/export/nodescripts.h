#pragma once

#include "change/nodechanges.h"
#include "export/connections.h"
#include "export/filesums.h"
#include "plan/clusterplan.h"
#include "profile/ports.h"

#include <QByteArray>

namespace das {

/// das-setup/apply.sh: puts the files of the bundle into a home, or refuses and touches nothing.
QByteArray applyScript(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                       const NodeChanges &changes, FileSums &sums);

/// das-setup/apply.sh of changes that start from a snapshot: fills in the node's secrets, then runs
/// the applyScript() that lies with the files.
QByteArray fillScript(const ProductProfile &profile, const NodePlan &node,
                      const NodeChanges &changes, FileSums &sums);

/// das-setup/snapshot.sh: prints the snapshots of servers of these products. `usualHome` is tried
/// where none runs.
QByteArray snapshotScript(const QList<ProductProfile> &profiles, const QString &usualHome = {});

/// das-setup/rollback.sh: puts back what the newest apply.sh replaced.
QByteArray rollbackScript(const ProductProfile &profile, const NodePlan &node);

/// das-setup/start.sh: starts the server as its roles ask.
QByteArray startScript(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
                       bool launcherHasRoleFlags);

/// das-setup/job.sh: what Ansible has done on the node, whatever becomes of the connection.
QByteArray jobScript(const ProductProfile &profile, const NodePlan &node);

/// das-setup/service.sh: makes the server a service of systemd, serviceName().
QByteArray serviceScript(const ProductProfile &profile, const NodePlan &node,
                         bool launcherHasRoleFlags);

/// das-setup/check.sh: says on the node itself whether it is ready for the first start.
QByteArray checkScript(const ProductProfile &profile, const ClusterPlan &plan,
                       const FreePorts &ports, const QList<Connection> &services,
                       const NodePlan &node);

} // namespace das
