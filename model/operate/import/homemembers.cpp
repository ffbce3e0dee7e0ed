#include "operate/import/importedhome.h"

#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool usesStaticMemberList(const ImportedInstallation &home)
{
    return home.settingValue(u"clustering.scheme"_s).text == "wka"_L1 &&
           !home.hasCustomMemberDiscovery;
}

/// Returns true if the nodes with `role` are the cluster's seed nodes ("well-known members"), that
/// is, if every node lists exactly these nodes as members. Returns false if fewer than two nodes
/// or all nodes have the role.
bool isWellKnownMemberRole(Role role, const ImportState &state)
{
    const auto hasRole = [role](const ImportedInstallation &home) {
        return home.roles.testFlag(role);
    };
    const auto listsExactlyNodesWithRole = [&](const ImportedInstallation &home) {
        return usesStaticMemberList(home) &&
               std::ranges::all_of(state.homes, [&](const ImportedInstallation &otherHome) {
                   return &otherHome == &home ||
                          home.hasInMemberList(otherHome.endpoint) == hasRole(otherHome);
               });
    };
    const auto nodeCountWithRole = std::ranges::count_if(state.homes, hasRole);
    return nodeCountWithRole >= 2 && nodeCountWithRole < state.homes.size() &&
           std::ranges::all_of(state.homes, listsExactlyNodesWithRole);
}

