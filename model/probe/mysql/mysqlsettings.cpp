#include "probe/mysql/mysqlserver.h"

#include "probe/databases/databaseplaces.h"
#include "support/text.h"
#include "validate/ruletools.h"

#include <QJsonArray>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

namespace das {

namespace {

/// Several things that a check found, as one; the worst decides.
CheckResult verdictOf(const QList<CheckResult> &notes, const QString &allIsWell,
                      const QString &advice, const QJsonObject &facts)
{
    if (notes.isEmpty())
        return {ProbeStatus::Passed, allIsWell, advice, facts};
    CheckResult verdict{ProbeStatus::Warned, {}, {}, facts};
    QStringList summaries;
    QStringList hints;
    for (const CheckResult &note : notes) {
        if (note.status == ProbeStatus::Failed)
            verdict.status = ProbeStatus::Failed;
        summaries.append(note.summary);
        if (!hints.contains(note.hint))
            hints.append(note.hint);
    }
    verdict.summary = summaries.join(u"; "_s);
    verdict.hint = hints.join(u". "_s);
    return verdict;
}

bool hasTable(const MySqlServer &server, const PlannedDatabase &database, const QStringList &anyOf)
{
    const QStringList tables = server.tables.value(server.schemaNamed(database.name));
    return std::ranges::any_of(anyOf, [&tables](const QString &name) {
        return tables.contains(name, Qt::CaseInsensitive);
    });
}

/// The first and the last part of the server's script: registry and users.
bool hasRegistry(const MySqlServer &server, const PlannedDatabase &database)
{
    return hasTable(server, database, {u"REG_PATH"_s});
}
bool hasUsers(const MySqlServer &server, const PlannedDatabase &database)
{
    return hasTable(server, database, {u"UM_USER"_s, u"UM_SYSTEM_USER"_s});
}

/// Whether the tables of the database's script are there already.
bool hasTables(const MySqlServer &server, const PlannedDatabase &database)
{
    switch (database.tables) {
    case TableSource::ServerScript:
        return hasRegistry(server, database) && hasUsers(server, database);
    case TableSource::MetricsScript:
        return hasTable(server, database, {u"METRIC_GAUGE"_s});
    case TableSource::Product:
    case TableSource::SparkScripts:
    case TableSource::Manual:
        break;
    }
    return false;
}

/// The stores of these versions keep events in MyISAM tables (facts: databases, kinds of table):
/// all of them up to 3.0.1, later the write-optimised one.
bool usesMyIsam(const ProbeInput &input)
{
    return !profileOf(input).traits.writeOptimizedStore ||
           input.plan.eventStore.kind == EventStoreKind::Database;
}

bool refusesZeroDates(const MySqlServer &server)
{
    return server.variables.value(u"sql_mode"_s).contains("NO_ZERO_DATE"_L1);
}

/// The longest index key of AN_FS_PATH in DAS 3.0.0, in characters (facts: databases, character
/// sets).
constexpr int kFileSystemKey = 256;
constexpr int kMyIsamKeyBytes = 1000;

bool holdsFileSystem(const ProbeInput &input, const PlannedDatabase &database)
{
    return profileOf(input).traits.analyticsFileSystem &&
           input.plan.eventStore.kind == EventStoreKind::Database &&
           database.name == input.plan.databases.eventStore.name;
}

/// A row of InnoDB and MyISAM has 65535 bytes at most: ten VARCHAR(4000) fit in latin1 only.
bool holdsWideRecords(const ProbeInput &input, const PlannedDatabase &database)
{
    return hasWideRecords(profileOf(input)) && database.tables == TableSource::Product;
}

/// What the character set of an existing database leads to; nothing where it fits.
std::optional<CheckResult> encodingNote(const ProbeInput &input, const MySqlServer &server,
                                        const PlannedDatabase &database)
{
    const QString name = server.schemaNamed(database.name);
    const QString characterSet = server.schemas.value(name).characterSet;
    const int bytes = server.bytesPerCharacter.value(characterSet, 1);
    if (bytes <= 1 || hasTables(server, database))
        return {};
    const QString hint = Text::tr("Before it has tables: ALTER DATABASE %1 CHARACTER SET latin1")
                             .arg(u'`' + QString(name).replace(u'`', u"``"_s) + u'`');
    const auto tooLong = [&](const QString &error) {
        return CheckResult{ProbeStatus::Failed,
                           Text::tr("%1 is %2: its tables would fail with error %3")
                               .arg(database.name, characterSet, error),
                           hint};
    };
    if (holdsWideRecords(input, database))
        return tooLong(u"1118"_s);
    if (holdsFileSystem(input, database) && kFileSystemKey * bytes > kMyIsamKeyBytes)
        return tooLong(u"1071"_s);
    if (database.tables == TableSource::SparkScripts) // keys of up to 8 texts
        return tooLong(u"1071"_s);
    if (database.tables != TableSource::ServerScript)
        return {};
    // MySQL 5.5 shortens the keys of utf8 by itself.
    if (!server.takesLongKeys() &&
        (bytes > 3 || server.version.isMariaDb || server.version.isMySqlFrom(5, 6)))
        return tooLong(server.variables.contains(u"innodb_large_prefix"_s) &&
                               !server.isOn(u"innodb_large_prefix"_s)
                           ? u"1071"_s
                           : u"1709"_s);
    if (!profileOf(input).traits.strictScript)
        return CheckResult{ProbeStatus::Warned,
                           Text::tr("%1 is %2, but the script of this version expects latin1")
                               .arg(database.name, characterSet),
                           hint};
    return {};
}

QList<CheckResult> replicationNotes(const ProbeInput &input, const MySqlServer &server)
{
    const QString provider = server.variables.value(u"wsrep_provider"_s);
    const bool isGalera =
        server.isOn(u"wsrep_on"_s) && !provider.isEmpty() && provider != "none"_L1;
    const bool isGroup = !server.variables.value(u"group_replication_group_name"_s).isEmpty();
    QList<CheckResult> notes;
    if (isGalera || isGroup)
        notes.append(
            {ProbeStatus::Warned,
             (usesMyIsam(input)
                  ? Text::tr("The server belongs to a %1, which does not replicate the MyISAM "
                             "tables of the stores")
                  : Text::tr("The server belongs to a %1, but some tables have no primary key"))
                 .arg(isGalera ? Text::tr("Galera cluster") : Text::tr("replication group")),
             Text::tr(
                 "Use a server with a simple replica, or the same cluster member for all nodes")});
    if (server.isOn(u"sql_require_primary_key"_s) || server.isOn(u"innodb_force_primary_key"_s))
        notes.append(
            {ProbeStatus::Warned,
             Text::tr("The server rejects tables without a primary key, which the scripts contain"),
             Text::tr("Turn off sql_require_primary_key or innodb_force_primary_key")});
    if (usesMyIsam(input) && server.variables.value(u"disabled_storage_engines"_s)
                                 .contains("MyISAM"_L1, Qt::CaseInsensitive))
        notes.append({ProbeStatus::Failed,
                      Text::tr("MyISAM is disabled on the server, but the stores use it"),
                      Text::tr("Remove MyISAM from disabled_storage_engines")});
    return notes;
}

/// Whether the account may write to a server that is read-only to others.
bool mayWriteAnyway(const MySqlServer &server)
{
    // From 10.11 on MariaDB's SUPER does not cover that.
    const bool isNewMariaDb =
        server.version.isMariaDb &&
        std::pair(server.version.major, server.version.minor) >= std::pair(10, 11);
    QStringList rights{u"ALL PRIVILEGES"_s, u"READ_ONLY ADMIN"_s, u"CONNECTION_ADMIN"_s};
    if (!isNewMariaDb)
        rights.append(u"SUPER"_s);
    return std::ranges::any_of(server.grants, [&rights](const MySqlGrant &grant) {
        return grant.database == "*"_L1 && !grant.isRevoked &&
               std::ranges::any_of(rights, [&grant](const QString &right) {
                   return grant.privileges.contains(right);
               });
    });
}

QList<CheckResult> readOnlyNotes(const MySqlServer &server)
{
    const bool isForAll = server.isOn(u"super_read_only"_s) || server.isOn(u"innodb_read_only"_s);
    if (!isForAll && !server.isOn(u"read_only"_s))
        return {};
    return {{isForAll || !mayWriteAnyway(server) ? ProbeStatus::Failed : ProbeStatus::Warned,
             Text::tr("The server is read-only"),
             Text::tr("Enter the primary server, not a replica, or turn off read_only")}};
}

/// Beyond half a minute the nodes and HBase fall out of step (facts: clustering, clocks).
QList<CheckResult> clockNotes(const MySqlServer &server)
{
    constexpr qint64 kHarmfulSeconds = 30;
    const qint64 seconds = std::abs(server.clockAheadSeconds);
    if (seconds <= kHarmfulSeconds)
        return {};
    const QString summary = server.clockAheadSeconds > 0
                                ? Text::tr("The server's clock is %1 ahead of this computer's")
                                : Text::tr("The server's clock is %1 behind this computer's");
    return {{ProbeStatus::Warned, summary.arg(secondsText(std::chrono::seconds(seconds))),
             Text::tr("Synchronize the clocks of all hosts (NTP)")}};
}

/// A script that broke off cannot be repeated (facts: databases, tables).
QList<CheckResult> halfScriptNotes(const MySqlServer &server, const PlannedDatabase &database)
{
    if (database.tables != TableSource::ServerScript || !hasRegistry(server, database) ||
        hasUsers(server, database))
        return {};
    return {{ProbeStatus::Warned,
             Text::tr("%1 contains only some of its tables: a script or -Dsetup was interrupted")
                 .arg(database.name),
             Text::tr("Drop %1 and create it again before you run its script").arg(database.name)}};
}

/// Where the script of 5.6 does not run, the one of 5.7 does; versions without it need a session
/// that allows zero dates (facts: databases, mysql scripts).
CheckResult zeroDateNote(const QString &script)
{
    const QString summary = Text::tr(
        "sql_mode contains NO_ZERO_DATE, so dbscripts/mysql.sql and -Dsetup fail with error 1067");
    return {
        ProbeStatus::Warned, summary,
        script != "dbscripts/mysql.sql"_L1
            ? Text::tr("Run %1 yourself before the first start, and do not use -Dsetup").arg(script)
            : Text::tr("Run %1 yourself before the first start, after SET SESSION sql_mode=''. Or "
                       "remove NO_ZERO_DATE from the server's sql_mode")
                  .arg(script)};
}

/// In latin1, and on connections of another character set, names lose most of the world's letters.
QString namesHint(const ProbeInput &input, const MySqlServer &server)
{
    const QString users = server.schemaNamed(input.plan.databases.users.name);
    const QString set = server.schemas.value(users).characterSet;
    if (users.isEmpty() || profileOf(input).id.isEmpty())
        return {};
    if (!set.startsWith("utf8"_L1))
        return profileOf(input).traits.strictScript && server.takesLongKeys()
                   ? Text::tr("User names can contain only Latin letters. To change this before it "
                              "has tables: ALTER DATABASE %1 CHARACTER SET utf8")
                         .arg(quotedIdentifier(*input.plan.connection().type, users))
                   : QString();
    if (server.variables.value(u"character_set_server"_s).startsWith("utf8"_L1) ||
        urlOption(input.plan.connection().urlOptions, u"characterEncoding"_s)
            .startsWith("utf"_L1, Qt::CaseInsensitive))
        return {};
    return Text::tr("User names can contain only Latin letters. To change this, add "
                    "characterEncoding=UTF-8 to the JDBC URL");
}

} // namespace

CheckResult encodingVerdict(const ProbeInput &input, const MySqlServer &server)
{
    QList<CheckResult> notes;
    QJsonObject databases;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString name = server.schemaNamed(database.name);
        if (name.isEmpty())
            continue;
        const MySqlSchema schema = server.schemas.value(name);
        databases.insert(database.name, QJsonObject{{u"characterSet"_s, schema.characterSet},
                                                    {u"collation"_s, schema.collation}});
        if (const std::optional<CheckResult> note = encodingNote(input, server, database))
            notes.append(*note);
    }
    const QJsonObject facts{
        {u"serverCharacterSet"_s, server.variables.value(u"character_set_server"_s)},
        {u"serverCollation"_s, server.variables.value(u"collation_server"_s)},
        {u"keyBytes"_s, server.takesLongKeys() ? 3072 : 767},
        {u"databases"_s, databases}};
    const QString allIsWell = databases.isEmpty()
                                  ? Text::tr("The databases are missing. das-setup creates them "
                                             "with the correct character set")
                                  : Text::tr("The character sets are correct");
    return verdictOf(notes, allIsWell, namesHint(input, server), facts);
}

