#include "base/plan/hostnames.h"
#include "base/plan/productfamily.h"
#include "base/plan/sampleplan.h"
#include "base/plan/timezones.h"
#include "base/profile/hostneeds.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <QUrl>

#include <algorithm>
#include <bit>

namespace das {

namespace {

/// Returns the translated name of the role, as the columns of the node table show it.
QString roleTitle(Role role)
{
    switch (role) {
    case Role::Receiver:
        return Text::tr("Receiver");
    case Role::Indexer:
        return Text::tr("Indexer");
    case Role::Analyzer:
        return Text::tr("Analyzer");
    case Role::Dashboard:
        break;
    }
    return Text::tr("Dashboard");
}

const Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

Fix makeCustomPatternFix()
{
    return {Text::tr("Switch to Custom"),
            [](ClusterPlan &plan) { plan.pattern = Pattern::Custom; }};
}

void checkProductSupported(const RuleInput &input, Issues &issues)
{
    if (input.profile != nullptr)
        return;
    issues.add(u"product"_s, Text::tr("\"%1\" is not supported").arg(input.plan.product),
               Text::tr("DAS Setup does not support this product."),
               manualFix(Text::tr("Choose a supported product")));
}

void checkDeploymentPatternSupported(const RuleInput &input, Issues &issues)
{
    if (input.profile == nullptr || input.profile->patterns.isEmpty() ||
        input.profile->patterns.contains(input.plan.pattern))
        return;
    const Pattern supportedPattern = input.profile->patterns.first();
    issues.add(u"pattern"_s,
               Text::tr("%1 does not support this deployment pattern").arg(input.profile->title),
               Text::tr("Its guides describe other patterns."),
               {Text::tr("Use a supported pattern (%1)").arg(patternName(supportedPattern)),
                [supportedPattern](ClusterPlan &plan) { plan.pattern = supportedPattern; }});
}

void checkMissingProductPack(const RuleInput &input, Issues &issues)
{
    if (input.plan.source.isEmpty() && needsProductPack(input.plan))
        issues.add(u"source"_s, Text::tr("The product pack is missing"),
                   Text::tr("Bundles are created from it."),
                   manualFix(Text::tr("Choose the zip or folder of the product pack")));
}

void checkMissingNodes(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.isEmpty())
        issues.add(u"nodes"_s, Text::tr("The cluster has no nodes"), {},
                   manualFix(Text::tr("Add the nodes of the cluster")));
}

void checkForStandaloneServer(const RuleInput &input, Issues &issues)
{
    if (isStandalone(input.plan))
        issues.add(u"nodes"_s, Text::tr("%1 is a standalone server").arg(nodeLabel(input.plan, 0)),
                   {}, manualFix(Text::tr("To create a cluster, add a second node")));
}

void checkSingleNodeCluster(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.size() == 1 && input.plan.pattern != Pattern::MinimumHa &&
        !isStandalone(input.plan))
        issues.add(
            u"nodes"_s, Text::tr("%1 is the only well-known member").arg(nodeLabel(input.plan, 0)),
            Text::tr("If it is down, no node can join."), manualFix(Text::tr("Add a second node")));
}

/// Reports a cluster with fewer than two well-known members (the nodes that a starting node
/// contacts to join). If the only one is down, starting nodes form a separate cluster
/// (facts: clustering, members).
void checkTooFewWellKnownMembers(const RuleInput &input, Issues &issues)
{
    const std::optional<Role> role = input.plan.cluster.wellKnownMembers;
    if (!role || input.plan.nodes.size() < 2 || input.plan.nodesWith(*role).size() > 1)
        return;
    issues.add(u"nodes"_s,
               Text::tr("Fewer than two nodes with the role %1 are well-known members")
                   .arg(roleTitle(*role)),
               Text::tr("If all of them are down, no node can join."),
               {Text::tr("Let each node list all others"),
                [](ClusterPlan &plan) { plan.cluster.wellKnownMembers.reset(); }});
}

void checkTooManyWellKnownMembers(const RuleInput &input, Issues &issues)
{
    constexpr qsizetype kLargeClusterNodeCount = 50;
    const qsizetype nodeCount = input.plan.nodes.size();
    const qsizetype receiverCount = input.plan.nodesWith(Role::Receiver).size();
    if (nodeCount <= kLargeClusterNodeCount || input.plan.cluster.wellKnownMembers ||
        receiverCount < 2 || receiverCount == nodeCount)
        return;
    issues.add(u"nodes"_s,
               Text::tr("Each of %1 nodes has all others as well-known members").arg(nodeCount),
               Text::tr("Each new node changes a file on all others. Receivers start first, so "
                        "they can be the only well-known members."),
               {Text::tr("List only the receivers"),
                [](ClusterPlan &plan) { plan.cluster.wellKnownMembers = Role::Receiver; }});
}

