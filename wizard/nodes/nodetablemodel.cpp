#include "nodes/nodetablemodel.h"

#include "nodes/nodeedits.h"
#include "profile/ports.h"
#include "session/derivedvalues.h"
#include "widgets/fieldhelp.h"

#include <QApplication>

#include <algorithm>

namespace das {

namespace {

/// Returns whether `fullList` contains all nodes of `subsequence` in the same order.
bool isSubsequence(const QList<NodePlan> &subsequence, const QList<NodePlan> &fullList)
{
    qsizetype foundNodeCount = 0;
    for (const NodePlan &node : fullList)
        if (foundNodeCount < subsequence.size() && subsequence[foundNodeCount] == node)
            ++foundNodeCount;
    return foundNodeCount == subsequence.size();
}

/// Returns the end (exclusive) of the block of nodes that starts at `row` in `allNodes` and is
/// missing from `nodeSubset`. Returns `row` if both lists have the same node there. The model uses
/// this function to find the rows that were inserted or removed.
int findMissingBlockEnd(const QList<NodePlan> &allNodes, const QList<NodePlan> &nodeSubset, int row)
{
    const qsizetype blockEnd =
        row < nodeSubset.size() ? allNodes.indexOf(nodeSubset[row], row) : -1;
    return static_cast<int>(blockEnd < 0 ? allNodes.size() : blockEnd);
}

/// Returns the table columns that show the plan setting at a path such as "nodes/1/port".
QList<NodeColumn> columnsForPlanKey(const QString &planKey)
{
    const QString key = planKey.section(u'/', 2, 2);
    QList<NodeColumn> columns;
    for (int i = 0; i < kNodeColumnCount; ++i)
        if (!key.isEmpty() && planFileKey(static_cast<NodeColumn>(i)) == key)
            columns.append(static_cast<NodeColumn>(i));
    return columns;
}

int alignmentOf(NodeColumn column)
{
    const Qt::Alignment horizontalAlignment = isNumberColumn(column) ? Qt::AlignRight
                                              : roleOf(column)       ? Qt::AlignHCenter
                                                                     : Qt::AlignLeft;
    return static_cast<int>(horizontalAlignment | Qt::AlignVCenter);
}

} // namespace

NodeTableModel::NodeTableModel(PlanSession &session, QObject *parent)
    : QAbstractTableModel(parent),
      m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &NodeTableModel::syncWithSession);
    connect(&session, &PlanSession::issuesChanged, this, &NodeTableModel::syncWithSession);
    syncWithSession();
}

int NodeTableModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_nodes.size());
}

int NodeTableModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : kNodeColumnCount;
}

QVariant NodeTableModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const NodeColumn column = columnAt(index.column());
    const Issue *issue = issueAt(index);
    switch (role) {
    case Qt::DisplayRole:
    case Qt::EditRole:
        return displayTextAt(index);
    case Qt::CheckStateRole:
        if (const std::optional<Role> nodeRole = roleOf(column))
            return m_nodes[index.row()].roles.testFlag(*nodeRole) ? Qt::Checked : Qt::Unchecked;
        return {};
    case Qt::TextAlignmentRole:
        return alignmentOf(column);
    case Qt::ToolTipRole:
        if (issue != nullptr)
            return issue->detail.isEmpty() ? issue->message
                                           : issue->message + u'\n' + issue->detail;
        return isNameOrPathColumn(column) && column != NodeColumn::Id ? displayTextAt(index)
                                                                      : QVariant();
    case Qt::AccessibleTextRole:
        return accessibleText(index);
    case Qt::AccessibleDescriptionRole:
        return issue != nullptr ? issue->message : QVariant();
    case Qt::FontRole:
        if (holdsDerivedValue(index)) {
            QFont font = QApplication::font();
            font.setItalic(true);
            return font;
        }
        return {};
    case SeverityRole:
        return issue != nullptr ? static_cast<int>(issue->severity) : QVariant();
    default:
        return {};
    }
}

bool NodeTableModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return false;
    const int row = index.row();
    const NodeColumn column = columnAt(index.column());
    const QString undoText = tr("change of %1").arg(m_nodes[row].id);
    if (role == Qt::CheckStateRole) {
        const std::optional<Role> nodeRole = roleOf(column);
        if (!nodeRole)
            return false;
        const bool hasRole = value.toInt() == Qt::Checked;
        m_session.update(undoText,
                         [=](ClusterPlan &plan) { setRole(plan, {row}, *nodeRole, hasRole); });
        return true;
    }
    NodePlan scratchNode = m_nodes[row];
    if (role != Qt::EditRole || setCellText(scratchNode, column, value.toString()))
        return false;
    m_session.update(undoText,
                     [&](ClusterPlan &plan) { setCells(plan, {row}, column, value.toString()); });
    return true;
}