CheckResult settingsVerdict(const ProbeInput &input, const MySqlServer &server)
{
    const ProductProfile &profile = profileOf(input);
    const bool isStrict = refusesZeroDates(server);
    // Its script has several columns with the current time, which 5.5 refuses.
    const bool takesNewScript =
        isStrict && (server.version.isMariaDb || server.version.isMySqlFrom(5, 6));
    QList<CheckResult> notes = readOnlyNotes(server);
    QJsonObject tables;
    QStringList scripts;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QString script =
            tableScript(*input.plan.connection().type, profile, database.tables, takesNewScript);
        const bool isThere = hasTables(server, database);
        tables.insert(database.name, isThere            ? u"there"_s
                                     : script.isEmpty() ? u"server"_s
                                                        : script);
        if (!isThere && !script.isEmpty() && !scripts.contains(script))
            scripts.append(script);
        notes += halfScriptNotes(server, database);
    }
    const QString ownScript = tableScript(*input.plan.connection().type, profile,
                                          TableSource::ServerScript, takesNewScript);
    if (isStrict && scripts.contains(ownScript))
        notes.append(zeroDateNote(ownScript));
    notes.append(replicationNotes(input, server));
    notes.append(clockNotes(server));
    const QJsonObject facts{
        {u"sqlMode"_s, server.variables.value(u"sql_mode"_s)},
        {u"lowerCaseTableNames"_s, server.number(u"lower_case_table_names"_s)},
        {u"clockAheadSeconds"_s, server.clockAheadSeconds},
        {u"storageEngine"_s, server.variables.value(u"default_storage_engine"_s)},
        {u"tables"_s, tables}};
    return verdictOf(notes, Text::tr("The server settings are correct"),
                     scripts.isEmpty()
                         ? QString()
                         : Text::tr("%1 or -Dsetup creates the tables").arg(scripts.join(u", "_s)),
                     facts);
}

} // namespace das
