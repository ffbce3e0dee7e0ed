#include "probe/postgresql/postgresserver.h"

#include "export/databasesql.h"
#include "pack/jars.h"
#include "plan/databases.h"
#include "support/text.h"
#include "validate/ruletools.h"

#include <QJsonArray>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

QString quotedName(const QString &name)
{
    static const DatabaseType &type = *databaseTypeOf(u"jdbc:postgresql:"_s);
    return quotedIdentifier(type, name);
}

/// What keeps the account of a purpose from its tables; an empty summary where nothing does.
ProbeFault faultOf(const PostgresPlace &place)
{
    if (!place.found)
        return place.fault;
    const PostgresSchema &schema = *place.found;
    const QString inDatabase = Text::tr("As the owner of the database %1: ").arg(place.database);
    if (!schema.isThere)
        return {
            Text::tr("%1 has no schema %2 for %3")
                .arg(place.database, schema.name.isEmpty() ? u"public"_s : schema.name, place.user),
            inDatabase + u"CREATE SCHEMA %1 AUTHORIZATION %2"_s.arg(
                             quotedName(schema.name.isEmpty() ? place.user : schema.name),
                             quotedName(place.user))};
    const bool isByScript =
        place.tables == TableSource::ServerScript || place.tables == TableSource::MetricsScript;
    const bool needsTables = schema.tables == 0 || !isByScript;
    if (needsTables && !schema.takesTables)
        return {Text::tr("%1 cannot create tables in %2").arg(place.user, place.database),
                inDatabase + u"GRANT ALL ON SCHEMA %1 TO %2"_s.arg(quotedName(schema.name),
                                                                   quotedName(place.user))};
    if (schema.closedTables > 0)
        return {Text::tr("%1 cannot read and write %2 of the %3 tables in %4")
                    .arg(place.user, localNumber(schema.closedTables), localNumber(schema.tables),
                         place.database),
                inDatabase + u"GRANT ALL ON ALL TABLES IN SCHEMA %1 TO %2; "
                             "GRANT ALL ON ALL SEQUENCES IN SCHEMA %1 TO %2"_s.arg(
                                 quotedName(schema.name), quotedName(place.user))};
    return {};
}

/// Drivers before 42.2, and those for Java 6 and 7, know md5 only (seen with 9.3 to 42.7).
bool knowsScram(const JarSurvey &jar)
{
    return jar.version >= QVersionNumber(42, 2) && !jar.name().contains("jre6"_L1) &&
           !jar.name().contains("jre7"_L1);
}

} // namespace

CheckResult databasesVerdict(const ProbeInput &input, const PostgresServer &server)
{
    const QString &user = input.plan.connection().user;
    FoundDatabases found{
        server.databases.keys(),
        {},
        user,
        [&](const QString & /*database*/) {
            return server.accounts.value(user).mayCreateDatabases;
        },
        Text::tr(
            "Ask an administrator to run the SQL of das-setup databases, or ALTER ROLE %1 CREATEDB")
            .arg(quotedName(user))};
    for (const PostgresPlace &place : server.places) {
        if (place.found)
            found.tableCounts.insert(place.database, found.tableCounts[place.database].toInt() +
                                                         place.found->tables);
    }
    return databasesVerdict(input, found);
}

