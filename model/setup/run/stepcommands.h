#pragma once

/// \file
/// Turns the steps of a schedule into commands of node.sh, and runs them on the nodes. batches.cpp
/// calls these functions, and decides what follows from the results.

#include "setup/run/deploymentrun.h"

namespace das {

/// Describes how a deployment action, such as a restart, is run: the arguments for node.sh, and the
/// progress that is shown for the node during and after the action.
struct NodeActionDetails {
    QStringList arguments;
    QString activity;
    DeploymentStep progressAfterAction = DeploymentStep::Reached;
    bool installsFiles = false;
    bool startsServer = false;
    /// The kind of restart that the bundle of this step records as necessary on the node.
    RestartNeed restartNeed = RestartNeed::ThisServer;
};

/// Returns the arguments for node.sh and the progress texts for the action of `step`.
NodeActionDetails actionDetails(const NodeStep &step);

/// Returns the node ID of each step of `batch`, in the order of the steps.
QStringList nodesOfBatch(const StepBatch &batch);

/// Returns the running nodes that take over the roles of the node that `step` restarts.
QStringList failoverNodesOf(const NodeStep &step);

/// Runs the steps of `batch` (a group of steps that run in parallel), and returns their outputs in
/// the same order.
///
/// If a receiver restarts with its event ports blocked, an extra step waits until the other
/// receiver of the high-availability pair is active. A failure of that extra step only loses some
/// events, so it does not stop the deployment.
QList<NodeOutput> runStepsInParallel(DeploymentRun &run, const StepBatch &batch);

} // namespace das
