#pragma once

#include "setup/review/deploymentkind.h"
#include "setup/review/nodeprogress.h"

namespace das {

struct DeploymentResult;

/// The result of a run in words. The exit code of the command line and the colour in the window
/// both come from it, and neither words a result itself.
struct Outcome {
    enum class Severity : quint8 {
        Success,
        Warning,    ///< The run has reached its end, but something needs the user's attention.
        Incomplete, ///< The user has declined or stopped the run.
        Error,
    };

    Severity severity = Severity::Success;
    QString headline = {}; ///< A translated line.
    /// The cause of an error, with the node that has it. It is empty for the other severities.
    QString cause = {};
    QStringList details = {}; ///< Translated sentences about the consequences and the next step.

    bool isComplete() const { return severity <= Severity::Warning; }
};

int countNodesAt(const DeploymentResult &result, DeploymentStep step);

/// Returns the outcome of an undo that has reached its end. The sentence `stateOfServers` may be
/// empty.
Outcome outcomeOfUndo(const DeploymentResult &result, const QString &stateOfServers);

/// Returns the outcome of a deployment in folders that has reached its end.
Outcome outcomeInFolders(const DeploymentResult &result);

/// Returns the outcome of a run that has ended. That is `outcome` unless the run was declined, was
/// stopped or has failed. The sentence `report` and the run's warning are added in each case.
Outcome outcomeOfRun(const DeploymentResult &result, DeploymentKind kind, Outcome outcome,
                     const QString &report = {});

} // namespace das