void checkMissingRoles(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.isEmpty())
        return;
    for (const Role role : allRoles())
        if (input.plan.nodesWith(role).isEmpty())
            issues.add(u"nodes"_s, Text::tr("No node has the role %1").arg(roleTitle(role)),
                       Text::tr("The cluster needs every role at least once."),
                       manualFix(Text::tr("Give a node the role %1").arg(roleTitle(role))));
}

void checkNodesWithoutRole(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        if (input.plan.nodes[i].roles || input.plan.pattern == Pattern::MinimumHa)
            continue;
        issues.add(nodePlanKey(i, "roles"_L1),
                   Text::tr("%1 has no role").arg(nodeLabel(input.plan, i)),
                   Text::tr("It would do nothing."), manualFix(Text::tr("Choose a role")));
    }
}

void checkOneRolePerNode(const RuleInput &input, Issues &issues)
{
    if (input.plan.pattern != Pattern::FullyDistributed)
        return;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        if (std::popcount(unsigned(input.plan.nodes[i].roles.toInt())) > 1)
            issues.add(nodePlanKey(i, "roles"_L1),
                       Text::tr("%1 has several roles").arg(nodeLabel(input.plan, i)),
                       Text::tr("In a fully distributed cluster, each node has one role."),
                       makeCustomPatternFix());
}

/// Reports roles that only one node has, because high availability needs two nodes per role
/// (facts: clustering, patterns).
///
/// The receiver role has a separate rule, checkSingleReceiver(). WSO2's own pattern has only one
/// dashboard node.
void checkTwoNodesPerRole(const RuleInput &input, Issues &issues)
{
    if (input.plan.pattern != Pattern::FullyDistributed)
        return;
    const auto reportIfSingleNode = [&](Role role, const QString &message, const QString &fix) {
        if (input.plan.nodesWith(role).size() == 1)
            issues.add(u"nodes"_s, message, Text::tr("If it fails, no other node takes over."),
                       manualFix(fix));
    };
    reportIfSingleNode(Role::Indexer, Text::tr("Only one indexer node"),
                       Text::tr("Add a second indexer node"));
    reportIfSingleNode(Role::Analyzer, Text::tr("Only one analyzer node"),
                       Text::tr("Add a second analyzer node"));
}

/// Reports a cluster with only one receiver. High-availability event processing needs one active
/// and one standby receiver (facts: event processing, two receivers). A cluster on a loopback
/// address is only a trial, so it needs no standby.
void checkSingleReceiver(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.size() > 1 && input.plan.nodesWith(Role::Receiver).size() == 1 &&
        !isLoopbackCluster(input.plan))
        issues.add(u"nodes"_s, Text::tr("Only one receiver node"),
                   Text::tr("If it fails, events are lost."),
                   manualFix(Text::tr("Add a second receiver node")));
}

void checkTooManyReceivers(const RuleInput &input, Issues &issues)
{
    const QList<NodePlan> receivers = input.plan.nodesWith(Role::Receiver);
    if (receivers.size() > 2)
        issues.add(
            u"nodes"_s,
            Text::tr("HA mode supports two receivers; this plan has %1").arg(receivers.size()),
            Text::tr("%1 and %2 process events in HA mode. The other receivers publish each event "
                     "again.")
                .arg(receivers[0].id, receivers[1].id),
            manualFix(Text::tr("Use two receivers, or do not deploy real-time plans")));
}

void checkSessionsCountedTwice(const RuleInput &input, Issues &issues)
{
    const auto isInPair = [&input](const NodePlan &node) { return isHaWorker(input.plan, node); };
    if (productFamily(input.plan.product) == ProductFamily::IdentityServer &&
        std::ranges::count_if(input.plan.nodes, isInPair) > 1)
        issues.add(u"nodes"_s, Text::tr("Two receivers count each active session twice"),
                   Text::tr("Both run WSO2's execution plan, which adds the sessions to a shared "
                            "table. The chart of active sessions and its sums are too high."),
                   manualFix(Text::tr("If you need these counts, use only one receiver")));
}

