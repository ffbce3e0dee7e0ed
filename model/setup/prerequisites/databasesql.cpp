#include "setup/prerequisites/databasesql.h"

#include "base/plan/databaseservers.h"
#include "base/support/languages.h"
#include "base/support/log.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"

#include <QRegularExpression>
#include <QVersionNumber>

#include <utility>

namespace das {

DAS_LOGGING_CATEGORY(lcPrerequisites, "prerequisites")

namespace {

void addOrMergeDatabase(QList<PlannedDatabase> &databases, const PlannedDatabase &database)
{
    if (database.name.isEmpty())
        return;
    const auto existing =
        std::ranges::find_if(databases, [&database](const PlannedDatabase &candidate) {
            return candidate.name == database.name && candidate.schema == database.schema;
        });
    if (existing == databases.end())
        return databases.append(database);
    existing->purpose += u", "_s + database.purpose;
    for (const TableCreationMethod tables : database.tableKinds) {
        if (!existing->has(tables))
            existing->tableKinds.append(tables);
    }
}

QString sqlCommentOnTableCreation(const DatabaseType &type, const ProductProfile &profile,
                                  TableCreationMethod tables)
{
    if (const QString creationNote = tableCreationNote(tables); !creationNote.isEmpty())
        return creationNote;
    const QString defaultScriptPath = tableCreationScriptPath(type, profile, tables, false);
    const QString strictModeScriptPath = tableCreationScriptPath(type, profile, tables, true);
    if (tables == TableCreationMethod::MetricsScript || type.strictModeWorkaround == nullptr)
        return u"tables: "_s + defaultScriptPath;
    return QString(defaultScriptPath == strictModeScriptPath
                       ? type.strictModeWorkaround->sqlCommentOnDisablingStrictMode
                       : type.strictModeWorkaround->whichScriptToRunComment)
        .replace(u"{older}"_s, defaultScriptPath)
        .replace(u"{newer}"_s, strictModeScriptPath);
}

/// Returns true if the SQL script `script` creates user name columns that are too short. In older
/// versions of WSO2's Carbon kernel, the PostgreSQL script allows only 20 characters (facts:
/// databases, postgresql).
bool hasShortUserNameColumns(const ProductProfile &profile, const QString &script)
{
    return script == "dbscripts/postgresql.sql"_L1 &&
           QVersionNumber::fromString(profile.carbonKernelVersions.first()) <
               QVersionNumber(4, 4, 20);
}

QString databaseSchemaName(const ClusterPlan &plan, const Database &database)
{
    const std::optional<DatabaseUrl> url = readJdbcUrl(jdbcUrl(plan, database));
    return url ? url->schema : QString();
}

/// Returns `connection` with `schema` as its current schema, unless `schema` is empty.
DatabaseConnection connectionWithSchema(DatabaseConnection connection, const QString &schema)
{
    if (!schema.isEmpty())
        connection.urlOptions = u"currentSchema="_s + schema;
    return connection;
}

/// Returns the SQL that creates the users of a plan that has only one connection.
QString creationSqlForUsers(const ClusterPlan &plan)
{
    const DatabaseConnection &connection = plan.connection();
    if (connection.type->userCreationSql == nullptr)
        return {};
    QMap<QString, QStringList> databasesByUser;
    for (const PlannedDatabase &database : plannedDatabases(plan)) {
        if (!database.user.isEmpty())
            databasesByUser[database.user].append(database.name);
    }
    QString sql;
    for (const auto &[user, databases] : databasesByUser.asKeyValueRange())
        sql += u'\n' + connection.type->userCreationSql(connection, user, databases);
    return sql;
}

/// Returns the SQL that creates the users and the databases of a plan that has only one connection.
QString creationSqlForServer(const ProductProfile &profile, const ClusterPlan &plan)
{
    const DatabaseConnection &connection = plan.connection();
    QString sql =
        u"-- Databases of %1 for %2 on %3.\n"_s.arg(oneLine(profile.title), connection.type->title,
                                                    oneLine(serverAddressText(connection))) +
        connection.type->creationSqlPreamble + creationSqlForUsers(plan);
    for (const PlannedDatabase &database : plannedDatabases(plan)) {
        sql += u"\n-- "_s + oneLine(database.purpose);
        for (const TableCreationMethod tables : database.tableKinds)
            sql += u"; "_s + sqlCommentOnTableCreation(*connection.type, profile, tables);
        sql += u'\n';
        DatabaseConnection owner = connectionWithSchema(connection, database.schema);
        if (!connection.type->usesUserSchemasAsDatabases)
            owner.user = database.user;
        sql += connection.type->creationSql(owner, database.name,
                                            mySqlCharacterSetForDatabase(profile, database, true));
    }
    // SQL*Plus would wait at its prompt.
    return connection.type->usesUserSchemasAsDatabases ? sql + u"\nEXIT\n"_s : sql;
}

/// Returns the shell command that creates `tables` in `database`, or an empty string if no script
/// of the product pack creates them.
QString tableScriptCommand(const ProductProfile &profile, const DatabaseConnection &connection,
                           const QString &database, TableCreationMethod tables, bool isStrict)
{
    const DatabaseType &type = *connection.type;
    const QString script = tableCreationScriptPath(type, profile, tables, isStrict);
    if (script.isEmpty())
        return {};
    const bool disablesStrictMode = isStrict && type.strictModeWorkaround != nullptr &&
                                    tables == TableCreationMethod::ServerScript &&
                                    script != type.strictModeWorkaround->script;
    return hasShortUserNameColumns(profile, script)
               ? u"sed 's/VARCHAR *(20)/VARCHAR(31)/' %1 | "_s.arg(script) +
                     type.clientCommand(connection, database, u"-"_s, disablesStrictMode)
               : type.clientCommand(connection, database, script, disablesStrictMode);
}

/// Returns `commands` in a condition of databases.sh, so that they skip a database with tables.
/// WSO2's script for PostgreSQL would drop them (facts: databases, tables).
QString onlyIfEmpty(const QString &commands, const DatabaseConnection &connection,
                    const QString &database)
{
    const DatabaseType &type = *connection.type;
    if (commands.isEmpty() || !(isMySql(type) || type.name == "postgresql"_L1))
        return commands;
    const QString client =
        type.clientCommand(connection, database, u"/dev/stdin"_s, false).trimmed();
    return u"found=$(print_count_query '%1' | %2)\nif is_empty %3 \"$found\"; then\n%4fi\n"_s.arg(
        isMySql(type) ? u"DATABASE()"_s : u"current_schema()"_s, client, shellQuoted(database),
        commands);
}

} // namespace

QList<PlannedDatabase> plannedDatabases(const ClusterPlan &plan)
{
    QList<PlannedDatabase> databases;
    for (const NodePlan &node : plan.databases.local.isEmbedded ? QList<NodePlan>() : plan.nodes)
        addOrMergeDatabase(databases,
                           {node.database,
                            u"local registry of "_s + node.id,
                            {TableCreationMethod::ServerScript},
                            effectiveDatabaseUser(plan, node),
                            databaseSchemaName(plan, localRegistryDatabase(plan, node))});
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan))
            addOrMergeDatabase(databases,
                               {effectiveDatabaseName(plan, plan.databases.*shared.member),
                                shared.purpose,
                                {shared.tables},
                                effectiveDatabaseUser(plan, plan.databases.*shared.member),
                                databaseSchemaName(plan, plan.databases.*shared.member)});
    }
    return databases;
}

