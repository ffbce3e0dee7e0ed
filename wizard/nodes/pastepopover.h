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
    PastePopover(PlanSession &session, QWidget *coveredWidget);

    /// Shows the preview of `cells` next to `anchor`. `width` is in pixels.
    void openWithCells(const QList<QStringList> &cells, QWidget *anchor, int width);

signals:
    /// Emitted when the user confirms the paste. `nodes` includes the skipped rows.
    void accepted(const QList<das::PastedNode> &nodes);

protected:
    void accept() override;

private:
    QLayout *buildUpdateOrAddRadioButtons();
    QLayout *buildFooter();
    void setColumnMapping(int column, int comboBoxIndex);
    void refresh();
    void appendColumnMappingRow(const QList<NodeColumn> &autoFilledColumns);
    void appendNodeRow(int row, const QList<NodeColumn> &autoFilledColumns);
    void updateFooter();

    PlanSession &m_session;
    PastedTable m_pastedTable;
    QList<PastedNode> m_pastedNodes;
    QLabel *m_titleLabel = nullptr;
    QLabel *m_explanationLabel = nullptr;
    QStandardItemModel *m_previewModel;
    PlanTable *m_table;
    QWidget *m_updateOrAddWidget = nullptr;
    QLabel *m_updateOrAddLabel = nullptr;
    QButtonGroup *m_updateOrAddButtonGroup = nullptr;
    QLabel *m_italicsLegendLabel = nullptr;
    QPushButton *m_acceptButton = nullptr;
};

} // namespace das
