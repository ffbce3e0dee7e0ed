#pragma once

/// \file
/// Turns rows copied from a spreadsheet into nodes. NodeActions parses the clipboard, PastePopover
/// lets the user review the result, and applyPastedNodes() finally changes the plan.
#include "nodes/nodecolumns.h"
#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// Splits clipboard text into rows of trimmed cells. Cells are separated by tabs, or by commas if
/// the text has no tab, and may be quoted as in CSV. Empty rows are dropped.
QList<QStringList> parseClipboardCells(const QString &text);

/// Says how one pasted spreadsheet column is used. It is either copied into a column of the node
/// table, or read as role names such as "receiver, indexer". A default-constructed mapping ignores
/// the pasted column.
struct PastedColumnMapping {
    std::optional<NodeColumn> column = std::nullopt;
    bool containsRoleNames = false;

    bool operator==(const PastedColumnMapping &) const = default;
};
/// Parses a list of role names such as "receiver, indexer". Returns std::nullopt if any word is not
/// a role name.
std::optional<Roles> parseRoles(const QString &text);
/// Returns the choices offered for each pasted column: first "Skip", then the node properties.
const QList<PastedColumnMapping> &allColumnMappings();
QString columnMappingTitle(const PastedColumnMapping &mapping);

/// The spreadsheet rows that the user pasted, and the user's choices for turning them into nodes.
struct PastedTable {
    /// The header of each pasted column: the text of the title row, or a label such as "column 1".
    QStringList columnTitles;
    /// Whether the first pasted row was recognized as a title row.
    bool hasTitleRow = false;
    /// The pasted cells without the title row.
    QList<QStringList> rows;
    /// The node property, such as the address, into which each pasted column is copied.
    QList<PastedColumnMapping> columnMappings;
    /// Whether rows may update existing nodes. If false, every row adds a new node.
    bool updatesExistingNodes = true;

    bool hasColumn(NodeColumn column) const
    {
        return columnMappings.contains(PastedColumnMapping{column});
    }
};
/// Detects whether the pasted `cells` start with a title row, and decides which node property each
/// column contains. Without a title row, the properties are guessed from the cell contents.
PastedTable detectPastedColumns(const ClusterPlan &plan, QList<QStringList> cells);

/// The node that results from one pasted row.
struct PastedNode {
    /// The node's index in ClusterPlan::nodes. A new node has an index of nodes.size() or higher.
    qsizetype index = 0;
    NodePlan node;
    /// A message that explains why the row is skipped. Empty if the row is valid.
    QString skipReason = {};
};
/// Returns the node that each pasted row would produce, without changing the plan. Missing values
/// of a new node are generated.
///
/// If PastedTable::updatesExistingNodes is true, the rows overwrite existing nodes. A row with a
/// node name overwrites the node of that name. A row without a name overwrites the first node that
/// no earlier row has used. If the row lists roles, that node must have the same roles. If some
/// nodes lack an address, only those nodes are candidates. A row that matches no node adds a new
/// one.
QList<PastedNode> convertRowsToNodes(const ClusterPlan &plan, const ProductProfile *profile,
                                     const PastedTable &paste);
/// Updates or appends `nodes` in the plan, except for skipped rows. Returns the affected rows.
QList<int> applyPastedNodes(ClusterPlan &plan, const QList<PastedNode> &nodes);

} // namespace das
