#include "setup/output/databasescript.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/shellquote.h"
#include "setup/output/documenttemplate.h"
#include "setup/prerequisites/databasesql.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Removes the option -p, with which a database client prompts for the password. A -p that is
/// followed by a number stays, because that is the port option of psql.
QString withoutPasswordPrompt(QString commands)
{
    static const QRegularExpression passwordPromptOptionRegex(u" -p (?!\\d+ )"_s);
    return commands.replace(passwordPromptOptionRegex, u" "_s).trimmed();
}

QString commentedOut(QString commands)
{
    static const QRegularExpression nonEmptyLineStartRegex(u"^(?=.)"_s,
                                                           QRegularExpression::MultilineOption);
    return commands.replace(nonEmptyLineStartRegex, u"# "_s);
}

/// Returns true if a JDBC URL of the plan turns on TLS.
bool hasUrlWithTls(const ClusterPlan &plan)
{
    static const QRegularExpression tlsParameterRegex(
        u"[?&;](sslMode=(require|verify)|(useSSL|requireSSL|ssl|encrypt)=(true|yes|strict))"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList urls;
    for (const NodePlan &node : plan.nodes) {
        if (!node.database.isEmpty())
            urls.append(jdbcUrl(plan, node));
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (shared.isNeededBy(plan) && database.isPlanned())
            urls.append(jdbcUrl(plan, database));
    }
    return !urls.filter(tlsParameterRegex).isEmpty();
}

/// Returns the commands for the only database server of `plan`, without a final line break.
QString commandsForDatabaseServer(const ProductProfile &profile, const ClusterPlan &plan,
                                  const QString &sqlFile)
{
    const DatabaseConnection &connection = plan.connection();
    const HostAndPort host = hostsInFailoverOrder(connection).value(0);
    const QString createTables = withoutPasswordPrompt(createTablesCommands(profile, plan, false));
    const QString createTablesInStrictMode =
        withoutPasswordPrompt(createTablesCommands(profile, plan, true));
    const QVariantMap values{
        {u"asksForTls"_s, hasUrlWithTls(plan)},
        {u"usesSqlPlus"_s, connection.type->usesUserSchemasAsDatabases},
        {u"passwordVariable"_s, connection.type->passwordEnvironmentVariable},
        {u"hostAndUser"_s, shellQuoted(u"%1, %2"_s.arg(connection.host, connection.user))},
        {u"host"_s, shellQuoted(host.name)},
        {u"port"_s, host.port},
        {u"user"_s, shellQuoted(connection.user)},
        {u"createDatabases"_s,
         withoutPasswordPrompt(createDatabasesCommand(plan, u"\"$here\"/"_s + sqlFile))},
        {u"dependsOnMySqlVersion"_s, createTables != createTablesInStrictMode},
        {u"createTables"_s, createTables},
        {u"createTablesInStrictMode"_s, createTablesInStrictMode}};
    return QString::fromUtf8(renderDocument(u"database-server.sh"_s, values)).chopped(1);
}

/// Returns the values of databases.sh for the only database server of `plan`. If the plan lacks its
/// address, the commands are commented out, because they would connect to the local computer.
QVariantMap databaseServerValues(const ProductProfile &profile, ClusterPlan plan,
                                 const QString &sqlFile)
{
    DatabaseConnection &connection = plan.connection();
    const bool hasHost = !connection.host.isEmpty() || connection.type->usesUserSchemasAsDatabases;
    if (!hasHost)
        connection.host = u"HOST"_s;
    const QString commands = commandsForDatabaseServer(profile, plan, sqlFile);
    return {{u"title"_s, connection.type->title},
            {u"hasHost"_s, hasHost},
            {u"commands"_s, hasHost ? commands : commentedOut(commands)}};
}

} // namespace

QString databaseCreationScript(const ProductProfile &profile, const ClusterPlan &plan)
{
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    QVariantList servers;
    for (const DatabaseConnection &connection : planWithUrlConnections.connections) {
        if (!unsupportedJdbcScheme(planWithUrlConnections, connection).isEmpty())
            continue;
        const ClusterPlan server = planForSingleDatabaseServer(planWithUrlConnections, connection);
        if (!plannedDatabases(server).isEmpty())
            servers.append(databaseServerValues(
                profile, server, creationSqlFileName(planWithUrlConnections, connection)));
    }
    return QString::fromUtf8(
        renderDocument(kDatabaseScriptFileName,
                       {{u"serverFolder"_s, profile.analyticsFolder()}, {u"servers"_s, servers}}));
}

} // namespace das
