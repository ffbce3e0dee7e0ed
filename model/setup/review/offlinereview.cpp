#include "setup/review/offlinereview.h"

#include "base/pack/packinspection.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/change/nodesettings.h"
#include "setup/change/settingrisks.h"
#include "setup/records/previoushome.h"
#include "setup/review/secretdifferences.h"
#include "setup/rules/validate.h"
#include "setup/script/nodeclient.h"

#include <QFileInfo>

#include <algorithm>
#include <unistd.h>

namespace das {

namespace {

/// Returns what the files of `baseline` tell about its node. If they cannot be read, the
/// comparison reports that.
NodeInstallation stateFromFiles(const Baseline &baseline, const DeploymentInput &input)
{
    const NodePlan &node = baseline.node;
    NodeInstallation state{.node = node.id, .isInstalled = baseline.kind != BaselineKind::Pack};
    const Result<NodeFiles> files =
        state.isInstalled ? openBaseline(baseline, *input.profile) : fail({});
    if (files) {
        state.history =
            readHistoryOfFiles(files->current(), {input.plan.cluster.domain, node.ip, node.home});
        state.hasRun = inspectPackFiles(files->current(), *input.profile).hasRun;
    }
    return state;
}

/// Sets NodeInstallation::otherNode and NodeInstallation::replacedDatabases. The script of a run
/// finds them in a folder, but is started only if there can be any. For a copy, the rules of a
/// bundle apply.
void findReplacements(Installations &state, const DeploymentInput &input,
                      const QList<Baseline> &baselines, const Comparison &comparison)
{
    QStringList nodesToInspect;
    for (const Baseline &baseline : baselines) {
        NodeInstallation &node =
            *std::ranges::find(state.nodes, baseline.node.id, &NodeInstallation::node);
        const ChangeSet changes = comparison.pending[node.node].changes;
        const InstalledBundle installed = node.history.installed();
        if (node.history.isDeployed() && installed.nodeId != node.node)
            node.otherNode =
                oneLine(KnownNode{installed.nodeId, installed.identity.address, {}}.displayName());
        if (node.hasRun || baseline.kind == BaselineKind::Copy)
            node.replacedDatabases = findReplacedDatabases(changes.settings);
        if (((node.hasRun && !changes.files.isEmpty()) || !node.otherNode.isEmpty()) &&
            canInspectFolder(baseline))
            nodesToInspect.append(node.node);
    }
    if (nodesToInspect.isEmpty() || std::ranges::count(validate(input.plan, input.profile),
                                                       Severity::Error, &Issue::severity) > 0)
        return;
    NodeClient client(input);
    for (const NodeInstallation &inspected : client.readInstallations(nodesToInspect)) {
        if (inspected.failure)
            continue;
        NodeInstallation &node =
            *std::ranges::find(state.nodes, inspected.node, &NodeInstallation::node);
        node.otherNode = inspected.otherNode;
        node.replacedDatabases = inspected.replacedDatabases;
    }
}

bool fitsOnlyInstalledNode(const PendingChanges &pending)
{
    return !pending.changes.fitsProductPack();
}

} // namespace

bool canInspectFolder(const Baseline &baseline)
{
    return baseline.kind == BaselineKind::Folder && isPackRoot(baseline.path) &&
           (geteuid() == 0 || QFileInfo(baseline.path).ownerId() == geteuid());
}

QList<ReplacedDatabase> findReplacedDatabases(const QList<RecordedSetting> &settings)
{
    QList<ReplacedDatabase> databases;
    for (const RecordedSetting &setting : settings) {
        if (setting.after != kNoSettingValue &&
            findSettingRisks({setting}, {}, true).contains(kDataLeftBehindRisk))
            databases.append({databaseKeyOfSetting(setting.name), oneLine(setting.before),
                              oneLine(setting.after)});
    }
    return databases;
}

Result<OfflineReview> reviewOffline(const DeploymentInput &input, QList<Baseline> baselines,
                                    const ProgressCallback &progress)
{
    Review review{.isFilesOnly = true};
    const QHash<QString, QString> otherHomes = findOtherHomes(*input.profile, input.plan);
    QList<Baseline> known = knownBaselines(input);
    Installations state;
    for (const Baseline &baseline : std::as_const(baselines)) {
        state.nodes.append(stateFromFiles(baseline, input));
        state.nodes.last().otherHome = otherHomes.value(baseline.node.id);
        review.nodes.append({.node = baseline.node.id});
    }
    // The other folders show which cluster is meant, and which deployments a node has missed.
    for (const Baseline &baseline : std::as_const(known)) {
        if (baseline.kind == BaselineKind::Folder && state.find(baseline.node.id) == nullptr)
            state.nodes.append(stateFromFiles(baseline, input));
    }
    const NodeAgreement agreement = findAgreement(input.plan, state, NodePlace::Folders);
    if (!agreement.rivalClusters.isEmpty())
        return fail(agreement.rivalsText() + u". "_s + NodeAgreement::rivalsRemedy());
    separateOtherClusters(state, agreement);
    markBaselines(known, state);
    markBaselines(baselines, state);
    return compareWithPlan(input, baselines, known, state, progress)
        .transform([&](Comparison comparison) {
            markMissedDeployments(comparison, agreement);
            findReplacements(state, input, baselines, comparison);
            review.notes = describeDifferingPasswords(input, known, comparison);
            addComparison(review, input, state, agreement, comparison);
            if (std::ranges::any_of(comparison.pending, fitsOnlyInstalledNode))
                review.notes.append(
                    Text::tr("The bundle of an imported node changes its present installation. To "
                             "install a node anew, remove \"importedFrom\", \"imported\" and "
                             "\"localFolder\" from its entry, and name another node in \"like\"."));
            return OfflineReview{review, comparison};
        });
}

} // namespace das
