#pragma once

#include "diagram/diagramexport.h"
#include "widgets/toolrow.h"

class QToolButton;

namespace das {

class ElidedLabel;

/// The row above the drawing, with the buttons "Test all" and "Export" and their progress.
class DiagramToolBar : public ToolRow {
    Q_OBJECT

public:
    DiagramToolBar();

    /// Shows the state of the connection tests. An empty `text` keeps the current text.
    void showTestState(bool isRunning, bool hasTargets, const QString &text);
    /// Shows the progress of an export. No other export can begin while `busy` is true.
    void showProgress(const QString &text, bool busy);

signals:
    void testAllRequested();
    void exportRequested(das::ExportFormat format);

private:
    QToolButton *addButton(const QString &iconName, const QString &text, const QString &objectName);
    void addTestAllButton();
    void addExportButton();

    QToolButton *m_testAllButton = nullptr;
    QToolButton *m_exportButton = nullptr;
    ElidedLabel *m_progressLabel;
    bool m_isTesting = false;
};

} // namespace das
