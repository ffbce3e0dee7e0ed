#include "nodes/pastepopover.h"

#include "look/colours.h"
#include "look/icons.h"
#include "steps/stepstatus.h"
#include "widgets/celldelegate.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr int kShownRows = 9; // with that of the goals; more scroll

void makeSecondary(QStandardItem &item)
{
    item.setForeground(secondaryText(QApplication::palette(), QPalette::Base));
}

/// How a value that was not copied stands in the table.
void makeDerived(QStandardItem &item)
{
    makeSecondary(item);
    QFont font = QApplication::font();
    font.setItalic(true);
    item.setFont(font);
}

QStandardItem *newItem(const QString &text)
{
    auto *item = new QStandardItem(text);
    item->setEditable(false);
    return item;
}

bool differIn(const PasteTarget &goal, const NodePlan &one, const NodePlan &other)
{
    if (goal.isRoles)
        return one.roles != other.roles;
    return goal.column && cellText(one, *goal.column) != cellText(other, *goal.column);
}

/// What becomes of a row, beside the nodes that are there.
QStandardItem *newStateItem(const PastedNode &one, const QList<NodePlan> &before)
{
    StateText state{u"hint"_s, PastePopover::tr("Changed")};
    if (!one.problem.isEmpty())
        state = {u"warning"_s, PastePopover::tr("Skip")};
    else if (one.index >= before.size())
        state = {u"add"_s, PastePopover::tr("New")};
    else if (before[one.index] == one.node)
        state = {{}, PastePopover::tr("Unchanged")};
    QStandardItem *item = newItem(state.words);
    if (!state.icon.isEmpty())
        item->setIcon(icon(state.icon));
    item->setToolTip(one.problem);
    item->setData(one.problem.isEmpty() ? state.words : u"%1: %2"_s.arg(state.words, one.problem),
                  Qt::AccessibleTextRole);
    return item;
}

} // namespace

PastePopover::PastePopover(PlanSession &session, QWidget *host)
    : Popover(host),
      m_session(session),
      m_model(new QStandardItemModel(this)),
      m_table(new PlanTable(u"pastePreviewTable"_s))
{
    setObjectName(u"pastePopover"_s);
    QVBoxLayout *column = addColumn(tr("Paste rows"));
    m_title = qobject_cast<QLabel *>(column->itemAt(0)->widget());
    m_explanation = new SecondaryLabel;
    column->addWidget(m_explanation);
    m_table->setAccessibleName(tr("Preview"));
    m_table->setModel(m_model);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    connect(m_model, &QStandardItemModel::itemChanged, this, [this](const QStandardItem *item) {
        // Not at once: the editor still belongs to the row that is made anew.
        QMetaObject::invokeMethod(
            this,
            [this, column = item->column(), goal = item->text().toInt()] { choose(column, goal); },
            Qt::QueuedConnection);
    });
    column->addWidget(m_table);
    column->addLayout(buildChoice());
    column->addLayout(buildFooter());
}

void PastePopover::openFor(const QList<QStringList> &cells, QWidget *anchor, int width)
{
    m_paste = readPaste(m_session.plan(), cells);
    m_changes->button(m_paste.changesNodes ? 1 : 0)->setChecked(true);
    m_title->setText(tr("Paste %n rows", nullptr, static_cast<int>(m_paste.rows.size())));
    m_explanation->setText(
        m_paste.hasTitles
            ? tr("The first row you copied names the columns. Nothing changes until you paste.")
            : tr("In the first row, choose what each column contains. Nothing changes until you "
                 "paste."));
    refresh();
    openAt(anchor, width);
    m_table->shareWidth();
    m_table->setCurrentIndex(m_model->index(0, 1));
}

QLayout *PastePopover::buildChoice()
{
    auto *row = newLayout<QHBoxLayout>();
    m_choice = new QWidget;
    auto *choice = newLayout<QHBoxLayout>(m_choice);
    m_choiceLabel = new QLabel;
    choice->addWidget(m_choiceLabel);
    m_changes = new QButtonGroup(this);
    const auto add = [&](const QString &text, const QString &name, int id) {
        auto *button = new QRadioButton(text);
        button->setObjectName(name);
        m_changes->addButton(button, id);
        choice->addWidget(button);
    };
    add(tr("Chan&ge the node"), u"pasteChangesRadio"_s, 1);
    add(tr("Add it under a new na&me"), u"pasteAddsRadio"_s, 0);
    connect(m_changes, &QButtonGroup::idClicked, this, [this](int id) {
        m_paste.changesNodes = id == 1;
        refresh();
    });
    row->addWidget(m_choice);
    row->addStretch();
    return row;
}

QLayout *PastePopover::buildFooter()
{
    auto *footer = newLayout<QHBoxLayout>();
    m_note = new SecondaryLabel(
        tr("Values in italics were generated from the name and the other nodes."));
    footer->addWidget(m_note, 1000); // before the empty end
    footer->addStretch(1);
    QPushButton *cancel = newButton(tr("Cancel"), u"pasteCancelButton"_s);
    connect(cancel, &QPushButton::clicked, this, &PastePopover::closeAndReturnFocus);
    footer->addWidget(cancel);
    m_accept = newButton({}, u"pasteAcceptButton"_s);
    connect(m_accept, &QPushButton::clicked, this, &PastePopover::accept);
    footer->addWidget(m_accept);
    return footer;
}

