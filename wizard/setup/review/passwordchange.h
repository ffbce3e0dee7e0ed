#pragma once

#include "frame/widgets/popover.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace das {

class PasswordField;
class PlanSession;

/// A popover that asks for a service's new password and tests it. The password is scheduled for
/// deployment to the nodes only if signing in with it succeeds.
class PasswordChange : public Popover {
    Q_OBJECT

public:
    PasswordChange(PlanSession &session, QWidget *coveredWidget);

    void open(QWidget *anchor);

protected:
    void accept() override;

private:
    QString passwordName() const;
    QStringList connectionTestNames() const;
    void cancelTest();
    void showTestResult();
    void showTestStatus(const QString &text);

    PlanSession &m_session;
    QComboBox *m_serviceComboBox;
    PasswordField *m_passwordField;
    QLabel *m_testStatusLabel;
    QPushButton *m_testButton;
    bool m_isTesting = false;
};

} // namespace das
