#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

#include <algorithm>

namespace das {

namespace {

bool hasList(const HomeReading &home)
{
    return home.at(u"clustering.scheme"_s).text == "wka"_L1 && !home.hasCustomMembership;
}

/// Two nodes or more of one role that all others know, and know alone, are no mistake.
bool areWellKnown(Role role, const ImportNotes &notes)
{
    const auto hasRole = [role](const HomeReading &home) { return home.roles.testFlag(role); };
    const auto listsThem = [&](const HomeReading &home) {
        return hasList(home) && std::ranges::all_of(notes.homes, [&](const HomeReading &other) {
                   return &other == &home || home.lists(other.endpoint) == hasRole(other);
               });
    };
    const auto count = std::ranges::count_if(notes.homes, hasRole);
    return count >= 2 && count < notes.homes.size() && std::ranges::all_of(notes.homes, listsThem);
}

/// A node that the others list under another address than it announces is one fault. The plan gets
/// the listed address where the node's other files have that too; else the node may have moved.
void findWrongAddress(ImportNotes &notes, QSet<QString> &known)
{
    QSet<QString> all;
    for (const HomeReading &home : std::as_const(notes.homes))
        all += QSet(home.names.members.keyBegin(), home.names.members.keyEnd());
    const QSet<QString> unknown = all - known;
    const QString listed = unknown.size() == 1 ? *unknown.cbegin() : QString();
    const QString host = hostOf(listed);
    const auto isMeant = [&](const HomeReading &home) { // by HA mode, not by its own address
        return home.names.address != host && home.at(u"ha.eventSync"_s).text == host;
    };
    const auto isUnlisted = [&](const HomeReading &home) {
        return isIpv4(home.names.address) && (!all.contains(home.endpoint) || isMeant(home));
    };
    const auto listsIt = [&listed](const HomeReading &home) { return home.lists(listed); };
    if (!isIpv4(host) || isLoopback(host) || std::ranges::count_if(notes.homes, isUnlisted) != 1 ||
        std::ranges::count_if(notes.homes, listsIt) < 2)
        return;
    HomeReading &home = *std::ranges::find_if(notes.homes, isUnlisted);
    NodePlan &node = notes.plan.nodes[home.index];
    notes.add(
        home, home.at(node.ip == host ? u"clustering.port"_s : u"clustering.host"_s).place,
        {isLoopback(node.ip) ? u"node.ip.loopback"_s : u"import.member.address"_s,
         Text::tr("%1 announces %2, but is listed as %3").arg(home.id, node.endpoint(), listed),
         Text::tr("The other nodes connect to this address."),
         Text::tr("Correct this line, or the member lists")});
    known.insert(home.endpoint = listed);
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

void checkList(ImportNotes &notes, const HomeReading &home, const QSet<QString> &known)
{
    const Place list = home.at(u"clustering.members"_s).place;
    QStringList unknown = home.names.members.keys();
    unknown.removeIf([&known](const QString &member) { return known.contains(member); });
    unknown.sort();
    for (const QString &member : std::as_const(unknown))
        notes.add(home, {list.file, home.names.members[member]}, unknownMember(home.id, member));
    const std::optional<Role> only = notes.plan.cluster.wellKnownMembers;
    QList<const HomeReading *> missing;
    bool listsAnother = false;
    for (const HomeReading &other : std::as_const(notes.homes)) {
        if (&other == &home || (only && !other.roles.testFlag(*only)))
            continue;
        if (home.lists(other.endpoint))
            listsAnother = true;
        else
            missing.append(&other);
    }
    for (const HomeReading *other : std::as_const(missing))
        notes.add(home, list,
                  {u"import.member.missing"_s,
                   Text::tr("%1 does not list %2 (%3) as a member")
                       .arg(home.id, other->id, other->endpoint),
                   listsAnother ? Text::tr("It finds that node only through others.")
                                : Text::tr("It lists no other node at all."),
                   Text::tr("Add the member"), listsAnother ? Severity::Warning : Severity::Error});
}

} // namespace

void takeMembers(ImportNotes &notes)
{
    const bool isOwn = std::ranges::any_of(notes.homes, &Home::hasCustomMembership) &&
                       isUnanimous(notes.observe(u"clustering.scheme"_s));
    if (isOwn || !notes.quorumMember.isEmpty())
        notes.plan.cluster.membership = Membership::Keep;
    const auto only =
        std::ranges::find_if(allRoles(), [&](Role role) { return areWellKnown(role, notes); });
    if (only != allRoles().end())
        notes.plan.cluster.wellKnownMembers = *only;
    QSet<QString> known{notes.quorumMember};
    for (const HomeReading &home : std::as_const(notes.homes))
        known.insert(home.endpoint);
    if (!isOwn)
        findWrongAddress(notes, known);
    for (const HomeReading &home : std::as_const(notes.homes)) {
        if (hasList(home))
            checkList(notes, home, known);
    }
}

} // namespace das
