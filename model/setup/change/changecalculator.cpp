#include "setup/change/changecalculator.h"

#include "base/pack/drivers.h"
#include "base/pack/vaultinspection.h"
#include "base/plan/storedplan.h"
#include "base/support/text.h"
#include "setup/change/adminpassword.h"
#include "setup/change/driverchanges.h"
#include "setup/change/nodesettings.h"
#include "setup/change/ownfiles.h"
#include "setup/change/peerfiles.h"
#include "setup/change/recordedfiles.h"
#include "setup/change/secretchoice.h"
#include "setup/change/vaultnotes.h"
#include "setup/change/withdrawal.h"
#include "setup/records/nodeagreement.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

bool hasOriginalSettings(const PackSource &files, const ProductProfile &profile)
{
    return PackFiles(files, profile).editedFiles().isEmpty();
}

bool hasVault(const NodeFiles &files, const ProductProfile &profile)
{
    PackFiles settings(files.current(), profile);
    return hasSecureVault(profile, settings);
}

/// Returns true if a node's installation folder is, on this computer, that of another cluster. Two
/// clusters usually have the same path, and no password or key may pass from one to the other.
bool isFolderOfOtherCluster(const ClusterPlan &plan, const Baseline &baseline,
                            const NodeFiles &files)
{
    return baseline.kind == BaselineKind::Folder && files.hasRecord() &&
           !baseline.node.wasImported() && files.record().identity.domain != plan.cluster.domain &&
           !std::ranges::contains(plan.nodes, files.record().identity.address, &NodePlan::ip);
}

/// Fails if the plan describes a Secure Vault that `files` lack. `name` says whose files they are.
Result<> checkPlannedVaultExists(const DeploymentInput &input, const NodeFiles &files,
                                 const QString &name)
{
    if (!input.plan.cluster.usesSecureVault || hasVault(files, *input.profile))
        return {};
    return failAtPlanSetting(
        u"cluster/secureVault"_s,
        {Text::tr("%1 has no Secure Vault").arg(name) + u". "_s + vaultSetupAdvice()});
}

/// Returns the changes that `applier` makes for `node` with the passwords that it needs.
Result<ChangeSet> applyPlanWithPasswords(PlanApplier &applier, const DeploymentInput &input,
                                         const NodePlan &node, const NodeFiles *configured,
                                         bool keepsPasswords)
{
    return applier.neededPasswordNames(node).and_then([&](const QStringList &neededNames) {
        return applier.apply(node,
                             choosePasswords(input, node, neededNames, configured, keepsPasswords));
    });
}

} // namespace

ChangeCalculator::ChangeCalculator(const DeploymentInput &input, QList<Baseline> known)
    : m_input(input),
      m_profile(*input.profile),
      m_known(std::move(known))
{
}

Result<ChangeSet> ChangeCalculator::changesFor(const Baseline &baseline)
{
    Result<ChangeSet> changes = uncheckedChangesFor(baseline);
    if (!changes)
        return changes;
    const QStringList missingNames = namesOf(changes->passwords, Password::State::Missing);
    if (!m_input.isPreview && !missingNames.isEmpty())
        return fail(missingPasswordMessage(missingNames.first()));
    if (!m_input.isPreview && !changes->refusalReason.isEmpty())
        return fail(changes->refusalReason);
    if (!m_input.isPreview && changes->awaitsKeyPair)
        return fail(missingKeyPairMessage());
    for (FileChange &file : changes->files) {
        if (!file.isBinary && !file.isNew)
            file.bytesInPack = bytesInPack(file.path);
    }
    if (changes->isNew)
        changes->effects = {.usesNewDatabase = changes->effects.usesNewDatabase,
                            .enablesClustering = true,
                            .newRetentionDays = m_input.plan.eventStore.eventRetentionDays};
    return changes;
}

