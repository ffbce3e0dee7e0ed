#include "setup/run/phases.h"

#include <QFileInfo>

namespace das {

namespace {

const QString kClusterFolderInInstallation = u"das-setup/cluster/"_s;

/// Returns true if the node is new, or may get another address, port, role, key or administrator.
bool mayConcernPublishers(const PendingChanges &pending)
{
    static const QStringList fileNames =
        u"axis2.xml carbon.xml data-bridge-config.xml user-mgt.xml wso2carbon.jks"_s.split(u' ');
    return pending.changes.isNew || pending.changesStartCommand() ||
           std::ranges::any_of(pending.changes.files, [](const FileChange &file) {
               return fileNames.contains(file.path.section(u'/', -1));
           });
}

} // namespace

void prepareFolderDocuments(DeploymentRun &run)
{
    const ClusterPlan &plan = run.input.plan;
    Readiness &readiness = run.result.handover.work.readiness = run.request.readiness;
    QList<ChangeSet> changes;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        readiness.distrustPasswords(namesOf(pending.changes.passwords, Password::State::Differing));
        changes.append(pending.changes);
    }
    if (!run.outline.hasSteps)
        return;

    run.clusterDocuments =
        clusterWideFiles(*run.input.profile, plan, changes, {Delivery::Folder, readiness});
    for (BundleFile &file : run.clusterDocuments)
        file.path.prepend(kClusterFolderInInstallation);
}

void describeFolderHandover(DeploymentRun &run)
{
    const auto isNew = [&run](const QString &node) {
        return run.comparison.pending.value(node).changes.isNew;
    };
    FolderHandover &handover = run.result.handover;
    QStringList existingNodes = run.nodeIds();
    existingNodes.removeIf(isNew);
    RemainingWork &work = handover.work;
    work = remainingWork(*run.input.profile, run.input.plan, work.readiness, existingNodes);
    work.delivery = Delivery::Folder;
    // The folders that were skipped or are unchanged need not be handed over.
    for (QStringList &group : work.startGroups)
        group.removeIf(std::not_fn(isNew));
    work.startGroups.removeAll(QStringList());
    work.needsFirewall = !work.startGroups.isEmpty();
    work.needsPublishers &= std::ranges::any_of(run.comparison.pending, mayConcernPublishers);
    work.existingNodes.removeIf([&run](const QString &node) {
        return run.progressForNode(node).step != DeploymentStep::Configured ||
               !run.comparison.pending.value(node).changesNode();
    });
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
