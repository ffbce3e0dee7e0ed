#pragma once

#include "base/plan/clusterplan.h"
#include "setup/databases/databaseinput.h"

#include <QObject>
#include <QSet>

namespace das {

class ElidedLabel;
class Form;
class FormRow;
class PasswordField;
class PlanPage;
class PlanSession;
class RememberPasswordCheckBox;

/// The form rows that edit one database connection: type, host and port or JDBC URL, user and
/// password. The driver and the URL preview begin the form's section "More options".
class ServerRows : public QObject {
    Q_OBJECT

public:
    ServerRows(PlanPage &page, Form &form);

    /// Makes the rows show and edit the connection called `name`.
    void setConnection(const QString &name);
    /// Shows the rows that apply to the connection in `plan`, and updates the driver text and the
    /// URL preview. Call this function after Form::load(), which fills in the fields.
    void load(const ClusterPlan &plan);
    JdbcUrlTarget::Field kindOfField(const QWidget *field) const;

private:
    void addTypeRow();
    void addDriverRow();
    void addPoolRow();
    void addHostRow();
    void addUrlRow();
    void addCredentialRows();
    void addRememberPasswordRow();
    void addUrlPreviewRow();
    void chooseDriverJar();
    void editUrl();
    void switchToHostAndPortFields();
    QString driverText(const DatabaseConnection &connection) const;

    PlanPage &m_page;
    Form &m_form;
    PlanSession &m_session;
    QString m_connectionName;
    /// The names of the connections for which the user edits the JDBC URL instead of host and port.
    QSet<QString> m_connectionsInUrlMode;

    ElidedLabel *m_driverLabel = nullptr;
    FormRow *m_hostRow = nullptr;
    FormRow *m_urlRow = nullptr;
    FormRow *m_userAndPasswordRow = nullptr;
    /// A form row that asks only for the password. It replaces the user and password row for
    /// servers such as Oracle, where the user names are entered in the table of databases.
    FormRow *m_passwordOnlyRow = nullptr;
    FormRow *m_urlPreviewRow = nullptr;
    QString m_poolProblem; ///< Says why the typed pool settings are not in the plan.
    ElidedLabel *m_urlPreview = nullptr;
    QList<PasswordField *> m_passwordFields;
    RememberPasswordCheckBox *m_rememberPasswordCheckBox = nullptr;
};

} // namespace das
