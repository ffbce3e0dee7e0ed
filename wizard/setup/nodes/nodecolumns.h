#pragma once

/// \file
/// Describes the columns of the node table and converts between cell text and node values. The
/// table model and the editing commands use these functions.
#include "base/plan/clusterplan.h"

#include <QList>
#include <QString>

#include <optional>

namespace das {

/// The columns of the node table. The value of an enumerator is its column index in the model.
enum class NodeColumn : quint8 {
    Id,
    Address,
    Receiver,
    Analyzer,
    Indexer,
    Dashboard,
    Port,
    PortOffset,
    HttpsPort,
    HostName,
    ManagementHostName,
    Database,
    Home,
    HeapSize,
    /// The "Settings from" column, which holds the ID of another node. A new node gets its
    /// configuration, keystores and jars from that node. The key in the plan file is "like".
    TemplateNodeId,
    HostCheck
};
inline constexpr int kNodeColumnCount = 16;

/// The node table shows one of two sets of columns at a time, to avoid horizontal scrolling.
enum class NodeColumnSet : quint8 { RolesAndFolders, PortsAndNames };

/// Returns the columns of `columnSet` in display order.
QList<NodeColumn> columnsInSet(NodeColumnSet columnSet);

/// Returns the translated column header, such as "Cluster port".
QString columnTitle(NodeColumn column);
/// Returns the translated help text of the column.
QString columnHelp(NodeColumn column);
/// Returns the key under which the plan file stores the column's value, such as "port" or "roles".
/// Returns an empty string for a read-only column.
QString planFileKey(NodeColumn column);
/// Returns a typical long value that is used to size the column, or an empty string if the title
/// determines the width.
QString sampleTextForColumnWidth(NodeColumn column);
/// Returns the role that the column's check box represents, or std::nullopt for other columns.
std::optional<Role> roleForColumn(NodeColumn column);
/// Returns true for the HTTPS port and the host check, which the plan does not store.
bool isReadOnlyColumn(NodeColumn column);
bool isNumberColumn(NodeColumn column);
/// Returns true if the column holds a node ID, a host name, a database name or a folder.
bool isNameOrPathColumn(NodeColumn column);

/// Returns the text of the cell for `node` in `column`. A role column yields "yes" or an empty
/// string. A read-only column yields an empty string.
QString cellText(const NodePlan &node, NodeColumn column);
/// Stores `text`, which has the form that cellText() returns, in `node`. Returns false and leaves
/// `node` unchanged if the text is invalid or the column is read-only.
bool setCellText(NodePlan &node, NodeColumn column, const QString &text);

} // namespace das
