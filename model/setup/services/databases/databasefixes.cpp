#include "setup/services/databases/databasefixes.h"

#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/hostaddress.h"

#include <algorithm>

namespace das {

namespace {

bool connectsToHostAndPort(const DatabaseConnection &connection, const QString &target)
{
    return std::ranges::any_of(hostsInFailoverOrder(connection),
                               [&target](const DatabaseHost &host) {
                                   return formatHostAndPort(host.name, host.port) == target;
                               });
}

QString withPreparedStatementsDisabled(const QString &urlOptions)
{
    return withUrlOption(urlOptions, u"prepareThreshold=0"_s);
}

/// Adds prepareThreshold=0, which turns off PostgreSQL's server-side prepared statements, to every
/// JDBC URL of the plan that connects to the server `target` ("host:port").
void turnOffPreparedStatements(ClusterPlan &plan, const QString &target)
{
    const auto disablePreparedStatementsInUrl = [&target](QString &url) {
        if (!url.isEmpty() && connectsToHostAndPort(connectionForUrl(url, {}), target))
            url = url.section(u'?', 0, 0) + u'?' +
                  withPreparedStatementsDisabled(url.section(u'?', 1));
    };
    for (DatabaseConnection &connection : plan.connections) {
        if (connection.url.isEmpty() && connectsToHostAndPort(connection, target))
            connection.urlOptions = withPreparedStatementsDisabled(connection.urlOptions);
        disablePreparedStatementsInUrl(connection.url);
    }
    for (const SharedDatabase &database : sharedDatabases())
        disablePreparedStatementsInUrl((plan.databases.*database.member).url);
    disablePreparedStatementsInUrl(plan.databases.local.url);
    for (NodePlan &node : plan.nodes)
        disablePreparedStatementsInUrl(node.databaseUrl);
}

} // namespace

Fix fixSuggestedByDatabaseTest(SuggestedFix fix, const QString &target)
{
    if (fix == SuggestedFix::UseInnoDb)
        return {Text::tr("Use InnoDB"), [](ClusterPlan &plan) { plan.eventStore.innoDb = true; }};
    if (fix == SuggestedFix::PrepareThreshold)
        return {Text::tr("Add prepareThreshold=0"),
                [target](ClusterPlan &plan) { turnOffPreparedStatements(plan, target); }};
    return {};
}

} // namespace das