/// Returns a file of the product pack, or nothing if the pack is missing or is a node's own folder.
QByteArray ChangeCalculator::bytesInPack(const QString &path)
{
    if (!m_packForDiffs) {
        const auto isFolderOfNode = [pack = QFileInfo(m_input.source)](const Baseline &baseline) {
            return baseline.kind != BaselineKind::Pack && QFileInfo(baseline.path) == pack;
        };
        const bool isUsable =
            !m_input.source.isEmpty() && std::ranges::none_of(m_known, isFolderOfNode);
        if (!isUsable)
            m_packForDiffs = nullptr;
        else
            m_packForDiffs =
                m_pack ? m_pack->source() : das::openPack(m_input.source).value_or(nullptr);
    }
    if (m_packForDiffs.value() != nullptr && !m_bytesInPackByPath.contains(path))
        m_bytesInPackByPath.insert(path, bytesOrEmpty(*m_packForDiffs.value(), path));
    return m_bytesInPackByPath.value(path);
}

QHash<QString, CopiedPeer> ChangeCalculator::copiedPeers(const QList<Baseline> &baselines)
{
    QHash<QString, CopiedPeer> peers;
    for (const Baseline &baseline : baselines) {
        const Member *peer = findPeer(baseline.node);
        if (peer == nullptr || uncheckedChangesFor(baseline).value_or(ChangeSet()).peerId.isEmpty())
            continue;
        PackInspectionResult files = inspectPackFiles(peer->files.current(), m_profile);
        files.path = peer->baseline.path;
        peers.insert(baseline.node.id, {peer->baseline.node.id, files});
    }
    return peers;
}

bool ChangeCalculator::hasAnyMember(bool (*hasSetting)(PackFiles &files))
{
    return std::ranges::any_of(members(), [&](const Member &member) {
        PackFiles settings(member.files.current(), m_profile);
        return hasSetting(settings);
    });
}

/// Returns the nodes that have been deployed or imported, or whose files have clustering turned on,
/// and those that the plan names as a peer. A node whose files cannot be read is left out,
/// because its own changes report that.
const QList<ChangeCalculator::Member> &ChangeCalculator::members()
{
    if (m_members)
        return *m_members;
    m_members.emplace();
    for (const Baseline &baseline : std::as_const(m_known)) {
        const Result<NodeFiles> files =
            baseline.kind == BaselineKind::Pack || baseline.belongsToOtherCluster
                ? fail({})
                : openBaseline(baseline, m_profile);
        if (!files || isFolderOfOtherCluster(m_input.plan, baseline, *files))
            continue;
        PackFiles settings(files->current(), m_profile);
        const bool isMember = files->hasRecord() || baseline.node.wasImported() ||
                              settings.value(u"clustering.enable"_s).text != "false"_L1;
        const bool isNamed =
            std::ranges::count(m_input.plan.nodes, baseline.node.id, &NodePlan::templateNodeId) > 0;
        const bool isConfigured = isMember && !settings.editedFiles().isEmpty();
        if (isConfigured || isNamed)
            m_members->append({baseline, *files, isConfigured,
                               hasOriginalSettings(files->original(), m_profile)});
    }
    QMap<QString, NodeHistory> histories;
    for (const Member &member : std::as_const(*m_members)) {
        const NodePlan &node = member.baseline.node;
        histories[node.id] = readHistoryOfFiles(member.files.current(),
                                                {m_input.plan.cluster.domain, node.ip, node.home});
    }
    const NodeAgreement agreement =
        compareNodeHistories(m_input.plan, histories, NodePlace::Folders);
    for (Member &member : *m_members)
        member.hasMissedDeployment = agreement.missedDeployments.contains(member.baseline.node.id);
    return *m_members;
}

/// Returns the value of InstalledSettings::isManaged for a member with `files`.
bool ChangeCalculator::isManaged(const NodeFiles &files)
{
    return files.hasRecord() && std::ranges::none_of(m_input.plan.nodes, &NodePlan::wasImported) &&
           std::ranges::all_of(members(), &Member::wasSetUpFromPack);
}

