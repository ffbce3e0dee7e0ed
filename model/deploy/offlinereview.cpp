#include "deploy/offlinereview.h"

#include "deploy/clusteridentity.h"

namespace das {

namespace {

/// Returns what the backups in `baseline` tell about its node. If they cannot be read, the
/// comparison reports that.
NodeState stateFromFiles(const Baseline &baseline, const DeploymentInput &input)
{
    const NodePlan &node = baseline.node;
    NodeState state{.node = node.id, .isInstalled = baseline.kind != BaselineKind::Pack};
    const Result<NodeFiles> files =
        state.isInstalled ? openBaseline(baseline, *input.profile) : fail({});
    for (const Backup &backup : files ? files->backups() : QList<Backup>())
        addBackup(backup, {input.plan.cluster.domain, node.ip, node.home}, state.history);
    return state;
}

} // namespace

Result<OfflineReview> reviewOffline(const DeploymentInput &input, QList<Baseline> baselines,
                                    const ProgressCallback &progress)
{
    OfflineReview result{{.isFilesOnly = true}, {}};
    ClusterState state;
    for (const Baseline &baseline : std::as_const(baselines)) {
        state.nodes.append(stateFromFiles(baseline, input));
        result.review.nodes.append({.node = baseline.node.id});
    }
    const QString clusterId = findClusterId(input.plan, state);
    separateOtherClustersWithoutId(state, input.plan);
    separateOtherClusters(state, clusterId);
    QList<Baseline> known = knownBaselines(input);
    markOtherClusters(known, state);
    markOtherClusters(baselines, state);
    return compareWithPlan(input, baselines, known, state, progress)
        .map([&](const Comparison &comparison) {
            addComparison(result.review, input, state, comparison);
            result.missingPasswords = passwordRequestFor(input, comparison);
            return result;
        });
}

} // namespace das
