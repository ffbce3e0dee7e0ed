#include "nodes/nodeedits.h"

#include "nodes/suggestions.h"
#include "profile/ports.h"

#include <algorithm>

namespace das {

namespace {

/// Other parts of the plan name nodes by their id.
void rename(ClusterPlan &plan, int row, const QString &id)
{
    NodePlan &node = plan.nodes[row];
    if (!node.id.isEmpty() && plan.deploymentSync.autoCommitNode == node.id)
        plan.deploymentSync.autoCommitNode = id;
    for (NodePlan &other : plan.nodes) {
        if (!node.id.isEmpty() && other.like == node.id)
            other.like = id;
    }
    node.id = id;
}

/// The ids of `rows`, beginning with `first`: none that another node has.
void renameAll(ClusterPlan &plan, const QList<int> &rows, const QString &first)
{
    QStringList taken;
    for (int row = 0; row < plan.nodes.size(); ++row)
        if (!rows.contains(row))
            taken.append(plan.nodes[row].id);
    QStringList ids{first}; // as it was typed, even if it is taken: validate() says so
    for (int steps = 1; ids.size() < rows.size(); ++steps)
        if (const QString id = countedUp(first, steps); !taken.contains(id, Qt::CaseInsensitive))
            ids.append(id);
    for (qsizetype i = 0; i < rows.size(); ++i)
        rename(plan, rows[i], ids[i]);
}

/// The name in `column` that follows `text`, which is the first row's.
QString nextName(const ClusterPlan &plan, int firstRow, int row, NodeColumn column,
                 const QString &text, int steps)
{
    const QString renamed = renamedFor(text, plan.nodes[firstRow].id, plan.nodes[row].id);
    if (!renamed.isNull())
        return renamed;
    return column == NodeColumn::Home ? folderCountedUp(text, steps) : countedUp(text, steps);
}

} // namespace

void setCells(ClusterPlan &plan, const QList<int> &rows, NodeColumn column, const QString &text)
{
    if (rows.isEmpty())
        return;
    if (column == NodeColumn::Id) {
        renameAll(plan, rows, text.trimmed());
        return;
    }
    for (int i = 0; i < rows.size(); ++i)
        setCellText(plan.nodes[rows[i]], column,
                    isName(column) && i > 0 ? nextName(plan, rows.first(), rows[i], column, text, i)
                                            : text);
}

void setRole(ClusterPlan &plan, const QList<int> &rows, Role role, bool on)
{
    for (const int row : rows)
        plan.nodes[row].roles.setFlag(role, on);
}

void fillDown(ClusterPlan &plan, const QList<int> &rows, NodeColumn column, bool copyOnly)
{
    if (rows.isEmpty())
        return;
    const QString first = cellText(plan.nodes[rows.first()], column);
    if (column == NodeColumn::Id && !copyOnly) {
        renameAll(plan, rows, first);
        return;
    }
    for (int i = 1; i < rows.size(); ++i) {
        QString text = first;
        if (!copyOnly && isName(column))
            text = nextName(plan, rows.first(), rows[i], column, first, i);
        else if (!copyOnly && column == NodeColumn::Address)
            text = addressAfter(first, i);
        else if (!copyOnly && isNumber(column))
            text = QString::number(first.toInt() + i);
        if (column == NodeColumn::Id)
            rename(plan, rows[i], text);
        else
            setCellText(plan.nodes[rows[i]], column, text);
    }
}

int addNode(ClusterPlan &plan, const ProductProfile *profile, int row)
{
    const bool hasRow = row >= 0 && row < plan.nodes.size();
    const int neighbour = hasRow ? row : static_cast<int>(plan.nodes.size()) - 1;
    NodePlan node = suggestedNode(plan, neighbour < 0 ? nullptr : &plan.nodes[neighbour]);
    FreePorts(plan, profile).place(node);
    plan.nodes.insert(neighbour + 1, node);
    return neighbour + 1;
}

QList<int> duplicateRows(ClusterPlan &plan, const ProductProfile *profile, const QList<int> &rows)
{
    const ClusterPlan before = plan;
    FreePorts ports(before, profile);
    QList<int> added;
    for (const int row : rows) {
        const NodePlan &original = before.nodes[row];
        NodePlan copy = original;
        copy.id = freeId(plan, countedUp(original.id, 1));
        copy.hostName.clear();
        copy.managementHostName.clear();
        copy.database.clear();
        copy.home.clear();
        copy.snapshot.clear();
        deriveNames(plan, original, copy);
        ports.place(copy);
        added.append(rows.last() + 1 + static_cast<int>(added.size()));
        plan.nodes.insert(added.last(), copy); // the next copy sees its names
    }
    return added;
}

void removeRows(ClusterPlan &plan, const QList<int> &rows)
{
    for (auto row = rows.crbegin(); row != rows.crend(); ++row)
        plan.nodes.removeAt(*row);
}

void shiftRows(ClusterPlan &plan, const QList<int> &rows, int step)
{
    // Rows that touch the edge stay, and so do the rows behind them.
    qsizetype limit = step < 0 ? 0 : plan.nodes.size() - 1;
    for (const int row : step < 0 ? rows : QList<int>(rows.crbegin(), rows.crend())) {
        if (row != limit)
            plan.nodes.swapItemsAt(row, row + step);
        limit -= step;
    }
}

QList<NodePlan> nodesOfRange(const ClusterPlan &plan, const ProductProfile *profile,
                             const RangeRequest &request)
{
    const qsizetype count =
        std::max({request.addresses.size(), request.names.size(), request.hostNames.size()});
    const auto valueOf = [](const QStringList &values, qsizetype i) {
        return values.size() == 1 ? values.first() : values.value(i);
    };
    FreePorts ports(plan, profile);
    ClusterPlan grown = plan;
    NodePlan neighbour = neighbourOf(plan, request.roles);
    for (qsizetype i = 0; i < count; ++i) {
        NodePlan node;
        node.roles = request.roles;
        node.ip = valueOf(request.addresses, i);
        node.hostName = valueOf(request.hostNames, i);
        const QString next = neighbour.id.isEmpty() ? u"node1"_s : countedUp(neighbour.id, 1);
        if (request.names.size() > 1)
            node.id = request.names.value(i);
        else if (!request.names.isEmpty())
            node.id = countedUp(request.names.first(), static_cast<int>(i));
        else
            node.id =
                freeId(grown, node.hostName.isEmpty() ? next : node.hostName.section(u'.', 0, 0));
        deriveNames(grown, neighbour, node);
        ports.place(node);
        grown.nodes.append(node);
        neighbour = node; // names go on counting from here
    }
    return grown.nodes.sliced(plan.nodes.size());
}

} // namespace das