/// Returns the member whose files `node` should equal, or nullptr. That is the one which the plan
/// names. Otherwise it has missed no deployment if possible, and is the node itself, or else
/// preferably one with the same roles.
const ChangeCalculator::Member *ChangeCalculator::findPeer(const NodePlan &node)
{
    const Member *peer = nullptr;
    const auto rank = [&node](const Member &member) {
        const NodePlan &other = member.baseline.node;
        return std::tuple(other.id == node.templateNodeId, !member.hasMissedDeployment,
                          other.id == node.id, other.roles == node.roles);
    };
    for (const Member &member : members()) {
        if ((member.isConfigured || member.baseline.node.id == node.templateNodeId) &&
            (peer == nullptr || rank(member) > rank(*peer)))
            peer = &member;
    }
    return peer;
}

/// Opens the product pack once. Users also choose a node's folder as the pack, and write it later.
/// Bundles then start from its originals, so that the settings of that node reach no other one.
Result<NodeFiles> ChangeCalculator::openPack(bool isForBundle)
{
    if (m_pack)
        return *m_pack;
    return openBaseline({{}, m_input.source}, m_profile).transform([&](const NodeFiles &pack) {
        m_pack = isForBundle && pack.hasRecord() ? pack.asProductPack() : pack;
        m_packApplier.emplace(m_profile, m_input.plan, m_pack->current(),
                              FileOrigin{.isNew = true});
        return *m_pack;
    });
}

/// Returns the changes of a node, even if they lack a password or have a refusal reason.
Result<ChangeSet> ChangeCalculator::uncheckedChangesFor(const Baseline &baseline)
{
    const Result<NodeFiles> files = baseline.kind == BaselineKind::Pack
                                        ? openPack(baseline.isForBundle)
                                        : openBaseline(baseline, m_profile);
    if (!files)
        return std::unexpected(files.error());
    const bool isNewNode =
        baseline.kind == BaselineKind::Pack ||
        (!files->hasRecord() && hasOriginalSettings(files->current(), m_profile));
    Result<ChangeSet> changes =
        isNewNode ? changesOfNewNode(baseline, *files) : changesOfConfiguredNode(baseline, *files);
    if (!changes)
        return changes;
    keepOneVersionOfLibraries(m_profile, m_input.plan,
                              baseline.listedJars.value_or(jarPathsIn(files->current(), m_profile)),
                              files->current(), *changes);
    if (baseline.isForBundle && baseline.kind != BaselineKind::Pack && !changes->isNew)
        changes->startsFromCopy = true;
    addRecord(baseline, *files, *changes);
    return changes;
}

/// Adds to `changes`, which start from `files`, what the node's next record needs.
void ChangeCalculator::addRecord(const Baseline &baseline, const NodeFiles &files,
                                 ChangeSet &changes)
{
    const bool isPack = baseline.kind == BaselineKind::Pack;
    if (isPack && m_settingsOfPack.isEmpty())
        m_settingsOfPack = readNodeSettings(m_profile, files.current());
    changes.settings =
        findNodeSettings(m_profile, m_input.plan, baseline.node, files.current(),
                         isPack ? m_settingsOfPack : readNodeSettings(m_profile, files.current()),
                         files.record(), changes);
    changes.bundledFiles = findBundledFiles(m_input, baseline, files, changes);
    if (!isPack)
        changes.followedDeployment = files.hasRecord() ? files.record().deployment : u"-"_s;
}

Result<ChangeSet> ChangeCalculator::changesOfConfiguredNode(const Baseline &baseline,
                                                            const NodeFiles &files)
{
    return checkPlannedVaultExists(m_input, files, baseline.node.id).and_then([&] {
        return withdrawAndApplyPlan(
            m_input, baseline.node, files,
            {.isNew = baseline.belongsToOtherCluster, .isManaged = isManaged(files)});
    });
}

