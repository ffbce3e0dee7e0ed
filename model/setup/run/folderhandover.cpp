#include "setup/run/phases.h"

#include "setup/review/reviewedchange.h"

#include <QFileInfo>
#include <QJsonDocument>

namespace das {

namespace {

const QString kClusterFolderInInstallation = u"das-setup/cluster/"_s;

/// Returns the value of DeploymentRun::folderChanges.
QList<ClusterChange> changesWithThisRun(const DeploymentRun &run)
{
    ClusterChange change = changeOfReview(run.result.review.value_or(Review()), run.input.plan);
    change.id = run.outline.deployment;
    change.reason = run.input.reason;
    for (const QString &node : std::as_const(change.installedNodes)) {
        if (run.comparison.pending.value(node).cloneOrigin && !change.changedNodes.contains(node))
            change.changedNodes.append(node);
    }
    // A folder that is up to date may have got this change from an earlier run with --node.
    const QString node = (change.changedNodes + change.installedNodes).value(0);
    if (node.isEmpty())
        return {change};
    const NodeHistory &history = run.installed.find(node)->history;
    if (!history.isDeployed())
        return {change};
    change.earlierPlan = history.storedPlan();
    change.earlierTime = timeOfDeploymentId(history.installed().deployment);
    QList<ClusterChange> changes =
        readChangesOfFolder(run.input.plan.node(node)->folderOnThisComputer());
    changes.removeIf([&change](const ClusterChange &earlier) {
        return earlier.id == change.id ||
               (!earlier.isFirstInstallation() && earlier.describe().isEmpty());
    });
    return changes << change;
}

} // namespace

void prepareFolderDocuments(DeploymentRun &run)
{
    const ClusterPlan &plan = run.input.plan;
    Readiness &readiness = run.result.handover.work.readiness = run.readiness;
    QList<ChangeSet> changes;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        readiness.distrustPasswords(namesOf(pending.changes.passwords, Password::State::Differing));
        changes.append(pending.changes);
    }
    if (!run.outline.hasSteps)
        return;

    run.folderChanges = changesWithThisRun(run);
    run.clusterDocuments = clusterWideFiles(*run.input.profile, plan, changes,
                                            {Delivery::Folder, readiness, run.folderChanges});
    for (BundleFile &file : run.clusterDocuments)
        file.path.prepend(kClusterFolderInInstallation);
    run.clusterDocuments.append(
        {kChangeHistoryPath, QJsonDocument(changesToJson(run.folderChanges)).toJson()});
}

void describeFolderHandover(DeploymentRun &run)
{
    FolderHandover &handover = run.result.handover;
    if (run.folderChanges.isEmpty())
        return;
    handover.work = remainingWork(*run.input.profile, run.input.plan,
                                  {Delivery::Folder, handover.work.readiness, run.folderChanges});
    // Only a folder that this run has changed has the newest runbook.
    for (const NodeProgress &node : std::as_const(run.result.nodes)) {
        const QString path = run.input.plan.node(node.node)->folderOnThisComputer() + u'/' +
                             kClusterFolderInInstallation + kRunbookFileName;
        if (node.step == DeploymentStep::Configured && QFileInfo::exists(path)) {
            handover.runbookPath = path;
            return;
        }
    }
}

} // namespace das