/// Reports a plan with more indexer nodes than the six shards of the search index, because the
/// extra indexers would be idle (facts: event store, shards).
void checkTooManyIndexers(const RuleInput &input, Issues &issues)
{
    const qsizetype indexerCount = input.plan.nodesWith(Role::Indexer).size();
    if (indexerCount > kIndexShardCount)
        issues.add(u"nodes"_s,
                   Text::tr("%1 indexers for %2 shards").arg(indexerCount).arg(kIndexShardCount),
                   Text::tr("Indexers without a shard are idle. The number of shards cannot "
                            "change after the first start."),
                   manualFix(Text::tr("Use %1 indexers, or increase shardCount in "
                                      "analytics-config.xml of the product pack")
                                 .arg(kIndexShardCount)));
}

void checkMinimumHaNodeCount(const RuleInput &input, Issues &issues)
{
    const qsizetype count = input.plan.nodes.size();
    if (input.plan.pattern == Pattern::MinimumHa && count != 0 && count != 2)
        issues.add(u"pattern"_s,
                   Text::tr("Minimum high availability needs exactly two nodes; this plan has %1")
                       .arg(count),
                   {}, makeCustomPatternFix());
}

void checkHaNodesHaveAllRoles(const RuleInput &input, Issues &issues)
{
    if (input.plan.pattern != Pattern::MinimumHa)
        return;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i)
        if (input.plan.nodes[i].roles != kAllRoles)
            issues.add(nodePlanKey(i, "roles"_L1),
                       Text::tr("%1 does not have all four roles").arg(nodeLabel(input.plan, i)),
                       Text::tr("In minimum high availability, each node has all roles."),
                       makeNodeFix(Text::tr("Give it all four roles"), i,
                                   [](NodePlan &node) { node.roles = kAllRoles; }));
}

void checkSplitBrainRisk(const RuleInput &input, Issues &issues)
{
    if (input.plan.pattern == Pattern::MinimumHa && input.plan.nodes.size() == 2 &&
        std::ranges::none_of(input.packs.homes, &PackInspectionResult::isQuorumEnabled))
        issues.add(u"pattern"_s, Text::tr("Two nodes risk a split brain"),
                   Text::tr("If the network between them fails, both become active and publish "
                            "each event twice."),
                   manualFix(Text::tr("Restart one of them after a network failure")));
}

/// Reports an Enterprise Integrator node whose port offset is below the product's default. That
/// product contains two servers, the integrator and the analytics server. The offset keeps their
/// ports apart (facts: ports, port offset).
void checkPortOffsetBelowDefault(const RuleInput &input, Issues &issues)
{
    if (input.profile == nullptr || input.profile->analyticsFolder().isEmpty())
        return;
    const int defaultOffset = input.profile->traits.portOffset;
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const int offset = input.plan.nodes[i].portOffset;
        if (offset < 0 || offset >= defaultOffset)
            continue;
        issues.add(
            nodePlanKey(i, "portOffset"_L1),
            Text::tr("%1 uses the ports of the integrator").arg(nodeLabel(input.plan, i)),
            Text::tr(
                "The product pack has port offset %1, so that both servers can run on one host.")
                .arg(defaultOffset),
            makeNodeFix(Text::tr("Use port offset %1").arg(defaultOffset), i,
                        [defaultOffset](NodePlan &node) { node.portOffset = defaultOffset; }));
    }
}

void checkMissingClusterDomain(const RuleInput &input, Issues &issues)
{
    if (input.plan.cluster.domain.isEmpty())
        issues.add(u"cluster/domain"_s, Text::tr("The cluster domain is missing"),
                   Text::tr("Nodes with the same domain form a cluster."),
                   {Text::tr("Use wso2.das.domain"),
                    [](ClusterPlan &plan) { plan.cluster.domain = u"wso2.das.domain"_s; }});
}

void checkSpacesInClusterDomain(const RuleInput &input, Issues &issues)
{
    const QString domain = input.plan.cluster.domain.trimmed();
    if (std::ranges::any_of(domain, [](QChar c) { return c.isSpace(); }))
        issues.add(u"cluster/domain"_s, Text::tr("The domain \"%1\" contains spaces").arg(domain),
                   Text::tr("It must be identical on every node."),
                   {Text::tr("Remove the spaces"), [](ClusterPlan &plan) {
                        plan.cluster.domain = plan.cluster.domain.simplified().remove(u' ');
                    }});
}

