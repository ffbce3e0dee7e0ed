#pragma once

#include "deploy/deployment.h"

#include <QDateTime>
#include <QList>

namespace das {

/// This computer's record of a deployment that has not been undone completely.
struct DeploymentRecord {
    QDateTime time;
    ClusterPlan plan;
    /// The nodes that the deployment has changed and that were not restored since.
    QStringList nodes;
    bool isRunning = false; ///< True if all nodes had joined the cluster when the deployment ended.
    QString file;           ///< The path of the record.
    /// The SHA-256 hash of the plan's keystore at that time. A renewal changes the file in place.
    QString keystoreHash = {};
};

/// Returns the hash of the plan's keystore, or an empty string if it has no readable one.
QString planKeystoreHash(const ClusterPlan &plan);

/// Returns the records of the clusters that share a node with `plan`, newest first.
QList<DeploymentRecord> deploymentRecords(const ClusterPlan &plan);

/// Returns true if a node of `plan` is known to have an administrator's password of its own, from
/// its files on this computer or from a recorded deployment. The node would reject a newly
/// generated password.
bool hasAdminPasswordAlready(const ClusterPlan &plan, const ProductProfile &profile);

/// Records which nodes a run has changed or restored. A failure to save is only logged.
void recordDeployment(const ClusterPlan &plan, DeploymentKind kind,
                      const QList<NodeProgress> &nodes);

} // namespace das
