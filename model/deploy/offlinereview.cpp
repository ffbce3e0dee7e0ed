#include "deploy/offlinereview.h"

#include "node/previoushome.h"
#include "pack/packinspection.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns what the files of `baseline` tell about its node. If they cannot be read, the
/// comparison reports that.
NodeState stateFromFiles(const Baseline &baseline, const DeploymentInput &input)
{
    const NodePlan &node = baseline.node;
    NodeState state{.node = node.id, .isInstalled = baseline.kind != BaselineKind::Pack};
    const Result<NodeFiles> files =
        state.isInstalled ? openBaseline(baseline, *input.profile) : fail({});
    if (files) {
        state.history =
            readHistoryOfFiles(files->current(), {input.plan.cluster.domain, node.ip, node.home});
        state.hasRun = inspectPackFiles(files->current(), *input.profile).hasRun;
    }
    return state;
}

bool fitsOnlyInstalledNode(const PendingChanges &pending)
{
    return !pending.changes.fitsProductPack();
}

} // namespace

Result<OfflineReview> reviewOffline(const DeploymentInput &input, QList<Baseline> baselines,
                                    const ProgressCallback &progress)
{
    OfflineReview result{{.isFilesOnly = true}, {}};
    const QHash<QString, QString> otherHomes = findOtherHomes(*input.profile, input.plan);
    ClusterState state;
    for (const Baseline &baseline : std::as_const(baselines)) {
        state.nodes.append(stateFromFiles(baseline, input));
        state.nodes.last().otherHome = otherHomes.value(baseline.node.id);
        result.review.nodes.append({.node = baseline.node.id});
    }
    const NodeAgreement agreement = findAgreement(input.plan, state, NodePlace::Folders);
    if (!agreement.rivalClusters.isEmpty())
        return fail(agreement.rivalsText() + u". "_s + NodeAgreement::rivalsRemedy());
    separateOtherClusters(state, agreement);
    QList<Baseline> known = knownBaselines(input);
    markBaselines(known, state);
    markBaselines(baselines, state);
    return compareWithPlan(input, baselines, known, state, progress)
        .map([&](Comparison comparison) {
            markMissedDeployments(comparison, agreement);
            addComparison(result.review, input, state, comparison);
            if (std::ranges::any_of(comparison.pending, fitsOnlyInstalledNode))
                result.review.notes.append(
                    Text::tr("The bundle of an imported node changes its present installation. To "
                             "install a node anew, remove \"importedFrom\", \"imported\" and "
                             "\"localFolder\" from its entry, and name another node in \"like\"."));
            result.missingPasswords = passwordRequestFor(input, comparison);
            return result;
        });
}

} // namespace das
