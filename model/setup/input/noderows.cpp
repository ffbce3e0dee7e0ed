#include "setup/input/noderows.h"

#include "base/support/text.h"
#include "setup/drawing/comparedsettings.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr Roles kEveryRole = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

bool isMark(const QString &cell)
{
    static const QRegularExpression mark(uR"((?i)\A(?:x|y|yes|true|1|✓|✔)\z)"_s);
    return cell.contains(mark);
}

/// A column that says which roles the nodes have.
struct RoleColumn {
    qsizetype index = 0;
    Roles markedRoles; ///< The roles in its heading, if its cells are only marks.
};

QList<RoleColumn> findRoleColumns(const TableColumns &table)
{
    QList<RoleColumn> columns;
    for (qsizetype i = 0; i < table.rows.value(0).size(); ++i) {
        if (i == table.name || i == table.address)
            continue;
        static const QRegularExpression roleHeading(uR"((?i)\b(?:roles?|rollen?|rol)\b)"_s);
        const auto hasRoles = [i](const QStringList &row) { return isListOfRoles(row[i]); };
        if (table.isMostly(i, isListOfRoles) || (table.heading.value(i).contains(roleHeading) &&
                                                 std::ranges::any_of(table.rows, hasRoles)))
            columns.append({.index = i, .markedRoles = {}});
        else if (isListOfRoles(table.heading.value(i)))
            columns.append({.index = i, .markedRoles = rolesInCell(table.heading[i])});
    }
    return columns;
}

Roles rolesOfRow(const QStringList &row, const QList<RoleColumn> &columns)
{
    Roles roles;
    for (const auto &[index, markedRoles] : columns) {
        if (!markedRoles)
            roles |= rolesInCell(row[index]);
        else if (isMark(row[index]))
            roles |= markedRoles;
    }
    return roles;
}

/// Returns a sentence that names the cells of `columns` which name no role, or an empty string.
QString describeUnknownRoles(const TableColumns &table, const QList<RoleColumn> &columns)
{
    QStringList cells;
    for (const auto &[index, markedRoles] : columns) {
        for (const QStringList &row : table.rows) {
            if (!markedRoles && !row[index].isEmpty() && !rolesInCell(row[index]))
                cells.append(row[index]);
        }
    }
    cells.removeDuplicates();
    return cells.isEmpty() ? QString()
                           : Text::tr("These are no roles: %1.").arg(joinFirstFewNames(cells));
}

/// Turns "Receiver 1" into "Receiver1" in the rows that have an address.
Table withNumbersJoinedToNames(Table table)
{
    static const QRegularExpression spaceBeforeNumber(uR"(\A[A-Za-z-]+\K (?=\d+\z))"_s);
    for (QStringList &row : table.rows) {
        if (std::ranges::any_of(row, resemblesAddress))
            row.replaceInStrings(spaceBeforeNumber, {});
    }
    return table;
}

/// Returns false for a title, a sum or a note. A node may lack its address.
bool isRowOfNode(const NodeRow &row, bool hasAddresses)
{
    static const QRegularExpression digit(uR"(\d)"_s);
    if (row.address.contains(u'.') && !row.address.contains(u' '))
        return !isAddressOfAnyComputer(row.address);
    return isHostName(row.name) ? !hasAddresses || row.roles || row.name.contains(digit) ||
                                      rolesInName(row.name) || isHostName(row.address)
                                : bool(row.roles);
}

} // namespace

Result<NodeRows> readNodeRows(const Table &table)
{
    Result<TableColumns> columns = findColumns(table, isListOfRoles);
    if (columns && columns->name < 0)
        columns = findColumns(withNumbersJoinedToNames(table), isListOfRoles);
    if (!columns)
        return std::unexpected(columns.error());
    const QList<RoleColumn> roleColumns = findRoleColumns(*columns);
    NodeRows result{.hasNames = columns->name >= 0, .hasAddresses = columns->address >= 0};
    QList<qsizetype> takenColumns{columns->name, columns->address};
    for (const auto &[index, markedRoles] : roleColumns) {
        result.statedRoles |= markedRoles ? markedRoles : kEveryRole;
        takenColumns.append(index);
    }
    for (const QStringList &cells : columns->rows) {
        const NodeRow row{.name = cells.value(columns->name),
                          .address = cells.value(columns->address),
                          .roles = rolesOfRow(cells, roleColumns)};
        if (isRowOfNode(row, result.hasAddresses))
            result.nodes.append(row);
    }
    if (result.nodes.isEmpty())
        return fail(
            Text::tr("The text has no column with the names, addresses or roles of nodes."));
    result.notes = {describeUnknownRoles(*columns, roleColumns),
                    describeOtherRows(columns->rows.size() - result.nodes.size()),
                    table.hasWords ? QString() : columns->describeOtherColumns(takenColumns)};
    result.notes.removeAll(QString());
    return result;
}

Roles rolesInCell(const QString &cell)
{
    static const QRegularExpression everyRole(uR"((?i)\Aall\b)"_s);
    return cell.contains(everyRole) ? kEveryRole : rolesInName(cell);
}

bool isListOfRoles(const QString &cell)
{
    static const QRegularExpression partOfHostName(uR"(\d|\w\.\w)"_s);
    return rolesInCell(cell) && !cell.contains(partOfHostName);
}

} // namespace das