/// Returns the changes of a node whose `files` are those of the product pack. The node copies the
/// peer that the plan names. Without a name, it copies a peer only if that loses nothing, and is
/// otherwise told what it lacks.
Result<ChangeSet> ChangeCalculator::changesOfNewNode(const Baseline &baseline,
                                                     const NodeFiles &files)
{
    const NodePlan &node = baseline.node;
    const Member *peer = findPeer(node);
    const bool namesPeer = !node.templateNodeId.isEmpty();
    // The plan's product pack can have settings of its own, which a copy would replace.
    if ((peer == nullptr && !namesPeer) || !hasOriginalSettings(files.current(), m_profile))
        return changesOfNewNodeFromOriginals(baseline, files, peer);
    if (namesPeer && (peer == nullptr || peer->baseline.node.id != node.templateNodeId))
        return fail(Text::tr("%1 takes the settings of %2, whose files are not on this computer; "
                             "deploy over SSH, or import a copy of the configuration of %2")
                        .arg(node.id, node.templateNodeId));
    if (namesPeer)
        return changesOfNewNodeFromPeer(node, files, *peer);

    if (canCopyUnasked(baseline, *peer)) {
        Result<ChangeSet> copied = changesOfNewNodeFromPeer(node, files, *peer);
        if (!copied || baseline.kind != BaselineKind::Folder ||
            !replacesEditedFile(baseline, *copied, *peer))
            return copied;
    }
    Result<ChangeSet> changes = changesOfNewNodeFromOriginals(baseline, files, peer);
    if (changes)
        noteDifferencesFromPeer(files, *peer, *changes);
    return changes;
}

/// Returns the changes of a new node that starts from its own `files`. `peer` can be nullptr.
Result<ChangeSet> ChangeCalculator::changesOfNewNodeFromOriginals(const Baseline &baseline,
                                                                  const NodeFiles &files,
                                                                  const Member *peer)
{
    const NodePlan &node = baseline.node;
    if (peer != nullptr && hasVault(peer->files, m_profile) && !hasVault(files, m_profile))
        return fail(Text::tr("%1 would start from the product pack, and lack the cluster's Secure "
                             "Vault. For a new node, choose the node whose settings it takes "
                             "(\"like\"). For the bundle of an existing node, import a copy of its "
                             "configuration")
                        .arg(node.id));
    if (baseline.kind != BaselineKind::Pack)
        return checkPlannedVaultExists(m_input, files, node.id).and_then([&] {
            return withdrawAndApplyPlan(m_input, node, files, {.isNew = !node.wasImported()});
        });
    return checkPlannedVaultExists(m_input, files, Text::tr("The product pack")).and_then([&] {
        return applyPlanWithPasswords(*m_packApplier, m_input, node,
                                      peer == nullptr ? nullptr : &peer->files, false);
    });
}

/// Returns true if the new node of `baseline` copies `peer` although the plan does not ask for it.
bool ChangeCalculator::canCopyUnasked(const Baseline &baseline, const Member &peer) const
{
    // The copies would replace the node's own edits. A later bundle fits a node only if it starts
    // from the same files as the first one.
    if (baseline.differsFromPack || (baseline.isForBundle && peer.wasSetUpFromPack))
        return false;
    // A colleague who lacks the plan's pack is asked for it, because the node needs the peer's key.
    const bool mayAskForPack = !m_input.source.isEmpty() && !baseline.node.wasImported();
    return baseline.kind != BaselineKind::Node || mayAskForPack ||
           QFileInfo::exists(m_input.source);
}

/// Returns true if the copies of `peer` in `changes` replace a file that somebody has edited in the
/// new node's folder. That is known only if the product pack or the peer has the original file.
bool ChangeCalculator::replacesEditedFile(const Baseline &baseline, const ChangeSet &changes,
                                          const Member &peer)
{
    const Result<NodeFiles> pack = openPack(baseline.isForBundle);
    const OverlayPack original = peer.files.original();
    return (pack || peer.wasSetUpFromPack) &&
           std::ranges::any_of(changes.files, [&](const FileChange &file) {
               return !file.isNew && file.before != bytesOrEmpty(original, file.path) &&
                      !(pack && file.before == bytesOrEmpty(pack->current(), file.path));
           });
}

