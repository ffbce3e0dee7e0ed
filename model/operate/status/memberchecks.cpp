#include "operate/status/verdictchecks.h"

#include "base/support/text.h"
#include "operate/status/clusterissue.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

QString portFromAddress(const QString &address)
{
    return address.mid(address.lastIndexOf(u':') + 1);
}

/// Returns true if the plan keeps each node's existing settings for finding the other cluster
/// members, such as discovery through AWS.
bool keepsExistingMembershipSettings(const LogCheckInput &input)
{
    return input.plan.cluster.membership == Membership::KeepExisting;
}

void checkClusteringIsOn(const LogCheckInput &input)
{
    if (input.facts().clusteringDisabledLine.isKnown() && !isStandalone(input.plan))
        input.addIssue(input.facts().clusteringDisabledLine.place, Text::tr("Clustering is off"),
                       fileComparisonAdvice());
}

void checkHazelcastConfiguration(const LogCheckInput &input)
{
    if (input.facts().configuration.isKnown() &&
        !input.facts().configuration.value.startsWith("axis2 clustering configuration"_L1))
        input.addIssue(input.facts().configuration.place,
                       Text::tr("Hazelcast uses %1 instead of axis2.xml")
                           .arg(input.facts().configuration.value),
                       Text::tr("Remove hazelcast.xml or -Dhazelcast.config"));
}

void checkMembershipScheme(const LogCheckInput &input)
{
    if (input.facts().scheme.isKnown() && !keepsExistingMembershipSettings(input) &&
        input.facts().scheme.value != "wka"_L1)
        input.addIssue(
            input.facts().scheme.place,
            Text::tr("The membership scheme is %1 instead of wka").arg(input.facts().scheme.value),
            fileComparisonAdvice());
}

void checkClusterDomain(const LogCheckInput &input)
{
    if (input.facts().domain.isKnown() && input.facts().domain.value != input.plan.cluster.domain)
        input.addIssue(input.facts().domain.place,
                       Text::tr("The cluster domain is %1 instead of %2")
                           .arg(input.facts().domain.value, input.plan.cluster.domain),
                       fileComparisonAdvice());
}

/// Returns true if the log has the warning that the node's cluster address (localMemberHost in
/// axis2.xml) is 127.0.0.1. Such a server reports 0 as its cluster port.
bool hasLoopbackClusterAddress(const LogCheckInput &input)
{
    return std::ranges::any_of(input.facts().errors, [](const LoggedError &error) {
        return error.known->id == "cluster.loopback"_L1;
    });
}

void checkHazelcastPortMatchesPlan(const LogCheckInput &input)
{
    if (input.facts().localMemberAddress.isKnown() && !hasLoopbackClusterAddress(input) &&
        portFromAddress(input.facts().localMemberAddress.value) !=
            QString::number(input.node().port))
        input.addIssue(input.facts().localMemberAddress.place,
                       Text::tr("Hazelcast uses port %1 instead of %2")
                           .arg(portFromAddress(input.facts().localMemberAddress.value),
                                QString::number(input.node().port)),
                       Text::tr("Free port %1, compare axis2.xml with the plan (on the Review "
                                "page, or with `das-setup diff`), then restart the node")
                           .arg(QString::number(input.node().port)));
}

void checkHazelcastHostMatchesPlan(const LogCheckInput &input)
{
    const QString host = readHost(input.facts().localMemberAddress.value).name;
    if (input.facts().localMemberAddress.isKnown() && host != input.node().ip &&
        host != input.node().hostName && !hasLoopbackClusterAddress(input) &&
        !keepsExistingMembershipSettings(input))
        input.addIssue(input.facts().localMemberAddress.place,
                       Text::tr("Hazelcast announces this node at %1 instead of %2")
                           .arg(host, input.node().ip),
                       fileComparisonAdvice());
}

/// Reports a node that dropped out of the cluster unexpectedly: another node logged "Member left"
/// for it. The check is skipped if the node logged a shutdown, or if its host reports that the
/// process has ended.
void checkNodeLeftClusterUnexpectedly(const LogCheckInput &input)
{
    const std::optional<ProcessObservation> process = input.process();
    if (!input.isDown() || input.facts().shutdownLogLine.isKnown() ||
        (process && !process->isRunning))
        return;
    const qsizetype nodeThatLoggedDeparture =
        input.findFirstNode([&input](const LogCheckInput &other) {
            return input.membershipGraph.findMemberLeftLine(other.index, input.index) != nullptr;
        });
    const LogFact &memberLeftLine =
        input.membershipGraph.findMemberLeftLine(nodeThatLoggedDeparture, input.index)->fact;
    const QString time = memberLeftLine.time.left(kLogTimeLength);
    if (process)
        input.addIssue(
            memberLeftLine.place,
            Text::tr("The other nodes lost this server at %1, although it kept running").arg(time),
            Text::tr("Open the cluster port in both directions, then restart this node"));
    else
        input.addIssue(memberLeftLine.place,
                       Text::tr("The server is down: the other nodes lost it at %1").arg(time),
                       Text::tr("Check its host, then start the server"));
}

