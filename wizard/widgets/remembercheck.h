#pragma once

#include "session/rememberedpasswords.h"

#include <QCheckBox>

namespace das {

class FormRow;

/// A check box that saves a password of the session in the desktop's keyring or deletes it there.
/// It is visible only if a keyring is available, and checked while the keyring holds the password.
class RememberCheck : public QCheckBox {
    Q_OBJECT

public:
    RememberCheck(PlanSession &session, const QString &passwordName, const QString &objectName,
                  QWidget *parent);

    /// Selects which password the check box saves in the keyring (see plan/secrets.h for names).
    void setPasswordName(const QString &name);
    /// Returns a message for the user that states whether the password is saved in the keyring.
    QString explanation() const;

signals:
    void changed();

private:
    void load();

    RememberedPasswords &m_rememberedPasswords;
    QString m_passwordName;
};

/// Adds a RememberCheck below the password field in `row`, and keeps the row's explanation up to
/// date with whether the password is saved.
void addRememberCheck(FormRow &row, PlanSession &session, const QString &passwordName,
                      const QString &objectName);

} // namespace das
