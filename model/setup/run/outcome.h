#pragma once

#include <QStringList>

namespace das {

struct RunRequest;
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

/// Returns the outcome of a run that has ended.
Outcome outcomeOf(const DeploymentResult &result, const RunRequest &request);

} // namespace das