QString tableCreationScriptPath(const DatabaseType &type, const ProductProfile &profile,
                                TableCreationMethod tables, bool isStrict)
{
    switch (tables) {
    case TableCreationMethod::ServerScript:
        return isStrict && type.strictModeWorkaround != nullptr &&
                       profile.traits.hasMySqlStrictModeScript
                   ? QString(type.strictModeWorkaround->script)
                   : u"dbscripts/%1.sql"_s.arg(type.tableScriptBaseName);
    case TableCreationMethod::MetricsScript:
        return u"dbscripts/metrics/%1.sql"_s.arg(type.tableScriptBaseName);
    case TableCreationMethod::CreatedAtRuntime:
    case TableCreationMethod::ScheduledSparkScripts:
    case TableCreationMethod::Manual:
        break;
    }
    return {};
}

QStringList splitSqlStatements(const ProductProfile &profile, const QString &script,
                               const QByteArray &text)
{
    static const QRegularExpression comment(u"^(--|//|REM( |$))"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression shortVarcharRegex(u"VARCHAR *\\(20\\)"_s);
    QStringList statements;
    QString statement;
    for (const QString &line : QString::fromUtf8(text).split(u'\n')) {
        const QString trimmed = line.trimmed();
        if (trimmed.isEmpty() || comment.match(trimmed).hasMatch())
            continue;
        statement += trimmed + u'\n';
        if (trimmed.endsWith(u';'))
            statements.append(std::exchange(statement, {}).chopped(2));
    }
    if (!statement.isEmpty())
        statements.append(statement);
    if (hasShortUserNameColumns(profile, script))
        statements.replaceInStrings(shortVarcharRegex, u"VARCHAR(31)"_s);
    return statements;
}

QString tableCreationNote(TableCreationMethod tables)
{
    switch (tables) {
    case TableCreationMethod::ServerScript:
    case TableCreationMethod::MetricsScript:
        break;
    case TableCreationMethod::CreatedAtRuntime:
        return u"the server creates the tables"_s;
    case TableCreationMethod::ScheduledSparkScripts:
        return u"the tables appear some minutes after the first start"_s;
    case TableCreationMethod::Manual:
        return u"create and fill BLOCKS, LOCATION and IP_LOCATION by hand, from GeoLite"_s;
    }
    return {};
}

QString mySqlCharacterSetForDatabase(const ProductProfile &profile, const PlannedDatabase &database,
                                     bool allowsLongKeys)
{
    using enum TableCreationMethod;
    if (database.has(ScheduledSparkScripts))
        return u"binary"_s;
    const bool holdsPlaces = database.has(Manual);
    const bool needsSingleBytes = database.has(CreatedAtRuntime) ||
                                  (database.has(ServerScript) &&
                                   !(allowsLongKeys && profile.traits.hasMySqlStrictModeScript));
    if (needsSingleBytes)
        return holdsPlaces ? u"binary"_s : u"latin1"_s;
    if (database.has(ServerScript))
        return u"utf8"_s;
    return holdsPlaces ? u"utf8mb4"_s : u"latin1"_s;
}

int databaseCountPerNode(const ClusterPlan &plan)
{
    const auto isNeededByPlan = [&plan](const SharedDatabase &shared) {
        return shared.isNeededBy(plan);
    };
    return int(std::ranges::count_if(sharedDatabases(), isNeededByPlan)) +
           (plan.databases.local.isEmbedded ? 0 : 1);
}

int connectionPoolCount(const ProductProfile *profile, const ClusterPlan &plan)
{
    // Products that store the search index in the database open one more connection pool for it
    // (facts: event store, hdfs).
    const bool hasSearchIndexDatasource =
        profile != nullptr && profile->traits.hasAnalyticsFileSystem &&
        plan.eventStore.kind == EventStoreKind::Database && !plan.databases.eventStore.isEmbedded;
    return databaseCountPerNode(plan) + (hasSearchIndexDatasource ? 1 : 0);
}

QString createDatabasesSql(const ProductProfile &profile, const ClusterPlan &plan)
{
    qCDebug(lcPrerequisites) << "generate the SQL for" << plannedDatabases(plan).size()
                             << "databases";
    const EnglishTextScope englishTextScope;
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    QStringList parts;
    for (const DatabaseConnection &connection : planWithUrlConnections.connections) {
        if (const QString scheme = unsupportedJdbcScheme(planWithUrlConnections, connection);
            !scheme.isEmpty())
            parts.append(u"-- Create the %1 databases and their tables by hand.\n"_s.arg(scheme));
        else
            parts.append(creationSqlForServer(
                profile, planForSingleDatabaseServer(planWithUrlConnections, connection)));
    }
    return parts.join(u'\n');
}

QString creationSqlFileName(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    return plan.connections.size() == 1 ? u"create-databases.sql"_s
                                        : u"create-databases-%1.sql"_s.arg(connection.name);
}

QString createDatabasesCommand(const ClusterPlan &plan, const QString &sqlFile)
{
    return plan.connection().type->clientCommand(plan.connection(), {}, sqlFile, false);
}

QString createTablesCommands(const ProductProfile &profile, const ClusterPlan &plan, bool isStrict)
{
    QString commands;
    for (const DatabaseConnection &connection : plan.connections) {
        for (const PlannedDatabase &database :
             plannedDatabases(planForSingleDatabaseServer(plan, connection))) {
            const DatabaseConnection inSchema = connectionWithSchema(connection, database.schema);
            QString scripts;
            for (const TableCreationMethod tables : database.tableKinds)
                scripts += tableScriptCommand(profile, inSchema, database.name, tables, isStrict);
            commands += onlyIfEmpty(scripts, inSchema, database.name);
        }
    }
    return commands;
}

} // namespace das
