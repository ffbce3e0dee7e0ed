#pragma once

#include "plan/issue.h"

#include <QObject>

class QPushButton;
class QToolButton;
class QWizard;

namespace das {

class PlanPage;

/// Manages the button row below the pages: Back, Next, and a flat button that shows a warning or
/// the reason why Next is disabled.
class WizardFooter : public QObject {
    Q_OBJECT

public:
    explicit WizardFooter(QWizard &wizard);

    /// Returns the footer's buttons in tab order.
    QList<QWidget *> tabStops() const;
    /// Returns the footer button that should get the focus. This is Next if it is visible and
    /// enabled. Otherwise, it is the button that shows the page's issue, or Back if that is hidden.
    QWidget *buttonToFocus() const;
    /// Updates the footer's buttons to match the wizard's current `page` and that page's validation
    /// `issues`.
    void updateButtonsForPage(const PlanPage &page, const QList<Issue> &issues,
                              bool hasPreviousPage);
    /// Sets whether the Next button is labelled "Review plan".
    void setNextButtonOpensReviewPage(bool nextOpensReview);

signals:
    void issueButtonClicked();
    void backClicked();

private:
    void showIssue(const QString &text, const QString &iconName);

    QWizard &m_wizard;
    QToolButton *m_issueButton;
    QPushButton *m_backButton;
};

} // namespace das
