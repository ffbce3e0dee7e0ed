#include "setup/services/mysql/mysqlreader.h"
#include "setup/services/databases/administrator.h"

#include <QDateTime>
#include <QRegularExpression>

namespace das {

namespace {

using ResultRows = QList<QStringList>;

/// Converts rows of two columns to a map from the lower-case name to the value.
QMap<QString, QString> toNameValueMap(const ResultRows &rows)
{
    QMap<QString, QString> valueByName;
    for (const QStringList &row : rows) {
        if (row.size() >= 2)
            valueByName.insert(row.at(0).toLower(), row.at(1));
    }
    return valueByName;
}

QStringList firstColumn(const ResultRows &rows)
{
    QStringList columnValues;
    for (const QStringList &row : rows)
        columnValues += row.mid(0, 1);
    return columnValues;
}

bool readUserAndServerTime(MySqlSession &session, const ProbeRun &run, MySqlServer &server)
{
    const auto rows =
        session.query(u"SELECT CURRENT_USER(), @@max_user_connections, UNIX_TIMESTAMP()"_s);
    if (!rows || rows->isEmpty() || rows->first().size() < 3)
        return false;
    server.account = run.redacted(rows->first().at(0));
    server.maxUserConnections = rows->first().at(1).toInt();
    server.clockAheadSeconds =
        rows->first().at(2).toLongLong() - QDateTime::currentSecsSinceEpoch();
    return true;
}

/// Sets `server.authPlugin` to the authentication plugin of the signed-in user. Leaves the value
/// unchanged if the plugin cannot be queried.
void readAuthPlugin(MySqlSession &session, const ProbeRun &run, MySqlServer &server)
{
    static const QRegularExpression authPluginPattern(u"IDENTIFIED (?:WITH|VIA) '?(\\w+)"_s);
    const auto rows = session.query(u"SHOW CREATE USER CURRENT_USER()"_s);
    const QString statement = rows ? firstColumn(*rows).value(0) : QString();
    if (const auto match = authPluginPattern.match(statement); match.hasMatch())
        server.authPlugin = run.redacted(match.captured(1));
}

bool readCharacterSets(MySqlSession &session, MySqlServer &server)
{
    const auto rows = session.query(
        u"SELECT CHARACTER_SET_NAME, MAXLEN FROM information_schema.CHARACTER_SETS"_s);
    if (!rows)
        return false;
    const QMap<QString, QString> maxBytesTextByCharset = toNameValueMap(*rows);
    for (auto it = maxBytesTextByCharset.cbegin(); it != maxBytesTextByCharset.cend(); ++it)
        server.maxBytesPerCharacterByCharset.insert(it.key(), it->toInt());
    return true;
}

bool readSchemas(MySqlSession &session, const ProbeRun &run, MySqlServer &server)
{
    const auto rows = session.query(u"SELECT SCHEMA_NAME, DEFAULT_CHARACTER_SET_NAME, "
                                    "DEFAULT_COLLATION_NAME FROM information_schema.SCHEMATA"_s);
    if (!rows)
        return false;
    for (const QStringList &row : *rows) {
        if (row.size() >= 3)
            server.schemas.insert(row.at(0), {run.redacted(row.at(1)), run.redacted(row.at(2))});
    }
    return true;
}

bool readTables(MySqlSession &session, const ProbeInput &input, MySqlServer &server)
{
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (!name.isEmpty())
            names.append(session.quoteString(name));
    }
    if (names.isEmpty())
        return true;
    const auto rows = session.query(
        u"SELECT TABLE_SCHEMA, TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA IN "
        "(%1)"_s.arg(names.join(u',')));
    if (!rows)
        return false;
    for (const QStringList &row : *rows) {
        if (row.size() >= 2)
            server.tables[server.findSchemaName(row.at(0))].append(row.at(1));
    }
    return true;
}

/// Returns the quoted "database.table" for a row whose first two cells are those names.
QString qualifiedTableName(const QStringList &row)
{
    const DatabaseType &type = defaultDatabaseType();
    return quotedIdentifier(type, row.value(0)) + u'.' + quotedIdentifier(type, row.value(1));
}

bool readPrimaryKeys(MySqlSession &session, const ProbeInput &input, MySqlServer &server)
{
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (database.has(TableCreationMethod::ServerScript) &&
            !server.tables.value(name).isEmpty() &&
            (names.isEmpty() || server.usesGroupReplication()))
            names.append(session.quoteString(name));
    }
    if (names.isEmpty())
        return true;
    const auto rows = session.query(
        u"SELECT TABLE_SCHEMA, TABLE_NAME, MAX(COLUMN_KEY = 'PRI') FROM information_schema.COLUMNS "
        "WHERE TABLE_SCHEMA IN (%1) AND UPPER(TABLE_NAME) REGEXP '^(REG|UM)_' "
        "GROUP BY TABLE_SCHEMA, TABLE_NAME ORDER BY 1, 2"_s.arg(names.join(u',')));
    for (const QStringList &row : rows.value_or(ResultRows()))
        (row.value(2) == "1"_L1 ? server.tablesWithPrimaryKey : server.tablesWithoutPrimaryKey)
            .append(qualifiedTableName(row));
    return rows.has_value();
}

