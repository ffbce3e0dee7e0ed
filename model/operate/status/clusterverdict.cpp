#include "operate/status/clusterverdict.h"

#include "operate/status/verdictchecks.h"

#include <array>

namespace das {

namespace {

/// Returns the checks in the order in which their issues are shown.
std::array<std::span<const LogCheck>, 4> allLogChecks()
{
    return {startupChecks(), memberChecks(), indexChecks(), roleChecks()};
}

void runLogChecksForNode(LogCheckInput input)
{
    addLoggedErrors(input, input.facts().errors);
    addLossesOfEarlierRuns(input);
    for (const std::span<const LogCheck> checks : allLogChecks()) {
        for (const LogCheck &check : checks) {
            input.check = &check;
            if (check.runsForDownNodes || !input.isDown())
                check.run(input);
        }
    }
    addLoggedErrors(input, input.facts().unknownErrors);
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
    if (isDown() || facts().startFailure.isKnown())
        return false;
    return hasLogEntries() ? facts().hasUnfinishedStart() : nodes[index] && process();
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

ClusterIssue &LogCheckInput::addIssue(const FileLocation &place, const QString &message,
                                      const QString &fix) const
{
    return issues.emplaceBack(Issue{.id = QString::fromLatin1(check->id),
                                    .severity = check->severity,
                                    .message = message,
                                    .fix = {fix},
                                    .place = place},
                              node().id);
}

QList<NodeLogAssessment> evaluateClusterLogs(const ProductProfile &profile, const ClusterPlan &plan,
                                             const QList<Result<LogFacts>> &nodes,
                                             const ProcessObservations &processes)
{
    Q_ASSERT(nodes.size() == plan.nodes.size());
    const ClusterMembershipGraph membershipGraph(plan, nodes, processes);
    qint64 newestLogTime = 0;
    for (const auto &facts : nodes) {
        if (facts)
            newestLogTime = std::max(newestLogTime, logTimeToSeconds(facts->last.time));
    }
    QList<NodeLogAssessment> nodeAssessments(nodes.size());
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        NodeLogAssessment &nodeAssessment = nodeAssessments[index];
        const LogCheckInput input{
            profile, plan, nodes, processes, membershipGraph, newestLogTime, nodeAssessment.issues,
            index};
        nodeAssessment.node = input.node().id;
        nodeAssessment.isDown = input.isDown();
        nodeAssessment.isSparkLeader =
            input.facts().sparkClientStartedLine.isKnown() && findSparkLeader(input) == index;
        nodeAssessment.members = input.otherNodeIds([&](const LogCheckInput &other) {
            return membershipGraph.areInSameCluster(index, other.index);
        });
        nodeAssessment.isCoordinator =
            input.facts().electedAsCoordinatorLine.isKnown() && !input.hasRejoined();
        runLogChecksForNode(input);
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
