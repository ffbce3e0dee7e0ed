#pragma once

#include "deploy/deployment.h"

#include <QDateTime>
#include <QList>

namespace das {

/// This computer's record of a deployment that has not been undone completely.
struct DeploymentRecord {
    QDateTime time;
    ClusterPlan plan;
    QStringList nodes;      ///< The nodes that it has changed and that were not restored since.
    bool isRunning = false; ///< True if all nodes had joined when it ended.
    QString file;           ///< The path of the record.
};

/// Returns the records of the clusters that share an installation folder with `plan`, newest first.
QList<DeploymentRecord> deploymentRecords(const ClusterPlan &plan);

/// Records which nodes a run has changed or restored. A failure to save is only logged.
void recordDeployment(const ClusterPlan &plan, DeploymentKind kind,
                      const QList<NodeProgress> &nodes);

} // namespace das
