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

/// Returns true if the plan leaves the membership scheme and the addresses to the nodes, as on AWS.
bool keepsMembership(const VerdictInput &c)
{
    return c.plan.cluster.membership == Membership::KeepExisting;
}

void clusteringOff(const VerdictInput &c)
{
    if (c.facts().clusteringOff.isKnown() && !isStandalone(c.plan))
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
    if (c.facts().scheme.isKnown() && !keepsMembership(c) && c.facts().scheme.value != "wka"_L1)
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

/// Returns true if localMemberHost is 127.0.0.1. The server then warns, and announces port 0.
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
        !isAtLoopback(c) && !keepsMembership(c))
        c.add(c.facts().localMember.place,
              Text::tr("Hazelcast announces this node at %1 instead of %2").arg(host, c.node().ip),
              diffHint());
}

/// Reports a node that the others have lost although it was not seen to stop.
void memberLost(const VerdictInput &c)
{
    const std::optional<ProcessObservation> process = c.process();
    if (!c.isDown() || c.facts().stopped.isKnown() || (process && !process->isRunning))
        return;
    const qsizetype witness = c.firstNode([&c](const VerdictInput &other) {
        return c.links.leaving(other.index, c.index) != nullptr;
    });
    const LogFact &loss = c.links.leaving(witness, c.index)->fact;
    const QString time = loss.time.left(kLogTimeLength);
    if (process)
        c.add(
            loss.place,
            Text::tr("The other nodes lost this server at %1, although it kept running").arg(time),
            Text::tr("Open the cluster port in both directions, then restart this node"));
    else
        c.add(loss.place, Text::tr("The server is down: the other nodes lost it at %1").arg(time),
              Text::tr("Check its host, then start the server"));
}

/// Reports the nodes on the other side of a network partition.
void membersLeft(const VerdictInput &c)
{
    const auto hasLeft = [&c](const VerdictInput &other) {
        return !other.isDown() && c.links.leaving(c.index, other.index) != nullptr;
    };
    const qsizetype first = c.firstNode(hasLeft);
    if (first < 0)
        return;
    const LogFact &loss = c.links.leaving(c.index, first)->fact;
    c.add(loss.place,
          Text::tr("It lost the connection to %1 at %2")
              .arg(c.others(hasLeft).join(u", "_s), loss.time.left(kLogTimeLength)),
          Text::tr("Open the cluster port in both directions, then restart one of them"));
}

/// Returns true if the node may know of members that its log does not show. Only the product's own
/// membership schemes are known to log them.
bool mayHideMembers(const VerdictInput &c)
{
    static const QStringList loggingSchemes{u""_s, u"wka"_s, u"multicast"_s, u"aws"_s};
    return !c.isDown() && !c.isStarting() &&
           (!c.facts().run.isKnown() || !loggingSchemes.contains(c.facts().scheme.value));
}

void membersMissing(const VerdictInput &c)
{
    if (!c.isComplete())
        return;
    const QStringList nodes = c.others([&c](const VerdictInput &other) {
        return other.isComplete() && !other.isDown() && !c.links.areJoined(c.index, other.index) &&
               c.links.leaving(c.index, other.index) == nullptr;
    });
    if (!nodes.isEmpty() && !c.anyNode(mayHideMembers))
        c.add(c.facts().localMember.place,
              Text::tr("Not in one cluster with %1").arg(nodes.join(u", "_s)),
              Text::tr("Compare domain, addresses and members (das-setup diff). Open the cluster "
                       "port in both directions"));
}

void strangers(const VerdictInput &c)
{
    for (const LogMember &member : c.links.strangers(c.index))
        c.add(member.fact.place,
              Text::tr("%1 is in the cluster, but not in the plan").arg(member.address),
              Text::tr("Add it to the plan, correct its address, or give it another domain"));
}

/// Returns true if two clusters have merged: each coordinator saw the other join after its
/// election.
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

/// Returns the ID of the leader that the node has logged, its address if it is not in the plan, or
/// an empty string.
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
        // Within one cluster, a different name is an earlier leader: not every node logs the next.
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
    {"cluster.off", Severity::Error, clusteringOff},
    {"cluster.configuration", Severity::Error, otherConfiguration},
    {"cluster.not-wka", Severity::Error, otherScheme},
    {"cluster.domain", Severity::Error, otherDomain},
    {"cluster.port", Severity::Error, otherPort},
    {"cluster.host", Severity::Error, otherHost},
    {"cluster.two-coordinators", Severity::Error, twoCoordinators},
    {"cluster.two-leaders", Severity::Error, twoLeaders},
    {"member.down", Severity::Error, memberLost, true},
    {"member.left", Severity::Error, membersLeft},
    {"member.missing", Severity::Error, membersMissing},
    {"member.stranger", Severity::Warning, strangers},
};

} // namespace

std::span<const Check> memberChecks()
{
    return kMemberChecks;
}

QString diffHint()
{
    return Text::tr("Compare the node's files with the plan: das-setup diff");
}

} // namespace das
