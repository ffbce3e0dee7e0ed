#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/secretsource.h"
#include "operate/rollout/anyrun.h"
#include "setup/change/linediff.h"
#include "setup/run/localfolders.h"

#include <QFileInfo>
#include <QJsonObject>

#include <algorithm>

namespace das {

namespace {

void printBackupList(const QStringList &homes, CommandContext &context)
{
    for (const QString &home : homes) {
        const NodeHistory history = readHistoryOfFiles(*folderAsPack(home), {});
        for (const InstalledBundle &bundle : history.bundles) {
            if (!bundle.hasBackup)
                continue;
            const QString folder = home + u'/' + kBackupFolderName + u'/' + bundle.name;
            context.printListItem(
                Text::tr("%1  %n files", nullptr, int(bundle.changedPaths.size())).arg(folder),
                {{u"home"_s, home},
                 {u"backup"_s, folder},
                 {u"id"_s, bundle.deployment},
                 {u"files"_s, QJsonArray::fromStringList(bundle.changedPaths)}});
        }
    }
    context.printJsonItems();
}

/// Prints what an undo would change in each file that was edited after the last deployment into its
/// folder, and how to restore such files anyway.
void printEditedFiles(const QStringList &homes, const CommandContext &context)
{
    bool hasEditedFiles = false;
    for (const QString &home : homes) {
        const Result<NodeFiles> files = NodeFiles::read(folderAsPack(home));
        if (!files)
            continue;
        const InstalledBundle installed = readHistoryOfFiles(files->current(), {}).installed();
        for (const QString &path : files->editedPaths()) {
            if (installed.hasBackup && !installed.changedPaths.contains(path))
                continue;
            const QByteArray current = bytesOrEmpty(files->current(), path);
            const QByteArray restored =
                bytesOrEmpty(files->current(), installed.savedFilePath(path));
            hasEditedFiles = hasEditedFiles || current != restored;
            const bool isBinary = current.contains('\0') || restored.contains('\0');
            context.printMultilineText(
                unifiedDiff(home, {path, current, restored, {}, current.isEmpty(), isBinary, {}},
                            PasswordVisibility::Masked)
                    .unified);
        }
    }
    if (hasEditedFiles && !context.hasFlag(u"--force"_s))
        context.printMessage(
            Text::tr("To restore the edited files anyway, use --force. A backup of them is kept."));
}

void undoInLocalFolders(DeploymentInput input, CommandContext &context)
{
    input.plan.nodes.removeIf(
        [](const NodePlan &node) { return !QFileInfo(node.folderOnThisComputer()).isDir(); });
    if (input.plan.nodes.isEmpty()) { // An earlier undo may have removed the folders.
        context.printMessage(
            Error{Text::tr("has no installation folder on this computer"), input.planFile}.text());
        if (!context.hasFlag(u"--list"_s) && !context.hasFlag(u"--remove-restored"_s))
            return context.print(Text::tr("Nothing to restore"));
    }
    QStringList homes;
    for (const NodePlan &node : std::as_const(input.plan.nodes))
        homes.append(node.folderOnThisComputer());
    if (context.hasFlag(u"--list"_s))
        return printBackupList(homes, context);
    if (context.hasFlag(u"--remove-restored"_s)) {
        const Result<QStringList> removedPaths = removeRestoredBackups(input);
        if (!removedPaths)
            return context.reportError(ExitFailure, removedPaths.error());
        for (const QString &path : *removedPaths)
            context.print(unbreakable(path));
        return;
    }
    runDeployment(input,
                  {.kind = DeploymentKind::Undo,
                   .isLocal = true,
                   .restoresEditedFiles = context.hasFlag(u"--force"_s)},
                  context);
    if (context.exitCode == ExitIssuesFound)
        printEditedFiles(homes, context);
}

QJsonObject deploymentToJson(const PastDeployment &deployment)
{
    QJsonArray settings;
    for (const SettingChange &change : deployment.settings)
        settings.append(QJsonObject{
            {u"key"_s, change.key}, {u"before"_s, change.before}, {u"after"_s, change.after}});
    return {{u"time"_s, deployment.time.toString(Qt::ISODate)},
            {u"user"_s, deployment.author},
            {u"nodes"_s, QJsonArray::fromStringList(deployment.backups.keys())},
            {u"hasBackups"_s, deployment.hasBackups},
            {u"settings"_s, settings}};
}

/// Prints the deployments that are in effect, starting with the one that the next undo reverts.
void printHistory(const DeploymentInput &input, CommandContext &context)
{
    const std::optional<RolloutResult> result =
        askNodes(input, {.kind = DeploymentKind::History}, context);
    if (!result)
        return;
    QList<PastDeployment> newestFirst = result->history;
    std::ranges::reverse(newestFirst);
    for (const PastDeployment &deployment : std::as_const(newestFirst)) {
        context.printListItem(deployment.timeAndAuthor() + u"  "_s +
                                  deployment.backups.keys().join(u", "_s),
                              deploymentToJson(deployment));
        for (const QString &line :
             context.wantsJson() ? QStringList() : deployment.describeChanges())
            context.print(unbreakable(u"    "_s + line));
    }
    context.printJsonItems();
    if (result->hasInterruptedUndo)
        context.printMessage(result->warning);
    if (!reportFailedNodes(*result, context) && result->history.isEmpty() &&
        !result->hasInterruptedUndo)
        context.printMessage(Text::tr("No deployment to undo"));
}

void undoOverSsh(CommandContext &context)
{
    if (rejectOptions({u"--force"_s, u"--remove-restored"_s}, u"SSH"_s, context))
        return;
    std::optional<DeploymentInput> input = loadValidPlan(context);
    if (!input)
        return;
    if (const Result<> supported = checkSshDeploymentSupport(input->plan); !supported)
        return context.reportError(ExitUsage, supported.error());
    if (context.hasFlag(u"--list"_s))
        return printHistory(*input, context);
    if (loadAdminPassword(*input, context))
        runDeployment(*input, {.kind = DeploymentKind::Undo}, context);
}

/// Reports an option that the chosen task would ignore. Returns true if it did.
bool rejectOptionsThatDoNotApply(CommandContext &context)
{
    if (context.hasFlag(u"--list"_s))
        return rejectOptions({u"--force"_s, u"--remove-restored"_s}, u"--list"_s, context);
    if (context.hasFlag(u"--json"_s)) {
        context.reportError(ExitUsage, {Text::tr("--json can only be used with --list")});
        return true;
    }
    return context.hasFlag(u"--remove-restored"_s) &&
           rejectOptions({u"--force"_s}, u"--remove-restored"_s, context);
}

void runUndo(CommandContext &context)
{
    const QStringList arguments = context.optionValues(u"PLAN"_s);
    const bool isPlanFile = arguments.size() == 1 && QFileInfo(arguments.first()).isFile();
    if (rejectOptionsThatDoNotApply(context))
        return;
    for (const QString &task : {u"--list"_s, u"--remove-restored"_s}) {
        if (context.hasFlag(task))
            warnOfIgnoredOptions({u"--yes"_s, u"--accept"_s, u"--take-over"_s,
                                  u"--close-event-ports"_s, u"--no-databases"_s},
                                 noEffectWith(task), context);
    }
    if (isPlanFile && !context.hasFlag(u"--local"_s))
        return undoOverSsh(context);
    warnOfIgnoredOptions({u"--secrets"_s}, Text::tr("This has no effect, because SSH is not used"),
                         context);
    if (rejectOptions(optionsThatNeedHosts(), isPlanFile ? u"--local"_s : u"FOLDER"_s, context))
        return;
    if (isPlanFile) {
        if (const std::optional<DeploymentInput> input =
                loadSupportedPlan(context.planFile(), context))
            undoInLocalFolders(*input, context);
    } else if (const Result<DeploymentInput> input = inputForFolders(arguments)) {
        undoInLocalFolders(*input, context);
    } else {
        context.reportError(ExitUsage, input.error());
    }
}

} // namespace

Command undoCommand()
{
    const QList<CommandOption> options{
        {u"PLAN"_s,
         OptionKind::PositionalList,
         Text::tr("The plan file, or installation folders on this computer"),
         {},
         Completion::file(u"dasplan"_s)},
        {u"--local"_s, OptionKind::Flag,
         Text::tr(
             "Only restores the files in folders on this computer, and stops or starts no server")},
        {u"--yes"_s, OptionKind::Flag, Text::tr("Does not ask for confirmation")},
        {u"--list"_s, OptionKind::Flag,
         Text::tr("Only lists the deployments that can be undone, or the backups in folders")},
        acceptOption(kUndoRisks),
        {u"--force"_s, OptionKind::Flag,
         Text::tr("Also replaces files that were edited since. A backup of them is kept")},
        {u"--remove-restored"_s, OptionKind::Flag,
         Text::tr("Removes the files that undos have kept, which contain passwords")},
        {u"--json"_s, OptionKind::Flag,
         Text::tr("With --list: prints a JSON array of objects with these keys: %1. For folders, "
                  "the keys are: %2")
             .arg(u"time, user, nodes, settings"_s, u"home, backup, id, files"_s)}};
    return {u"undo"_s,
            Text::tr("Undoes the last deployment"),
            Text::tr("It shows what will change. Over SSH, it asks first. Run it again to undo the "
                     "deployment before. After an interruption, it only finishes the interrupted "
                     "undo. If files were edited since, it changes nothing. The options --force "
                     "and --remove-restored are for folders on this computer. Exit code 1: a node "
                     "failed or is not working afterwards, or files were edited."),
            {u"das-setup undo orders.dasplan"_s, u"das-setup undo orders.dasplan --local"_s,
             u"das-setup undo /srv/receiver1/das --list"_s},
            options + deploymentOptions(),
            runUndo};
}

} // namespace das
