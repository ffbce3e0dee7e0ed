#include "setup/nodes/nodeinput.h"

#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "setup/input/noderows.h"
#include "setup/nodes/nodeedits.h"
#include "setup/nodes/nodetable.h"

#include <algorithm>
#include <numeric>

namespace das {

namespace {

/// Returns the ID for a node whose name may be a full host name.
QString idOfNamedNode(const NodeRow &row)
{
    return row.name.section(u'.', 0, 0);
}

/// Returns the plan's row for each of `nodes`. If the plan has all their names, these decide.
QList<int> rowsForNodes(const ClusterPlan &plan, const QList<NodeRow> &nodes, int firstRow)
{
    QList<int> rows;
    for (const NodeRow &node : nodes) {
        const auto known =
            std::ranges::find(plan.nodes, HostName(idOfNamedNode(node)), &NodePlan::id);
        if (known == plan.nodes.end() || rows.contains(known - plan.nodes.begin()))
            break;
        rows.append(int(known - plan.nodes.begin()));
    }
    if (rows.size() < nodes.size()) {
        rows.resize(nodes.size());
        std::ranges::iota(rows, firstRow);
    }
    return rows;
}

/// Gives the nodes in `rows` the names of `nodes`. References follow each node, even if it gets the
/// previous name of another one.
void renameNodes(ClusterPlan &plan, const QList<int> &rows, const QList<NodeRow> &nodes)
{
    const QList<NodePlan> before = plan.nodes;
    for (const int row : rows)
        setCell(plan, row, NodeColumn::Id, u"#%1"_s.arg(row));
    for (qsizetype i = 0; i < rows.size(); ++i) {
        const QString id = idOfNamedNode(nodes[i]);
        const QString &previousId = before[rows[i]].id;
        setCell(plan, rows[i], NodeColumn::Id, HostName(id) == previousId ? previousId : id);
        if (nodes[i].name.contains(u'.'))
            plan.nodes[rows[i]].hostName = nodes[i].name;
    }
}

/// The nodes are added in a step of their own, because the session derives the host name from a new
/// ID only while the number of nodes stays the same.
TakenInput enterNodes(PlanSession &session, const NodeRows &table, int firstRow)
{
    const QList<int> rows = rowsForNodes(session.plan(), table.nodes, firstRow);
    session.update({}, [&](ClusterPlan &plan) {
        QStringList addedAddresses;
        for (qsizetype i = 0; i < rows.size(); ++i) {
            if (rows[i] >= plan.nodes.size())
                addedAddresses.append(table.nodes[i].address);
            else if (table.hasAddresses)
                plan.nodes[rows[i]].ip = table.nodes[i].address;
        }
        writeValuesDownColumn(plan, session.profile(), int(plan.nodes.size()), NodeColumn::Address,
                              addedAddresses);
    });
    session.update({}, [&](ClusterPlan &plan) {
        for (qsizetype i = 0; i < rows.size(); ++i) {
            Roles &roles = plan.nodes[rows[i]].roles;
            roles = (roles & ~table.statedRoles) | table.nodes[i].roles;
        }
        if (table.hasNames)
            renameNodes(plan, rows, table.nodes);
    });
    return {.summary = Text::tr("%n rows taken", nullptr, int(rows.size())), .notes = table.notes};
}

/// Returns the column for the only column of a table. Addresses and roles are recognized, and
/// other values belong to the `current` column. Returns std::nullopt for roles.
std::optional<NodeColumn> columnForCells(const QStringList &cells, NodeColumn current)
{
    if (std::ranges::any_of(cells, resemblesAddress) && current != NodeColumn::HostName &&
        current != NodeColumn::ManagementHostName)
        return NodeColumn::Address;
    if (!isNameOrPathColumn(current) &&
        std::ranges::count_if(cells, isListOfRoles) * 2 > cells.size())
        return std::nullopt;
    return roleForColumn(current) || isReadOnlyColumn(current) ? NodeColumn::Id : current;
}

Result<> checkCellsFitColumn(const QStringList &cells, NodeColumn column)
{
    for (const QString &cell : cells) {
        if (NodePlan node; !setCellText(node, column, cell) || cell.size() > kMaxPlanTextLength)
            return fail(Text::tr("The value \"%1\" of %2 is not valid.")
                            .arg(cell.left(200), columnTitle(column)));
    }
    return {};
}

/// Returns the cells of a single column as the names or the roles of nodes.
NodeRows nodesOfColumn(const QStringList &cells, bool areNames)
{
    NodeRows table{.hasNames = areNames, .statedRoles = areNames ? Roles() : ~Roles()};
    for (const QString &cell : cells)
        table.nodes.append({.name = areNames ? cell : QString(),
                            .address = {},
                            .roles = areNames ? Roles() : rolesInCell(cell)});
    return table;
}

using EnterFunction = std::function<TakenInput()>;

/// Returns the function that enters `table`. Fails if the table does not describe nodes.
Result<EnterFunction> prepareEntry(PlanSession &session, const Table &table, int firstRow,
                                   NodeColumn current)
{
    const auto entryOfNodes = [&session, firstRow](const NodeRows &nodes) -> EnterFunction {
        return [&session, nodes, firstRow] { return enterNodes(session, nodes, firstRow); };
    };
    const QStringList cells = cellsOfOnlyColumn(table).value_or(QStringList());
    if (cells.isEmpty())
        return readNodeRows(table).transform(entryOfNodes);
    const std::optional<NodeColumn> column = columnForCells(cells, current);
    if (!column || column == NodeColumn::Id)
        return entryOfNodes(nodesOfColumn(cells, column.has_value()));
    return checkCellsFitColumn(cells, *column).transform([&]() -> EnterFunction {
        return [&session, cells, firstRow, column = *column] {
            session.update({}, [&](ClusterPlan &plan) {
                writeValuesDownColumn(plan, session.profile(), firstRow, column, cells);
            });
            return TakenInput{.summary = Text::tr("%n rows taken", nullptr, int(cells.size()))};
        };
    });
}

/// Returns true for one value, or for a list of addresses on one line, which a cell expands.
bool isTextForOneCell(const Table &table)
{
    return table.rows.size() <= 1 &&
           (table.columnCount() <= 1 || std::ranges::all_of(table.rows[0], resemblesAddress) ||
            !table.rows[0].filter(u"["_s).isEmpty());
}

} // namespace

bool takeNodeTable(PlanSession &session, InputBar &bar, const SentInput &input, NodeTable &table)
{
    const bool isInTable = table.isAncestorOf(input.target);
    if (input.isForTextField() && !isInTable)
        return false;
    const Result<Table> cells =
        input.paths.isEmpty() ? readTable(input.text) : readTableFile(input.paths.first());
    const bool isForCurrentCell =
        isInTable && input.paths.isEmpty() && table.currentIndex().isValid();
    if (cells && isTextForOneCell(*cells)) {
        // Without a cell, this may be anything that was left in the clipboard, even a password.
        if (!isForCurrentCell)
            bar.showFailure({.message = Text::tr("Select the cell for this value.")});
        return !isForCurrentCell;
    }
    const int firstRow = isForCurrentCell ? table.currentIndex().row() : 0;
    const NodeColumn column = isForCurrentCell ? table.currentColumn() : NodeColumn::Id;
    table.setFocus(Qt::OtherFocusReason); // This closes the editor of the cell.
    const Result<EnterFunction> enter = cells.and_then(
        [&](const Table &read) { return prepareEntry(session, read, firstRow, column); });
    if (enter)
        bar.take(input, *enter);
    else
        bar.showFailure(enter.error());
    return true;
}

} // namespace das
