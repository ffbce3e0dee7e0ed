#pragma once

#include "session/plansession.h"
#include "widgets/issuepanel.h"

#include <QFrame>

namespace das {

/// Lists the issues of a page below its table, one per row and errors first.
///
/// Only the first three issues are shown until the user clicks a button such as "4 more". The
/// widget is hidden if there are no issues.
class IssueStrip : public QFrame {
    Q_OBJECT

public:
    /// Creates a strip that lists the validation issues whose setting paths start with one of
    /// `settingPathPrefixes`, such as "nodes". The strip updates itself when the issues change.
    IssueStrip(PlanSession &session, QStringList settingPathPrefixes, QWidget *parent);

signals:
    /// Emitted when the user activates an issue. The page should focus the field of the affected
    /// setting, whose path is `planKey`, such as "nodes/1/port".
    void issueActivated(const QString &planKey);
    /// Emitted after the user has applied an issue's automatic fix. The page should then focus the
    /// field of the corrected setting, whose path is `planKey`. If the focus has moved on to the
    /// next issue's fix button, the signal is not emitted, so that the focus stays there.
    void fixApplied(const QString &planKey);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    int focusedRowIndex() const;
    void focusRow(int index) const;
    void rebuildRows();
    IssuePanel *newIssueRow(const Issue &issue, IssuePanel::Appearance appearance);
    void updateTabOrder();
    void announceNewIssues(const QList<Issue> &issues);

    PlanSession &m_session;
    QStringList m_settingPathPrefixes;
    QWidget *m_rowsWidget = nullptr;
    bool m_showsAllIssues = false;
    /// The messages of the current issues, kept so that screen readers announce only new issues.
    QStringList m_announcedMessages;
};

} // namespace das
