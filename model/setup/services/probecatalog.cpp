#include "setup/services/probecatalog.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "setup/drawing/topologystate.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasefixes.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/foundvalues.h"
#include "setup/services/hosts/localports.h"
#include "setup/services/nodenames.h"
#include "setup/services/probescope.h"

#include <algorithm>

#include <QNetworkInterface>

namespace das {

namespace {

bool isAlwaysNeeded(const ProbeInput & /*input*/)
{
    return true;
}

QStringList hostsOfDatabases(const ClusterPlan &plan)
{
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    QStringList hosts;
    for (const DatabaseConnection &connection : planWithUrlConnections.connections)
        hosts.append(connection.host);
    return hosts;
}

QStringList possibleDatabasePasswords(const ClusterPlan &plan)
{
    QStringList names{databasePasswordName(kLocalRegistryJsonKey)};
    for (const DatabaseConnection &connection : plan.connections)
        names.append(passwordName(plan, connection));
    for (const SharedDatabase &database : sharedDatabases())
        names.append(databasePasswordName(database.key));
    return names;
}

/// Returns the sign-ins to the only database host of `host`.
QList<PlannedSignIn> signInsToDatabaseHost(const ProbeInput &host)
{
    const DatabaseConnection &connection = host.plan.connection();
    const QString target = databaseHostAndPort(connection);
    const QString address = QStringList{connection.type->name,
                                        target,
                                        plannedHostAddresses(host.plan).value(connection.host),
                                        connection.instance,
                                        connection.url,
                                        connection.urlOptions}
                                .join(u' ');
    QList<PlannedSignIn> signIns{{target, address, connection.user, mainDatabasePassword(host)}};
    for (const PlannedDatasource &datasource : plannedDatasources(host)) {
        const PlannedSignIn signIn{target, address, datasource.user, datasource.password};
        if (!signIns.contains(signIn))
            signIns.append(signIn);
    }
    return signIns;
}

QList<PlannedSignIn> signInsToDatabases(const ProbeInput &input)
{
    QList<PlannedSignIn> signIns;
    for (const ProbeInput &server : splitInputByServer(input)) {
        for (const ProbeInput &host : splitInputByHost(server))
            signIns += signInsToDatabaseHost(host);
    }
    return signIns;
}

bool needsHBase(const ProbeInput &input)
{
    return input.plan.eventStore.kind == EventStoreKind::HBase;
}

bool needsHdfs(const ProbeInput &input)
{
    return needsHBase(input) && input.profile != nullptr &&
           input.profile->traits.hasAnalyticsFileSystem;
}

QStringList hostsOfHadoop(const ClusterPlan &plan)
{
    const EventStorePlan &store = plan.eventStore;
    return store.zookeeperQuorum + store.nameNodes + store.backupMasters + store.regionServers +
           QStringList{store.hbaseMaster, store.hdfs};
}

bool needsSubversion(const ProbeInput &input)
{
    return input.plan.deploymentSync.kind == DeploymentSyncKind::Svn;
}

QStringList hostsOfSubversion(const ClusterPlan &plan)
{
    return {plan.deploymentSync.url};
}

QStringList passwordsOfSubversion(const ClusterPlan &plan)
{
    return plan.deploymentSync.kind == DeploymentSyncKind::Svn ? QStringList{kSvnPasswordName}
                                                               : QStringList();
}

QList<PlannedSignIn> signInsToSubversion(const ProbeInput &input)
{
    if (!needsSubversion(input))
        return {};
    const DeploymentSyncPlan &sync = input.plan.deploymentSync;
    const QStringList addresses = probeScope(ServiceId::Subversion, input).addresses.values();
    return {{.target = {},
             .address = sync.url + u' ' + addresses.join(u' '),
             .user = sync.user,
             .password = input.secrets.value(kSvnPasswordName)}};
}

/// Makes `task` end with a warning if only this computer may find the name of its server.
void addCheckOfName(ProbeTask &task)
{
    const std::optional<HostAndPort> server = readHostAndPort(task.target);
    if (!server)
        return;
    task.run = [test = task.run, name = server->name](ProbeRun &run) {
        test(run);
        if (const std::optional<CheckResult> warning = lookUpForNodes({name}, run).warning())
            run.report(CheckId::Names, *warning);
    };
}

constexpr Service kServices[]{
    {.id = ServiceId::Databases,
     .name = "databases"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "Databases"),
     .cardId = kDatabaseCardId,
     .stepId = "databases"_L1,
     .isNeeded = isAlwaysNeeded,
     .tasks = databaseTestTasks,
     .hosts = hostsOfDatabases,
     .requiredPasswords = databasePasswordNames,
     .testedPasswords = possibleDatabasePasswords,
     .signIns = signInsToDatabases},
    {.id = ServiceId::ZooKeeper,
     .name = "zookeeper"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "ZooKeeper"),
     .cardId = kZooKeeperCardId,
     .stepId = "event-store"_L1,
     .isNeeded = needsHBase,
     .tasks = zooKeeperTestTasks,
     .hosts = hostsOfHadoop},
    {.id = ServiceId::HBase,
     .name = "hbase"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "HBase"),
     .cardId = kHBaseCardId,
     .stepId = "event-store"_L1,
     .isNeeded = needsHBase,
     .tasks = hbaseTestTasks,
     .hosts = hostsOfHadoop},
    {.id = ServiceId::Hdfs,
     .name = "hdfs"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "HDFS"),
     .cardId = kHdfsCardId,
     .stepId = "event-store"_L1,
     .isNeeded = needsHdfs,
     .tasks = hdfsTestTasks,
     .hosts = hostsOfHadoop},
    {.id = ServiceId::Subversion,
     .name = "svn"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "Subversion"),
     .cardId = kSubversionCardId,
     .stepId = "deployment-synchronizer"_L1,
     .isNeeded = needsSubversion,
     .tasks = svnTestTasks,
     .hosts = hostsOfSubversion,
     .requiredPasswords = passwordsOfSubversion,
     .testedPasswords = passwordsOfSubversion,
     .signIns = signInsToSubversion},
    {.id = ServiceId::Hosts,
     .name = "hosts"_L1,
     .untranslatedTitle = QT_TRANSLATE_NOOP("das", "Hosts"),
     .cardId = {},
     .stepId = "nodes"_L1,
     .isNeeded = isAlwaysNeeded,
     .tasks = hostsTestTasks},
};

} // namespace

