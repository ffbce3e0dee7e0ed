#include "setup/services/mysql/mysqlwrites.h"

#include "base/profile/mysqlstores.h"
#include "base/support/text.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/mysql/mysqlsession.h"
#include "setup/services/mysql/mysqlsignin.h"

namespace das {

namespace {

constexpr unsigned kStatementBinlogErrorCode = 1665;
constexpr unsigned kGroupReplicationErrorCode = 3098;

/// Returns whether the error `code` means that a new table must have a primary key. The code is
/// 3750 in MySQL and 1173 in MariaDB.
bool isMissingPrimaryKeyError(unsigned code)
{
    return code == 3750 || code == 1173;
}

/// Returns true if a test write failed for a reason that says nothing about the server's
/// configuration. MySQL error 1205 means a locked table, for example during a backup. Errors 1044
/// and 1142 mean a missing privilege, which checkPrivileges() reports.
bool isLockOrPrivilegeError(unsigned code)
{
    return code == 1205 || code == 1044 || code == 1142;
}

bool usesStatementBasedBinlog(const MySqlServer &server)
{
    return server.isVariableOn(u"log_bin"_s) &&
           server.variables.value(u"binlog_format"_s) == "STATEMENT"_L1;
}

/// Returns the statements of the test write, or an empty list if no safe write is possible.
QStringList testWriteStatements(const ProbeInput &input, const MySqlServer &server)
{
    const QString table = (server.tablesWithoutPrimaryKey + server.tablesWithPrimaryKey).value(0);
    if (!table.isEmpty())
        return {u"START TRANSACTION"_s, u"DELETE FROM %1 WHERE 1 = 0"_s.arg(table)};
    // The test below writes to a temporary table. Skip it if the server uses
    // binlog_format=STATEMENT. Such a server would replicate the temporary table, and refuses
    // writes at the isolation level READ COMMITTED.
    if (usesStatementBasedBinlog(server))
        return {};
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        if (const QString name = server.findSchemaName(database.name); !name.isEmpty())
            return {u"USE "_s + quotedIdentifier(*input.plan.connection().type, name),
                    u"CREATE TEMPORARY TABLE das_setup_test (id INT) ENGINE=InnoDB"_s,
                    u"START TRANSACTION"_s, u"INSERT INTO das_setup_test (id) VALUES (1)"_s};
    }
    return {};
}

bool productCreatesMyIsamTables(const ProbeInput &input)
{
    return !input.plan.eventStore.innoDb &&
           hasMyIsamStoreByDefault(productProfileOrDefault(input), input.plan);
}

bool isMyIsamDisabled(const MySqlServer &server)
{
    return server.variables.value(u"disabled_storage_engines"_s)
               .contains("MyISAM"_L1, Qt::CaseInsensitive) ||
           server.variables.value(u"enforce_storage_engine"_s) == "InnoDB"_L1;
}

/// Returns whether the server creates an InnoDB table when it is asked for a MyISAM table. MySQL
/// 5.7 never does (facts: databases, kinds of table).
bool substitutesInnoDbForMyIsam(const MySqlServer &server)
{
    return isMyIsamDisabled(server) &&
           (server.version.isMariaDb || server.version.isMySqlAtLeast(8, 0)) &&
           !server.variables.value(u"sql_mode"_s).contains("NO_ENGINE_SUBSTITUTION"_L1);
}

QList<CheckResult> findNewMyIsamTableIssues(const ProbeInput &input, const MySqlServer &server)
{
    if (!productCreatesMyIsamTables(input) || substitutesInnoDbForMyIsam(server))
        return {};
    const auto issue = [](State status, const QString &summary) {
        return QList<CheckResult>{{status,
                                   summary,
                                   Text::tr("Let the stores use InnoDB"),
                                   {},
                                   {.fix = SuggestedFix::UseInnoDb}}};
    };
    if (isMyIsamDisabled(server))
        return issue(State::Error,
                     Text::tr("MyISAM is disabled on the server, but the stores use it"));
    if (server.usesGroupReplication())
        return issue(
            State::Error,
            Text::tr("Group replication refuses writes to the MyISAM tables of the stores"));
    if (server.isGaleraWithoutMyIsam())
        return issue(State::Error,
                     Text::tr("Galera does not replicate the MyISAM tables of the stores"));
    return {};
}

/// Reports existing MyISAM tables (facts: databases, kinds of table). DAS Setup does not alter
/// them, because that locks and rebuilds tables that contain data.
QList<CheckResult> findExistingMyIsamTableIssues(const ProbeInput &input, const MySqlServer &server)
{
    if (server.myIsamTables.isEmpty())
        return {};
    CheckResult issue{State::Error,
                      {},
                      Text::tr("Stop the servers, and run this for each of these tables: %1")
                          .arg(innoDbConversionStatements(server).first().chopped(1))};
    if (server.usesGroupReplication()) {
        issue.summary = Text::tr("Group replication refuses writes to these MyISAM tables: %1");
    } else if (server.isGaleraWithoutMyIsam()) {
        issue.summary = Text::tr("Galera does not replicate these MyISAM tables: %1");
    } else {
        issue.status = State::Warning;
        issue.summary = Text::tr("Purging and Spark scripts can hang on these MyISAM tables, and "
                                 "new events then wait: %1");
    }
    issue.summary = issue.summary.arg(abbreviatedList(server.myIsamTables));
    if (productCreatesMyIsamTables(input))
        issue.facts.fix = SuggestedFix::UseInnoDb;
    return {issue};
}

/// Reports existing tables that group replication refuses because they have no primary key.
QList<CheckResult> findUnreplicableTableIssues(const MySqlServer &server)
{
    QList<CheckResult> issues;
    if (server.testWriteResult.errorCode == kGroupReplicationErrorCode &&
        !server.tablesWithoutPrimaryKey.isEmpty())
        issues.append(
            {State::Error,
             Text::tr("Group replication refuses writes to these tables without a primary key: %1")
                 .arg(abbreviatedList(server.tablesWithoutPrimaryKey)),
             server.supportsInvisibleColumns()
                 ? Text::tr("Run this for each of these tables: %1")
                       .arg(u"ALTER TABLE %1 ADD %2"_s.arg(server.tablesWithoutPrimaryKey.first(),
                                                           kInvisiblePrimaryKeySql))
                 : Text::tr("Use a server that accepts such tables, or MySQL 8.0.23 or newer")});
    return issues;
}

/// Returns an issue if the server requires primary keys and the product's tables are yet to be
/// created. WSO2's SQL script creates some tables without one (facts: databases, primary keys).
QList<CheckResult> findPrimaryKeyRequirementIssues(const ProbeInput &input,
                                                   const MySqlServer &server)
{
    QStringList emptyDatabases;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        if (database.has(TableCreationMethod::ServerScript) &&
            server.tables.value(server.findSchemaName(database.name)).isEmpty())
            emptyDatabases.append(database.name);
    }
    if (emptyDatabases.isEmpty() || server.isVariableOn(u"sql_generate_invisible_primary_key"_s) ||
        !(server.requiresPrimaryKeys() ||
          isMissingPrimaryKeyError(server.testWriteResult.errorCode)))
        return {};
    const QString summary =
        server.usesGroupReplication()
            ? Text::tr(
                  "Group replication refuses writes to tables without a primary key, which the "
                  "product's script would create in %1")
            : Text::tr(
                  "The server refuses tables without a primary key, which the product's script "
                  "would create in %1");
    CheckResult issue{State::Error, summary.arg(abbreviatedList(emptyDatabases)),
                      Text::tr("Use a server that accepts such tables, or MySQL 8.0.23 or newer")};
    if (server.supportsInvisibleColumns()) {
        issue.hint = Text::tr("Let DAS Setup create the tables, which adds invisible keys");
        issue.facts.fix = SuggestedFix::CreateTables;
    }
    return {issue};
}

