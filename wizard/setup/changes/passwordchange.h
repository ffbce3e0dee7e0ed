#pragma once

#include "frame/widgets/popover.h"

class QComboBox;
class QPushButton;

namespace das {

class MaskedField;
class PlanSession;

/// Takes back the changes of passwords that are not deployed yet. The session and the keyring have
/// the previous ones again, because bundles always get the passwords of the session.
void keepOldPasswords(PlanSession &session);

/// A popover that asks for a service's new password, which the next deployment gives to the nodes.
/// The popover runs no connection test, because the server must keep the old password until all
/// nodes have stopped (facts: databases, a changed password).
class PasswordChange : public Popover {
    Q_OBJECT

public:
    PasswordChange(PlanSession &session, QWidget *coveredWidget);

    void open(QWidget *anchor);

protected:
    void accept() override;

private:
    PlanSession &m_session;
    QComboBox *m_serviceComboBox;
    MaskedField *m_passwordField;
    QPushButton *m_useButton;
};

} // namespace das
