#pragma once

#include "widgets/panel.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace das {

class NodeCheck;
class PasswordChange;
class PlanPage;
class PlannedChanges;
class PlanSession;
class ReviewSummaryView;
class StateIcon;

/// Shows in plain words what the next deployment will change, and what it will do with passwords.
/// The panel shows the comparison with the nodes if there is one, or else the offline comparison.
class ChangeSummary : public Panel {
    Q_OBJECT

public:
    ChangeSummary(PlanPage &page, PlanSession &session, const NodeCheck &nodeCheck);

    /// Adds `button` next to the summary's headline, such as "28 files on 7 nodes will change".
    void addButton(QPushButton *button);
    void refresh();

private:
    void updateButtons();
    void showObservedChanges();
    void showOfflineChanges();
    void showText(const QString &iconName, const QString &headline, const QStringList &values,
                  const QStringList &notes);
    QStringList describePasswordChanges() const;
    void onChangePasswordClicked();

    PlanPage &m_page;
    PlanSession &m_session;
    PlannedChanges &m_changes;
    const NodeCheck &m_nodeCheck;
    StateIcon *m_icon;
    QLabel *m_headline;
    ReviewSummaryView *m_summaryView;
    QLabel *m_deploymentNotesLabel;
    QHBoxLayout *m_buttonLayout;
    QPushButton *m_goToErrorButton;
    QPushButton *m_changePasswordButton;
    /// The popover that asks for a new password. It is null until first used.
    PasswordChange *m_passwordChangePopover = nullptr;
};

} // namespace das
