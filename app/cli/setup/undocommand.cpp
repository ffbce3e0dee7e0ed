#include "cli/setup/commands.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/setup/rundeployment.h"
#include "cli/setup/sharedsteps.h"
#include "setup/output/linediff.h"
#include "setup/run/localfolders.h"

#include <QFileInfo>
#include <QJsonObject>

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
    runInFolders(
        input, {.kind = DeploymentKind::Undo, .restoresEditedFiles = context.hasFlag(u"--force"_s)},
        context);
    if (context.exitCode == ExitIssuesFound)
        printEditedFiles(homes, context);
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
    if (checkUndoOptions({}, context))
        undoInFolders(context);
}

} // namespace

bool namesPlanFile(const CommandContext &context)
{
    return context.optionValues(u"PLAN"_s).size() == 1 && QFileInfo(context.planFile()).isFile();
}

bool checkUndoOptions(const QStringList &furtherRunOptions, CommandContext &context)
{
    if (rejectOptionsThatDoNotApply(context))
        return false;
    const QString task = context.givenOptions({u"--list"_s, u"--remove-restored"_s}).value(0);
    const QStringList runOptions{u"--yes"_s, u"--accept"_s, u"--take-over"_s};
    return task.isEmpty() || !rejectOptions(runOptions + furtherRunOptions, task, context);
}

void undoInFolders(CommandContext &context)
{
    if (namesPlanFile(context)) {
        if (const std::optional<DeploymentInput> input =
                loadSupportedPlan(context.planFile(), context))
            undoInLocalFolders(*input, context);
    } else if (const Result<DeploymentInput> input =
                   inputForFolders(context.optionValues(u"PLAN"_s))) {
        undoInLocalFolders(*input, context);
    } else {
        context.reportError(ExitUsage, input.error());
    }
}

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
        skipConfirmationOption(),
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
             .arg(u"time, user, nodes, settings"_s, u"home, backup, id, files"_s)},
        takeOverOption()};
    return {u"undo"_s,
            Text::tr("Undoes the last deployment"),
            Text::tr("It shows what will change. Over SSH, it asks first. Run it again to undo the "
                     "deployment before. After an interruption, it only finishes the interrupted "
                     "undo. If files were edited since, it changes nothing. The options --force "
                     "and --remove-restored are for folders on this computer. Exit code 1: a node "
                     "failed or is not working afterwards, or files were edited."),
            {u"das-setup undo orders.dasplan"_s, u"das-setup undo orders.dasplan --local"_s,
             u"das-setup undo /srv/receiver1/das --list"_s},
            options,
            runUndo};
}

} // namespace das
