#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "verify/clusterlinks.h"

#include <QList>
#include <QString>

#include <functional>
#include <span>

namespace das {

struct VerdictInput;

/// A thing to find out from the logs.
struct Check {
    const char *id;
    Severity severity;
    void (*judge)(const VerdictInput &c);
};

/// One node among all, what is known about them, and where a check puts what it finds.
struct VerdictInput {
    const ProductProfile &profile;
    const ClusterPlan &plan;
    const QList<Result<LogFacts>> &nodes;
    const ClusterLinks &links;
    QList<Issue> &issues;
    qsizetype index = 0;
    const Check *check = nullptr; ///< that is speaking

    const NodePlan &node() const { return plan.nodes[index]; }
    /// Without a log, none of them is known.
    const LogFacts &facts() const;
    bool hasFacts() const { return facts().any.isKnown(); }
    /// Whether the log can show that something is absent: it holds the run from its beginning on,
    /// and the start is over.
    bool isComplete() const { return facts().run.isKnown() && facts().started.isKnown(); }
    VerdictInput at(qsizetype other) const
    {
        return {profile, plan, nodes, links, issues, other, check};
    }
    /// The other nodes of which that holds, by their ids.
    QStringList others(const std::function<bool(const VerdictInput &)> &isSo) const;
    void add(const FileLocation &place, const QString &message, const QString &fix) const;
};

/// Log, start and clustering (facts: logs, start).
std::span<const Check> memberChecks();
/// Spark, indexing, event processing, stores and synchronizer (facts: logs, roles).
std::span<const Check> roleChecks();

/// Of a start whose `waitingTasks` is not empty (facts: clustering, task servers).
Issue waitsForTaskServers(const LogFacts &facts);

/// What to do where a file may differ from the plan.
QString diffHint();

} // namespace das
