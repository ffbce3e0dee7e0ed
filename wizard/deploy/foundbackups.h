#pragma once

#include "deploy/backupsmodel.h"
#include "plan/clusterplan.h"

#include <optional>

namespace das {

/// The backups of the last deployment.
struct FoundBackups {
    QString moment;          ///< The time for use inside a sentence, such as "today, 14:21".
    QList<BackupHome> homes; ///< The nodes that it changed. Empty if there is nothing to undo.
    QList<BackupSet> sets;   ///< Their backups, if it was deployed on this computer.
    std::optional<ClusterPlan> rolledOut; ///< Its plan, if it was deployed over SSH.
    std::optional<Error> problem;         ///< the backups cannot be read
};

/// Finds the last deployment among those to the plan's folders on this computer and those made from
/// here over SSH. It reads every deployed file, so call it in a worker thread.
FoundBackups findBackups(const ClusterPlan &plan);

} // namespace das
