#include "verify/verdictchecks.h"

#include "support/text.h"

namespace das {

namespace {

QString portOf(const QString &address)
{
    return address.mid(address.lastIndexOf(u':') + 1);
}

QString hostPartOf(const QString &address)
{
    return address.left(address.lastIndexOf(u':'));
}

void logMissing(const VerdictInput &c)
{
    if (!c.nodes[c.index])
        c.add({}, Text::tr("Log missing: %1").arg(c.nodes[c.index].error().text()),
              Text::tr("Start the node, or choose its log with --logs %1=FILE").arg(c.node().id));
}

void logEmpty(const VerdictInput &c)
{
    if (c.nodes[c.index] && !c.hasFacts())
        c.add({}, Text::tr("The log contains no server messages"),
              Text::tr("Start the node, or choose its wso2carbon.log with --logs %1=FILE")
                  .arg(c.node().id));
}

void logCut(const VerdictInput &c)
{
    if (c.hasFacts() && !c.facts().run.isKnown())
        c.add(c.facts().any.place, Text::tr("The log does not contain the start of the server"),
              Text::tr("Copy the older wso2carbon.log.YYYY-MM-DD to the same folder"));
}

void notStarted(const VerdictInput &c)
{
    if (!c.facts().run.isKnown() || c.facts().started.isKnown() || c.facts().stopped.isKnown())
        return;
    if (!c.facts().waitingTasks.isEmpty()) {
        const Issue held = waitsForTaskServers(c.facts());
        return c.add(held.place, held.message, held.fix.label);
    }
    if (c.facts().waitsFor.isKnown())
        return c.add(c.facts().waitsFor.place,
                     Text::tr("The server waits for %1").arg(c.facts().waitsFor.value),
                     Text::tr("Find the first error above this line"));
    c.add(c.facts().run.place, Text::tr("The server is still starting"),
          Text::tr("Wait for \"WSO2 Carbon started in\", then verify again"));
}

void stopped(const VerdictInput &c)
{
    if (c.facts().stopped.isKnown())
        c.add(c.facts().stopped.place, Text::tr("The server is stopped"),
              Text::tr("Start it again"));
}

void clusteringOff(const VerdictInput &c)
{
    if (c.facts().clusteringOff.isKnown())
        c.add(c.facts().clusteringOff.place, Text::tr("Clustering is off"), diffHint());
}

void otherConfiguration(const VerdictInput &c)
{
    if (c.facts().configuration.isKnown() &&
        !c.facts().configuration.value.startsWith("axis2 clustering configuration"_L1))
        c.add(c.facts().configuration.place,
              Text::tr("Hazelcast uses %1 instead of axis2.xml").arg(c.facts().configuration.value),
              Text::tr("Remove hazelcast.xml or -Dhazelcast.config"));
}

void otherScheme(const VerdictInput &c)
{
    if (c.facts().scheme.isKnown() && c.facts().scheme.value != "wka"_L1)
        c.add(c.facts().scheme.place,
              Text::tr("The membership scheme is %1 instead of wka").arg(c.facts().scheme.value),
              diffHint());
}

void otherDomain(const VerdictInput &c)
{
    if (c.facts().domain.isKnown() && c.facts().domain.value != c.plan.cluster.domain)
        c.add(c.facts().domain.place,
              Text::tr("The cluster domain is %1 instead of %2")
                  .arg(c.facts().domain.value, c.plan.cluster.domain),
              diffHint());
}

/// A localMemberHost of 127.0.0.1, which the server warns of itself, is advertised with port 0.
bool isAtLoopback(const VerdictInput &c)
{
    return std::ranges::any_of(c.facts().errors, [](const LoggedError &error) {
        return error.known->id == "cluster.loopback"_L1;
    });
}

void otherPort(const VerdictInput &c)
{
    if (c.facts().localMember.isKnown() && !isAtLoopback(c) &&
        portOf(c.facts().localMember.value) != QString::number(c.node().port))
        c.add(c.facts().localMember.place,
              Text::tr("Hazelcast uses port %1 instead of %2")
                  .arg(portOf(c.facts().localMember.value), QString::number(c.node().port)),
              Text::tr("Free port %1, compare axis2.xml with das-setup diff, then restart the node")
                  .arg(c.node().port));
}

void otherHost(const VerdictInput &c)
{
    const QString host = hostPartOf(c.facts().localMember.value);
    if (c.facts().localMember.isKnown() && host != c.node().ip && host != c.node().hostName &&
        !isAtLoopback(c))
        c.add(c.facts().localMember.place,
              Text::tr("Hazelcast announces this node at %1 instead of %2").arg(host, c.node().ip),
              diffHint());
}

void membersLeft(const VerdictInput &c)
{
    for (qsizetype other = 0; other < c.nodes.size(); ++other) {
        const QString &name = c.plan.nodes[other].id;
        const QString fix =
            Text::tr("Open the cluster port in both directions, then restart one of them");
        if (const LogMember *left = c.links.leaving(c.index, other))
            c.add(left->fact.place,
                  Text::tr("%1 left the cluster at %2").arg(name, left->fact.time), fix);
        else if (const LogMember *lost = c.links.leaving(other, c.index))
            c.add(lost->fact.place,
                  Text::tr("%1 lost the connection at %2").arg(name, lost->fact.time), fix);
    }
}

/// Whether the log is there and tells of all members: none is told of before the start is over.
bool tellsOfMembers(const VerdictInput &c)
{
    return c.hasFacts() &&
           (!c.facts().run.isKnown() || c.facts().started.isKnown() || c.facts().stopped.isKnown());
}

/// The nodes that no log shows to be with this one, or to have left it. `tells`: those of them
/// where both logs would show it.
QStringList notJoined(const VerdictInput &c, bool tells)
{
    return c.others([&](const VerdictInput &other) {
        return !c.links.areJoined(c.index, other.index) &&
               c.links.leaving(c.index, other.index) == nullptr &&
               c.links.leaving(other.index, c.index) == nullptr &&
               (tellsOfMembers(c) && tellsOfMembers(other)) == tells;
    });
}

void membersMissing(const VerdictInput &c)
{
    if (const QStringList nodes = notJoined(c, true); !nodes.isEmpty())
        c.add(c.facts().localMember.place,
              Text::tr("Not in one cluster with %1").arg(nodes.join(u", "_s)),
              Text::tr("Compare domain, addresses and members (das-setup diff). Open the cluster "
                       "port in both directions"));
}

void membersUnproved(const VerdictInput &c)
{
    if (const QStringList nodes = notJoined(c, false); !nodes.isEmpty())
        c.add(c.facts().localMember.place,
              Text::tr("Not verified with %1: a log is missing, or a server is still starting")
                  .arg(nodes.join(u", "_s)),
              Text::tr("Add the missing logs"));
}

void strangers(const VerdictInput &c)
{
    for (const LogMember &member : c.links.strangers(c.index))
        c.add(member.fact.place,
              Text::tr("%1 is in the cluster, but not in the plan").arg(member.address),
              Text::tr("Add it to the plan, correct its address, or give it another domain"));
}

/// Two clusters that met again: each saw the other join after it had elected itself.
bool areMerged(const VerdictInput &a, const VerdictInput &b)
{
    const LogMember *ofB = a.links.joining(a.index, b.index);
    const LogMember *ofA = a.links.joining(b.index, a.index);
    return ofA != nullptr && ofB != nullptr && ofB->fact.time >= a.facts().coordinator.time &&
           ofA->fact.time >= b.facts().coordinator.time;
}

void twoCoordinators(const VerdictInput &c)
{
    const auto coordinates = [](const VerdictInput &of) {
        return of.facts().coordinator.isKnown() && of.links.isLive(of.index);
    };
    if (!coordinates(c))
        return;
    const QStringList others = c.others(
        [&](const VerdictInput &other) { return coordinates(other) && !areMerged(c, other); });
    if (!others.isEmpty())
        c.add(c.facts().coordinator.place,
              Text::tr("Split brain: %1 is also coordinator").arg(others.join(u", "_s)),
              Text::tr("Compare domain and members, and open the cluster port in both directions. "
                       "Then restart the smaller cluster"));
}

/// The leader that a node names, as one spelling for one node; empty if it names none.
QString leaderOf(const VerdictInput &c)
{
    if (!c.links.isLive(c.index))
        return {};
    const QString &address = c.facts().groupLeader.value;
    const qsizetype leader = c.links.nodeAt(address);
    return leader < 0 ? address : c.plan.nodes[leader].id;
}

void twoLeaders(const VerdictInput &c)
{
    const QString own = leaderOf(c);
    if (own.isEmpty())
        return;
    const QStringList others = c.others([&](const VerdictInput &other) {
        const QString named = leaderOf(other);
        // Within one cluster it is an earlier leader: not every node logs the next.
        return !named.isEmpty() && named != own && !c.links.areJoined(c.index, other.index);
    });
    if (!others.isEmpty())
        c.add(c.facts().groupLeader.place,
              Text::tr("Split brain: its leader is %1, unlike that of %2")
                  .arg(own, others.join(u", "_s)),
              Text::tr("Compare domain and members, and open the cluster port in both directions. "
                       "Then restart the smaller cluster"));
}

constexpr Check kMemberChecks[] = {
    {"log.missing", Severity::Error, logMissing},
    {"log.empty", Severity::Error, logEmpty},
    {"log.cut", Severity::Warning, logCut},
    {"start.unfinished", Severity::Error, notStarted},
    {"start.stopped", Severity::Error, stopped},
    {"cluster.off", Severity::Error, clusteringOff},
    {"cluster.configuration", Severity::Error, otherConfiguration},
    {"cluster.not-wka", Severity::Error, otherScheme},
    {"cluster.domain", Severity::Error, otherDomain},
    {"cluster.port", Severity::Error, otherPort},
    {"cluster.host", Severity::Error, otherHost},
    {"cluster.two-coordinators", Severity::Error, twoCoordinators},
    {"cluster.two-leaders", Severity::Error, twoLeaders},
    {"member.left", Severity::Error, membersLeft},
    {"member.missing", Severity::Error, membersMissing},
    {"member.unproved", Severity::Error, membersUnproved},
    {"member.stranger", Severity::Warning, strangers},
};

} // namespace

Issue waitsForTaskServers(const LogFacts &facts)
{
    const LogFact &waiting = facts.waitingTasks.first();
    return {.id = {},
            .message = Text::tr("The server waits for %1 servers of task type %2")
                           .arg(waiting.value, facts.waitingTasks.firstKey()),
            .fix = {Text::tr("Start the other nodes of this role. If they run, restart this one")},
            .place = waiting.place};
}

std::span<const Check> memberChecks()
{
    return kMemberChecks;
}

QString diffHint()
{
    return Text::tr("Compare the node's files with the plan: das-setup diff");
}

} // namespace das
