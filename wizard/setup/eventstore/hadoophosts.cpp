#include "setup/eventstore/hadoophosts.h"

#include "base/plan/hdfs.h"
#include "base/profile/productprofile.h"
#include "base/support/text.h"
#include "setup/nodes/rangeexpansion.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

void addServiceToHost(QList<HadoopHost> &hosts, const QString &name, const QString &serviceName)
{
    if (name.isEmpty())
        return;
    const auto existingHost = std::ranges::find(hosts, name, &HadoopHost::name);
    if (existingHost == hosts.end())
        hosts.append({name, {serviceName}});
    else if (!existingHost->serviceNames.contains(serviceName))
        existingHost->serviceNames.append(serviceName);
}

} // namespace

bool usesHdfs(const ProductProfile *profile)
{
    return profile != nullptr && profile->traits.hasAnalyticsFileSystem;
}

QList<HadoopHost> hadoopHosts(const ClusterPlan &plan, bool includeNameNode)
{
    const EventStorePlan &store = plan.eventStore;
    QList<HadoopHost> hosts;
    if (store.kind != EventStoreKind::HBase)
        return hosts;
    for (const QString &name : store.zookeeperQuorum)
        addServiceToHost(hosts, name.trimmed(), Text::tr("ZooKeeper"));
    addServiceToHost(hosts, hostFromEndpoint(store.hbaseMaster.trimmed()),
                     Text::tr("HBase master"));
    for (const QUrl &url : includeNameNode ? nameNodeUrls(store) : QList<QUrl>())
        addServiceToHost(hosts, url.host(), Text::tr("NameNode"));
    return hosts;
}

QStringList namesMissingFromHostsTable(const ClusterPlan &plan, bool includeNameNode)
{
    QStringList missing;
    for (const HadoopHost &host : hadoopHosts(plan, includeNameNode)) {
        const bool isInHostsTable = std::ranges::contains(plan.hosts, host.name, &HostEntry::name);
        if (!isInHostsTable && !isIpv4(host.name) && isHostName(host.name))
            missing.append(host.name);
    }
    return missing;
}

QList<HostEntry> parseHostEntries(const QString &text)
{
    QList<HostEntry> hosts;
    for (const QString &line : text.split(u'\n')) {
        const QStringList words = splitHostNames(line.section(u'#', 0, 0));
        const bool startsWithIpAddress = isIpv4(words.value(0));
        QString address;
        QStringList names;
        const auto addEntriesForCurrentAddress = [&] {
            for (const QString &name : std::as_const(names)) {
                if (!address.isEmpty() && !isLoopback(address))
                    hosts.append({name, address});
            }
            names.clear();
        };
        for (const QString &word : words) {
            if (!isIpv4(word)) {
                names.append(word);
                continue;
            }
            if (startsWithIpAddress)
                addEntriesForCurrentAddress();
            address = word;
            if (!startsWithIpAddress)
                addEntriesForCurrentAddress();
        }
        // Add the host names that follow the last IP address on the line, such as "a" and "b" in
        // "192.0.2.1 a b".
        addEntriesForCurrentAddress();
    }
    return hosts;
}

QStringList splitHostNames(const QString &text)
{
    static const QRegularExpression separators(u"[\\s,;]+"_s);
    const QStringList words = text.split(separators, Qt::SkipEmptyParts);
    return text.contains(u'[') ? expandRangePatterns(words.join(u',')).value_or(words) : words;
}

} // namespace das