QVariant NodeTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Vertical) {
        if (role == Qt::TextAlignmentRole)
            return static_cast<int>(Qt::AlignCenter);
        return role == Qt::DisplayRole ? QVariant(section + 1) : QVariant();
    }
    if (section < 0 || section >= kNodeColumnCount)
        return {};
    const NodeColumn column = columnAt(section);
    if (role == Qt::DisplayRole)
        return columnTitle(column);
    if (role == Qt::TextAlignmentRole)
        return alignmentOf(column);
    return headerDataForHelp(columnHelp(column), role);
}

Qt::ItemFlags NodeTableModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::NoItemFlags;
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemNeverHasChildren;
    const NodeColumn column = columnAt(index.column());
    if (roleOf(column))
        return flags | Qt::ItemIsUserCheckable;
    return column == NodeColumn::HttpsPort ? flags : flags | Qt::ItemIsEditable;
}

QModelIndex NodeTableModel::cell(int row, NodeColumn column) const
{
    return index(row, static_cast<int>(column));
}

QModelIndex NodeTableModel::cellForKey(const QString &planKey) const
{
    if (planKey.section(u'/', 0, 0) != "nodes"_L1)
        return {};
    bool isValidNumber = false;
    const int row = planKey.section(u'/', 1, 1).toInt(&isValidNumber);
    if (!isValidNumber || row < 0 || row >= m_nodes.size())
        return {};
    return cell(row, columnsForPlanKey(planKey).value(0, NodeColumn::Id));
}

std::optional<Severity> NodeTableModel::worstSeverityIn(NodeColumnSet columnSet) const
{
    const QList<NodeColumn> columns = columnsInSet(columnSet);
    std::optional<Severity> worstSeverity;
    for (auto cellIssue = m_issueByCellNumber.cbegin(); cellIssue != m_issueByCellNumber.cend();
         ++cellIssue)
        if (columns.contains(columnAt(cellIssue.key() % kNodeColumnCount)) &&
            (!worstSeverity || *worstSeverity < cellIssue->severity))
            worstSeverity = cellIssue->severity;
    return worstSeverity;
}

void NodeTableModel::syncWithSession()
{
    m_httpsPortByRow.clear();
    const QList<NodePlan> nodes = m_session.plan().nodes;
    if (nodes != m_nodes)
        updateRowsToMatch(nodes);
    reloadCellIssues();
}

void NodeTableModel::updateRowsToMatch(const QList<NodePlan> &nodes)
{
    if (nodes.size() > m_nodes.size() && isSubsequence(m_nodes, nodes)) {
        insertRowsToMatch(nodes);
    } else if (nodes.size() < m_nodes.size() && isSubsequence(nodes, m_nodes)) {
        removeRowsToMatch(nodes);
    } else if (nodes.size() != m_nodes.size()) {
        beginResetModel();
        m_nodes = nodes;
        endResetModel();
    } else if (std::is_permutation(nodes.begin(), nodes.end(), m_nodes.cbegin())) {
        reorderRowsToMatch(nodes);
    } else {
        updateChangedRows(nodes);
    }
}

void NodeTableModel::insertRowsToMatch(const QList<NodePlan> &nodes)
{
    for (int row = 0; row < nodes.size(); ++row) {
        if (const int blockEnd = findMissingBlockEnd(nodes, m_nodes, row); blockEnd > row) {
            beginInsertRows({}, row, blockEnd - 1);
            m_nodes = nodes.first(blockEnd) + m_nodes.sliced(row);
            endInsertRows();
        }
    }
}

void NodeTableModel::removeRowsToMatch(const QList<NodePlan> &nodes)
{
    for (int row = 0; row < m_nodes.size(); ++row) {
        if (const int blockEnd = findMissingBlockEnd(m_nodes, nodes, row); blockEnd > row) {
            beginRemoveRows({}, row, blockEnd - 1);
            m_nodes.remove(row, blockEnd - row);
            endRemoveRows();
        }
    }
}

