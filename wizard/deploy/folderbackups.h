#pragma once

#include "deploy/backupsmodel.h"
#include "plan/clusterplan.h"

#include <optional>

namespace das {

/// The backups of the last deployment into installation folders on this computer.
struct FolderBackups {
    /// The time of the deployment for use inside a sentence, such as "today, 14:21".
    QString timeText;
    /// The nodes that the deployment changed. Empty if there is nothing to undo.
    QList<BackupRow> homes;
    QList<BackupSet> sets;
    std::optional<Error> problem; ///< The reason why the backups cannot be read, if there is one.
};

/// Finds the plan's last deployment in the installation folders on this computer. The
/// function reads every deployed file, so call it in a worker thread.
FolderBackups findFolderBackups(const ClusterPlan &plan);

} // namespace das