/// Reports a node whose own configured cluster address differs from the address under which the
/// other nodes list it.
///
/// The plan normally keeps the node's own address. It gets the listed address instead if:
/// - the node's own address is a loopback address, or
/// - the node itself uses the listed address in its member list or high-availability settings.
void checkAnnouncedAddress(ImportState &state, QSet<QString> &importedNodeEndpoints)
{
    QSet<QString> memberListEndpoints;
    for (const ImportedInstallation &home : std::as_const(state.homes))
        memberListEndpoints += QSet(home.names.members.keyBegin(), home.names.members.keyEnd());
    const QSet<QString> unknownMemberEndpoints = memberListEndpoints - importedNodeEndpoints;
    const QString soleUnknownMemberEndpoint =
        unknownMemberEndpoints.size() == 1 ? *unknownMemberEndpoints.cbegin() : QString();
    const QString host = readHost(soleUnknownMemberEndpoint).name;
    // `host` comes from the only member list entry that matches no node. That entry probably means
    // a node that uses `host` to synchronize events, but has another address for clustering. This
    // lambda returns true for such a node.
    const auto syncsEventsOnUnknownMemberHost = [&](const ImportedInstallation &home) {
        return home.names.address != host && home.settingValue(u"ha.eventSync"_s).text == host;
    };
    const auto isAbsentFromMemberLists = [&](const ImportedInstallation &home) {
        return isIpv4(home.names.address) && (!memberListEndpoints.contains(home.endpoint) ||
                                              syncsEventsOnUnknownMemberHost(home));
    };
    const auto listsUnknownMember = [&soleUnknownMemberEndpoint](const ImportedInstallation &home) {
        return home.hasInMemberList(soleUnknownMemberEndpoint);
    };
    if (!isIpv4(host) || isLoopback(host) ||
        std::ranges::count_if(state.homes, isAbsentFromMemberLists) != 1 ||
        std::ranges::count_if(state.homes, listsUnknownMember) < 2)
        return;
    ImportedInstallation &home = *std::ranges::find_if(state.homes, isAbsentFromMemberLists);
    NodePlan &node = state.plan.nodes[home.nodeIndex];
    state.addIssue(
        home,
        home.settingValue(node.ip == host ? u"clustering.port"_s : u"clustering.host"_s).place,
        {isLoopback(node.ip) ? u"node.ip.loopback"_s : u"import.member.address"_s,
         Text::tr("%1 announces %2, but is listed as %3")
             .arg(home.id, node.endpoint(), soleUnknownMemberEndpoint),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    importedNodeEndpoints.insert(home.endpoint = soleUnknownMemberEndpoint);
    if (isLoopback(node.ip) || listsUnknownMember(home) || syncsEventsOnUnknownMemberHost(home)) {
        node.ip = host;
        node.port = readHost(soleUnknownMemberEndpoint).port;
    }
}

/// Returns the issue for an entry of a cluster member list that matches no imported node. A
/// loopback entry gets its own message, because it is usually left over from the original
/// axis2.xml.
IssueDraft unknownMemberIssue(const QString &id, const QString &endpoint)
{
    if (isLoopback(readHost(endpoint).name))
        return {u"import.member.loopback"_s,
                Text::tr("%1 lists itself, %2, as a member").arg(id, endpoint),
                Text::tr("It cannot find other nodes there."),
                Text::tr("List the other nodes instead")};
    return {u"import.member.unknown"_s,
            Text::tr("%1 has the member %2, which was not imported").arg(id, endpoint),
            Text::tr("Its installation folder is missing here, or the address is wrong."),
            Text::tr("Import its installation folder too, or remove the member"),
            Severity::Error,
            IssueFlag::UnknownMember};
}

void checkMemberList(ImportState &state, const ImportedInstallation &home,
                     const QSet<QString> &importedNodeEndpoints)
{
    const FileLocation memberListLocation = home.settingValue(u"clustering.members"_s).place;
    QStringList unknownMemberEndpoints = home.names.members.keys();
    unknownMemberEndpoints.removeIf([&importedNodeEndpoints](const QString &member) {
        return importedNodeEndpoints.contains(member);
    });
    unknownMemberEndpoints.sort();
    for (const QString &member : std::as_const(unknownMemberEndpoints))
        state.addIssue(home, {memberListLocation.file, home.names.members[member]},
                       unknownMemberIssue(home.id, member));
    const std::optional<Role> wellKnownMemberRole = state.plan.cluster.wellKnownMembers;
    QList<const ImportedInstallation *> nodesAbsentFromMemberList;
    bool listsAnyOtherNode = false;
    for (const ImportedInstallation &otherHome : std::as_const(state.homes)) {
        if (&otherHome == &home ||
            (wellKnownMemberRole && !otherHome.roles.testFlag(*wellKnownMemberRole)))
            continue;
        if (home.hasInMemberList(otherHome.endpoint))
            listsAnyOtherNode = true;
        else
            nodesAbsentFromMemberList.append(&otherHome);
    }
    for (const ImportedInstallation *otherHome : std::as_const(nodesAbsentFromMemberList))
        state.addIssue(home, memberListLocation,
                       {u"import.member.missing"_s,
                        Text::tr("%1 does not list %2 (%3) as a member")
                            .arg(home.id, otherHome->id, otherHome->endpoint),
                        listsAnyOtherNode ? Text::tr("It finds that node only through others.")
                                          : Text::tr("It lists no other node at all."),
                        Text::tr("Add the member"),
                        listsAnyOtherNode ? Severity::Warning : Severity::Error});
}

} // namespace

void importClusterMembers(ImportState &state)
{
    const bool isCustomMembership =
        std::ranges::any_of(state.homes, &Home::hasCustomMemberDiscovery) &&
        haveAllNodesSameValue(state.collectNodeValues(u"clustering.scheme"_s));
    if (isCustomMembership || !state.tieBreakerServerEndpoint.isEmpty())
        state.plan.cluster.membership = Membership::KeepExisting;
    const auto wellKnownMemberRole = std::ranges::find_if(
        allRoles(), [&](Role role) { return isWellKnownMemberRole(role, state); });
    if (wellKnownMemberRole != allRoles().end())
        state.plan.cluster.wellKnownMembers = *wellKnownMemberRole;
    QSet<QString> importedNodeEndpoints{state.tieBreakerServerEndpoint};
    for (const ImportedInstallation &home : std::as_const(state.homes))
        importedNodeEndpoints.insert(home.endpoint);
    if (!isCustomMembership)
        checkAnnouncedAddress(state, importedNodeEndpoints);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (usesStaticMemberList(home))
            checkMemberList(state, home, importedNodeEndpoints);
    }
}

} // namespace das
