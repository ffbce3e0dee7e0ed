#pragma once

#include "plan/issue.h"

#include <QList>
#include <QString>

namespace das {

/// The state of a step, which determines its icon.
enum class StepState : quint8 { NotVisited, Complete, Warning, Error, Running, Locked, NotNeeded };

/// The state and summary of a wizard step in the side panel. The page provides them, and
/// combineStatusWithIssues() adds the page's errors and warnings.
struct StepStatus {
    QString summary = {}; ///< A few words about the page's values, such as "2 Spark masters".
    StepState state = StepState::Complete;
    /// The text before the issue counts, such as "7 nodes" in "7 nodes, 1 error".
    QString subject = {};

    bool operator==(const StepStatus &) const = default;
};

/// A state in a table cell: the name of an icon in resources/icons, and its text.
struct StateText {
    QString icon;
    QString words;

    bool operator==(const StateText &) const = default;
};

/// Appends a full stop to `text` unless it is empty or has one.
QString withFullStop(const QString &text);
/// Returns `sentence`. If `fix` cannot be applied automatically, its instructions are appended.
QString withAdvice(const QString &sentence, const Fix &fix);

struct IssueCounts {
    qsizetype errors = 0;
    qsizetype warnings = 0;
    qsizetype hints = 0;
};
IssueCounts countIssues(const QList<Issue> &issues);
/// Returns a text such as "1 error, 2 warnings". Hints are not counted.
QString countsText(const IssueCounts &counts);

/// Combines the status that a page reports with the issues of its settings.
StepStatus combineStatusWithIssues(const StepStatus &pageStatus, bool visited,
                                   const QList<Issue> &issues);

/// Returns the name of the state's icon in resources/icons.
QString stepIconName(StepState state);
/// Returns a word for screen readers, such as "error".
QString stepStateName(StepState state);

} // namespace das
