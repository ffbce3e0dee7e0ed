#include "cli/commands.h"

#include "apply/restore.h"
#include "apply/restorehomes.h"
#include "cli/acceptrisks.h"
#include "cli/fetchjars.h"
#include "cli/interruption.h"
#include "cli/secretsource.h"
#include "cli/signin.h"
#include "cli/statusreport.h"
#include "deploy/deployment.h"
#include "export/ansible.h"
#include "export/clientsteps.h"
#include "probe/preparedatabases.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

constexpr int kStateColumnWidth = 12;

/// Returns true for a node that was removed from the plan and that this deployment leaves alone,
/// for example because its host cannot be reached.
bool isRemovedNodeSkipped(const NodeProgress &node)
{
    return node.step == DeploymentStep::Waiting && node.group == 0 && !node.plannedAction.isEmpty();
}

/// Returns the keyword for a node's deployment progress, such as "waiting", "started" or "failed".
/// The keyword is not translated.
QString progressKeyword(const NodeProgress &node)
{
    static const QStringList words{u"waiting"_s, u"reached"_s, u"configured"_s, u"starting"_s,
                                   u"started"_s, u"joined"_s,  u"restored"_s,   u"removed"_s};
    if (node.hasFailed)
        return u"failed"_s;
    return isRemovedNodeSkipped(node) ? u"skipped"_s : words[qsizetype(node.step)];
}

QString formatProgressLine(const NodeProgress &node)
{
    QString line = progressKeyword(node).leftJustified(kStateColumnWidth) + node.node;
    const bool showsPlannedAction =
        node.message.isEmpty() && (node.step <= DeploymentStep::Reached || node.group == 0);
    if (const QString &text = showsPlannedAction ? node.plannedAction : node.message;
        !text.isEmpty())
        line += u"  "_s + text;
    return node.remedy.isEmpty() ? line : line + u". "_s + node.remedy;
}

/// Prints the progress of the nodes to standard error while a deployment runs.
class ProgressPrinter {
public:
    explicit ProgressPrinter(const CommandContext &context) : m_context(context) {}

    void operator()(const QList<NodeProgress> &nodes)
    {
        for (const NodeProgress &node : nodes) {
            printWarnings(node);
            printState(node);
        }
    }

private:
    struct ProgressLine {
        QString text;
        bool isPrinted = false;
    };

    /// Prints the warnings of the host check once, unless they are part of the result.
    void printWarnings(const NodeProgress &node)
    {
        if (node.warnings.isEmpty() || m_context.hasFlag(u"--check"_s) ||
            m_warnedNodes.contains(node.node))
            return;
        m_warnedNodes.insert(node.node);
        for (const QString &warning : node.warnings)
            m_context.printMessage(u"warning"_s.leftJustified(kStateColumnWidth) + node.node +
                                   u"  "_s + warning);
    }

    /// Prints a state of the node as soon as the node moves on from it. The last state is therefore
    /// not printed here, but only as the result.
    void printState(const NodeProgress &node)
    {
        if (node.step == DeploymentStep::Waiting)
            return;
        ProgressLine &line = m_lineByNode[node.node];
        const auto print = [&] {
            if (!line.text.isEmpty() && !std::exchange(line.isPrinted, true))
                m_context.printMessage(line.text);
        };
        if (const QString text = formatProgressLine(node); text != line.text) {
            print();
            line = {text};
        }
        if (node.isBusy() && !node.hasFailed)
            print();
    }

    const CommandContext &m_context;
    QHash<QString, ProgressLine> m_lineByNode;
    QSet<QString> m_warnedNodes;
};

std::function<StopRequest()> createStopRequestCallback(const Interruption &interruption,
                                                       const CommandContext &context)
{
    return [&interruption, &context, isAnnounced = std::make_shared<std::atomic_bool>()] {
        if (!interruption.isStopRequested())
            return StopRequest::None;
        if (!isAnnounced->exchange(true))
            context.printMessage(Text::tr("Stopping after the current step. Running servers keep "
                                          "running. Press Ctrl-C again to stop at once"));
        return interruption.wasSecondSignalReceived() ? StopRequest::Now : StopRequest::AfterStep;
    };
}

