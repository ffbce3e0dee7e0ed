#include "setup/eventstore/hadoophosts.h"

#include "base/plan/hdfs.h"
#include "base/plan/hostnames.h"
#include "base/plan/zookeeper.h"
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
    const auto existingHost = std::ranges::find(hosts, HostName(name), &HadoopHost::name);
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
    for (const HostAndPort &server : zooKeeperServers(store))
        addServiceToHost(hosts, server.name, Text::tr("ZooKeeper"));
    for (const QString &master : QStringList{store.hbaseMaster} + store.backupMasters)
        addServiceToHost(hosts, readHost(master).name, Text::tr("HBase master"));
    for (const QString &server : store.regionServers)
        addServiceToHost(hosts, readHost(server).name, Text::tr("Region server"));
    for (const QUrl &url : includeNameNode ? nameNodeUrls(store) : QList<QUrl>())
        addServiceToHost(hosts, url.host(), Text::tr("NameNode"));
    return hosts;
}

QStringList namesMissingFromHostsTable(const ClusterPlan &plan, bool includeNameNode)
{
    QStringList missing;
    for (const HadoopHost &host : hadoopHosts(plan, includeNameNode)) {
        if (indexOfHost(plan.hosts, host.name) < 0 && !isIpv4(host.name) && isHostName(host.name))
            missing.append(host.name);
    }
    return missing;
}

QStringList splitHostNames(const QString &text)
{
    static const QRegularExpression separators(uR"([\s\p{Zs},;]+)"_s);
    const QStringList words = text.split(separators, Qt::SkipEmptyParts);
    return text.contains(u'[') ? expandRangePatterns(words.join(u',')).value_or(words) : words;
}

} // namespace das
