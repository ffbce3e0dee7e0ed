#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool hasList(const HomeReading &home)
{
    return home.at(u"clustering.scheme"_s).text == "wka"_L1 && !home.hasOwnMembership;
}

QSet<QString> listedBy(const HomeReading &home)
{
    QSet<QString> listed;
    for (const HomeValue &member : home.members)
        listed.insert(member.text);
    return listed;
}

/// Two nodes or more of one role that all others know, and know alone, are no mistake.
bool areWellKnown(Role role, const Import &import)
{
    const auto hasRole = [role](const HomeReading &home) { return home.roles.testFlag(role); };
    const auto listsThem = [&](const HomeReading &home) {
        const QSet<QString> listed = listedBy(home);
        return hasList(home) && std::ranges::all_of(import.homes, [&](const HomeReading &other) {
                   return &other == &home ||
                          listed.contains(import.plan.nodes[other.index].endpoint()) ==
                              hasRole(other);
               });
    };
    const auto count = std::ranges::count_if(import.homes, hasRole);
    return count >= 2 && count < import.homes.size() &&
           std::ranges::all_of(import.homes, listsThem);
}

/// A node that the others list under another address than it announces is one fault. The plan gets
/// the listed address where the node's other files have that too; else the node may have moved.
/// `endpoints`, of the nodes, become as the lists have them.
void findWrongAddress(Import &import, QStringList &endpoints)
{
    QSet<QString> all;
    for (const HomeReading &home : std::as_const(import.homes))
        all += listedBy(home);
    const auto unknown =
        all - QSet(endpoints.cbegin(), endpoints.cend()) - QSet{import.quorumMember};
    const QString listed = unknown.size() == 1 ? *unknown.cbegin() : QString();
    const QString host = hostOf(listed);
    const auto isMeant = [&](const HomeReading &home) { // by HA mode, not by its own address
        return import.plan.nodes[home.index].ip != host && home.at(u"ha.eventSync"_s).text == host;
    };
    const auto isUnlisted = [&](const HomeReading &home) {
        return isIpv4(import.plan.nodes[home.index].ip) &&
               (!all.contains(endpoints[home.index]) || isMeant(home));
    };
    const auto listsIt = [&listed](const HomeReading &home) {
        return listedBy(home).contains(listed);
    };
    if (!isIpv4(host) || isLoopback(host) || std::ranges::count_if(import.homes, isUnlisted) != 1 ||
        std::ranges::count_if(import.homes, listsIt) < 2)
        return;
    const HomeReading &home = *std::ranges::find_if(import.homes, isUnlisted);
    NodePlan &node = import.plan.nodes[home.index];
    import.add(
        home, home.at(node.ip == host ? u"clustering.port"_s : u"clustering.host"_s).place,
        {isLoopback(node.ip) ? u"node.ip.loopback"_s : u"import.member.address"_s,
         Text::tr("%1 announces %2, but is listed as %3").arg(home.id, node.endpoint(), listed),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    endpoints[home.index] = listed;
    if (isLoopback(node.ip) || listsIt(home) || isMeant(home)) {
        node.ip = host;
        node.port = listed.section(u':', -1).toInt();
    }
}

/// The stock list has a loopback address.
Fault unknownMember(const QString &id, const QString &endpoint)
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

void checkList(Import &import, const HomeReading &home, const QStringList &endpoints)
{
    const QSet<QString> known(endpoints.cbegin(), endpoints.cend());
    for (const HomeValue &member : home.members) {
        if (!known.contains(member.text) && member.text != import.quorumMember)
            import.add(home, member.place, unknownMember(home.id, member.text));
    }
    const QSet<QString> listed = listedBy(home);
    const std::optional<Role> only = import.plan.cluster.wellKnownMembers;
    QList<const HomeReading *> missing;
    bool listsAnother = false;
    for (const HomeReading &other : std::as_const(import.homes)) {
        if (&other == &home || (only && !other.roles.testFlag(*only)))
            continue;
        if (listed.contains(endpoints[other.index]))
            listsAnother = true;
        else
            missing.append(&other);
    }
    for (const HomeReading *other : std::as_const(missing))
        import.add(home, home.at(u"clustering.members"_s).place,
                   {u"import.member.missing"_s,
                    Text::tr("%1 does not list %2 (%3) as a member")
                        .arg(home.id, other->id, endpoints[other->index]),
                    listsAnother ? Text::tr("It finds that node only through others.")
                                 : Text::tr("It lists no other node at all."),
                    Text::tr("Add the member"),
                    listsAnother ? Severity::Warning : Severity::Error});
}

} // namespace

void takeMembers(Import &import)
{
    const bool isOwn = std::ranges::any_of(import.homes, &Home::hasOwnMembership) &&
                       isUnanimous(import.observe(u"clustering.scheme"_s));
    if (isOwn || !import.quorumMember.isEmpty())
        import.plan.cluster.membership = Membership::Keep;
    const auto only =
        std::ranges::find_if(allRoles(), [&](Role role) { return areWellKnown(role, import); });
    if (only != allRoles().end())
        import.plan.cluster.wellKnownMembers = *only;
    QStringList endpoints;
    for (const NodePlan &node : std::as_const(import.plan.nodes))
        endpoints.append(node.endpoint());
    if (!isOwn)
        findWrongAddress(import, endpoints);
    for (const HomeReading &home : std::as_const(import.homes)) {
        if (hasList(home))
            checkList(import, home, endpoints);
    }
}

} // namespace das
