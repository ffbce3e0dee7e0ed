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
    /// The caller adds the check box to `row`, whose explanation says whether the password is
    /// saved.
    RememberPasswordCheckBox(PlanSession &session, QString passwordName, const QString &objectName,
                             FormRow &row);

    /// Selects which password the check box saves in the keyring (see plan/secrets.h for names).
    void setPasswordName(const QString &name);

private:
    /// Returns a message for the user that states whether the password is saved in the keyring.
    /// The message is empty if a keyring is available, but the password is not saved in it.
    QString explanation() const;
    void load();

    FormRow &m_row;
    RememberedPasswords &m_rememberedPasswords;
    QString m_passwordName;
};

} // namespace das