void NodeTableModel::reorderRowsToMatch(const QList<NodePlan> &nodes)
{
    emit layoutAboutToBeChanged();
    QList<int> newRowByOldRow;
    QList<bool> takenRowFlags(nodes.size(), false);
    for (const NodePlan &node : std::as_const(m_nodes)) {
        int row = 0;
        while (takenRowFlags[row] || nodes[row] != node)
            ++row;
        takenRowFlags[row] = true;
        newRowByOldRow.append(row);
    }
    const QModelIndexList oldIndexes = persistentIndexList();
    QModelIndexList newIndexes;
    for (const QModelIndex &oldIndex : oldIndexes)
        newIndexes.append(index(newRowByOldRow[oldIndex.row()], oldIndex.column()));
    m_nodes = nodes;
    changePersistentIndexList(oldIndexes, newIndexes);
    emit layoutChanged();
}

void NodeTableModel::updateChangedRows(const QList<NodePlan> &nodes)
{
    const QList<NodePlan> oldNodes = m_nodes;
    m_nodes = nodes;
    for (int row = 0; row < nodes.size(); ++row)
        if (oldNodes[row] != nodes[row])
            emit dataChanged(index(row, 0), index(row, kNodeColumnCount - 1));
}

void NodeTableModel::reloadCellIssues()
{
    const bool hadIssues = !m_issueByCellNumber.isEmpty();
    m_issueByCellNumber.clear();
    // Issues are sorted with errors first, so the first issue of a cell is its most severe one.
    for (const Issue &issue : m_session.issuesForSettings({u"nodes"_s})) {
        const QModelIndex first = cellForKey(issue.where);
        if (!first.isValid())
            continue;
        QList<NodeColumn> columns = columnsForPlanKey(issue.where);
        // If two nodes use the same port, also highlight the address cell, because changing the
        // address is another way to resolve the conflict.
        if (issue.id == "cluster.port.shared"_L1 || issue.id == "node.ports.collide"_L1)
            columns.append(NodeColumn::Address);
        for (const NodeColumn column : std::as_const(columns)) {
            const int key = first.row() * kNodeColumnCount + static_cast<int>(column);
            if (!m_issueByCellNumber.contains(key))
                m_issueByCellNumber.insert(key, issue);
        }
    }
    if (!m_nodes.isEmpty() && (hadIssues || !m_issueByCellNumber.isEmpty()))
        emit dataChanged(index(0, 0), index(rowCount() - 1, kNodeColumnCount - 1),
                         {Qt::ToolTipRole, Qt::AccessibleDescriptionRole, SeverityRole});
}

const Issue *NodeTableModel::issueAt(const QModelIndex &index) const
{
    const auto cellIssue =
        m_issueByCellNumber.constFind(index.row() * kNodeColumnCount + index.column());
    return cellIssue == m_issueByCellNumber.constEnd() ? nullptr : &*cellIssue;
}

QVariant NodeTableModel::displayTextAt(const QModelIndex &index) const
{
    const NodeColumn column = columnAt(index.column());
    if (roleOf(column))
        return {};
    return column == NodeColumn::HttpsPort ? httpsPortText(index.row())
                                           : cellText(m_nodes[index.row()], column);
}

/// Returns true if the cell's value was generated from the node's name and address, and is
/// regenerated when they change. Returns false once the user has typed a different value.
bool NodeTableModel::holdsDerivedValue(const QModelIndex &index) const
{
    const NodeColumn column = columnAt(index.column());
    const bool isColumnAutoDerived =
        column == NodeColumn::Home ? m_session.isNew() : m_session.isAutoDeriveEnabled();
    if (!isColumnAutoDerived || !isNameOrPathColumn(column) || column == NodeColumn::Id)
        return false;
    NodePlan scratchNode = m_nodes[index.row()];
    const QString text = cellText(scratchNode, column);
    setCellText(scratchNode, column, {});
    fillDerivedValues(m_session.plan(), scratchNode);
    return !text.isEmpty() && cellText(scratchNode, column) == text;
}

QVariant NodeTableModel::accessibleText(const QModelIndex &index) const
{
    const NodeColumn column = columnAt(index.column());
    if (!roleOf(column))
        return displayTextAt(index);
    return tr("%1 of %2").arg(columnTitle(column), m_nodes[index.row()].id);
}

QString NodeTableModel::httpsPortText(int row) const
{
    const ProductProfile *profile = m_session.profile();
    if (profile == nullptr)
        return {};
    const auto cachedPort = m_httpsPortByRow.constFind(row);
    if (cachedPort != m_httpsPortByRow.constEnd())
        return *cachedPort;
    const QList<EffectivePort> ports = effectivePorts(*profile, m_session.plan(), m_nodes[row]);
    const auto httpsPortEntry = std::ranges::find(ports, u"https"_s, &EffectivePort::id);
    const QString text =
        httpsPortEntry == ports.end() ? QString() : QString::number(httpsPortEntry->number);
    m_httpsPortByRow.insert(row, text);
    return text;
}

} // namespace das
