#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <QSet>

#include <algorithm>
#include <optional>

namespace das {

namespace {

QString schemeOf(const HomeReading &home)
{
    return home.at("clustering.scheme"_L1).text.trimmed();
}

/// Whether all nodes find each other by one scheme of their own.
bool haveOwnScheme(const ImportNotes &notes)
{
    const QList<qsizetype> nodes = notes.configured();
    return !nodes.isEmpty() && std::ranges::all_of(nodes, [&](qsizetype node) {
        return notes.homes[node].names.hasOwnScheme &&
               schemeOf(notes.homes[node]) == schemeOf(notes.homes[nodes.first()]);
    });
}

bool isWka(const HomeReading &home)
{
    return schemeOf(home) == "wka"_L1;
}

QString endpointOf(const NodePlan &node)
{
    return node.ip + u':' + QString::number(node.port);
}

/// Whether every home lists the nodes of `role`, and none of the others.
bool allListOnly(Role role, const ClusterPlan &plan, const ImportNotes &notes)
{
    for (const qsizetype node : notes.configured()) {
        const HomeReading &home = notes.homes[node];
        if (!isWka(home))
            return false;
        QSet<QString> listed;
        for (const Member &member : home.members)
            listed.insert(member.endpoint);
        for (const qsizetype i : notes.configured()) {
            if (i != node &&
                listed.contains(endpointOf(plan.nodes[i])) != plan.nodes[i].roles.testFlag(role))
                return false;
        }
    }
    return true;
}

/// Two nodes or more of one role that all others know, and know alone, are no mistake.
std::optional<Role> wellKnownRole(const ClusterPlan &plan, const ImportNotes &notes)
{
    for (const Role role : allRoles()) {
        const auto count = std::ranges::count_if(notes.configured(), [&plan, role](qsizetype i) {
            return plan.nodes[i].roles.testFlag(role);
        });
        if (count >= 2 && count < notes.configured().size() && allListOnly(role, plan, notes))
            return role;
    }
    return std::nullopt;
}

Fault memberMissing(const QString &id, const NodePlan &other, bool listsAnother)
{
    return {"import.member.missing",
            Text::tr("%1 does not list %2 (%3) as a member").arg(id, other.id, endpointOf(other)),
            listsAnother ? Text::tr("It finds that node only through others.")
                         : Text::tr("It lists no other node at all."),
            Text::tr("Add the member"), listsAnother ? Severity::Warning : Severity::Error};
}

Fault memberUnknown(const QString &id, const QString &endpoint)
{
    return {"import.member.unknown",
            Text::tr("%1 has the member %2, which was not imported").arg(id, endpoint),
            Text::tr("Its installation folder is missing here, or the address is wrong."),
            Text::tr("Import its installation folder too, or remove the member")};
}

/// The stock list has one.
Fault memberLoopback(const QString &id, const QString &endpoint)
{
    return {
        "import.member.loopback", Text::tr("%1 lists itself, %2, as a member").arg(id, endpoint),
        Text::tr("It cannot find other nodes there."), Text::tr("List the other nodes instead")};
}

void checkMembers(const ClusterPlan &plan, const QSet<QString> &endpoints, qsizetype node,
                  ImportNotes &notes)
{
    const HomeReading &home = notes.homes[node];
    if (!isWka(home))
        return;
    const Place list = home.at("clustering.members"_L1).place;
    QSet<QString> listed;
    for (const Member &member : home.members) {
        listed.insert(member.endpoint);
        if (endpoints.contains(member.endpoint) || member.endpoint == notes.quorumMember)
            continue;
        const bool isLoopback =
            member.endpoint.startsWith("127."_L1) || member.endpoint.startsWith("localhost:"_L1);
        notes.addIssue(node, member.place,
                       isLoopback ? memberLoopback(home.id, member.endpoint)
                                  : memberUnknown(home.id, member.endpoint));
    }
    QList<NodePlan> missing;
    bool listsAnother = false;
    const std::optional<Role> only = plan.cluster.wellKnownMembers;
    for (const qsizetype i : notes.configured()) {
        if (i == node || (only && !plan.nodes[i].roles.testFlag(*only)))
            continue;
        if (listed.contains(endpointOf(plan.nodes[i])))
            listsAnother = true;
        else
            missing.append(plan.nodes[i]);
    }
    for (const NodePlan &other : std::as_const(missing))
        notes.addIssue(node, list, memberMissing(home.id, other, listsAnother));
}

/// A node that the others list under another address than it announces is one fault. The plan gets
/// the listed address where the node's other files have that too; else the node may have moved.
/// Returns the plan as the lists have it.
ClusterPlan withListedAddress(ClusterPlan &plan, ImportNotes &notes)
{
    QSet<QString> unknown = notes.endpoints;
    for (const qsizetype i : notes.configured())
        unknown.remove(endpointOf(plan.nodes[i]));
    unknown.remove(notes.quorumMember);
    const QString listed = unknown.size() == 1 ? *unknown.cbegin() : QString();
    const QString host = hostOf(listed);
    QList<qsizetype> unlisted = notes.configured();
    unlisted.removeIf([&](qsizetype i) { // one that has the address of another is listed under that
        const NodePlan &node = plan.nodes[i];
        return !isIpv4(node.ip) ||
               (notes.endpoints.contains(endpointOf(node)) &&
                (node.ip == host || notes.homes[i].at("ha.eventSync"_L1).text != host));
    });
    if (unlisted.size() != 1 || !isIpv4(host) || isLoopback(host))
        return plan;
    const HomeReading &home = notes.homes[unlisted.first()];
    const auto listsIt = [&listed](const HomeReading &each) {
        return std::ranges::find(each.members, listed, &Member::endpoint) != each.members.end();
    };
    if (std::ranges::count_if(notes.homes, listsIt) < 2)
        return plan;
    ClusterPlan asListed = plan;
    NodePlan &node = asListed.nodes[unlisted.first()];
    notes.addIssue(
        unlisted.first(),
        home.at(node.ip == host ? "clustering.port"_L1 : "clustering.host"_L1).place,
        {isLoopback(node.ip) ? "node.ip.loopback" : "import.member.address",
         Text::tr("%1 announces %2, but is listed as %3").arg(home.id, endpointOf(node), listed),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    const bool isSlip = isLoopback(node.ip) || listsIt(home) ||
                        (node.ip != host && home.at("ha.eventSync"_L1).text == host);
    node.ip = host;
    node.port = listed.section(u':', -1).toInt();
    if (isSlip)
        plan = asListed;
    return asListed;
}

/// Exactly one node commits (facts: subversion, synchronizer).
void checkCommitters(ClusterPlan &plan, ImportNotes &notes)
{
    for (const qsizetype i : notes.configured()) {
        const HomeReading &home = notes.homes[i];
        const HomeValue commits = home.at("sync.autoCommit"_L1);
        if (!home.isSynchronized())
            continue;
        if (!notes.places.contains(u"deploymentSync/autoCommitNode"_s))
            notes.places.insert(u"deploymentSync/autoCommitNode"_s, commits.place);
        if (commits.text != "true"_L1)
            continue;
        if (plan.deploymentSync.autoCommitNode.isEmpty()) {
            plan.deploymentSync.autoCommitNode = home.id;
            notes.places.insert(u"deploymentSync/autoCommitNode"_s, commits.place);
            continue;
        }
        notes.addIssue(
            i, commits.place,
            {"import.sync.commit",
             Text::tr("%1 and %2 both commit").arg(home.id, plan.deploymentSync.autoCommitNode),
             Text::tr("Two nodes that commit overwrite each other's artifacts."),
             Text::tr("Set AutoCommit to false on all but one")});
    }
}

} // namespace

void checkCluster(ClusterPlan &plan, ImportNotes &notes)
{
    if (haveOwnScheme(notes) || !notes.quorumMember.isEmpty())
        plan.cluster.membership = Membership::Keep;
    plan.cluster.wellKnownMembers = wellKnownRole(plan, notes);
    const ClusterPlan listed = haveOwnScheme(notes) ? plan : withListedAddress(plan, notes);
    QSet<QString> endpoints;
    for (const qsizetype i : notes.configured())
        endpoints.insert(endpointOf(listed.nodes[i]));
    for (const qsizetype i : notes.configured())
        checkMembers(listed, endpoints, i, notes);
    checkCommitters(plan, notes);
}

} // namespace das
