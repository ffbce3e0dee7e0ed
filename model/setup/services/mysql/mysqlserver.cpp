#include "setup/services/mysql/mysqlserver.h"

#include "base/plan/databases.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Quotes a user@host name for a GRANT statement, such as 'das'@'10.%'.
QString quotedAccount(const QString &account)
{
    const auto quote = [](QString part) { return u'\'' + part.replace(u'\'', u"''"_s) + u'\''; };
    return quote(account.section(u'@', 0, -2)) + u'@' + quote(account.section(u'@', -1));
}

/// Returns the target of a GRANT statement for all tables of a database, such as "`regdb`.*".
/// Escapes _ and % if the server treats them as wildcards.
QString quotedGrantTarget(const QString &database, const GrantMatchRules &matchRules)
{
    QString escapedDatabaseName = database;
    if (!matchRules.areWildcardsDisabled)
        escapedDatabaseName.replace(u'_', u"\\_"_s).replace(u'%', u"\\%"_s);
    return u'`' + escapedDatabaseName.replace(u'`', u"``"_s) + u"`.*"_s;
}

bool userMayCreateDatabase(const MySqlServer &server, const QString &database)
{
    return missingPrivileges(server.grants, database, {u"CREATE"_s}, server.grantMatchRules())
        .isEmpty();
}

/// Returns the first two planned database names that differ only in case, as text such as "Regdb
/// and regdb". Returns an empty string if there are none.
QString findNamesDifferingOnlyInCase(const QList<PlannedDatabase> &databasesInPlan)
{
    for (qsizetype i = 0; i < databasesInPlan.size(); ++i) {
        for (qsizetype j = 0; j < i; ++j) {
            if (databasesInPlan.at(i).name.compare(databasesInPlan.at(j).name,
                                                   Qt::CaseInsensitive) == 0)
                return Text::tr("%1 and %2")
                    .arg(databasesInPlan.at(j).name, databasesInPlan.at(i).name);
        }
    }
    return {};
}

CheckResult nameCollisionFailure(const MySqlServer &server, const QString &names,
                                 const ProbeFacts &facts)
{
    return {State::Error,
            Text::tr("%1 are the same database on this server").arg(names),
            Text::tr("Names are not case-sensitive there (lower_case_table_names is %1). Use "
                     "different names")
                .arg(server.number(u"lower_case_table_names"_s)),
            {},
            facts};
}

} // namespace

bool MySqlServer::isVariableOn(const QString &variable) const
{
    const QString value = variables.value(variable);
    return value.compare("ON"_L1, Qt::CaseInsensitive) == 0 || value == "1"_L1;
}

int MySqlServer::number(const QString &variable) const
{
    return variables.value(variable).toInt();
}

GrantMatchRules MySqlServer::grantMatchRules() const
{
    return {hasCaseInsensitiveNames(), isVariableOn(u"partial_revokes"_s)};
}

QString MySqlServer::findSchemaName(const QString &name) const
{
    if (schemas.contains(name))
        return name;
    for (auto it = schemas.cbegin(); hasCaseInsensitiveNames() && it != schemas.cend(); ++it) {
        if (it.key().compare(name, Qt::CaseInsensitive) == 0)
            return it.key();
    }
    return {};
}

bool MySqlServer::hasAnyOfTables(const PlannedDatabase &database,
                                 const QStringList &tableNames) const
{
    const QStringList existingNames = tables.value(findSchemaName(database.name));
    return std::ranges::any_of(tableNames, [&existingNames](const QString &name) {
        return existingNames.contains(name, Qt::CaseInsensitive);
    });
}

bool MySqlServer::hasTables(const PlannedDatabase &database, TableCreationMethod kind) const
{
    switch (kind) {
    case TableCreationMethod::ServerScript:
        return hasAnyOfTables(database, {u"REG_PATH"_s}) &&
               hasAnyOfTables(database, {u"UM_USER"_s, u"UM_SYSTEM_USER"_s});
    case TableCreationMethod::MetricsScript:
        return hasAnyOfTables(database, {u"METRIC_GAUGE"_s});
    case TableCreationMethod::ScheduledSparkScripts:
        // Spark cannot create this table in an unsuitable character set, unlike some of the others.
        return hasAnyOfTables(database, {u"API_REQUEST_SUMMARY"_s});
    case TableCreationMethod::Manual:
        return hasAnyOfTables(database, {u"LOCATION"_s});
    case TableCreationMethod::CreatedAtRuntime:
        break;
    }
    return false;
}

bool MySqlServer::supportsLongIndexKeys() const
{
    const QString defaultRowFormat = variables.value(u"innodb_default_row_format"_s).toLower();
    const bool rowFormatAllowsLongIndexKeys =
        defaultRowFormat == "dynamic"_L1 || defaultRowFormat == "compressed"_L1;
    return rowFormatAllowsLongIndexKeys && (!variables.contains(u"innodb_large_prefix"_s) ||
                                            isVariableOn(u"innodb_large_prefix"_s));
}

bool MySqlServer::refusesZeroDates() const
{
    return variables.value(u"sql_mode"_s).contains("NO_ZERO_DATE"_L1);
}

