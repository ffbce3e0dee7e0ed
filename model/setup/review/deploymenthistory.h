#pragma once

/// \file
/// Derives the history of a cluster from the records on its nodes. The review and `undo --list`
/// show it.

#include "base/plan/storedplan.h"
#include "setup/script/nodeinstallation.h"

namespace das {

/// A deployment that is still in effect on at least one node.
struct PastDeployment {
    QDateTime time;      ///< When it began, or when its zips were created.
    QString author;      ///< The deploying user as "user@computer". Empty for a set of zips.
    QString reason = {}; ///< See DeploymentInput::reason.
    /// The InstalledBundle::name of its newest bundle on each node that has it, by node ID.
    QMap<QString, QString> backups = {};
    /// False if a node lacks its backup. An undo can then only take back all deployments.
    bool hasBackups = true;
    std::optional<ClusterPlan> plan = {}; ///< The stored plan.
    /// The settings that it has changed. The list is empty unless it and the deployment before it
    /// have both stored their plan.
    QList<SettingChange> settings = {};
    QStringList changedPasswordNames = {};
    bool isFirst = false;         ///< True if no deployment is known before it.
    bool hasChangedFiles = false; ///< False if it has only stored its plan.

    /// Returns the local time and the author, such as "2026-12-29 08:34, by alice@desk".
    QString timeAndAuthor() const;
    /// Returns translated lines that say what the deployment has changed.
    QStringList describeChanges() const;
};

/// Returns a translated line with the `reason` for a change, unless that is empty.
QStringList describeReason(const QString &reason);

/// Returns the deployments of this cluster that are in effect on the nodes, oldest first.
QList<PastDeployment> deploymentHistory(const Installations &state);

} // namespace das