QList<CheckResult> findTestWriteIssues(const MySqlServer &server)
{
    const MySqlTestWriteResult &write = server.testWriteResult;
    if (write.errorCode == kStatementBinlogErrorCode || usesStatementBasedBinlog(server))
        return {
            {State::Error,
             Text::tr("binlog_format is STATEMENT, so the server refuses writes at the isolation "
                      "level READ COMMITTED, and the nodes cannot start"),
             Text::tr("Set binlog_format to ROW or MIXED in my.cnf, and restart the server")}};
    const bool isCausedByMissingPrimaryKey = isMissingPrimaryKeyError(write.errorCode) ||
                                             (write.errorCode == kGroupReplicationErrorCode &&
                                              !server.tablesWithoutPrimaryKey.isEmpty());
    if (write.fault.summary.isEmpty() || isCausedByMissingPrimaryKey ||
        isLockOrPrivilegeError(write.errorCode))
        return {};
    return {{State::Error, Text::tr("A test write failed: %1").arg(write.fault.summary),
             write.fault.hint}};
}

} // namespace

MySqlTestWriteResult performTestWrite(MySqlSession &session, const ProbeInput &input,
                                      const ProbeRun &run, const MySqlServer &server)
{
    const QStringList statements = testWriteStatements(input, server);
    // Do not attempt the test write on a read-only server. It is probably a replica, and a local
    // write could add entries to its binary log that the primary server does not have.
    if (statements.isEmpty() || server.isVariableOn(u"read_only"_s) ||
        server.isVariableOn(u"innodb_read_only"_s))
        return {};
    const QStringList sessionSetupStatements{
        u"SET SESSION lock_wait_timeout = 1"_s,
        u"SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"_s};
    for (const QString &statement :
         sessionSetupStatements + statements + QStringList{u"ROLLBACK"_s}) {
        if (!session.query(statement))
            return {false, session.errorCode(), describeLastMySqlError(session, input, run)};
    }
    return {true};
}

QList<CheckResult> findIssuesThatBlockWrites(const ProbeInput &input, const MySqlServer &server)
{
    return findTestWriteIssues(server) + findNewMyIsamTableIssues(input, server) +
           findPrimaryKeyRequirementIssues(input, server) +
           findExistingMyIsamTableIssues(input, server) + findUnreplicableTableIssues(server);
}

QStringList innoDbConversionStatements(const MySqlServer &server)
{
    QStringList statements;
    for (const QString &table : server.myIsamTables)
        statements.append(u"ALTER TABLE %1 ENGINE=InnoDB;"_s.arg(table));
    return statements;
}

} // namespace das
