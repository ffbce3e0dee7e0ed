#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool usesMemberList(const HomeReading &home)
{
    return home.settingValue(u"clustering.scheme"_s).text == "wka"_L1 && !home.hasCustomMembership;
}

/// Returns true if the nodes with `role` serve as the cluster's well-known members: every node's
/// member list names exactly those nodes. At least two nodes, but not all, must have the role.
bool isWellKnownMemberRole(Role role, const ImportState &state)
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
/// The plan normally keeps the address from the node's own axis2.xml, because the node may have
/// moved. The address from the member lists is used instead if the node's own address is a loopback
/// address, or if the node's member list or high-availability settings also contain it.
void checkAnnouncedAddress(ImportState &state, QSet<QString> &importedEndpoints)
{
    QSet<QString> memberListEndpoints;
    for (const HomeReading &home : std::as_const(state.homes))
        memberListEndpoints += QSet(home.names.members.keyBegin(), home.names.members.keyEnd());
    const QSet<QString> endpointsWithoutNode = memberListEndpoints - importedEndpoints;
    const QString unmatchedEndpoint =
        endpointsWithoutNode.size() == 1 ? *endpointsWithoutNode.cbegin() : QString();
    const QString host = hostOf(unmatchedEndpoint);
    // Returns true if the node's high-availability settings use the host from the member lists,
    // while the node's own cluster address is a different one.
    const auto haSyncUsesUnmatchedHost = [&](const HomeReading &home) {
        return home.names.address != host && home.settingValue(u"ha.eventSync"_s).text == host;
    };
    const auto isAbsentFromMemberLists = [&](const HomeReading &home) {
        return isIpv4(home.names.address) &&
               (!memberListEndpoints.contains(home.endpoint) || haSyncUsesUnmatchedHost(home));
    };
    const auto listsUnmatchedEndpoint = [&unmatchedEndpoint](const HomeReading &home) {
        return home.listsMember(unmatchedEndpoint);
    };
    if (!isIpv4(host) || isLoopback(host) ||
        std::ranges::count_if(state.homes, isAbsentFromMemberLists) != 1 ||
        std::ranges::count_if(state.homes, listsUnmatchedEndpoint) < 2)
        return;
    HomeReading &home = *std::ranges::find_if(state.homes, isAbsentFromMemberLists);
    NodePlan &node = state.plan.nodes[home.nodeIndex];
    state.addIssue(
        home,
        home.settingValue(node.ip == host ? u"clustering.port"_s : u"clustering.host"_s).place,
        {isLoopback(node.ip) ? u"node.ip.loopback"_s : u"import.member.address"_s,
         Text::tr("%1 announces %2, but is listed as %3")
             .arg(home.id, node.endpoint(), unmatchedEndpoint),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    importedEndpoints.insert(home.endpoint = unmatchedEndpoint);
    if (isLoopback(node.ip) || listsUnmatchedEndpoint(home) || haSyncUsesUnmatchedHost(home)) {
        node.ip = host;
        node.port = unmatchedEndpoint.section(u':', -1).toInt();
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
                     const QSet<QString> &importedEndpoints)
{
    const Place memberListLocation = home.settingValue(u"clustering.members"_s).place;
    QStringList endpointsWithoutNode = home.names.members.keys();
    endpointsWithoutNode.removeIf(
        [&importedEndpoints](const QString &member) { return importedEndpoints.contains(member); });
    endpointsWithoutNode.sort();
    for (const QString &member : std::as_const(endpointsWithoutNode))
        state.addIssue(home, {memberListLocation.file, home.names.members[member]},
                       unknownMemberIssue(home.id, member));
    const std::optional<Role> wellKnownRole = state.plan.cluster.wellKnownMembers;
    QList<const HomeReading *> nodesAbsentFromMemberList;
    bool memberListHasAnyPeer = false;
    for (const HomeReading &other : std::as_const(state.homes)) {
        if (&other == &home || (wellKnownRole && !other.roles.testFlag(*wellKnownRole)))
            continue;
        if (home.listsMember(other.endpoint))
            memberListHasAnyPeer = true;
        else
            nodesAbsentFromMemberList.append(&other);
    }
    for (const HomeReading *other : std::as_const(nodesAbsentFromMemberList))
        state.addIssue(home, memberListLocation,
                       {u"import.member.missing"_s,
                        Text::tr("%1 does not list %2 (%3) as a member")
                            .arg(home.id, other->id, other->endpoint),
                        memberListHasAnyPeer ? Text::tr("It finds that node only through others.")
                                             : Text::tr("It lists no other node at all."),
                        Text::tr("Add the member"),
                        memberListHasAnyPeer ? Severity::Warning : Severity::Error});
}

} // namespace

void importMembers(ImportState &state)
{
    const bool isCustomMembership = std::ranges::any_of(state.homes, &Home::hasCustomMembership) &&
                                    isUnanimous(state.collectNodeValues(u"clustering.scheme"_s));
    if (isCustomMembership || !state.quorumServerEndpoint.isEmpty())
        state.plan.cluster.membership = Membership::Keep;
    const auto wellKnownRole = std::ranges::find_if(
        allRoles(), [&](Role role) { return isWellKnownMemberRole(role, state); });
    if (wellKnownRole != allRoles().end())
        state.plan.cluster.wellKnownMembers = *wellKnownRole;
    QSet<QString> importedEndpoints{state.quorumServerEndpoint};
    for (const HomeReading &home : std::as_const(state.homes))
        importedEndpoints.insert(home.endpoint);
    if (!isCustomMembership)
        checkAnnouncedAddress(state, importedEndpoints);
    for (const HomeReading &home : std::as_const(state.homes)) {
        if (usesMemberList(home))
            checkMemberList(state, home, importedEndpoints);
    }
}

} // namespace das