/// Returns the changes of a new node with the original `files` that copies `peer`.
Result<ChangeSet> ChangeCalculator::changesOfNewNodeFromPeer(const NodePlan &node,
                                                             const NodeFiles &files,
                                                             const Member &peer)
{
    // Over SSH, a node does not send most of the files that the copies replace.
    if (files.sentFiles() != nullptr && !QFileInfo::exists(m_input.source))
        return fail(describeMissingPack(m_input, node.id));
    const Result<NodeFiles> original =
        files.sentFiles() == nullptr ? files : openPack(/*isForBundle=*/false);
    if (!original)
        return std::unexpected(original.error());
    const NodePlan &peerNode = peer.baseline.node;
    if (const Result<> vaultCheck = checkPlannedVaultExists(m_input, peer.files, peerNode.id);
        !vaultCheck)
        return std::unexpected(vaultCheck.error());
    // The values that belong to the peer alone, such as its heap size, are the model for the node.
    const QStringList importedSettings = peerNode.id == node.id
                                             ? peerNode.importedSettings
                                             : withoutSettingsOfNode(peerNode.importedSettings);
    const Result<HomeInMemory> copies =
        withdrawSettings(m_profile, m_input.plan, node, peer.files, importedSettings)
            .and_then([&](const QList<FileChange> &withdrawn) {
                return filesToCopyFromPeer(m_profile, m_input.plan, peerNode, peer.files, withdrawn,
                                           node);
            });
    if (!copies)
        return std::unexpected(copies.error());

    OverlayPack start(original->current());
    // Over SSH, the first comparison finds the peer, and knows only the names of its jars.
    for (const QString &path : copies->listedPaths)
        start.setFile(path, PackFile());
    for (const auto &[path, file] : copies->files.asKeyValueRange())
        start.setFile(path, PackFile{file.bytes});
    const bool keepsKey = !reasonToKeepKey(m_profile, m_input.plan, peer.files).isEmpty();
    PlanApplier applier(m_profile, m_input.plan, start,
                        {.isManaged = isManaged(peer.files),
                         .isCopyOfPeer = peerNode.id != node.id,
                         .keepsKey = keepsKey});
    const NodePlan namedNode =
        withNamesForCopiedFiles(node, m_profile, m_input.plan, peerNode, *copies);
    return applyPlanWithPasswords(applier, m_input, namedNode, &peer.files, true)
        .and_then([&](ChangeSet changes) {
            changes.isNew = true;
            changes.startsFromCopy = peer.baseline.kind == BaselineKind::Copy;
            QStringList &unrecorded = changes.unrecordedPaths;
            unrecorded = findUnrecordedCopies(*copies, peer.files, peer.baseline.unconfirmedPaths,
                                              original->current(), changes);
            // This check does not depend on the peer's record, which the servers' user can forge.
            const OverlayPack result = withChanges(start, changes.files);
            const QList<FileChange> planned =
                changesWithoutPeer(namedNode, *original, result, keepsKey);
            unrecorded += filesWithUnplannedLines(
                m_profile, result, original->current(),
                planned + changesWithoutPeer(peerNode, *original, result, keepsKey));
            unrecorded.removeDuplicates();
            unrecorded.sort();
            if (peerNode.roles != node.roles &&
                bytesOrEmpty(peer.files.current(), m_profile.launcher) !=
                    bytesOrEmpty(original->current(), m_profile.launcher))
                changes.notes.append(Text::tr("%1 is not copied, because %2 has other roles")
                                         .arg(m_profile.launcher, peerNode.id));
            changes.notes +=
                uncopiedEmptyFileNotes(m_profile, peerNode.id, peer.files, original->current());
            if (peerNode.id != node.id)
                changes.notes +=
                    notesAboutMentionsOfPeer(m_profile, m_input.plan, peerNode, node, *copies,
                                             withChanges(original->current(), planned), changes);
            return addCopiedFiles(m_profile, m_input.plan, peerNode, peer.files, *copies,
                                  original->current(), changes)
                .transform([&changes] { return changes; });
        });
}

