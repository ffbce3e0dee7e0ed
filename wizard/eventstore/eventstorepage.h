#pragma once

#include "page/planpage.h"

namespace das {

class ChoiceCard;
class ConnectionPanel;
class IssueStrip;
class Form;
class FormRow;
class HostsPanel;

/// Where the events go: HBase with the hosts of its Hadoop cluster, or a database.
class EventStorePage : public PlanPage {
    Q_OBJECT

public:
    explicit EventStorePage(PlanSession &session);

    StepStatus status() const override;
    bool focusField(const QString &where) override;
    QString helpText() const override;

protected:
    void load(const ClusterPlan &plan) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addCards();
    void addQuorumRow();
    void addHBaseRows();
    void addDatabaseRow();
    void choose(EventStoreKind kind);

    Form *m_form;
    ChoiceCard *m_hbase = nullptr;
    ChoiceCard *m_database = nullptr;
    FormRow *m_quorumRow = nullptr;
    FormRow *m_masterRow = nullptr;
    FormRow *m_hdfsRow = nullptr;
    FormRow *m_databaseRow = nullptr;
    HostsPanel *m_hosts;
    IssueStrip *m_issues;
    ConnectionPanel *m_connection = nullptr;
};

} // namespace das