CheckResult rightsVerdict(const PostgresServer &server)
{
    if (server.databases.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Requires the databases")};
    ProbeFault first; // in words, the others by name
    QStringList databases;
    for (const PostgresPlace &place : server.places) {
        if (!server.databases.contains(place.database))
            continue;
        const ProbeFault fault = faultOf(place);
        if (fault.summary.isEmpty())
            continue;
        if (databases.isEmpty())
            first = fault;
        if (!databases.contains(place.database))
            databases.append(place.database);
    }
    const QJsonObject facts{{u"databases"_s, QJsonArray::fromStringList(databases)}};
    if (databases.size() > 1)
        first.summary +=
            u"; "_s + Text::tr("similar problems with %1").arg(listed(databases.mid(1)));
    if (!databases.isEmpty())
        return {ProbeStatus::Failed, first.summary, first.hint, facts};
    return {ProbeStatus::Passed,
            Text::tr("%1 has all privileges on every database").arg(listed(server.accounts.keys())),
            {},
            facts};
}

CheckResult encodingVerdict(const PostgresServer &server)
{
    QJsonObject databases;
    QStringList narrow;
    for (const PostgresPlace &place : server.places) {
        if (!server.databases.contains(place.database) || databases.contains(place.database))
            continue;
        const QString encoding = server.databases.value(place.database).encoding;
        databases.insert(place.database, QJsonObject{{u"characterSet"_s, encoding}});
        if (encoding != "UTF8"_L1 && place.tables == TableSource::ServerScript)
            narrow.append(u"%1 (%2)"_s.arg(place.database, encoding));
    }
    const QJsonObject facts{{u"databases"_s, databases}};
    if (!narrow.isEmpty())
        return {ProbeStatus::Warned,
                Text::tr("%1 cannot store all letters of user names").arg(listed(narrow)),
                Text::tr("Create the databases again with ENCODING 'UTF8' TEMPLATE template0"),
                facts};
    return {ProbeStatus::Passed,
            databases.isEmpty() ? Text::tr("The databases are missing")
                                : Text::tr("The character sets are correct"),
            {},
            facts};
}

CheckResult settingsVerdict(const ProbeInput &input, const PostgresServer &server)
{
    QJsonObject tables;
    QStringList scripts;
    for (const PostgresPlace &place : server.places) {
        const bool isThere = place.found && place.found->tables > 0;
        const QString script =
            tableScript(*input.plan.connection().type, profileOf(input), place.tables, false);
        tables.insert(place.database, isThere            ? u"there"_s
                                      : script.isEmpty() ? u"server"_s
                                                         : script);
        if (!isThere && !script.isEmpty() && !scripts.contains(script))
            scripts.append(script);
    }
    const QJsonObject facts{{u"tables"_s, tables}};
    const QString choice = urlOption(input.plan.connection().urlOptions, u"targetServerType"_s);
    if (!server.takesChanges && choice.isEmpty())
        return {ProbeStatus::Failed, Text::tr("The server is read-only"),
                Text::tr("Enter the primary server, not a standby. Or add targetServerType=primary "
                         "to the JDBC URL"),
                facts};
    constexpr int kKnowsOnConflict = 90500;
    const bool needsOnConflict =
        input.profile == nullptr || input.profile->traits.writeOptimizedStore;
    if (server.versionNumber < kKnowsOnConflict && needsOnConflict)
        return {
            ProbeStatus::Warned,
            Text::tr(
                "PostgreSQL %1 does not support ON CONFLICT, which Spark and the event store use")
                .arg(server.version),
            Text::tr("Use PostgreSQL 9.5 or newer"), facts};
    return {ProbeStatus::Passed,
            server.takesChanges ? Text::tr("PostgreSQL %1 is supported").arg(server.version)
                                : Text::tr("A standby, which the driver skips"),
            scripts.isEmpty()
                ? QString()
                : Text::tr("%1 or -Dsetup creates the tables").arg(scripts.join(u", "_s)),
            facts};
}

CheckResult connectionsVerdict(const ProbeInput &input, const PostgresServer &server)
{
    QMap<QString, int> ofAccounts;
    QMap<QString, int> ofDatabases;
    QSet<QString> purposes;
    for (const PostgresPlace &place : server.places) {
        if (purposes.contains(place.purpose)) // each node opens its own alone
            continue;
        purposes.insert(place.purpose);
        ++ofAccounts[place.user];
        if (place.purpose != "local"_L1)
            ++ofDatabases[place.database];
    }
    QList<ConnectionShare> shares;
    const auto add = [&shares](const QString &name, int limit, int pools, const QString &what) {
        const QString statement = u"ALTER %1 %2 CONNECTION LIMIT "_s.arg(what, quotedName(name));
        if (limit >= 0)
            shares.append({name, limit, pools, [statement](qsizetype most) {
                               return statement + QString::number(most);
                           }});
    };
    for (auto it = ofAccounts.cbegin(); it != ofAccounts.cend(); ++it)
        add(it.key(), server.accounts.value(it.key()).connections, *it, u"ROLE"_s);
    for (auto it = ofDatabases.cbegin(); it != ofDatabases.cend(); ++it)
        add(it.key(), server.databases.value(it.key()).connections, *it, u"DATABASE"_s);
    return connectionsVerdict(
        input,
        {server.maxConnections, server.others, connectionPools(input.profile, input.plan), shares,
         Text::tr("Set max_connections to %1 in postgresql.conf and restart the server")});
}

CheckResult driverVerdict(const ProbeInput &input, bool needsScram)
{
    const DatabaseConnection &server = input.plan.connection();
    const JarSurvey jar = surveyJar(server.driverJar);
    const QJsonObject facts{{u"driverClass"_s, server.driverClass},
                            {u"driverJar"_s, jar.name()},
                            {u"driverVersion"_s, jar.version.toString()}};
    const QString remedy = Text::tr(
        "Use PostgreSQL JDBC 42.2.29 with Java 8 on the nodes. For Java 7, SET password_encryption "
        "= 'md5', set the user's password again, and use md5 in pg_hba.conf");
    if (!needsScram)
        return {ProbeStatus::Passed, Text::tr("All drivers can sign in"), {}, facts};
    if (server.driverJar.isEmpty() || jar.version.isNull())
        return {ProbeStatus::Warned,
                Text::tr("The user has a SCRAM password, which not every driver supports"), remedy,
                facts};
    if (!knowsScram(jar))
        return {ProbeStatus::Failed,
                Text::tr("%1 does not support SCRAM passwords, which the user has").arg(jar.name()),
                remedy, facts};
    return {ProbeStatus::Passed, Text::tr("%1 supports the user's SCRAM password").arg(jar.name()),
            Text::tr("It requires Java 8 on the nodes"), facts};
}

} // namespace das
