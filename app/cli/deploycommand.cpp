#include "cli/commands.h"

#include "apply/restore.h"
#include "apply/restorehomes.h"
#include "cli/acceptrisks.h"
#include "cli/fetchjars.h"
#include "cli/rundeployment.h"
#include "cli/secretsource.h"
#include "cli/signin.h"
#include "export/ansible.h"
#include "probe/preparedatabases.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

std::optional<DeploymentInput> loadDeploymentInput(DeploymentKind kind, CommandContext &context)
{
    std::optional<DeploymentInput> work = loadValidPlan(context);
    if (!work)
        return std::nullopt;
    if (context.hasFlag(u"--local"_s))
        return work;
    if (const Result<> supported = checkSshDeploymentSupport(work->plan); !supported) {
        context.reportError(ExitUsage, supported.error());
        return std::nullopt;
    }
    if (kind == DeploymentKind::Undo)
        return work;
    if ((!work->source.isEmpty() && !openProductPack(*work, work->source, context)) ||
        !fetchMissingJars(*work, context) ||
        (!context.hasFlag(u"--check"_s) && !loadPlanSecrets(*work, false, context)))
        return std::nullopt;
    return work;
}

void deployPlan(DeploymentKind kind, CommandContext &context)
{
    const std::optional<DeploymentInput> work = loadDeploymentInput(kind, context);
    if (!work)
        return;
    runDeployment(*work,
                  {.kind = kind,
                   .isLocal = context.hasFlag(u"--local"_s),
                   .skipsHostChecks = context.hasFlag(u"--skip-host-checks"_s),
                   .prepareDatabases = context.hasFlag(u"--no-databases"_s)
                                           ? DatabasePreparation()
                                           : databasePreparationStep(*work)},
                  context);
}

void runDeploy(CommandContext &context)
{
    if (context.hasFlag(u"--local"_s)) {
        if (rejectOptions({u"--dry-run"_s, u"--user"_s, u"--owner"_s, u"--fetch-jars"_s,
                           u"--close-event-ports"_s},
                          u"--local"_s, context))
            return;
        if (!context.hasFlag(u"--check"_s))
            runLocalDeployment(context);
        else if (!rejectOptions({u"--node"_s}, u"--check"_s, context))
            deployPlan(DeploymentKind::Check, context);
    } else if (!context.text(u"--node"_s).isEmpty()) {
        context.reportError(ExitUsage, {Text::tr("--node can only be used with --local")});
    } else if (context.hasFlag(u"--check"_s)) {
        deployPlan(DeploymentKind::Check, context);
    } else {
        deployPlan(context.hasFlag(u"--dry-run"_s) ? DeploymentKind::DryRun
                                                   : DeploymentKind::Deploy,
                   context);
    }
}

/// Returns the installation folders in `folders` that the last deployment has changed.
///
/// Returns `folders` unfiltered if a folder is missing, if no backup can be read, or if a
/// deployment was interrupted. The undo command deals with these cases later.
QStringList foldersOfLastDeployment(const QStringList &folders)
{
    const Result<LocalDeployment> deployment = lastDeployment(folders);
    const auto exists = [](const QString &folder) { return QFileInfo(folder).isDir(); };
    if (!deployment || deployment->sets.isEmpty() || !std::ranges::all_of(folders, exists) ||
        !foldersWithInterruptedDeployment(folders).value_or(folders).isEmpty())
        return folders;
    QStringList changedFolders = folders;
    changedFolders.removeIf([&deployment](const QString &folder) {
        return std::ranges::find(deployment->sets, folder, &BackupSet::home) ==
               deployment->sets.end();
    });
    return changedFolders;
}

