#include "setup/topology/hostfailures.h"

#include "base/support/oneline.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// The number of indexers that have a copy of a shard (facts: event store, removed indexer).
constexpr qsizetype kCopiesOfShard = 2;

void addOutagesOfNodes(QList<Outage> &outages, const PlanHost &host, const ProductProfile &profile,
                       const ClusterPlan &plan)
{
    const auto lostCount = [&](Role role) {
        return std::ranges::count_if(
            host.nodeIndexes, [&](qsizetype i) { return plan.nodes[i].roles.testFlag(role); });
    };
    const auto losesAll = [&](Role role) {
        return lostCount(role) > 0 && lostCount(role) == plan.nodesWith(role).size();
    };
    if (losesAll(Role::Receiver))
        outages.append(Outage::Receiving);
    if (losesAll(Role::Indexer))
        outages.append(Outage::Searching);
    else if (lostCount(Role::Indexer) >= kCopiesOfShard && !profile.traits.hasAnalyticsFileSystem)
        outages.append(Outage::PartOfIndex);
    if (losesAll(Role::Analyzer))
        outages.append(Outage::Summaries);
    else if (plan.spark.master.isEmpty() &&
             lostCount(Role::Analyzer) >= std::max(1, plan.spark.masterCount))
        outages.append(Outage::SparkMaster);
    if (losesAll(Role::Dashboard))
        outages.append(Outage::Dashboards);
    const auto commits = [&plan](qsizetype i) {
        return plan.nodes[i].id == plan.deploymentSync.autoCommitNodeId;
    };
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn &&
        std::ranges::any_of(host.nodeIndexes, commits))
        outages.append(Outage::Artifacts);
}

/// Returns true if the service of `server` cannot work without `host`.
bool stopsService(const ExternalServer &server, const PlanHost &host, const QList<PlanHost> &hosts)
{
    const auto countOn = [&server](const PlanHost &each) {
        return std::ranges::count_if(each.servers, [&server](const ExternalServer &other) {
            return other.isPeerOf(server);
        });
    };
    qsizetype total = 0;
    for (const PlanHost &each : hosts)
        total += countOn(each);
    const qsizetype remaining = total - countOn(host);
    return server.kind == ExternalServer::Kind::ZooKeeper ? 2 * remaining <= total : remaining == 0;
}

QList<Outage> outagesOfDatabases(const QList<ServedDatabase> &databases)
{
    QList<Outage> outages;
    for (const ServedDatabase &database : databases) {
        const Database Databases::*member =
            database.shared == nullptr ? nullptr : database.shared->member;
        if (member == &Databases::users)
            outages.append(Outage::SignIn);
        else if (member == &Databases::eventStore)
            outages.append(Outage::Storing);
        else
            outages.append(member == &Databases::processedData ? Outage::Results
                                                               : Outage::OtherDatabase);
    }
    if (outages.contains(Outage::SignIn)) // No node starts then anyway.
        outages.removeAll(Outage::OtherDatabase);
    return outages;
}

QList<Outage> outagesOfService(const ExternalServer &server)
{
    using enum ExternalServer::Kind;
    switch (server.kind) {
    case Database:
        return outagesOfDatabases(server.databases);
    case ZooKeeper:
    case RegionServer:
    case DataNode:
        return {Outage::Storing};
    case HBaseMaster:
        return {Outage::HBaseMaster};
    case NameNode:
        return {Outage::FileSystem};
    case Subversion:
        return {Outage::Artifacts};
    case Spark:
        return {Outage::Summaries};
    case LoadBalancer:
        break;
    }
    return {Outage::Dashboards};
}

