#include "setup/services/postgresql/postgresserver.h"

#include "base/pack/jars.h"
#include "base/plan/databases.h"
#include "base/support/text.h"
#include "setup/prerequisites/databasesql.h"

#include <QSet>

#include <numeric>

namespace das {

namespace {

QString quotedName(const QString &name)
{
    static const DatabaseType &type = *databaseTypeOfUrl(u"jdbc:postgresql:"_s);
    return quotedIdentifier(type, name);
}

/// Returns an error if the datasource's user cannot create or use the tables. Returns an empty
/// ProbeError if the user has sufficient privileges.
ProbeError findMissingPrivilegeError(const PostgresDatasource &datasource)
{
    if (!datasource.inspectedSchema)
        return datasource.fault;
    const PostgresSchema &schema = *datasource.inspectedSchema;
    const QString runAsOwnerHintPrefix =
        Text::tr("As the owner of the database %1: ").arg(datasource.database);
    if (!schema.exists)
        return {Text::tr("%1 has no schema %2 for %3")
                    .arg(datasource.database, schema.name.isEmpty() ? u"public"_s : schema.name,
                         datasource.user),
                runAsOwnerHintPrefix +
                    u"CREATE SCHEMA %1 AUTHORIZATION %2"_s.arg(
                        quotedName(schema.name.isEmpty() ? datasource.user : schema.name),
                        quotedName(datasource.user))};
    const bool areTablesCreatedByScript = datasource.tables == TableCreationMethod::ServerScript ||
                                          datasource.tables == TableCreationMethod::MetricsScript;
    const bool mustCreateTables = schema.tableCount == 0 || !areTablesCreatedByScript;
    if (mustCreateTables && !schema.canCreateTables)
        return {Text::tr("%1 cannot create tables in %2").arg(datasource.user, datasource.database),
                runAsOwnerHintPrefix + u"GRANT ALL ON SCHEMA %1 TO %2"_s.arg(
                                           quotedName(schema.name), quotedName(datasource.user))};
    if (schema.inaccessibleTableCount > 0)
        return {Text::tr("%1 cannot read and write %2 of the %3 tables in %4")
                    .arg(datasource.user, localizedNumber(schema.inaccessibleTableCount),
                         localizedNumber(schema.tableCount), datasource.database),
                runAsOwnerHintPrefix + u"GRANT ALL ON ALL TABLES IN SCHEMA %1 TO %2; "
                                       "GRANT ALL ON ALL SEQUENCES IN SCHEMA %1 TO %2"_s.arg(
                                           quotedName(schema.name), quotedName(datasource.user))};
    return {};
}

/// Returns the result of a privilege check that has found no fault. It names the databases that
/// were not inspected, for example because they are missing or their user could not sign in.
CheckResult describeSufficientPrivileges(const PostgresServer &server, const QVariantMap &details)
{
    QStringList users;
    QStringList untestedDatabases;
    for (const PostgresDatasource &datasource : server.datasources) {
        if (datasource.inspectedSchema)
            users.append(datasource.user);
        else
            untestedDatabases.append(datasource.database);
    }
    users.removeDuplicates();
    untestedDatabases.removeDuplicates();
    if (users.isEmpty())
        return {State::NotChecked, Text::tr("Requires the databases"), {}, details};
    return {State::Passed,
            untestedDatabases.isEmpty()
                ? Text::tr("%1 has all privileges on every database").arg(abbreviatedList(users))
                : Text::tr("%1 has all privileges on the tested databases. Not tested: %2")
                      .arg(abbreviatedList(users), abbreviatedList(untestedDatabases)),
            {},
            details};
}

/// Returns whether the JDBC driver supports SCRAM. Versions before 42.2 and the builds for Java 6
/// and 7 only support MD5 (observed with versions 9.3 to 42.7).
bool supportsScram(const JarInfo &jar)
{
    return jar.version >= QVersionNumber(42, 2) && !jar.name().contains("jre6"_L1) &&
           !jar.name().contains("jre7"_L1);
}

bool lacksNeededUpsert(const ProbeInput &input, const PostgresServer &server)
{
    constexpr int kFirstPostgresWithUpsert = 90500;
    const bool productUsesUpsert =
        input.profile == nullptr || input.profile->traits.hasWriteOptimizedStore;
    return server.serverVersionNum < kFirstPostgresWithUpsert && productUsesUpsert;
}

} // namespace

CheckResult checkDatabasesExist(const ProbeInput &input, const PostgresServer &server)
{
    const QString &user = input.plan.connection().user;
    DatabasesFoundOnServer serverDatabases{
        server.databases.keys(),
        {},
        user,
        [&](const QString & /*database*/) { return server.users.value(user).mayCreateDatabases; },
        Text::tr("Ask an administrator to run the SQL that creates the databases, or ALTER ROLE %1 "
                 "CREATEDB")
            .arg(quotedName(user))};
    QMap<QString, QMap<QString, int>> tableCountsBySchema;
    QSet<QString> databasesWithEmptySchema;
    for (const PostgresDatasource &datasource : server.datasources) {
        if (const std::optional<PostgresSchema> &schema = datasource.inspectedSchema) {
            tableCountsBySchema[datasource.database][schema->name] = schema->tableCount;
            if (schema->tableCount == 0 && tableCreationNote(datasource.tables).isEmpty())
                databasesWithEmptySchema.insert(datasource.database);
            if (datasource.tables == TableCreationMethod::Manual)
                serverDatabases.hasTablesOfPlaces = schema->hasTablesOfPlaces;
        }
    }
    // A database counts as empty as long as one of its schemas still needs a script.
    for (const auto &[database, counts] : tableCountsBySchema.asKeyValueRange())
        serverDatabases.tableCounts.insert(database,
                                           databasesWithEmptySchema.contains(database)
                                               ? 0
                                               : std::reduce(counts.begin(), counts.end()));
    return checkDatabasesExist(input, serverDatabases);
}

CheckResult checkPrivileges(const PostgresServer &server)
{
    if (server.databases.isEmpty())
        return {State::NotChecked, Text::tr("Requires the databases")};
    // The report describes the missing privileges of the first affected database in full, and only
    // names the other affected databases.
    ProbeError firstPrivilegeError;
    QStringList databasesLackingPrivileges;
    for (const PostgresDatasource &datasource : server.datasources) {
        if (!server.databases.contains(datasource.database))
            continue;
        const ProbeError fault = findMissingPrivilegeError(datasource);
        if (fault.summary.isEmpty())
            continue;
        if (databasesLackingPrivileges.isEmpty())
            firstPrivilegeError = fault;
        if (!databasesLackingPrivileges.contains(datasource.database))
            databasesLackingPrivileges.append(datasource.database);
    }
    const QVariantMap details{{u"databases"_s, databasesLackingPrivileges}};
    if (databasesLackingPrivileges.size() > 1)
        firstPrivilegeError.summary +=
            u"; "_s + Text::tr("similar problems with %1")
                          .arg(abbreviatedList(databasesLackingPrivileges.mid(1)));
    if (!databasesLackingPrivileges.isEmpty())
        return {State::Error, firstPrivilegeError.summary, firstPrivilegeError.hint, details};
    return describeSufficientPrivileges(server, details);
}

CheckResult checkCharacterSets(const PostgresServer &server)
{
    QVariantMap databases;
    QStringList nonUtf8Databases;
    for (const PostgresDatasource &datasource : server.datasources) {
        if (!server.databases.contains(datasource.database))
            continue;
        const QString encoding = server.databases.value(datasource.database).encoding;
        databases.insert(datasource.database, QVariantMap{{u"characterSet"_s, encoding}});
        const bool storesNames = datasource.tables != TableCreationMethod::CreatedAtRuntime &&
                                 datasource.tables != TableCreationMethod::MetricsScript;
        if (encoding != "UTF8"_L1 && storesNames)
            nonUtf8Databases.append(u"%1 (%2)"_s.arg(datasource.database, encoding));
    }
    nonUtf8Databases.removeDuplicates();
    const QVariantMap details{{u"databases"_s, databases}};
    if (!nonUtf8Databases.isEmpty())
        return {State::Warning,
                Text::tr("%1 cannot store all letters in the names of users, APIs or places")
                    .arg(abbreviatedList(nonUtf8Databases)),
                Text::tr("Create the databases again with ENCODING 'UTF8' TEMPLATE template0"),
                details};
    return {State::Passed,
            databases.isEmpty() ? Text::tr("The databases are missing")
                                : Text::tr("The character sets are correct"),
            {},
            details};
}

CheckResult checkServerSettings(const ProbeInput &input, const PostgresServer &server)
{
    QVariantMap tables;
    QStringList scriptsToRun;
    QList<CheckResult> issues = server.writeTestIssues + findUrlParameterIssues(input);
    for (const PostgresDatasource &datasource : server.datasources) {
        const bool tablesExist =
            datasource.inspectedSchema && datasource.inspectedSchema->tableCount > 0;
        const QString script =
            tableCreationScriptPath(*input.plan.connection().type, productProfileOrDefault(input),
                                    datasource.tables, false);
        tables.insert(datasource.database, tablesExist        ? u"there"_s
                                           : script.isEmpty() ? u"server"_s
                                                              : script);
        if (!tablesExist && !script.isEmpty() && !scriptsToRun.contains(script))
            scriptsToRun.append(script);
        if (tablesExist && datasource.tables == TableCreationMethod::ServerScript &&
            datasource.inspectedSchema->tablesForWriteTest.isEmpty())
            issues.append(otherTablesWarning(datasource.database, script));
    }
    const QVariantMap details{{u"tables"_s, tables},
                              {u"acceptedWrite"_s, server.hasPassedWriteTest}};
    if (!server.isWritable && !input.isSpareHost)
        return {State::Error, Text::tr("The server is read-only"),
                Text::tr("Enter the primary server, or all servers as a list of hosts"), details};
    if (lacksNeededUpsert(input, server))
        issues.append(
            {State::Warning,
             Text::tr(
                 "PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use")
                 .arg(server.version),
             Text::tr("Use PostgreSQL 9.5 or newer")});
    const QString versionSupportedMessage =
        server.hasPassedWriteTest
            ? Text::tr("PostgreSQL %1 is supported, and a test write succeeded")
            : Text::tr("PostgreSQL %1 is supported, but no write was tested");
    return combineIssues(
        issues,
        server.isWritable ? versionSupportedMessage.arg(server.version)
                          : Text::tr("A standby, which the driver skips"),
        scriptsToRun.isEmpty()
            ? QString()
            : Text::tr("%1 or -Dsetup creates the tables").arg(scriptsToRun.join(u", "_s)),
        details);
}

CheckResult checkConnectionLimits(const ProbeInput &input, const PostgresServer &server)
{
    QMap<QString, int> poolCountByUser;
    QMap<QString, int> poolCountByDatabase;
    QSet<QString> countedDatasourcePurposes;
    for (const PostgresDatasource &datasource : server.datasources) {
        // Count the connection pools of a single node. The list has one local registry datasource
        // for each node, but a node uses only its own. Count that kind of datasource only once.
        if (countedDatasourcePurposes.contains(datasource.purpose))
            continue;
        countedDatasourcePurposes.insert(datasource.purpose);
        ++poolCountByUser[datasource.user];
        if (datasource.purpose != "local"_L1)
            ++poolCountByDatabase[datasource.database];
    }
    QList<UserOrDatabaseConnectionLimit> userAndDatabaseLimits;
    const auto addConnectionLimit = [&userAndDatabaseLimits](const QString &name, int limit,
                                                             int connectionPoolsPerNode,
                                                             const QString &sqlObjectType) {
        const QString statement =
            u"ALTER %1 %2 CONNECTION LIMIT "_s.arg(sqlObjectType, quotedName(name));
        if (limit >= 0)
            userAndDatabaseLimits.append(
                {name, limit, connectionPoolsPerNode, [statement](qsizetype newLimit) {
                     return statement + QString::number(newLimit);
                 }});
    };
    for (auto it = poolCountByUser.cbegin(); it != poolCountByUser.cend(); ++it)
        addConnectionLimit(it.key(), server.users.value(it.key()).connectionLimit, *it, u"ROLE"_s);
    for (auto it = poolCountByDatabase.cbegin(); it != poolCountByDatabase.cend(); ++it)
        addConnectionLimit(it.key(), server.databases.value(it.key()).connectionLimit, *it,
                           u"DATABASE"_s);
    return checkConnectionLimits(
        input, {server.maxConnections, server.otherClientConnectionCount,
                connectionPoolCount(input.profile, input.plan), userAndDatabaseLimits,
                Text::tr("Set max_connections to %1 in postgresql.conf and restart the server")});
}

std::optional<CheckResult> findDriverWithoutScram(const ProbeInput &input, bool needsScram)
{
    const JarInfo jar = identifyJar(input.plan.connection().driverJar);
    if (!needsScram || jar.version.isNull() || supportsScram(jar))
        return std::nullopt;
    return CheckResult{
        State::Error,
        Text::tr("%1 does not support SCRAM passwords, which the user has").arg(jar.name()),
        Text::tr("Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET "
                 "password_encryption "
                 "= 'md5', set the user's password again, and use md5 in pg_hba.conf")};
}

} // namespace das
