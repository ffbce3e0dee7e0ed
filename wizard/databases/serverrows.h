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

/// The form rows that edit one database connection: type, host and port or JDBC URL, user and
/// password.
class ServerRows : public QObject {
    Q_OBJECT

public:
    ServerRows(PlanPage &page, Form &form);

    /// Makes the rows show and edit the connection called `name`.
    void setConnection(const QString &name);
    /// Returns whether the rows already display `issue`, so that the form need not repeat it.
    static bool displaysIssue(const Issue &issue);
    /// Updates the rows from `plan`. Call this function after Form::load().
    void load(const ClusterPlan &plan);

private:
    void addServerRow();
    void addHostRow();
    void addUrlRow();
    void addCredentialRows();
    void addRememberRow();
    void addUrlPreviewRow();
    void chooseDriverJar();
    void editUrl();
    void useHostAndPort();
    QString driverText(const DatabaseConnection &connection) const;

    PlanPage &m_page;
    Form &m_form;
    PlanSession &m_session;
    QString m_connectionName;
    QSet<QString>
        m_connectionsInUrlMode; ///< The names of the connections that are in "Edit URL" mode.

    ElidedLabel *m_driverLabel = nullptr;
    FormRow *m_hostRow = nullptr;
    FormRow *m_urlRow = nullptr;
    FormRow *m_userRow = nullptr;
    FormRow *m_passwordRow = nullptr; ///< Replaces m_userRow if each database is a user (schema).
    FormRow *m_urlPreviewRow = nullptr;
    ElidedLabel *m_urlPreview = nullptr;
    QList<PasswordField *> m_passwordFields;
    RememberCheck *m_rememberCheck = nullptr;
};

} // namespace das
