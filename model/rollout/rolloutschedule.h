#pragma once

#include "rollout/nodesurvey.h"
#include "work/clusterwork.h"

namespace das {

/// The playbook that configures nodes, and starts those that do not run; if they are all nodes, it
/// ends the deployment.
inline const QString kConfigureAndStart = u"site.yml"_s;

/// The playbook that stops all servers.
inline const QString kStopAll = u"stop.yml"_s;

/// One run of a playbook.
struct RolloutStage {
    QString playbook;
    QStringList hosts = {}; ///< of the plan; empty: all
    QJsonObject variables = {};
    QList<KnownNode> left = {}; ///< nodes that the plan has no more: the hosts of leave.yml

    bool operator==(const RolloutStage &) const = default;
};

/// What is done with a node, and why.
struct NodeAction {
    QString node; ///< its id, or nameOf() it
    int turn = 0; ///< counted from 1; 0: it goes on running all the time
    QString text;

    bool operator==(const NodeAction &) const = default;
};

struct RolloutSchedule {
    QList<NodeAction> actions;  ///< in the order of their turns; empty: all start together as usual
    QList<RolloutStage> stages; ///< none where nothing is to be done
};

/// Whether a server that runs is stopped for it, if only for a while.
bool changesServers(const RolloutSchedule &schedule);

/// How many nodes are taken out of the cluster.
qsizetype countLeaving(const RolloutSchedule &schedule);

/// "receiver2 (192.0.2.206)": the plan may have another node of that id.
QString nameOf(const KnownNode &left);

/// How the cluster becomes what the plan says. Where servers run, new nodes come first, then those
/// go that the plan has no more, and those that have to read their files anew restart one by one,
/// so that at least one node of each role runs at every moment, if there are more. The node that
/// started first is the last to restart: the others take its place as leader once, not twice.
/// It fails where the servers cannot be changed one by one.
Result<RolloutSchedule> scheduleRollout(const ClusterPlan &plan, const ProductProfile &profile,
                                        const QList<NodeSurvey> &found);

/// Whether servers that run get another password for the database user that they have. If it is
/// valid, theirs is not, and they keep others from starting (facts: databases, a changed password).
bool replacesPassword(const QList<NodeSurvey> &found);

/// The same as scheduleRollout(), but all servers stop first, once every host is ready.
Result<RolloutSchedule> scheduleFullRestart(const ClusterPlan &plan, const ProductProfile &profile,
                                            QList<NodeSurvey> found);

/// How the last deployment is taken back: what ran before it runs again with its old files, what it
/// brought into the cluster stops. With `isFullRestart` the servers restart together.
RolloutSchedule scheduleRestore(const ClusterPlan &plan, const QList<NodeSurvey> &found,
                                bool isFullRestart = false);

} // namespace das
