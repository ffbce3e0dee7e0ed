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

/// What becomes of rows that were copied elsewhere, before anything changes: one chooses what each
/// column holds, and sees which nodes are new and which have other values.
class PastePopover : public Popover {
    Q_OBJECT

public:
    PastePopover(PlanSession &session, QWidget *host);

    void openFor(const QList<QStringList> &cells, QWidget *anchor, int width);

signals:
    void accepted(const QList<das::PastedNode> &nodes);

protected:
    void accept() override;

private:
    QLayout *buildChoice();
    QLayout *buildFooter();
    void choose(int column, int goal);
    void refresh();
    void showGoals(const QList<NodeColumn> &derived);
    void showNode(int row, const QList<NodeColumn> &derived);
    void showCounts();

    PlanSession &m_session;
    NodePaste m_paste;
    QList<PastedNode> m_nodes;
    QLabel *m_title = nullptr;
    QLabel *m_explanation = nullptr;
    QStandardItemModel *m_model;
    PlanTable *m_table;
    QWidget *m_choice = nullptr;
    QLabel *m_choiceLabel = nullptr;
    QButtonGroup *m_changes = nullptr;
    QLabel *m_note = nullptr;
    QPushButton *m_accept = nullptr;
};

} // namespace das
