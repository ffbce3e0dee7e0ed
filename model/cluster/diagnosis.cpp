#include "cluster/diagnosis.h"

#include "cluster/hostchecks.h"
#include "cluster/logs/clusterverdict.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// The tolerance for comparing the age of a log with the uptime of the server process. It is needed
/// because the timestamps are rounded to seconds.
constexpr qint64 kLogAgeToleranceSeconds = 5;
/// A starting server writes its first log line within this time (facts: logs, start).
constexpr qint64 kMaxSecondsUntilFirstLog = 600;

bool wasInspectedSuccessfully(const NodeState &state)
{
    return state.observedAt.isValid() && !state.failure;
}

/// Returns true if the server may still be too early in its startup to have written a log line: its
/// process started recently and has not opened a port yet.
bool mayNotHaveLoggedYet(const NodeState &state)
{
    return state.serverUptimeSeconds < kMaxSecondsUntilFirstLog &&
           state.openPorts.value_or(QList<int>()).isEmpty();
}

/// Returns true if the end of the log was written by an earlier server process, not by the running
/// one.
bool isLogOfEarlierRun(const NodeState &state, const LogFacts &log)
{
    const qint64 maxSecondsSinceProcessStart = state.serverUptimeSeconds + kLogAgeToleranceSeconds;
    if (!log.first.isKnown() || state.logAgeSeconds > maxSecondsSinceProcessStart)
        return true;
    // If the server start in the log is older than the process, an earlier process wrote it. The
    // modification time of the log cannot show this, because a new process appends a few lines
    // before it logs its own start.
    const qint64 secondsSinceLoggedStart =
        state.logAgeSeconds + logTimeToSeconds(log.last.time) - logTimeToSeconds(log.first.time);
    return secondsSinceLoggedStart > maxSecondsSinceProcessStart && mayNotHaveLoggedYet(state);
}

/// Returns the information parsed from the node's server log. If the server is running, information
/// that an earlier server process logged is discarded as outdated.
Result<LogFacts> parsedLogOfRunningServer(const NodeState &state)
{
    if (state.failure)
        return fail(state.failure->cause);
    if (!state.isRunning() || !state.log || !isLogOfEarlierRun(state, *state.log))
        return state.log;
    if (mayNotHaveLoggedYet(state))
        return LogFacts();
    return fail(Text::tr("wso2carbon.log has no line of the running server"));
}

ServerState determineServerState(const NodeState &state, const Result<LogFacts> &log)
{
    if (state.failure)
        return state.failure->isUnreachable ? ServerState::Unreachable : ServerState::Unknown;
    if (!state.observedAt.isValid())
        return ServerState::Unknown;
    if (!state.isRunning())
        return ServerState::Stopped;
    const bool isStarting =
        log && (!log->first.isKnown() || (log->run.isKnown() && !log->started.isKnown()));
    return isStarting ? ServerState::Starting : ServerState::Running;
}

/// Adds details from the server log to the displayed status of `node`, such as how long the start
/// took and whether the server is active or on standby. Do not call it for a stopped server.
void addFailoverDetails(const LogFacts &log, NodeDiagnosis &node)
{
    const auto addDetail = [&node](const LogFact &fact, const QString &text) {
        node.details.append(text.arg(fact.time.left(kLogTimeLength)));
    };
    if (log.started.isKnown())
        node.details.append(Text::tr("started in %1 s").arg(log.started.value));
    if (log.electedAsCoordinatorLine.isKnown())
        node.details.append(Text::tr("coordinator"));
    if (log.haRole.isKnown()) {
        const bool isActiveReceiver = storesEvents(log);
        node.receiverFailoverState =
            isActiveReceiver ? FailoverState::Active : FailoverState::Standby;
        addDetail(log.haRole, isActiveReceiver ? Text::tr("active receiver since %1")
                                               : Text::tr("standby receiver since %1"));
    }
    if (log.sparkClientStartedLine.isKnown() && !log.clusteringDisabledLine.isKnown()) {
        node.sparkFailoverState = FailoverState::Active;
        addDetail(log.sparkClientStartedLine, Text::tr("Spark leader since %1"));
    } else if (log.sparkMasterStartedLine.isKnown()) {
        node.sparkFailoverState = FailoverState::Standby;
        addDetail(log.sparkMasterStartedLine, Text::tr("standby Spark master since %1"));
    }
    const auto shardCount = std::ranges::count_if(log.shards, [&log](const auto &owners) {
        return std::ranges::any_of(owners, [&log](const ShardOwner &owner) {
            return owner.indexId == log.indexId.value && !owner.address.isEmpty();
        });
    });
    if (shardCount > 0)
        node.details.append(Text::tr("%1 of %2 index shards as of %3")
                                .arg(shardCount)
                                .arg(log.shards.size())
                                .arg(log.shardOwnersLogLine.time.left(kLogTimeLength)));
}

QDateTime timeOfLastLine(const Result<LogFacts> &log)
{
    return log ? QDateTime::fromString(log->last.time.left(kLogTimeLength), Qt::ISODate)
               : QDateTime();
}

