#pragma once

#include <QObject>

class QPushButton;
class QToolButton;
class QWizard;

namespace das {

class PlanPage;

/// The row below the pages: why Next is off or what there is to look at, Back, Next.
class WizardFooter : public QObject {
    Q_OBJECT

public:
    explicit WizardFooter(QWizard &wizard);

    /// In the order of the Tab key.
    QList<QWidget *> tabStops() const;
    /// Next, or what there is while it is off.
    QWidget *mainButton() const;
    /// What the page lets one do. `hasBefore`, `hasAfter`: there are pages to go to.
    void showPage(const PlanPage &page, bool hasBefore, bool hasAfter);
    /// Whether Next reads "Review".
    void setLeadsToReview(bool on);

signals:
    void reasonClicked();
    void backClicked();

private:
    void showReason(const QString &text, const QString &iconName);

    QWizard &m_wizard;
    QToolButton *m_reason;
    QPushButton *m_back;
};

} // namespace das