bool confirmTakeOver(const QString &holder, CommandContext &context)
{
    if (context.hasFlag(u"--take-over"_s) ||
        context.askYesNo(
            Text::tr("Another deployment has not finished (%1). Continue anyway?").arg(holder)))
        return true;
    context.reportError(ExitUsage,
                        {Text::tr("nothing was changed, because another deployment has not "
                                  "finished (%1). If it is no longer running, use --take-over")
                             .arg(holder)});
    return false;
}

bool confirmClosingEventPorts(DeploymentKind kind, const CommandContext &context)
{
    if (context.hasFlag(u"--close-event-ports"_s))
        return true;
    if (kind != DeploymentKind::DryRun && !context.hasFlag(u"--yes"_s) &&
        context.askYesNo(Text::tr("A restarting receiver loses events. Close its event ports with "
                                  "a temporary firewall rule until it stores events again?")))
        return true;
    context.printMessage(Text::tr(
        "The event ports stay open during restarts. To close them, use --close-event-ports."));
    return false;
}

/// Asks the user to confirm that nodes move to new installation folders. Returns false if the user
/// declines. With --yes or without a terminal, it returns true without asking.
bool confirmFolderMoves(const DeploymentReview &review, CommandContext &context)
{
    if (review.nodesMovingToNewFolder.isEmpty() || context.hasFlag(u"--yes"_s) ||
        !context.isInteractive() ||
        context.askYesNo(Text::tr("Move these nodes to their new installation folders: %1?")
                             .arg(review.nodesMovingToNewFolder.join(u", "_s))))
        return true;
    context.reportError(ExitUsage, {Text::tr("nothing was changed; use --yes to confirm")});
    return false;
}

/// Returns the question with which the user confirms `review`, or an empty string if none is
/// needed.
QString confirmationQuestion(const DeploymentReview &review, DeploymentKind kind)
{
    if (kind == DeploymentKind::Undo)
        return Text::tr(
            "Restore the files as they were before the last deployment? Servers that it "
            "started stop; all others restart.");
    QStringList questions;
    if (review.removedNodeCount > 0)
        questions.append(
            Text::tr("%n nodes are not in the plan. Stop their servers and restore the "
                     "original files?",
                     nullptr, review.removedNodeCount));
    if (review.stopsAllServers)
        questions.append(Text::tr(
            "This change needs all servers stopped. Stop them all, and start them again?"));
    return questions.join(u' ');
}

bool confirmChanges(const DeploymentReview &review, DeploymentKind kind, CommandContext &context)
{
    if (!review.eventLossWarning.isEmpty())
        context.printMessage(review.eventLossWarning);
    const QString question = confirmationQuestion(review, kind);
    if (context.hasFlag(u"--yes"_s) || question.isEmpty())
        return true;
    for (const NodeProgress &node : review.nodes) {
        if (!node.plannedAction.isEmpty())
            context.printMessage(formatProgressLine(node));
    }
    if (context.askYesNo(question))
        return true;
    context.reportError(ExitUsage, {Text::tr("nothing was changed; use --yes to confirm")});
    return false;
}

/// Prints the nodes that have issues, and a summary of the cluster's state.
void printDiagnosis(const ClusterDiagnosis &diagnosis, const CommandContext &context)
{
    context.print({});
    for (const NodeDiagnosis &node : diagnosis.nodes) {
        for (const QString &line :
             node.issues.isEmpty() ? QStringList() : formatNodeStatus(node, diagnosis.nodes.size()))
            context.print(line);
    }
    context.print(diagnosis.summary());
}

/// Prints the URLs of the management console and the dashboards, and suggests the test event.
void printNextSteps(const DeploymentInput &work, const CommandContext &context)
{
    context.print(Text::tr("Management console: %1").arg(consoleUrl(*work.profile, work.plan)));
    if (const QString url = dashboardUrl(*work.profile, work.plan); !url.isEmpty())
        context.print(Text::tr("Dashboards: %1").arg(url));
    context.print(
        Text::tr("To check that events arrive, run the command \"status\" with --event."));
}

