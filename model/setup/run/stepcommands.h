#pragma once

/// \file
/// Runs the commands that change a node, under the lock of the run, and records their results.

#include "setup/run/deploymentrun.h"

namespace das {

/// One command of the script on one node, with the progress that is shown during and after it.
struct StepCommand {
    QString node;
    QStringList arguments;
    QString activity = {};
    DeploymentStep progressAfterwards = DeploymentStep::Reached;
    /// Set if the command installs the node's bundle, to the restart that the bundle records as
    /// necessary.
    std::optional<RestartNeed> installs = {};
    bool restores = false; ///< True if the command takes back installations.
};

/// Returns the step that only locks `node`, so that no other run can change it at the same time.
/// The node also records the beginning of an undo or a restart, with `serverGoal`.
StepCommand
lockStep(const DeploymentRun &run, const QString &node,
         OperationRecord::ServerGoal serverGoal = OperationRecord::ServerGoal::Unchanged);
/// Returns the step that installs the pending files, and unpacks the product pack first if
/// necessary.
StepCommand installStep(const QString &node, RestartNeed restartNeed);
/// Returns the step that undoes all changes of files after the backup `restoreTo`.
StepCommand restoreStep(const QString &node, const QString &restoreTo);

/// Runs `steps` in parallel, and returns their outputs in the same order. The first step on a node
/// takes its lock.
QList<NodeOutput> sendSteps(DeploymentRun &run, const QList<StepCommand> &steps);
/// Records the progress of the node after `step`, or its failure. Returns true if the step has
/// succeeded.
bool recordStep(DeploymentRun &run, const StepCommand &step, const NodeOutput &output);
/// Adds to `progress` what the script has reported about a successful step of `run` in `lines`.
void recordFileMessages(const DeploymentRun &run, const QList<KeyValueLine> &lines,
                        NodeProgress &progress);
/// Shows the activity of `steps`, which must be of one kind, sends them, and records their results.
QList<NodeOutput> runSteps(DeploymentRun &run, const QList<StepCommand> &steps);
/// Returns true if the step with `output` has changed a file, even if it has failed afterwards.
bool hasChangedFiles(const NodeOutput &output);
void appendSentence(QString &text, const QString &sentence);

/// Returns the lines of the history that name the installation and the index ID of each node.
QStringList installationRecords(const DeploymentRun &run);
/// Releases the lock on all nodes that can be reached. Returns the failure of each node that may
/// still be locked, by node ID.
QMap<QString, NodeFailure> unlockNodes(DeploymentRun &run, const QStringList &arguments = {});
/// Releases the locks, and records that the run has ended. If there are `records`, they become an
/// entry of each node's history. A node that stays locked fails a deployment, and causes a warning
/// after an undo, except for the `removedNodes`, whose records may have been deleted.
void finishRun(DeploymentRun &run, const std::optional<QStringList> &records,
               const QList<KnownNode> &removedNodes = {});

enum class BundleContents : quint8 {
    All,
    ForCheck, ///< Only what "node.sh install --check" needs, which is no file with a password.
};

/// Returns the bundle with the pending changes of `node`, as a tar archive. It exists only in
/// memory.
InputStream bundleArchive(const DeploymentRun &run, const QString &node, RestartNeed restartNeed,
                          BundleContents contents = BundleContents::All);

} // namespace das
