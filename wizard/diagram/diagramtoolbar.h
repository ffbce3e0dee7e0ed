#pragma once

#include "diagram/diagramexport.h"
#include "widgets/toolrow.h"

class QLabel;
class QToolButton;

namespace das {

/// The tool bar above the cluster diagram. It has the buttons "Test all" and "Export", and a label
/// that shows the progress of a test or an export.
class DiagramToolBar : public ToolRow {
    Q_OBJECT

public:
    DiagramToolBar();

    /// Updates the "Test all" button, and shows `text` in the progress label unless it is empty.
    /// The button is disabled if `hasTargets` is false, which means that there is nothing to test.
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
    QLabel *m_progressLabel;
    bool m_isTesting = false;
};

} // namespace das
