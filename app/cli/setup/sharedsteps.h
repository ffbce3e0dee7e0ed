#pragma once

/// \file
/// Declares the steps of `bundle`, `deploy`, `diff` and `undo` that an extension of these commands
/// can reuse. A step that fails prints the error and sets the exit code.
#include "cli/frame/commandcontext.h"
#include "setup/run/deployment.h"

namespace das {

/// A plan that may be written, with its stored passwords and the jars that --fetch-jars has added.
struct WritablePlan {
    DeploymentInput input;
    PackInspectionResults files; ///< All files that inspectPlan() has read.
};

/// Begins each command that writes the plan, and fails if an error blocks `use`. Jars are
/// downloaded for the selected nodes of `baselinesOf`.
std::optional<WritablePlan> loadPlanToWrite(PlanUse use,
                                            QList<Baseline> (*baselinesOf)(const DeploymentInput &),
                                            CommandContext &context);

/// Returns the kind of run that --dry-run selects. Reports a usage error and returns
/// std::nullopt if a dry run got an option that only a deployment uses.
std::optional<DeploymentKind> deploymentOrDryRun(CommandContext &context);

/// Loads the plan of `diff` and its stored passwords.
std::optional<DeploymentInput> loadPlanToCompare(CommandContext &context);
/// Compares the plan with the folders and copies on this computer, or with the product pack.
void compareOnThisComputer(const DeploymentInput &input, CommandContext &context);
/// Prints the review that a deployment would show, with the diffs of the selected node or of all
/// nodes. Suggests `deployCommand` if there is something to deploy.
void printDiffs(Review review, const ClusterPlan &plan, const QString &deployCommand,
                CommandContext &context);
void reportFailedComparison(const DeploymentResult &result, CommandContext &context);

/// Returns true if `undo` was given a plan file instead of installation folders.
bool namesPlanFile(const CommandContext &context);
/// Returns false if the options of `undo` contradict each other. If they select a task other than
/// an undo, it warns of the options that only an undo uses, which include `furtherRunOptions`.
bool checkUndoOptions(const QStringList &furtherRunOptions, CommandContext &context);
void undoInFolders(CommandContext &context);

/// Returns the option --reason, which loadPlanToWrite() reads.
CommandOption reasonOption();

} // namespace das
