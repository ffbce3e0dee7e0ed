#pragma once

#include "steps/stepstatus.h"

#include <QString>

namespace das {

class ClusterLogs;
struct ClusterPlan;

/// How the cluster stands, in one value: icon, headline and side list all say it.
struct ClusterHeadline {
    StepState state = StepState::NotVisited;
    QString headline;
    QString detail;
    QString summary; ///< for the side list: "7 of 7 joined"
};

ClusterHeadline clusterStateOf(const ClusterPlan &plan, const ClusterLogs &logs);

/// How many nodes have a log that tells something.
qsizetype startedNodes(const ClusterPlan &plan, const ClusterLogs &logs);

/// "receiver1, receiver2 and 5 more"
QString namesText(const QStringList &names);

} // namespace das
