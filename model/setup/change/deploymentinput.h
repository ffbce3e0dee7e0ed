#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"
#include "base/profile/productprofile.h"

namespace das {

/// Everything from which the configuration of a cluster's nodes is computed. The struct holds
/// copies, so it can be passed to a worker thread.
struct DeploymentInput {
    ClusterPlan plan; ///< The plan, with absolute paths of jars and folders.
    Secrets secrets;
    QString source; ///< The absolute path of the product pack.
    const ProductProfile *profile = nullptr;
    QString planFile = {}; ///< The path of the plan file. Empty if the plan is not saved.
    /// True if the changes are only displayed and not deployed. They are then returned even for a
    /// node that a deployment would refuse.
    bool isPreview = false;
    /// A temporary ID that identifies the plan while it is unsaved and so has no file path.
    QString unsavedPlanId = {};
    /// The names of those `secrets` that the user wants to give to nodes that have another password
    /// already. The other ones are only remembered, and may be out of date.
    QStringList newPasswordNames = {};
    /// The user's reason for the change, such as a ticket number, for the history and the runbook.
    QString reason = {};
    /// The path of a zip of the last set, which counts in place of those in the output folder.
    QString previousZip = {};
    /// The plans in other folders that the user has worked on, which may be of other clusters.
    QStringList knownPlanFiles = {};
};

} // namespace das
