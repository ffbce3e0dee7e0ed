#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "verify/clusterlinks.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

struct NodeVerdict {
    QString node;
    QString state;       ///< "started in 40 s, coordinator", for people
    QStringList members; ///< nodes that are proved to be in one cluster with it
    QStringList missing; ///< all others
    QList<Issue> issues;

    /// All members there and no issue of severity error.
    bool isFine() const;
};

/// Judges all logs together, one verdict for each node in the order of the plan. `nodes` are in
/// that order too: what its log tells, or why it has none.
QList<NodeVerdict> judgeCluster(const ProductProfile &profile, const ClusterPlan &plan,
                                const QList<Result<LogFacts>> &nodes);

/// The ids of all issues but the known errors', for tests.
QStringList verdictIds();

} // namespace das
