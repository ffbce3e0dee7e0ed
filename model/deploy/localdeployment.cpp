#include "deploy/localdeployment.h"

#include "apply/folderownerscope.h"
#include "cluster/clusterinspector.h"
#include "pack/packinspection.h"
#include "pack/packproduct.h"
#include "pack/unpack.h"
#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QProcess>

#include <algorithm>

namespace das {

namespace {

const QString kCheckOnlyOption = u"--check"_s;

/// Runs a command of node.sh for `node` on this computer, and returns its output.
Result<QList<KeyValueLine>> runLocalCommand(const ProductProfile &profile, const ClusterPlan &plan,
                                            const NodePlan &node, const QStringList &arguments)
{
    const QList<NodeChanges> startScriptChanges = predictStartScriptChanges(profile, plan);
    const NodeChanges &changes =
        *std::ranges::find(startScriptChanges, node.id, &NodeChanges::nodeId);
    const NodeOutput result = runOnThisComputer(
        {.host = {},
         .script = NodeScripts(profile, plan).scriptWithoutInstallOrSnapshot(node, changes),
         .arguments = arguments + QStringList{u"--porcelain"_s, node.home}},
        [] { return false; });
    const bool didCheckFindPendingChanges =
        arguments.contains(kCheckOnlyOption) && result.exitCode == 1;
    if (result.failure && !didCheckFindPendingChanges)
        return fail(result.failure->cause, node.home);
    return parseKeyValueOutput(result.output);
}

/// Fails if a server runs in the folder that a node is about to leave.
Result<> checkServerIsStopped(const ProductProfile &profile, const QString &nodeId,
                              const FolderMove &move)
{
    const Result<std::unique_ptr<PackSource>> folder = openPack(move.from);
    if (folder && serverProcessId(**folder, profile) != 0)
        return fail(Text::tr("stop the server of %1 first: it runs in %2, and moves to %3")
                        .arg(nodeId, move.from, move.to));
    return {};
}

Result<> checkLocalFolders(const DeploymentInput &work, const QList<LocalFolderChanges> &folders)
{
    QHash<QString, QString> nodeIdByFolder;
    for (const auto &[changes, needsPack, previousHome] : folders) {
        QString &nodeId = nodeIdByFolder[QDir::cleanPath(changes.home)];
        if (!nodeId.isEmpty() && (needsPack || !previousHome.isEmpty()))
            return fail(Text::tr("%1 and %2 have the same installation folder; choose another one")
                            .arg(nodeId, changes.nodeId),
                        changes.home);
        nodeId = changes.nodeId;
        if (needsPack && !QFileInfo(work.source).isFile())
            return fail(Text::tr("%1: unpack the product pack there, or choose its zip")
                            .arg(changes.nodeId),
                        changes.home);
        if (Result<> checked =
                checkServerIsStopped(*work.profile, changes.nodeId, {previousHome, changes.home});
            !checked)
            return checked;
    }
    return {};
}

/// Unpacks the product zip into the node's new installation folder. If the node is moving, the new
/// folder gets the owner of the old folder, because a move requires both to have the same owner.
Result<> unpackLocalFolder(const DeploymentInput &work, const LocalFolderChanges &folder,
                           const CancelCheck &isCancelled)
{
    const QString &home = folder.changes.home;
    return unpackPack(work.source, home, isCancelled).and_then([&]() -> Result<> {
        const QFileInfo previous(folder.previousHome);
        if (!previous.exists() || previous.ownerId() == QFileInfo(home).ownerId())
            return {};
        const QString owner = u"%1:%2"_s.arg(previous.ownerId()).arg(previous.groupId());
        if (QProcess::execute(u"chown"_s, {u"-hR"_s, owner, home}) != 0)
            return fail(Text::tr("cannot be given to the owner of %1; deploy as that user")
                            .arg(folder.previousHome),
                        home);
        return {};
    });
}

QList<BackupSet> listAppliedBackups(const QString &home)
{
    QList<BackupSet> backups = listBackups(home).value_or(QList<BackupSet>());
    backups.removeIf([](const BackupSet &backup) { return backup.state == BackupState::Restored; });
    return backups;
}

/// Moves a node to its new installation folder. Saves the plan in the resulting backup, because
/// undoing the move needs the plan.
Result<> moveNodeToNewFolder(const DeploymentInput &work, const LocalFolderChanges &folder,
                             QStringList &notes)
{
    const NodePlan &node = *work.plan.node(folder.changes.nodeId);
    const Result<QList<KeyValueLine>> output = runLocalCommand(
        *work.profile, work.plan, node, {u"move"_s, u"--from"_s, folder.previousHome});
    if (!output)
        return tl::unexpected(output.error());
    for (const QString &file : valuesForKey(*output, "update_notes"_L1))
        notes.append(node.id + u": "_s + readUpdateNotesHint(file));
    const FolderOwnerScope actAsFolderOwner({node.home});
    const QList<BackupSet> backups = listAppliedBackups(node.home);
    return backups.isEmpty()
               ? Result<>()
               : writeMetadataFile(backups.last(), kBackupPlanFileName, planToJson(work.plan));
}

/// Describes a deployment that has moved a node into an installation folder.
struct FolderMoveUndoInfo {
    QString previousHome;
    /// The name of the backup that preceded the move, or "-" if there is none.
    QString restoreTo;
    Result<ClusterPlan> plan;
};

/// If the last deployment moved a node from another installation folder into `home`, returns the
/// data needed to undo the move. The move and the file changes each create a backup, so the two
/// newest backups are examined.
std::optional<FolderMoveUndoInfo> findLastMoveIntoFolder(const QString &home)
{
    const FolderOwnerScope actAsFolderOwner({home});
    QList<BackupSet> backups = listAppliedBackups(home);
    const auto readBackupFile = [](const BackupSet &backup, const QString &name) {
        return readRegularFile(backup.folder() + u'/' + name).value_or(QByteArray());
    };
    const QByteArray plan =
        backups.isEmpty() ? QByteArray() : readBackupFile(backups.last(), kBackupPlanFileName);
    for (int i = 0; i < (plan.isEmpty() ? 1 : 2) && !backups.isEmpty(); ++i) {
        const BackupSet backup = backups.takeLast();
        const QString from =
            valuesForKey(parseKeyValueOutput(readBackupFile(backup, u"deployment"_s)), "from"_L1)
                .value(0);
        if (!from.isEmpty() && readBackupFile(backup, kBackupPlanFileName) == plan)
            return FolderMoveUndoInfo{from, backups.isEmpty() ? u"-"_s : backups.last().name,
                                      planFromJson(plan, {})};
    }
    return std::nullopt;
}

/// Moves a node back to its previous installation folder, using the plan saved in the backup.
/// `options` are passed on to the helper script node.sh.
///
/// The folder's owner could have tampered with the saved plan. This is harmless, because node.sh
/// changes only the links and systemd units that already point to this folder.
Result<> undoLocalFolderMove(const QString &home, const FolderMoveUndoInfo &move,
                             const QStringList &options)
{
    const QStringList arguments = QStringList{u"undo"_s, u"--to"_s, move.restoreTo} + options;
    const ProductProfile *profile = move.plan ? profileById(move.plan->product) : nullptr;
    for (NodePlan node : move.plan ? move.plan->nodes : QList<NodePlan>()) {
        if (profile == nullptr || QFileInfo(node.home) != QFileInfo(home))
            continue;
        node.home = QFileInfo(home).absoluteFilePath();
        if (Result<> checked = checkServerIsStopped(*profile, node.id, {home, move.previousHome});
            !checked)
            return checked;
        return runLocalCommand(*profile, *move.plan, node, arguments).map([](const auto &) {});
    }
    return fail(Text::tr("the node has moved here from %1; undo that over SSH, or run \"sh "
                         "das-setup/node.sh undo\" in this folder")
                    .arg(move.previousHome),
                home);
}

Result<> checkNodeHasNotMoved(const QString &home)
{
    const Result<RecognisedPack> recognisedPack =
        openPack(home).and_then([](const auto &pack) { return recognisePack(*pack, {}); });
    const QString folderMovedTo = recognisedPack && recognisedPack->profile != nullptr
                                      ? findRelocatedInstallation(*recognisedPack->profile, home)
                                      : QString();
    if (folderMovedTo.isEmpty())
        return {};
    return fail(Text::tr("the node has moved to %1; use that folder instead").arg(folderMovedTo),
                home);
}

} // namespace

std::optional<FolderMove> localFolderMove(const NodeSource &source, const ClusterPlan &plan)
{
    if (source.node.localFolder == plan.node(source.node.id)->localFolder)
        return std::nullopt;
    return FolderMove{source.node.localFolder, source.node.home};
}

Result<LocalDeploymentResult> deployLocally(const DeploymentInput &work,
                                            const QList<LocalFolderChanges> &folders,
                                            const ProgressCallback &progress)
{
    if (const Result<> checked = checkLocalFolders(work, folders); !checked)
        return tl::unexpected(checked.error());
    QList<HomeChanges> changes;
    for (const LocalFolderChanges &folder : folders) {
        const auto isCancelledByUser = [&] { return progress && !progress(int(changes.size())); };
        if (const Result<> unpacked = folder.needsUnpacking
                                          ? unpackLocalFolder(work, folder, isCancelledByUser)
                                          : Result<>();
            !unpacked)
            return tl::unexpected(unpacked.error());
        changes.append(folder.changes);
    }
    QStringList notes;
    for (const LocalFolderChanges &folder : folders) {
        if (const Result<> moved = folder.previousHome.isEmpty()
                                       ? Result<>()
                                       : moveNodeToNewFolder(work, folder, notes);
            !moved)
            return tl::unexpected(moved.error());
    }
    return deployToInstallationFolders(changes, planToJson(work.plan), progress)
        .map([&notes](const QList<DeployedFolder> &homes) {
            return LocalDeploymentResult{homes, notes};
        });
}

Result<RestoreOutcome> undoLocally(const QStringList &homes, EditedFilePolicy editedFilePolicy)
{
    QMap<QString, FolderMoveUndoInfo> undoInfoByMovedFolder;
    QStringList unmovedFolders;
    for (const QString &home : homes) {
        if (const Result<> checked = checkNodeHasNotMoved(home); !checked)
            return tl::unexpected(checked.error());
        if (const std::optional<FolderMoveUndoInfo> move = findLastMoveIntoFolder(home))
            undoInfoByMovedFolder.insert(home, *move);
        else
            unmovedFolders.append(home);
    }
    QStringList options;
    if (editedFilePolicy == EditedFilePolicy::Replace)
        options.append(u"--force"_s);
    // First check that every moved node can move back, so that a failure is detected before any
    // folder is restored.
    for (const auto &[home, move] : undoInfoByMovedFolder.asKeyValueRange()) {
        if (const Result<> checked =
                undoLocalFolderMove(home, move, options + QStringList(kCheckOnlyOption));
            !checked)
            return tl::unexpected(checked.error());
    }
    Result<RestoreOutcome> outcome = restoreInstallationFolders(unmovedFolders, editedFilePolicy);
    if (!outcome || !outcome->edited.isEmpty())
        return outcome;
    for (const auto &[home, move] : undoInfoByMovedFolder.asKeyValueRange()) {
        if (const Result<> undone = undoLocalFolderMove(home, move, options); !undone)
            return tl::unexpected(undone.error());
        outcome->homes.append(
            {.home = move.previousHome, .backup = {}, .files = {}, .folderMovedBackFrom = home});
    }
    return outcome;
}

} // namespace das