QString describeOutage(Outage outage)
{
    switch (outage) {
    case Outage::Receiving:
        return Text::tr("No event is received.");
    case Outage::Storing:
        return Text::tr("No event is stored or read.");
    case Outage::Searching:
        return Text::tr("Searches do not work.");
    case Outage::PartOfIndex:
        return Text::tr("Searches can miss events, without an error.");
    case Outage::Summaries:
        return Text::tr("Spark computes no summaries.");
    case Outage::SparkMaster:
        return Text::tr("Spark stops if all its masters happen to run here.");
    case Outage::Dashboards:
        return Text::tr("Nobody can open the dashboards.");
    case Outage::SignIn:
        return Text::tr("Nobody can sign in, and no node can start.");
    case Outage::Results:
        return Text::tr("No summary is stored or shown.");
    case Outage::OtherDatabase:
        return Text::tr("Its databases are unavailable, and the nodes may fail to start.");
    case Outage::HBaseMaster:
        return Text::tr("HBase creates no table, and replaces no region server.");
    case Outage::FileSystem:
        return Text::tr("HDFS opens no file, which soon stops the event store and the index.");
    case Outage::Artifacts:
        break;
    }
    return Text::tr("Changed artifacts are not distributed.");
}

QString describeHost(const PlanHost &host, const ClusterPlan &plan)
{
    constexpr qsizetype kMaxNames = 4;
    QStringList names;
    for (const qsizetype i : host.nodeIndexes)
        names.append(plan.nodes[i].id);
    for (const ExternalServer &server : host.servers)
        names.append(server.isOfHadoop() && HostName(server.host) != host.identity
                         ? server.host
                         : server.purpose);
    names.removeDuplicates();
    return oneLine(u"%1 (%2)"_s.arg(host.identity, joinNamesUpTo(names, kMaxNames)));
}

/// Returns one line for `hosts`, the loss of each of which has the same `outages`.
HostFailure failureOfHosts(const QList<PlanHost> &hosts, const QList<Outage> &outages,
                           const ClusterPlan &plan)
{
    QStringList subjects;
    for (const PlanHost &host : hosts)
        subjects.append(describeHost(host, plan));
    QStringList sentences;
    std::ranges::transform(outages, std::back_inserter(sentences), describeOutage);
    const PlanHost &first = hosts.first();
    return {.subject = subjects.join(u", "_s),
            .effect = sentences.join(u' '),
            .where = first.nodeIndexes.isEmpty() ? first.servers.first().where
                                                 : u"nodes/%1/ip"_s.arg(first.nodeIndexes.first())};
}

} // namespace

QList<Outage> outagesWithout(const PlanHost &host, const QList<PlanHost> &hosts,
                             const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<Outage> outages;
    addOutagesOfNodes(outages, host, profile, plan);
    for (const ExternalServer &server : host.servers) {
        if (stopsService(server, host, hosts))
            outages += outagesOfService(server);
    }
    std::ranges::sort(outages);
    outages.erase(std::ranges::unique(outages).begin(), outages.end());
    return outages;
}

QList<HostFailure> describeHostFailures(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QList<ExternalServer> servers = externalServers(profile, plan);
    const QList<PlanHost> hosts = hostsOfPlan(plan, servers);
    QMap<QList<Outage>, QList<PlanHost>> hostsByOutages;
    for (const PlanHost &host : hosts)
        hostsByOutages[outagesWithout(host, hosts, profile, plan)].append(host);
    const bool hasOtherHosts = hostsByOutages.remove({}) > 0;
    QList<HostFailure> failures;
    for (const auto &[outages, equalHosts] : hostsByOutages.asKeyValueRange())
        failures.append(failureOfHosts(equalHosts, outages, plan));
    HostFailure others{
        .state = State::Passed,
        .subject = failures.isEmpty() ? Text::tr("Any host") : Text::tr("Any other host"),
        .effect =
            Text::tr("Its peers take over. Some events can be lost, or be missing from searches.")};
    if (const auto unknown = std::ranges::find(servers, QString(), &ExternalServer::host);
        unknown != servers.end()) {
        others.state = State::NotChecked;
        others.effect += u' ' + Text::tr("The plan lacks the hosts of some servers.");
        others.where = unknown->where;
    }
    const auto isReplica = [](const ExternalServer &server, const ExternalServer &next) {
        return server.kind == ExternalServer::Kind::Database && server.isPeerOf(next) &&
               server.host != next.host;
    };
    if (std::ranges::adjacent_find(servers, isReplica) != servers.end()) {
        others.state = State::NotChecked;
        others.effect +=
            u' ' + Text::tr("The plan does not show whether the database hosts replicate.");
    }
    if (hasOtherHosts || others.state != State::Passed)
        failures.append(others);
    return failures;
}

} // namespace das
