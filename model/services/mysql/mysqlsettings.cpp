#include "services/mysql/mysqlserver.h"

#include "rules/ruletools.h"
#include "services/databases/databasehosts.h"
#include "services/mysql/mysqlwrites.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

namespace das {

namespace {

bool hasAnyOfTables(const MySqlServer &server, const PlannedDatabase &database,
                    const QStringList &tableNames)
{
    const QStringList tables = server.tables.value(server.findSchemaName(database.name));
    return std::ranges::any_of(tableNames, [&tables](const QString &name) {
        return tables.contains(name, Qt::CaseInsensitive);
    });
}

/// Returns whether the database contains the WSO2 registry tables, judging by the table REG_PATH.
bool hasRegistryTables(const MySqlServer &server, const PlannedDatabase &database)
{
    return hasAnyOfTables(server, database, {u"REG_PATH"_s});
}
bool hasUserManagementTables(const MySqlServer &server, const PlannedDatabase &database)
{
    return hasAnyOfTables(server, database, {u"UM_USER"_s, u"UM_SYSTEM_USER"_s});
}

/// Returns whether the product's SQL script has already created its tables in the database.
bool wasTableScriptRun(const MySqlServer &server, const PlannedDatabase &database)
{
    switch (database.tables) {
    case TableCreationMethod::ServerScript:
        return hasRegistryTables(server, database) && hasUserManagementTables(server, database);
    case TableCreationMethod::MetricsScript:
        return hasAnyOfTables(server, database, {u"METRIC_GAUGE"_s});
    case TableCreationMethod::CreatedAtRuntime:
    case TableCreationMethod::ScheduledSparkScripts:
    case TableCreationMethod::Manual:
        break;
    }
    return false;
}

/// DAS 3.0.0 stores file paths in the table AN_FS_PATH. This is the length, in characters, of that
/// table's longest index key (facts: databases, character sets).
constexpr int kMaxIndexedPathLength = 256;
constexpr int kMaxMyIsamKeyBytes = 1000;

int maxInnoDbKeyBytes(const MySqlServer &server)
{
    return server.supportsLongIndexKeys() ? 3072 : 767;
}

bool willStoreAnalyticsFileSystem(const ProbeInput &input, const PlannedDatabase &database)
{
    return productProfileOrDefault(input).traits.hasAnalyticsFileSystem &&
           input.plan.eventStore.kind == EventStoreKind::Database &&
           database.name == input.plan.databases.eventStore.name;
}

/// Returns true if DAS will create very wide tables (ten VARCHAR(4000) columns) in the database.
/// With a multi-byte character set, these tables exceed MySQL's row size limit of 65535 bytes.
bool willContainWideTables(const ProbeInput &input, const PlannedDatabase &database)
{
    return hasWideEventTables(productProfileOrDefault(input)) &&
           database.tables == TableCreationMethod::CreatedAtRuntime;
}

/// Returns an issue if the database's character set is unsuitable for the tables that are yet to be
/// created. Otherwise returns std::nullopt.
std::optional<CheckResult> findEncodingIssue(const ProbeInput &input, const MySqlServer &server,
                                             const PlannedDatabase &database)
{
    const QString name = server.findSchemaName(database.name);
    const QString characterSet = server.schemas.value(name).characterSet;
    const int bytesPerCharacter = server.maxBytesPerCharacterByCharset.value(characterSet, 1);
    if (bytesPerCharacter <= 1 || wasTableScriptRun(server, database))
        return {};
    const QString hint = Text::tr("Before it has tables: ALTER DATABASE %1 CHARACTER SET %2")
                             .arg(quotedIdentifier(defaultDatabaseType(), name),
                                  mySqlCharacterSetForDatabase(productProfileOrDefault(input),
                                                               database.tables, false));
    const auto makeRowOrKeyTooLongError = [&](const QString &errorCode) {
        return CheckResult{ProbeStatus::Failed,
                           Text::tr("%1 is %2: its tables would fail with error %3")
                               .arg(database.name, characterSet, errorCode),
                           hint};
    };
    if (willContainWideTables(input, database))
        return makeRowOrKeyTooLongError(u"1118"_s);
    if (willStoreAnalyticsFileSystem(input, database) &&
        kMaxIndexedPathLength * bytesPerCharacter >
            (input.plan.eventStore.innoDb ? maxInnoDbKeyBytes(server) : kMaxMyIsamKeyBytes))
        return makeRowOrKeyTooLongError(u"1071"_s);
    // The product's Spark scripts will create tables in this database, with keys of up to eight
    // text columns. With a multi-byte character set, MySQL rejects such keys as too long (error
    // 1071).
    if (database.tables == TableCreationMethod::ScheduledSparkScripts)
        return makeRowOrKeyTooLongError(u"1071"_s);
    if (database.tables != TableCreationMethod::ServerScript)
        return {};
    // With a multi-byte character set, the product's index keys exceed the 767-byte limit of older
    // servers. MySQL 5.5 with utf8 is an exception, because it shortens the keys automatically.
    if (!server.supportsLongIndexKeys() &&
        (bytesPerCharacter > 3 || server.version.isMariaDb || server.version.isMySqlAtLeast(5, 6)))
        return makeRowOrKeyTooLongError(server.variables.contains(u"innodb_large_prefix"_s) &&
                                                !server.isVariableOn(u"innodb_large_prefix"_s)
                                            ? u"1071"_s
                                            : u"1709"_s);
    if (!productProfileOrDefault(input).traits.hasMySqlStrictModeScript)
        return CheckResult{ProbeStatus::Warned,
                           Text::tr("%1 is %2, but the script of this version expects latin1")
                               .arg(database.name, characterSet),
                           hint};
    return {};
}

/// Returns whether a driver sends texts as UTF-8 if its JDBC URL has the parameters `urlOptions`.
bool driverSendsUtf8(const MySqlServer &server, const QString &urlOptions)
{
    const QString encoding = urlOption(urlOptions, u"characterEncoding"_s);
    return (encoding.isEmpty() ? server.variables.value(u"character_set_server"_s) : encoding)
        .startsWith("utf"_L1, Qt::CaseInsensitive);
}

/// Returns the SQL that converts the statistics database `name` and its tables to the character set
/// binary, with one statement in each line. Returns an empty string if nothing needs to be
/// converted.
///
/// Each table is copied, because ALTER TABLE would keep the bytes of latin1 instead of encoding the
/// names as UTF-8. The original table remains, with the suffix _OLD.
QString statisticsConversionSql(const MySqlServer &server, const QString &name)
{
    const DatabaseType &type = defaultDatabaseType();
    const QString database = quotedIdentifier(type, name);
    QString sql;
    if (server.schemas.value(name).characterSet != "binary"_L1)
        sql += u"ALTER DATABASE %1 CHARACTER SET binary;\n"_s.arg(database);
    for (const QString &table : server.statisticsColumns.keys()) {
        const QList<MySqlStatisticsColumn> columns = server.statisticsColumns.value(table);
        if (std::ranges::none_of(columns, &MySqlStatisticsColumn::needsConversion))
            continue;
        QStringList values;
        for (const MySqlStatisticsColumn &column : columns) {
            const QString value = quotedIdentifier(type, column.name);
            values.append(column.needsConversion ? u"CONVERT(%1 USING utf8mb4)"_s.arg(value)
                                                 : value);
        }
        const auto tableWithSuffix = [&](const QString &suffix) {
            return u"%1.%2"_s.arg(database, quotedIdentifier(type, table + suffix));
        };
        sql += u"CREATE TABLE %2 LIKE %1;\n"
               "ALTER TABLE %2 CONVERT TO CHARACTER SET binary;\n"
               "INSERT INTO %2 SELECT %4 FROM %1;\n"
               "RENAME TABLE %1 TO %3, %2 TO %1;\n"_s.arg(
                   tableWithSuffix({}), tableWithSuffix(u"_NEW"_s), tableWithSuffix(u"_OLD"_s),
                   values.join(u", "_s));
    }
    return sql;
}

/// Warns if API Manager's statistics cannot store every name, or cannot keep names apart
/// (facts: databases, names in statistics). `conversionSql` is the result of
/// statisticsConversionSql().
QList<CheckResult> findStatisticsNameIssues(const ProbeInput &input, const MySqlServer &server,
                                            const QString &conversionSql)
{
    const Database &database = input.plan.databases.statistics;
    const QString name = effectiveDatabaseName(input.plan, database);
    QList<CheckResult> issues;
    if (!conversionSql.isEmpty())
        issues.append(
            {ProbeStatus::Warned,
             Text::tr("In %1, a Polish or Chinese name can stop all statistics, and names that "
                      "differ only in case overwrite each other's counts")
                 .arg(name),
             server.statisticsColumns.isEmpty()
                 ? Text::tr("Before it has tables: ALTER DATABASE %1 CHARACTER SET %2")
                       .arg(quotedIdentifier(defaultDatabaseType(), server.findSchemaName(name)),
                            u"binary"_s)
                 : Text::tr(
                       "Convert its tables with the SQL statements that das-setup test --json "
                       "prints as “conversion”. The troubleshooting guide explains the steps")});
    const std::optional<DatabaseUrl> url = readJdbcUrl(jdbcUrl(input.plan, database));
    if (url && !driverSendsUtf8(server, url->options))
        issues.append(
            {ProbeStatus::Warned,
             Text::tr(
                 "The JDBC driver may replace Polish or Chinese letters with question marks in %1")
                 .arg(name),
             Text::tr(
                 "Add characterEncoding=UTF-8 to the JDBC URL, in the plan and in API Manager")});
    return issues;
}

/// Returns whether the user has a privilege that allows writing although read_only is on.
bool userCanBypassReadOnlyMode(const MySqlServer &server)
{
    // Since MariaDB 10.11, the SUPER privilege no longer allows writing to a read-only server.
    const bool isMariaDb1011OrLater =
        server.version.isMariaDb &&
        std::pair(server.version.major, server.version.minor) >= std::pair(10, 11);
    QStringList privileges{u"ALL PRIVILEGES"_s, u"READ_ONLY ADMIN"_s, u"CONNECTION_ADMIN"_s};
    if (!isMariaDb1011OrLater)
        privileges.append(u"SUPER"_s);
    return std::ranges::any_of(server.grants, [&privileges](const MySqlGrant &grant) {
        return grant.database == "*"_L1 && !grant.isRevoked &&
               std::ranges::any_of(privileges, [&grant](const QString &privilege) {
                   return grant.privileges.contains(privilege);
               });
    });
}

QList<CheckResult> findReadOnlyIssues(const ProbeInput &input, const MySqlServer &server)
{
    const bool isReadOnlyEvenForAdmins =
        server.isVariableOn(u"super_read_only"_s) || server.isVariableOn(u"innodb_read_only"_s);
    if (!isReadOnlyEvenForAdmins && !server.isVariableOn(u"read_only"_s))
        return {};
    if (input.isSpareHost)
        return {{ProbeStatus::Warned, Text::tr("The server is read-only"),
                 Text::tr("The driver does not skip a read-only server. After a failover, writes "
                          "fail until you turn off read_only")}};
    return {{isReadOnlyEvenForAdmins || !userCanBypassReadOnlyMode(server) ? ProbeStatus::Failed
                                                                           : ProbeStatus::Warned,
             Text::tr("The server is read-only"),
             Text::tr("Enter the primary server, not a replica, or turn off read_only")}};
}

/// Warns if the server's clock differs from this computer's by more than 30 seconds
/// (facts: clustering, clocks).
QList<CheckResult> findClockIssues(const MySqlServer &server)
{
    constexpr qint64 kMaxClockSkewSeconds = 30;
    const qint64 clockSkewSeconds = std::abs(server.clockAheadSeconds);
    if (clockSkewSeconds <= kMaxClockSkewSeconds)
        return {};
    const QString summary = server.clockAheadSeconds > 0
                                ? Text::tr("The server's clock is %1 ahead of this computer's")
                                : Text::tr("The server's clock is %1 behind this computer's");
    return {{ProbeStatus::Warned,
             summary.arg(formatSeconds(std::chrono::seconds(clockSkewSeconds))),
             Text::tr("Synchronize the clocks of all hosts (NTP)")}};
}

/// Warns if a database contains only some of the product's tables. The SQL script that creates them
/// was then interrupted, and it cannot be run a second time (facts: databases, tables).
QList<CheckResult> warnIfSomeTablesAreMissing(const MySqlServer &server,
                                              const PlannedDatabase &database)
{
    if (database.tables != TableCreationMethod::ServerScript ||
        !hasRegistryTables(server, database) || hasUserManagementTables(server, database))
        return {};
    return {{ProbeStatus::Warned,
             Text::tr("%1 contains only some of its tables: a script or -Dsetup was interrupted")
                 .arg(database.name),
             Text::tr("Drop %1 and create it again before you run its script").arg(database.name)}};
}

/// Returns a warning that the MySQL server rejects the date 0000-00-00, which WSO2's table creation
/// script contains. DAS Setup turns that mode off in its own session, but -Dsetup does not
/// (facts: databases, mysql scripts).
CheckResult zeroDatesRejectedWarning(const QString &script)
{
    const QString summary = Text::tr(
        "sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067");
    const QString hint = script == "dbscripts/mysql.sql"_L1
                             ? Text::tr("DAS Setup can still create the tables. By hand, run %1 "
                                        "after SET SESSION sql_mode=''")
                             : Text::tr("DAS Setup can still create the tables. By hand, run %1");
    return {ProbeStatus::Warned, summary, hint.arg(script)};
}

/// Returns advice on how to allow non-Latin letters in DAS user names, by switching the database or
/// the JDBC URL to UTF-8. Returns an empty string if UTF-8 is already in use or cannot be used.
QString userNameEncodingHint(const ProbeInput &input, const MySqlServer &server)
{
    const QString usersDatabase = server.findSchemaName(input.plan.databases.users.name);
    const QString characterSet = server.schemas.value(usersDatabase).characterSet;
    if (usersDatabase.isEmpty() || productProfileOrDefault(input).id.isEmpty())
        return {};
    if (!characterSet.startsWith("utf8"_L1))
        return productProfileOrDefault(input).traits.hasMySqlStrictModeScript &&
                       server.supportsLongIndexKeys()
                   ? Text::tr("User names can contain only Latin letters. To change this before it "
                              "has tables: ALTER DATABASE %1 CHARACTER SET utf8")
                         .arg(quotedIdentifier(*input.plan.connection().type, usersDatabase))
                   : QString();
    if (driverSendsUtf8(server, input.plan.connection().urlOptions))
        return {};
    return Text::tr("User names can contain only Latin letters. To change this, add "
                    "characterEncoding=UTF-8 to the JDBC URL");
}

} // namespace

CheckResult checkCharacterSets(const ProbeInput &input, const MySqlServer &server)
{
    QList<CheckResult> issues;
    QJsonObject databases;
    QString conversionSql;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (name.isEmpty())
            continue;
        const MySqlSchema schema = server.schemas.value(name);
        databases.insert(database.name, QJsonObject{{u"characterSet"_s, schema.characterSet},
                                                    {u"collation"_s, schema.collation}});
        const bool holdsStatistics = database.tables == TableCreationMethod::ScheduledSparkScripts;
        if (holdsStatistics)
            conversionSql = statisticsConversionSql(server, name);
        if (const std::optional<CheckResult> issue = findEncodingIssue(input, server, database))
            issues.append(*issue);
        else if (holdsStatistics)
            issues += findStatisticsNameIssues(input, server, conversionSql);
    }
    QJsonObject facts{{u"serverCharacterSet"_s, server.variables.value(u"character_set_server"_s)},
                      {u"serverCollation"_s, server.variables.value(u"collation_server"_s)},
                      {u"keyBytes"_s, maxInnoDbKeyBytes(server)},
                      {u"databases"_s, databases}};
    if (!conversionSql.isEmpty())
        facts.insert(u"conversion"_s,
                     QJsonArray::fromStringList(conversionSql.split(u'\n', Qt::SkipEmptyParts)));
    const QString successSummary =
        databases.isEmpty() ? Text::tr("The databases are missing. DAS Setup creates them "
                                       "with the correct character set")
                            : Text::tr("The character sets are correct");
    return combineIssues(issues, successSummary, userNameEncodingHint(input, server), facts);
}

