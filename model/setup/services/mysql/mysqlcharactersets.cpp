#include "setup/services/mysql/mysqlserver.h"

#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/databases/databasehosts.h"

#include <algorithm>
#include <optional>

namespace das {

namespace {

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

QString characterSetOf(const MySqlServer &server, const PlannedDatabase &database)
{
    return server.schemas.value(server.findSchemaName(database.name)).characterSet;
}

/// Returns the advice to give `database` the character set that suits all its purposes.
QString alterDatabaseHint(const ProbeInput &input, const MySqlServer &server,
                          const PlannedDatabase &database)
{
    return Text::tr("Before it has tables: ALTER DATABASE %1 CHARACTER SET %2")
        .arg(quotedIdentifier(defaultDatabaseType(), server.findSchemaName(database.name)),
             mySqlCharacterSetForDatabase(productProfileOrDefault(input), database,
                                          server.supportsLongIndexKeys()));
}

/// Returns an issue if `tables` are yet to be created, and their keys or rows would be too long in
/// the database's character set. Otherwise returns std::nullopt.
std::optional<CheckResult> findTableSizeIssue(const ProbeInput &input, const MySqlServer &server,
                                              const PlannedDatabase &database,
                                              TableCreationMethod tables)
{
    const QString characterSet = characterSetOf(server, database);
    const int bytesPerCharacter = server.maxBytesPerCharacterByCharset.value(characterSet, 1);
    if (bytesPerCharacter <= 1 || server.hasTables(database, tables))
        return {};
    const QString hint = alterDatabaseHint(input, server, database);
    const auto makeRowOrKeyTooLongError = [&](const QString &errorCode) {
        return CheckResult{State::Error,
                           Text::tr("%1 is %2: its tables would fail with error %3")
                               .arg(database.name, characterSet, errorCode),
                           hint};
    };
    // Ten columns of 4000 characters exceed MySQL's row size limit of 65535 bytes.
    const bool isRecordStore = tables == TableCreationMethod::CreatedAtRuntime;
    if (isRecordStore && hasWideEventTables(productProfileOrDefault(input)))
        return makeRowOrKeyTooLongError(u"1118"_s);
    if (isRecordStore && willStoreAnalyticsFileSystem(input, database) &&
        kMaxIndexedPathLength * bytesPerCharacter >
            (input.plan.eventStore.innoDb ? maxInnoDbKeyBytes(server) : kMaxMyIsamKeyBytes))
        return makeRowOrKeyTooLongError(u"1071"_s);
    // The product's Spark scripts will create tables in this database, with keys of up to eight
    // text columns. With a multi-byte character set, MySQL rejects such keys as too long (error
    // 1071).
    if (tables == TableCreationMethod::ScheduledSparkScripts)
        return makeRowOrKeyTooLongError(u"1071"_s);
    if (tables != TableCreationMethod::ServerScript)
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
        return CheckResult{State::Warning,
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

bool allColumns(const MySqlColumnsByTable &tables, bool (MySqlColumn::*predicate)() const)
{
    return std::ranges::all_of(tables, [predicate](const QList<MySqlColumn> &columns) {
        return std::ranges::all_of(columns, predicate);
    });
}

/// Returns the SQL that converts the database of the statistics and their tables so that they keep
/// all names apart, with one statement in each line. Returns an empty string if nothing needs to be
/// converted.
///
/// A table in latin1 is copied, because ALTER TABLE would keep the bytes of latin1 instead of
/// encoding the names as UTF-8. The original table remains, with the suffix _OLD.
QString statisticsConversionSql(const MySqlServer &server, const PlannedDatabase &statistics)
{
    const QString characterSet = characterSetOf(server, statistics);
    const bool isCompleteInUtf8 =
        characterSet.startsWith("utf8"_L1) &&
        server.hasTables(statistics, TableCreationMethod::ScheduledSparkScripts);
    const DatabaseType &type = defaultDatabaseType();
    const QString database = quotedIdentifier(type, server.findSchemaName(statistics.name));
    QString sql;
    if (characterSet != "binary"_L1 && !isCompleteInUtf8)
        sql += u"ALTER DATABASE %1 CHARACTER SET binary;\n"_s.arg(database);
    for (const QString &table : server.statisticsColumns.keys()) {
        const QList<MySqlColumn> columns = server.statisticsColumns.value(table);
        const auto unsuitable = std::ranges::find_if_not(columns, &MySqlColumn::keepsNamesApart);
        if (unsuitable == columns.end())
            continue;
        // A table in UTF-8 needs only another collation. Its names might not fit as bytes.
        if (std::ranges::all_of(columns, &MySqlColumn::storesAnyScript)) {
            sql += u"ALTER TABLE %1.%2 CONVERT TO CHARACTER SET %3 COLLATE %3_bin;\n"_s.arg(
                database, quotedIdentifier(type, table), unsuitable->collation.section(u'_', 0, 0));
            continue;
        }
        QStringList values;
        for (const MySqlColumn &column : columns) {
            const QString value = quotedIdentifier(type, column.name);
            values.append(column.keepsNamesApart() ? value
                                                   : u"CONVERT(%1 USING utf8mb4)"_s.arg(value));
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

bool canStoreAnyScript(const QString &characterSet)
{
    return characterSet == "binary"_L1 || characterSet.startsWith("utf8"_L1);
}

/// Warns if API Manager's statistics cannot store every name, or cannot keep names apart
/// (facts: databases, names in statistics).
QList<CheckResult> findStatisticsNameIssues(const ProbeInput &input, const MySqlServer &server,
                                            const PlannedDatabase &database)
{
    if (statisticsConversionSql(server, database).isEmpty())
        return {};
    const bool storesAnyScript =
        canStoreAnyScript(characterSetOf(server, database)) &&
        allColumns(server.statisticsColumns, &MySqlColumn::storesAnyScript);
    return {
        {State::Warning,
         (storesAnyScript
              ? Text::tr("In %1, names that differ only in case overwrite each other's counts")
              : Text::tr("In %1, a Polish or Chinese name can stop all statistics, and names that "
                         "differ only in case overwrite each other's counts"))
             .arg(database.name),
         server.statisticsColumns.isEmpty()
             ? alterDatabaseHint(input, server, database)
             : Text::tr("Convert its tables as the troubleshooting guide explains. The command "
                        "das-setup test --json prints the SQL statements as “conversion”")}};
}

/// Warns if the geolocation database cannot store the name of every place (facts: clients, places).
QList<CheckResult> findPlaceNameIssues(const ProbeInput &input, const MySqlServer &server,
                                       const PlannedDatabase &database)
{
    const QString summary =
        Text::tr("%1 cannot store all letters in the names of places").arg(database.name);
    if (server.placeColumns.isEmpty() && !canStoreAnyScript(characterSetOf(server, database)))
        return {{State::Warning, summary, alterDatabaseHint(input, server, database)}};
    const DatabaseType &type = defaultDatabaseType();
    QStringList statements;
    for (const auto &[table, columns] : server.placeColumns.asKeyValueRange()) {
        if (!std::ranges::all_of(columns, &MySqlColumn::storesAnyScript))
            statements.append(u"ALTER TABLE %1.%2 CONVERT TO CHARACTER SET utf8mb4"_s.arg(
                quotedIdentifier(type, server.findSchemaName(database.name)),
                quotedIdentifier(type, table)));
    }
    if (statements.isEmpty())
        return {};
    return {{State::Warning, summary,
             Text::tr("Run this, and load the places again: %1").arg(statements.join(u"; "_s))}};
}

/// Warns if the JDBC driver does not send the names in `database` as UTF-8.
QList<CheckResult> findDriverEncodingIssues(const ProbeInput &input, const MySqlServer &server,
                                            const Database &database, const QString &hint)
{
    const std::optional<DatabaseUrl> url = readJdbcUrl(jdbcUrl(input.plan, database));
    if (!url || driverSendsUtf8(server, url->options))
        return {};
    return {
        {State::Warning,
         Text::tr("The JDBC driver may replace Polish or Chinese letters with question marks in %1")
             .arg(effectiveDatabaseName(input.plan, database)),
         hint}};
}

/// Returns the reasons why the character set of `database` does not suit its `tables`.
QList<CheckResult> findIssuesOfPurpose(const ProbeInput &input, const MySqlServer &server,
                                       const PlannedDatabase &database, TableCreationMethod tables)
{
    if (const auto issue = findTableSizeIssue(input, server, database, tables))
        return {*issue};
    if (tables == TableCreationMethod::ScheduledSparkScripts)
        return findStatisticsNameIssues(input, server, database) +
               findDriverEncodingIssues(input, server, input.plan.databases.statistics,
                                        Text::tr("Add characterEncoding=UTF-8 to the JDBC URL, in "
                                                 "the plan and in API Manager"));
    if (tables == TableCreationMethod::Manual)
        return findPlaceNameIssues(input, server, database) +
               findDriverEncodingIssues(input, server, input.plan.databases.geolocation,
                                        Text::tr("Add characterEncoding=UTF-8 to the JDBC URL"));
    return {};
}

/// Returns advice on how to allow non-Latin letters in DAS user names, by switching the database or
/// the JDBC URL to UTF-8. Returns an empty string if UTF-8 is already in use or cannot be used.
QString userNameEncodingHint(const ProbeInput &input, const MySqlServer &server)
{
    const ProductProfile &profile = productProfileOrDefault(input);
    const QList<PlannedDatabase> databases = plannedDatabases(input.plan);
    const auto users =
        std::ranges::find(databases, input.plan.databases.users.name, &PlannedDatabase::name);
    const QString usersDatabase = server.findSchemaName(input.plan.databases.users.name);
    if (users == databases.end() || usersDatabase.isEmpty() || profile.id.isEmpty())
        return {};
    if (!canStoreAnyScript(characterSetOf(server, *users)))
        return mySqlCharacterSetForDatabase(profile, *users, server.supportsLongIndexKeys()) ==
                       "utf8"_L1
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
    QVariantMap databases;
    QString conversionSql;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (name.isEmpty())
            continue;
        const MySqlSchema schema = server.schemas.value(name);
        databases.insert(database.name, QVariantMap{{u"characterSet"_s, schema.characterSet},
                                                    {u"collation"_s, schema.collation}});
        if (database.has(TableCreationMethod::ScheduledSparkScripts))
            conversionSql = statisticsConversionSql(server, database);
        QList<CheckResult> issuesOfDatabase;
        for (const TableCreationMethod tables : database.tableKinds)
            issuesOfDatabase += findIssuesOfPurpose(input, server, database, tables);
        for (const CheckResult &issue : std::as_const(issuesOfDatabase)) {
            if (std::ranges::count(issues, issue.summary, &CheckResult::summary) == 0)
                issues.append(issue);
        }
    }
    QVariantMap details{
        {u"serverCharacterSet"_s, server.variables.value(u"character_set_server"_s)},
        {u"serverCollation"_s, server.variables.value(u"collation_server"_s)},
        {u"keyBytes"_s, maxInnoDbKeyBytes(server)},
        {u"databases"_s, databases}};
    if (!conversionSql.isEmpty())
        details.insert(u"conversion"_s, conversionSql.split(u'\n', Qt::SkipEmptyParts));
    const QString successSummary =
        databases.isEmpty() ? Text::tr("The databases are missing. DAS Setup creates them "
                                       "with the correct character set")
                            : Text::tr("The character sets are correct");
    return combineIssues(issues, successSummary, userNameEncodingHint(input, server), details);
}

} // namespace das
