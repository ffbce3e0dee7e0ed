#include "setup/services/probescope.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/plan/planvalues.h"
#include "setup/services/databases/databasecheck.h"
#include "setup/services/databases/databasehosts.h"

namespace das {

namespace {

/// Returns the IP addresses that the plan gives for the hosts mentioned in `hostNamesOrUrls`. The
/// result is keyed by host name.
QMap<QString, QString> plannedAddressesOfHosts(const QStringList &hostNamesOrUrls,
                                               const ClusterPlan &plan)
{
    const QString joinedHostsAndUrls = hostNamesOrUrls.join(u' ');
    QMap<QString, QString> addresses = plannedHostAddresses(plan);
    addresses.removeIf(
        [&joinedHostsAndUrls](auto entry) { return !joinedHostsAndUrls.contains(entry.key()); });
    return addresses;
}

/// Returns the settings that `tests` depend on, without passwords and addresses.
ProbeScope settingsTestedBy(TestGroup tests, const ClusterPlan &plan)
{
    const auto isTested = [tests](const Setting &setting) {
        return setting.testedBy.testFlag(tests);
    };
    return {withOnlySettings(plan, isTested), {}, {}};
}

ProbeScope databaseTestScope(const ProbeInput &input)
{
    ProbeScope scope = settingsTestedBy(TestGroup::Databases, input.plan);
    QStringList passwordNames{databasePasswordName(kLocalRegistryJsonKey)};
    for (const DatabaseConnection &connection : input.plan.connections)
        passwordNames.append(passwordName(input.plan, connection));
    for (const SharedDatabase &database : sharedDatabases())
        passwordNames.append(databasePasswordName(database.key));
    scope.secrets = input.secrets;
    scope.secrets.removeIf(
        [&passwordNames](auto entry) { return !passwordNames.contains(entry.key()); });
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(input.plan);
    for (const DatabaseConnection &connection : planWithUrlConnections.connections)
        scope.addresses.insert(plannedAddressesOfHosts({connection.host}, input.plan));
    return scope;
}

ProbeScope hadoopTestScope(const ProbeInput &input)
{
    const EventStorePlan &store = input.plan.eventStore;
    ProbeScope scope = settingsTestedBy(TestGroup::Hadoop, input.plan);
    scope.addresses = plannedAddressesOfHosts(store.zookeeperQuorum + store.nameNodes +
                                                  QStringList{store.hbaseMaster, store.hdfs},
                                              input.plan);
    return scope;
}

ProbeScope svnTestScope(const ProbeInput &input)
{
    const DeploymentSyncPlan &sync = input.plan.deploymentSync;
    ProbeScope scope = settingsTestedBy(TestGroup::Subversion, input.plan);
    if (input.secrets.contains(kSvnPasswordName))
        scope.secrets.insert(kSvnPasswordName, input.secrets.value(kSvnPasswordName));
    scope.addresses = plannedAddressesOfHosts({sync.url}, input.plan);
    return scope;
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

} // namespace

ProbeScope probeScope(const QString &probe, const ProbeInput &input)
{
    if (probe == kDatabaseProbeName)
        return databaseTestScope(input);
    if (probe == kZooKeeperProbeName || probe == kHBaseProbeName || probe == kHdfsProbeName)
        return hadoopTestScope(input);
    if (probe == kSvnProbeName)
        return svnTestScope(input);
    if (probe == kHostsProbeName)
        return settingsTestedBy(TestGroup::LocalPorts, input.plan);
    return {input.plan, input.secrets, {}};
}

QString firstMissingPasswordName(const QString &probe, const ProbeInput &input)
{
    QStringList requiredPasswordNames;
    if (probe == kDatabaseProbeName)
        requiredPasswordNames = databasePasswordNames(input.plan);
    else if (probe == kSvnProbeName && input.plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        requiredPasswordNames.append(kSvnPasswordName);
    requiredPasswordNames.removeIf(
        [&input](const QString &name) { return input.secrets.contains(name); });
    return requiredPasswordNames.value(0);
}

QList<PlannedSignIn> plannedSignIns(const QString &probe, const ProbeInput &input)
{
    const DeploymentSyncPlan &sync = input.plan.deploymentSync;
    if (probe == kSvnProbeName && sync.kind == DeploymentSyncKind::Svn) {
        const QStringList addresses = plannedAddressesOfHosts({sync.url}, input.plan).values();
        return {{{},
                 sync.url + u' ' + addresses.join(u' '),
                 sync.user,
                 input.secrets.value(kSvnPasswordName)}};
    }
    if (probe != kDatabaseProbeName)
        return {};
    QList<PlannedSignIn> signIns;
    for (const ProbeInput &server : splitInputByServer(input)) {
        for (const ProbeInput &host : splitInputByHost(server))
            signIns += signInsToDatabaseHost(host);
    }
    return signIns;
}

} // namespace das
