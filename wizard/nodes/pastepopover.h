#pragma once

#include "nodes/nodepaste.h"
#include "session/plansession.h"
#include "widgets/popover.h"

class QButtonGroup;
class QLabel;
class QPushButton;
class QStandardItemModel;

namespace das {

class PlanTable;

/// Previews pasted spreadsheet rows before they change the plan. The user chooses what each column
/// contains and sees which nodes will be added or changed.
class PastePopover : public Popover {
    Q_OBJECT

public:
    PastePopover(PlanSession &session, QWidget *host);

    /// Shows the preview of `cells` next to `anchor`. `width` is in pixels.
    void openFor(const QList<QStringList> &cells, QWidget *anchor, int width);

signals:
    /// Emitted when the user confirms the paste. `nodes` includes the skipped rows.
    void accepted(const QList<das::PastedNode> &nodes);

protected:
    void accept() override;

private:
    QLayout *buildModeRow();
    QLayout *buildFooter();
    void setColumnTarget(int column, int targetIndex);
    void refresh();
    void appendTargetRow(const QList<NodeColumn> &generatedColumns);
    void appendNodeRow(int row, const QList<NodeColumn> &generatedColumns);
    void updateFooter();

    PlanSession &m_session;
    NodePaste m_paste;
    QList<PastedNode> m_nodes;
    QLabel *m_title = nullptr;
    QLabel *m_explanation = nullptr;
    QStandardItemModel *m_model;
    PlanTable *m_table;
    QWidget *m_modeRow = nullptr;
    QLabel *m_modeLabel = nullptr;
    QButtonGroup *m_modeButtons = nullptr;
    QLabel *m_generatedNote = nullptr;
    QPushButton *m_acceptButton = nullptr;
};

} // namespace das
