#pragma once

/// \file
/// Declares the steps of `deploy`, `diff` and `undo` that an extension of these commands can reuse.
/// A step that fails prints the error and sets the exit code.
#include "cli/frame/commandcontext.h"
#include "setup/run/deployment.h"

namespace das {

/// Returns the kind of run that --dry-run selects. Reports a usage error and returns
/// std::nullopt if a dry run got an option that only a deployment uses.
std::optional<DeploymentKind> deploymentOrDryRun(CommandContext &context);
/// Returns true if each selected node has an installation folder in the plan.
bool requireFolders(const DeploymentInput &input, CommandContext &context);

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

} // namespace das
