#include "deploy/phases.h"

#include "bundle/bundle.h"
#include "bundle/rootfiles.h"
#include "profile/startline.h"

#include <QFileInfo>

namespace das {

namespace {

const QString kClusterFolderInInstallation = u"das-setup/cluster/"_s;

} // namespace

Result<> prepareFolderDocuments(DeploymentRun &run)
{
    const ClusterPlan &plan = run.input.plan;
    Readiness &readiness = run.result.handover.readiness = run.request.readiness;
    QList<ChangeSet> changes;
    for (const PendingChanges &pending : std::as_const(run.comparison.pending)) {
        readiness.distrustPasswords(pending.changes.passwords.differingNames);
        changes.append(pending.changes);
    }
    if (run.schedule.batches.isEmpty())
        return {};

    QMap<QString, QByteArray> sharedDocuments;
    for (const BundleFile &file :
         clusterWideFiles(*run.input.profile, plan, changes, {Delivery::Folder, readiness}))
        sharedDocuments.insert(kClusterFolderInInstallation + file.path, file.bytes);
    const NodeScripts scripts(*run.input.profile, plan);
    for (const ChangeSet &own : std::as_const(changes)) {
        const NodePlan &node = *plan.node(own.nodeId);
        QMap<QString, QByteArray> documents = sharedDocuments;
        documents.insert(kStartHereFileName,
                         startHere(scripts, node, own, readiness, Delivery::Folder));
        const QMap<QString, QByteArray> rootFiles = filesForRoot(scripts, node, own);
        for (const auto &[name, bytes] : rootFiles.asKeyValueRange())
            documents.insert(u"das-setup/"_s + name, bytes);
        run.nodeClient.setDocuments(node.id, documents);
    }
    return {};
}

void describeFolderHandover(DeploymentRun &run, const QStringList &newNodes)
{
    FolderHandover &handover = run.result.handover;
    for (QStringList group : firstStartOrder(run.input.plan)) {
        group.removeIf([&newNodes](const QString &node) { return !newNodes.contains(node); });
        if (!group.isEmpty())
            handover.startOrder.append(group);
    }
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