CheckResult checkServerSettings(const ProbeInput &input, const MySqlServer &server)
{
    const ProductProfile &profile = productProfileOrDefault(input);
    const bool usesMySql57TableScript = server.needsMySql57TableScript();
    QList<CheckResult> issues = findReadOnlyIssues(input, server) + findUrlParameterIssues(input);
    QJsonObject tableStatusByDatabase;
    QStringList scriptsToRun;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString script = tableCreationScriptPath(*input.plan.connection().type, profile,
                                                       database.tables, usesMySql57TableScript);
        const bool tablesExist = wasTableScriptRun(server, database);
        tableStatusByDatabase.insert(database.name, tablesExist        ? u"there"_s
                                                    : script.isEmpty() ? u"server"_s
                                                                       : script);
        if (!tablesExist && !script.isEmpty() && !scriptsToRun.contains(script))
            scriptsToRun.append(script);
        issues += warnIfSomeTablesAreMissing(server, database);
    }
    const QString tableScriptPath =
        tableCreationScriptPath(*input.plan.connection().type, profile,
                                TableCreationMethod::ServerScript, usesMySql57TableScript);
    // Some tables in WSO2's SQL script have no primary key. The user can therefore run the script
    // by hand only if the server either does not require primary keys or generates them
    // automatically.
    const bool canRunTableScriptManually =
        !server.requiresPrimaryKeys() ||
        server.isVariableOn(u"sql_generate_invisible_primary_key"_s);
    if (server.refusesZeroDates() && canRunTableScriptManually &&
        scriptsToRun.contains(tableScriptPath))
        issues.append(zeroDatesRejectedWarning(tableScriptPath));
    issues.append(findIssuesThatBlockWrites(input, server));
    issues.append(findClockIssues(server));
    QJsonObject facts{{u"sqlMode"_s, server.variables.value(u"sql_mode"_s)},
                      {u"lowerCaseTableNames"_s, server.number(u"lower_case_table_names"_s)},
                      {u"clockAheadSeconds"_s, server.clockAheadSeconds},
                      {u"storageEngine"_s, server.variables.value(u"default_storage_engine"_s)},
                      {u"acceptedWrite"_s, server.testWriteResult.wasAccepted},
                      {u"tables"_s, tableStatusByDatabase}};
    if (const QStringList conversion = innoDbConversionStatements(server); !conversion.isEmpty())
        facts.insert(u"conversion"_s, QJsonArray::fromStringList(conversion));
    return combineIssues(
        issues,
        server.testWriteResult.wasAccepted
            ? Text::tr("The server settings are correct, and a test write succeeded")
            : Text::tr("The server settings are correct, but no write was tested"),
        scriptsToRun.isEmpty()
            ? QString()
            : Text::tr("%1 or -Dsetup creates the tables").arg(scriptsToRun.join(u", "_s)),
        facts);
}

} // namespace das