/// Reports a network partition: this node has logged "Member left" for nodes that are still
/// running.
void checkNetworkPartition(const LogCheckInput &input)
{
    const auto isRunningButDisconnected = [&input](const LogCheckInput &other) {
        return !other.isDown() &&
               input.membershipGraph.findMemberLeftLine(input.index, other.index) != nullptr;
    };
    const qsizetype first = input.findFirstNode(isRunningButDisconnected);
    if (first < 0)
        return;
    const LogFact &memberLeftLine =
        input.membershipGraph.findMemberLeftLine(input.index, first)->fact;
    input.addIssue(memberLeftLine.place,
                   Text::tr("It lost the connection to %1 at %2")
                       .arg(input.otherNodeIds(isRunningButDisconnected).join(u", "_s),
                            memberLeftLine.time.left(kLogTimeLength)),
                   Text::tr("Open the cluster port in both directions, then restart one of them"));
}

/// Returns true if members may have joined a running node without appearing in its log. This is
/// possible if the log begins after the server's start, or if the node uses a membership scheme
/// other than WSO2's "wka", "multicast" and "aws".
bool logMayOmitMembers(const LogCheckInput &input)
{
    static const QStringList schemesThatLogMembers{u""_s, u"wka"_s, u"multicast"_s, u"aws"_s};
    return !input.isDown() && !input.isStarting() &&
           (!input.facts().run.isKnown() ||
            !schemesThatLogMembers.contains(input.facts().scheme.value));
}

void checkMissingMembers(const LogCheckInput &input)
{
    if (!input.logCoversWholeStartup())
        return;
    const QStringList nodes = input.otherNodeIds([&input](const LogCheckInput &other) {
        return other.logCoversWholeStartup() && !other.isDown() &&
               !input.membershipGraph.areInSameCluster(input.index, other.index) &&
               input.membershipGraph.findMemberLeftLine(input.index, other.index) == nullptr;
    });
    if (!nodes.isEmpty() && !input.anyNodeMatches(logMayOmitMembers))
        input.addIssue(
            input.facts().localMemberAddress.place,
            Text::tr("Not in one cluster with %1").arg(nodes.join(u", "_s)),
            Text::tr("Compare domain, addresses and members (on the Review page, or with "
                     "`das-setup diff`). Open the cluster port in both directions"));
}

void checkUnplannedMembers(const LogCheckInput &input)
{
    for (const LoggedClusterMember &member : input.membershipGraph.unplannedMembers(input.index))
        input.addIssue(
            member.fact.place,
            Text::tr("%1 is in the cluster, but not in the plan").arg(member.address),
            Text::tr("Add it to the plan, correct its address, or give it another domain"));
}

/// Returns true if nodes `a` and `b` each started a separate Hazelcast cluster as its coordinator,
/// but the two clusters have since merged. A merge is assumed if each node logged the other one
/// joining after it became coordinator.
bool hasSplitBrainHealed(const LogCheckInput &a, const LogCheckInput &b)
{
    const LoggedClusterMember *secondNodeJoinedLine =
        a.membershipGraph.findMemberJoinedLine(a.index, b.index);
    const LoggedClusterMember *firstNodeJoinedLine =
        a.membershipGraph.findMemberJoinedLine(b.index, a.index);
    return firstNodeJoinedLine != nullptr && secondNodeJoinedLine != nullptr &&
           secondNodeJoinedLine->fact.time >= a.facts().electedAsCoordinatorLine.time &&
           firstNodeJoinedLine->fact.time >= b.facts().electedAsCoordinatorLine.time;
}

void checkSingleCoordinator(const LogCheckInput &input)
{
    const auto isCoordinator = [](const LogCheckInput &node) {
        return node.facts().electedAsCoordinatorLine.isKnown() && node.isLive() &&
               !node.membershipGraph.lagsBehindMerge(node.index);
    };
    if (!isCoordinator(input))
        return;
    const QStringList conflictingNodeIds = input.otherNodeIds([&](const LogCheckInput &other) {
        return isCoordinator(other) && !hasSplitBrainHealed(input, other);
    });
    if (!conflictingNodeIds.isEmpty())
        input.addIssue(
            input.facts().electedAsCoordinatorLine.place,
            Text::tr("Split brain: %1 is also coordinator").arg(conflictingNodeIds.join(u", "_s)),
            Text::tr("Compare domain and members, and open the cluster port in both directions. "
                     "Then restart the smaller cluster"));
}

