#pragma once

#include "plan/clusterplan.h"

#include <QString>
#include <QStringList>

namespace das {

/// `text` with its number `steps` higher: "das1" becomes "das2", "das09.example.org"
/// "das10.example.org". Text without a number gets one at the end of its
/// first label, the second being 2.
QString countedUp(const QString &text, int steps);
/// The address `steps` after an IPv4 address, without .0 and .255; any other text as countedUp().
QString addressAfter(const QString &address, int steps);
/// A folder counts only where it ends in a number that is no version: /opt/das1.
QString folderCountedUp(const QString &folder, int steps);
/// The first of `name`, its successors, that is not in `taken`.
QString freeName(const QString &name, const QStringList &taken);
/// The same among the ids of the nodes.
QString freeId(const ClusterPlan &plan, const QString &id);

/// `text`, which belongs to the node `fromId`, for the node `toId`: "dasnode1" becomes "dasnode2".
/// A null string if `text` does not hold the id.
QString renamedFor(const QString &text, const QString &fromId, const QString &toId);

/// The last node with these roles, else the last one.
NodePlan neighbourOf(const ClusterPlan &plan, Roles roles);
/// What a new node is like beside `neighbour` (nullptr: there is none): its id counts up, names and
/// folders follow the neighbour's pattern. Its address only the user knows: the next one may be
/// somebody else's machine.
NodePlan suggestedNode(const ClusterPlan &plan, const NodePlan *neighbour);
/// Gives `node`, whose id and address are set, host names, database and home in the pattern of
/// `neighbour`, where they are still empty.
void deriveNames(const ClusterPlan &plan, const NodePlan &neighbour, NodePlan &node);

} // namespace das
