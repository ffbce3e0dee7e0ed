#include "change/deploymentinput.h"

#include "change/adminpassword.h"
#include "change/homechanges.h"
#include "node/previoushome.h"
#include "pack/backups.h"
#include "pack/deployedfiles.h"
#include "pack/packinspection.h"
#include "pack/packproduct.h"
#include "pack/snapshot.h"
#include "support/text.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSysInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns true if the node's snapshot (the saved copy of its configuration) is older than the last
/// deployment to the node. The time of that deployment is the modification time of the node's
/// backup folder. Always returns false for a node on another computer.
bool isSnapshotOutdatedByLocalDeployment(const NodePlan &node)
{
    const QFileInfo backupFolderInfo(backupFolder(node.folderOnThisComputer()));
    if (!backupFolderInfo.isReadable() ||
        backupFolderInfo.lastModified() < QFileInfo(node.snapshot).lastModified())
        return false;
    const Result<Snapshot> snapshot = openSnapshot(node.snapshot);
    return snapshot && snapshot->host == QSysInfo::machineHostName();
}

QStringList customUserStoresAt(const QString &path, const ProductProfile &profile)
{
    const Result<std::unique_ptr<PackSource>> pack = path.isEmpty() ? fail({}) : openPack(path);
    return pack ? customUserStores(**pack, profile) : QStringList();
}

} // namespace

DeploymentChangeCalculator::DeploymentChangeCalculator(const DeploymentInput &input)
    : m_input(input),
      m_nodeChangeCalculator(*input.profile, input.plan, input.secrets)
{
}

Result<NodeChanges> DeploymentChangeCalculator::changesFor(const NodeSource &nodeSource)
{
    Result<NodeChanges> changes = nodeSource.path == nodeSource.node.folderOnThisComputer()
                                      ? changesForInstallationFolder(nodeSource.node)
                                      : changesForPack(nodeSource);
    if (changes && changes->refusalReason.isEmpty())
        changes->refusalReason = userStoreMismatchReason(nodeSource);
    if (changes && changes->unchangedFiles && !m_input.replacesKey &&
        std::ranges::any_of(changes->files, replacesOwnKey))
        changes->refusalReason =
            Text::tr("%1 has a key of its own, which the plan's keystore would replace. To confirm "
                     "that, use --accept key-change")
                .arg(nodeSource.node.id);
    if (changes && !changes->refusalReason.isEmpty() && !m_input.isPreview)
        return fail(changes->refusalReason);
    if (changes && std::ranges::any_of(changes->files, replacesAdminPassword))
        changes->notes.append(adminPasswordChangeAdvice());
    // A snapshot shows what its node has, and with Secure Vault the files have no such values.
    if (changes && !changes->unchangedFiles && !m_input.plan.cluster.usesSecureVault) {
        changes->keepsAdminPassword = !m_input.newPasswordNames.contains(kAdminPasswordName);
        changes->keepsKey = !m_input.replacesKey;
    }
    return changes;
}

/// Returns an error message if a new node would lack the custom user stores, such as LDAP, that an
/// existing node has. Otherwise returns an empty string.
QString DeploymentChangeCalculator::userStoreMismatchReason(const NodeSource &nodeSource)
{
    const ProductProfile &profile = *m_input.profile;
    if (!nodeSource.node.templateNodeId.isEmpty())
        return {};
    if (!m_firstNodeWithCustomUserStore) {
        const auto nodeWithUserStores =
            std::ranges::find_if(m_input.plan.nodes, [&profile](const NodePlan &node) {
                return !customUserStoresAt(node.currentConfigurationPath(), profile).isEmpty();
            });
        m_firstNodeWithCustomUserStore =
            nodeWithUserStores == m_input.plan.nodes.end() ? NodePlan() : *nodeWithUserStores;
    }
    if (m_firstNodeWithCustomUserStore->id.isEmpty() ||
        hasEditedSettings(nodeSource.node.currentConfigurationPath(), profile))
        return {};
    const QStringList userStores =
        customUserStoresAt(m_firstNodeWithCustomUserStore->currentConfigurationPath(), profile);
    if (userStores == customUserStoresAt(nodeSource.path, profile))
        return {};
    return Text::tr("%1 would lack the user stores of %2 (%3). Choose the node whose settings it "
                    "takes (\"like\")")
        .arg(nodeSource.node.id, m_firstNodeWithCustomUserStore->id, userStores.join(u", "_s));
}

Result<NodeChanges> DeploymentChangeCalculator::changesForInstallationFolder(const NodePlan &node)
{
    if (!node.snapshot.isEmpty() && node.localFolder.isEmpty()) {
        // If the node's snapshot was taken on another host, the node is remote. Refuse it, because
        // a folder with the same path on this computer would not be the node's installation folder.
        const Result<Snapshot> snapshot = openSnapshot(node.snapshot);
        if (snapshot && snapshot->host != QSysInfo::machineHostName())
            return fail(Text::tr("%1 is on another host, %2; deploy over SSH, or create bundles")
                            .arg(node.id, snapshot->host));
    }
    m_pack.reset();
    return openPackOfProduct(*m_input.profile, node.folderOnThisComputer())
        .and_then([&](const auto &home) {
            return computeInstallationFolderChanges(m_nodeChangeCalculator, node, *home);
        });
}

