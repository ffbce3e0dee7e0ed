#include "setup/rules/urlproblems.h"

#include "base/plan/databases.h"
#include "base/plan/databaseurls.h"
#include "base/plan/serverlists.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns whether `url` continues after its scheme as the drivers of `type` expect.
bool hasFormOfType(const QString &url, const DatabaseType &type)
{
    static const QHash<QString, QRegularExpression> patternByType{
        {u"mysql"_s,
         QRegularExpression(uR"(\A(\w+:)?//[^/?]*/([^?;&=]+(\?|\z)|\?(.*&)?dbname=))"_s)},
        {u"postgresql"_s,
         QRegularExpression(uR"(\A(//[^/?]*/[^?;&=]*|/{0,2}|[^/:?;&=]+)(\?|\z))"_s)},
        {u"oracle"_s, QRegularExpression(uR"(\A\w+:[^@]*@.)"_s)},
        {u"sqlserver"_s, QRegularExpression(uR"(\A//[^/;]*(;|\z))"_s)}};
    return url.sliced(type.scheme.size()).contains(patternByType.value(type.name));
}

/// Returns an example of a JDBC URL for `type`, such as "jdbc:mysql://HOST:3306/{database}".
QString exampleUrl(const DatabaseType &type)
{
    DatabaseConnection connection;
    changeDatabaseType(connection, type);
    connection.host = u"HOST"_s;
    connection.service = u"SERVICE"_s;
    connection.urlOptions.clear();
    return jdbcUrl(connection, u"{database}"_s);
}

/// Returns a sentence that says what is wrong with the form of `url`, or an empty string.
QString describeMalformedUrl(const QString &url, const DatabaseConnection &connection)
{
    static const QRegularExpression schemePattern(uR"(\Ajdbc:[\w+.-]+:.)"_s);
    if (!url.contains(schemePattern))
        return Text::tr("A JDBC URL must begin with \"jdbc:\", the type of database and a colon");
    const DatabaseType *type = databaseTypeOfUrl(url);
    if (type == nullptr) {
        const QString driverClass = driverClassForUrl(connection, url).trimmed();
        const bool isVariant = url.startsWith("jdbc:mysql+srv:"_L1); // Connector/J 8 has it.
        return isVariant || std::ranges::count(connection.type->driverClassNames, driverClass) == 0
                   ? QString()
                   : Text::tr("The driver class %1 does not accept a URL that begins with %2")
                         .arg(driverClass, url.section(u':', 0, 1));
    }
    if (!hasFormOfType(url, *type))
        return Text::tr("The JDBC URL does not name a server and a database in the form of %1")
            .arg(type->title);
    const auto hasValidPort = [](const HostAndPort &host) {
        return isValidPortNumber(host.port) && host.name.count(u':') != 1;
    };
    // The hosts of Connector/J's form [host1:port1,host2:port2] are not parsed.
    if (url.contains(u'[') ||
        std::ranges::all_of(hostsInFailoverOrder(connectionForUrl(url, {})), hasValidPort))
        return {};
    return Text::tr("The port in the JDBC URL is not a number from 1 to 65535");
}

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

QList<MalformedUrl> findMalformedUrls(const ClusterPlan &plan)
{
    QList<MalformedUrl> malformedUrls;
    const auto check = [&malformedUrls](const QString &planKey, const QString &text,
                                        const DatabaseConnection &connection) {
        // Other rules report passwords, blanks and placeholders.
        const QString url = withoutUrlPassword(text).trimmed();
        if (text.isEmpty() || url.contains("${"_L1))
            return;
        const DatabaseType *type = databaseTypeOfUrl(url);
        if (const QString message = describeMalformedUrl(url, connection); !message.isEmpty())
            malformedUrls.append(
                {planKey, message,
                 Text::tr("Enter a URL such as %1")
                     .arg(exampleUrl(type != nullptr ? *type : *connection.type))});
    };
    for (const DatabaseConnection &connection : plan.connections)
        check(connectionPlanKey(connection, "url"_L1), connection.url, connection);
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (shared.isNeededBy(plan))
            check(u"databases/%1/url"_s.arg(shared.key), database.url,
                  plan.connectionForDatabase(database));
    }
    const Database &local = plan.databases.local;
    if (local.isEmbedded)
        return malformedUrls;
    check(u"databases/local/url"_s, local.url, plan.connectionForDatabase(local));
    for (qsizetype i = 0; i < plan.nodes.size(); ++i)
        check(nodePlanKey(i, "databaseUrl"_L1), plan.nodes[i].databaseUrl,
              plan.connectionForDatabase(local));
    return malformedUrls;
}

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
