#pragma once

#include "base/plan/issue.h"

#include <QList>
#include <QString>

namespace das {

/// The state and summary that the side panel shows for a wizard step. PlanPage::status() returns
/// this struct, and combineStatusWithIssues() adds the page's errors and warnings.
struct StepStatus {
    QString summary = {}; ///< A few words about the page's values, such as "2 Spark masters".
    State state = State::Passed;
    /// The text that precedes the error and warning counts in the side panel, such as "7 nodes" in
    /// "7 nodes, 1 error".
    QString subject = {};

    bool operator==(const StepStatus &) const = default;
};

/// The icon and the text that a table cell shows for a status. The icon is given as the name of a
/// file in resources/icons.
struct StateText {
    QString icon;
    QString words;

    bool operator==(const StateText &) const = default;
};

/// Appends a full stop to `text` unless it is empty or has one.
QString withFullStop(const QString &text);
/// Returns `sentence`, which describes an issue, followed by the instructions in `fix` on how to
/// correct the issue by hand. If the fix is automatic, only `sentence` is returned.
QString withFixInstructions(const QString &sentence, const Fix &fix);

struct IssueCounts {
    qsizetype errors = 0;
    qsizetype warnings = 0;
    qsizetype hints = 0;
};
IssueCounts countIssues(const QList<Issue> &issues);
/// Returns a text such as "1 error, 2 warnings". Hints are not counted.
QString errorAndWarningCountText(const IssueCounts &counts);

/// Returns the status that the side panel shows for a wizard page: the page's own `pageStatus`,
/// extended with the number of errors and warnings in `issues`.
StepStatus combineStatusWithIssues(const StepStatus &pageStatus, bool visited,
                                   const QList<Issue> &issues);

/// Returns the word that screen readers announce for the state of a wizard step, such as "error".
QString stepStateName(State state);

} // namespace das
