#include "cli/setup/rundeployment.h"

#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/frame/commonoptions.h"
#include "cli/frame/interruption.h"
#include "cli/frame/waitreporter.h"
#include "cli/operate/signin.h"
#include "cli/operate/statusreport.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/secretsource.h"
#include "operate/rollout/formernodes.h"
#include "setup/change/linediff.h"
#include "setup/output/clientsteps.h"

#include <algorithm>

namespace das {

namespace {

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
    static const QStringList words{u"waiting"_s,  u"checked"_s, u"configured"_s,
                                   u"starting"_s, u"started"_s, u"joined"_s,
                                   u"restored"_s, u"removed"_s, u"stopped"_s};
    if (node.hasFailed)
        return u"failed"_s;
    return isRemovedNodeSkipped(node) ? u"skipped"_s : words[qsizetype(node.step)];
}

Row rowOfNode(const NodeProgress &node)
{
    const bool showsPlannedAction =
        node.message.isEmpty() && (node.step <= DeploymentStep::Reached || node.group == 0);
    return {progressKeyword(node),
            node.node,
            showsPlannedAction ? node.plannedAction : node.message,
            {node.remedy}};
}

QList<Row> warningRows(const QList<NodeProgress> &nodes)
{
    QList<Row> rows;
    for (const NodeProgress &node : nodes) {
        for (const QString &warning : node.warnings)
            rows.append({u"warning"_s, node.node, warning});
    }
    return rows;
}

/// Returns the rows of the nodes that have failed. A host check gets one for each of its errors.
QList<Row> failureRows(const QList<NodeProgress> &nodes)
{
    QList<Row> rows;
    for (const NodeProgress &node : nodes) {
        const qsizetype previousCount = rows.size();
        for (const QString &error : node.hasFailed ? node.checkErrors : QStringList())
            rows.append({progressKeyword(node), node.node, error});
        if (node.hasFailed && rows.size() == previousCount)
            rows.append(rowOfNode(node));
    }
    return withEqualRowsMerged(rows);
}

/// Prints the progress of the nodes to standard error while a deployment runs.
class ProgressPrinter {
public:
    /// With `printsStates` set to false, only warnings are printed.
    ProgressPrinter(const CommandContext &context, bool printsStates)
        : m_context(context),
          m_printsStates(printsStates)
    {
    }

    void operator()(const QList<NodeProgress> &nodes)
    {
        if (!m_context.hasFlag(u"--check"_s)) // The warnings are the result of a check.
            printNewWarnings(nodes);
        for (const NodeProgress &node : m_printsStates ? nodes : QList<NodeProgress>())
            printState(node);
    }

private:
    struct PendingRow {
        Row row;
        bool isPrinted = true;
    };

    void printNewWarnings(const QList<NodeProgress> &nodes)
    {
        QList<Row> rows = warningRows(nodes);
        rows.removeIf([this](const Row &row) { return m_printedWarnings.contains(row); });
        m_context.printMessageRows(withEqualRowsMerged(rows));
        m_printedWarnings += rows;
    }

    /// Prints a state of the node as soon as the node moves on from it. The last state is therefore
    /// not printed here, but only as the result. Nothing is printed before the node has changed.
    void printState(const NodeProgress &node)
    {
        if (node.step <= DeploymentStep::Reached)
            return;
        PendingRow &pending = m_rowByNode[node.node];
        const auto print = [&] {
            if (!std::exchange(pending.isPrinted, true))
                m_context.printMessageRows({pending.row});
        };
        if (const Row row = rowOfNode(node); row != pending.row) {
            print();
            pending = {row, false};
        }
        if (node.isBusy() && !node.hasFailed)
            print();
    }

