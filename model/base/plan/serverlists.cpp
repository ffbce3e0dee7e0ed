#include "base/plan/serverlists.h"

#include "base/plan/databases.h"

namespace das {

bool isServerListUrl(const QString &url)
{
    return url.contains(u',') && readJdbcUrl(url).value_or(DatabaseUrl()).host.contains(u',');
}

std::optional<QString> urlParameter(const QString &url, const QString &name)
{
    std::optional<QString> value;
    for (const QString &parameter : url.section(u'?', 1).split(u'&')) {
        if (parameter.section(u'=', 0, 0) == name)
            value = parameter.section(u'=', 1);
    }
    return value;
}

QString withFailoverParameters(const QString &url)
{
    if (!isServerListUrl(url))
        return url;
    QString result = url;
    for (const QString &parameter :
         QString(databaseTypeOfUrl(url)->serverListParameters).split(u'&', Qt::SkipEmptyParts)) {
        if (!urlParameter(url, parameter.section(u'=', 0, 0)))
            result += (result.contains(u'?') ? u'&' : u'?') + parameter;
    }
    return result;
}

bool hasCompleteUrl(const ClusterPlan &plan, const Database &database)
{
    return !database.url.isEmpty() || !plan.connectionForDatabase(database).url.isEmpty();
}

QString deployedJdbcUrl(const ClusterPlan &plan, const Database &database)
{
    const QString url = jdbcUrl(plan, database);
    return mayBeImported(plan) || hasCompleteUrl(plan, database) ? url
                                                                 : withFailoverParameters(url);
}

} // namespace das
