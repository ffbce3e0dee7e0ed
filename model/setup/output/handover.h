#pragma once

/// \file
/// Works out who must do what in which order, after bundles or folders have been written. The
/// runbook, the command line and the window all show these steps.

#include "setup/output/clusterchange.h"
#include "setup/output/nodeinstructions.h"
#include "setup/output/pause.h"
#include "setup/prerequisites/readiness.h"

namespace das {

/// The contents of a runbook and of a result that do not come from the plan.
struct RunbookDetails {
    Delivery delivery = Delivery::Bundle;
    Readiness readiness = {};
    /// The earlier changes, oldest first, and then the present one. If the list is empty, the
    /// present one is changeOfPlanAlone().
    QList<ClusterChange> changes = {};
};

/// Describes what people must still do before the nodes run with the written files.
struct RemainingWork {
    ClusterChange change = {};
    /// The nodes that start for the first time, in groups that start together.
    QList<QStringList> startGroups = {};
    QStringList removedShardOwners = {}; ///< The removed nodes that must pass their shards on.
    /// True if all nodes must stop together. Otherwise, only the changed nodes restart.
    bool needsFullStop = false;
    bool areDatabasesDone = false;
    bool needsFirewall = false;
    bool needsPublishers = false;
    bool needsDatabases = false;
    bool needsHBase = false;
    bool needsHdfsFolder = false;
    bool needsSubversion = false;
    bool hasEarlierSteps = false; ///< True if an earlier change has specialSteps().
    Readiness readiness = {}; ///< Each of its warnings is a task for the service's administrator.
    Delivery delivery = Delivery::Bundle;
    Pause pause = {};
    /// The rules that the firewall gains and loses, as a CSV file. Empty if they are not known.
    QByteArray changedPorts = {};

    bool isNewCluster() const { return change.isFirstInstallation(); }
    /// Returns the translated heading of the steps.
    QString heading() const;
    /// Returns a translated sentence if `hasEarlierSteps` is true, and otherwise an empty string.
    QString earlierStepsNote() const;
};

/// Returns the work for the present change of `details`. A service that is known to be ready needs
/// no work.
RemainingWork remainingWork(const ProductProfile &profile, const ClusterPlan &plan,
                            const RunbookDetails &details);

/// One row of the steps. The texts are translated.
struct HandoverStep {
    /// The ID of the runbook's section with the details. It is empty if the step is done already.
    QString section;
    QString title; ///< Who acts, or else what all administrators do.
    QString task;
    QStringList clusterFiles = {}; ///< The names of files in the folder with the runbook.
    QStringList nodes = {};        ///< The IDs of the nodes whose zips or folders are handed over.
    /// True for the installation and the restart, which the steps of a later change replace.
    bool isRoutine = false;
    /// The IDs of the nodes that the step starts, in groups that start together.
    QList<QStringList> startOrder = {};
    bool isInPause = false; ///< True for the nodes' own steps while the cluster takes no events.

    bool isDone() const { return section.isEmpty(); }
    /// Returns the title and the task as one line.
    QString text() const;
    /// Returns `startOrder` as a line such as "node1 → node2, node3", or an empty string.
    QString startOrderText() const;
};

QList<HandoverStep> handoverSteps(const ClusterPlan &plan, const RemainingWork &work);

/// Returns a translated line for each step of `change` that stays necessary after a later change,
/// such as stopping a removed node. A first installation has none.
QStringList specialSteps(const ClusterChange &change);

/// Returns the written folder of `node`, or the name of its zip.
QString handedOverPath(const NodePlan &node, Delivery delivery);

} // namespace das
