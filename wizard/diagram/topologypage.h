#pragma once

#include "connections/connectiontests.h"
#include "diagram/diagramexport.h"
#include "diagram/selectionpanel.h"
#include "page/planpage.h"
#include "support/result.h"
#include "topology/topologystate.h"
#include "topology/topologytable.h"

class QStackedWidget;

namespace das {

class DiagramToolBar;
class DiagramView;
class TopologyTableView;

/// The cluster as a drawing and as a table, which share their selection.
class TopologyPage : public PlanPage {
    Q_OBJECT

public:
    explicit TopologyPage(PlanSession &session);

    StepStatus status() const override;
    QString helpText() const override;
    void testConnections() override;
    void focusConnectionTestButton() override;

protected:
    void load(const ClusterPlan &plan) override;

private:
    void testOrStop();
    void showTests();
    void select(const QString &boxId);
    void showSelection();
    void goTo(const QString &boxId);
    void fixSelected();

    int serviceCount() const;
    QString testsText(const ConnectionTestCounts &counts) const;
    const TopologyRow *rowOf(const QString &boxId) const;
    std::optional<Issue> issueOf(const TopologyRow &row) const;
    std::optional<Issue> testedIssueOf(const TopologyRow &row) const;
    QString portsOf(const TopologyRow &row) const;

    DiagramSheet sheet() const;
    /// Asks for a file and writes it, or nothing of it, in a thread of its own.
    void exportTo(ExportFormat format);
    /// Writes the file in a worker thread, and shows the progress in the tool bar.
    void writeExport(ExportFormat format, const DiagramSheet &content, const QString &path);

    ConnectionTests &m_tests;
    DiagramView *m_view;
    DiagramToolBar *m_tools;
    QStackedWidget *m_views;
    TopologyTableView *m_table;
    SelectionPanel *m_panel;
    TopologyState m_state;
    QList<TopologyRow> m_rows;
    QString m_selected;
};

} // namespace das