std::span<const Service> allServices()
{
    return kServices;
}

const Service &serviceWithId(ServiceId id)
{
    return *std::ranges::find(kServices, id, &Service::id);
}

QList<ProbeTask> probeTasks(const ProbeInput &input, ServiceIds services)
{
    if (services.testFlag(ServiceId::HBase))
        services |= ServiceId::ZooKeeper;
    QList<ProbeTask> tasks;
    for (const Service &service : kServices) {
        if (services.testFlag(service.id))
            tasks.append(service.tasks(input));
    }
    const QList<QHostAddress> localAddresses = QNetworkInterface::allAddresses();
    const bool areNodesElsewhere = std::ranges::any_of(input.plan.nodes, [&](const NodePlan &node) {
        return !isLocalAddress(node.ip, localAddresses);
    });
    for (ProbeTask &task : tasks) {
        task.areNodesElsewhere = areNodesElsewhere;
        if (areNodesElsewhere && !task.checks.contains(CheckId::Names))
            addCheckOfName(task);
    }
    return tasks;
}

Fix fixSuggestedByTest(const ProbeReport &report)
{
    return report.facts.foundValues.isEmpty()
               ? fixSuggestedByDatabaseTest(report.facts.fix, report.target)
               : fixThatEnters(report.facts.foundValues);
}

} // namespace das
