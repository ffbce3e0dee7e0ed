#pragma once

#include "frame/widgets/checklist.h"

namespace das {

class PlanSession;

/// Returns the row that shows `issue` with `actions`. If a documented fact explains the issue, the
/// row also has the link "Why?", which opens that fact in the window of `list`.
CheckRow checkRowForIssue(const Issue &issue, QList<CheckAction> actions, const CheckList &list);

/// Returns the link "Go to field", which calls `trigger`.
CheckAction goToFieldAction(const std::function<void()> &trigger);

/// Returns the source of `issue` as FILE:LINE, with the number of occurrences if there are several.
/// The result is empty if the issue does not come from a file.
QString describeIssueLocation(const Issue &issue);

/// Lists the issues of some settings of the plan, errors first, and is hidden if there are none.
/// Only the first three are shown until the user clicks a link such as "4 more".
class PlanIssueList : public CheckList {
    Q_OBJECT

public:
    /// Lists the issues of the settings at or below `settingPathPrefixes`, such as "nodes".
    PlanIssueList(PlanSession &session, QStringList settingPathPrefixes, const QString &objectName,
                  QWidget *parent);

signals:
    /// Emitted when the user asks for the field of the setting `planKey`, such as "nodes/1/port".
    void fieldRequested(const QString &planKey);
    /// Emitted after the user has corrected the setting `planKey` with the fix of an issue, unless
    /// the focus has moved on to the fix of the next issue.
    void fixApplied(const QString &planKey);

private:
    void showIssues();
    void showIssuesAfterClick();
    QList<CheckAction> actionsFor(const Issue &issue, qsizetype row);
    void applyFix(const Issue &issue, qsizetype row);

    PlanSession &m_session;
    QStringList m_settingPathPrefixes;
    QPushButton *m_moreButton;
    bool m_showsAllIssues = false;
    /// The messages of the current issues, kept so that screen readers announce only new issues.
    QStringList m_announcedMessages;
};

} // namespace das
