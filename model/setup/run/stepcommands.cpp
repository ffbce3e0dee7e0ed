#include "setup/run/stepcommands.h"

#include "base/pack/packarchive.h"
#include "setup/change/settingrisks.h"
#include "setup/run/logging.h"

namespace das {

namespace {

/// Returns the locking options for the script. With them, it fails if
/// another deployment has locked or changed `node` since the user reviewed the changes.
QStringList lockArguments(DeploymentRun &run, const QString &node)
{
    if (run.input.plan.node(node) == nullptr)
        return {};
    const NodeInstallation &stateWhenScheduled = *run.installedWhenScheduled.find(node);
    QStringList arguments{u"--run"_s, run.identity.id(), u"--seen-record"_s,
                          stateWhenScheduled.recordStamp};
    // The first step on a node acquires the node's deployment lock. A node cannot be locked until
    // its installation folder exists, so later steps try again while that folder is missing.
    if (!run.lockedNodes.contains(node) || !run.installed.find(node)->isInstalled) {
        arguments += u"--acquire"_s;
        if (stateWhenScheduled.lock)
            arguments += {u"--take-over"_s, stateWhenScheduled.lock->runId};
    }
    if (!run.lockedNodes.contains(node)) {
        run.lockedNodes.append(node);
        run.identity.setHoldsLocks(true);
    }
    return arguments;
}

/// Returns the risks about which node.sh must not ask during `step`, because the user has confirmed
/// them in the review. It refuses any other risk that it finds.
QStringList confirmedRisks(const DeploymentRun &run, const StepCommand &step)
{
    if (!step.installs && !step.restores)
        return {};
    // A rollback, and the rest of an interrupted undo, need no confirmation.
    if (step.restores && (!run.isUndo() || run.outline.resumesOperation))
        return allSettingRisks();
    QStringList risks =
        run.result.review.value_or(Review()).filesByNode.value(step.node).coveredRisks;
    // node.sh cannot know the key or the password in an edited file. The review has shown that
    // file, and has asked about any keystore that is restored.
    if (run.undoOptions(step.node).contains("--force"_L1))
        risks += {kKeyRisk, kAdminPasswordRisk};
    return risks;
}

NodeCommandLine commandLineOf(DeploymentRun &run, const StepCommand &step)
{
    const QString &node = step.node;
    NodeCommandLine command{node,
                            step.arguments + lockArguments(run, node) + run.undoOptions(node)};
    command.arguments +=
        {u"--deployment"_s, run.outline.deployment, u"--by"_s, run.identity.holder()};
    for (const QString &risk : confirmedRisks(run, step))
        command.arguments += {u"--accept"_s, risk};
    if (step.installs) {
        const PendingChanges &pending = *run.comparison.pending.constFind(node);
        if (pending.installsBundle)
            command.bundle = bundleArchive(run, node, *step.installs);
        if (pending.cloneOrigin)
            command.arguments +=
                {u"--clone"_s,
                 pending.changesIndexId() ? pending.cloneOrigin->sharedIndexId : u"-"_s};
        if (!run.installedWhenScheduled.find(node)->isInstalled)
            command.pack = run.pack;
    }
    return command;
}

} // namespace

StepCommand lockStep(const DeploymentRun &run, const QString &node,
                     OperationRecord::ServerGoal serverGoal)
{
    StepCommand step{node, {u"lock"_s}, Text::tr("Checking...")};
    // A run that finishes an interrupted operation keeps the records of that one.
    const QString operation = run.operationName();
    if (operation.isEmpty() || run.outline.resumesOperation)
        return step;
    const NodeInstallation &state = *run.installedWhenScheduled.find(node);
    OperationRecord record{run.identity.id(), state.history.lastBackupName(), state.server};
    record.serverGoal = serverGoal;
    record.restoreTo = run.outline.restoreTargetOf(node);
    step.arguments +=
        {u"--operation"_s, u"begun=%1\t%2"_s.arg(operation, record.toHistoryRecord())};
    return step;
}

StepCommand installStep(const QString &node, RestartNeed restartNeed)
{
    return {node,
            {u"install"_s},
            Text::tr("its files change"),
            DeploymentStep::Configured,
            restartNeed};
}

StepCommand restoreStep(const QString &node, const QString &restoreTo)
{
    return {.node = node,
            .arguments = {u"undo"_s, u"--to"_s, restoreTo},
            .activity = Text::tr("the previous files are restored"),
            .progressAfterwards = DeploymentStep::Restored,
            .restores = true};
}

QList<NodeOutput> sendSteps(DeploymentRun &run, const QList<StepCommand> &steps)
{
    QList<NodeCommandLine> commands;
    const QStringList options = run.takeBatchOptions();
    for (const StepCommand &step : steps)
        commands.emplaceBack(commandLineOf(run, step)).arguments += options;
    QList<NodeOutput> outputs = run.client().run(commands);
    // A command whose connection was lost is sent once more, because every command of the script
    // can be repeated, and a repeated job only waits for the first.
    QList<NodeCommandLine> lostCommands;
    for (qsizetype i = 0; i < commands.size(); ++i) {
        if (outputs[i].wasConnectionLost)
            lostCommands.append(commands[i]);
    }
    QList<NodeOutput> repeatedOutputs = run.client().run(lostCommands);
    for (NodeOutput &output : outputs) {
        if (output.wasConnectionLost)
            output = repeatedOutputs.takeFirst();
    }
    return outputs;
}

bool recordStep(DeploymentRun &run, const StepCommand &step, const NodeOutput &output)
{
    NodeProgress &progress = run.progressForNode(step.node);
    if (output.failure) {
        progress.details = valuesForKey(parseKeyValueOutput(output.output), "log"_L1);
        run.fail(step.node, *output.failure);
        return false;
    }
    if (step.progressAfterwards > progress.step && !progress.hasFailed) {
        progress.step = step.progressAfterwards;
        progress.message.clear();
    }
    if (step.installs) {
        progress.hasChangedFiles |= hasChangedFiles(output);
        for (const FileChange &file : run.comparison.pending.constFind(step.node)->changes.files)
            qCInfo(lcRun).noquote()
                << step.node << (file.isDeleted() ? "has removed" : "has written") << file.path;
        NodeInstallation node = *run.installed.find(step.node);
        node.isInstalled = true;
        run.installed.update(node);
    }
    return true;
}

void recordFileMessages(const DeploymentRun &run, const QList<KeyValueLine> &lines,
                        NodeProgress &progress)
{
    if (const QString keptFolder = valuesForKey(lines, "kept_folder"_L1).value(0);
        !keptFolder.isEmpty())
        progress.message =
            Text::tr("its folder is now %1: delete it once nobody needs it").arg(keptFolder);
    const QStringList deletedFolders = valuesForKey(lines, "deleted_folder"_L1);
    const QStringList emptiedFolders = valuesForKey(lines, "emptied_folder"_L1);
    for (const QString &folder : deletedFolders)
        progress.message =
            Text::tr("%1 was deleted; it contained only the product pack").arg(folder);
    for (const QString &folder : emptiedFolders)
        progress.message = Text::tr("the product pack was deleted from %1").arg(folder);
    const bool keepsNodes = run.isUndo() && run.result.review &&
                            !run.result.review->risks.contains(Risk::RemoveCluster);
    if (!keepsNodes && !valuesForKey(lines, "deleted_backups"_L1).isEmpty()) {
        appendSentence(progress.message,
                       Text::tr("the passwords and the key that DAS Setup wrote are deleted, also "
                                "in its backups"));
        if (deletedFolders.isEmpty() && emptiedFolders.isEmpty())
            appendSentence(progress.message,
                           Text::tr("its logs, its index and what it had before stay"));
    }
    if (!valuesForKey(lines, "kept_backups"_L1).isEmpty())
        appendSentence(progress.message,
                       Text::tr("a backup of its edited files stays in das-setup-backup, and can "
                                "contain passwords and the key"));
    progress.warnings += valuesForKey(lines, "warning"_L1);
}

QList<NodeOutput> runSteps(DeploymentRun &run, const QList<StepCommand> &steps)
{
    if (steps.isEmpty())
        return {};
    QStringList nodes;
    for (const StepCommand &step : steps)
        nodes.append(step.node);
    run.showActivity(nodes, steps.first().activity);
    QList<NodeOutput> outputs = sendSteps(run, steps);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (recordStep(run, steps[i], outputs[i]))
            recordFileMessages(run, parseKeyValueOutput(outputs[i].output),
                               run.progressForNode(nodes[i]));
    }
    return outputs;
}

