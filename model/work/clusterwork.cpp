#include "work/clusterwork.h"

#include "apply/backupset.h"
#include "apply/homechanges.h"
#include "apply/writtenfiles.h"
#include "change/adminpassword.h"
#include "home/previoushome.h"
#include "pack/packproduct.h"
#include "pack/packsurvey.h"
#include "pack/snapshot.h"
#include "support/text.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QSysInfo>

#include <algorithm>

namespace das {

namespace {

/// Whether the node of a snapshot is on this computer, and was deployed to since.
bool isDeployedHere(const NodePlan &node)
{
    const QFileInfo backups(backupFolder(node.folderOnThisComputer()));
    if (!backups.isReadable() || backups.lastModified() < QFileInfo(node.snapshot).lastModified())
        return false;
    const Result<Snapshot> snapshot = openSnapshot(node.snapshot);
    return snapshot && snapshot->host == QSysInfo::machineHostName();
}

QStringList userStoresAt(const QString &path, const ProductProfile &profile)
{
    const Result<std::unique_ptr<PackSource>> pack = path.isEmpty() ? fail({}) : openPack(path);
    return pack ? customUserStores(**pack, profile) : QStringList();
}

} // namespace

WorkChanges::WorkChanges(const ClusterWork &work)
    : m_work(work),
      m_changes(*work.profile, work.plan, work.secrets)
{
}

Result<NodeChanges> WorkChanges::of(const NodeStart &start)
{
    Result<NodeChanges> changes =
        start.path == start.node.folderOnThisComputer() ? ofHome(start.node) : ofPack(start);
    if (changes && changes->refusalReason.isEmpty())
        changes->refusalReason = userStoreRefusal(start);
    if (changes && !changes->refusalReason.isEmpty() && !m_work.isPreview)
        return fail(changes->refusalReason);
    if (changes && std::ranges::any_of(changes->files, replacesAdminPassword))
        changes->notes.append(adminPasswordChangeAdvice());
    return changes;
}

/// Returns why a new node must not be deployed if it would get other user stores than its peers.
QString WorkChanges::userStoreRefusal(const NodeStart &start)
{
    const ProductProfile &profile = *m_work.profile;
    if (!start.node.templateNodeId.isEmpty())
        return {};
    if (!m_nodeWithUserStores) {
        const auto peer = std::ranges::find_if(m_work.plan.nodes, [&profile](const NodePlan &node) {
            return !userStoresAt(node.snapshotOrHomePath(), profile).isEmpty();
        });
        m_nodeWithUserStores = peer == m_work.plan.nodes.end() ? NodePlan() : *peer;
    }
    if (m_nodeWithUserStores->id.isEmpty() ||
        hasEditedSettings(start.node.snapshotOrHomePath(), profile))
        return {};
    const QStringList stores = userStoresAt(m_nodeWithUserStores->snapshotOrHomePath(), profile);
    if (stores == userStoresAt(start.path, profile))
        return {};
    return Text::tr("%1 would lack the user stores of %2 (%3). Choose the node whose settings it "
                    "takes (\"like\")")
        .arg(start.node.id, m_nodeWithUserStores->id, stores.join(u", "_s));
}

Result<NodeChanges> WorkChanges::ofHome(const NodePlan &node)
{
    if (!node.snapshot.isEmpty() && node.localFolder.isEmpty()) {
        // This computer may have a folder of the same name.
        const Result<Snapshot> snapshot = openSnapshot(node.snapshot);
        if (snapshot && snapshot->host != QSysInfo::machineHostName())
            return fail(Text::tr("%1 is on another host, %2; deploy over SSH, or create bundles")
                            .arg(node.id, snapshot->host));
    }
    m_pack.reset();
    return openPackOf(*m_work.profile, node.folderOnThisComputer()).and_then([&](const auto &home) {
        return changesOfHome(m_changes, node, *home);
    });
}

Result<NodeChanges> WorkChanges::ofPack(const NodeStart &start)
{
    if (!m_pack || m_path != start.path) {
        Result<std::unique_ptr<PackSource>> pack = openPackOf(*m_work.profile, start.path);
        if (!pack)
            return tl::unexpected(pack.error());
        m_path = start.path;
        m_pack = std::move(*pack);
        m_changes.setPack(*m_pack);
    }
    return m_changes.changesFor(start.node);
}

Result<std::optional<Error>> refusalOf(const PackSource &pack, const ProductProfile &profile)
{
    const Result<RecognisedPack> recognised = recognisePack(pack, profile.id);
    if (!recognised)
        return tl::unexpected(recognised.error());
    const QString place = pack.describe(u"bin/version.txt"_s);
    if (recognised->profile == nullptr)
        return Error{recognised->errorMessage, place};
    if (recognised->profile->id != profile.id)
        return Error{
            Text::tr("the pack is %1, but the plan is for %2; choose another pack or product")
                .arg(recognised->profile->id, profile.id),
            place};
    return std::nullopt;
}

Result<std::unique_ptr<PackSource>> openPackOf(const ProductProfile &profile, const QString &path)
{
    Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return pack;
    const Result<std::optional<Error>> refusal = refusalOf(**pack, profile);
    if (!refusal)
        return tl::unexpected(refusal.error());
    if (*refusal)
        return tl::unexpected(**refusal);
    return pack;
}

QList<NodeStart> startsOfBundles(const ClusterWork &work)
{
    QList<NodeStart> starts;
    for (const NodePlan &node : work.plan.nodes)
        starts.append({node, node.snapshot.isEmpty() ? work.source : node.snapshot});
    return starts;
}

bool isMissingOrEmpty(const QString &folder)
{
    const QFileInfo info(folder);
    return !info.exists() || (info.isDir() && QDir(folder).isEmpty(QDir::AllEntries | QDir::Hidden |
                                                                   QDir::NoDotAndDotDot));
}

bool needsUnpacking(const NodePlan &node)
{
    return !node.localFolder.isEmpty() && isMissingOrEmpty(node.localFolder);
}

QList<NodeStart> startsAsTheyAre(const ClusterWork &work)
{
    QList<NodeStart> starts = startsOfBundles(work);
    std::optional<PreviousHomeFinder> finder;
    if (work.profile != nullptr)
        finder.emplace(*work.profile, work.plan);
    for (auto &[node, path] : starts) {
        if (needsUnpacking(node))
            continue;
        if (finder && node.localFolder.isEmpty())
            node.localFolder = finder->previousHomeOf(node);
        const bool prefersFolder = node.snapshot.isEmpty() || !node.localFolder.isEmpty();
        if (prefersFolder ? QFileInfo(node.folderOnThisComputer()).isDir() : isDeployedHere(node))
            path = node.folderOnThisComputer();
    }
    return starts;
}

bool haveOwnPasswords(const QList<NodeStart> &starts, const ProductProfile &profile)
{
    return std::ranges::all_of(starts, [&profile](const NodeStart &start) {
        const bool isOwn =
            start.path == start.node.snapshot ||
            (start.path == start.node.folderOnThisComputer() &&
             readDeployedFiles(start.path).value_or(QList<DeployedFile>()).isEmpty());
        return isOwn && hasEditedSettings(start.path, profile);
    });
}

Result<> forEachNode(const ClusterWork &work, const QList<NodeStart> &nodes,
                     const std::function<NodeTask()> &newTask, const Progress &begin)
{
    return runJobs(static_cast<int>(nodes.size()), begin, [&]() -> JobWorker {
        return [&nodes, task = newTask(), changes = std::make_shared<WorkChanges>(work)](
                   int job, const CancelCheck &isCancelled) {
            return changes->of(nodes[job]).and_then([&](const NodeChanges &node) {
                return task(job, node, isCancelled);
            });
        };
    });
}

} // namespace das
