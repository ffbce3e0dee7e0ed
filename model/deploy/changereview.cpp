#include "deploy/changereview.h"

#include "deploy/localfolders.h"
#include "deploy/pendingchanges.h"
#include "pack/backups.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Makes the preview show the node's current settings as the old values, instead of the product's
/// defaults. Only the displayed lists (FileChange::changes) are replaced. The file contents to
/// deploy stay the same.
void takeOldValuesFromFolder(NodeChanges &changes, const NodeSource &source,
                             const DeploymentInput &work)
{
    const Result<NodeChanges> changesAgainstFolder =
        openPack(source.path).and_then([&](const auto &folder) {
            return computeChanges(*work.profile, work.plan, source.node, work.secrets, *folder);
        });
    if (!changesAgainstFolder)
        return;
    for (FileChange &file : changes.files) {
        const auto edited =
            std::ranges::find(changesAgainstFolder->files, file.path, &FileChange::path);
        file.changes =
            edited == changesAgainstFolder->files.end() ? QList<Change>() : edited->changes;
    }
}

/// Returns a copy of `work` that uses the previously deployed `plan`, so that the result of that
/// deployment can be recomputed. Jars that no longer exist on disk are removed from the plan.
DeploymentInput inputForPreviousDeployment(const ClusterPlan &plan, DeploymentInput work,
                                           const Secrets &secrets)
{
    work.secrets = secrets;
    if (work.plan.security.hasCustomAdminPassword && !plan.security.hasCustomAdminPassword)
        work.secrets.remove(kAdminPasswordName);
    work.plan = plan;
    const auto isMissingFile = [](const QString &jar) { return !QFileInfo::exists(jar); };
    work.plan.deploymentSync.clientJars.removeIf(isMissingFile);
    for (DatabaseConnection &connection : work.plan.connections) {
        if (isMissingFile(connection.driverJar))
            connection.driverJar.clear();
    }
    return work;
}

} // namespace

QString describeDiffBaseline(DiffBaseline baseline)
{
    switch (baseline) {
    case DiffBaseline::Folder:
        return Text::tr("Compared with the installation folders on this computer.");
    case DiffBaseline::Snapshot:
        return Text::tr("Compared with the files that were last read from the nodes. The nodes "
                        "were not asked.");
    case DiffBaseline::LastDeployment:
        return Text::tr("Compared with the last deployment from this computer.");
    case DiffBaseline::OriginalFiles:
        break;
    }
    return Text::tr(
        "Compared with the original files of the product pack. The nodes were not asked.");
}

ChangeReview::ChangeReview(DeploymentInput work, const QStringList &replacedPasswords)
    : m_work(std::move(work)),
      m_previousSecrets(m_work.secrets),
      m_nodeSources(currentNodeSources(m_work)),
      m_deploymentRecords(deploymentRecords(m_work.plan))
{
    m_work.isPreview = true;
    for (const QString &name : replacedPasswords)
        m_previousSecrets.insert(name, u"the-previous-password"_s);
}

void ChangeReview::selectNode(const QString &nodeId)
{
    m_nodeSources.removeIf(
        [&nodeId](const NodeSource &source) { return source.node.id != nodeId; });
}

void ChangeReview::selectNodesWithLocalFiles()
{
    const auto needsPack = [this](const NodeSource &source) {
        return source.path == m_work.source;
    };
    if (!std::ranges::all_of(m_nodeSources, needsPack))
        m_nodeSources.removeIf(needsPack);
}

DiffBaseline ChangeReview::baseline(qsizetype index) const
{
    const auto &[node, path] = m_nodeSources[index];
    if (path == node.folderOnThisComputer())
        return DiffBaseline::Folder;
    if (path == node.snapshot)
        return DiffBaseline::Snapshot;
    return node.localFolder.isEmpty() && lastDeploymentOf(node) != nullptr
               ? DiffBaseline::LastDeployment
               : DiffBaseline::OriginalFiles;
}

QString ChangeReview::describeBaselines() const
{
    QStringList sentences;
    for (qsizetype i = 0; i < m_nodeSources.size(); ++i)
        sentences.append(describeDiffBaseline(baseline(i)));
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

std::optional<FolderMove> ChangeReview::move(qsizetype index) const
{
    const NodePlan &node = m_nodeSources[index].node;
    switch (baseline(index)) {
    case DiffBaseline::Folder:
        return localFolderMove(m_nodeSources[index], m_work.plan);
    case DiffBaseline::Snapshot:
        return plannedFolderMove(node);
    case DiffBaseline::LastDeployment:
        if (const QString &from = lastDeploymentOf(node)->plan.node(node.id)->home;
            from != node.home)
            return FolderMove{from, node.home};
        break;
    case DiffBaseline::OriginalFiles:
        break;
    }
    return std::nullopt;
}

Result<> ChangeReview::run(const NodeTask &task, const ProgressCallback &progress) const
{
    const auto reviewNode = [&](int index, const NodeChanges &changes,
                                const CancelCheck &isCancelled) {
        return task(index, changesNotYetDeployed(changes, index), isCancelled);
    };
    return forEachNode(m_work, m_nodeSources, reviewNode, progress);
}

/// Returns the newest record of a deployment that has changed `node`, or nullptr if there is none.
const DeploymentRecord *ChangeReview::lastDeploymentOf(const NodePlan &node) const
{
    const auto found =
        std::ranges::find_if(m_deploymentRecords, [&](const DeploymentRecord &record) {
            const NodePlan *deployed = record.plan.node(node.id);
            return record.plan.product == m_work.plan.product && record.nodes.contains(node.id) &&
                   deployed != nullptr && deployed->ip == node.ip &&
                   (deployed->home == node.home || deployed->port == node.port);
        });
    return found == m_deploymentRecords.end() ? nullptr : &*found;
}

NodeChanges ChangeReview::changesNotYetDeployed(const NodeChanges &changes, qsizetype index) const
{
    const NodeSource &source = m_nodeSources[index];
    NodeChanges pending = changes;
    if (baseline(index) == DiffBaseline::LastDeployment) {
        const DeploymentRecord &record = *lastDeploymentOf(source.node);
        const DeploymentInput previous =
            inputForPreviousDeployment(record.plan, m_work, m_previousSecrets);
        Result<NodeChanges> deployed = DeploymentChangeCalculator(previous).changesFor(
            {*previous.plan.node(source.node.id), source.path});
        if (deployed && record.keystoreHash != planKeystoreHash(record.plan))
            deployed->files.removeIf(
                [](const FileChange &file) { return file.path.endsWith(".jks"_L1); });
        if (deployed) // If the earlier changes cannot be computed, all files count as pending.
            pending.files = fileChangesSinceDeployment(deployed->files, changes.files);
    } else if (baseline(index) == DiffBaseline::Folder && !changes.files.isEmpty() &&
               QFileInfo::exists(backupFolder(source.path))) {
        takeOldValuesFromFolder(pending, source, m_work);
    }
    return pending;
}

} // namespace das