void runUndo(CommandContext &context)
{
    QStringList folders = context.optionValues(u"PLAN"_s);
    const bool isArgumentPlanFile = folders.size() == 1 && QFileInfo(folders.first()).isFile();
    if (isArgumentPlanFile && !context.hasFlag(u"--local"_s)) {
        if (!rejectOptions({u"--list"_s, u"--force"_s, u"--remove-restored"_s, u"--json"_s},
                           u"SSH"_s, context))
            deployPlan(DeploymentKind::Undo, context);
        return;
    }
    if (isArgumentPlanFile) {
        const std::optional<DeploymentInput> work = loadPlan(context.planFile(), context);
        if (!work)
            return;
        folders.clear();
        for (const NodePlan &node : work->plan.nodes)
            folders.append(node.folderOnThisComputer());
        folders.removeAll(QString());
        folders.removeDuplicates();
        if (!context.hasFlag(u"--list"_s) && !context.hasFlag(u"--remove-restored"_s))
            folders = foldersOfLastDeployment(folders);
    }
    runLocalUndo(folders, context);
}

CommandOption localFlagDefinition()
{
    return {u"--local"_s, OptionKind::Flag,
            Text::tr("Uses the installation folders on this computer instead of SSH")};
}

/// Returns the options that deploying and undoing over SSH have in common.
QList<CommandOption> sshOptionDefinitions()
{
    const QList<CommandOption> options{
        takeOverOption(),
        closeEventPortsOption(),
        {u"--no-databases"_s, OptionKind::Flag, Text::tr("Does not create databases and tables")}};
    return options + signInOptions();
}

} // namespace

Command deployCommand()
{
    const QList<CommandOption> options{
        planOption(),
        localFlagDefinition(),
        {u"--node"_s, OptionKind::Text, Text::tr("With --local: only this node"), u"ID"_s,
         Completion::node()},
        {u"--check"_s, OptionKind::Flag,
         Text::tr("Checks the nodes only: Java, disk space, clock, host names, ports, limits and "
                  "connections")},
        {u"--dry-run"_s, OptionKind::Flag,
         Text::tr("Shows what would be done on each node, and changes nothing")},
        {u"--yes"_s, OptionKind::Flag,
         Text::tr("Removes nodes without asking. With --local: deploys even if a server runs")},
        {u"--skip-host-checks"_s, OptionKind::Flag,
         Text::tr("Checks only Java and the installation folder of each host")},
        acceptOption(),
        fetchJarsOption()};
    return {u"deploy"_s,
            Text::tr("Deploys the plan over SSH, or to folders on this computer"),
            Text::tr("It checks all nodes first, and configures all of them or none. Missing "
                     "databases and tables are created. Running servers restart one after another, "
                     "and only if their files changed. Ctrl-C stops after the current step; the "
                     "same command resumes from there. Exit code 1: a node failed, or the cluster "
                     "is not working afterwards."),
            {u"das-setup deploy orders.dasplan --user admin --owner wso2 --check"_s,
             u"das-setup deploy orders.dasplan --user admin --owner wso2"_s,
             u"das-setup deploy orders.dasplan --local"_s},
            options + sshOptionDefinitions(),
            runDeploy};
}

Command undoCommand()
{
    const QList<CommandOption> options{
        {u"PLAN"_s,
         OptionKind::PositionalList,
         Text::tr("The plan file, or installation folders on this computer"),
         {},
         Completion::file(u"dasplan"_s)},
        localFlagDefinition(),
        {u"--yes"_s, OptionKind::Flag, Text::tr("Does not ask for confirmation")},
        {u"--list"_s, OptionKind::Flag, Text::tr("Lists the backups only")},
        {u"--force"_s, OptionKind::Flag,
         Text::tr("Also replaces files that were edited since. A backup of them is kept")},
        {u"--remove-restored"_s, OptionKind::Flag,
         Text::tr("Removes restored backups, which still contain passwords")},
        {u"--json"_s, OptionKind::Flag,
         Text::tr("With --list: prints a JSON array of objects with these keys: %1")
             .arg(u"home, backup, state, files"_s)}};
    return {u"undo"_s,
            Text::tr("Undoes the last deployment"),
            Text::tr("Run it again to undo the deployment before. If files were edited since, it "
                     "changes nothing. The options --list, --force and --remove-restored are for "
                     "folders on this computer. Exit code 1: a node failed or is not working "
                     "afterwards, or files were edited."),
            {u"das-setup undo orders.dasplan --user admin --owner wso2"_s,
             u"das-setup undo orders.dasplan --local"_s,
             u"das-setup undo /srv/receiver1/das --list"_s},
            options + sshOptionDefinitions(),
            runUndo};
}

} // namespace das
