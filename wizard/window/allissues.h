#pragma once

#include "widgets/popover.h"

namespace das {

class IssuesView;
class PlanPage;
class WizardPages;

/// A popover that lists all issues of the plan in step order, and lets the user step through them.
/// It contains no user input, so a click outside closes it.
class AllIssues : public Popover {
    Q_OBJECT

public:
    AllIssues(WizardPages &pages, QWidget *window);

    /// Opens the popover at the widget `anchor`, or closes the popover if it is open.
    void toggle(QWidget *anchor);
    /// Emits chosen() for the next issue, or for the previous issue if `forward` is false. Cycles
    /// through the issues of the `currentPage` page, or of all pages if that page has none.
    void chooseAdjacentIssue(const PlanPage &currentPage, bool forward);

signals:
    /// Emitted when the user chooses an issue. `settingPath` identifies the affected setting, such
    /// as "cluster/domain".
    void chosen(const QString &settingPath);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    WizardPages &m_pages;
    /// The button that toggles the popover. A click on it does not count as a click outside.
    QWidget *m_anchor = nullptr;
    IssuesView *m_issuesView;
    QString m_lastChosenIssueMessage; ///< The message of the issue that chooseAdjacentIssue() chose
                                      ///< last.
};

} // namespace das
