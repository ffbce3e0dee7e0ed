#include "probe/hosts/hostnames.h"

#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "support/text.h"

#include <QHostAddress>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

bool isLoopback(const QString &address)
{
    return QHostAddress(address).isLoopback();
}

/// Whether every address of the name is of the loopback.
bool isLoopbackOnly(const ResolvedName &resolved)
{
    return !resolved.addresses.isEmpty() && std::ranges::all_of(resolved.addresses, isLoopback);
}

bool agrees(const PlanName &name, const ResolvedName &resolved)
{
    return std::ranges::any_of(resolved.addresses, [&name](const QString &address) {
        return QHostAddress(address) == QHostAddress(name.planned);
    });
}

/// A name that is loopback here and something else in the plan is a matter of its own check.
bool isLoopbackClash(const PlanName &name, const ResolvedName &resolved)
{
    return !name.planned.isEmpty() && !isLoopback(name.planned) && isLoopbackOnly(resolved);
}

CheckResult unresolved(const PlanName &name, const ResolvedName &resolved)
{
    const QString said = resolved.isAnswered
                             ? resolved.problem
                             : Text::tr("The name server does not respond for %1").arg(name.name);
    if (!name.planned.isEmpty())
        return {ProbeStatus::Warned, said,
                Text::tr("Each node gets the line “%1 %2” in its hosts file")
                    .arg(name.planned, name.name)};
    // Only services have names whose address the plan does not know, and their own tests fail.
    return {ProbeStatus::Warned, said,
            Text::tr("Check the spelling, or add its address to the hosts table of the plan")};
}

} // namespace

QList<PlanName> namesOfPlan(const ClusterPlan &plan)
{
    const QMap<QString, QString> known = hostsOfPlan(plan);
    QList<PlanName> names;
    QStringList seen;
    const auto add = [&](const QString &text, const QString &where) {
        const QString name = text.trimmed();
        if (name.isEmpty() || !QHostAddress(name).isNull() || seen.contains(name.toLower()))
            return;
        seen.append(name.toLower());
        names.append({name, where, known.value(name)});
    };
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const QString key = u"nodes/%1/"_s.arg(i);
        add(plan.nodes[i].hostName, key + u"hostName"_s);
        add(plan.nodes[i].managementHostName, key + u"managementHostName"_s);
    }
    for (qsizetype i = 0; i < plan.hosts.size(); ++i)
        add(plan.hosts[i].name, u"hosts/%1/name"_s.arg(i));
    const ClusterPlan all = withServersOfUrls(plan);
    for (const DatabaseConnection &connection : all.connections) {
        for (const DatabaseHost &host : hostsOf(connection))
            add(host.name, connectionKey(connection, "host"_L1));
    }
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        add(plan.eventStore.hbaseMaster.section(u':', 0, 0), u"eventStore/hbaseMaster"_s);
        for (const QString &member : plan.eventStore.zookeeperQuorum)
            add(member.section(u':', 0, 0), u"eventStore/zookeeperQuorum"_s);
        add(QUrl(plan.eventStore.hdfs).host(), u"eventStore/hdfs"_s);
    }
    if (plan.deploymentSync.kind == SyncKind::Svn)
        add(QUrl(plan.deploymentSync.url.trimmed()).host(), u"deploymentSync/url"_s);
    return names;
}

CheckResult judgeForward(const PlanName &name, const ResolvedName &resolved)
{
    if (resolved.addresses.isEmpty())
        return unresolved(name, resolved);
    const QString found = resolved.addresses.join(", "_L1);
    if (isLoopbackClash(name, resolved))
        return {ProbeStatus::Skipped, Text::tr("It is this computer itself")};
    if (!name.planned.isEmpty() && !agrees(name, resolved))
        return {ProbeStatus::Failed,
                Text::tr("%1 is %2 in the plan, but resolves to %3 on this computer")
                    .arg(name.name, name.planned, found),
                Text::tr("Correct the plan, or the hosts file or name server of this computer")};
    return {ProbeStatus::Passed, Text::tr("%1 resolves to %2").arg(name.name, found)};
}

CheckResult judgeReverse(const PlanName &name, const ResolvedName &resolved)
{
    if (resolved.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    const QString address = resolved.addresses.first();
    const QString shortName = name.name.section(u'.', 0, 0);
    if (resolved.reverse.isEmpty())
        return {ProbeStatus::Warned, Text::tr("%1 has no reverse DNS entry").arg(address),
                Text::tr("HBase and HDFS need it. Add it to the name server, or add the line “%1 "
                         "%2” to the hosts file of each host")
                    .arg(address, name.name)};
    if (resolved.reverse.compare(name.name, Qt::CaseInsensitive) != 0 &&
        resolved.reverse.section(u'.', 0, 0).compare(shortName, Qt::CaseInsensitive) != 0)
        return {
            ProbeStatus::Warned,
            Text::tr("The reverse DNS entry of %1 is %2, not %3")
                .arg(address, resolved.reverse, name.name),
            Text::tr(
                "Put the name from the plan first in the hosts file, or in the reverse DNS entry")};
    return {ProbeStatus::Passed,
            Text::tr("The reverse DNS entry of %1 is %2").arg(address, resolved.reverse)};
}

CheckResult judgeLoopback(const PlanName &name, const ResolvedName &resolved)
{
    if (!name.planned.isEmpty() && isLoopback(name.planned))
        return {
            ProbeStatus::Warned,
            Text::tr("In the plan, %1 has the loopback address %2").arg(name.name, name.planned),
            Text::tr("This is correct only if everything runs on one host")};
    if (resolved.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    if (isLoopbackClash(name, resolved))
        return {
            ProbeStatus::Failed,
            Text::tr(
                "%1 resolves to the loopback address %2 on this computer, but is %3 in the plan")
                .arg(name.name, resolved.addresses.join(", "_L1), name.planned),
            Text::tr("Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts "
                     "cannot reach its server")
                .arg(name.name, name.planned)};
    if (isLoopbackOnly(resolved))
        return {ProbeStatus::Warned,
                Text::tr("%1 resolves to the loopback address %2")
                    .arg(name.name, resolved.addresses.join(", "_L1)),
                Text::tr("On each node, this is the node itself. Use a name or address that the "
                         "others can reach")};
    return {ProbeStatus::Passed, Text::tr("It is not a loopback address")};
}

} // namespace das
