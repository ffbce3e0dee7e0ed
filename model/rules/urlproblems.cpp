#include "rules/urlproblems.h"

#include "plan/databases.h"
#include "plan/serverlists.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the parameter `name` as "name=value", with the value that a list of hosts should have.
QString recommendedParameter(const DatabaseType &type, const QString &name)
{
    return QString(type.serverListParameters).split(u'&').filter(name).value(0);
}

QList<UrlProblem> findTimeoutProblems(const QString &url, const DatabaseType &type)
{
    QList<UrlProblem> problems;
    for (const QString &name : {u"connectTimeout"_s, u"socketTimeout"_s}) {
        bool isNumber = false;
        if (urlParameter(url, name).value_or(u"0"_s).toInt(&isNumber) < 0 || !isNumber)
            problems.append(
                {Text::tr("The URL parameter %1 must be a number without a unit").arg(name),
                 recommendedParameter(type, name)});
    }
    // Only PostgreSQL's driver has a timeout by default.
    const std::optional<QString> timeout = urlParameter(url, u"connectTimeout"_s);
    if (isServerListUrl(url) && (timeout ? *timeout == u"0"_s : isMySql(type)))
        problems.append(
            {Text::tr("Without a connectTimeout, the driver waits minutes for a silent host"),
             recommendedParameter(type, u"connectTimeout"_s), false});
    return problems;
}

QList<UrlProblem> findMySqlUrlProblems(const QString &url, const DatabaseType &type)
{
    if (url.startsWith(type.scheme + u"loadbalance:"_s))
        return {{Text::tr("With loadbalance in the URL, the nodes write through several servers, "
                          "and keep using one that has lost its quorum"),
                 {},
                 false}};
    const QString readOnly = urlParameter(url, u"failOverReadOnly"_s).value_or(QString()).toLower();
    if (!isServerListUrl(url) || readOnly == "false"_L1 || readOnly == "no"_L1)
        return {};
    return {{Text::tr("Unless failOverReadOnly is false, every write fails after a failover"),
             recommendedParameter(type, u"failOverReadOnly"_s)}};
}

QList<UrlProblem> findPostgresUrlProblems(const QString &url, const DatabaseType &type,
                                          const JarInfo &driver)
{
    const QString target = urlParameter(url, u"targetServerType"_s).value_or(u"any"_s);
    const QString parameter = recommendedParameter(type, u"targetServerType"_s);
    const auto isOlderThan = [&driver](const QVersionNumber &version) {
        return !driver.version.isNull() && driver.version < version;
    };
    if (isServerListUrl(url) && isOlderThan({9, 4}))
        return {
            {Text::tr("%1 cannot find the primary server in a list of hosts").arg(driver.name())}};
    if (target == "primary"_L1 && isOlderThan({42, 2, 11}))
        return {{Text::tr("%1 rejects targetServerType=primary").arg(driver.name()), parameter}};
    const bool acceptsOnlyServer =
        !isServerListUrl(url) && (target == "any"_L1 || target.startsWith("prefer"_L1));
    if (target == "primary"_L1 || target == "master"_L1 || acceptsOnlyServer)
        return {};
    return {{Text::tr("The URL does not restrict the driver to the primary server, and a standby "
                      "loses events without an error"),
             parameter}};
}

QList<UrlProblem> findProblemsOfUrl(const QString &url, const JarInfo &driver)
{
    const DatabaseType *type = databaseTypeOfUrl(url);
    if (type == nullptr || type->serverListParameters.isEmpty() ||
        driver.kind == JarKind::MariaDbDriver)
        return {};
    return (isMySql(*type) ? findMySqlUrlProblems(url, *type)
                           : findPostgresUrlProblems(url, *type, driver)) +
           findTimeoutProblems(url, *type);
}

} // namespace

QString UrlProblem::remedy() const
{
    return parameter.isEmpty() ? Text::tr("Correct the JDBC URL")
                               : Text::tr("Set %1 in the JDBC URL").arg(parameter);
}

QList<UrlProblem> findUrlProblems(const ClusterPlan &plan, const DatabaseConnection &connection,
                                  const JarInfo &driver)
{
    QList<Database> databases{plan.databases.local};
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan))
            databases.append(plan.databases.*shared.member);
    }
    for (const NodePlan &node : plan.nodes) {
        if (!node.databaseUrl.isEmpty())
            databases.append(localRegistryDatabase(plan, node));
    }
    QList<UrlProblem> problems;
    for (const Database &database : std::as_const(databases)) {
        if (database.isEmbedded || plan.connectionForDatabase(database).name != connection.name)
            continue;
        for (UrlProblem &problem : findProblemsOfUrl(deployedJdbcUrl(plan, database), driver)) {
            problem.isInCompleteUrl = hasCompleteUrl(plan, database);
            if (!problems.contains(problem))
                problems.append(problem);
        }
    }
    return problems;
}

} // namespace das
