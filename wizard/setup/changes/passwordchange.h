#pragma once

#include "base/plan/serviceid.h"
#include "frame/widgets/popover.h"

#include <optional>

class QComboBox;
class QLabel;
class QPushButton;

namespace das {

class MaskedField;
class PlanSession;

/// A popover that asks for a service's new password and tests it. The password is scheduled for
/// deployment to the nodes only if signing in with it succeeds. Otherwise the session and the
/// keyring keep the password that they have.
class PasswordChange : public Popover {
    Q_OBJECT

public:
    PasswordChange(PlanSession &session, QWidget *coveredWidget);

    void open(QWidget *anchor);

protected:
    void accept() override;
    /// Closes the popover with its page, so that no other page uses a password that is on trial.
    void hideEvent(QHideEvent *event) override;

private:
    /// The password of the session that has made room for the one on trial.
    struct DisplacedPassword {
        QString name;
        std::optional<QString> password;
    };

    QString passwordName() const;
    ServiceId testedService() const;
    void cancelTest();
    void showTestResult();
    void showTestStatus(const QString &text);

    PlanSession &m_session;
    QComboBox *m_serviceComboBox;
    MaskedField *m_passwordField;
    QLabel *m_testStatusLabel;
    QPushButton *m_testButton;
    std::optional<DisplacedPassword> m_displaced;
    bool m_isTesting = false;
};

} // namespace das
