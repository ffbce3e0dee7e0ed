#pragma once

#include "page/planpage.h"

class QCheckBox;
class QPushButton;
class QTabBar;

namespace das {

class ConnectionPanel;
class DatabaseCreation;
class DatabaseModel;
class Form;
class PlanTable;
class Popover;
class SecondaryLabel;
class ServerRows;
class SqlView;
struct ConnectionTest;

/// The connections to database servers, one at a time, and what goes where.
class DatabasesPage : public PlanPage {
    Q_OBJECT

public:
    explicit DatabasesPage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &where) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    void addHeaderButtons();
    void addTable();
    void addConnectionTest();
    void addSql();
    /// The connection that the form shows.
    QString chosen() const;
    QList<ConnectionTest> tests() const;
    void loadTabs(const ClusterPlan &plan);
    void loadTable(const ClusterPlan &plan);
    void addServer();
    void removeServer();
    void askToCreate(const QStringList &names);
    void tellCreated(const Result<QStringList> &created);

    QPushButton *m_remove = nullptr;
    QTabBar *m_tabs;
    Form *m_form;
    ServerRows *m_rows;
    DatabaseModel *m_model;
    PlanTable *m_table = nullptr;
    SecondaryLabel *m_tableHint = nullptr;
    SecondaryLabel *m_localHint = nullptr;
    QCheckBox *m_accounts = nullptr;
    QPushButton *m_create = nullptr;
    Popover *m_sqlPopover = nullptr;
    SqlView *m_sql = nullptr;
    ConnectionPanel *m_connection = nullptr;
    DatabaseCreation *m_creation;
};

} // namespace das