Result<NodeChanges> DeploymentChangeCalculator::changesForPack(const NodeSource &nodeSource)
{
    if (!m_pack || m_packPath != nodeSource.path) {
        Result<std::unique_ptr<PackSource>> pack =
            openPackOfProduct(*m_input.profile, nodeSource.path);
        if (!pack)
            return tl::unexpected(pack.error());
        m_packPath = nodeSource.path;
        m_pack = std::move(*pack);
        m_nodeChangeCalculator.setPack(*m_pack);
    }
    return m_nodeChangeCalculator.changesFor(nodeSource.node);
}

Result<std::optional<Error>> findProductMismatch(const PackSource &pack,
                                                 const ProductProfile &profile)
{
    const Result<RecognisedPack> recognisedPack = recognisePack(pack, profile.id);
    if (!recognisedPack)
        return tl::unexpected(recognisedPack.error());
    const QString versionFilePath = pack.describe(u"bin/version.txt"_s);
    if (recognisedPack->profile == nullptr)
        return Error{recognisedPack->errorMessage, versionFilePath};
    if (recognisedPack->profile->id != profile.id)
        return Error{
            Text::tr("the pack is %1, but the plan is for %2; choose another pack or product")
                .arg(recognisedPack->profile->id, profile.id),
            versionFilePath};
    return std::nullopt;
}

Result<std::unique_ptr<PackSource>> openPackOfProduct(const ProductProfile &profile,
                                                      const QString &path)
{
    Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return pack;
    const Result<std::optional<Error>> mismatchError = findProductMismatch(**pack, profile);
    if (!mismatchError)
        return tl::unexpected(mismatchError.error());
    if (*mismatchError)
        return tl::unexpected(**mismatchError);
    return pack;
}

QList<NodeSource> nodeSourcesForBundles(const DeploymentInput &input)
{
    QList<NodeSource> nodeSources;
    for (const NodePlan &node : input.plan.nodes)
        nodeSources.append({node, node.snapshot.isEmpty() ? input.source : node.snapshot});
    return nodeSources;
}

bool isMissingOrEmpty(const QString &folder)
{
    // These are the rules of is_home_empty in resources/node/common.sh.
    static const QRegularExpression ignoredName(uR"(\A(das-setup-.*|lost\+found)\z)"_s);
    const QFileInfo info(folder);
    const QStringList names =
        QDir(folder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    return !info.exists() || QFileInfo::exists(backupFolder(folder) + u"/pack.ready"_s) ||
           QFileInfo::exists(backupFolder(folder) + u"/deleting"_s) ||
           (info.isDir() && names.filter(ignoredName).size() == names.size());
}

bool needsUnpacking(const NodePlan &node)
{
    return !node.localFolder.isEmpty() && isMissingOrEmpty(node.localFolder);
}

QList<NodeSource> currentNodeSources(const DeploymentInput &input)
{
    QList<NodeSource> nodeSources = nodeSourcesForBundles(input);
    std::optional<PreviousInstallationFinder> previousInstallationFinder;
    if (input.profile != nullptr)
        previousInstallationFinder.emplace(*input.profile, input.plan);
    for (auto &[node, path] : nodeSources) {
        if (needsUnpacking(node))
            continue;
        if (previousInstallationFinder && node.localFolder.isEmpty())
            node.localFolder = previousInstallationFinder->previousInstallationFolderOf(node);
        const bool prefersFolderOverSnapshot =
            node.snapshot.isEmpty() || !node.localFolder.isEmpty();
        if (prefersFolderOverSnapshot ? QFileInfo(node.folderOnThisComputer()).isDir()
                                      : isSnapshotOutdatedByLocalDeployment(node))
            path = node.folderOnThisComputer();
    }
    return nodeSources;
}

bool allNodesHavePasswords(const QList<NodeSource> &nodeSources, const ProductProfile &profile)
{
    return std::ranges::all_of(nodeSources, [&profile](const NodeSource &nodeSource) {
        const bool isConfiguredOutsideDasSetup =
            nodeSource.path == nodeSource.node.snapshot ||
            (nodeSource.path == nodeSource.node.folderOnThisComputer() &&
             readDeployedFiles(nodeSource.path).value_or(QList<DeployedFile>()).isEmpty());
        return isConfiguredOutsideDasSetup && hasEditedSettings(nodeSource.path, profile);
    });
}

Result<> forEachNode(const DeploymentInput &input, const QList<NodeSource> &nodes,
                     const NodeTask &task, const ProgressCallback &progress)
{
    DeploymentChangeCalculator calculator(input);
    bool wasCancelled = false;
    Result<> result;
    for (int index = 0; result && index < nodes.size(); ++index) {
        const CancelCheck isCancelled = [&] {
            wasCancelled = wasCancelled || (progress && !progress(index));
            return wasCancelled;
        };
        if (!isCancelled())
            result = calculator.changesFor(nodes[index]).and_then([&](const NodeChanges &changes) {
                return task(index, changes, isCancelled);
            });
        if (wasCancelled)
            return fail(Text::tr("stopped; nothing was changed"));
    }
    return result;
}

bool doBundlesKeepKey(const DeploymentInput &input)
{
    return hasKeystoreFile(input.plan) && !input.replacesKey &&
           !input.plan.cluster.usesSecureVault &&
           std::ranges::any_of(input.plan.nodes, &QString::isEmpty, &NodePlan::snapshot);
}

} // namespace das