bool hasChangedFiles(const NodeOutput &output)
{
    return !valuesForKey(parseKeyValueOutput(output.output), "changed"_L1).isEmpty();
}

void appendSentence(QString &text, const QString &sentence)
{
    text = text.isEmpty() ? sentence : text + u". "_s + sentence;
}

QStringList installationRecords(const DeploymentRun &run)
{
    QStringList records;
    for (const NodeInstallation &state : run.installed.nodes) {
        if (run.input.plan.node(state.node) == nullptr)
            continue;
        if (!state.installationId.isEmpty() && !run.isUndo())
            records.append(u"installation=%1\t%2"_s.arg(state.node, state.installationId));
        if (!state.indexId.isEmpty())
            records.append(u"index=%1\t%2"_s.arg(state.node, state.indexId));
    }
    return records;
}

QMap<QString, NodeFailure> unlockNodes(DeploymentRun &run, const QStringList &arguments)
{
    QMap<QString, NodeFailure> failures;
    QList<StepCommand> steps;
    for (const QString &node : std::as_const(run.lockedNodes)) {
        if (run.unreachableNodes.contains(node) || run.stopRequest() == StopRequest::Now)
            failures.insert(node, {Text::tr("It is still locked")});
        else
            steps.append({node, QStringList{u"unlock"_s} + arguments});
    }
    const QList<NodeOutput> outputs = sendSteps(run, steps);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        if (const std::optional<NodeFailure> &failure = outputs[i].failure)
            failures.insert(steps[i].node, *failure);
    }
    run.identity.setHoldsLocks(!failures.isEmpty());
    return failures;
}

