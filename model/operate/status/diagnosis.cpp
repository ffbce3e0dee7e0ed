#include "operate/status/diagnosis.h"

#include "base/support/text.h"
#include "operate/status/agreementchecks.h"
#include "operate/status/causes.h"
#include "operate/status/clusterverdict.h"
#include "operate/status/hosthealth.h"
#include "operate/status/indexgap.h"
#include "operate/status/logging.h"
#include "operate/status/servicechecks.h"
#include "operate/status/timezonechecks.h"
#include "operate/status/verdicts.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// The tolerance for comparing the age of a log with the uptime of the server process. It is needed
/// because the timestamps are rounded to seconds.
constexpr qint64 kLogAgeToleranceSeconds = 5;
/// A starting server writes its first log line within this time (facts: logs, start).
constexpr qint64 kMaxSecondsUntilFirstLog = 600;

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
    if (log && log->startFailure.isKnown())
        return ServerState::Failed;
    const bool isStarting = log && (!log->first.isKnown() || log->hasUnfinishedStart());
    return isStarting ? ServerState::Starting : ServerState::Running;
}

/// Adds details from the server log to the displayed status of `node`, such as how long the start
/// took and whether the server is active or on standby. Do not call it for a stopped server.
void addFailoverDetails(const LogFacts &log, const NodeLogAssessment &assessment,
                        NodeDiagnosis &node)
{
    const auto addDetail = [&node](const LogFact &fact, const QString &text) {
        node.details.append(text.arg(fact.time.left(kLogTimeLength)));
    };
    if (log.started.isKnown())
        node.details.append(Text::tr("started in %1 s").arg(log.started.value));
    if (assessment.isCoordinator)
        node.details.append(Text::tr("coordinator"));
    if (log.haRole.isKnown()) {
        const bool isActiveReceiver = storesEvents(log);
        node.receiverFailoverState =
            isActiveReceiver ? FailoverState::Active : FailoverState::Standby;
        addDetail(log.haRole, isActiveReceiver ? Text::tr("active receiver since %1")
                                               : Text::tr("standby receiver since %1"));
    }
    if (node.hasIssue(kStoppedSparkIssues)) {
        node.details.append(Text::tr("Spark has stopped"));
    } else if (assessment.isSparkLeader && !log.clusteringDisabledLine.isKnown()) {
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
    if (shardCount > 0 && !node.hasIssue(kDroppedIndexerIssueId))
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

/// Adds what the host has observed to the issues of `node`. It replaces what the log says about the
/// same thing.
void addHostIssues(const QList<Issue> &issues, NodeDiagnosis &node)
{
    for (const Issue &issue : issues) {
        node.issues.removeIf([&issue](const Issue &logged) { return logged.id == issue.id; });
        node.issues.append({issue, node.node});
    }
}

/// Returns the jobs that a running server does according to its ports and its log, whatever its
/// roles are (facts: logs, roles).
ClusterFunctions observedFunctions(const ClusterPlan &plan, const NodeState &state,
                                   const LogFacts &log, const NodeDiagnosis &node)
{
    using enum ClusterFunction;
    const bool arePortsOpen = state.openPorts && !node.hasIssue(kClosedPortIssues);
    const bool isActiveReceiver =
        storesEvents(log) && (log.haRole.isKnown() || !isHaWorker(plan, *plan.node(node.node)));
    const bool runsSparkAlone =
        log.sparkLocalModeLine.isKnown() ||
        (log.clusteringDisabledLine.isKnown() && log.sparkClientStartedLine.isKnown());
    return ClusterFunctions()
        .setFlag(Receiving, arePortsOpen)
        .setFlag(Storing, isActiveReceiver && log.eventStoresStartedLine.isKnown())
        .setFlag(Searching,
                 log.eventStoresStartedLine.isKnown() && log.indexingMode.value != "No"_L1)
        .setFlag(Summaries, node.sparkFailoverState == FailoverState::Active || runsSparkAlone)
        .setFlag(Dashboards, arePortsOpen && servesPortal(log));
}

NodeDiagnosis diagnoseNode(const ProductProfile &profile, const ClusterPlan &plan,
                           const NodeState &state, const Result<LogFacts> &log,
                           const NodeLogAssessment &assessment)
{
    NodeDiagnosis node{.node = state.node,
                       .state = determineServerState(state, log),
                       .observedAt =
                           state.observedAt.isValid() ? state.observedAt : timeOfLastLine(log),
                       .members = assessment.members,
                       .issues = assessment.issues};
    const LogFacts facts = log.value_or(LogFacts());
    node.lacksFirstStart = node.state == ServerState::Stopped && state.isInstalled &&
                           state.indexId.isEmpty() && !facts.first.isKnown();
    if (state.failure) {
        node.issues.removeIf(
            [](const ClusterIssue &issue) { return issue.isIn(kMissingLogIssues); });
        node.issues.prepend({{.id = u"node.unreachable"_s,
                              .message = state.failure->cause,
                              .fix = {state.failure->remedy}},
                             node.node});
    } else if (state.wasInspected() && !state.isInstalled) {
        node.issues.clear();
        addHostIssues(
            {{.id = u"node.not-installed"_s,
              .message =
                  Text::tr("%1 does not contain the product").arg(plan.node(state.node)->home),
              .fix = {Text::tr("Deploy the plan")}}},
            node);
    } else if (state.wasInspected()) {
        addHostIssues(findHostIssues(profile, plan, state, node.state, facts), node);
        if (const std::optional<ClusterIssue> crash = findCrashIssue(state))
            node.issues.append(*crash);
    }
    if (state.lock)
        node.details.append(Text::tr("locked by a deployment: %1").arg(state.lock->holder));
    if (!assessment.isDown && !state.isServerSuspended)
        addFailoverDetails(facts, assessment, node);
    if (node.state == ServerState::Running)
        node.functions = observedFunctions(plan, state, facts, node);
    return node;
}

std::optional<ProcessObservation> processObservationOf(const NodeState &node,
                                                       const ClusterState &cluster)
{
    if (!node.wasInspected())
        return std::nullopt;
    return ProcessObservation{
        .isRunning = node.isRunning(),
        .logAgeSeconds = node.logAgeSeconds,
        .indexId = node.indexId,
        .respondingServices = cluster.services ? servicesRespondingTo(node.node, *cluster.services)
                                               : QList<Recovery>(),
        .time = node.observedAt,
        .newestEventTime = cluster.tables.newestEventTime()};
}

/// Adds an error to Spark's leader if no active master has its application.
void checkSparkApplication(QList<NodeDiagnosis> &nodes, SparkMasterState masters)
{
    const auto leader =
        std::ranges::find(nodes, FailoverState::Active, &NodeDiagnosis::sparkFailoverState);
    if (leader == nodes.end())
        return;
    if (masters == SparkMasterState::WithoutApplication)
        addHostIssues({{.id = kLostApplicationIssueId,
                        .message = Text::tr("Spark's master has no application, so scripts hang"),
                        .fix = {fullStopAdvice()}}},
                      *leader);
    else if (masters == SparkMasterState::Standby)
        addHostIssues({{.id = u"spark.no-master"_s,
                        .message = Text::tr("No Spark master is active"),
                        .fix = {fullStopAdvice()}}},
                      *leader);
}

/// Returns the most harmful failure as a sentence, or an empty string if no job fails.
QString worstFailureSentence(const QList<FunctionVerdict> &verdicts)
{
    const auto worst = std::ranges::max_element(verdicts, {}, [](const FunctionVerdict &job) {
        return std::pair(job.verdict, job.function);
    });
    return worst != verdicts.end() && worst->verdict == Verdict::Failing ? worst->failureSentence()
                                                                         : QString();
}

} // namespace

QString serverStateName(ServerState state)
{
    static const QStringList names{u"unknown"_s,  u"unreachable"_s, u"stopped"_s,
                                   u"starting"_s, u"failed"_s,      u"running"_s};
    return names[qsizetype(state)];
}

ServerState serverStateOf(const NodeState &state)
{
    return determineServerState(state, parsedLogOfRunningServer(state));
}

bool isShuttingDown(const NodeState &state)
{
    const Result<LogFacts> log = parsedLogOfRunningServer(state);
    return state.isRunning() && log && log->shutdownLogLine.isKnown();
}

bool NodeDiagnosis::hasError() const
{
    return std::ranges::any_of(issues, &ClusterIssue::isError);
}

bool NodeDiagnosis::hasIssue(const IssueSet &set) const
{
    return std::ranges::any_of(issues, [&](const ClusterIssue &cause) {
        const auto isWanted = [&](const ClusterIssue &issue) {
            return issue.isIn(set) && issue.node == node;
        };
        return cause.isIn(set) || std::ranges::any_of(cause.consequences, isWanted);
    });
}

const NodeDiagnosis *ClusterDiagnosis::find(const QString &node) const
{
    const auto found = std::ranges::find(nodes, node, &NodeDiagnosis::node);
    return found == nodes.end() ? nullptr : &*found;
}

QList<ClusterIssue> ClusterDiagnosis::causes() const
{
    QList<ClusterIssue> all = issues;
    for (const NodeDiagnosis &node : nodes)
        all += node.issues;
    sortByHarm(all);
    return all;
}

QStringList ClusterDiagnosis::failuresCausedBy(const ClusterIssue &cause) const
{
    QStringList sentences;
    for (const FunctionVerdict &job : verdicts) {
        if (job.verdict == Verdict::Failing && cause.failingFunctions.testFlag(job.function))
            sentences.append(job.failureSentence());
    }
    return sentences;
}

int ClusterDiagnosis::count(Severity severity) const
{
    return int(std::ranges::count(causes(), severity, &Issue::severity));
}

bool ClusterDiagnosis::isWorking() const
{
    return !nodes.isEmpty() && std::ranges::all_of(nodes, &NodeDiagnosis::isWorking) &&
           std::ranges::none_of(issues, &ClusterIssue::isError) &&
           std::ranges::count(verdicts, Verdict::Failing, &FunctionVerdict::verdict) == 0;
}

bool ClusterDiagnosis::isObserved() const
{
    return std::ranges::any_of(nodes, &NodeDiagnosis::isObserved);
}

bool ClusterDiagnosis::lacksFirstStart() const
{
    return !nodes.isEmpty() && std::ranges::all_of(nodes, &NodeDiagnosis::lacksFirstStart);
}

QString ClusterDiagnosis::headline() const
{
    static const QRegularExpression fullStop(u"[.\u3002]$"_s);
    if (!isObserved())
        return Text::tr("The cluster is not observed");
    if (lacksFirstStart())
        return Text::tr("The cluster was not started yet");
    if (QString failure = worstFailureSentence(verdicts); !failure.isEmpty())
        return failure.remove(fullStop);
    if (const int errors = count(Severity::Error); errors > 0)
        return Text::tr("The cluster has %n errors", nullptr, errors);
    if (std::ranges::count(nodes, ServerState::Starting, &NodeDiagnosis::state) > 0)
        return Text::tr("Servers are starting");
    if (const auto count = int(std::ranges::count_if(nodes, &NodeDiagnosis::lacksFirstStart)))
        return Text::tr("%n nodes were not started yet", nullptr, count);
    return std::ranges::count(verdicts, Verdict::Unknown, &FunctionVerdict::verdict) > 0
               ? Text::tr("Not everything could be checked")
               : Text::tr("The cluster works");
}

QString ClusterDiagnosis::runningNodesSentence() const
{
    const int total = int(nodes.size());
    const auto countNodes = [this](ServerState state) {
        return int(std::ranges::count(nodes, state, &NodeDiagnosis::state));
    };
    const int running = countNodes(ServerState::Running);
    if (!isObserved())
        return Text::tr("It is unknown whether the nodes are running.");
    if (running == total)
        return total == 2 ? Text::tr("Both nodes are running.")
                          : Text::tr("All %n nodes are running.", nullptr, total);
    if (countNodes(ServerState::Stopped) == total)
        return Text::tr("No node is running.");
    return Text::tr("%n of %1 nodes are running.", nullptr, running).arg(total);
}

QString ClusterDiagnosis::summary() const
{
    QStringList sentences{runningNodesSentence()};
    // That all nodes are running must not be the headline of a cluster that fails.
    if (const QString failure = worstFailureSentence(verdicts);
        !failure.isEmpty() &&
        std::ranges::count(nodes, ServerState::Running, &NodeDiagnosis::state) == nodes.size())
        sentences = {failure};
    const QList<ClusterIssue> shownCauses = withEqualIssuesMerged(causes());
    const auto countShown = [&shownCauses](Severity severity) {
        return int(std::ranges::count(shownCauses, severity, &Issue::severity));
    };
    if (const int errors = countShown(Severity::Error); errors > 0)
        sentences.append(Text::tr("There are %n errors.", nullptr, errors));
    else if (const int warnings = countShown(Severity::Warning); warnings > 0)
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
                : NodeState{{.node = node.id}, {.log = fail(Text::tr("it was not read"))}});
        logs.append(parsedLogOfRunningServer(nodeState));
        processes.append(processObservationOf(nodeState, state));
    }
    const QList<NodeLogAssessment> logAssessments =
        evaluateClusterLogs(profile, plan, logs, processes);
    ClusterDiagnosis diagnosis{.nodes = {},
                               .services = state.services.value_or(QList<ServiceState>()),
                               .tables = state.tables};
    for (qsizetype i = 0; i < states.size(); ++i)
        diagnosis.nodes.append(diagnoseNode(profile, plan, states[i], logs[i], logAssessments[i]));
    checkSparkApplication(diagnosis.nodes, stateOfSparkMasters(plan, state));
    diagnosis.issues = findServiceIssues(diagnosis.services) + findTimeZoneIssues(plan, state);
    if (canReindex(profile))
        addIndexGaps(diagnosis, plan, state);
    assessHarm(diagnosis.nodes, plan);
    for (const ClusterIssue &issue : findAgreementIssues(plan, state)) {
        const auto node = std::ranges::find(diagnosis.nodes, issue.node, &NodeDiagnosis::node);
        (node == diagnosis.nodes.end() ? diagnosis.issues : node->issues).append(issue);
    }
    groupIssuesByCause(diagnosis, plan);
    diagnosis.verdicts = judgeFunctions(diagnosis, plan, state);
    for (const NodeDiagnosis &node : std::as_const(diagnosis.nodes))
        qCDebug(lcStatus) << node.node << "is" << serverStateName(node.state);
    return diagnosis;
}

ClusterDiagnosis withFirstStartAsHint(ClusterDiagnosis diagnosis)
{
    for (NodeDiagnosis &node : diagnosis.nodes) {
        for (ClusterIssue &issue : node.issues) {
            // While other servers run, a job that fails for lack of this one remains an error.
            const bool isHarmless = diagnosis.lacksFirstStart() || !issue.failingFunctions;
            if (node.lacksFirstStart && isHarmless && issue.isIn("start.stopped log.missing"_L1))
                issue.severity = Severity::Hint;
        }
    }
    for (FunctionVerdict &job : diagnosis.verdicts) {
        if (diagnosis.lacksFirstStart())
            job = {job.function, Verdict::Unknown, diagnosis.headline()};
    }
    return diagnosis;
}

} // namespace das
