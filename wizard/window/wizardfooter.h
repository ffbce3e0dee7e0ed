#pragma once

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
    /// Returns the footer button that should get the focus: Next if it is usable, otherwise the
    /// button that explains a problem if it is visible, otherwise Back.
    QWidget *buttonToFocus() const;
    /// Updates the buttons for `page`. The flags tell whether a previous and a next page exist.
    void showPage(const PlanPage &page, bool hasPreviousPage, bool hasNextPage);
    /// Sets whether the Next button is labelled "Review plan".
    void setNextOpensReview(bool nextOpensReview);

signals:
    void problemButtonClicked();
    void backClicked();

private:
    void showProblem(const QString &text, const QString &iconName);

    QWizard &m_wizard;
    QToolButton *m_problemButton;
    QPushButton *m_backButton;
};

} // namespace das
