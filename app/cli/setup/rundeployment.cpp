#include "cli/setup/rundeployment.h"

#include "base/plan/secretsfile.h"
#include "base/support/text.h"
#include "cli/frame/acceptrisks.h"
#include "cli/setup/keyscommand.h"
#include "cli/setup/printreadiness.h"
#include "cli/setup/secretsource.h"
#include "setup/output/linediff.h"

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

void printNodes(const DeploymentResult &result, const ResultDetails &details,
                const CommandContext &context)
{
    const bool isDone = result.status == DeploymentResult::Status::Done;
    for (const NodeProgress &node : result.nodes) {
        Row row = rowOfNode(node);
        if (node.step == DeploymentStep::Reached && isDone && !details.isPreview)
            row.state = u"unchanged"_s;
        for (const QString &path : details.listsFiles &&isDone ? node.details : QStringList())
            row.linesBelow.append(unbreakable(path));
        if (!node.hasFailed)
            context.printRows({row});
    }
    context.printRows(failureRows(result.nodes));
    for (const QString &failure : details.isPreview ? result.failedTests : QStringList())
        context.printRows({{u"failing"_s, {}, failure}});
    if (details.listsWarnings)
        context.printRows(withEqualRowsMerged(warningRows(result.nodes)));
}

} // namespace

CommandOption takeOverOption()
{
    return {u"--take-over"_s, OptionKind::Flag,
            Text::tr("Takes over the nodes from another deployment that has not finished")};
}

bool confirm(const QString &question, CommandContext &context)
{
    if (context.hasFlag(u"--yes"_s) || question.isEmpty() || context.askYesNo(question))
        return true;
    context.reportError(ExitUsage, {Text::tr("use %1 to confirm").arg(u"--yes"_s)});
    return false;
}

RunCallbacks TerminalRun::callbacks(const DeploymentInput &input)
{
    RunCallbacks callbacks{
        .requestPasswords =
            [this, &input](const PasswordRequest &passwords) {
                return requestPasswords(passwords, input, m_style.isOffline, m_context);
            },
        .createKeyPair =
            [this](DeploymentInput &pending) { return createFirstKeyPair(pending, m_context); },
        .confirmTakeOver =
            [this](const QString &holder) { return confirmTakeOver(holder, m_context); },
        .reportReview = [this](const Review &review) { printReview(review, m_context); },
        .acceptRisks = [this](const QList<Risk> &risks) { return acceptRisks(risks, m_context); },
        .confirmChanges =
            [this](const Review &review) {
                return confirm(review.question(acceptedRisks(m_context)), m_context);
            },
        .acceptFailedTests =
            [this](const QStringList &tests) { return acceptFailedTests(tests, m_context); },
        .reportProgress = [this](const QList<NodeProgress> &nodes) { printProgress(nodes); },
        .reportPhase =
            [this](const QString &title) { m_waitReporter.setActivity(m_phase = title); },
        .stopRequest = [this] { return pollStopRequest(); }};
    if (m_context.isInteractive())
        callbacks.askInPause = [this](const QString &task, const QString &question) {
            for (const QString &line : task.split(u'\n'))
                m_context.printMessage(line);
            return m_context.askYesNo(question);
        };
    return callbacks;
}

void TerminalRun::printProgress(const QList<NodeProgress> &nodes)
{
    QList<Row> warnings = m_style.printsWarnings ? warningRows(nodes) : QList<Row>();
    warnings.removeIf([this](const Row &row) { return m_printedWarnings.contains(row); });
    m_context.printMessageRows(withEqualRowsMerged(warnings));
    m_printedWarnings += warnings;
    for (const NodeProgress &node : nodes) {
        if (m_style.printsStates && node.step > DeploymentStep::Reached)
            printState(node);
    }
    m_waitReporter.setActivity(describeActivity(nodes, m_phase));
}

/// Prints a state of the node as soon as the node moves on from it. The last state is therefore
/// not printed here, but only as the result.
void TerminalRun::printState(const NodeProgress &node)
{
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

StopRequest TerminalRun::pollStopRequest()
{
    m_waitReporter.poll();
    if (!m_interruption.isStopRequested())
        return StopRequest::None;
    if (!m_isStopAnnounced.exchange(true))
        m_context.printMessage(Text::tr("Stopping after the current step. Running servers keep "
                                        "running. Press Ctrl-C again to stop at once"));
    return m_interruption.wasSecondSignalReceived() ? StopRequest::Now : StopRequest::AfterStep;
}

bool hasDeployedNodes(const DeploymentResult &result, DeploymentKind kind)
{
    return kind == DeploymentKind::Deploy &&
           std::ranges::any_of(result.nodes, [](const NodeProgress &node) {
               return node.step >= DeploymentStep::Configured;
           });
}

void recordPasswordsOfRun(const DeploymentInput &input, const DeploymentResult &result,
                          const CommandContext &context)
{
    recordInPlanFile(generatedPasswordNames(input.plan), true, context);
    // A node whose files were restored has its previous passwords again.
    if (std::ranges::any_of(result.nodes, [](const NodeProgress &node) {
            return node.step >= DeploymentStep::Configured && node.step <= DeploymentStep::Joined;
        }))
        replaceSavedPasswords(input, context);
}

bool printResult(const DeploymentResult &result, const ResultDetails &details,
                 CommandContext &context)
{
    if (context.exitCode != ExitDone) {
        if (result.status == DeploymentResult::Status::Declined)
            context.printMessage(result.outcome.headline);
        return false;
    }
    printNodes(result, details, context);
    context.print({});
    context.printRows(details.causes);
    context.print(result.outcome.headline);
    for (const QString &sentence : result.outcome.details)
        context.print(sentence);
    if (!result.outcome.isComplete())
        context.exitCode = ExitIssuesFound;
    return true;
}

void runInFolders(const DeploymentInput &input, const RunRequest &request, CommandContext &context)
{
    const Result<DeploymentResult> result =
        deployInFolders(input, request, TerminalRun(context).callbacks(input));
    if (!result)
        return context.reportError(result.error());
    if (hasDeployedNodes(*result, request.kind))
        recordPasswordsOfRun(input, *result, context);
    if (!printResult(*result,
                     {.isPreview = request.kind == DeploymentKind::DryRun, .listsFiles = true},
                     context))
        return;
    const auto &[work, runbookPath] = result->handover;
    if (!runbookPath.isEmpty()) {
        context.print(Text::tr("The runbook is %1").arg(runbookPath));
        for (const QString &line : describeHandover(input.plan, work))
            context.print(line);
    }
    if (result->outcome.isComplete())
        printOpenRows(work.readiness, context);
}

bool reportFailedNodes(const DeploymentResult &result, CommandContext &context)
{
    context.printMessageRows(failureRows(result.nodes));
    if (!result.outcome.isComplete())
        context.exitCode = ExitFailure;
    return !result.outcome.isComplete();
}

} // namespace das
