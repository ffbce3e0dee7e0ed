#pragma once

/// \file
/// Declares what every schedule says about the files of the nodes, and decides which deployment a
/// run continues or takes back. These functions contact no host.

#include "setup/review/nodeprogress.h"
#include "setup/run/resumption.h"

namespace das {

/// A node whose files go back to an earlier state.
struct Restore {
    QString node;
    QString restoreTo; ///< The name of the newest backup that is not undone, or "-" to undo all.
    bool removesNode = false; ///< True if the node's server stops for good.
};

/// A summary of the planned steps of a run, for the review and for the records of the nodes.
struct ScheduleOutline {
    bool hasSteps = false; ///< False if there is nothing to do.
    QList<Restore> restores = {};
    /// The planned action of each node for display, in deployment order. Empty for a first
    /// deployment, in which all nodes simply start in order.
    QList<PlannedActionMessage> plannedActionMessages = {};
    QString deployment = {};        ///< The ID of the deployment. Empty for an undo.
    bool resumesDeployment = false; ///< True if the schedule continues an unfinished deployment.
    bool resumesOperation = false;  ///< True if it only finishes an interrupted operation.

    /// Returns the Restore::restoreTo of `node`, or an empty string if its files are not restored.
    QString restoreTargetOf(const QString &node) const;
    /// Sets `deployment` and `resumesDeployment`. A resumed deployment reuses its ID, so that a
    /// single undo reverts both attempts. A new ID is a timestamp that sorts after all earlier IDs,
    /// even if the clock was set back.
    void assignDeploymentId(const Installations &state);
};

/// Returns the ID of the last deployment whose files are still installed on any node.
QString lastAppliedDeployment(const Installations &state);

/// Returns the ID of the deployment that a run has begun and not finished, or an empty string.
QString unfinishedDeployment(const Installations &state);

/// Returns, for each node, the bundles that the undo of `interrupted` has yet to take back, or else
/// those of a new undo.
QHash<QString, QList<InstalledBundle>> bundlesToTakeBack(const Installations &state,
                                                         const OperationRecords &interrupted);

/// Returns the name of the bundle before `bundles`, which are the newest of the node, or "-".
QString bundleBefore(const QList<InstalledBundle> &bundles, const NodeInstallation &node);

} // namespace das
