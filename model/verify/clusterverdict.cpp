#include "verify/clusterverdict.h"

#include "verify/verdictchecks.h"

#include <array>

namespace das {

namespace {

/// Returns the checks in the order in which their issues are shown.
std::array<std::span<const Check>, 4> allChecks()
{
    return {startChecks(), memberChecks(), indexChecks(), roleChecks()};
}

void addLoggedErrors(const VerdictInput &input, const QList<LoggedError> &errors,
                     bool isAnyNodeDown)
{
    // Copied logs can be in different time zones, which differ by at most 26 hours.
    constexpr qint64 kMaxZoneDifferenceSeconds = qint64(26) * 60 * 60;
    const LogFacts &facts = input.facts();
    ServerRunTimes times{.started = {},
                         .now = secondsOfLogTime(facts.last.time),
                         .areStoresUp = facts.eventStoresStarted.isKnown()};
    if (facts.started.isKnown() || !facts.run.isKnown())
        times.started = secondsOfLogTime(facts.started.time);
    // The errors of a stopped server are evaluated at the time of its last log line, because they
    // may explain why it stopped.
    if (const std::optional<ProcessObservation> process = input.process();
        process && !input.isDown())
        times.now += process->logAge;
    else if (!input.isDown())
        times.now = std::max(times.now, input.newestLogTime - kMaxZoneDifferenceSeconds);
    for (const LoggedError &error : errors) {
        // Skip errors that merely result from another node's outage. The node that is down gets the
        // issue instead.
        if (error.kind() != ErrorKind::Outage || !isAnyNodeDown)
            input.issues.append(issueOf(error, times));
    }
}

void checkNode(VerdictInput input, bool isAnyNodeDown)
{
    addLoggedErrors(input, input.facts().errors, isAnyNodeDown);
    for (const std::span<const Check> checks : allChecks()) {
        for (const Check &check : checks) {
            input.check = &check;
            if (check.includesDownNodes || !input.isDown())
                check.run(input);
        }
    }
    addLoggedErrors(input, input.facts().unknownErrors, isAnyNodeDown);
    std::ranges::stable_sort(input.issues, std::greater{}, &Issue::severity);
}

} // namespace

const LogFacts &VerdictInput::facts() const
{
    static const LogFacts noFacts;
    return nodes[index] ? *nodes[index] : noFacts;
}

bool VerdictInput::isStarting() const
{
    if (isDown())
        return false;
    return hasFacts() ? facts().run.isKnown() && !facts().started.isKnown()
                      : nodes[index] && process();
}

qint64 VerdictInput::ageOf(const LogFact &fact) const
{
    const std::optional<ProcessObservation> observed = process();
    const qint64 now =
        observed ? secondsOfLogTime(facts().last.time) + observed->logAge : newestLogTime;
    return now - secondsOfLogTime(fact.time);
}

QStringList VerdictInput::otherNodeIds(const Predicate &predicate) const
{
    QStringList ids;
    for (qsizetype other = 0; other < nodes.size(); ++other) {
        if (other != index && predicate(forNode(other)))
            ids.append(plan.nodes[other].id);
    }
    return ids;
}

qsizetype VerdictInput::firstNode(const Predicate &predicate) const
{
    for (qsizetype other = 0; other < nodes.size(); ++other) {
        if (predicate(forNode(other)))
            return other;
    }
    return -1;
}

void VerdictInput::addIssue(const FileLocation &place, const QString &message,
                            const QString &fix) const
{
    issues.append({.id = QString::fromLatin1(check->id),
                   .severity = check->severity,
                   .message = message,
                   .fix = {fix},
                   .place = place});
}

QList<NodeVerdict> evaluateClusterLogs(const ProductProfile &profile, const ClusterPlan &plan,
                                       const QList<Result<LogFacts>> &nodes,
                                       const ProcessObservations &processes)
{
    Q_ASSERT(nodes.size() == plan.nodes.size());
    const ClusterMembershipGraph links(plan, nodes, processes);
    qint64 newestLogTime = 0;
    bool isAnyNodeDown = false;
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        if (nodes[index])
            newestLogTime = std::max(newestLogTime, secondsOfLogTime(nodes[index]->last.time));
        isAnyNodeDown = isAnyNodeDown || links.isDown(index);
    }
    QList<NodeVerdict> verdicts(nodes.size());
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        NodeVerdict &verdict = verdicts[index];
        const VerdictInput input{profile, plan,          nodes,          processes,
                                 links,   newestLogTime, verdict.issues, index};
        verdict.node = input.node().id;
        verdict.isDown = input.isDown();
        verdict.members = input.otherNodeIds(
            [&](const VerdictInput &other) { return links.areJoined(index, other.index); });
        checkNode(input, isAnyNodeDown);
    }
    return verdicts;
}

QStringList logCheckIds()
{
    QStringList ids;
    for (const std::span<const Check> checks : allChecks()) {
        for (const Check &check : checks)
            ids.append(QString::fromLatin1(check.id));
    }
    return ids;
}

} // namespace das
