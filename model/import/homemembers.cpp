#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool usesMemberList(const HomeReading &home)
{
    return home.valueFor(u"clustering.scheme"_s).text == "wka"_L1 && !home.hasCustomMembership;
}

/// Returns true if the nodes with `role` serve as the cluster's well-known members: every node's
/// member list names exactly those nodes. At least two nodes, but not all, must have the role.
bool areWellKnownMembers(Role role, const ImportState &state)
{
    const auto hasRole = [role](const HomeReading &home) { return home.roles.testFlag(role); };
    const auto listsOnlyNodesWithRole = [&](const HomeReading &home) {
        return usesMemberList(home) &&
               std::ranges::all_of(state.homes, [&](const HomeReading &other) {
                   return &other == &home || home.listsMember(other.endpoint) == hasRole(other);
               });
    };
    const auto count = std::ranges::count_if(state.homes, hasRole);
    return count >= 2 && count < state.homes.size() &&
           std::ranges::all_of(state.homes, listsOnlyNodesWithRole);
}

/// Reports a node whose own cluster address differs from the address in the other nodes' member
/// lists.
///
/// The plan keeps the node's own address, because the node may have moved. The listed address is
/// used instead if the own one is a loopback address, or if the node's other settings confirm it.
void checkAnnouncedAddress(ImportState &state, QSet<QString> &knownEndpoints)
{
    QSet<QString> listedEndpoints;
    for (const HomeReading &home : std::as_const(state.homes))
        listedEndpoints += QSet(home.names.members.keyBegin(), home.names.members.keyEnd());
    const QSet<QString> unknownEndpoints = listedEndpoints - knownEndpoints;
    const QString listedEndpoint =
        unknownEndpoints.size() == 1 ? *unknownEndpoints.cbegin() : QString();
    const QString host = hostOf(listedEndpoint);
    // Returns true if the node's high-availability settings use the host from the member lists,
    // while the node's own cluster address is a different one.
    const auto haUsesListedHost = [&](const HomeReading &home) {
        return home.names.address != host && home.valueFor(u"ha.eventSync"_s).text == host;
    };
    const auto isUnlisted = [&](const HomeReading &home) {
        return isIpv4(home.names.address) &&
               (!listedEndpoints.contains(home.endpoint) || haUsesListedHost(home));
    };
    const auto listsUnknownEndpoint = [&listedEndpoint](const HomeReading &home) {
        return home.listsMember(listedEndpoint);
    };
    if (!isIpv4(host) || isLoopback(host) || std::ranges::count_if(state.homes, isUnlisted) != 1 ||
        std::ranges::count_if(state.homes, listsUnknownEndpoint) < 2)
        return;
    HomeReading &home = *std::ranges::find_if(state.homes, isUnlisted);
    NodePlan &node = state.plan.nodes[home.nodeIndex];
    state.addIssue(
        home, home.valueFor(node.ip == host ? u"clustering.port"_s : u"clustering.host"_s).place,
        {isLoopback(node.ip) ? u"node.ip.loopback"_s : u"import.member.address"_s,
         Text::tr("%1 announces %2, but is listed as %3")
             .arg(home.id, node.endpoint(), listedEndpoint),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    knownEndpoints.insert(home.endpoint = listedEndpoint);
    if (isLoopback(node.ip) || listsUnknownEndpoint(home) || haUsesListedHost(home)) {
        node.ip = host;
        node.port = listedEndpoint.section(u':', -1).toInt();
    }
}

/// Returns the issue for an entry of a cluster member list that matches no imported node. A
/// loopback entry gets its own message, because it is usually left over from the original
/// axis2.xml.
IssueDraft unknownMemberIssue(const QString &id, const QString &endpoint)
{
    if (isLoopback(hostOf(endpoint)))
        return {u"import.member.loopback"_s,
                Text::tr("%1 lists itself, %2, as a member").arg(id, endpoint),
                Text::tr("It cannot find other nodes there."),
                Text::tr("List the other nodes instead")};
    return {u"import.member.unknown"_s,
            Text::tr("%1 has the member %2, which was not imported").arg(id, endpoint),
            Text::tr("Its installation folder is missing here, or the address is wrong."),
            Text::tr("Import its installation folder too, or remove the member")};
}

void checkMemberList(ImportState &state, const HomeReading &home,
                     const QSet<QString> &knownEndpoints)
{
    const Place listPlace = home.valueFor(u"clustering.members"_s).place;
    QStringList unknownEndpoints = home.names.members.keys();
    unknownEndpoints.removeIf(
        [&knownEndpoints](const QString &member) { return knownEndpoints.contains(member); });
    unknownEndpoints.sort();
    for (const QString &member : std::as_const(unknownEndpoints))
        state.addIssue(home, {listPlace.file, home.names.members[member]},
                       unknownMemberIssue(home.id, member));
    const std::optional<Role> wellKnownRole = state.plan.cluster.wellKnownMembers;
    QList<const HomeReading *> unlistedNodes;
    bool listsAnotherNode = false;
    for (const HomeReading &other : std::as_const(state.homes)) {
        if (&other == &home || (wellKnownRole && !other.roles.testFlag(*wellKnownRole)))
            continue;
        if (home.listsMember(other.endpoint))
            listsAnotherNode = true;
        else
            unlistedNodes.append(&other);
    }
    for (const HomeReading *other : std::as_const(unlistedNodes))
        state.addIssue(home, listPlace,
                       {u"import.member.missing"_s,
                        Text::tr("%1 does not list %2 (%3) as a member")
                            .arg(home.id, other->id, other->endpoint),
                        listsAnotherNode ? Text::tr("It finds that node only through others.")
                                         : Text::tr("It lists no other node at all."),
                        Text::tr("Add the member"),
                        listsAnotherNode ? Severity::Warning : Severity::Error});
}

} // namespace

void importMembers(ImportState &state)
{
    const bool isCustomMembership = std::ranges::any_of(state.homes, &Home::hasCustomMembership) &&
                                    isUnanimous(state.collectNodeValues(u"clustering.scheme"_s));
    if (isCustomMembership || !state.quorumMember.isEmpty())
        state.plan.cluster.membership = Membership::Keep;
    const auto wellKnownRole = std::ranges::find_if(
        allRoles(), [&](Role role) { return areWellKnownMembers(role, state); });
    if (wellKnownRole != allRoles().end())
        state.plan.cluster.wellKnownMembers = *wellKnownRole;
    QSet<QString> knownEndpoints{state.quorumMember};
    for (const HomeReading &home : std::as_const(state.homes))
        knownEndpoints.insert(home.endpoint);
    if (!isCustomMembership)
        checkAnnouncedAddress(state, knownEndpoints);
    for (const HomeReading &home : std::as_const(state.homes)) {
        if (usesMemberList(home))
            checkMemberList(state, home, knownEndpoints);
    }
}

} // namespace das