/// Returns the node ID of the analytics group's leader according to this node's log. Returns the
/// leader's address if it is not in the plan, and an empty string if no leader is known.
QString loggedGroupLeader(const LogCheckInput &input)
{
    if (!input.isLive())
        return {};
    const QString &address = input.facts().groupLeader.value;
    const qsizetype leader = input.membershipGraph.findNodeByAddress(address);
    return leader < 0 ? address : input.plan.nodes[leader].id;
}

void checkNodesAgreeOnLeader(const LogCheckInput &input)
{
    const QString leader = loggedGroupLeader(input);
    if (leader.isEmpty())
        return;
    const QStringList conflictingNodeIds = input.otherNodeIds([&](const LogCheckInput &other) {
        const QString otherLeader = loggedGroupLeader(other);
        // Different leaders mean a split brain only if the two nodes are in different clusters.
        // Within one cluster, a log may simply name an outdated leader, because not every node logs
        // a change of leader.
        return !otherLeader.isEmpty() && otherLeader != leader &&
               !input.membershipGraph.areInSameCluster(input.index, other.index);
    });
    if (!conflictingNodeIds.isEmpty())
        input.addIssue(
            input.facts().groupLeader.place,
            Text::tr("Split brain: its leader is %1, unlike that of %2")
                .arg(leader, conflictingNodeIds.join(u", "_s)),
            Text::tr("Compare domain and members, and open the cluster port in both directions. "
                     "Then restart the smaller cluster"));
}

/// Reports the losing side of a merge. A receiver still stores events then, but an indexer or an
/// analyzer no longer does its work (facts: clustering, merges).
void checkNodeHasNotRejoined(const LogCheckInput &input)
{
    const LoggedClusterMember *line = input.membershipGraph.findRejoinLine(input.index);
    if (line == nullptr)
        return;
    ClusterIssue &issue =
        input.addIssue(line->fact.place,
                       Text::tr("It has rejoined the cluster at %1 after a split brain, but not "
                                "the groups for searches and Spark")
                           .arg(line->fact.time.left(kLogTimeLength)),
                       Text::tr("Restart this server"));
    if (!input.node().roles.testFlag(Role::Indexer) && !input.node().roles.testFlag(Role::Analyzer))
        issue.severity = Severity::Warning;
    const auto hasElectedMaster = [](const LogCheckInput &node) {
        return node.isLive() && node.facts().sparkMasterElectedLine.isKnown();
    };
    if (hasElectedMaster(input) && !input.otherNodeIds(hasElectedMaster).isEmpty())
        issue.fix = {Text::tr("Stop all nodes, then start them. A restart of only this node can "
                              "end the other analyzer")};
}

/// Reports damaged lists of the analytics groups. They show in a failed change of a group on the
/// losing side of a merge, or in a start that keeps failing to join one (facts: clustering,
/// merges).
void checkGroupListsAreIntact(const LogCheckInput &input)
{
    constexpr int kMinRetriesOfStuckStart = 10;
    const bool isJoining = input.isStarting() && !input.facts().eventStoresStartedLine.isKnown();
    for (const LoggedError &error : input.facts().errors) {
        if (error.known->id != "cluster.member-retry"_L1 ||
            !(input.hasRejoined() || (isJoining && error.count >= kMinRetriesOfStuckStart)))
            continue;
        ClusterIssue &issue = input.addIssue(
            error.place,
            Text::tr("A change of the groups for searches and Spark has failed, which can damage "
                     "their member lists"),
            Text::tr("Stop all nodes, then start them. Restarting only this node does not help"));
        issue.doubtfulFunctions = ClusterFunction::Searching | ClusterFunction::Summaries;
    }
}

constexpr LogCheck kMemberChecks[] = {
    {"cluster.off", Severity::Error, checkClusteringIsOn},
    {"cluster.configuration", Severity::Error, checkHazelcastConfiguration},
    {"cluster.not-wka", Severity::Error, checkMembershipScheme},
    {"cluster.domain", Severity::Error, checkClusterDomain},
    {"cluster.port", Severity::Error, checkHazelcastPortMatchesPlan},
    {"cluster.host", Severity::Error, checkHazelcastHostMatchesPlan},
    {"cluster.two-coordinators", Severity::Error, checkSingleCoordinator},
    {"cluster.two-leaders", Severity::Error, checkNodesAgreeOnLeader},
    {"member.down", Severity::Error, checkNodeLeftClusterUnexpectedly, true},
    {"member.left", Severity::Error, checkNetworkPartition},
    {"member.missing", Severity::Error, checkMissingMembers},
    {"cluster.groups", Severity::Error, checkGroupListsAreIntact},
    {"member.rejoined", Severity::Error, checkNodeHasNotRejoined},
    {"member.stranger", Severity::Warning, checkUnplannedMembers},
};

} // namespace

std::span<const LogCheck> memberChecks()
{
    return kMemberChecks;
}

} // namespace das
