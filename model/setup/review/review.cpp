#include "setup/review/review.h"

#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/profile/poolsettings.h"
#include "base/profile/purging.h"
#include "base/support/oneline.h"
#include "base/support/remedy.h"
#include "base/support/text.h"
#include "operate/status/indexgap.h"
#include "setup/change/clusterkey.h"
#include "setup/change/previoushome.h"
#include "setup/run/deploymentrun.h"

#include <QDir>
#include <QLocale>

#include <algorithm>

namespace das {

namespace {

/// Returns the receivers that the run starts or restarts. A first deployment has none, because no
/// publisher waits for its servers yet.
QStringList startingReceivers(const DeploymentRun &run)
{
    const bool isNewCluster = std::ranges::none_of(run.state.nodes, [](const NodeState &node) {
        return node.isRunning() || node.history.isDeployed() || !node.indexId.isEmpty();
    });
    QStringList receivers;
    for (const StepBatch &batch : isNewCluster ? QList<StepBatch>() : run.schedule.batches) {
        for (const auto &[node, action] : batch) {
            const bool starts = std::holds_alternative<StartServer>(action) &&
                                (run.schedule.stopsServers || !run.state.find(node)->isRunning());
            if ((starts || std::holds_alternative<RestartServer>(action)) &&
                run.nodeClient.node(node).roles.testFlag(Role::Receiver))
                receivers.append(node);
        }
    }
    receivers.removeDuplicates();
    return receivers;
}

/// Returns a warning about the events that may be lost while the deployment stops and starts
/// servers (facts: event processing, lost events).
QString eventLossWarning(const DeploymentRun &run)
{
    QStringList sentences;
    QStringList openReceivers = startingReceivers(run);
    const qsizetype guardedCount = openReceivers.removeIf(
        [&run](const QString &node) { return run.guardedReceivers.contains(node); });
    if (!openReceivers.isEmpty())
        sentences +=
            {Text::tr("While a receiver starts, the events that reach it can be lost without an "
                      "error, including all that the publishers have queued."),
             run.mayCloseEventPorts() ? Text::tr("The event ports cannot be closed on %1.")
                                            .arg(openReceivers.join(u", "_s))
                                      : Text::tr("Closing the event ports prevents most of that.")};
    else if (guardedCount > 0)
        sentences.append(Text::tr("A temporary firewall rule keeps Thrift and binary clients away "
                                  "from each starting receiver. Events can still be lost if a "
                                  "client's queue fills up, or if they arrive in another way."));
    if (run.schedule.stopsServers && run.isReceiverScheduledFor<StopServer>())
        sentences.append(Text::tr("Events can be lost until the receivers run again. Stop the "
                                  "clients first if every event counts."));
    if (run.schedule.stopsServers && !canReindex(*run.input.profile))
        sentences.append(
            Text::tr("Searches can miss events that arrive meanwhile, and this version "
                     "cannot index them again."));
    if (run.schedule.stopsServers)
        sentences.append(Text::tr("A running Spark script can fail."));
    return sentences.join(u' ');
}

/// Returns true if an undo gives a node that stays in use its previous keystore. The key in a
/// backup is unknown, so this includes the undo of a renewed certificate.
bool restoresKeystore(const DeploymentRun &run, const NodeStep &step)
{
    const QString restoreTo = backupNameToRestoreTo(step.action);
    if (restoreTo.isEmpty() || restoreTo == "-"_L1)
        return false;
    return std::ranges::any_of(
        run.state.find(step.node)->history.bundles, [&restoreTo](const InstalledBundle &bundle) {
            return bundle.name > restoreTo &&
                   !bundle.changedPaths.filter(u"/wso2carbon.jks"_s).isEmpty();
        });
}

/// Returns a sentence for each database that servers have used and that the plan replaces.
QStringList describeReplacedDatabases(const ClusterState &state, const Comparison &comparison)
{
    QStringList sentences;
    for (const NodeState &node : state.nodes) {
        if (comparison.pending.value(node.node).files.isEmpty())
            continue;
        for (const ReplacedDatabase &database : node.replacedDatabases) {
            const QString title = databaseTitle(database.purpose);
            sentences.append(database.byteCount > 0
                                 ? Text::tr("%1: %2 replaces the file %3 on %4, which holds %5.")
                                       .arg(title, database.after, database.before, node.node,
                                            QLocale().formattedDataSize(database.byteCount, 0))
                                 : Text::tr("%1: %2 replaces %3, whose contents are unknown.")
                                       .arg(title, database.after, database.before));
        }
    }
    sentences.removeDuplicates();
    if (!sentences.isEmpty())
        sentences.append(
            Text::tr("The old databases stay untouched, and DAS Setup copies no data."));
    return sentences;
}

/// Adds Review::replacementWarnings, with their risks.
void addReplacements(Review &review, const ClusterState &state, const NodeAgreement &agreement,
                     const Comparison &comparison)
{
    const auto warn = [&review](Risk risk, const QString &sentence) {
        review.replacementWarnings.append(sentence);
        if (!review.risks.contains(risk))
            review.risks.append(risk);
    };
    for (const QString &node : agreement.foreignNodes)
        warn(Risk::OtherCluster,
             Text::tr("The folder of %1 belongs to another cluster.").arg(node));
    for (const NodeState &node : state.nodes) {
        if (comparison.pending.contains(node.node) && node.history.isDeployed() &&
            !node.otherNode.isEmpty())
            warn(Risk::OtherNode,
                 Text::tr("The folder of %1 was deployed as %2.").arg(node.node, node.otherNode));
    }
    for (const QString &sentence : describeReplacedDatabases(state, comparison))
        warn(Risk::DataLeftBehind, sentence);
}

/// Returns true if the run takes back the first installation of a node.
bool removesNode(const DeploymentRun &run)
{
    return std::ranges::any_of(run.state.nodes, [&run](const NodeState &node) {
        return node.history.isDeployed() && restoreTargetOf(run.schedule, node.node) == "-"_L1;
    });
}

/// Returns the risks of the scheduled actions. `risksOfChanges` follow from the comparison.
QList<Risk> risksOfRun(const DeploymentRun &run, const QList<Risk> &risksOfChanges)
{
    if (run.schedule.batches.isEmpty() || run.isControllingServers())
        return {};
    QList<Risk> risks = risksOfChanges;
    if (!run.isUndo())
        risks += run.result.hostRisks;
    const auto restoresKey = [&run](const StepBatch &batch) {
        return std::ranges::any_of(
            batch, [&run](const NodeStep &step) { return restoresKeystore(run, step); });
    };
    if (std::ranges::any_of(run.schedule.batches, restoresKey))
        risks.append(Risk::KeyChange);
    if (run.isUndo() && removesNode(run))
        risks.append(Risk::RemoveCluster);
    std::ranges::sort(risks);
    return risks;
}

/// Adds what changes on a node whose plan is replaced. Nodes can have different plans, for example
/// after a deployment that has failed.
void addSettings(Review &review, const ClusterPlan &before, const ClusterPlan &after)
{
    for (const SettingChange &change : changedSettings(before, after)) {
        if (!review.settings.contains(change))
            review.settings.append(change);
    }
}

/// Names the settings that datasources get although the plan has not changed, because an earlier
/// version of DAS Setup did not write them.
void noteNewDatasourceSettings(Review &review, const QList<FileChange> &files)
{
    const auto gains = [&files](const char *text) {
        return std::ranges::any_of(files, [text](const FileChange &file) {
            return file.after.count(text) > file.before.count(text);
        });
    };
    if (gains("<maxAge>20000<"))
        review.notes.append(
            Text::tr(
                "The datasources get these pool settings, to survive failures of the database: %1")
                .arg(poolSettingsAsXml(missingPoolSettings({}, {}))));
    for (const char *parameter : {"failOverReadOnly", "targetServerType", "connectTimeout"}) {
        if (gains(parameter))
            review.notes.append(
                Text::tr("The JDBC URLs get the parameter %1.").arg(QLatin1StringView(parameter)));
    }
    review.notes.removeDuplicates();
}

void addEffects(Review &review, const SettingEffects &effects)
{
    review.changedPasswordNames += effects.changedPasswordNames;
    review.changedPasswordNames.removeDuplicates();
    review.newRetentionDays = std::max(review.newRetentionDays, effects.newRetentionDays);
}

NodeReview reviewOfNode(const PendingChanges &pending, const NodeState &state)
{
    const ChangeSet &changes = pending.changes;
    NodeReview node{.files = changes.files,
                    .editedPaths = state.editedPaths() + changes.editedPaths,
                    .overwrittenPaths = changes.overwrittenPaths,
                    .startCommand = pending.startCommand,
                    .isNew = changes.isNew,
                    .baseline = pending.baseline,
                    .peerId = changes.peerId,
                    .notes = changes.notes,
                    .refusalReason = changes.refusalReason};
    node.editedPaths.removeDuplicates();
    node.isOutOfStep = pending.missed || pending.cloneOrigin;
    if (pending.missed)
        node.notes.append(pending.missed->text());
    if (pending.changesIndexId())
        node.notes.append(Text::tr("It has the index node ID of %1, and gets its own")
                              .arg(pending.cloneOrigin->node));
    for (const PendingFileChange &file : pending.files)
        node.effects.append(file.effect);
    return node;
}

/// Adds the notes and the risks of one node's `changes`.
void addNotesAndRisks(Review &review, const ChangeSet &changes, const NodeState &state,
                      const ProductProfile &profile)
{
    if (!changes.keyNote.isEmpty())
        review.notes.append(changes.keyNote);
    if (!changes.peerId.isEmpty() && changes.peerId != changes.nodeId)
        review.notes.append(Text::tr("%1 gets the settings, the passwords, the key and the jars "
                                     "of %2.")
                                .arg(changes.nodeId, changes.peerId));
    if (state.history.isDeployed())
        noteNewDatasourceSettings(review, changes.files);
    // An empty folder has no key to lose, even if the product pack contains a custom one.
    if (state.isInstalled && replacesOwnKey(changes, profile) &&
        !review.risks.contains(Risk::KeyChange))
        review.risks.append(Risk::KeyChange);
    if (changes.drivers.mayDowngrade && !review.risks.contains(Risk::OlderDriver))
        review.risks.append(Risk::OlderDriver);
    if (changes.drivers.replacesSharedJar && !review.risks.contains(Risk::SharedDriver))
        review.risks.append(Risk::SharedDriver);
}

/// Returns a sentence if `node` has had another installation folder on its host. `deployed` is the
/// plan that is in effect, if it is known.
QString describeChangedHome(const NodePlan &node, const NodeState &state,
                            const std::optional<ClusterPlan> &deployed)
{
    const QString text = Text::tr("%1 was installed in %2, but the plan has %3.");
    if (!state.otherHome.isEmpty())
        return text.arg(node.id, state.otherHome, node.folderOnThisComputer());
    QString home;
    if (const NodePlan *before = deployed ? deployed->node(node.id) : nullptr;
        before != nullptr && before->ip == node.ip)
        home = before->home;
    else if (!node.importedFrom.startsWith(u'/') && !state.history.isDeployed())
        home = node.importedFrom.section(u':', 1);
    return home.isEmpty() || node.home.isEmpty() ||
                   QDir::cleanPath(home) == QDir::cleanPath(node.home)
               ? QString()
               : text.arg(node.id, oneLine(home), node.home);
}

QString changedHomeWarning(QStringList sentences)
{
    sentences.removeAll(QString());
    if (!sentences.isEmpty())
        sentences.append(Text::tr(
            "DAS Setup copies nothing from the old folder. The index, the embedded databases, the "
            "applications and your own settings stay there, unless you copy them as the page "
            "\"Update the product pack\" of the guide shows. Never run the servers of both "
            "folders."));
    return sentences.join(u' ');
}

void noteWhatIsPurged(Review &review, const ProductProfile &profile)
{
    review.purgesSparkResults = plannedPurgedTables(profile) == kPurgeAllTablesPatterns;
}

/// Returns the deployments that are in effect on the nodes of `plan`.
QList<PastDeployment> historyOfPlanNodes(ClusterState state, const ClusterPlan &plan)
{
    state.nodes.removeIf(
        [&plan](const NodeState &node) { return plan.node(node.node) == nullptr; });
    return deploymentHistory(state);
}

/// Returns what the restored `files` of a node mean.
SettingEffects effectsOfRestoring(const QList<FileChange> &files, const ProductProfile &profile)
{
    HomeInMemory current;
    for (const FileChange &file : files) {
        if (!file.isBinary)
            current.files.insert(file.path, {file.before});
    }
    return compareSettings(profile, current, withChanges(current, files));
}

/// Returns the keys of the `settings` that reverse what a deployment in `history` has changed.
QStringList keysThatRevertHistory(const QList<SettingChange> &settings,
                                  const QList<PastDeployment> &history)
{
    QStringList keys;
    for (const PastDeployment &deployment : history) {
        for (const SettingChange &past : deployment.settings) {
            const auto change = std::ranges::find(settings, past.key, &SettingChange::key);
            if (change != settings.end() && change->after == past.before)
                keys.append(past.key);
        }
    }
    keys.removeDuplicates();
    return keys;
}

void addRestoredNode(Review &review, const DeploymentRun &run, const NodeStep &step,
                     const QList<PastDeployment> &history)
{
    const NodeState &state = *run.state.find(step.node);
    if (review.resumesOperation &&
        state.history.lastBackupName() == backupNameToRestoreTo(step.action))
        return;
    NodeReview &node = review.filesByNode[step.node];
    node.files = run.restoredFiles.value(step.node);
    node.editedPaths = state.editedPaths();
    addEffects(review, effectsOfRestoring(node.files, *run.input.profile));
    node.restoredBackup = state.history.lastBackupName();
    for (const PastDeployment &deployment : history) {
        if (deployment.backups.value(step.node) == node.restoredBackup)
            review.lastDeployment = deployment;
    }
    const auto kept = std::ranges::find(state.history.bundles, backupNameToRestoreTo(step.action),
                                        &InstalledBundle::name);
    if (kept != state.history.bundles.end() && !kept->startCommand.isEmpty() &&
        kept->startCommand != state.history.startCommand())
        node.startCommand = {oneLine(state.history.startCommand()), oneLine(kept->startCommand)};
    const std::optional<ClusterPlan> current = state.history.storedPlan();
    const std::optional<ClusterPlan> previous =
        state.history.storedPlan(backupNameToRestoreTo(step.action));
    if (current && previous)
        addSettings(review, *current, *previous);
    if (const auto change = findTimeZoneChange(*run.input.profile, node.files, state, previous);
        change && (previous || state.hasRun))
        review.timeZoneWarning = describeTimeZoneChange(*change, review.isFilesOnly);
}

void noteMissedPasswords(Review &review, const Comparison &comparison)
{
    if (std::ranges::any_of(comparison.pending,
                            [](const PendingChanges &node) { return node.missed.has_value(); }))
        review.notes = QStringList{Text::tr("A node that has missed a deployment keeps its "
                                            "passwords, unless you enter others."),
                                   remedyText(Remedy::UnifyPasswords)} +
                       review.notes;
}

void addComparisonOfRun(Review &review, const DeploymentRun &run)
{
    addComparison(review, run.input, run.state, run.agreement, run.comparison);
    review.restsOnOneNode |= run.restsOnOneNode;
    const auto copiesPeer = [](const NodeReview &node) { return !node.peerId.isEmpty(); };
    if (run.input.isPreview && !run.isFilesOnly() &&
        std::ranges::any_of(review.filesByNode, copiesPeer))
        review.notes.append(Text::tr("Only the deployment reads all files that a new node copies, "
                                     "so its review can name further ones."));
    if (review.lastDeployment && !review.isFilesOnly && !run.schedule.batches.isEmpty() &&
        std::ranges::none_of(run.state.nodes, &NodeState::isRunning))
        review.notes.append(Text::tr("No server is running. The deployment starts them."));
}

} // namespace

void addComparison(Review &review, const DeploymentInput &input, const ClusterState &state,
                   const NodeAgreement &agreement, const Comparison &comparison)
{
    const QList<PastDeployment> history = historyOfPlanNodes(state, input.plan);
    if (!history.isEmpty())
        review.lastDeployment = history.last();
    review.passwords = comparison.passwords;
    review.risks = risksOfPlan(input.plan);
    QList<ClusterPlan> comparedPlans;
    QStringList changedHomes;
    for (const NodePlan &planned : input.plan.nodes) {
        const auto pending = comparison.pending.constFind(planned.id);
        if (pending == comparison.pending.constEnd())
            continue;
        const NodeState &nodeState = *state.find(planned.id);
        NodeReview &node = review.filesByNode[planned.id] = reviewOfNode(*pending, nodeState);
        addNotesAndRisks(review, pending->changes, nodeState, *input.profile);
        if (const ChangeSet &changes = pending->changes; !changes.unrecordedPaths.isEmpty()) {
            node.notes.append(
                Text::tr("It also gets these files of %1, which no deployment is known to have "
                         "written in this form: %2")
                    .arg(changes.peerId, oneLine(changes.unrecordedPaths.join(u", "_s))));
            // The user has chosen a named peer, and controls the folders on this computer.
            review.restsOnOneNode |= planned.templateNodeId.isEmpty() &&
                                     changes.peerId != planned.id && !review.isFilesOnly;
        }
        if (!node.isNew || history.isEmpty())
            addEffects(review, pending->changes.effects);
        if (const std::optional<TimeZoneChange> &change = pending->timeZoneChange)
            review.timeZoneWarning = describeTimeZoneChange(*change, review.isFilesOnly);
        // Without the nodes, a plan that would change nothing on them is no difference.
        const bool isAffected =
            !review.isFilesOnly || pending->changesNode() || pending->installsBundle;
        const std::optional<ClusterPlan> stored =
            isAffected ? nodeState.history.storedPlan() : std::nullopt;
        node.hasStoredPlan = stored.has_value();
        changedHomes.append(describeChangedHome(
            planned, nodeState,
            nodeState.history.isDeployed() || history.isEmpty() ? stored : history.last().plan));
        if (stored && !comparedPlans.contains(*stored)) {
            comparedPlans.append(*stored);
            addSettings(review, *stored, input.plan);
        }
    }
    noteMissedPasswords(review, comparison);
    review.changedHomeWarning = changedHomeWarning(changedHomes);
    addReplacements(review, state, agreement, comparison);
    std::ranges::sort(review.risks);
    review.revertedKeys = keysThatRevertHistory(review.settings, history);
    review.notes.removeDuplicates();
    noteWhatIsPurged(review, *input.profile);
}

Review reviewOfRun(const DeploymentRun &run)
{
    Review review{.kind = run.request.kind,
                  .isFilesOnly = run.isFilesOnly(),
                  .resumesOperation = run.schedule.resumesOperation,
                  .observedAt = run.state.nodes.value(0, {}).observedAt,
                  .nodes = run.result.nodes,
                  .notes = run.notes,
                  .hasUnreachableFormerNodes = !run.schedule.unreachableFormerNodes.isEmpty(),
                  .stopsServers = run.schedule.stopsServers,
                  .stopsAllServers = run.schedule.stopsAllServers,
                  .startsReceiver = !startingReceivers(run).isEmpty(),
                  .eventLossWarning = eventLossWarning(run)};
    if (!run.isUndo() && !run.isControllingServers())
        addComparisonOfRun(review, run);
    if (run.schedule.mixesDatabasePasswords)
        review.notes.prepend(
            Text::tr("Stop all servers before you continue. Otherwise they restart one at a time, "
                     "and the change of the database password can block their start."));
    const QList<PastDeployment> history =
        run.isUndo() ? historyOfPlanNodes(run.state, run.input.plan) : QList<PastDeployment>();
    for (const StepBatch &batch : run.schedule.batches) {
        for (const NodeStep &step : batch) {
            if (run.input.plan.node(step.node) == nullptr)
                ++review.removedNodeCount;
            else if (!backupNameToRestoreTo(step.action).isEmpty())
                addRestoredNode(review, run, step, history);
            if (run.isFilesOnly() && run.state.find(step.node)->isRunning() &&
                !std::holds_alternative<LockNode>(step.action))
                review.unmanagedServers.append(step.node);
        }
    }
    if (run.isUndo())
        noteWhatIsPurged(review, *run.input.profile);
    if (!run.isFilesOnly())
        addRepairsToReview(review, run);
    review.risks = risksOfRun(run, review.risks);
    return review;
}

} // namespace das
