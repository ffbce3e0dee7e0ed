#pragma once

#include "widgets/popover.h"

namespace das {

class IssuesView;
class PlanPage;
class WizardPages;

/// Every issue of the plan in the order of the steps: all at once, or one after the other. The
/// list holds nothing that was typed: a click elsewhere closes it.
class AllIssues : public Popover {
    Q_OBJECT

public:
    AllIssues(WizardPages &pages, QWidget *window);

    /// Opens at that button, or closes where it was open.
    void toggle(QWidget *anchor);
    /// Chooses the issue after or before the one that it chose last: of this page, and of the
    /// whole plan once it has none.
    void chooseNext(const PlanPage &current, bool forward);

signals:
    /// The user wants to see the field of that key of the plan.
    void chosen(const QString &where);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    WizardPages &m_pages;
    QWidget *m_anchor = nullptr; ///< closes it by itself
    IssuesView *m_list;
    QString m_last; ///< the message of the one that was chosen last
};

} // namespace das