void checkInvalidLoadBalancerName(const RuleInput &input, Issues &issues)
{
    const auto isValid = [](const QString &name) {
        return isHostName(name) && !name.contains(u'_') && !isLoopback(name);
    };
    const QString &name = input.plan.cluster.loadBalancerHostName;
    if (name.isEmpty() || isValid(name))
        return;
    Fix fix = manualFix(Text::tr("Enter the host name of the load balancer"));
    if (const QString host = QUrl::fromUserInput(name).host(); isValid(host))
        fix = {Text::tr("Use %1").arg(host),
               [host](ClusterPlan &plan) { plan.cluster.loadBalancerHostName = host; }};
    issues.add(u"cluster/publicName"_s,
               Text::tr("\"%1\" is not a valid public name").arg(withoutUrlPassword(name)),
               Text::tr("It is the name that dashboard users enter, without https:// and without a "
                        "port. The load balancer must listen on port 443."),
               fix);
}

void checkLoadBalancerNamePointsToNode(const RuleInput &input, Issues &issues)
{
    const ClusterPlan &plan = input.plan;
    const QString &name = plan.cluster.loadBalancerHostName;
    if (name.isEmpty())
        return;
    const QString address = listedAddressOrName(plan, name);
    if (const auto node = std::ranges::find(plan.nodes, address, &NodePlan::ip);
        node != plan.nodes.end())
        issues.add(u"cluster/publicName"_s,
                   Text::tr("The public name %1 leads to the node %2").arg(name, node->id),
                   Text::tr("This works only if the load balancer runs on the host of that node."),
                   manualFix(Text::tr("Use the name and address of the load balancer")));
}

void checkUnknownTimeZone(const RuleInput &input, Issues &issues)
{
    const QString &name = input.plan.cluster.timeZone;
    if (name.isEmpty() || javaTimeZoneNames().contains(name))
        return;
    Fix fix = manualFix(Text::tr("Enter a time zone such as UTC or Europe/Berlin"));
    const QString spelling = name.trimmed().replace(u' ', u'_');
    for (const QString &known : javaTimeZoneNames()) {
        if (known.compare(spelling, Qt::CaseInsensitive) == 0)
            fix = {Text::tr("Use %1").arg(known),
                   [known](ClusterPlan &plan) { plan.cluster.timeZone = known; }};
    }
    issues.add(u"cluster/timeZone"_s,
               Text::tr("\"%1\" is not in the time zone database of Java 7 and 8").arg(name),
               Text::tr("Java silently uses GMT for a name that it lacks. For a name from after "
                        "2015, such as Europe/Kyiv, use the older one, such as Europe/Kiev."),
               fix);
}

constexpr int kWso2DefaultFailoverSeconds = 600;

Fix makeFailoverTimeFix()
{
    return {Text::tr("Fail over after %1 seconds").arg(kRecommendedFailoverSeconds),
            [](ClusterPlan &plan) { plan.cluster.failoverSeconds = kRecommendedFailoverSeconds; }};
}

void checkNegativeFailoverTime(const RuleInput &input, Issues &issues)
{
    checkFormsWithFix(input, issues, [](const PlanValue &) { return makeFailoverTimeFix(); });
}

/// Reports a cluster that needs ten minutes or more to remove a failed node. Ten minutes is the
/// default of WSO2's Carbon kernel (facts: clustering, heartbeat).
void checkTooLongFailoverTime(const RuleInput &input, Issues &issues)
{
    const int seconds = input.plan.cluster.failoverSeconds;
    if (input.plan.nodes.size() < 2 || (seconds != 0 && seconds < kWso2DefaultFailoverSeconds))
        return;
    issues.add(u"cluster/failoverSeconds"_s,
               seconds == 0 ? Text::tr("No failover time is set, and the default is ten minutes")
                            : Text::tr("A failover takes ten minutes or more"),
               Text::tr("If the host of the active receiver fails, no events are stored for that "
                        "long."),
               makeFailoverTimeFix());
}

/// Reports a failover that may not be complete when the publishers turn to the standby receiver.
void checkFailoverLaterThanPublishers(const RuleInput &input, Issues &issues)
{
    const int seconds = input.plan.cluster.failoverSeconds;
    if (input.plan.nodesWith(Role::Receiver).size() >= 2 && seconds > kRecommendedFailoverSeconds &&
        seconds < kWso2DefaultFailoverSeconds)
        issues.add(u"cluster/failoverSeconds"_s,
                   Text::tr("A failover time of %1 seconds can lose all events of a failover")
                       .arg(seconds),
                   Text::tr("After 30 seconds, publishers send their whole queue to the standby "
                            "receiver, which discards it unless it is active by then."),
                   makeFailoverTimeFix());
}

