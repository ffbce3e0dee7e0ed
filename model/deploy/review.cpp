#include "deploy/review.h"

#include "change/clusterkey.h"
#include "deploy/deploymentrun.h"
#include "plan/databases.h"
#include "profile/poolsettings.h"
#include "profile/purging.h"
#include "support/oneline.h"
#include "support/text.h"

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
                run.inspector.node(node).roles.testFlag(Role::Receiver))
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
    if (run.schedule.stopsServers)
        sentences.append(Text::tr("Searches can miss events that arrive meanwhile until the index "
                                  "is rebuilt, and a running Spark script can fail."));
    return sentences.join(u' ');
}

/// Returns true if an undo gives a node that stays in use its previous keystore. The key in a
/// backup is unknown, so this includes the undo of a renewed certificate.
bool restoresKeystore(const DeploymentRun &run, const NodeStep &step)
{
    const QString restoreTo = backupNameToRestoreTo(step.action);
    if (restoreTo.isEmpty() || restoreTo == "-"_L1)
        return false;
    QList<Backup> restored = run.state.find(step.node)->history.backups;
    restored.removeIf([&restoreTo](const Backup &backup) { return backup.name <= restoreTo; });
    return hasDeployedKeystore(restored);
}

/// Returns a sentence for each database that servers have used and that the run replaces.
QStringList describeReplacedDatabases(const DeploymentRun &run)
{
    QStringList sentences;
    for (const QString &node : run.nodeIds()) {
        if (run.pending.value(node).files.isEmpty())
            continue;
        for (const ReplacedDatabase &database : run.state.find(node)->replacedDatabases) {
            const QString title = databaseTitle(database.purpose);
            sentences.append(database.byteCount > 0
                                 ? Text::tr("%1: %2 replaces the file %3 on %4, which holds %5.")
                                       .arg(title, database.after, database.before, node,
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

/// Returns a sentence for each installation folder of the cluster that the run turns into another
/// node.
QStringList describeReplacedNodes(const DeploymentRun &run)
{
    QStringList sentences;
    for (const QString &node : run.nodeIds()) {
        const NodeState &state = *run.state.find(node);
        if (run.pending.contains(node) && state.history.isDeployed() && !state.otherNode.isEmpty())
            sentences.append(
                Text::tr("The folder of %1 was deployed as %2.").arg(node, state.otherNode));
    }
    return sentences;
}

/// Returns true if the run removes a node, and no node has a deployment afterwards.
bool removesCluster(const DeploymentRun &run)
{
    QStringList deployedNodes;
    for (const NodeState &node : run.state.nodes) {
        if (node.history.isDeployed())
            deployedNodes.append(node.node);
    }
    for (const StepBatch &batch : run.schedule.batches) {
        for (const auto &[node, action] : batch) {
            if (backupNameToRestoreTo(action) == "-"_L1)
                deployedNodes.removeOne(node);
        }
    }
    return deployedNodes.isEmpty() && !run.schedule.removedNodes.isEmpty();
}

/// Returns the risks of the scheduled actions, which change `filesByNode`.
QList<Risk> risksOfRun(const DeploymentRun &run, const QMap<QString, NodeReview> &filesByNode)
{
    if (run.schedule.batches.isEmpty() || run.isControllingServers())
        return {};
    bool replacesKey = false;
    for (const StepBatch &batch : run.schedule.batches) {
        for (const NodeStep &step : batch)
            replacesKey = replacesKey || restoresKeystore(run, step);
    }
    for (const auto &[id, node] : filesByNode.asKeyValueRange()) {
        // An empty folder has no key to lose, even if the product pack contains a custom one.
        if (!run.isUndo() && !run.state.find(id)->needsProductUnpacked)
            replacesKey = replacesKey || std::ranges::any_of(node.files, replacesOwnKey);
    }
    QList<Risk> risks;
    if (!run.isUndo())
        risks = risksOfPlan(run.work.plan) + run.result.hostRisks;
    if (!run.isUndo() && !run.foreignNodes.isEmpty())
        risks.append(Risk::OtherCluster);
    if (!describeReplacedNodes(run).isEmpty())
        risks.append(Risk::OtherNode);
    if (!describeReplacedDatabases(run).isEmpty())
        risks.append(Risk::DataLeftBehind);
    if (replacesKey)
        risks.append(Risk::KeyChange);
    if (run.isUndo() && removesCluster(run))
        risks.append(Risk::RemoveCluster);
    return risks;
}

/// Returns the paths of the files that no longer have the content that a deployment gave them.
QStringList findEditedPaths(const NodeState &node)
{
    QMap<QString, QString> deployedHashes;
    for (const Backup &backup : node.history.backups) {
        for (const BackupFileRecord &file : backup.files)
            deployedHashes[file.path] = file.after;
        if (backup.isInterrupted)
            return {};
    }
    QStringList paths;
    for (const auto &[path, hash] : deployedHashes.asKeyValueRange()) {
        if (node.fileHashes.value(path, hash) != hash)
            paths.append(path);
    }
    return paths;
}

bool hasChangeWithId(const QList<FileChange> &files, QLatin1StringView idPrefix)
{
    return std::ranges::any_of(files, [idPrefix](const FileChange &file) {
        return std::ranges::any_of(file.changes, [idPrefix](const Change &change) {
            return change.editId.startsWith(idPrefix);
        });
    });
}

/// Returns the name of the password that `change` writes into the file `path`, or an empty string
/// if the change only repeats a password that another file has too.
QString passwordNameOf(const Change &change, const QString &path)
{
    if (change.editId == "admin.password"_L1)
        return kAdminPasswordName;
    if (change.editId == "keys.server.password"_L1)
        return kKeystorePasswordName;
    if (change.editId == "sync.password"_L1)
        return kSvnPasswordName;
    return path.endsWith("-datasources.xml"_L1) ? QString(kDatabasePasswordName) : QString();
}

/// Returns true if `password` is the first one for a server: `file` also turns on Subversion, or
/// leaves the datasource's embedded database. The node has then not been signing in to any server
/// with the previous value.
bool isFirstPasswordOfServer(const FileChange &file, const Change &password)
{
    const QString owner = password.editId.section(u'.', 0, -2);
    return std::ranges::any_of(file.changes, [&owner](const Change &change) {
        return change.editId == owner + u".enabled"_s ||
               (change.editId == owner + u".url"_s && isEmbeddedUrl(change.before));
    });
}

/// Adds the passwords that `files` change. A preview has dummy values for those that `secrets`
/// lacks, so it is unknown whether they change.
void addChangedPasswords(Review &review, const QList<FileChange> &files, const Secrets &secrets)
{
    for (const FileChange &file : files) {
        for (const Change &change : file.changes) {
            if (change.secret && !change.before.isEmpty() && !isFirstPasswordOfServer(file, change))
                review.changedPasswordNames.append(passwordNameOf(change, file.path));
        }
    }
    review.changedPasswordNames.removeIf(
        [&secrets](const QString &name) { return !secrets.contains(name); });
    review.changedPasswordNames.removeDuplicates();
}

/// Adds what changes on a node whose plan is replaced. Nodes can have different plans, for example
/// after a deployment that has failed.
void addSettings(Review &review, const ClusterPlan &before, const ClusterPlan &after)
{
    for (const SettingChange &change : changedSettings(before, after)) {
        if (!review.settings.contains(change))
            review.settings.append(change);
    }
    const int previousDays = before.eventStore.eventRetentionDays;
    if (const int days = after.eventStore.eventRetentionDays;
        days > 0 && (previousDays == 0 || days < previousDays))
        review.newRetentionDays = days;
}

/// Names the settings that datasources get although the plan has not changed, because an earlier
/// version of DAS Setup did not write them.
void noteNewDatasourceSettings(Review &review, const QList<FileChange> &files)
{
    const auto gains = [&files](const char *text) {
        return std::ranges::any_of(files, [text](const FileChange &file) {
            return file.path.endsWith("-datasources.xml"_L1) &&
                   file.after.count(text) > file.before.count(text);
        });
    };
    if (gains("<maxAge>"))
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

void addDeployedNodes(Review &review, const DeploymentRun &run)
{
    QList<ClusterPlan> comparedPlans;
    for (const QString &id : run.nodeIds()) {
        const NodeState &state = *run.state.find(id);
        const PendingChanges pending = run.pending.value(id);
        NodeReview &node = review.filesByNode[id];
        node.files = run.isFilesOnly() ? pending.bundle.files : pending.displayedFiles;
        node.editedPaths = findEditedPaths(state);
        node.overwrittenPaths = pending.overwrittenPaths;
        node.move = pending.move;
        node.startCommand = pending.startCommand;
        node.isNew = !state.history.isDeployed() && !pending.bundle.unchangedFiles;
        if (state.history.isDeployed())
            noteNewDatasourceSettings(review, node.files);
        if (!node.isNew && !run.isFilesOnly())
            addChangedPasswords(review, node.files, run.work.secrets);
        const std::optional<ClusterPlan> stored = state.history.storedPlan();
        if (!stored && hasChangeWithId(node.files, "purging."_L1) &&
            (!node.isNew || !review.lastDeployment))
            review.newRetentionDays = run.work.plan.eventStore.eventRetentionDays;
        if (stored && run.pending.contains(id) && !comparedPlans.contains(*stored)) {
            comparedPlans.append(*stored);
            addSettings(review, *stored, run.work.plan);
        }
    }
}

/// Returns true if one of `settings` is the reverse of what a deployment in `history` has changed.
bool revertsHistory(const QList<SettingChange> &settings, const QList<PastDeployment> &history)
{
    return std::ranges::any_of(history, [&settings](const PastDeployment &deployment) {
        return std::ranges::any_of(deployment.settings, [&settings](const SettingChange &past) {
            const auto change = std::ranges::find(settings, past.key, &SettingChange::key);
            return change != settings.end() && change->after == past.before;
        });
    });
}

/// Adds the passwords that return with the restored `files` of a node. The node has replaced each
/// password with its checksum, so the lines can be compared.
void addRestoredPasswords(Review &review, const QList<FileChange> &files)
{
    const auto addIfRestored = [&](QLatin1StringView pathSuffix, const char *element,
                                   const QString &name) {
        for (const FileChange &file : files) {
            const auto isRestoredPassword = [&](const QByteArray &line) {
                return line.contains(element) && !file.before.contains(line.trimmed());
            };
            if (file.path.endsWith(pathSuffix) &&
                std::ranges::any_of(file.after.split('\n'), isRestoredPassword))
                review.changedPasswordNames.append(name);
        }
    };
    addIfRestored("/user-mgt.xml"_L1, "<Password>", kAdminPasswordName);
    addIfRestored("-datasources.xml"_L1, "<password>", kDatabasePasswordName);
    addIfRestored("/carbon.xml"_L1, "<SvnPassword>", kSvnPasswordName);
    review.changedPasswordNames.removeDuplicates();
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
    node.editedPaths = findEditedPaths(state);
    addRestoredPasswords(review, node.files);
    node.restoredBackup = state.history.lastBackupName();
    for (const PastDeployment &deployment : history) {
        if (deployment.backups.value(step.node) == node.restoredBackup)
            review.lastDeployment = deployment;
    }
    const auto kept =
        std::ranges::find(state.history.backups, backupNameToRestoreTo(step.action), &Backup::name);
    if (kept != state.history.backups.end() && !kept->startCommand.isEmpty() &&
        kept->startCommand != state.history.startCommand())
        node.startCommand = {oneLine(state.history.startCommand()), oneLine(kept->startCommand)};
    const std::optional<ClusterPlan> current = state.history.storedPlan();
    const std::optional<ClusterPlan> previous =
        state.history.storedPlan(backupNameToRestoreTo(step.action));
    if (current && previous)
        addSettings(review, *current, *previous);
}

} // namespace

Review reviewOfRun(const DeploymentRun &run)
{
    Review review{.kind = run.request.kind,
                  .isFilesOnly = run.isFilesOnly(),
                  .resumesOperation = run.schedule.resumesOperation,
                  .observedAt = run.state.nodes.value(0, {}).observedAt,
                  .nodes = run.result.nodes,
                  .notes = run.notes + describeReplacedNodes(run) + describeReplacedDatabases(run),
                  .stopsServers = run.schedule.stopsServers,
                  .stopsAllServers = run.schedule.stopsAllServers,
                  .startsReceiver = !startingReceivers(run).isEmpty(),
                  .eventLossWarning = eventLossWarning(run)};
    ClusterState members = run.state;
    members.nodes.removeIf(
        [&run](const NodeState &node) { return run.work.plan.node(node.node) == nullptr; });
    const QList<PastDeployment> history = deploymentHistory(members);
    if (!run.isUndo() && !run.isControllingServers()) {
        if (!history.isEmpty())
            review.lastDeployment = history.last();
        addDeployedNodes(review, run);
        if (review.lastDeployment && !review.isFilesOnly && !run.schedule.batches.isEmpty() &&
            std::ranges::none_of(run.state.nodes, &NodeState::isRunning))
            review.notes.append(Text::tr("No server is running. The deployment starts them."));
        review.revertsSettings = revertsHistory(review.settings, history);
    }
    for (const StepBatch &batch : run.schedule.batches) {
        for (const NodeStep &step : batch) {
            if (run.work.plan.node(step.node) == nullptr)
                ++review.removedNodeCount;
            else if (!backupNameToRestoreTo(step.action).isEmpty())
                addRestoredNode(review, run, step, history);
            if (run.isFilesOnly() && run.state.find(step.node)->isRunning() &&
                !std::holds_alternative<LockNode>(step.action))
                review.unmanagedServers.append(step.node);
        }
    }
    if (review.newRetentionDays > 0 &&
        plannedPurgedTables(*run.work.profile) == kPurgeAllTablesPatterns)
        review.notes.prepend(Text::tr("That includes the results of your Spark scripts, unless "
                                      "analytics-config.xml has its own list of tables."));
    review.risks = risksOfRun(run, review.filesByNode);
    return review;
}

} // namespace das
