#pragma once

#include "deploy/backupsmodel.h"
#include "plan/clusterplan.h"

#include <optional>

namespace das {

/// The backups of the last deployment.
struct FoundBackups {
    /// The time of the deployment for use inside a sentence, such as "today, 14:21".
    QString timeText;
    /// The nodes that the deployment changed. Empty if there is nothing to undo.
    QList<BackupRow> homes;
    /// The backups of the nodes, if the deployment wrote to folders on this computer.
    QList<BackupSet> sets;
    /// The deployed plan, if the deployment was made over SSH.
    std::optional<ClusterPlan> planDeployedOverSsh;
    std::optional<Error> problem; ///< The reason why the backups cannot be read, if there is one.
};

/// Finds the plan's last deployment from this computer, whether into local folders or over SSH. The
/// function reads every deployed file, so call it in a worker thread.
FoundBackups findBackups(const ClusterPlan &plan);

} // namespace das
