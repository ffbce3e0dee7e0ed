#include "setup/rules/writtenurls.h"

#include "base/plan/databases.h"
#include "setup/rules/ruletools.h"

namespace das {

QList<WrittenUrl> writtenUrls(const ClusterPlan &plan)
{
    QList<WrittenUrl> urls;
    const auto add = [&](const Database &database, const QString &nameKey, const QString &ownUrlKey,
                         qsizetype nodeIndex) {
        const QString url = jdbcUrl(plan, database);
        if (database.isEmbedded || !database.isPlanned() || isEmbeddedUrl(url))
            return;
        const DatabaseConnection &connection = plan.connectionForDatabase(database);
        QString urlKey = ownUrlKey;
        if (database.url.isEmpty())
            urlKey = connection.url.isEmpty() ? QString() : connectionPlanKey(connection, "url"_L1);
        urls.append({.database = database,
                     .url = url,
                     .nameKey = nameKey,
                     .urlKey = urlKey,
                     .nodeIndex = nodeIndex});
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan))
            add(plan.databases.*shared.member, shared.planKeyOfDatabaseName(),
                u"databases/%1/url"_s.arg(shared.key), -1);
    }
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        add(localRegistryDatabase(plan, node), nodePlanKey(i, "database"_L1),
            node.databaseUrl.isEmpty() ? u"databases/local/url"_s
                                       : nodePlanKey(i, "databaseUrl"_L1),
            i);
    }
    return urls;
}

} // namespace das
