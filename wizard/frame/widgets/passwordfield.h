#pragma once

#include "base/plan/secrets.h"

#include <QLineEdit>

namespace das {

class PlanSession;

/// Puts `password` on the clipboard, and marks it as a secret for clipboard managers.
void copyPasswordToClipboard(const QString &password);

/// A line edit for a password, which is kept in the editing session and never in the plan file. An
/// eye button reveals the password. It is masked again when the widget is hidden, for example when
/// the user leaves the page.
class PasswordField : public QLineEdit {
    Q_OBJECT

public:
    /// Creates a field for the password that `session` stores under the key `passwordName`. The
    /// keys are defined in plan/secrets.h.
    PasswordField(PlanSession &session, const QString &passwordName, const QString &objectName,
                  QWidget *parent = nullptr);

    /// Switches the field to the password stored under the key `name`, and masks the text.
    void setPasswordName(const QString &name);

    bool isRevealed() const { return echoMode() == QLineEdit::Normal; }
    void setRevealed(bool revealed);

signals:
    /// Emitted when the user has changed or generated the password in this field.
    void passwordEdited();

protected:
    void hideEvent(QHideEvent *event) override;

private:
    void addGeneratePasswordAction();
    void load();

    PlanSession &m_session;
    QString m_passwordName;
    QAction *m_revealAction;
};

} // namespace das
