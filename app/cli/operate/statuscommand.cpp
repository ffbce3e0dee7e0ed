#include "cli/operate/commands.h"

#include "base/support/oneline.h"
#include "base/support/text.h"
#include "cli/frame/commonoptions.h"
#include "cli/frame/interruption.h"
#include "cli/frame/waitreporter.h"
#include "cli/operate/signin.h"
#include "cli/operate/statusreport.h"
#include "cli/setup/secretsource.h"
#include "operate/logs/nodelog.h"
#include "operate/status/clustermonitor.h"
#include "operate/status/testevent.h"
#include "operate/status/verdicts.h"

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QThread>

#include <algorithm>
#include <ostream>

namespace das {

namespace {

using FilesByNode = QHash<QString, QStringList>;

constexpr unsigned long kInterruptionPollMilliseconds = 100;
constexpr int kEventStepColumnWidth = 15;
constexpr int kDurationColumnWidth = 5;

/// Parses the NODE=FILE values of the --logs option, and returns the log files by node ID. Older,
/// rotated versions of a log are included before it. Fails if a value is malformed or its node is
/// not in the plan.
Result<FilesByNode> parseLogsOption(const QStringList &values, const DeploymentInput &input)
{
    FilesByNode logFiles;
    for (const QString &value : values) {
        const auto node =
            std::ranges::find_if(input.plan.nodes, [&value](const NodePlan &candidate) {
                return value.startsWith(candidate.id + u'=');
            });
        if (node == input.plan.nodes.end())
            return fail(
                Text::tr("--logs: \"%1\" is not valid; use NODE=FILE with a node of the plan")
                    .arg(value),
                input.planFile);
        const QString file = value.mid(node->id.size() + 1);
        if (file.isEmpty())
            return fail(Text::tr("--logs: the file is missing in \"%1\"").arg(value),
                        input.planFile);
        const QStringList files = findLogFiles(file);
        logFiles[node->id] += files.isEmpty() ? QStringList{file} : files;
        logFiles[node->id].removeDuplicates();
    }
    return logFiles;
}

/// Diagnoses the cluster from log files alone. Sets ExitFailure if a file cannot be read, or if
/// no file contains a message of a server.
ClusterDiagnosis diagnoseLogFiles(const DeploymentInput &input, const FilesByNode &files,
                                  CommandContext &context)
{
    ClusterState state;
    for (const auto &[node, paths] : files.asKeyValueRange()) {
        state.nodes.append({{.node = node}, {.log = readLog(paths)}});
        if (!state.nodes.last().log)
            context.exitCode = ExitFailure;
    }
    const auto hasMessages = [](const NodeState &node) {
        return node.log && node.log->first.isKnown();
    };
    if (std::ranges::none_of(state.nodes, hasMessages))
        context.exitCode = ExitFailure;
    return diagnose(*input.profile, input.plan, state);
}

std::optional<DeploymentInput> loadNonEmptyPlan(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    if (!input || !input->plan.nodes.isEmpty())
        return input;
    context.reportError(ExitUsage, {Text::tr("the plan has no nodes"), input->planFile});
    return std::nullopt;
}

/// Returns how the nodes are reached. Fails if the secrets file cannot be used.
Result<NodeAccess> readNodeAccess(const ClusterPlan &plan, const CommandContext &context)
{
    return sshAccessFromPlan(plan, context).transform([&](const SshAccess &access) {
        return NodeAccess{.access = access,
                          .isLocal = areNodesOnThisComputer(plan, access),
                          .signIn = terminalSignInCallbacks(context)};
    });
}

QList<Row> statusRows(const ClusterDiagnosis &diagnosis, const CommandContext &context)
{
    return formatClusterStatus(diagnosis, context.hasFlag(u"--verbose"_s) ? ReportLength::Verbose
                                                                          : ReportLength::Short);
}

void printStatus(const ClusterDiagnosis &diagnosis, const CommandContext &context,
                 const TestEventResult *event = nullptr)
{
    if (context.wantsJson())
        return context.printJson(QJsonDocument(clusterStatusToJson(diagnosis, event)).toJson());
    context.printRows(statusRows(diagnosis, context));
    context.print(diagnosis.summary());
}

/// Refreshes the status until the user interrupts the command, and returns the last complete
/// diagnosis. JSON is printed for every refresh, and text only when it has changed.
ClusterDiagnosis watchCluster(ClusterMonitor &monitor, const Interruption &interruption,
                              CommandContext &context)
{
    ClusterDiagnosis lastDiagnosis;
    while (true) {
        const ClusterDiagnosis diagnosis = monitor.poll();
        if (interruption.isStopRequested())
            return lastDiagnosis;
        if (context.wantsJson()) {
            printStatus(diagnosis, context);
        } else if (statusRows(diagnosis, context) != statusRows(lastDiagnosis, context)) {
            context.print(u"--- "_s +
                          QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss"_s));
            printStatus(diagnosis, context);
        }
        lastDiagnosis = diagnosis;
        if (!context.streams.out.flush()) // The reader of a pipe has ended.
            return lastDiagnosis;
        for (const QDeadlineTimer pause(kClusterPollInterval); !pause.hasExpired();) {
            if (interruption.isStopRequested())
                return lastDiagnosis;
            QThread::msleep(kInterruptionPollMilliseconds);
        }
    }
}

void printStatusFromLogFiles(const DeploymentInput &input, CommandContext &context)
{
    const Result<FilesByNode> files = parseLogsOption(context.optionValues(u"--logs"_s), input);
    if (!files)
        return context.reportError(ExitUsage, files.error());
    const ClusterDiagnosis diagnosis = diagnoseLogFiles(input, *files, context);
    printStatus(diagnosis, context);
    if (context.exitCode == ExitDone && diagnosis.count(Severity::Error) > 0)
        context.exitCode = ExitIssuesFound;
}

/// Formats one step of the test event as a table row with its outcome, title, node, duration and
/// message.
Row rowOfEventStep(const TestEventStep &eventStep, qsizetype nodeColumnWidth)
{
    const QString subject = u"%1%2 %3 s"_s.arg(
        (eventStepTitle(eventStep.kind) + u' ').leftJustified(kEventStepColumnWidth),
        eventStep.node.leftJustified(nodeColumnWidth),
        QString::number(double(eventStep.milliseconds) / 1000, 'f', 1)
            .rightJustified(kDurationColumnWidth));
    return {
        eventStepOutcomeName(eventStep.outcome), subject, eventStep.message, {eventStep.remedy}};
}

std::function<void(const TestEventStep &)> eventStepPrinter(const ClusterPlan &plan,
                                                            const CommandContext &context)
{
    qsizetype nodeColumnWidth = 0;
    for (const NodePlan &node : plan.nodes)
        nodeColumnWidth = std::max(nodeColumnWidth, node.id.size());
    return [&context, nodeColumnWidth](const TestEventStep &eventStep) {
        if (eventStep.outcome != TestEventStepOutcome::Running && !context.wantsJson())
            context.printRows({rowOfEventStep(eventStep, nodeColumnWidth)});
        context.streams.out.flush();
    };
}

bool confirmDeployingTestStream(const QString &question, const CommandContext &context)
{
    if (!context.hasFlag(u"--yes"_s) && !context.askYesNo(question)) {
        context.printMessage(Text::tr("No event was sent. Use --yes to deploy the test stream"));
        return false;
    }
    if (context.isInteractive())
        context.printMessage(Text::tr("Waiting for the servers to deploy the test stream, and "
                                      "later to remove it. Each can take a minute"));
    return true;
}

/// Sends a test event through the cluster for `das-setup status --event`. Prompts on the terminal
/// for a confirmation or password if needed. Unless --json was given, prints the result of each
/// step and a summary.
TestEventResult runTestEvent(ClusterMonitor &monitor, const CancelCheck &isCancelled,
                             const CommandContext &context)
{
    const ClusterPlan &plan = monitor.input().plan;
    const auto askPassword = [&context](const QString &user) {
        return promptForPassword(Text::tr("Password of the administrator %1").arg(oneLine(user)),
                                 context);
    };
    WaitReporter waitReporter(context);
    const auto reportStep = [&,
                             print = eventStepPrinter(plan, context)](const TestEventStep &step) {
        print(step);
        waitReporter.setActivity(step.outcome == TestEventStepOutcome::Running
                                     ? Text::tr("%1: %2").arg(step.node, step.message)
                                     : Text::tr("Waiting for the servers"));
    };
    const auto pollAndCheckCancelled = [&] {
        waitReporter.poll();
        return isCancelled();
    };
    const TestEventResult result =
        sendTestEvent(monitor, {.askPassword = askPassword,
                                .confirmDeployment =
                                    [&context](const QString &question) {
                                        return confirmDeployingTestStream(question, context);
                                    },
                                .reportStep = reportStep,
                                .isCancelled = pollAndCheckCancelled});
    if (!context.wantsJson())
        context.print(result.summary);
    return result;
}

/// Implements `das-setup status --event`. The status comes last, because a failed step of the test
/// event overrules its verdict.
void sendTestEventAndPrintStatus(const ClusterDiagnosis &diagnosis, ClusterMonitor &monitor,
                                 const CancelCheck &isCancelled, CommandContext &context)
{
    const TestEventResult result = runTestEvent(monitor, isCancelled, context);
    if (!context.wantsJson())
        context.print({});
    printStatus(withTestEvent(diagnosis, result.eventSteps), context, &result);
    if (!result.hasPassed)
        context.exitCode = ExitIssuesFound;
}

/// Reports an option that the chosen kind of status does not use. Returns true if it did.
bool rejectStatusOptions(CommandContext &context)
{
    const QStringList modes = context.givenOptions({u"--watch"_s, u"--event"_s, u"--logs"_s});
    if (modes.size() > 1)
        return rejectOptions({modes[0]}, modes[1], context);
    if (!modes.contains("--event"_L1) && rejectOptionsWithout({u"--yes"_s}, u"--event"_s, context))
        return true;
    return modes.contains("--logs"_L1) &&
           rejectOptions(sshOptionNames() << u"--secrets"_s, u"--logs"_s, context);
}

void runStatus(CommandContext &context)
{
    if (rejectStatusOptions(context))
        return;
    std::optional<DeploymentInput> input = loadNonEmptyPlan(context);
    if (!input)
        return;
    if (!context.optionValues(u"--logs"_s).isEmpty())
        return printStatusFromLogFiles(*input, context);
    Result<NodeAccess> options = readNodeAccess(input->plan, context);
    if (!options)
        return context.reportError(ExitUsage, options.error());
    if (!loadAdminPassword(*input, context))
        return;
    const Interruption interruption;
    options->isCancelled = [&interruption] { return interruption.isStopRequested(); };
    ClusterMonitor monitor(*input, *options);
    const bool isWatching = context.hasFlag(u"--watch"_s);
    const ClusterDiagnosis diagnosis =
        isWatching ? watchCluster(monitor, interruption, context) : monitor.refresh();
    const bool shouldSendTestEvent = context.hasFlag(u"--event"_s);
    if (!diagnosis.isWorking() || (shouldSendTestEvent && interruption.isStopRequested()))
        context.exitCode = ExitIssuesFound;
    if (isWatching || interruption.isStopRequested())
        return;
    if (shouldSendTestEvent)
        sendTestEventAndPrintStatus(diagnosis, monitor, options->isCancelled, context);
    else
        printStatus(diagnosis, context);
}

} // namespace

Command statusCommand()
{
    const QList<CommandOption> options{
        planOption(),
        {u"--watch"_s, OptionKind::Flag,
         Text::tr("Keeps asking the nodes, and prints each change until you press Ctrl-C")},
        {u"--verbose"_s, OptionKind::Flag,
         Text::tr("Lists the tables, and prints all issues and hints in full") + u". "_s +
             verboseOption().help},
        {u"--event"_s, OptionKind::Flag,
         Text::tr("Also sends a test event to each receiver, and reads it back")},
        {u"--yes"_s, OptionKind::Flag,
         Text::tr("With --event: deploys the test stream without asking")},
        {u"--logs"_s, OptionKind::Repeatable,
         Text::tr("Reads copied logs instead of asking the nodes"), u"NODE=FILE"_s,
         Completion::nodeAndFilePair()},
        {u"--json"_s, OptionKind::Flag,
         Text::tr("Prints a JSON object with these keys: %1")
             .arg("verdicts, evidence, tables, services, nodes, issues"_L1)}};
    return {
        u"status"_s,
        Text::tr("Shows whether the cluster is working, and if not, why not"),
        Text::tr("It asks each node over SSH, or directly if all installation folders are on "
                 "this computer and no SSH user is given. The databases and the other services are "
                 "asked from the nodes, without a password. If this computer has the "
                 "administrator's password, it also shows how recent the events and summaries are. "
                 "Exit code 1: a node or a service is "
                 "down, there is an error, or the test event has not passed. With --logs, only an "
                 "error in the logs counts."),
        {u"das-setup status orders.dasplan"_s, u"das-setup status orders.dasplan --watch"_s,
         u"das-setup status orders.dasplan --event"_s,
         u"das-setup status orders.dasplan --logs node1=node1.log node2=node2.log"_s},
        options + sshOptions() << secretsOption(),
        runStatus};
}

} // namespace das
