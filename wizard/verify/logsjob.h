#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "verify/clustersummary.h"
#include "verify/clusterverdict.h"
#include "verify/logfollower.h"

#include <QFuture>
#include <QList>
#include <QStringList>

class QThreadPool;

namespace das {

struct LogsAnswer {
    QList<LogFollower> logs; ///< one for each node, read to its present end
    QStringList watchable;   ///< their files and folders, as far as they exist
    bool isNew = false;      ///< what follows is filled, and other than before
    ClusterPlan plan;        ///< what the verdicts are about
    QList<NodeVerdict> verdicts;
    ClusterSummary summary;
    QList<Cause> causes;
};

/// Reads on and judges on a thread of `pool`, which is not to be the global one: Qt paints with
/// that, and a big log would keep it. Cancelling the future stops it after the next piece of a
/// file. Progress is counted in thousandths of a node; its text is the node. Of `known` the plan
/// and the logs count, and `isNew` if they were not judged like that yet.
QFuture<LogsAnswer> readLogsLater(const ProductProfile &profile, const LogsAnswer &known,
                                  QThreadPool &pool);

} // namespace das
