#pragma once

/// \file
/// Works out who gets which files in which order, after bundles or folders have been written. The
/// runbook and the window both show these steps.

#include "setup/output/nodeinstructions.h"
#include "setup/prerequisites/readiness.h"

#include <optional>

namespace das {

/// Describes what people must still do before the nodes run with the written files.
struct RemainingWork {
    /// The nodes that are installed already. They are changed and restarted one at a time.
    QStringList existingNodes = {};
    /// The nodes that start for the first time, in groups that start together.
    QList<QStringList> startGroups = {};
    QStringList removedNodes = {}; ///< The nodes that have left the plan.
    bool isNewCluster = false;
    bool areDatabasesDone = false;
    bool needsFirewall = false;
    bool needsPublishers = false;
    bool needsDatabases = false;
    bool needsHBase = false;
    bool needsHdfsFolder = false;
    bool needsSubversion = false;
    Readiness readiness = {}; ///< Each of its warnings is a task for the service's administrator.
    Delivery delivery = Delivery::Bundle;
};

/// Returns the IDs of the nodes that are installed already, as far as `plan` alone tells.
QStringList existingNodesOfPlan(const ClusterPlan &plan);

/// Returns the work for `plan`, of whose nodes `existingNodes` are installed already. A service
/// that `readiness` shows to be ready needs no work.
RemainingWork remainingWork(const ProductProfile &profile, const ClusterPlan &plan,
                            const Readiness &readiness, const QStringList &existingNodes);

/// Describes the bundles that a new set replaces in its output folder.
struct EarlierHandover {
    ClusterPlan plan;
    QStringList unchangedFiles; ///< The names of the files beside the runbook that stay the same.
};

/// Returns the work for the bundles of `plan`. After `earlier` ones, it is that of the change.
RemainingWork workForBundles(const ProductProfile &profile, const ClusterPlan &plan,
                             const Readiness &readiness,
                             const std::optional<EarlierHandover> &earlier);

/// One row of "Who gets what, in this order". The texts are translated.
struct HandoverStep {
    /// The ID of the runbook's section with the details. It is empty if the step is done already.
    QString section;
    QString recipient;
    QString task;
    QStringList clusterFiles = {}; ///< The names of files in the folder with the runbook.
    QStringList nodes = {};        ///< The IDs of the nodes whose zips or folders are handed over.

    bool isDone() const { return section.isEmpty(); }
};

QList<HandoverStep> handoverSteps(const ClusterPlan &plan, const RemainingWork &work);

/// Returns the written folder of `node`, or the name of its zip.
QString handedOverPath(const NodePlan &node, Delivery delivery);

} // namespace das
