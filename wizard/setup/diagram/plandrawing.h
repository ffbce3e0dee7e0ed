#pragma once

#include "frame/session/connectiontests.h"
#include "setup/diagram/diagramexport.h"
#include "setup/output/clusterchange.h"

#include <QWidget>

class QPushButton;

namespace das {

class DiagramView;
class PlanPage;

/// Shows the drawing of the plan with its issues and the results of the connection tests. A card
/// or a marked value leads to its field.
class PlanDrawing : public QWidget {
    Q_OBJECT

public:
    /// Creates the widget. It uses the containing `page` to open dialogs and to navigate to fields.
    PlanDrawing(PlanSession &session, PlanPage &page);

    /// Draws the session's current plan, and marks what `change` alters. The drawing of a change
    /// takes only the height that it needs.
    void reload(const std::optional<ClusterChange> &change);
    DiagramView *view() const { return m_view; }
    /// Returns the link that exports the drawing. The caller must add it to a layout.
    QPushButton *exportButton() const { return m_exportButton; }

private:
    void addExportMenu();
    void fitHeight();
    QString fieldOfSelectedCard() const;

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
    TopologyState m_state; ///< The state without the change, as it is exported.
    bool m_hasFixedHeight = false;
};

} // namespace das
