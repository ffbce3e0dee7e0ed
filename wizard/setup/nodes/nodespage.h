#pragma once

/// \file
/// Declares the wizard's Nodes page, which window/pagetable.cpp creates. The page combines
/// NodeTableModel, NodeTable and NodeActions.
#include "frame/page/planpage.h"

class QLabel;

namespace das {

class AccessPanel;
class EmptyState;
class FormRow;
class NodeActions;
class NodeCheck;
class NodeTable;
class NodeTableModel;

/// The wizard page on which the user edits the roles, addresses, ports and names of all nodes.
class NodesPage : public PlanPage {
    Q_OBJECT

public:
    explicit NodesPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;
    void testConnections() override;
    bool focusField(const QString &planKey) override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    QWidget *buildToolbar();
    void buildEmptyTablePlaceholder();
    void addAccessPanel();
    void showHostStates();
    void addAdvancedFields();

    NodeTableModel *m_model;
    NodeTable *m_table;
    NodeActions *m_nodeActions;
    NodeCheck &m_hostCheck;
    AccessPanel *m_accessPanel = nullptr;
    EmptyState *m_emptyTablePlaceholder = nullptr;
    Form *m_form = nullptr;
    QLabel *m_analyzerCountLabel = nullptr;
    FormRow *m_eventProcessorPersistenceRow = nullptr;
};

} // namespace das
