#pragma once

#include "plan/clusterplan.h"

#include <QObject>
#include <QSet>

namespace das {

class ElidedLabel;
class Form;
class FormRow;
struct Issue;
class PasswordField;
class PlanPage;
class PlanSession;
class RememberCheck;

/// The rows of a form that describe one connection: server, host and port or a URL, account.
class ServerRows : public QObject {
    Q_OBJECT

public:
    ServerRows(PlanPage &page, Form &form);

    /// Shows the connection of that name from now on.
    void choose(const QString &name);
    /// Whether the rows say that in their own words.
    static bool isShown(const Issue &issue);
    /// After the form has loaded.
    void load(const ClusterPlan &plan);

private:
    void addServerRow();
    void addHostRow();
    void addUrlRow();
    void addAccountRows();
    void addRememberRow();
    void addMadeUrlRow();
    void chooseDriverJar();
    void editUrl();
    void leaveUrl();
    QString driverText(const DatabaseConnection &connection) const;

    PlanPage &m_page;
    Form &m_form;
    PlanSession &m_session;
    QString m_name;
    QSet<QString> m_editedUrls; ///< connections whose URL is shown in a field

    ElidedLabel *m_driver = nullptr;
    FormRow *m_hostRow = nullptr;
    FormRow *m_urlRow = nullptr;
    FormRow *m_accountRow = nullptr;
    FormRow *m_passwordRow = nullptr; ///< where the accounts stand in the table
    FormRow *m_madeUrlRow = nullptr;
    ElidedLabel *m_madeUrl = nullptr;
    QList<PasswordField *> m_passwords;
    RememberCheck *m_remember = nullptr;
};

} // namespace das
