#include "probe/mysql/mysqlserver.h"

#include "plan/databases.h"
#include "support/text.h"

#include <QJsonArray>

#include <algorithm>

namespace das {

namespace {

/// The account as GRANT takes it: 'das'@'10.%'.
QString quotedAccount(const QString &account)
{
    const auto quoted = [](QString part) { return u'\'' + part.replace(u'\'', u"''"_s) + u'\''; };
    return quoted(account.section(u'@', 0, -2)) + u'@' + quoted(account.section(u'@', -1));
}

/// A database as the target of a grant, in which _ and % would stand for anything.
QString grantTarget(const QString &database, const GrantNames &names)
{
    QString escaped = database;
    if (!names.literal)
        escaped.replace(u'_', u"\\_"_s).replace(u'%', u"\\%"_s);
    return u'`' + escaped.replace(u'`', u"``"_s) + u"`.*"_s;
}

bool mayCreate(const MySqlServer &server, const QString &database)
{
    return missingRights(server.grants, database, {u"CREATE"_s}, server.grantNames()).isEmpty();
}

/// Names of the plan that are one database where case does not count: "Regdb and regdb"; empty if
/// there are none.
QString sameWithoutCase(const QList<PlannedDatabase> &planned)
{
    for (qsizetype i = 0; i < planned.size(); ++i) {
        for (qsizetype j = 0; j < i; ++j) {
            if (planned.at(i).name.compare(planned.at(j).name, Qt::CaseInsensitive) == 0)
                return Text::tr("%1 and %2").arg(planned.at(j).name, planned.at(i).name);
        }
    }
    return {};
}

CheckResult sameNameVerdict(const MySqlServer &server, const QString &names,
                            const QJsonObject &facts)
{
    return {ProbeStatus::Failed, Text::tr("%1 are the same database on this server").arg(names),
            Text::tr("Names are not case-sensitive there (lower_case_table_names is %1). Use "
                     "different names")
                .arg(server.number(u"lower_case_table_names"_s)),
            facts};
}

} // namespace

bool MySqlServer::isOn(const QString &variable) const
{
    const QString value = variables.value(variable);
    return value.compare("ON"_L1, Qt::CaseInsensitive) == 0 || value == "1"_L1;
}

int MySqlServer::number(const QString &variable) const
{
    return variables.value(variable).toInt();
}

GrantNames MySqlServer::grantNames() const
{
    return {ignoresCase(), isOn(u"partial_revokes"_s)};
}

QString MySqlServer::schemaNamed(const QString &name) const
{
    if (schemas.contains(name))
        return name;
    for (auto it = schemas.cbegin(); ignoresCase() && it != schemas.cend(); ++it) {
        if (it.key().compare(name, Qt::CaseInsensitive) == 0)
            return it.key();
    }
    return {};
}

bool MySqlServer::takesLongKeys() const
{
    const QString format = variables.value(u"innodb_default_row_format"_s).toLower();
    const bool isLong = format == "dynamic"_L1 || format == "compressed"_L1;
    return isLong &&
           (!variables.contains(u"innodb_large_prefix"_s) || isOn(u"innodb_large_prefix"_s));
}

CheckResult databasesVerdict(const ProbeInput &input, const MySqlServer &server)
{
    const QList<PlannedDatabase> planned = plannedDatabases(input.plan);
    FoundDatabases found{server.schemas.keys(), {}, server.account};
    found.mayCreate = [&server](const QString &name) { return mayCreate(server, name); };
    found.hidesOthers = true;
    for (const PlannedDatabase &database : planned) {
        if (const QString schema = server.schemaNamed(database.name); !schema.isEmpty()) {
            found.names.append(database.name);
            found.tableCounts.insert(database.name, server.tables.value(schema).size());
        } else if (found.remedy.isEmpty() && !mayCreate(server, database.name)) {
            found.remedy = Text::tr("Ask an administrator to run the SQL of das-setup databases, "
                                    "and then: GRANT ALL PRIVILEGES ON %1 TO %2")
                               .arg(grantTarget(database.name, server.grantNames()),
                                    quotedAccount(server.account));
        }
    }
    const CheckResult verdict = databasesVerdict(input, found);
    const QString same = server.ignoresCase() ? sameWithoutCase(planned) : QString();
    return same.isEmpty() ? verdict : sameNameVerdict(server, same, verdict.facts);
}

CheckResult rightsVerdict(const ProbeInput &input, const MySqlServer &server)
{
    QStringList databases;
    QStringList lacking;
    for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
        const QStringList missing =
            missingRights(server.grants, database.name, rightsForTables(), server.grantNames());
        if (missing.isEmpty())
            continue;
        databases.append(database.name);
        lacking += missing;
    }
    lacking.removeDuplicates();
    QJsonObject facts{{u"account"_s, server.account},
                      {u"missing"_s, QJsonArray::fromStringList(lacking)},
                      {u"databases"_s, QJsonArray::fromStringList(databases)}};
    if (lacking.isEmpty())
        return {ProbeStatus::Passed,
                Text::tr("%1 has all privileges on every database").arg(server.account),
                {},
                facts};
    return {ProbeStatus::Failed,
            Text::tr("%1 needs the privileges %2 on %3")
                .arg(server.account, lacking.join(u", "_s), listed(databases)),
            Text::tr("For each of them: GRANT ALL PRIVILEGES ON %1 TO %2")
                .arg(grantTarget(databases.first(), server.grantNames()),
                     quotedAccount(server.account)),
            facts};
}

CheckResult connectionsVerdict(const ProbeInput &input, const MySqlServer &server)
{
    // One of those connected is this test.
    const qsizetype others = std::max(0, server.status.value(u"threads_connected"_s).toInt() - 1);
    const int pools = connectionPools(input.profile, input.plan);
    const ConnectionShare account{
        server.account, server.userConnections, pools, [](qsizetype most) {
            return Text::tr("Increase MAX_USER_CONNECTIONS of the user to %1").arg(most);
        }};
    return connectionsVerdict(input, {server.number(u"max_connections"_s),
                                      others,
                                      pools,
                                      {account},
                                      Text::tr("Set max_connections to %1 in my.cnf")});
}

} // namespace das
