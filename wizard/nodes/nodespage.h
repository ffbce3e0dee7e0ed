#pragma once

#include "page/planpage.h"

class QLabel;
class QTabBar;
class QToolButton;

namespace das {

class AddRangePopover;
class ConnectionTests;
class EmptyState;
class FormRow;
class IssueStrip;
class NodeActions;
class NodeTable;
class NodeTableModel;
class PastePopover;

/// The nodes of the cluster as a table: what each does, where it stands, how it is called.
class NodesPage : public PlanPage {
    Q_OBJECT

public:
    explicit NodesPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;
    bool focusWhere(const QString &where) override;
    void testConnections() override;

protected:
    void load(const ClusterPlan &plan) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QWidget *buildTools();
    void buildEmptyState();
    void addAdvancedRows();
    void showTab(int tab);
    void openRange();
    void showTabStates();
    void showNameTest();
    void openPaste(const QList<QStringList> &cells);

    NodeTableModel *m_model;
    NodeTable *m_table;
    NodeActions *m_actions;
    QTabBar *m_tabs;
    IssueStrip *m_issues;
    AddRangePopover *m_range;
    PastePopover *m_paste = nullptr; ///< once something was pasted
    ConnectionTests &m_names;
    EmptyState *m_empty = nullptr;
    QToolButton *m_addButton = nullptr;
    QToolButton *m_rangeButton = nullptr;
    QToolButton *m_test = nullptr;
    Form *m_form = nullptr;
    QLabel *m_analyzers = nullptr;
    FormRow *m_persistence = nullptr;
};

} // namespace das
