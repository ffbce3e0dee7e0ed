#pragma once

#include "plan/secrets.h"

#include <QLineEdit>

namespace das {

class PlanSession;

/// Edits a password in the session's secrets; the password is never stored in the plan. An eye
/// button reveals the text, which is masked again when the field is hidden.
class PasswordField : public QLineEdit {
    Q_OBJECT

public:
    /// Creates a field that edits the session's password `passwordName` (see plan/secrets.h).
    PasswordField(PlanSession &session, const QString &passwordName, const QString &objectName,
                  QWidget *parent = nullptr);

    /// Makes the field edit another of the session's passwords, `name`, and masks the text.
    void setPasswordName(const QString &name);

    bool isRevealed() const { return echoMode() == QLineEdit::Normal; }
    void setRevealed(bool on);

protected:
    void hideEvent(QHideEvent *event) override;

private:
    void load();

    PlanSession &m_session;
    QString m_passwordName;
    QAction *m_revealAction;
};

} // namespace das
