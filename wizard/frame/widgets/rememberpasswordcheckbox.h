#pragma once

#include "frame/session/rememberedpasswords.h"

#include <QCheckBox>

namespace das {

class FormRow;

/// A "remember password" check box. Checking it saves the password in the desktop's keyring, and
/// unchecking it deletes the password there. It is hidden if no keyring is available.
class RememberPasswordCheckBox : public QCheckBox {
    Q_OBJECT

public:
    RememberPasswordCheckBox(PlanSession &session, QString passwordName, const QString &objectName,
                             QWidget *parent);

    /// Selects which password the check box saves in the keyring (see plan/secrets.h for names).
    void setPasswordName(const QString &name);
    /// Returns a message for the user that states whether the password is saved in the keyring.
    /// The message is empty if a keyring is available, but the password is not saved in it.
    QString explanation() const;

signals:
    void changed();

private:
    void load();

    RememberedPasswords &m_rememberedPasswords;
    QString m_passwordName;
};

/// Adds a RememberPasswordCheckBox below the password field in `row`, and keeps the row's
/// explanation up to date with whether the password is saved.
void addRememberPasswordBox(FormRow &row, PlanSession &session, const QString &passwordName,
                            const QString &objectName);

} // namespace das
