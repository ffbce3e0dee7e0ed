#pragma once

#include "plan/issue.h"

#include <QList>
#include <QString>

namespace das {

/// Where a step stands. A failed connection makes a step a warning, never an error.
enum class StepState : quint8 { NotVisited, Complete, Warning, Error, Running, Locked, NotNeeded };

/// What a page says about itself in the side list.
struct StepStatus {
    QString summary = {}; ///< its value in few words: "2 Spark masters", "1 connection not proved"
    StepState state = StepState::Complete; ///< without the issues of its fields
    int warnings = 0;     ///< counted together with the issues: of connection tests
    QString subject = {}; ///< stands before the counts of issues: "7 nodes" in "7 nodes, 1 error"

    bool operator==(const StepStatus &) const = default;
};

/// A state in a cell of a table: an icon of resources/icons, and words for it.
struct StateText {
    QString icon;
    QString words;

    bool operator==(const StateText &) const = default;
};

/// An empty text stays empty.
QString withFullStop(const QString &text);
/// `sentence`, then what to do as a sentence of its own where only a person can do it.
QString withAdvice(const QString &sentence, const Fix &fix);

struct IssueCounts {
    qsizetype errors = 0;
    qsizetype warnings = 0;
    qsizetype hints = 0;
};
IssueCounts countIssues(const QList<Issue> &issues);
/// "1 error, 2 warnings"; hints are not named.
QString countsText(const IssueCounts &counts);

/// What the side list shows: the page's own status together with the issues of its fields.
StepStatus shownStatus(const StepStatus &own, bool visited, const QList<Issue> &issues);

/// The icon of a state, of resources/icons.
QString stepIconName(StepState state);
/// The state in a word, for readers: "error".
QString stepStateName(StepState state);

} // namespace das
