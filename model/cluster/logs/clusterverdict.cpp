#include "cluster/logs/clusterverdict.h"

#include "cluster/logs/verdictchecks.h"

#include <array>

namespace das {

namespace {

/// Returns the checks in the order in which their issues are shown.
std::array<std::span<const LogCheck>, 4> allLogChecks()
{
    return {startupChecks(), memberChecks(), indexChecks(), roleChecks()};
}

/// Returns true if `error` says that Spark has no master, but a running node has elected its own
/// master since (facts: spark, failover).
bool isEndedByElectedSparkMaster(const LoggedError &error, const LogCheckInput &input)
{
    return error.known != nullptr && error.known->id == "spark.no-master"_L1 &&
           input.anyNodeMatches([](const LogCheckInput &node) {
               return !node.isDown() && node.facts().sparkMasterElectedLine.isKnown();
           });
}

void addLoggedErrors(const LogCheckInput &input, const QList<LoggedError> &errors,
                     bool isAnyNodeDown)
{
    // Copied logs can be in different time zones, which differ by at most 26 hours.
    constexpr qint64 kMaxTimeZoneDifferenceSeconds = qint64(26) * 60 * 60;
    const LogFacts &facts = input.facts();
    ServerTimeline times{.started = {},
                         .now = logTimeToSeconds(facts.last.time),
                         .haveEventStoresStarted = facts.eventStoresStartedLine.isKnown()};
    if (facts.started.isKnown() || !facts.run.isKnown())
        times.started = logTimeToSeconds(facts.started.time);
    // `times.now` starts as the time of the last log line. Advance it to the present only if the
    // server is running. The last errors of a stopped server thus still count as recent, because
    // they may explain why the server stopped.
    if (const std::optional<ProcessObservation> process = input.process();
        process && !input.isDown())
        times.now += process->logAgeSeconds;
    else if (!input.isDown())
        times.now = std::max(times.now, input.newestLogTime - kMaxTimeZoneDifferenceSeconds);
    for (const LoggedError &error : errors) {
        if (isEndedByElectedSparkMaster(error, input))
            continue;
        // Skip errors that merely result from another node's outage. The node that is down gets the
        // issue instead.
        if (error.kind() != ErrorKind::Outage || !isAnyNodeDown)
            input.issues.append(toIssue(error, times));
    }
}

void runLogChecksForNode(LogCheckInput input, bool isAnyNodeDown)
{
    addLoggedErrors(input, input.facts().errors, isAnyNodeDown);
    for (const std::span<const LogCheck> checks : allLogChecks()) {
        for (const LogCheck &check : checks) {
            input.check = &check;
            if (check.runsForDownNodes || !input.isDown())
                check.run(input);
        }
    }
    addLoggedErrors(input, input.facts().unknownErrors, isAnyNodeDown);
    std::ranges::stable_sort(input.issues, std::greater{}, &Issue::severity);
}

} // namespace

const LogFacts &LogCheckInput::facts() const
{
    static const LogFacts emptyLogFacts;
    return nodes[index] ? *nodes[index] : emptyLogFacts;
}

bool LogCheckInput::isStarting() const
{
    if (isDown())
        return false;
    return hasLogEntries() ? facts().run.isKnown() && !facts().started.isKnown()
                           : nodes[index] && process();
}

qint64 LogCheckInput::ageInSeconds(const LogFact &fact) const
{
    const std::optional<ProcessObservation> observed = process();
    const qint64 now =
        observed ? logTimeToSeconds(facts().last.time) + observed->logAgeSeconds : newestLogTime;
    return now - logTimeToSeconds(fact.time);
}

QStringList LogCheckInput::otherNodeIds(const Predicate &predicate) const
{
    QStringList ids;
    for (qsizetype other = 0; other < nodes.size(); ++other) {
        if (other != index && predicate(forNode(other)))
            ids.append(plan.nodes[other].id);
    }
    return ids;
}

qsizetype LogCheckInput::findFirstNode(const Predicate &predicate) const
{
    for (qsizetype other = 0; other < nodes.size(); ++other) {
        if (predicate(forNode(other)))
            return other;
    }
    return -1;
}

void LogCheckInput::addIssue(const FileLocation &place, const QString &message,
                             const QString &fix) const
{
    issues.append({.id = QString::fromLatin1(check->id),
                   .severity = check->severity,
                   .message = message,
                   .fix = {fix},
                   .place = place});
}

QList<NodeLogAssessment> evaluateClusterLogs(const ProductProfile &profile, const ClusterPlan &plan,
                                             const QList<Result<LogFacts>> &nodes,
                                             const ProcessObservations &processes)
{
    Q_ASSERT(nodes.size() == plan.nodes.size());
    const ClusterMembershipGraph membershipGraph(plan, nodes, processes);
    qint64 newestLogTime = 0;
    bool isAnyNodeDown = false;
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        if (nodes[index])
            newestLogTime = std::max(newestLogTime, logTimeToSeconds(nodes[index]->last.time));
        isAnyNodeDown = isAnyNodeDown || membershipGraph.isDown(index);
    }
    QList<NodeLogAssessment> nodeAssessments(nodes.size());
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        NodeLogAssessment &nodeAssessment = nodeAssessments[index];
        const LogCheckInput input{
            profile, plan, nodes, processes, membershipGraph, newestLogTime, nodeAssessment.issues,
            index};
        nodeAssessment.node = input.node().id;
        nodeAssessment.isDown = input.isDown();
        nodeAssessment.members = input.otherNodeIds([&](const LogCheckInput &other) {
            return membershipGraph.areInSameCluster(index, other.index);
        });
        runLogChecksForNode(input, isAnyNodeDown);
    }
    return nodeAssessments;
}

QStringList logCheckIds()
{
    QStringList ids;
    for (const std::span<const LogCheck> checks : allLogChecks()) {
        for (const LogCheck &check : checks)
            ids.append(QString::fromLatin1(check.id));
    }
    return ids;
}

} // namespace das
