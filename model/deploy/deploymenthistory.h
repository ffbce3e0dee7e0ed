#pragma once

/// \file
/// Derives the history of a cluster from the backups on its nodes. The review and `undo --list`
/// show it.

#include "cluster/clusterstate.h"
#include "plan/storedplan.h"

namespace das {

/// A deployment that is still in effect on at least one node.
struct PastDeployment {
    QDateTime time;            ///< When it changed its last node, according to that node's clock.
    QString author;            ///< The deploying user as "user@computer". Empty for version 2.0.
    bool isFromBundle = false; ///< True if an administrator has installed bundles by hand.
    /// The name of its newest backup on each node that it has changed, by node ID.
    QMap<QString, QString> backups = {};
    bool isMerged = false; ///< True if it also stands for all earlier ones, and cannot be undone.
    std::optional<ClusterPlan> plan = {}; ///< The stored plan. Version 2.0 stored none.
    /// The settings that it has changed. The list is empty unless it and the deployment before it
    /// have both stored their plan.
    QList<SettingChange> settings = {};
    bool hasChangedFiles = false; ///< False if it has only stored its plan.

    /// Returns the local time and the author, such as "2026-12-29 08:34, by alice@desk".
    QString timeAndAuthor() const;
    /// Returns a translated line for each changed setting, and one more if no file has changed.
    QStringList describeChanges() const;
};

/// Returns the deployments of this cluster that are in effect on the nodes, oldest first.
QList<PastDeployment> deploymentHistory(const ClusterState &state);

} // namespace das
