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

/// The maximum number of visible rows in the preview, including the first row, in which the user
/// chooses what each column contains.
constexpr int kMaxVisibleRows = 9;

void applySecondaryStyle(QStandardItem &item)
{
    item.setForeground(secondaryText(QApplication::palette(), QPalette::Base));
}

/// Styles the item as a value that was generated rather than pasted: italic secondary text.
void applyGeneratedStyle(QStandardItem &item)
{
    applySecondaryStyle(item);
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

/// Returns whether the two nodes have different values for the node property `target`.
bool nodesDifferInProperty(const PasteTarget &target, const NodePlan &pastedNode,
                           const NodePlan &other)
{
    if (target.isRoleList)
        return pastedNode.roles != other.roles;
    return target.column && cellText(pastedNode, *target.column) != cellText(other, *target.column);
}

/// Creates the cell that shows whether a pasted row is new, changed, unchanged or skipped.
QStandardItem *newStateItem(const PastedNode &pastedNode, const QList<NodePlan> &existingNodes)
{
    StateText state{u"hint"_s, PastePopover::tr("Changed")};
    if (!pastedNode.skipReason.isEmpty())
        state = {u"warning"_s, PastePopover::tr("Skip")};
    else if (pastedNode.index >= existingNodes.size())
        state = {u"add"_s, PastePopover::tr("New")};
    else if (existingNodes[pastedNode.index] == pastedNode.node)
        state = {{}, PastePopover::tr("Unchanged")};
    QStandardItem *item = newItem(state.words);
    if (!state.icon.isEmpty())
        item->setIcon(icon(state.icon));
    item->setToolTip(pastedNode.skipReason);
    item->setData(pastedNode.skipReason.isEmpty()
                      ? state.words
                      : u"%1: %2"_s.arg(state.words, pastedNode.skipReason),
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
    QVBoxLayout *column = createTitledLayout(tr("Paste rows"));
    m_title = qobject_cast<QLabel *>(column->itemAt(0)->widget());
    m_explanation = new SecondaryLabel;
    column->addWidget(m_explanation);
    m_table->setAccessibleName(tr("Preview"));
    m_table->setModel(m_model);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    connect(m_model, &QStandardItemModel::itemChanged, this, [this](const QStandardItem *item) {
        // Queue the call, because setColumnTarget() rebuilds the model and must not run while the
        // cell's editor is still open.
        QMetaObject::invokeMethod(
            this,
            [this, column = item->column(), targetIndex = item->text().toInt()] {
                setColumnTarget(column, targetIndex);
            },
            Qt::QueuedConnection);
    });
    column->addWidget(m_table);
    column->addLayout(buildModeRow());
    column->addLayout(buildFooter());
}

void PastePopover::openFor(const QList<QStringList> &cells, QWidget *anchor, int width)
{
    m_paste = analysePaste(m_session.plan(), cells);
    m_modeButtons->button(m_paste.updatesExistingNodes ? 1 : 0)->setChecked(true);
    m_title->setText(tr("Paste %n rows", nullptr, static_cast<int>(m_paste.rows.size())));
    m_explanation->setText(
        m_paste.hasTitles
            ? tr("The first row you copied names the columns. Nothing changes until you paste.")
            : tr("In the first row, choose what each column contains. Nothing changes until you "
                 "paste."));
    refresh();
    openAt(anchor, width);
    m_table->fitColumnsToWidth();
    m_table->setCurrentIndex(m_model->index(0, 1));
}

QLayout *PastePopover::buildModeRow()
{
    auto *row = newLayout<QHBoxLayout>();
    m_modeRow = new QWidget;
    auto *modeLayout = newLayout<QHBoxLayout>(m_modeRow);
    m_modeLabel = new QLabel;
    modeLayout->addWidget(m_modeLabel);
    m_modeButtons = new QButtonGroup(this);
    const auto addRadioButton = [&](const QString &text, const QString &name, int id) {
        auto *button = new QRadioButton(text);
        button->setObjectName(name);
        m_modeButtons->addButton(button, id);
        modeLayout->addWidget(button);
    };
    addRadioButton(tr("Chan&ge the node"), u"pasteChangesRadio"_s, 1);
    addRadioButton(tr("Add it under a new na&me"), u"pasteAddsRadio"_s, 0);
    connect(m_modeButtons, &QButtonGroup::idClicked, this, [this](int id) {
        m_paste.updatesExistingNodes = id == 1;
        refresh();
    });
    row->addWidget(m_modeRow);
    row->addStretch();
    return row;
}

QLayout *PastePopover::buildFooter()
{
    auto *footer = newLayout<QHBoxLayout>();
    m_generatedNote = new SecondaryLabel(
        tr("Values in italics were generated from the name and the other nodes."));
    // The large stretch factor gives the spare width to the note rather than to the spacer.
    footer->addWidget(m_generatedNote, 1000);
    footer->addStretch(1);
    QPushButton *cancel = newButton(tr("Cancel"), u"pasteCancelButton"_s);
    connect(cancel, &QPushButton::clicked, this, &PastePopover::closeAndReturnFocus);
    footer->addWidget(cancel);
    m_acceptButton = newButton({}, u"pasteAcceptButton"_s);
    connect(m_acceptButton, &QPushButton::clicked, this, &PastePopover::accept);
    footer->addWidget(m_acceptButton);
    return footer;
}

void PastePopover::setColumnTarget(int column, int targetIndex)
{
    const PasteTarget newTarget = allPasteTargets().value(targetIndex);
    QList<PasteTarget> &targets = m_paste.targets;
    if (column < 1 || column > targets.size())
        return;
    // A node property can come from only one pasted column. If another column was assigned to this
    // property, set that column to "Skip".
    if (newTarget != PasteTarget())
        std::ranges::replace(targets, newTarget, PasteTarget());
    targets[column - 1] = newTarget;
    refresh();
    m_table->setCurrentIndex(m_model->index(0, column));
}

void PastePopover::refresh()
{
    m_nodes = previewPastedNodes(m_session.plan(), m_session.profile(), m_paste);
    QList<NodeColumn> generatedColumns;
    for (const NodeColumn column : {NodeColumn::Id, NodeColumn::Port, NodeColumn::Home}) {
        if (!m_paste.hasColumn(column))
            generatedColumns.append(column);
    }
    m_model->clear();
    QStringList titles{tr("Action")};
    titles += m_paste.titles;
    for (const NodeColumn column : std::as_const(generatedColumns))
        titles.append(columnTitle(column));
    m_model->setHorizontalHeaderLabels(titles);
    appendTargetRow(generatedColumns);
    for (int row = 0; row < m_nodes.size(); ++row)
        appendNodeRow(row, generatedColumns);
    m_table->setVisibleRowRange(2, kMaxVisibleRows);
    m_table->fitColumnsToWidth();
    updateFooter();
}

void PastePopover::appendTargetRow(const QList<NodeColumn> &generatedColumns)
{
    QStringList choices;
    for (const PasteTarget &target : allPasteTargets())
        choices.append(pasteTargetTitle(target));
    QList<QStandardItem *> cells{newItem(tr("Column"))};
    applySecondaryStyle(*cells.first());
    for (const PasteTarget &target : std::as_const(m_paste.targets)) {
        auto *item = new QStandardItem(pasteTargetTitle(target));
        item->setData(choices, CellDelegate::ChoicesRole);
        item->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
        cells.append(item);
    }
    const bool addsNodes = std::ranges::any_of(m_nodes, [this](const PastedNode &pastedNode) {
        return pastedNode.index >= m_session.plan().nodes.size();
    });
    for (qsizetype i = 0; i < generatedColumns.size(); ++i) {
        cells.append(newItem(addsNodes ? tr("Generated") : tr("Unchanged")));
        applyGeneratedStyle(*cells.last());
    }
    m_model->appendRow(cells);
}

void PastePopover::appendNodeRow(int row, const QList<NodeColumn> &generatedColumns)
{
    const PastedNode &pastedNode = m_nodes[row];
    const QList<NodePlan> &existingNodes = m_session.plan().nodes;
    const bool isNew = pastedNode.index >= existingNodes.size();
    const bool isSkipped = !pastedNode.skipReason.isEmpty();
    QList<QStandardItem *> cells{newStateItem(pastedNode, existingNodes)};
    for (qsizetype i = 0; i < m_paste.targets.size(); ++i) {
        const PasteTarget &target = m_paste.targets[i];
        QStandardItem *item = newItem(m_paste.rows[row].value(i));
        if (!isSkipped && !isNew &&
            nodesDifferInProperty(target, pastedNode.node, existingNodes[pastedNode.index]))
            item->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
        if (target == PasteTarget() || isSkipped)
            applySecondaryStyle(*item);
        cells.append(item);
    }
    for (const NodeColumn column : generatedColumns) {
        cells.append(newItem(isSkipped ? QString() : cellText(pastedNode.node, column)));
        const bool isDerived =
            isNew || cells.last()->text() != cellText(existingNodes[pastedNode.index], column);
        if (isDerived)
            applyGeneratedStyle(*cells.last());
        else
            applySecondaryStyle(*cells.last());
    }
    m_model->appendRow(cells);
}

void PastePopover::updateFooter()
{
    const QList<NodePlan> &existingNodes = m_session.plan().nodes;
    int addedCount = 0;
    int changedCount = 0;
    for (const PastedNode &pastedNode : std::as_const(m_nodes)) {
        if (!pastedNode.skipReason.isEmpty())
            continue;
        if (pastedNode.index >= existingNodes.size())
            ++addedCount;
        else if (existingNodes[pastedNode.index] != pastedNode.node)
            ++changedCount;
    }
    m_acceptButton->setText(addedCount > 0 && changedCount > 0
                                ? tr("A&dd %1, change %2").arg(addedCount).arg(changedCount)
                            : changedCount > 0 ? tr("&Change %n nodes", nullptr, changedCount)
                                               : tr("A&dd %n nodes", nullptr, addedCount));
    m_acceptButton->setEnabled(addedCount + changedCount > 0);
    m_generatedNote->setVisible(addedCount > 0);
    const bool hasNames = m_paste.hasColumn(NodeColumn::Id);
    m_modeLabel->setText(hasNames ? tr("If a name exists:") : tr("If a node exists:"));
    m_modeRow->setVisible(!existingNodes.isEmpty());
}

void PastePopover::accept()
{
    if (!m_acceptButton->isEnabled())
        return;
    const QList<PastedNode> nodes = m_nodes;
    closeAndReturnFocus();
    emit accepted(nodes);
}

} // namespace das
