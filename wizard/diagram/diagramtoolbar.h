#pragma once

#include "diagram/diagramexport.h"
#include "widgets/toolrow.h"

class QToolButton;

namespace das {

class DiagramView;
class ElidedLabel;

/// The row above the drawing: zoom, export, and the tabs Drawing and Table.
class DiagramToolBar : public ToolRow {
    Q_OBJECT

public:
    /// Its zoom is that of `view`.
    explicit DiagramToolBar(DiagramView &view);

    /// The button that tests the connections; `text`: where the test stands, empty to leave what
    /// the line says.
    void showTests(bool isRunning, bool hasTargets, const QString &text);
    void focusTestAll();
    /// Says what became of an export; `busy`: none can be begun.
    void showProgress(const QString &text, bool busy);

signals:
    void testAllRequested();
    void exportRequested(das::ExportFormat format);
    void viewChosen(int view); ///< 0: the drawing, 1: the table

private:
    QToolButton *addButton(const QString &iconName, const QString &text, const QString &objectName);
    void addTestAll();
    void addZoom();
    void showZoom();
    void addExport();
    void addTabs();

    DiagramView &m_view;
    QToolButton *m_testAll = nullptr;
    QToolButton *m_zoomOut = nullptr;
    QToolButton *m_zoom = nullptr;
    QToolButton *m_zoomIn = nullptr;
    QToolButton *m_export = nullptr;
    ElidedLabel *m_progress;
    bool m_isTesting = false;
};

} // namespace das
