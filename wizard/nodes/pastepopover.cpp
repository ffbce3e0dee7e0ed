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

/// The maximum height of the preview table in rows, including the top row of combo boxes.
constexpr int kMaxVisibleRows = 9;

void applyMutedTextStyle(QStandardItem &item)
{
    item.setForeground(secondaryTextColour(QApplication::palette()));
}

/// Styles the item as a value that was generated rather than pasted: italic secondary text.
void applyAutoFilledCellStyle(QStandardItem &item)
{
    applyMutedTextStyle(item);
    QFont font = QApplication::font();
    font.setItalic(true);
    item.setFont(font);
}

QStandardItem *newReadOnlyItem(const QString &text)
{
    auto *item = new QStandardItem(text);
    item->setEditable(false);
    return item;
}

/// Returns whether the two nodes have different values for the property that `mapping` fills.
bool pasteChangesNodeProperty(const PastedColumnMapping &mapping, const NodePlan &pastedNode,
                              const NodePlan &existingNode)
{
    if (mapping.containsRoleNames)
        return pastedNode.roles != existingNode.roles;
    return mapping.column &&
           cellText(pastedNode, *mapping.column) != cellText(existingNode, *mapping.column);
}

/// Creates the cell that shows whether a pasted row is new, changed, unchanged or skipped.
QStandardItem *newRowStatusItem(const PastedNode &pastedNode, const QList<NodePlan> &existingNodes)
{
    StateText state{u"hint"_s, PastePopover::tr("Changed")};
    if (!pastedNode.skipReason.isEmpty())
        state = {u"warning"_s, PastePopover::tr("Skip")};
    else if (pastedNode.index >= existingNodes.size())
        state = {u"add"_s, PastePopover::tr("New")};
    else if (existingNodes[pastedNode.index] == pastedNode.node)
        state = {{}, PastePopover::tr("Unchanged")};
    QStandardItem *item = newReadOnlyItem(state.words);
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

PastePopover::PastePopover(PlanSession &session, QWidget *coveredWidget)
    : Popover(coveredWidget),
      m_session(session),
      m_previewModel(new QStandardItemModel(this)),
      m_table(new PlanTable(u"pastePreviewTable"_s))
{
    setObjectName(u"pastePopover"_s);
    QVBoxLayout *column = createTitledLayout(tr("Paste rows"));
    m_titleLabel = qobject_cast<QLabel *>(column->itemAt(0)->widget());
    m_explanationLabel = new SecondaryLabel;
    column->addWidget(m_explanationLabel);
    m_table->setAccessibleName(tr("Preview"));
    m_table->setModel(m_previewModel);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    connect(m_previewModel, &QStandardItemModel::itemChanged, this,
            [this](const QStandardItem *item) {
                // Queue the call, because setColumnMapping() rebuilds the model and must not run
                // while the cell's editor is still open.
                QMetaObject::invokeMethod(
                    this,
                    [this, column = item->column(), comboBoxIndex = item->text().toInt()] {
                        setColumnMapping(column, comboBoxIndex);
                    },
                    Qt::QueuedConnection);
            });
    column->addWidget(m_table);
    column->addLayout(buildUpdateOrAddRadioButtons());
    column->addLayout(buildFooter());
}

void PastePopover::openWithCells(const QList<QStringList> &cells, QWidget *anchor, int width)
{
    m_pastedTable = detectPastedColumns(m_session.plan(), cells);
    m_updateOrAddButtonGroup->button(m_pastedTable.updatesExistingNodes ? 1 : 0)->setChecked(true);
    m_titleLabel->setText(
        tr("Paste %n rows", nullptr, static_cast<int>(m_pastedTable.rows.size())));
    m_explanationLabel->setText(
        m_pastedTable.hasTitleRow
            ? tr("The first row you copied names the columns. Nothing changes until you paste.")
            : tr("In the first row, choose what each column contains. Nothing changes until you "
                 "paste."));
    refresh();
    openAt(anchor, width);
    m_table->fitColumnsToWidth();
    m_table->setCurrentIndex(m_previewModel->index(0, 1));
}

QLayout *PastePopover::buildUpdateOrAddRadioButtons()
{
    auto *row = newLayout<QHBoxLayout>();
    m_updateOrAddWidget = new QWidget;
    auto *updateOrAddLayout = newLayout<QHBoxLayout>(m_updateOrAddWidget);
    m_updateOrAddLabel = new QLabel;
    updateOrAddLayout->addWidget(m_updateOrAddLabel);
    m_updateOrAddButtonGroup = new QButtonGroup(this);
    const auto addRadioButton = [&](const QString &text, const QString &name, int id) {
        auto *button = new QRadioButton(text);
        button->setObjectName(name);
        m_updateOrAddButtonGroup->addButton(button, id);
        updateOrAddLayout->addWidget(button);
    };
    addRadioButton(tr("Chan&ge the node"), u"pasteChangesRadio"_s, 1);
    addRadioButton(tr("Add it under a new na&me"), u"pasteAddsRadio"_s, 0);
    connect(m_updateOrAddButtonGroup, &QButtonGroup::idClicked, this, [this](int id) {
        m_pastedTable.updatesExistingNodes = id == 1;
        refresh();
    });
    row->addWidget(m_updateOrAddWidget);
    row->addStretch();
    return row;
}

QLayout *PastePopover::buildFooter()
{
    auto *footer = newLayout<QHBoxLayout>();
    m_italicsLegendLabel = new SecondaryLabel(
        tr("Values in italics were generated from the name and the other nodes."));
    // Give the label a very large stretch factor, so that it takes all spare width in the footer.
    footer->addWidget(m_italicsLegendLabel, 1000);
    footer->addStretch(1);
    QPushButton *cancelButton = newButton(tr("Cancel"), u"pasteCancelButton"_s);
    connect(cancelButton, &QPushButton::clicked, this, &PastePopover::closeAndReturnFocus);
    footer->addWidget(cancelButton);
    m_acceptButton = newButton({}, u"pasteAcceptButton"_s);
    connect(m_acceptButton, &QPushButton::clicked, this, &PastePopover::accept);
    footer->addWidget(m_acceptButton);
    return footer;
}

void PastePopover::setColumnMapping(int column, int comboBoxIndex)
{
    const PastedColumnMapping newMapping = allColumnMappings().value(comboBoxIndex);
    QList<PastedColumnMapping> &columnMappings = m_pastedTable.columnMappings;
    if (column < 1 || column > columnMappings.size())
        return;
    // A node property can come from only one pasted column. If another column was assigned to this
    // property, set that column to "Skip".
    if (newMapping != PastedColumnMapping())
        std::ranges::replace(columnMappings, newMapping, PastedColumnMapping());
    columnMappings[column - 1] = newMapping;
    refresh();
    m_table->setCurrentIndex(m_previewModel->index(0, column));
}

void PastePopover::refresh()
{
    m_pastedNodes = convertRowsToNodes(m_session.plan(), m_session.profile(), m_pastedTable);
    QList<NodeColumn> autoFilledColumns;
    for (const NodeColumn column : {NodeColumn::Id, NodeColumn::Port, NodeColumn::Home}) {
        if (!m_pastedTable.hasColumn(column))
            autoFilledColumns.append(column);
    }
    m_previewModel->clear();
    QStringList columnTitles{tr("Action")};
    columnTitles += m_pastedTable.columnTitles;
    for (const NodeColumn column : std::as_const(autoFilledColumns))
        columnTitles.append(columnTitle(column));
    m_previewModel->setHorizontalHeaderLabels(columnTitles);
    appendColumnMappingRow(autoFilledColumns);
    for (int row = 0; row < m_pastedNodes.size(); ++row)
        appendNodeRow(row, autoFilledColumns);
    m_table->setVisibleRowRange(2, kMaxVisibleRows);
    m_table->fitColumnsToWidth();
    updateFooter();
}

void PastePopover::appendColumnMappingRow(const QList<NodeColumn> &autoFilledColumns)
{
    QStringList mappingTitles;
    for (const PastedColumnMapping &mapping : allColumnMappings())
        mappingTitles.append(columnMappingTitle(mapping));
    QList<QStandardItem *> cells{newReadOnlyItem(tr("Column"))};
    applyMutedTextStyle(*cells.first());
    for (const PastedColumnMapping &mapping : std::as_const(m_pastedTable.columnMappings)) {
        auto *item = new QStandardItem(columnMappingTitle(mapping));
        item->setData(mappingTitles, CellDelegate::ChoicesRole);
        item->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
        cells.append(item);
    }
    const bool addsNodes = std::ranges::any_of(m_pastedNodes, [this](const PastedNode &pastedNode) {
        return pastedNode.index >= m_session.plan().nodes.size();
    });
    for (qsizetype i = 0; i < autoFilledColumns.size(); ++i) {
        cells.append(newReadOnlyItem(addsNodes ? tr("Generated") : tr("Unchanged")));
        applyAutoFilledCellStyle(*cells.last());
    }
    m_previewModel->appendRow(cells);
}

void PastePopover::appendNodeRow(int row, const QList<NodeColumn> &autoFilledColumns)
{
    const PastedNode &pastedNode = m_pastedNodes[row];
    const QList<NodePlan> &existingNodes = m_session.plan().nodes;
    const bool isNewNode = pastedNode.index >= existingNodes.size();
    const bool isRowSkipped = !pastedNode.skipReason.isEmpty();
    QList<QStandardItem *> cells{newRowStatusItem(pastedNode, existingNodes)};
    for (qsizetype i = 0; i < m_pastedTable.columnMappings.size(); ++i) {
        const PastedColumnMapping &mapping = m_pastedTable.columnMappings[i];
        QStandardItem *item = newReadOnlyItem(m_pastedTable.rows[row].value(i));
        if (!isRowSkipped && !isNewNode &&
            pasteChangesNodeProperty(mapping, pastedNode.node, existingNodes[pastedNode.index]))
            item->setFont(scaledFont(QApplication::font(), 1, QFont::DemiBold));
        if (mapping == PastedColumnMapping() || isRowSkipped)
            applyMutedTextStyle(*item);
        cells.append(item);
    }
    for (const NodeColumn column : autoFilledColumns) {
        cells.append(newReadOnlyItem(isRowSkipped ? QString() : cellText(pastedNode.node, column)));
        const bool isAutoFilled =
            isNewNode || cells.last()->text() != cellText(existingNodes[pastedNode.index], column);
        if (isAutoFilled)
            applyAutoFilledCellStyle(*cells.last());
        else
            applyMutedTextStyle(*cells.last());
    }
    m_previewModel->appendRow(cells);
}

void PastePopover::updateFooter()
{
    const QList<NodePlan> &existingNodes = m_session.plan().nodes;
    int addedNodeCount = 0;
    int changedNodeCount = 0;
    for (const PastedNode &pastedNode : std::as_const(m_pastedNodes)) {
        if (!pastedNode.skipReason.isEmpty())
            continue;
        if (pastedNode.index >= existingNodes.size())
            ++addedNodeCount;
        else if (existingNodes[pastedNode.index] != pastedNode.node)
            ++changedNodeCount;
    }
    m_acceptButton->setText(addedNodeCount > 0 && changedNodeCount > 0
                                ? tr("A&dd %1, change %2").arg(addedNodeCount).arg(changedNodeCount)
                            : changedNodeCount > 0
                                ? tr("&Change %n nodes", nullptr, changedNodeCount)
                                : tr("A&dd %n nodes", nullptr, addedNodeCount));
    m_acceptButton->setEnabled(addedNodeCount + changedNodeCount > 0);
    m_italicsLegendLabel->setVisible(addedNodeCount > 0);
    const bool hasNodeNameColumn = m_pastedTable.hasColumn(NodeColumn::Id);
    m_updateOrAddLabel->setText(hasNodeNameColumn ? tr("If a name exists:")
                                                  : tr("If a node exists:"));
    m_updateOrAddWidget->setVisible(!existingNodes.isEmpty());
}

void PastePopover::accept()
{
    if (!m_acceptButton->isEnabled())
        return;
    const QList<PastedNode> nodes = m_pastedNodes;
    closeAndReturnFocus();
    emit accepted(nodes);
}

} // namespace das
