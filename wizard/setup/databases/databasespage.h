#pragma once

/// \file
/// The wizard's Databases page. The page table in wizard/setup/window/setuppages.cpp creates it.

#include "frame/page/planpage.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTabBar;

namespace das {

class ConnectionPanel;
class DatabaseCreation;
class DatabaseModel;
class ElidedLabel;
class Form;
class FormRow;
class InputBar;
class PlanTable;
class Popover;
class SecondaryLabel;
class ServerRows;
class SqlView;
class StateIcon;
struct ConnectionTest;
struct SentInput;

/// Edits the connections to database servers, one tab each, and assigns the databases to them.
class DatabasesPage : public PlanPage {
    Q_OBJECT

public:
    explicit DatabasesPage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &settingPath) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    bool takeInput(const SentInput &input);
    void addMoreOptions();
    void addRegistryMountRow();
    void addConnectionTestPanel();
    void addDatabaseTableHeader();
    void addDatabaseTable();
    void addSqlPopover();
    /// Returns the name of the connection whose tab is selected.
    QString currentConnectionName() const;
    QList<ConnectionTest> databaseServerTests() const;
    void loadConnectionTabs(const ClusterPlan &plan);
    void loadDatabaseTable(const ClusterPlan &plan);
    void loadDatabaseTableHeader(const ClusterPlan &plan);
    void loadCreateButton(int missingCount, bool lacksOnlyTables);
    void setTableShown(bool isShown);
    void addConnectionTab();
    void removeCurrentConnection();
    bool isTypingPassword() const;
    void createDatabases();
    void onDatabasesCreated(const Result<QStringList> &createdDatabases);

    QPushButton *m_removeConnectionButton = nullptr;
    QTabBar *m_connectionTabs;
    InputBar *m_inputBar;
    Form *m_form;
    ServerRows *m_connectionFormRows;
    DatabaseModel *m_model;
    PlanTable *m_table = nullptr;
    StateIcon *m_databasesIcon = nullptr;
    QLabel *m_databaseTableHeading = nullptr;
    QPushButton *m_showTableButton = nullptr;
    FormRow *m_useInnoDbRow = nullptr;
    FormRow *m_registryMountRow = nullptr;
    ElidedLabel *m_databaseTableHint = nullptr;
    SecondaryLabel *m_localRegistryHint = nullptr;
    QCheckBox *m_separateUsersCheckBox = nullptr;
    QPushButton *m_createDatabasesButton = nullptr;
    Popover *m_sqlPopover = nullptr;
    SqlView *m_sqlView = nullptr;
    ConnectionPanel *m_connectionTestPanel = nullptr;
    DatabaseCreation *m_databaseCreation;
    bool m_createsAfterTest = false;
    bool m_isTableShown = false;
    bool m_isTableNeeded = false; ///< True if the table has fields that the user must see.
};

} // namespace das
