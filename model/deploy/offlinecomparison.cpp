#include "deploy/offlinecomparison.h"

#include "deploy/localfolders.h"
#include "pack/backups.h"
#include "pack/packinspection.h"
#include "pack/snapshot.h"
#include "profile/startline.h"
#include "support/fileio.h"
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

/// Returns the JSON of the newest plan that is in effect in the installation folder `path`.
QByteArray storedPlanInFolder(const QString &path)
{
    QByteArray json;
    for (const BackupSet &backup : listBackups(path).value_or(QList<BackupSet>())) {
        if (backup.state == BackupState::Applied)
            json = readRegularFile(backup.folder() + u'/' + kStoredPlanFileName).value_or(json);
    }
    return json;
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
    case DiffBaseline::OriginalFiles:
        break;
    }
    return Text::tr(
        "Compared with the original files of the product pack. The nodes were not asked.");
}

OfflineComparison::OfflineComparison(DeploymentInput work)
    : m_work(std::move(work)),
      m_nodeSources(currentNodeSources(m_work))
{
    m_work.isPreview = true;
}

void OfflineComparison::selectNode(const QString &nodeId)
{
    m_nodeSources.removeIf(
        [&nodeId](const NodeSource &source) { return source.node.id != nodeId; });
}

void OfflineComparison::selectNodesWithLocalFiles()
{
    const auto needsPack = [this](const NodeSource &source) {
        return source.path == m_work.source;
    };
    if (!std::ranges::all_of(m_nodeSources, needsPack))
        m_nodeSources.removeIf(needsPack);
}

DiffBaseline OfflineComparison::baseline(qsizetype index) const
{
    const auto &[node, path] = m_nodeSources[index];
    if (path == node.folderOnThisComputer())
        return DiffBaseline::Folder;
    return path == node.snapshot ? DiffBaseline::Snapshot : DiffBaseline::OriginalFiles;
}

QString OfflineComparison::describeBaselines() const
{
    QStringList sentences;
    for (qsizetype i = 0; i < m_nodeSources.size(); ++i)
        sentences.append(describeDiffBaseline(baseline(i)));
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

std::optional<FolderMove> OfflineComparison::move(qsizetype index) const
{
    const NodePlan &node = m_nodeSources[index].node;
    switch (baseline(index)) {
    case DiffBaseline::Folder:
        return localFolderMove(m_nodeSources[index], m_work.plan);
    case DiffBaseline::Snapshot:
        return plannedFolderMove(node);
    case DiffBaseline::OriginalFiles:
        break;
    }
    return std::nullopt;
}

QList<SettingChange> OfflineComparison::changedSettingsOfNode(qsizetype index) const
{
    const QString &path = m_nodeSources[index].path;
    QByteArray json;
    if (baseline(index) == DiffBaseline::Folder)
        json = storedPlanInFolder(path);
    else if (baseline(index) == DiffBaseline::Snapshot)
        json = openSnapshot(path).map(&Snapshot::storedPlan).value_or(QByteArray());
    const std::optional<ClusterPlan> stored = readStoredPlan(json);
    return stored ? changedSettings(*stored, m_work.plan) : QList<SettingChange>();
}

std::optional<StartCommandChange>
OfflineComparison::startCommandChange(qsizetype index, const NodeChanges &changes) const
{
    const auto &[node, path] = m_nodeSources[index];
    const ProductProfile &profile = *m_work.profile;
    if (baseline(index) == DiffBaseline::OriginalFiles)
        return std::nullopt;
    QString recorded;
    if (baseline(index) == DiffBaseline::Folder) {
        for (const BackupSet &backup : listBackups(path).value_or(QList<BackupSet>())) {
            if (backup.state == BackupState::Applied)
                recorded = backup.startCommand;
        }
    } else if (const std::optional<ClusterPlan> stored = readStoredPlan(
                   openSnapshot(path).map(&Snapshot::storedPlan).value_or(QByteArray()));
               stored && stored->node(node.id) != nullptr) {
        recorded =
            startCommandLine(profile, *stored->node(node.id), changes.areRolesSetInStartScript);
    }
    return findStartCommandChange(profile, node, changes, recorded,
                                  recorded.isEmpty() && hasEditedSettings(path, profile));
}

Result<> OfflineComparison::run(const NodeTask &task, const ProgressCallback &progress) const
{
    const auto compareNode = [&](int index, NodeChanges changes, const CancelCheck &isCancelled) {
        const NodeSource &source = m_nodeSources[index];
        if (baseline(index) == DiffBaseline::Folder && !changes.files.isEmpty() &&
            QFileInfo::exists(backupFolder(source.path)))
            takeOldValuesFromFolder(changes, source, m_work);
        return task(index, changes, isCancelled);
    };
    return forEachNode(m_work, m_nodeSources, compareNode, progress);
}

} // namespace das
