#include "setup/services/mysql/mysqlcreation.h"

#include "base/support/text.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/mysql/mysqlreader.h"
#include "setup/services/mysql/mysqlserver.h"
#include "setup/services/mysql/mysqlsignin.h"

#include <QRegularExpression>

namespace das {

namespace {

/// The MySQL error code for CREATE DATABASE when another client has just created the database.
constexpr unsigned kDatabaseExistsError = 1007;

/// Returns the first cell of a query result, or an empty string if the query failed.
QString firstCell(const std::optional<QList<QStringList>> &rows)
{
    return rows.value_or(QList<QStringList>()).value(0).value(0);
}

/// Cleans up after a failed SQL script by dropping every table that `statements` would create. This
/// is needed because MySQL cannot roll back CREATE TABLE. Returns false if any step of the cleanup
/// fails.
bool dropCreatedTables(MySqlSession &session, const QStringList &statements)
{
    static const QRegularExpression createTablePattern(
        u"^CREATE TABLE (IF NOT EXISTS )?([A-Z0-9_]+)"_s,
        QRegularExpression::CaseInsensitiveOption);
    bool haveAllStatementsSucceeded =
        session.query(u"SET SESSION foreign_key_checks = 0"_s).has_value();
    for (const QString &statement : statements) {
        if (const auto match = createTablePattern.match(statement); match.hasMatch())
            haveAllStatementsSucceeded =
                session.query(u"DROP TABLE IF EXISTS "_s + match.captured(2)).has_value() &&
                haveAllStatementsSucceeded;
    }
    return haveAllStatementsSucceeded;
}

/// Adds an invisible primary key column to a CREATE TABLE statement that has no primary key.
/// Returns other statements unchanged.
///
/// MySQL can add such a column itself (sql_generate_invisible_primary_key). That option is not
/// used, because it needs administrator privileges and MariaDB lacks it
/// (facts: databases, primary keys).
QString withPrimaryKey(QString statement)
{
    static const QRegularExpression keylessTablePattern(
        uR"((?is)\A(?!.*\bPRIMARY\s+KEY\b)CREATE\s+TABLE\s[^(]*\()"_s);
    if (const auto match = keylessTablePattern.match(statement); match.hasMatch())
        statement.insert(match.capturedEnd(), QString(kInvisiblePrimaryKeySql) + u',');
    return statement;
}

} // namespace

Result<> createMySqlDatabases(ProbeRun &run, const ProbeInput &input, QStringList &createdDatabases)
{
    MySqlSession session(run);
    const ProbeResult<MySqlGreeting> greeting = signInToMySql(run, input, session);
    if (!greeting)
        return failWithConnectionError(greeting.error());
    const std::optional<MySqlServer> server = readMySqlServer(session, input, run, *greeting);
    if (!server)
        return failWithConnectionError(describeLastMySqlError(session, input, run));
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        if (!server->findSchemaName(database.name).isEmpty())
            continue;
        const QString name = quotedIdentifier(*input.plan.connection().type, database.name);
        const QString characterSet = mySqlCharacterSetForDatabase(
            productProfileOrDefault(input), database, server->supportsLongIndexKeys());
        if (session.query(u"CREATE DATABASE %1 CHARACTER SET %2"_s.arg(name, characterSet)))
            createdDatabases.append(database.name);
        else if (session.errorCode() != kDatabaseExistsError)
            return failWithConnectionError(describeLastMySqlError(session, input, run));
    }
    return {};
}

Result<bool> createMySqlTables(ProbeRun &run, const ProbeInput &input,
                               const PlannedDatasource &datasource,
                               const TableStatementsProvider &statements)
{
    ProbeInput inputWithDatasourceUser = input;
    inputWithDatasourceUser.plan.connection().user = datasource.user;
    inputWithDatasourceUser.secrets.insert(kDatabasePasswordName, datasource.password);
    MySqlSession session(run);
    const auto failWithLastError = [&] {
        return failWithConnectionError(
            describeLastMySqlError(session, inputWithDatasourceUser, run));
    };
    const ProbeResult<MySqlGreeting> greeting =
        signInToMySql(run, inputWithDatasourceUser, session);
    if (!greeting)
        return failWithConnectionError(greeting.error());
    if (!session.query(u"USE "_s +
                       quotedIdentifier(*input.plan.connection().type, datasource.database)))
        return failWithLastError();
    // Take a MySQL lock, so that two DAS Setup processes cannot create the same tables at once.
    // Otherwise one process would fail and then drop the other's tables while cleaning up.
    const std::optional<QList<QStringList>> lockResult =
        session.query(u"SELECT GET_LOCK(LEFT(CONCAT('das-setup ', DATABASE()), 64), 30)"_s);
    if (!lockResult)
        return failWithLastError();
    if (firstCell(lockResult) != "1"_L1)
        return fail(Text::tr("Another program is creating its tables. Try again later"));
    const QString tableCount = firstCell(session.query(
        u"SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()"_s));
    MySqlServer server;
    server.version = greeting->version;
    if (tableCount.isEmpty() || !readMySqlVariables(session, server))
        return failWithLastError();
    if (tableCount != "0"_L1)
        return false;
    // Allow the date 0000-00-00 in this session, because WSO2's script dbscripts/mysql.sql uses it
    // as a column default (facts: databases, mysql scripts).
    session.query(
        u"SET SESSION sql_mode = REPLACE(REPLACE(@@SESSION.sql_mode, 'NO_ZERO_DATE', ''), "
        "'NO_ZERO_IN_DATE', '')"_s);
    const Result<QStringList> scriptStatements = statements(server.needsMySql57TableScript());
    if (!scriptStatements)
        return std::unexpected(scriptStatements.error());
    const bool shouldAddPrimaryKeys =
        server.requiresPrimaryKeys() && server.supportsInvisibleColumns();
    for (const QString &statement : *scriptStatements) {
        if (session.query(shouldAddPrimaryKeys ? withPrimaryKey(statement) : statement))
            continue;
        Error error = failWithLastError().error();
        if (!dropCreatedTables(session, *scriptStatements))
            error.message +=
                u". "_s +
                Text::tr("It may contain only some of its tables. Drop it to create it again");
        return std::unexpected(error);
    }
    return true;
}

} // namespace das
