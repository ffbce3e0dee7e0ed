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

/// The input of readLogsLater(). The worker thread gets its own copy.
struct LogsInput {
    ClusterPlan plan;
    const ProductProfile *profile = nullptr; ///< Must not be null.
    QList<LogFollower> logs; ///< One for each node, at the position where the last reading ended.
    /// Whether the previous verdicts are for the same plan and log files. If so, new verdicts are
    /// computed only when a log has changed.
    bool hasVerdicts = false;
};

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
/// file. Progress is counted in thousandths of a node; its text is the node.
QFuture<LogsAnswer> readLogsLater(const LogsInput &input, QThreadPool &pool);

} // namespace das