void PastePopover::choose(int column, int goal)
{
    const PasteTarget chosen = pasteGoals().value(goal);
    QList<PasteTarget> &goals = m_paste.goals;
    if (column < 1 || column > goals.size())
        return;
    if (chosen != PasteTarget())
        std::ranges::replace(goals, chosen, PasteTarget()); // a value comes from one column
    goals[column - 1] = chosen;
    refresh();
    m_table->setCurrentIndex(m_model->index(0, column));
}

void PastePopover::refresh()
{
    m_nodes = pastedNodes(m_session.plan(), m_session.profile(), m_paste);
    QList<NodeColumn> derived;
    for (const NodeColumn column : {NodeColumn::Id, NodeColumn::Port, NodeColumn::Home}) {
        if (!m_paste.hasColumn(column))
            derived.append(column);
    }
    m_model->clear();
    QStringList titles{tr("Action")};
    titles += m_paste.titles;
    for (const NodeColumn column : std::as_const(derived))
        titles.append(columnTitle(column));
    m_model->setHorizontalHeaderLabels(titles);
    showGoals(derived);
    for (int row = 0; row < m_nodes.size(); ++row)
        showNode(row, derived);
    m_table->setHeightByRows(2, kShownRows);
    m_table->shareWidth();
    showCounts();
}

void PastePopover::showGoals(const QList<NodeColumn> &derived)
{
    QStringList choices;
    for (const PasteTarget &goal : pasteGoals())
        choices.append(pasteGoalTitle(goal));
    QList<QStandardItem *> cells{newItem(tr("Column"))};
    makeSecondary(*cells.first());
    for (const PasteTarget &goal : std::as_const(m_paste.goals)) {
        auto *item = new QStandardItem(pasteGoalTitle(goal));
        item->setData(choices, CellDelegate::ChoicesRole);
        item->setFont(scaled(QApplication::font(), 1, QFont::DemiBold));
        cells.append(item);
    }
    const bool addsNodes = std::ranges::any_of(m_nodes, [this](const PastedNode &one) {
        return one.index >= m_session.plan().nodes.size();
    });
    for (qsizetype i = 0; i < derived.size(); ++i) {
        cells.append(newItem(addsNodes ? tr("Generated") : tr("Unchanged")));
        makeDerived(*cells.last());
    }
    m_model->appendRow(cells);
}

void PastePopover::showNode(int row, const QList<NodeColumn> &derived)
{
    const PastedNode &one = m_nodes[row];
    const QList<NodePlan> &before = m_session.plan().nodes;
    const bool isNew = one.index >= before.size();
    const bool isLeftOut = !one.problem.isEmpty();
    QList<QStandardItem *> cells{newStateItem(one, before)};
    for (qsizetype i = 0; i < m_paste.goals.size(); ++i) {
        const PasteTarget &goal = m_paste.goals[i];
        QStandardItem *item = newItem(m_paste.rows[row].value(i));
        if (!isLeftOut && !isNew && differIn(goal, one.node, before[one.index]))
            item->setFont(scaled(QApplication::font(), 1, QFont::DemiBold));
        if (goal == PasteTarget() || isLeftOut)
            makeSecondary(*item);
        cells.append(item);
    }
    for (const NodeColumn column : derived) {
        cells.append(newItem(isLeftOut ? QString() : cellText(one.node, column)));
        const bool isDerived = isNew || cells.last()->text() != cellText(before[one.index], column);
        if (isDerived)
            makeDerived(*cells.last());
        else
            makeSecondary(*cells.last());
    }
    m_model->appendRow(cells);
}

void PastePopover::showCounts()
{
    const QList<NodePlan> &before = m_session.plan().nodes;
    int added = 0;
    int changed = 0;
    for (const PastedNode &one : std::as_const(m_nodes)) {
        if (!one.problem.isEmpty())
            continue;
        if (one.index >= before.size())
            ++added;
        else if (before[one.index] != one.node)
            ++changed;
    }
    m_accept->setText(added > 0 && changed > 0 ? tr("A&dd %1, change %2").arg(added).arg(changed)
                      : changed > 0            ? tr("&Change %n nodes", nullptr, changed)
                                               : tr("A&dd %n nodes", nullptr, added));
    m_accept->setEnabled(added + changed > 0);
    m_note->setVisible(added > 0);
    const bool hasNames = m_paste.hasColumn(NodeColumn::Id);
    m_choiceLabel->setText(hasNames ? tr("If a name exists:") : tr("If a node exists:"));
    m_choice->setVisible(!before.isEmpty());
}

void PastePopover::accept()
{
    if (!m_accept->isEnabled())
        return;
    const QList<PastedNode> nodes = m_nodes;
    closeAndReturnFocus();
    emit accepted(nodes);
}

} // namespace das
