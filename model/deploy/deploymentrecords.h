#pragma once

#include "deploy/deployment.h"

#include <QDateTime>
#include <QList>

namespace das {

/// Describes a past deployment, as saved on this computer. The record is deleted once the
/// deployment has been undone on all nodes.
struct DeploymentRecord {
    QDateTime time;
    ClusterPlan plan;
    /// The nodes that the deployment has changed and that were not restored since.
    QStringList nodes;
    bool isRunning = false; ///< True if all nodes had joined the cluster when the deployment ended.
    QString file;           ///< The path of the record.
    /// The SHA-256 hash of the keystore that was deployed. It reveals a later certificate renewal,
    /// which changes the keystore's content but not its path.
    QString keystoreHash = {};
};

/// Returns the hash of the plan's keystore, or an empty string if it has no readable one.
QString planKeystoreHash(const ClusterPlan &plan);

/// Returns the saved records of all past deployments whose plan has a node in common with `plan`,
/// newest first.
QList<DeploymentRecord> deploymentRecords(const ClusterPlan &plan);

/// Records which nodes a run has changed or restored. A failure to save is only logged.
void recordDeployment(const ClusterPlan &plan, DeploymentKind kind,
                      const QList<NodeProgress> &nodes);

} // namespace das
