#include "setup/run/phases.h"

#include "base/pack/homeinmemory.h"
#include "base/pack/packfiles.h"
#include "setup/change/secretchoice.h"
#include "setup/change/settingrisks.h"

namespace das {

namespace {

/// Returns true if an undo gives a node that stays in use its previous keystore. The key in a
/// backup is unknown, so this includes the undo of a renewed certificate.
bool restoresKeystore(const NodeHistory &history, const QString &restoreTo)
{
    return std::ranges::any_of(history.bundles, [&restoreTo](const InstalledBundle &bundle) {
        return bundle.name > restoreTo &&
               !bundle.changedPaths.filter(u"/wso2carbon.jks"_s).isEmpty();
    });
}

/// Returns true if restoring `files` leaves a node's clustering turned on, or does not touch it.
bool keepsClustering(const ProductProfile &profile, const QList<FileChange> &files)
{
    const QString path = profile.configuration + u"/axis2/axis2.xml"_s;
    const auto file = std::ranges::find(files, path, &FileChange::path);
    if (file == files.end())
        return true;
    HomeInMemory restored;
    restored.files.insert(path, {file->after});
    return PackFiles(restored, profile).value(u"clustering.enable"_s).text == "true"_L1;
}

/// Returns true if `restore` takes a node out of its cluster, or may do so. The first deployment to
/// an imported cluster is an ordinary change, and its undo gives the nodes their own files back.
bool removesFromCluster(const DeploymentRun &run, const Restore &restore)
{
    const NodeHistory &history = run.installed.find(restore.node)->history;
    if (!history.isDeployed() || restore.restoreTo != "-"_L1)
        return false;
    const NodePlan *node = run.input.plan.node(restore.node);
    return restore.removesNode || node == nullptr || !node->wasImported() ||
           !history.bundles.first().hasBackup ||
           !keepsClustering(*run.input.profile, run.restoredFiles.value(restore.node));
}

void addUndo(Review &review, const DeploymentRun &run)
{
    const QList<PastDeployment> history = historyOfPlanNodes(run.installed, run.input.plan);
    for (const Restore &restore : run.outline.restores) {
        const NodeInstallation &node = *run.installed.find(restore.node);
        addRestoredNode(review, *run.input.profile, node, restore.restoreTo,
                        run.restoredFiles.value(node.node), history);
        if (removesFromCluster(run, restore)) {
            review.risks.append(Risk::RemoveCluster);
            continue;
        }
        if (!review.resumesOperation)
            addRisksOfUndo(review, node, restore.restoreTo);
        if (restoresKeystore(node.history, restore.restoreTo) ||
            review.settingRisks.contains(kKeyRisk))
            review.risks.append(Risk::KeyChange);
    }
    std::ranges::sort(review.risks);
    review.risks.erase(std::unique(review.risks.begin(), review.risks.end()), review.risks.end());
}

bool isOnlyShown(DeploymentKind kind)
{
    return kind == DeploymentKind::DryRun || kind == DeploymentKind::Compare;
}

} // namespace

Review beginReview(DeploymentRun &run, bool isFilesOnly)
{
    applyPlannedActions(run.result.nodes, run.outline.plannedActionMessages);
    run.installedWhenScheduled = run.installed;
    run.showActivity({}, {});
    Review review{.kind = run.request.kind,
                  .isFilesOnly = isFilesOnly,
                  .resumesOperation = run.outline.resumesOperation,
                  .observedAt = run.installed.nodes.value(0, {}).observedAt,
                  .nodes = run.result.nodes,
                  .notes = run.notes,
                  .restsOnOneNode = run.restsOnOneNode};
    if (const std::optional<QString> holder = run.otherLockHolder();
        holder && isOnlyShown(review.kind))
        review.notes.prepend(
            Text::tr("Another deployment has not finished (%1), so the nodes may still change.")
                .arg(*holder));
    if (run.isUndo())
        addUndo(review, run);
    else if (review.kind == DeploymentKind::Deploy || isOnlyShown(review.kind))
        addComparison(review, run.input, run.installed, run.agreement, run.comparison);
    if (!run.outline.hasSteps)
        review.risks.clear();
    return review;
}

void confirmReview(DeploymentRun &run, const Review &review)
{
    const RunCallbacks &callbacks = run.callbacks;
    run.result.review = review;
    if (callbacks.reportReview)
        callbacks.reportReview(review);
    if (isOnlyShown(review.kind))
        return;
    if (!run.confirmTakeOver() ||
        (!review.risks.isEmpty() &&
         !(callbacks.acceptRisks && callbacks.acceptRisks(review.risks))) ||
        (run.outline.hasSteps && callbacks.confirmChanges && !callbacks.confirmChanges(review)))
        run.result.status = DeploymentResult::Status::Declined;
}

QStringList replacedPasswordNames(const DeploymentRun &run)
{
    QStringList names;
    for (const PendingChanges &pending : run.comparison.pending) {
        if (!pending.changes.isNew)
            names += pending.changes.effects.changedPasswordNames;
    }
    return names;
}

Secrets replacedPasswords(const DeploymentRun &run)
{
    for (const Baseline &baseline : run.baselines) {
        if (run.comparison.pending.value(baseline.node.id)
                .changes.effects.changedPasswordNames.isEmpty())
            continue;
        if (const Result<NodeFiles> files = openBaseline(baseline, *run.input.profile))
            return installedPasswords(run.input, baseline.node, files->current());
    }
    return {};
}

void declineUnlessFailuresAreAccepted(DeploymentRun &run)
{
    const QStringList &failures = run.result.failedTests;
    const auto isAccepted = [&run](const QString &failure) {
        return run.request.acceptedFailures.contains(failure);
    };
    if (run.request.kind == DeploymentKind::DryRun || std::ranges::all_of(failures, isAccepted) ||
        !run.canContinue())
        return;
    if (!run.callbacks.acceptFailedTests || !run.callbacks.acceptFailedTests(failures))
        run.result.status = DeploymentResult::Status::Declined;
}

} // namespace das
