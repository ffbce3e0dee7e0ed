#pragma once

#include "session/plansession.h"
#include "widgets/issuepanel.h"

#include <QFrame>

class QScrollArea;
class QTableView;

namespace das {

class Popover;

/// Lists the issues of a page below its table, one per row and errors first.
///
/// Only the first three issues are shown until the user clicks a button such as "4 more", which
/// turns the list into a scrolling list of all issues. The widget is hidden if there are no issues.
class IssueStrip : public QFrame {
    Q_OBJECT

public:
    /// Creates a strip that lists the validation issues whose setting paths start with one of
    /// `settingPathPrefixes`, such as "nodes". The strip updates itself when the issues change.
    IssueStrip(PlanSession &session, QStringList settingPathPrefixes, QWidget *parent);
    void setSettingPathPrefixes(const QStringList &settingPathPrefixes);
    /// Makes this issue list collapse to one line whenever the `table` above it has room for too
    /// few rows. The user can then open the full list in a popover.
    void collapseToMakeRoomFor(QTableView &table);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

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
    void resizeEvent(QResizeEvent *event) override;

private:
    int focusedRowIndex() const;
    void focusRow(int index) const;
    void rebuildRows();
    IssuePanel *newIssueRow(const Issue &issue, IssuePanel::Appearance appearance);
    void buildCollapsedRow(const QList<Issue> &issues);
    void openIssuePopover();
    int expandedHeight(int width) const;
    int collapsedHeight() const;
    bool isCollapsed() const;
    void layOutChildren();
    void updateTabOrder();
    void announceNewIssues(const QList<Issue> &issues);

    PlanSession &m_session;
    QStringList m_settingPathPrefixes;
    QScrollArea *m_scrollArea;
    QWidget *m_rowsWidget = nullptr;
    const QTableView *m_table = nullptr;
    /// The single row with the most severe issue, shown while the strip is collapsed.
    QWidget *m_collapsedRow = nullptr;
    Popover *m_popover = nullptr;
    /// The full list of issues inside m_popover.
    IssueStrip *m_issueListInPopover = nullptr;
    /// The size that the page had when this issue list collapsed to one line. It is invalid while
    /// the list is expanded. The list stays collapsed until the page is resized, which prevents
    /// flicker.
    mutable QSize m_pageSizeAtCollapse;
    bool m_showsAllIssues = false;
    /// The messages of the current issues, kept so that screen readers announce only new issues.
    QStringList m_announcedMessages;
};

} // namespace das
