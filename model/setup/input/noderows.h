#pragma once

#include "base/plan/clusterplan.h"
#include "setup/input/table.h"

namespace das {

struct NodeRow {
    QString name;
    QString address;
    Roles roles;

    bool operator==(const NodeRow &) const = default;
};

/// The nodes of a table. A value for which the table has no column is empty in every row.
struct NodeRows {
    QList<NodeRow> nodes = {};
    bool hasNames = false;
    bool hasAddresses = false;
    Roles statedRoles = {}; ///< The roles that the table gives or denies to each node.
    QStringList notes = {}; ///< Sentences that say what was not taken.
};

/// Reads the names, addresses and roles in `table`. The roles are words in any column, or marks
/// below a heading such as "Receiver". Fails if the table has no nodes, or is ambiguous.
Result<NodeRows> readNodeRows(const Table &table);

/// Returns the roles whose names occur in `cell`. A cell such as "all roles" has each of them.
Roles rolesInCell(const QString &cell);

/// Returns true if `cell` names roles, as "Receiver, indexer" does, and is no name such as
/// "receiver1".
bool isListOfRoles(const QString &cell);

} // namespace das
