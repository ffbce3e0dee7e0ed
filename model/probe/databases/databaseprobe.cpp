#include "probe/databases/databaseclient.h"

#include "probe/databases/databaseplaces.h"
#include "probe/jdbc/jdbcclient.h"
#include "probe/probecatalog.h"
#include "support/text.h"
#include "validate/ruletools.h"

namespace das {

namespace {

const QString kDriver{u"driver"_s};

/// In the order of their reports.
QList<ProbeCheck> databaseChecks()
{
    return {{kServer, Text::tr("Server")},         {kTls, Text::tr("Encryption")},
            {kSignIn, Text::tr("Sign-in")},        {u"databases"_s, Text::tr("Databases")},
            {u"rights"_s, Text::tr("Privileges")}, {u"encoding"_s, Text::tr("Character sets")},
            {u"settings"_s, Text::tr("Settings")}, {u"connections"_s, Text::tr("Connections")},
            {kDriver, Text::tr("Driver")}};
}

/// Debian has no client for it.
void testOracle(ProbeRun &run, const ProbeInput &input)
{
    if (!reachServer(run, input.plan.connection()))
        return;
    if (const auto driver = jdbcVerdict(run, input))
        return report(run, kDriver, *driver);
    run.report(kDriver, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
               Text::tr("Install Java on this computer, and choose the JDBC driver in the plan"));
}

QList<ProbeTask> databaseTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    for (const ProbeInput &part : inputsByServer(input, HostsAsked::All)) {
        const DatabaseConnection &server = part.plan.connection();
        if (server.host.isEmpty() || !isPort(server.port))
            continue;
        const DatabaseClient client = clientOf(*server.type);
        QList<ProbeCheck> checks = databaseChecks();
        checks.removeIf([&client](const ProbeCheck &check) {
            return !client.checks.isEmpty() && !client.checks.contains(check.id);
        });
        tasks.append({kDatabaseProbe, databaseTarget(server), connectionKey(server, "host"_L1),
                      checks, hostsOfPlan(input.plan), passwordsOf(part),
                      [part, client](ProbeRun &run) { client.test(run, part); }});
    }
    return tasks;
}

} // namespace

DatabaseClient clientOf(const DatabaseType &type)
{
    if (isMySql(type))
        return mySqlClient();
    if (type.name == "postgresql"_L1)
        return postgresClient();
    return type.name == "sqlserver"_L1 ? sqlServerClient()
                                       : DatabaseClient{{kServer, kDriver}, testOracle, nullptr};
}

std::optional<QString> reachServer(ProbeRun &run, const DatabaseConnection &server)
{
    ProbeSocket socket(run, server.host.trimmed(), server.port);
    if (socket.connectToHost()) {
        run.report(kServer, ProbeStatus::Passed,
                   Text::tr("%1 accepts connections").arg(databaseTarget(server)));
        return socket.address();
    }
    run.giveUp(kServer, socket.fault(server.type->title), Text::tr("Requires the server"));
    return std::nullopt;
}

Probe databaseProbe()
{
    return {kDatabaseProbe, Text::tr("Databases"), databaseTasks};
}

} // namespace das
