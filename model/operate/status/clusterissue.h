#pragma once

#include "base/plan/issue.h"
#include "base/support/timespan.h"
#include "operate/logs/knownerrors.h"

#include <QFlags>
#include <QList>

namespace das {

/// A job of a cluster, about which a diagnosis has a verdict. The failure of a higher value does
/// more harm: publishers notice a receiver that is down, but not events that are never stored.
enum class ClusterFunction : quint8 {
    Dashboards = 0x01,
    Summaries = 0x02,
    Searching = 0x04,
    Receiving = 0x08,
    Storing = 0x10
};
using ClusterFunctions = QFlags<ClusterFunction>;
Q_DECLARE_OPERATORS_FOR_FLAGS(ClusterFunctions)

/// Selects the issues that have one of `ids`, which spaces separate, or one of `subjects`.
struct IssueSet {
    constexpr IssueSet(QLatin1StringView issueIds, ErrorSubjects issueSubjects = {})
        : ids(issueIds),
          subjects(issueSubjects)
    {
    }

    QLatin1StringView ids;
    ErrorSubjects subjects;
};

inline constexpr IssueSet kUnreachableNodeIssues{"node.unreachable"_L1};
inline constexpr IssueSet kMissingLogIssues{"log.missing"_L1};
inline constexpr IssueSet kUnfinishedStartIssues{"start.unfinished"_L1};
inline constexpr IssueSet kClosedPortIssues{"port.closed"_L1};
inline constexpr IssueSet kStoppedSparkIssues{"spark.stopped"_L1};

/// An issue of a running cluster.
struct ClusterIssue : Issue {
    ClusterIssue() = default;
    ClusterIssue(const Issue &issue, QString nodeId) : Issue(issue), node(std::move(nodeId)) {}

    QString node;        ///< Empty if the issue belongs to no single node.
    bool isPast = false; ///< True if the issue describes something that has ended.
    /// The first and the last occurrence, on this computer's clock. Both are invalid unless the
    /// issue is an error in the log of an observed node, or a crash.
    TimeSpan period;
    /// The ID and the node of the issue that the same log event names as the cause, if any.
    QString loggedCauseId;
    QString loggedCauseNode;
    /// The jobs that fail because of this issue or its consequences.
    ClusterFunctions failingFunctions;
    /// The jobs that may or may not work because of this issue or its consequences.
    ClusterFunctions doubtfulFunctions;
    QList<ClusterIssue> consequences; ///< These issues have no consequences of their own.

    bool isError() const { return severity == Severity::Error; }
    /// Returns true for an error of a log whose meaning is unknown. Only its `detail` tells more.
    bool isUnknownError() const { return isIn({{}, ErrorSubject::UnknownError}); }
    /// Returns true for an issue about events whose `detail` has their number and their time.
    bool isLoss() const { return isIn({{}, ErrorSubject::Events}); }
    /// Returns true for an issue about the start of a server or about its node, whatever the plan
    /// is.
    bool concernsServerItself() const;
    bool isIn(const IssueSet &set) const;
    /// Returns the message, after the name of the node if there is one.
    QString messageWithNode() const;
};

/// Sorts `issues` by their severity, and then by the jobs that they stop.
void sortByHarm(QList<ClusterIssue> &issues);

/// Returns `issues` for display. Those with the same message become one, whose `node` lists all
/// their nodes. Losses and unknown errors stay apart, because their details differ.
QList<ClusterIssue> withEqualIssuesMerged(const QList<ClusterIssue> &issues);

/// Returns the translated fix for a server that behaves as if its files differ from the plan.
QString fileComparisonAdvice();

/// Returns the translated fix for a fault that the restart of one server would only move to another
/// one (facts: event processing, full stop).
QString fullStopAdvice();

} // namespace das