void printResult(const DeploymentResult &result, DeploymentKind kind, const DeploymentInput &work,
                 CommandContext &context)
{
    // Print nothing if an error has already been reported, for example because the user declined to
    // confirm the deployment.
    if (context.exitCode != ExitDone)
        return;
    if (!result.warning.isEmpty())
        context.printMessage(result.warning);
    for (const NodeProgress &node : result.nodes) {
        context.print(formatProgressLine(node));
        if (!context.hasFlag(u"--check"_s))
            continue;
        const QString indent(kStateColumnWidth, u' ');
        for (const QString &line : node.details)
            context.print(indent + line);
        for (const QString &warning : node.warnings)
            context.print(indent + u"warning  "_s + warning);
    }
    if (result.outcome != DeploymentResult::Outcome::Done)
        context.exitCode = ExitIssuesFound;
    if (result.outcome == DeploymentResult::Outcome::NotWorking) {
        printDiagnosis(result.diagnosis, context);
        context.print(Text::tr("All changes were made, but the cluster is not working."));
    } else if (result.outcome == DeploymentResult::Outcome::Done &&
               kind == DeploymentKind::Deploy) {
        printDiagnosis(result.diagnosis, context);
        printNextSteps(work, context);
    }
}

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

void runDeployment(DeploymentKind kind, CommandContext &context)
{
    const std::optional<DeploymentInput> work = loadDeploymentInput(kind, context);
    if (!work)
        return;
    const Result<SshAccess> access = sshAccessFromPlan(work->plan, context);
    if (!access)
        return context.reportError(ExitUsage, access.error());
    const Interruption interruption;
    const Result<DeploymentResult> result = deploy(
        *work,
        {.kind = kind,
         .access = *access,
         .isLocal = context.hasFlag(u"--local"_s),
         .skipsHostChecks = context.hasFlag(u"--skip-host-checks"_s),
         .prepareDatabases = context.hasFlag(u"--no-databases"_s) ? DatabasePreparation()
                                                                  : databasePreparationStep(*work),
         .signIn = terminalSignInCallbacks(context),
         .confirmTakeOver = [&](const QString &holder) { return confirmTakeOver(holder, context); },
         .confirmClosingEventPorts = [&] { return confirmClosingEventPorts(kind, context); },
         .acceptRisks = [&](const QList<Risk> &risks) { return acceptRisks(risks, context); },
         .confirmChanges =
             [&](const DeploymentReview &review) {
                 return confirmFolderMoves(review, context) &&
                        confirmChanges(review, kind, context);
             },
         .reportProgress = ProgressPrinter(context),
         .stopRequest = createStopRequestCallback(interruption, context)});
    if (!result)
        return context.reportError(result.error());
    printResult(*result, kind, *work, context);
}

/// Reports a usage error and returns true if one of `options` was given, because they cannot be
/// combined with `conflictingOption`.
bool rejectOptions(const QStringList &options, const QString &conflictingOption,
                   CommandContext &context)
{
    for (const QString &option : options) {
        if (!context.text(option).isEmpty()) {
            context.reportError(
                ExitUsage, {Text::tr("%1 cannot be used with %2").arg(option, conflictingOption)});
            return true;
        }
    }
    return false;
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
            runDeployment(DeploymentKind::Check, context);
    } else if (!context.text(u"--node"_s).isEmpty()) {
        context.reportError(ExitUsage, {Text::tr("--node can only be used with --local")});
    } else if (context.hasFlag(u"--check"_s)) {
        runDeployment(DeploymentKind::Check, context);
    } else {
        runDeployment(context.hasFlag(u"--dry-run"_s) ? DeploymentKind::DryRun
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
            runDeployment(DeploymentKind::Undo, context);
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
        {u"--take-over"_s, OptionKind::Flag,
         Text::tr("Takes over the nodes from another deployment that has not finished")},
        {u"--close-event-ports"_s, OptionKind::Flag,
         Text::tr("Keeps clients away from each restarting receiver with a temporary firewall "
                  "rule. This needs root on the hosts")},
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
