#pragma once

#include "connections/connectiontests.h"
#include "diagram/diagramexport.h"
#include "drawing/services.h"

#include <QWidget>

class QPushButton;

namespace das {

class DiagramView;
class PlanPage;
class SelectionPanel;

/// Shows the drawing of the plan with its issues and the results of the connection tests. It has
/// a panel for the selected node or service.
class PlanDrawing : public QWidget {
    Q_OBJECT

public:
    /// Creates the widget. It uses the containing `page` to open dialogs and to navigate to fields.
    PlanDrawing(PlanSession &session, PlanPage &page);

    /// Draws the session's current plan. Call it from PlanPage::load().
    void reload();
    /// Returns the link that exports the drawing. The caller must add it to a layout.
    QPushButton *exportButton() const { return m_exportButton; }

private:
    void addExportMenu();
    void showSelection();
    void goToFieldOfSelectedCard();
    void fixSelectedCardIssue();
    std::optional<Issue> worstIssueOfSelectedCard() const;
    std::optional<Issue> connectionIssueOfSelectedCard() const;

    DiagramExportData collectExportData() const;
    /// Asks for a file name, and then calls writeExport().
    void askForPathAndExport(ExportFormat format);
    /// Writes the file in a worker thread, and confirms that at the export button.
    void writeExport(ExportFormat format, const DiagramExportData &content, const QString &path);

    PlanSession &m_session;
    PlanPage &m_page;
    ConnectionTests &m_connectionTests;
    QPushButton *m_exportButton;
    DiagramView *m_view;
    SelectionPanel *m_panel;
    TopologyState m_state;
    QList<TopologyService> m_topologyServices;
};

} // namespace das