NodeDiagnosis diagnoseNode(const ProductProfile &profile, const ClusterPlan &plan,
                           const NodeState &state, const Result<LogFacts> &log,
                           const NodeLogAssessment &verdict)
{
    NodeDiagnosis node{.node = state.node,
                       .state = determineServerState(state, log),
                       .observedAt =
                           state.observedAt.isValid() ? state.observedAt : timeOfLastLine(log),
                       .members = verdict.members,
                       .issues = verdict.issues};
    if (state.failure) {
        node.issues.removeIf([](const Issue &issue) { return issue.id == "log.missing"_L1; });
        node.issues.prepend({.id = u"node.unreachable"_s,
                             .message = state.failure->cause,
                             .fix = {state.failure->remedy}});
    } else if (wasInspectedSuccessfully(state) && !state.isInstalled) {
        node.issues = {
            {.id = u"node.not-installed"_s,
             .message =
                 Text::tr("%1 does not contain the product").arg(plan.node(state.node)->home),
             .fix = {Text::tr("Deploy the plan")}}};
    } else if (wasInspectedSuccessfully(state)) {
        node.issues += findHostIssues(profile, plan, state, node.state, log.value_or(LogFacts()));
    }
    if (log && !verdict.isDown)
        addFailoverDetails(*log, node);
    std::ranges::stable_sort(node.issues, std::greater{}, &Issue::severity);
    return node;
}

int countIssues(const QList<NodeDiagnosis> &nodes, Severity severity)
{
    int count = 0;
    for (const NodeDiagnosis &node : nodes)
        count += int(std::ranges::count(node.issues, severity, &Issue::severity));
    return count;
}

QString runningNodesSentence(const QList<NodeDiagnosis> &nodes)
{
    const int count = int(nodes.size());
    const auto countNodes = [&nodes](ServerState state) {
        return int(std::ranges::count(nodes, state, &NodeDiagnosis::state));
    };
    const int running = countNodes(ServerState::Running);
    if (countNodes(ServerState::Unknown) + countNodes(ServerState::Unreachable) == count)
        return Text::tr("It is unknown whether the nodes are running.");
    if (running == count)
        return count == 2 ? Text::tr("Both nodes are running.")
                          : Text::tr("All %n nodes are running.", nullptr, count);
    if (countNodes(ServerState::Stopped) == count)
        return Text::tr("No node is running.");
    return Text::tr("%n of %1 nodes are running.", nullptr, running).arg(count);
}

} // namespace

QString serverStateName(ServerState state)
{
    static const QStringList names{u"unknown"_s, u"unreachable"_s, u"stopped"_s, u"starting"_s,
                                   u"running"_s};
    return names[qsizetype(state)];
}

bool NodeDiagnosis::hasError() const
{
    return std::ranges::find(issues, Severity::Error, &Issue::severity) != issues.end();
}

bool NodeDiagnosis::hasIssue(QLatin1StringView id) const
{
    return std::ranges::any_of(issues, [id](const Issue &issue) { return issue.id == id; });
}

const NodeDiagnosis *ClusterDiagnosis::find(const QString &node) const
{
    const auto found = std::ranges::find(nodes, node, &NodeDiagnosis::node);
    return found == nodes.end() ? nullptr : &*found;
}

bool ClusterDiagnosis::isWorking() const
{
    return !nodes.isEmpty() && std::ranges::all_of(nodes, &NodeDiagnosis::isWorking);
}

QString ClusterDiagnosis::summary() const
{
    QStringList sentences{runningNodesSentence(nodes)};
    if (const int errors = countIssues(nodes, Severity::Error); errors > 0)
        sentences.append(Text::tr("There are %n errors.", nullptr, errors));
    else if (const int warnings = countIssues(nodes, Severity::Warning); warnings > 0)
        sentences.append(Text::tr("There are %n warnings.", nullptr, warnings));
    return sentences.join(u' ');
}

ClusterDiagnosis diagnose(const ProductProfile &profile, const ClusterPlan &plan,
                          const ClusterState &state)
{
    QList<NodeState> states;
    QList<Result<LogFacts>> logs;
    ProcessObservations processes;
    for (const NodePlan &node : plan.nodes) {
        const NodeState *found = state.find(node.id);
        const NodeState &nodeState = states.emplaceBack(
            found != nullptr
                ? *found
                : NodeState{.node = node.id, .log = fail(Text::tr("it was not read"))});
        logs.append(parsedLogOfRunningServer(nodeState));
        processes.emplaceBack();
        if (wasInspectedSuccessfully(nodeState))
            processes.last() = {nodeState.isRunning(), nodeState.logAgeSeconds, nodeState.indexId};
    }
    const QList<NodeLogAssessment> logAssessments =
        evaluateClusterLogs(profile, plan, logs, processes);
    ClusterDiagnosis diagnosis;
    for (qsizetype i = 0; i < states.size(); ++i)
        diagnosis.nodes.append(diagnoseNode(profile, plan, states[i], logs[i], logAssessments[i]));
    return diagnosis;
}

} // namespace das