void finishRun(DeploymentRun &run, const std::optional<QStringList> &records,
               const QList<KnownNode> &removedNodes)
{
    QStringList arguments = records ? QStringList{u"--finished"_s} : QStringList();
    for (const QString &record : records.value_or(QStringList()))
        arguments += {u"--record"_s, record};
    if (const QString operation = run.operationName(); !operation.isEmpty())
        arguments += {u"--operation"_s, u"ended=%1\t%2"_s.arg(operation, run.identity.id())};
    run.hasReleasedLocks = true;
    QMap<QString, NodeFailure> failures = unlockNodes(run, arguments);
    if (run.request.kind == DeploymentKind::Deploy) {
        for (const auto &[node, failure] : failures.asKeyValueRange())
            run.fail(node, failure);
    }
    for (const KnownNode &node : removedNodes)
        failures.remove(node.id);
    if (run.isUndo() && !failures.isEmpty())
        run.result.warning = QString(run.result.warning + u' ' +
                                     Text::tr("The end of the undo could not be recorded on %1, so "
                                              "the next undo only finishes this one.")
                                         .arg(failures.keys().join(u", "_s)))
                                 .trimmed();
}

InputStream bundleArchive(const DeploymentRun &run, const QString &node, RestartNeed restartNeed,
                          BundleContents contents)
{
    const BundleStamp stamp{run.outline.deployment,  run.identity.id(), run.identity.author(),
                            run.agreement.clusterId, restartNeed,       run.input.reason};
    const NodeBundles bundles(*run.input.profile, run.input.plan, run.folderChanges, run.readiness);
    QStringList pathsForCheck{kRecordPath, kChecksumsPath};
    for (const BundleFile &script : nodeScriptFiles())
        pathsForCheck.append(script.path);
    QMap<QString, PackFile> files;
    for (const BundleFile &file : bundles.filesForNode(
             *run.input.plan.node(node), run.comparison.pending.constFind(node)->changes, stamp,
             Delivery::Folder, run.clusterDocuments)) {
        if (contents == BundleContents::All || pathsForCheck.contains(file.path))
            files.insert(file.path, {file.bytes, file.mode});
    }
    return tarArchiveOf(files);
}

} // namespace das