bool MySqlServer::needsMySql57TableScript() const
{
    // WSO2 has a special table creation script for servers that reject the date 0000-00-00. That
    // script does not work on MySQL 5.5, where only one column per table may default to the current
    // time.
    return refusesZeroDates() && (version.isMariaDb || version.isMySqlAtLeast(5, 6));
}

bool MySqlServer::usesGroupReplication() const
{
    return !variables.value(u"group_replication_group_name"_s).isEmpty();
}

bool MySqlServer::isGaleraWithoutMyIsam() const
{
    const QString provider = variables.value(u"wsrep_provider"_s);
    return isVariableOn(u"wsrep_on"_s) && !provider.isEmpty() && provider != "none"_L1 &&
           !isVariableOn(u"wsrep_replicate_myisam"_s) &&
           !variables.value(u"wsrep_mode"_s).contains("REPLICATE_MYISAM"_L1);
}

bool MySqlServer::requiresPrimaryKeys() const
{
    return usesGroupReplication() || isVariableOn(u"sql_require_primary_key"_s) ||
           isVariableOn(u"innodb_force_primary_key"_s);
}

bool MySqlServer::supportsInvisibleColumns() const
{
    return QVersionNumber(version.major, version.minor, version.patch) >=
           (version.isMariaDb ? QVersionNumber(10, 3, 3) : QVersionNumber(8, 0, 23));
}

CheckResult checkDatabasesExist(const ProbeInput &input, const MySqlServer &server)
{
    const QList<PlannedDatabase> databasesInPlan = plannedDatabases(input.plan);
    DatabasesFoundOnServer serverDatabases{server.schemas.keys(), {}, server.account};
    serverDatabases.mayCreate = [&server](const QString &name) {
        return userMayCreateDatabase(server, name);
    };
    serverDatabases.hidesInaccessibleDatabases = true;
    serverDatabases.hasTablesOfPlaces = !server.placeColumns.isEmpty();
    for (const PlannedDatabase &database : databasesInPlan) {
        if (const QString schema = server.findSchemaName(database.name); !schema.isEmpty()) {
            serverDatabases.names.append(database.name);
            serverDatabases.tableCounts.insert(database.name,
                                               int(server.tables.value(schema).size()));
        } else if (serverDatabases.fixHint.isEmpty() &&
                   !userMayCreateDatabase(server, database.name)) {
            serverDatabases.fixHint =
                Text::tr("Ask an administrator to run the SQL that creates the databases, "
                         "and then: GRANT ALL PRIVILEGES ON %1 TO %2")
                    .arg(quotedGrantTarget(database.name, server.grantMatchRules()),
                         quotedAccount(server.account));
        }
    }
    const CheckResult existenceResult = checkDatabasesExist(input, serverDatabases);
    const QString collidingNamesText = server.hasCaseInsensitiveNames()
                                           ? findNamesDifferingOnlyInCase(databasesInPlan)
                                           : QString();
    return collidingNamesText.isEmpty()
               ? existenceResult
               : nameCollisionFailure(server, collidingNamesText, existenceResult.facts);
}

CheckResult checkPrivileges(const ProbeInput &input, const MySqlServer &server)
{
    QStringList databases;
    QStringList allMissingPrivileges;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QStringList privilegesNotGranted = missingPrivileges(
            server.grants, database.name, requiredTablePrivileges(), server.grantMatchRules());
        if (privilegesNotGranted.isEmpty())
            continue;
        databases.append(database.name);
        allMissingPrivileges += privilegesNotGranted;
    }
    allMissingPrivileges.removeDuplicates();
    QVariantMap details{{u"account"_s, server.account},
                        {u"missing"_s, allMissingPrivileges},
                        {u"databases"_s, databases}};
    if (allMissingPrivileges.isEmpty())
        return {State::Passed,
                Text::tr("%1 has all privileges on every database").arg(server.account),
                {},
                details};
    return {
        State::Error,
        Text::tr("%1 needs the privileges %2 on %3")
            .arg(server.account, allMissingPrivileges.join(u", "_s), abbreviatedList(databases)),
        Text::tr("For each of them: GRANT ALL PRIVILEGES ON %1 TO %2")
            .arg(quotedGrantTarget(databases.first(), server.grantMatchRules()),
                 quotedAccount(server.account)),
        details};
}

CheckResult checkConnectionLimits(const ProbeInput &input, const MySqlServer &server)
{
    // One connection is subtracted, because Threads_connected includes the connection of this test.
    const qsizetype otherClientConnectionCount =
        std::max(0, server.status.value(u"threads_connected"_s).toInt() - 1);
    const int connectionPoolsPerNode = connectionPoolCount(input.profile, input.plan);
    const UserOrDatabaseConnectionLimit userConnectionLimit{
        server.account, server.maxUserConnections, connectionPoolsPerNode, [](qsizetype limit) {
            return Text::tr("Increase MAX_USER_CONNECTIONS of the user to %1").arg(limit);
        }};
    return checkConnectionLimits(input, {server.number(u"max_connections"_s),
                                         otherClientConnectionCount,
                                         connectionPoolsPerNode,
                                         {userConnectionLimit},
                                         Text::tr("Set max_connections to %1 in my.cnf")});
}

} // namespace das
