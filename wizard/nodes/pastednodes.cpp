#include "nodes/pastednodes.h"

#include "nodes/suggestions.h"
#include "profile/ports.h"
#include "support/text.h"
#include "validate/ruletools.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

/// Makes nodes of the rows of a paste.
class PasteReader {
public:
    PasteReader(const ClusterPlan &plan, const NodePaste &paste) : m_grown(plan), m_paste(paste)
    {
        for (qsizetype i = 0; i < plan.nodes.size(); ++i)
            m_byId.insert(plan.nodes[i].id.toLower(), i);
        m_fillsGaps =
            std::ranges::any_of(plan.nodes, [](const NodePlan &node) { return node.ip.isEmpty(); });
    }

    PastedNode read(const QStringList &cells)
    {
        NodePlan given;
        if (const QString problem = take(given, cells); !problem.isEmpty())
            return {m_grown.nodes.size(), given, problem};
        const qsizetype index = indexOf(given);
        if (m_taken.contains(index))
            return {index, given, Text::tr("Duplicate name: %1").arg(given.id)};
        const bool isNew = index == m_grown.nodes.size();
        NodePlan node = isNew ? NodePlan() : m_grown.nodes[index];
        take(node, cells);
        if (isNew) {
            complete(node);
            m_grown.nodes.append(node);
            m_byId.insert(node.id.toLower(), index);
        } else {
            node.id = m_grown.nodes[index].id; // however it was written
        }
        m_taken.insert(index);
        return {index, node};
    }

private:
    /// Puts the cells into the node; returns what does not fit.
    QString take(NodePlan &node, const QStringList &cells) const
    {
        for (qsizetype i = 0; i < m_paste.goals.size(); ++i) {
            const QString text = cells.value(i);
            const PasteTarget &goal = m_paste.goals[i];
            if (text.isEmpty() || goal == PasteTarget())
                continue;
            if (goal.isRoles) {
                const std::optional<Roles> roles = rolesIn(text);
                if (!roles)
                    return Text::tr("\"%1\" is not a role").arg(text);
                node.roles = *roles;
            } else if (const auto problem = setCellText(node, *goal.column, text)) {
                return *problem;
            }
        }
        return {};
    }

    /// The node that the row is meant for; the end: none.
    qsizetype indexOf(const NodePlan &given) const
    {
        if (!m_paste.changesNodes)
            return m_grown.nodes.size();
        if (!given.id.isEmpty())
            return m_byId.value(given.id.toLower(), m_grown.nodes.size());
        qsizetype index = 0;
        while (index < m_grown.nodes.size() && !isOpen(index, given))
            ++index;
        return index;
    }

    bool isOpen(qsizetype index, const NodePlan &given) const
    {
        const NodePlan &node = m_grown.nodes[index];
        return !m_taken.contains(index) && (node.ip.isEmpty() || !m_fillsGaps) &&
               (!given.roles || given.roles == node.roles);
    }

    void complete(NodePlan &node) const
    {
        static const QRegularExpression digits(u"\\d+\\z"_s);
        const auto stemOf = [](QString id) { return id.remove(digits).toLower(); };
        const auto isAkin = [&](const NodePlan &other) {
            return stemOf(other.id) == stemOf(node.id);
        };
        const auto akin = std::ranges::find_if(m_grown.nodes, isAkin);
        if (!node.roles && !node.id.isEmpty() && akin != m_grown.nodes.end())
            node.roles = akin->roles;
        if (!node.roles && m_grown.pattern == Pattern::MinimumHa)
            node.roles = suggestedNode(m_grown, nullptr).roles;
        const NodePlan neighbour = neighbourOf(m_grown, node.roles);
        const bool isNamed = isHostName(node.ip) && !isIpv4(node.ip);
        if (node.id.isEmpty())
            node.id = isNamed ? node.ip.section(u'.', 0, 0) : neighbour.id;
        if (node.id.isEmpty())
            node.id = u"node1"_s;
        while (m_byId.contains(node.id.toLower()))
            node.id = countedUp(node.id, 1);
        deriveNames(m_grown, neighbour, node);
    }

    ClusterPlan m_grown; ///< with the nodes so far
    const NodePaste &m_paste;
    QHash<QString, qsizetype> m_byId;
    QSet<qsizetype> m_taken;
    bool m_fillsGaps = false;
};

/// Gives nodes that had no address until now ports that are free on their machine.
void placeNodes(const ClusterPlan &plan, const ProductProfile *profile, const NodePaste &paste,
                QList<PastedNode> &pasted)
{
    ClusterPlan rest = plan;
    QList<PastedNode *> placed;
    QSet<qsizetype> moved;
    for (PastedNode &one : pasted) {
        const bool isNew = one.index >= plan.nodes.size();
        if (!one.problem.isEmpty())
            continue;
        if (isNew || plan.nodes[one.index].ip.isEmpty()) {
            placed.append(&one);
            moved.insert(one.index);
        } else {
            rest.nodes[one.index] = one.node;
        }
    }
    QSet<QString> machines;
    for (qsizetype i = rest.nodes.size() - 1; i >= 0; --i) {
        if (moved.contains(i))
            rest.nodes.removeAt(i);
        else
            machines.insert(rest.nodes[i].ip);
    }
    FreePorts ports(rest, profile);
    for (PastedNode *one : placed) {
        NodePlan chosen = one->node;
        ports.place(chosen);
        const bool isAlone = !machines.contains(chosen.ip) && one->index < plan.nodes.size();
        machines.insert(chosen.ip);
        if (isAlone)
            continue; // its ports are as they were
        if (!paste.hasColumn(NodeColumn::Port))
            one->node.port = chosen.port;
        if (!paste.hasColumn(NodeColumn::Offset))
            one->node.portOffset = chosen.portOffset;
    }
}

} // namespace

QList<PastedNode> pastedNodes(const ClusterPlan &plan, const ProductProfile *profile,
                              const NodePaste &paste)
{
    PasteReader reader(plan, paste);
    QList<PastedNode> pasted;
    for (const QStringList &row : paste.rows)
        pasted.append(reader.read(row));
    placeNodes(plan, profile, paste, pasted);
    return pasted;
}

QList<int> putNodes(ClusterPlan &plan, const QList<PastedNode> &nodes)
{
    QList<int> rows;
    for (const PastedNode &one : nodes) {
        if (!one.problem.isEmpty())
            continue;
        if (one.index < plan.nodes.size())
            plan.nodes[one.index] = one.node;
        else
            plan.nodes.append(one.node);
        rows.append(static_cast<int>(one.index));
    }
    return rows;
}

} // namespace das