/// Returns the changes that the plan would make to the `original` files of `node` if it copied
/// nothing but the jars in `files`. They tell which lines of a copied file the plan explains.
QList<FileChange> ChangeCalculator::changesWithoutPeer(const NodePlan &node,
                                                       const NodeFiles &original,
                                                       const PackSource &files, bool keepsKey)
{
    // A colleague may lack the plan's jars, which the node gets from its peer.
    OverlayPack withJars(original.current());
    for (const QString &folder : {m_profile.driverFolder, m_profile.osgiBundleFolder}) {
        for (const QString &name : files.fileNames(folder))
            withJars.setFile(folder + u'/' + name, PackFile());
    }
    PlanApplier applier(m_profile, m_input.plan, withJars, {.isNew = true, .keepsKey = keepsKey});
    return applyPlanWithPasswords(applier, m_input, node, nullptr, false)
        .value_or(ChangeSet())
        .files;
}

/// Names what a node that starts from its `original` files lacks, compared with `peer`. Refuses the
/// changes if that is a user store, because the node would then not know the cluster's users.
void ChangeCalculator::noteDifferencesFromPeer(const NodeFiles &original, const Member &peer,
                                               ChangeSet &changes)
{
    const NodePlan &peerNode = peer.baseline.node;
    const QStringList userStores = customUserStores(peer.files.current(), m_profile);
    if (changes.refusalReason.isEmpty() && !peer.wasSetUpFromPack && !userStores.isEmpty() &&
        userStores != customUserStores(original.current(), m_profile))
        changes.refusalReason =
            Text::tr("%1 would lack the user stores of %2 (%3). Choose the node whose settings it "
                     "takes (\"like\")")
                .arg(changes.nodeId, peerNode.id, userStores.join(u", "_s));

    QStringList paths = peer.files.editedPaths();
    if (!peer.wasSetUpFromPack && peer.files.sentFiles() != nullptr) {
        PlanApplier applier(m_profile, m_input.plan, original.current(), {.isNew = true});
        const Result<ChangeSet> asPlanned =
            applyPlanWithPasswords(applier, m_input, peerNode, nullptr, false);
        paths += filesWithOwnSettings(
            m_profile, *peer.files.sentFiles(),
            withChanges(original.current(), asPlanned.value_or(ChangeSet()).files));
    }
    paths.removeDuplicates();
    if (!paths.isEmpty())
        changes.notes.append(Text::tr("It starts from the product pack, so it lacks what was "
                                      "changed by hand on %1, in: %2")
                                 .arg(peerNode.id, paths.join(u", "_s)));
}

QString describeMissingPack(const DeploymentInput &input, const QString &nodeId)
{
    return input.source.isEmpty()
               ? Text::tr("%1 is a new node; choose a product pack").arg(nodeId)
               : Text::tr("%1 is a new node, and needs the product pack, which is missing: %2")
                     .arg(nodeId, input.source);
}

Result<> forEachNode(ChangeCalculator &calculator, const QList<Baseline> &baselines,
                     const NodeTask &task, const ProgressCallback &progress)
{
    for (int index = 0; index < baselines.size(); ++index) {
        if (progress && !progress(index))
            return fail(Text::tr("stopped; nothing was changed"));
        const Result<ChangeSet> changes = calculator.changesFor(baselines[index]);
        if (!changes)
            return std::unexpected(changes.error());
        if (Result<> result = task(index, *changes); !result)
            return result;
    }
    return {};
}

} // namespace das
