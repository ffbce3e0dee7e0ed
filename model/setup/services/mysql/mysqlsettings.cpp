#include "setup/services/mysql/mysqlserver.h"

#include "base/support/text.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/mysql/mysqlwrites.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace das {

namespace {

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
        return {{State::Warning, Text::tr("The server is read-only"),
                 Text::tr("The driver does not skip a read-only server. After a failover, writes "
                          "fail until you turn off read_only")}};
    return {{isReadOnlyEvenForAdmins || !userCanBypassReadOnlyMode(server) ? State::Error
                                                                           : State::Warning,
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
    return {{State::Warning, summary.arg(formatSeconds(std::chrono::seconds(clockSkewSeconds))),
             Text::tr("Synchronize the clocks of all hosts (NTP)")}};
}

/// Warns if a database that is not empty lacks the tables of `missingScripts`. An SQL script that
/// was interrupted cannot be run a second time (facts: databases, tables).
QList<CheckResult> warnIfSomeTablesAreMissing(const MySqlServer &server,
                                              const PlannedDatabase &database,
                                              const QStringList &missingScripts)
{
    if (missingScripts.isEmpty() ||
        server.tables.value(server.findSchemaName(database.name)).isEmpty())
        return {};
    if (!database.has(TableCreationMethod::ServerScript) ||
        !server.hasAnyOfTables(database, {u"REG_PATH"_s}) ||
        server.hasTables(database, TableCreationMethod::ServerScript))
        return {otherTablesWarning(database.name, missingScripts.join(u", "_s))};
    return {{State::Warning,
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
    return {State::Warning, summary, hint.arg(script)};
}

} // namespace

CheckResult checkServerSettings(const ProbeInput &input, const MySqlServer &server)
{
    const ProductProfile &profile = productProfileOrDefault(input);
    const bool usesMySql57TableScript = server.needsMySql57TableScript();
    QList<CheckResult> issues = findReadOnlyIssues(input, server) + findUrlParameterIssues(input);
    QVariantMap tableStatusByDatabase;
    QStringList scriptsToRun;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        bool hasScript = false;
        QStringList missingScripts;
        for (const TableCreationMethod tables : database.tableKinds) {
            const QString script = tableCreationScriptPath(*input.plan.connection().type, profile,
                                                           tables, usesMySql57TableScript);
            hasScript = hasScript || !script.isEmpty();
            if (!script.isEmpty() && !server.hasTables(database, tables))
                missingScripts.append(script);
        }
        tableStatusByDatabase.insert(database.name,
                                     missingScripts.value(0, hasScript ? u"there"_s : u"server"_s));
        scriptsToRun += missingScripts;
        issues += warnIfSomeTablesAreMissing(server, database, missingScripts);
    }
    scriptsToRun.removeDuplicates();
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
    QVariantMap details{{u"sqlMode"_s, server.variables.value(u"sql_mode"_s)},
                        {u"lowerCaseTableNames"_s, server.number(u"lower_case_table_names"_s)},
                        {u"clockAheadSeconds"_s, server.clockAheadSeconds},
                        {u"storageEngine"_s, server.variables.value(u"default_storage_engine"_s)},
                        {u"acceptedWrite"_s, server.testWriteResult.wasAccepted},
                        {u"tables"_s, tableStatusByDatabase}};
    if (const QStringList conversion = innoDbConversionStatements(server); !conversion.isEmpty())
        details.insert(u"conversion"_s, conversion);
    return combineIssues(
        issues,
        server.testWriteResult.wasAccepted
            ? Text::tr("The server settings are correct, and a test write succeeded")
            : Text::tr("The server settings are correct, but no write was tested"),
        scriptsToRun.isEmpty()
            ? QString()
            : Text::tr("%1 or -Dsetup creates the tables").arg(scriptsToRun.join(u", "_s)),
        details);
}

} // namespace das
