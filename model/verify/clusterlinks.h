#pragma once

#include "plan/clusterplan.h"
#include "support/result.h"
#include "verify/logfacts.h"

#include <QHash>
#include <QList>

#include <set>

namespace das {

/// Which nodes are in one cluster, as all logs together tell. A node logs only those that join once
/// it has started (facts: logs, members), and of two that start together neither logs the other:
/// they are in one cluster if a third, live node took both in. Nodes are indexes into the plan.
/// Keeps references to its arguments.
class ClusterLinks {
public:
    ClusterLinks(const ClusterPlan &plan, const QList<Result<LogFacts>> &nodes);

    bool areJoined(qsizetype a, qsizetype b) const;
    /// The line in the log of `a` that says that `b` left and that nothing has overtaken; nullptr
    /// if there is none.
    const LogMember *leaving(qsizetype a, qsizetype b) const;
    /// The line in the log of `a` that says that the present run of `b` joined; nullptr if none.
    const LogMember *joining(qsizetype a, qsizetype b) const;
    /// Members in the log of `a` that are no nodes of the plan.
    QList<LogMember> strangers(qsizetype a) const;
    /// Whether the node runs, as far as its own log and those of the others tell.
    bool isLive(qsizetype a) const { return m_nodes[a] && m_clusters[a] >= 0; }
    /// The node with this "address:port"; -1 if there is none.
    qsizetype nodeAt(const QString &address) const;

private:
    /// Two nodes in no particular order, by their indexes in the plan.
    struct NodePair {
        NodePair(qsizetype a, qsizetype b) : lower(qMin(a, b)), higher(qMax(a, b)) {}
        auto operator<=>(const NodePair &) const = default;

        qsizetype lower;
        qsizetype higher;
    };

    void nameNodes(const ClusterPlan &plan);
    void readMembers(qsizetype a);
    void pairByMessages();
    bool isGone(qsizetype a) const;
    void joinClusters();
    const LogMember *wordOf(qsizetype a, qsizetype b) const;

    const QList<Result<LogFacts>> &m_nodes;
    QHash<QString, qsizetype> m_addresses;
    QList<QHash<qsizetype, const LogMember *>> m_words; ///< by node: the last about each other
    std::set<NodePair> m_messaged;
    QList<qsizetype> m_clusters; ///< by node: the first one of its cluster; -1: it does not run
};

} // namespace das
