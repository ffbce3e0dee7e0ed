#include "setup/services/databases/databasefixes.h"

#include "base/pack/jardownloads.h"
#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"
#include "setup/services/mysql/mysqltls.h"

namespace das {

namespace {

bool connectsToHostAndPort(const DatabaseConnection &connection, const QString &target)
{
    return hostsInFailoverOrder(connection).contains(readHost(target));
}

/// Applies `change` to the parameters of every JDBC URL of the plan that connects to the server
/// `target` ("host:port").
void changeUrlOptions(ClusterPlan &plan, const QString &target,
                      const std::function<QString(const QString &)> &change)
{
    const auto changeUrl = [&](QString &url) {
        if (!url.isEmpty() && connectsToHostAndPort(connectionForUrl(url, {}), target))
            url = url.section(u'?', 0, 0) + u'?' + change(url.section(u'?', 1));
    };
    for (DatabaseConnection &connection : plan.connections) {
        if (connection.url.isEmpty() && connectsToHostAndPort(connection, target))
            connection.urlOptions = change(connection.urlOptions);
        changeUrl(connection.url);
    }
    for (const SharedDatabase &database : sharedDatabases())
        changeUrl((plan.databases.*database.member).url);
    changeUrl(plan.databases.local.url);
    for (NodePlan &node : plan.nodes)
        changeUrl(node.databaseUrl);
}

void turnOffPreparedStatements(ClusterPlan &plan, const QString &target)
{
    changeUrlOptions(plan, target, [](const QString &options) {
        return withUrlOption(options, u"prepareThreshold=0"_s);
    });
}

void encryptMySqlConnections(ClusterPlan &plan, const QString &target, bool needsDriver)
{
    changeUrlOptions(plan, target, [needsDriver](const QString &options) {
        return withWorkingEncryption(options, needsDriver);
    });
    if (needsDriver)
        chooseConnectorJ8(plan);
}

/// A connection without a jar and without sslMode gets Connector/J 5.1; see driverToDownload().
void useConnectorJ5(ClusterPlan &plan, const QString &target)
{
    changeUrlOptions(plan, target, withoutPreferredTls);
    for (DatabaseConnection &connection : plan.connections) {
        if (!connectsToHostAndPort(connection, target))
            continue;
        connection.driverJar.clear();
        connection.driverClass = connection.type->driverClassNames.front();
    }
}

} // namespace

Fix fixSuggestedByDatabaseTest(SuggestedFix fix, const QString &target)
{
    if (fix == SuggestedFix::UseInnoDb)
        return {Text::tr("Use InnoDB"), [](ClusterPlan &plan) { plan.eventStore.innoDb = true; }};
    if (fix == SuggestedFix::PrepareThreshold)
        return {Text::tr("Add prepareThreshold=0"),
                [target](ClusterPlan &plan) { turnOffPreparedStatements(plan, target); }};
    if (fix == SuggestedFix::UseOlderDriver)
        return {Text::tr("Use %1").arg(defaultDatabaseType().recommendedDriver.name),
                [target](ClusterPlan &plan) { useConnectorJ5(plan, target); }};
    if (fix == SuggestedFix::Encrypt || fix == SuggestedFix::EncryptWithNewDriver)
        return {Text::tr("Encrypt the connection"), [target, fix](ClusterPlan &plan) {
                    encryptMySqlConnections(plan, target,
                                            fix == SuggestedFix::EncryptWithNewDriver);
                }};
    return {};
}

} // namespace das
