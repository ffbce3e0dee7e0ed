#include "cli/commands.h"

#include "cli/interruption.h"
#include "cli/signin.h"
#include "cli/statusevent.h"
#include "cli/statusreport.h"
#include "cluster/clustermonitor.h"
#include "support/text.h"
#include "verify/nodelog.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <QThread>

#include <algorithm>
#include <ostream>

namespace das {

namespace {

using FilesByNode = QHash<QString, QStringList>;

constexpr std::chrono::seconds kWatchInterval{2};
constexpr unsigned long kInterruptionPollMilliseconds = 100;

/// Returns the files that --logs names, each after the rotated files in its folder.
Result<FilesByNode> givenLogs(const QStringList &values, const ClusterWork &work)
{
    FilesByNode given;
    for (const QString &value : values) {
        const auto node = std::ranges::find_if(work.plan.nodes, [&value](const NodePlan &any) {
            return value.startsWith(any.id + u'=');
        });
        if (node == work.plan.nodes.end())
            return fail(
                Text::tr("--logs: \"%1\" is not valid; use NODE=FILE with a node of the plan")
                    .arg(value),
                work.planFile);
        const QString file = value.mid(node->id.size() + 1);
        if (file.isEmpty())
            return fail(Text::tr("--logs: the file is missing in \"%1\"").arg(value),
                        work.planFile);
        const QStringList files = logFilesOf(file);
        given[node->id] += files.isEmpty() ? QStringList{file} : files;
        given[node->id].removeDuplicates();
    }
    return given;
}

/// Diagnoses the cluster from log files alone. A file that cannot be read sets ExitFailure.
ClusterDiagnosis diagnoseLogFiles(const ClusterWork &work, const FilesByNode &files,
                                  CommandContext &context)
{
    ClusterState state;
    for (const auto &[node, paths] : files.asKeyValueRange()) {
        state.nodes.append({.node = node, .log = readLog(paths)});
        if (!state.nodes.last().log)
            context.exitCode = ExitFailure;
    }
    return diagnose(*work.profile, work.plan, state);
}

std::optional<ClusterWork> loadPlanWithNodes(CommandContext &context)
{
    std::optional<ClusterWork> work = loadSupportedPlan(context.planFile(), context);
    if (!work || !work->plan.nodes.isEmpty())
        return work;
    context.reportError(ExitUsage, {Text::tr("the plan has no nodes"), work->planFile});
    return std::nullopt;
}

/// Fails if the secrets file or the file of --settings cannot be used.
Result<MonitorOptions> monitorOptionsOf(const ClusterPlan &plan, const CommandContext &context)
{
    const QString file = context.text(u"--settings"_s);
    const Result<SshAccess> access =
        sshAccessOf(plan, context).and_then([&file](const SshAccess &planned) {
            return withAnsibleSettings(planned, file);
        });
    Result<HostSettings> settings = readHostSettings(file);
    if (!access || !settings)
        return tl::unexpected(access ? settings.error() : access.error());
    settings->areOnThisComputer = areNodesOnThisComputer(plan, *access);
    return MonitorOptions{*access, *settings, signInQuestionsOf(context)};
}

QStringList statusTextOf(const ClusterDiagnosis &diagnosis)
{
    QStringList lines;
    for (const NodeDiagnosis &node : diagnosis.nodes)
        lines += statusLinesOf(node, diagnosis.nodes.size());
    return lines << diagnosis.summary();
}

void printStatus(const ClusterDiagnosis &diagnosis, CommandContext &context)
{
    context.jsonItems = {};
    for (const NodeDiagnosis &node : diagnosis.nodes)
        context.jsonItems.append(statusObjectOf(node));
    context.printJsonItems();
    for (const QString &line : context.wantsJson() ? QStringList() : statusTextOf(diagnosis))
        context.print(line);
}

/// Refreshes until the user interrupts it. It prints JSON for every refresh, and text when it has
/// changed. Returns the last complete diagnosis.
ClusterDiagnosis watchCluster(ClusterMonitor &monitor, const Interruption &interruption,
                              CommandContext &context)
{
    ClusterDiagnosis shown;
    while (true) {
        const ClusterDiagnosis diagnosis = monitor.refresh();
        if (interruption.isStopRequested())
            return shown;
        if (context.wantsJson()) {
            printStatus(diagnosis, context);
        } else if (statusTextOf(diagnosis) != statusTextOf(shown)) {
            context.print(u"--- "_s +
                          QDateTime::currentDateTime().toString(u"yyyy-MM-dd HH:mm:ss"_s));
            printStatus(diagnosis, context);
        }
        shown = diagnosis;
        if (!context.streams.out.flush()) // The reader of a pipe has ended.
            return shown;
        for (const QDeadlineTimer pause(kWatchInterval); !pause.hasExpired();) {
            if (interruption.isStopRequested())
                return shown;
            QThread::msleep(kInterruptionPollMilliseconds);
        }
    }
}

void reportCopiedLogs(const ClusterWork &work, CommandContext &context)
{
    const Result<FilesByNode> files = givenLogs(context.optionValues(u"--logs"_s), work);
    if (!files)
        return context.reportError(ExitUsage, files.error());
    const ClusterDiagnosis diagnosis = diagnoseLogFiles(work, *files, context);
    printStatus(diagnosis, context);
    if (context.exitCode == ExitDone &&
        std::ranges::any_of(diagnosis.nodes, &NodeDiagnosis::hasError))
        context.exitCode = ExitIssuesFound;
}

/// Prints the status, and then sends the test event. The JSON output contains both.
void printStatusWithEvent(const ClusterDiagnosis &diagnosis, ClusterMonitor &monitor,
                          const CancelCheck &isCancelled, CommandContext &context)
{
    if (!context.wantsJson()) {
        printStatus(diagnosis, context);
        context.print({});
    }
    const Result<TestEventResult> result = runTestEvent(monitor, isCancelled, context);
    if (!result)
        return context.reportError(ExitUsage, result.error());
    for (const NodeDiagnosis &node : diagnosis.nodes) {
        QJsonObject object = statusObjectOf(node);
        object.insert(u"event"_s, eventHopsToJson(*result, node.node));
        context.jsonItems.append(object);
    }
    context.printJsonItems();
    if (!result->hasPassed)
        context.exitCode = ExitIssuesFound;
}

void runStatus(CommandContext &context)
{
    QStringList modes{u"--watch"_s, u"--event"_s, u"--logs"_s};
    modes.removeIf([&context](const QString &option) { return context.text(option).isEmpty(); });
    if (modes.size() > 1)
        return context.reportError(ExitUsage,
                                   {Text::tr("%1 cannot be used with %2").arg(modes[0], modes[1])});
    const std::optional<ClusterWork> work = loadPlanWithNodes(context);
    if (!work)
        return;
    if (!context.optionValues(u"--logs"_s).isEmpty())
        return reportCopiedLogs(*work, context);
    Result<MonitorOptions> options = monitorOptionsOf(work->plan, context);
    if (!options)
        return context.reportError(ExitUsage, options.error());
    const Interruption interruption;
    options->isCancelled = [&interruption] { return interruption.isStopRequested(); };
    ClusterMonitor monitor(*work, *options);
    const bool watches = context.hasFlag(u"--watch"_s);
    const ClusterDiagnosis diagnosis =
        watches ? watchCluster(monitor, interruption, context) : monitor.refresh();
    const bool sendsEvent = context.hasFlag(u"--event"_s);
    if (!diagnosis.isWorking() || (sendsEvent && interruption.isStopRequested()))
        context.exitCode = ExitIssuesFound;
    if (watches || interruption.isStopRequested())
        return;
    if (sendsEvent)
        printStatusWithEvent(diagnosis, monitor, options->isCancelled, context);
    else
        printStatus(diagnosis, context);
}

/// Returns true if `verify` asks the nodes. Otherwise it reads log files, as version 1.0 did.
bool canAskNodes(const ClusterWork &work, const MonitorOptions &options)
{
    if (!options.settings.areOnThisComputer)
        return options.access != SshAccess();
    return std::ranges::all_of(work.plan.nodes, [](const NodePlan &node) {
        return QFileInfo::exists(node.folderOnThisComputer() + u"/bin/version.txt"_s);
    });
}

/// Adds the logs in the installation folders of the nodes for which `files` has none.
FilesByNode withLogsOnThisComputer(FilesByNode files, const ClusterWork &work)
{
    for (const NodePlan &node : work.plan.nodes) {
        const QStringList logs = logFilesOf(homeLogOf(*work.profile, node));
        if (!files.contains(node.id) && !logs.isEmpty())
            files.insert(node.id, logs);
    }
    return files;
}

void runVerify(CommandContext &context)
{
    const std::optional<ClusterWork> work = loadPlanWithNodes(context);
    if (!work)
        return;
    const Result<FilesByNode> given = givenLogs(context.optionValues(u"--logs"_s), *work);
    const Result<MonitorOptions> options = monitorOptionsOf(work->plan, context);
    if (!given || !options)
        return context.reportError(ExitUsage, given ? options.error() : given.error());
    ClusterDiagnosis diagnosis;
    if (given->isEmpty() && canAskNodes(*work, *options)) {
        diagnosis = ClusterMonitor(*work, *options).refresh();
    } else {
        const FilesByNode files = withLogsOnThisComputer(*given, *work);
        diagnosis = diagnoseLogFiles(*work, files, context);
        if (files.isEmpty())
            context.exitCode = ExitFailure;
    }
    for (const NodeDiagnosis &node : std::as_const(diagnosis.nodes)) {
        context.printListItem(verifyLineOf(node, diagnosis), verifyObjectOf(node, diagnosis));
        for (const Issue &issue : context.wantsJson() ? QList<Issue>() : node.issues)
            context.printMessage(verifyLineOf(issue, node.node));
    }
    context.printJsonItems();
    if (context.exitCode == ExitDone && std::ranges::any_of(diagnosis.nodes, failsVerification))
        context.exitCode = ExitIssuesFound;
}

CommandOption logsOption()
{
    return {u"--logs"_s, OptionKind::Repeatable,
            Text::tr("Reads copied logs instead of asking the nodes"), u"NODE=FILE"_s,
            Completion::nodeEqualsFile()};
}

} // namespace

Command statusCommand()
{
    const QList<CommandOption> options{
        planOption(),
        {u"--watch"_s, OptionKind::Flag,
         Text::tr("Keeps asking the nodes, and prints each change until you press Ctrl-C")},
        {u"--event"_s, OptionKind::Flag,
         Text::tr("Also sends a test event to each receiver, and reads it back")},
        {u"--yes"_s, OptionKind::Flag,
         Text::tr("With --event: deploys the test stream without asking")},
        logsOption(),
        jsonOption(u"node, state, observedAt, members, issues, event"_s)};
    return {
        u"status"_s,
        Text::tr("Shows whether the cluster is working, and if not, why not"),
        Text::tr("It asks each node over SSH, or directly if all installation folders are on "
                 "this computer and no SSH user is given. Exit code 1: a node is not running, "
                 "there is an error, or the test event has not passed. With --logs, only an error "
                 "in the logs counts."),
        {u"das-setup status orders.dasplan --user admin"_s,
         u"das-setup status orders.dasplan --user admin --watch"_s,
         u"das-setup status orders.dasplan --user admin --event"_s,
         u"das-setup status orders.dasplan --logs receiver1=receiver1.log analyzer1=analyzer1.log"_s},
        options + signInOptions(),
        runStatus};
}

Command verifyCommand()
{
    Command command = statusCommand();
    command.name = u"verify"_s;
    command.options = {planOption(), logsOption(),
                       jsonOption(u"node, state, members, missing, errors, warnings"_s)};
    command.options += signInOptions();
    command.longDescription =
        Text::tr("This is the former name of the command status. Exit code 1: a node has an error "
                 "or no log. Exit code 3: a log cannot be read, or all logs are missing.");
    command.examples = {u"das-setup verify orders.dasplan --logs receiver1=receiver1.log"_s};
    command.run = runVerify;
    command.isHidden = true;
    return command;
}

} // namespace das
