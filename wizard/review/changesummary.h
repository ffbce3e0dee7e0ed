#pragma once

#include "widgets/panel.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace das {

class PasswordChange;
class PlanPage;
class PlannedChanges;
class PlanSession;
class StateIcon;

/// Shows in plain words what the next deployment will change, and what it will do with passwords.
class ChangeSummary : public Panel {
    Q_OBJECT

public:
    ChangeSummary(PlanPage &page, PlanSession &session);

    /// Adds a button beside the headline.
    void addButton(QPushButton *button);

private:
    void refresh();
    void showText(const QString &iconName, const QString &headline, const QStringList &values,
                  const QStringList &notes);
    QStringList passwordSentences() const;
    void changeOrKeepPasswords();

    PlanPage &m_page;
    PlanSession &m_session;
    PlannedChanges &m_changes;
    StateIcon *m_icon;
    QLabel *m_headline;
    QLabel *m_changedValuesLabel;
    QLabel *m_notes;
    QHBoxLayout *m_buttonLayout;
    QPushButton *m_goToErrorButton;
    QPushButton *m_passwordButton;
    PasswordChange *m_passwordChange = nullptr; ///< Created on first use.
};

} // namespace das
