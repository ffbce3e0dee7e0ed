#include "setup/review/pendingchanges.h"

#include "base/plan/timezones.h"
#include "base/profile/startline.h"
#include "base/support/log.h"
#include "base/support/oneline.h"
#include "setup/change/adminpassword.h"
#include "setup/change/secretchoice.h"

#include <algorithm>

namespace das {

DAS_LOGGING_CATEGORY(lcReview, "review")

namespace {

/// Returns the greatest restart that an edit of `file` needs. Servers need not restart together if
/// they form no cluster yet, or if they turn out to have the new time zone already.
RestartNeed restartNeedOf(const FileChange &file, const PendingChanges &pending)
{
    RestartNeed need = file.changes.isEmpty() ? RestartNeed::ThisServer : RestartNeed::None;
    for (const Change &change : file.changes) {
        const bool mayMeetOthers =
            pending.changes.effects.enablesClustering ||
            (change.editId == kServerTimeZoneEditId && !pending.timeZoneChange);
        need = std::max(need, mayMeetOthers ? std::min(change.restartNeed, RestartNeed::ThisServer)
                                            : change.restartNeed);
    }
    return need;
}

/// Returns the value of Baseline::unconfirmedPaths. The server's user can forge a node's records,
/// so the other nodes are asked too.
QStringList findUnconfirmedPaths(const NodeInstallation &node, const Installations &state)
{
    QMap<QString, QString> deployedHashes;
    const InstalledBundle installed = node.history.installed();
    for (const RecordedFile &file : installed.files)
        deployedHashes[file.path] = file.installed;
    const auto canConfirm = [&node](const NodeInstallation &other) {
        return other.node != node.node && other.history.isDeployed();
    };
    const bool hasWitness = std::ranges::any_of(state.nodes, canConfirm);
    QStringList paths = deployedHashes.keys();
    paths.removeIf([&](const QString &path) {
        const auto confirms = [&](const NodeInstallation &other) {
            return canConfirm(other) && other.fileHashes.value(path) == deployedHashes[path];
        };
        const bool isShared = hasWitness && (path.endsWith(".jar"_L1) || path.endsWith(".jks"_L1));
        return !node.fileHashes.contains(path) ||
               (node.fileHashes[path] == deployedHashes[path] &&
                (!isShared || std::ranges::any_of(state.nodes, confirms)));
    });
    return paths;
}

/// Returns true if a process in `observedZone` gets another zone through `change`, or if that is
/// unknown.
bool movesClock(const TimeZoneChange &change, const QString &observedZone,
                const NodeInstallation &state)
{
    const QString before = observedZone.isEmpty() ? change.before : observedZone;
    return !isSameTimeZone(before.isEmpty() ? state.hostTimeZone : before,
                           change.after.isEmpty() ? state.hostTimeZone : change.after);
}

/// Returns the change of the start command that `node` gets together with `changes`, if any.
///
/// `recorded` is the command of the node's last deployment, or an empty string. If it is empty and
/// the node `isConfigured` nevertheless, a command that turns a role off counts as a change.
std::optional<StartCommandChange> findStartCommandChange(const ProductProfile &profile,
                                                         const NodePlan &node,
                                                         const ChangeSet &changes,
                                                         const QString &recorded, bool isConfigured)
{
    const QString planned = startCommandLine(profile, node, changes.areRolesSetInStartScript);
    const bool limitsRoles =
        !launcherOptions(profile, node, changes.areRolesSetInStartScript).isEmpty();
    if (recorded.isEmpty() ? !(isConfigured && limitsRoles) : recorded == planned)
        return std::nullopt;
    return StartCommandChange{oneLine(recorded), planned};
}

} // namespace

RestartNeed PendingChanges::restartNeed() const
{
    if (timeZoneChange)
        return RestartNeed::AllServersTogether;
    RestartNeed need =
        changesStartCommand() || changesIndexId() ? RestartNeed::ThisServer : RestartNeed::None;
    for (const PendingFileChange &file : files)
        need = std::max(need, file.restartNeed);
    return need;
}

std::optional<TimeZoneChange> findTimeZoneChange(const ProductProfile &profile,
                                                 const QList<FileChange> &files,
                                                 const NodeInstallation &state,
                                                 const std::optional<ClusterPlan> &nextPlan)
{
    std::optional<TimeZoneChange> change =
        findChangedTimeZoneSetting(profile, files, kServerTimeZoneEditId);
    if (change && movesClock(*change, state.serverTimeZone, state))
        return change;
    change = findChangedTimeZoneSetting(profile, files, kExecutorTimeZoneEditId);
    if (!change || !movesClock(*change, state.executorTimeZone, state))
        return std::nullopt;
    // The executors' setting also comes and goes with the role of an analyzer.
    const std::optional<ClusterPlan> stored = state.history.storedPlan();
    return stored && nextPlan && stored->cluster.timeZone == nextPlan->cluster.timeZone
               ? std::nullopt
               : change;
}

PendingChanges pendingChangesOf(const DeploymentInput &input, const Baseline &baseline,
                                const ChangeSet &changes, const NodeInstallation &state)
{
    const ProductProfile &profile = *input.profile;
    PendingChanges pending{.changes = changes, .baseline = baseline.kind};
    pending.startCommand = findStartCommandChange(profile, baseline.node, changes,
                                                  state.history.startCommand(), !changes.isNew);
    if (!changes.isNew || state.hasRun)
        pending.timeZoneChange = findTimeZoneChange(profile, changes.files, state, input.plan);
    for (const FileChange &file : changes.files)
        pending.files.append(
            {.path = file.path,
             .restartNeed = restartNeedOf(file, pending),
             .replacesPassword = changes.effects.pathsWithOnlyNewPassword.contains(file.path)});
    return pending;
}

PasswordRequest passwordRequestFor(const DeploymentInput &input, const Comparison &comparison)
{
    PasswordRequest request{.names = namesOf(comparison.passwords, Password::State::Missing),
                            .offersFurtherUsers =
                                comesFromUser(comparison.passwords, kDatabasePasswordName)};
    if (comparison.isFirstAdminPassword && !input.plan.security.adminPasswordExists)
        request.generatableNames.append(kAdminPasswordName);
    if (comparison.isFirstClusterPassword && !input.plan.security.clusterPasswordExists)
        request.generatableNames.append(kClusterPasswordName);
    return request;
}

void addRequestedPasswords(DeploymentInput &input, const PasswordRequest &request,
                           const Secrets &answer)
{
    input.secrets.insert(answer);
    for (const QString &name : answer.keys()) {
        if (!request.names.contains(name))
            input.newPasswordNames.append(name);
    }
}

void markBaselines(QList<Baseline> &baselines, const Installations &state)
{
    for (Baseline &baseline : baselines) {
        const NodeInstallation *node = state.find(baseline.node.id);
        baseline.belongsToOtherCluster =
            node != nullptr && !node->history.bundles.isEmpty() && !node->history.isDeployed();
        if (node != nullptr)
            baseline.unconfirmedPaths = findUnconfirmedPaths(*node, state);
    }
}

void markMissedDeployments(Comparison &comparison, const NodeAgreement &agreement)
{
    for (const auto &[node, pending] : comparison.pending.asKeyValueRange()) {
        // A copy does not show what its node has now.
        if (agreement.missedDeployments.contains(node) && !pending.changes.isNew &&
            pending.baseline != BaselineKind::Copy)
            pending.missed = agreement.missedDeployments[node];
    }
}

Result<Comparison> compareWithPlan(DeploymentInput input, const QList<Baseline> &baselines,
                                   const QList<Baseline> &known, const Installations &state,
                                   const ProgressCallback &progress)
{
    input.isPreview = true;
    ChangeCalculator calculator(input, known);
    Comparison comparison;
    const auto addNode = [&](int index, const ChangeSet &changes) {
        qCDebug(lcReview) << changes.nodeId << "has" << changes.files.size() << "files to change";
        comparison.passwords += changes.passwords;
        comparison.needsFirstKeyPair |= changes.awaitsKeyPair;
        comparison.pending.insert(changes.nodeId, pendingChangesOf(input, baselines[index], changes,
                                                                   *state.find(changes.nodeId)));
        return Result<>();
    };
    return forEachNode(calculator, baselines, addNode, progress).transform([&] {
        // The plan does not show the passwords of a node's other folder.
        const bool areAllFoldersKnown =
            std::ranges::all_of(state.nodes, &QString::isEmpty, &NodeInstallation::otherHome);
        comparison.isFirstAdminPassword = areAllFoldersKnown &&
                                          comesFromUser(comparison.passwords, kAdminPasswordName) &&
                                          !calculator.hasAnyMember(hasOwnAdminPassword);
        comparison.isFirstClusterPassword =
            areAllFoldersKnown && comesFromUser(comparison.passwords, kClusterPasswordName) &&
            !calculator.hasAnyMember(hasClusterPassword);
        comparison.needsFirstKeyPair &=
            areAllFoldersKnown &&
            std::ranges::none_of(state.nodes, [](const NodeInstallation &node) {
                return node.history.isDeployed() && node.history.installed().hasKeystore();
            });
        return comparison;
    });
}

} // namespace das
