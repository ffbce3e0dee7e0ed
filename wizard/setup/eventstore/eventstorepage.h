#pragma once

/// \file
/// The wizard's Event store page. The page table in wizard/setup/window/setuppages.cpp creates it.

#include "frame/page/planpage.h"

namespace das {

class ChoiceCard;
class ConnectionPanel;
class Form;
class FormRow;
class HostsPanel;
class InputBar;

/// Lets the user store events in HBase or in a database, and edits the Hadoop hosts for HBase.
class EventStorePage : public PlanPage {
    Q_OBJECT

public:
    explicit EventStorePage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &settingPath) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    void connectInput();
    void addStoreKindCards();
    void addZooKeeperQuorumRow();
    FormRow *addServerListRow(const QString &key, QStringList EventStorePlan::*servers,
                              const QString &placeholder);
    void addAdvancedRows();
    void addDatabaseRow();
    void setEventStoreKind(EventStoreKind kind);
    bool needsHostNames() const;
    void updateHostsPanel();

    Form *m_form = nullptr;
    ChoiceCard *m_hbaseCard = nullptr;
    ChoiceCard *m_databaseCard = nullptr;
    FormRow *m_zooKeeperQuorumRow = nullptr;
    QLineEdit *m_quorumEdit = nullptr;
    FormRow *m_hdfsRow = nullptr;
    FormRow *m_databaseRow = nullptr;
    FormRow *m_retentionDaysRow = nullptr;
    QWidget *m_advancedSection = nullptr;
    FormRow *m_optionalHdfsRow = nullptr; ///< The NameNode of a product that does not use HDFS.
    FormRow *m_dataFolderRow = nullptr;
    FormRow *m_dataNodesRow = nullptr;
    InputBar *m_inputBar;
    HostsPanel *m_hostsPanel;
    ConnectionPanel *m_connectionTestPanel = nullptr;
    /// True once a name has needed the table. It then stays, because the user may be editing it.
    bool m_hasNeededHostNames = false;
};

} // namespace das