bool readMyIsamTables(MySqlSession &session, const ProbeInput &input, MySqlServer &server)
{
    const bool refusesMyIsam = server.usesGroupReplication() || server.isGaleraWithoutMyIsam();
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (server.tables.contains(name) &&
            (refusesMyIsam || database.has(TableCreationMethod::CreatedAtRuntime)))
            names.append(session.quoteString(name));
    }
    if (names.isEmpty())
        return true;
    const auto rows = session.query(
        u"SELECT TABLE_SCHEMA, TABLE_NAME FROM information_schema.TABLES "
        "WHERE TABLE_SCHEMA IN (%1) AND ENGINE = 'MyISAM' ORDER BY 1, 2"_s.arg(names.join(u',')));
    for (const QStringList &row : rows.value_or(ResultRows()))
        server.myIsamTables.append(qualifiedTableName(row));
    return rows.has_value();
}

/// Reads the columns of the tables of `kind`, whose upper-case names match `namePattern`.
bool readColumns(MySqlSession &session, const ProbeInput &input, const MySqlServer &server,
                 TableCreationMethod kind, const QString &namePattern, MySqlColumnsByTable &columns)
{
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.findSchemaName(database.name);
        if (!database.has(kind) || name.isEmpty())
            continue;
        const auto rows =
            session.query(u"SELECT TABLE_NAME, COLUMN_NAME, COALESCE(COLLATION_NAME, '') "
                          "FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = %1 AND "
                          "UPPER(TABLE_NAME) REGEXP '%2' ORDER BY ORDINAL_POSITION"_s.arg(
                              session.quoteString(name), namePattern));
        if (!rows)
            return false;
        for (const QStringList &row : *rows)
            columns[row.value(0)].append(MySqlColumn{row.value(1), row.value(2)});
    }
    return true;
}

void readAdministratorRow(MySqlSession &session, const ProbeInput &input, MySqlServer &server)
{
    const QString name = server.findSchemaName(input.plan.databases.users.name);
    if (server.tables.value(name).contains("UM_USER"_L1, Qt::CaseInsensitive))
        server.administrator =
            session.query(administratorQuery(quotedIdentifier(*input.plan.connection().type, name)))
                .value_or(ResultRows())
                .value(0);
}

bool readGrants(MySqlSession &session, MySqlServer &server)
{
    QString statement = u"SHOW GRANTS"_s;
    // On MySQL 8, SHOW GRANTS includes the privileges of the user's roles only if a USING clause
    // names the roles. MariaDB needs no such clause.
    if (server.version.isMySqlAtLeast(8, 0)) {
        const auto roleRows = session.query(u"SELECT CURRENT_ROLE()"_s);
        if (!roleRows)
            return false;
        const QString commaSeparatedRoles = firstColumn(*roleRows).value(0);
        if (!commaSeparatedRoles.isEmpty() && commaSeparatedRoles != "NONE"_L1)
            statement += u" FOR CURRENT_USER() USING "_s + commaSeparatedRoles;
    }
    const auto rows = session.query(statement);
    if (rows)
        server.grants = parseGrants(firstColumn(*rows));
    return rows.has_value();
}

} // namespace

bool readMySqlVariables(MySqlSession &session, MySqlServer &server)
{
    const auto variables = session.query(u"SHOW GLOBAL VARIABLES"_s);
    const auto status =
        variables ? session.query(u"SHOW GLOBAL STATUS LIKE 'Threads_connected'"_s) : std::nullopt;
    if (!status)
        return false;
    server.variables = toNameValueMap(*variables);
    server.status = toNameValueMap(*status);
    return true;
}

std::optional<MySqlServer> readMySqlServer(MySqlSession &session, const ProbeInput &input,
                                           const ProbeRun &run, const MySqlGreeting &greeting)
{
    MySqlServer server;
    server.version = greeting.version;
    server.authPlugin = greeting.authPlugin;
    server.isEncrypted = !session.tlsCipher().isEmpty();
    if (!readUserAndServerTime(session, run, server) || !readMySqlVariables(session, server) ||
        !readCharacterSets(session, server) || !readSchemas(session, run, server) ||
        !readGrants(session, server) || !readTables(session, input, server) ||
        !readPrimaryKeys(session, input, server) || !readMyIsamTables(session, input, server) ||
        !readColumns(session, input, server, TableCreationMethod::ScheduledSparkScripts,
                     u"^API_.*_SUMMARY$"_s, server.statisticsColumns) ||
        !readColumns(session, input, server, TableCreationMethod::Manual, u"^(IP_)?LOCATION$"_s,
                     server.placeColumns))
        return {};
    const std::optional<QList<QStringList>> tlsRows = session.query(kTlsVersionQuery);
    server.tellsTlsVersion = tlsRows && tlsRows->value(0).value(1) == session.tlsVersion();
    readAdministratorRow(session, input, server);
    readAuthPlugin(session, run, server);
    return server;
}

} // namespace das