void checkTooShortFailoverTime(const RuleInput &input, Issues &issues)
{
    constexpr int kMinSafeFailoverSeconds = 10;
    const int seconds = input.plan.cluster.failoverSeconds;
    if (seconds > 0 && seconds < kMinSafeFailoverSeconds)
        issues.add(u"cluster/failoverSeconds"_s, Text::tr("The failover time is very short"),
                   Text::tr("A pause of Java that is longer than this time splits the cluster."),
                   makeFailoverTimeFix());
}

constexpr Rule kClusterRules[] = {
    {"product.unsupported", Severity::Error, checkProductSupported, "versions, later products",
     kBlocksAll},
    {"pattern.unsupported", Severity::Error, checkDeploymentPatternSupported,
     "clustering, patterns", kBlocksAll},
    {"source.missing", Severity::Hint, checkMissingProductPack, "versions, product packs"},
    {"cluster.nodes.missing", Severity::Error, checkMissingNodes, "clustering, roles", kBlocksAll},
    {"cluster.standalone", Severity::Hint, checkForStandaloneServer, "clustering, members",
     kBlocksNothing, IssueFlag::AboutStandalone},
    {"cluster.member.single", Severity::Warning, checkSingleNodeCluster, "clustering, members"},
    {"cluster.members.single", Severity::Warning, checkTooFewWellKnownMembers,
     "clustering, members"},
    {"cluster.members.many", Severity::Hint, checkTooManyWellKnownMembers, "clustering, members"},
    {"cluster.role.missing", Severity::Error, checkMissingRoles, "clustering, roles", kBlocksAll},
    {"node.roles.missing", Severity::Error, checkNodesWithoutRole, "clustering, roles", kBlocksAll},
    {"pattern.fully-distributed.one-role", Severity::Error, checkOneRolePerNode,
     "clustering, patterns", kBlocksAll},
    {"pattern.fully-distributed.two-each", Severity::Hint, checkTwoNodesPerRole,
     "clustering, patterns"},
    {"cluster.receiver.single", Severity::Warning, checkSingleReceiver,
     "event processing, two receivers"},
    {"cluster.receiver.too-many", Severity::Warning, checkTooManyReceivers,
     "event processing, two receivers"},
    {"cluster.receiver.sessions", Severity::Warning, checkSessionsCountedTwice,
     "event processing, shared tables"},
    {"cluster.indexer.too-many", Severity::Warning, checkTooManyIndexers, "event store, shards"},
    {"pattern.minimum-ha.nodes", Severity::Error, checkMinimumHaNodeCount, "clustering, patterns",
     kBlocksAll},
    {"pattern.minimum-ha.roles", Severity::Error, checkHaNodesHaveAllRoles, "clustering, patterns",
     kBlocksAll},
    {"pattern.minimum-ha.split-brain", Severity::Hint, checkSplitBrainRisk,
     "clustering, split brain", kBlocksNothing, IssueFlag::FollowsFromChoice},
    {"node.offset.below-stock", Severity::Warning, checkPortOffsetBelowDefault,
     "ports, port offset"},
    {"cluster.domain.empty", Severity::Error, checkMissingClusterDomain, "clustering, domain",
     kBlocksAll},
    {"cluster.domain.blanks", Severity::Warning, checkSpacesInClusterDomain, "clustering, domain"},
    {"cluster.public-name.invalid", Severity::Error, checkInvalidLoadBalancerName,
     "clients, public name", kBlocksAll},
    {"cluster.public-name.node", Severity::Warning, checkLoadBalancerNamePointsToNode,
     "clients, public name"},
    {"cluster.time-zone.unknown", Severity::Error, checkUnknownTimeZone, "time zones, names",
     kBlocksAll},
    {"cluster.failover.invalid", Severity::Error, checkNegativeFailoverTime,
     "clustering, heartbeat", kBlocksAll},
    {"cluster.failover.slow", Severity::Warning, checkTooLongFailoverTime, "clustering, heartbeat"},
    {"cluster.failover.late", Severity::Warning, checkFailoverLaterThanPublishers,
     "clustering, heartbeat"},
    {"cluster.failover.short", Severity::Warning, checkTooShortFailoverTime,
     "clustering, heartbeat"},
};

} // namespace

std::span<const Rule> clusterRules()
{
    return kClusterRules;
}

} // namespace das
