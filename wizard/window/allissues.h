#pragma once

#include "widgets/popover.h"

namespace das {

class IssuesView;
class PlanPage;
class WizardPages;

/// A popover that lists all validation issues of the plan, in the order of the wizard's pages. A
/// click outside the popover closes it.
class AllIssues : public Popover {
    Q_OBJECT

public:
    AllIssues(WizardPages &pages, QWidget *window);

    /// Opens the popover at the widget `anchor`, or closes the popover if it is open.
    void togglePopover(QWidget *anchor);
    /// Emits issueChosen() for the next issue on the current page, or the previous one if `forward`
    /// is false. If the current page has no issues, cycles through the issues of all pages.
    void activateAdjacentIssue(const PlanPage &currentPage, bool forward);

signals:
    /// Emitted when the user chooses an issue. `settingPath` identifies the affected setting, such
    /// as "cluster/domain".
    void issueChosen(const QString &settingPath);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    WizardPages &m_pages;
    /// The button that toggles the popover. A click on it does not count as a click outside.
    QWidget *m_anchor = nullptr;
    IssuesView *m_issuesView;
    /// The message of the issue that was chosen last, used to find the next or previous issue.
    QString m_lastChosenIssueMessage;
};

} // namespace das