    const CommandContext &m_context;
    bool m_printsStates;
    QHash<QString, PendingRow> m_rowByNode;
    QList<Row> m_printedWarnings;
};

/// Returns what the busy nodes are doing, or else the title of the `phase`.
QString describeActivity(const QList<NodeProgress> &nodes, const QString &phase)
{
    QStringList busyNodes;
    QString activity;
    for (const NodeProgress &node : nodes) {
        if (node.isBusy()) {
            busyNodes.append(node.node);
            activity = node.activity;
        }
    }
    return busyNodes.isEmpty() ? phase : Text::tr("%1: %2").arg(busyNodes.join(u", "_s), activity);
}

std::function<StopRequest()> createStopRequestCallback(const Interruption &interruption,
                                                       WaitReporter &waitReporter,
                                                       const CommandContext &context)
{
    return [&, isAnnounced = std::make_shared<std::atomic_bool>()] {
        waitReporter.poll();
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
    context.reportError(ExitUsage, {Text::tr("another deployment has not finished (%1). If it is "
                                             "no longer running, use --take-over")
                                        .arg(holder)});
    return false;
}

bool confirmSignIn(const QStringList &nodes, DeploymentKind kind, CommandContext &context)
{
    if (context.hasFlag(u"--yes"_s))
        return true;
    if (kind != DeploymentKind::Deploy)
        return false;
    context.printMessage(formerNodesText(nodes));
    if (context.askYesNo(Text::tr("Sign in there, to see whether a node must be removed?")))
        return true;
    context.reportError(ExitUsage, {Text::tr("use %1 to confirm").arg(u"--yes"_s)});
    return false;
}

/// Tells the user how to consent to closed event ports, or how to make that consent last.
void printEventPortsHint(const Review &review, const ClusterPlan &plan,
                         const CommandContext &context)
{
    if (!review.startsReceiver || plan.cluster.closesEventPorts)
        return;
    context.printMessage(context.hasFlag(u"--close-event-ports"_s)
                             ? Text::tr("To close the event ports in later runs too, set "
                                        "cluster/closeEventPorts in the plan.")
                             : Text::tr("To close the event ports, use --close-event-ports, or set "
                                        "cluster/closeEventPorts in the plan."));
}

/// Prints the review that precedes a change. A new node gets no diffs, because they would show its
/// whole configuration. Local folders get them only for overwritten edits, because the result lists
/// their files.
void printReview(const Review &review, const CommandContext &context)
{
    for (const QString &line : review.summary())
        context.printMessage(line);
    for (const auto &[node, changes] : review.filesByNode.asKeyValueRange()) {
        for (const FileChange &file : changes.files) {
            if (review.isFilesOnly ? changes.overwrittenPaths.contains(file.path) : !changes.isNew)
                context.printMultilineMessage(
                    unifiedDiff(node, file, PasswordVisibility::Masked).unified);
        }
    }
}

bool confirmChanges(const Review &review, CommandContext &context)
{
    const QString question = review.question();
    if (context.hasFlag(u"--yes"_s) || question.isEmpty() || context.askYesNo(question))
        return true;
    context.reportError(ExitUsage, {Text::tr("use %1 to confirm").arg(u"--yes"_s)});
    return false;
}

/// Prints the URLs of the management console and the dashboards, and suggests the test event.
void printNextSteps(const DeploymentInput &input, const CommandContext &context)
{
    context.print(Text::tr("Management console: %1").arg(consoleUrl(*input.profile, input.plan)));
    if (const QString url = dashboardUrl(*input.profile, input.plan); !url.isEmpty())
        context.print(Text::tr("Dashboards: %1").arg(url));
    context.print(Text::tr("To check that events arrive, run: das-setup status --event"));
}

void printNodes(const RolloutResult &result, const AnyRequest &request, CommandContext &context)
{
    const bool isCheck = request.kind == DeploymentKind::Check;
    const bool isDone = result.status == DeploymentResult::Status::Done;
    for (const NodeProgress &node : result.nodes) {
        Row row = rowOfNode(node);
        if (node.step == DeploymentStep::Reached && isDone && !isCheck &&
            request.kind != DeploymentKind::DryRun)
            row.state = u"unchanged"_s;
        // In local folders, the details are the paths of the files that change.
        for (const QString &path :
             changesOnlyFiles(request) && isDone ? node.details : QStringList())
            row.linesBelow.append(unbreakable(path));
        if (!node.hasFailed)
            context.printRows({row});
    }
    context.printRows(failureRows(result.nodes));
    for (const QString &failure :
         request.kind == DeploymentKind::DryRun ? result.failedTests : QStringList())
        context.printRows({{u"failing"_s, {}, failure}});
    if (isCheck)
        context.printRows(withEqualRowsMerged(warningRows(result.nodes)));
}

/// Enters the values of --user and --owner in the plan file if it has none, so that later commands
/// and other administrators need no options.
void saveSignInOptions(const DeploymentInput &input, const CommandContext &context)
{
    SshPlan ssh = input.plan.ssh;
    if (ssh.user.isEmpty())
        ssh.user = context.text(u"--user"_s);
    if (ssh.owner.isEmpty())
        ssh.owner = context.text(u"--owner"_s);
    if (ssh == input.plan.ssh)
        return;
    const Result<> saved = updatePlanFile(input.planFile, [&ssh](ClusterPlan &plan) {
        plan.ssh.user = ssh.user;
        plan.ssh.owner = ssh.owner;
    });
    context.printMessage(
        saved ? Text::tr("The options --user and --owner were saved in %1, so later commands do "
                         "not need them.")
                    .arg(input.planFile)
              : Text::tr("The options --user and --owner were not saved in the plan: %1")
                    .arg(saved.error().text()));
}

void printResult(const RolloutResult &result, const AnyRequest &request,
                 const DeploymentInput &input, CommandContext &context)
{
    // An error that has already been reported, such as a missing confirmation, replaces the result.
    if (context.exitCode != ExitDone) {
        if (result.status == DeploymentResult::Status::Declined)
            context.printMessage(result.outcome.headline);
        return;
    }
    printNodes(result, request, context);
    context.print({});
    // The lines of the nodes and of their issues already contain the cause of an error.
    if (result.status != DeploymentResult::Status::Failed)
        context.printRows(formatCauses(result.diagnosis, ReportLength::Short));
    context.print(result.outcome.headline);
    for (const QString &sentence : result.outcome.details)
        context.print(sentence);
    if (const auto &[work, runbookPath] = result.handover; !runbookPath.isEmpty()) {
        context.print(Text::tr("The runbook is %1").arg(runbookPath));
        for (const QString &line : describeHandover(input.plan, work))
            context.print(line);
    }
    if (!result.outcome.isComplete())
        context.exitCode = ExitIssuesFound;
    else if (request.kind == DeploymentKind::Deploy && !request.isLocal)
        printNextSteps(input, context);
    else
        printOpenRows(result.handover.work.readiness, context);
}

} // namespace

CommandOption takeOverOption()
{
    return {u"--take-over"_s, OptionKind::Flag,
            Text::tr("Takes over the nodes from another deployment that has not finished")};
}

CommandOption closeEventPortsOption()
{
    return {u"--close-event-ports"_s, OptionKind::Flag,
            Text::tr("Keeps clients away from each starting receiver with a temporary firewall "
                     "rule. This needs root on the hosts")};
}

QList<CommandOption> deploymentOptions()
{
    const QList<CommandOption> options{
        takeOverOption(),
        closeEventPortsOption(),
        {u"--no-databases"_s, OptionKind::Flag, Text::tr("Does not create databases and tables")}};
    return options + sshOptions() << secretsOption();
}

QStringList optionsThatNeedHosts()
{
    return QStringList{u"--close-event-ports"_s, u"--no-databases"_s} + sshOptionNames();
}

std::optional<RolloutResult> askNodes(DeploymentInput input, AnyRequest request,
                                      CommandContext &context,
                                      const std::function<void(const Review &)> &showReview)
{
    const Result<SshAccess> access =
        request.isLocal ? SshAccess() : sshAccessFromPlan(input.plan, context);
    if (!access) {
        context.reportError(ExitUsage, access.error());
        return std::nullopt;
    }
    if (!request.isLocal) { // The nodes store these two with the plan.
        input.plan.ssh.user = access->user;
        input.plan.ssh.owner = access->owner;
    }
    const Interruption interruption;
    request.access = *access;
    request.closesEventPorts = context.hasFlag(u"--close-event-ports"_s);
    request.createsDatabases = !context.hasFlag(u"--no-databases"_s);
    AnyCallbacks callbacks;
    callbacks.reportReview = showReview;
    callbacks.signIn = terminalSignInCallbacks(context);
    callbacks.requestPasswords = [&](const PasswordRequest &passwords) {
        return requestPasswords(passwords, input.plan, request.isLocal, context);
    };
    callbacks.confirmSignIn = [&](const QStringList &nodes) {
        return confirmSignIn(nodes, request.kind, context);
    };
    callbacks.confirmTakeOver = [&](const QString &holder) {
        return confirmTakeOver(holder, context);
    };
    callbacks.acceptRisks = [&](const QList<Risk> &risks) { return acceptRisks(risks, context); };
    callbacks.acceptFailedTests = [&](const QStringList &failures) {
        return acceptFailedTests(failures, context);
    };
    callbacks.confirmChanges = [&](const Review &review) {
        return confirmChanges(review, context);
    };
    if (!callbacks.reportReview)
        callbacks.reportReview = [&](const Review &review) {
            printReview(review, context);
            printEventPortsHint(review, input.plan, context);
            if (review.hasUnreachableFormerNodes && !request.givesUpFormerNodes)
                context.printMessage(Text::tr("If a host is gone for good, use --give-up."));
        };
    const bool leavesNodesAlone = request.kind == DeploymentKind::Compare ||
                                  request.kind == DeploymentKind::History ||
                                  request.kind == DeploymentKind::Reindex;
    ProgressPrinter printProgress(context, !changesOnlyFiles(request) && !leavesNodesAlone);
    WaitReporter waitReporter(context);
    QString phase;
    callbacks.reportPhase = [&](const QString &title) { waitReporter.setActivity(phase = title); };
    callbacks.reportProgress = [&](const QList<NodeProgress> &nodes) {
        printProgress(nodes);
        waitReporter.setActivity(describeActivity(nodes, phase));
    };
    callbacks.stopRequest = createStopRequestCallback(interruption, waitReporter, context);
    const Result<RolloutResult> result = deploy(input, request, callbacks);
    if (!result)
        context.reportError(result.error());
    return result ? std::optional(*result) : std::nullopt;
}

void runDeployment(const DeploymentInput &input, const AnyRequest &request, CommandContext &context)
{
    const std::optional<RolloutResult> result = askNodes(input, request, context);
    if (!result)
        return;
    const auto isConfigured = [](const NodeProgress &node) {
        return node.step >= DeploymentStep::Configured;
    };
    if (request.kind == DeploymentKind::Deploy &&
        std::ranges::any_of(result->nodes, isConfigured)) {
        saveSignInOptions(input, context);
        recordAdminPasswordInPlan(context);
    }
    printResult(*result, request, input, context);
}

bool reportFailedNodes(const RolloutResult &result, CommandContext &context)
{
    context.printMessageRows(failureRows(result.nodes));
    if (!result.outcome.isComplete())
        context.exitCode = ExitFailure;
    return !result.outcome.isComplete();
}

} // namespace das
