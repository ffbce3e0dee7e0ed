#pragma once

#include "connections/connectiontests.h"
#include "diagram/diagramexport.h"
#include "drawing/services.h"

#include <QWidget>

namespace das {

class DiagramToolBar;
class DiagramView;
class PlanPage;
class SelectionPanel;

/// Shows the drawing of the plan with its issues and the results of the connection tests. It has
/// the buttons "Test all" and "Export", and a panel for the selected node or service.
class PlanDrawing : public QWidget {
    Q_OBJECT

public:
    /// Creates the widget. It uses the containing `page` to open dialogs and to navigate to fields.
    PlanDrawing(PlanSession &session, PlanPage &page);

    /// Draws the session's current plan. Call it from PlanPage::load().
    void reload();
    /// Tests all connections of the plan.
    void testConnections();

private:
    void startOrStopTests();
    void showTestState();
    QString testStatusText(const ConnectionTestCounts &counts) const;

    void showSelection();
    void goToFieldOfSelectedCard();
    void fixSelectedCardIssue();
    std::optional<Issue> worstIssueOfSelectedCard() const;
    std::optional<Issue> connectionIssueOfSelectedCard() const;

    DiagramExportData collectExportData() const;
    /// Asks for a file name, and then calls writeExport().
    void askForPathAndExport(ExportFormat format);
    /// Writes the file in a worker thread, and shows the progress in the tool bar.
    void writeExport(ExportFormat format, const DiagramExportData &content, const QString &path);

    PlanSession &m_session;
    PlanPage &m_page;
    ConnectionTests &m_connectionTests;
    DiagramToolBar *m_toolBar;
    DiagramView *m_view;
    SelectionPanel *m_panel;
    TopologyState m_state;
    QList<TopologyService> m_topologyServices;
};

} // namespace das
