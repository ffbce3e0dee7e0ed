#include "services/databases/databaseclient.h"

#include "rules/ruletools.h"
#include "services/databases/databasehosts.h"
#include "services/jdbc/jdbcclient.h"
#include "services/probecatalog.h"
#include "support/text.h"

namespace das {

namespace {

const QString kDriverCheckId{u"driver"_s};

/// Returns all checks of a database connection test, in the order in which they are reported.
QList<ProbeCheck> databaseChecks()
{
    return {{kServerCheckId, Text::tr("Server")},  {kTlsCheckId, Text::tr("Encryption")},
            {kSignInCheckId, Text::tr("Sign-in")}, {u"databases"_s, Text::tr("Databases")},
            {u"rights"_s, Text::tr("Privileges")}, {u"encoding"_s, Text::tr("Character sets")},
            {u"settings"_s, Text::tr("Settings")}, {u"connections"_s, Text::tr("Connections")},
            {kDriverCheckId, Text::tr("Driver")}};
}

/// Tests an Oracle server through its JDBC driver only. The other database tests use native client
/// libraries, but Debian does not package one for Oracle.
void testOracle(ProbeRun &run, const ProbeInput &input)
{
    if (!checkServerReachable(run, input.plan.connection()))
        return;
    if (const auto driverResult = testWithJdbcDriver(run, input))
        return reportResult(run, kDriverCheckId, *driverResult);
    run.report(kDriverCheckId, ProbeStatus::Warned, Text::tr("User and databases were not tested"),
               Text::tr("Install Java on this computer, and choose the JDBC driver in the plan"));
}

QList<ProbeTask> createDatabaseTestTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    for (const ProbeInput &serverInput :
         splitInputByServer(input, FailoverHostSelection::AllHosts)) {
        const DatabaseConnection &server = serverInput.plan.connection();
        if (server.host.isEmpty() || !isValidPortNumber(server.port))
            continue;
        const DatabaseClient client = databaseClientFor(*server.type);
        QList<ProbeCheck> checks = databaseChecks();
        checks.removeIf([&client](const ProbeCheck &check) {
            return !client.checks.isEmpty() && !client.checks.contains(check.id);
        });
        tasks.append({kDatabaseProbeName, databaseHostAndPort(server),
                      connectionPlanKey(server, "host"_L1), checks,
                      plannedHostAddresses(input.plan), allPasswords(serverInput),
                      [serverInput, client](ProbeRun &run) { client.test(run, serverInput); }});
    }
    return tasks;
}

} // namespace

DatabaseClient databaseClientFor(const DatabaseType &type)
{
    if (isMySql(type))
        return mySqlClient();
    if (type.name == "postgresql"_L1)
        return postgresClient();
    return type.name == "sqlserver"_L1
               ? sqlServerClient()
               : DatabaseClient{{kServerCheckId, kDriverCheckId}, testOracle, nullptr};
}

std::optional<QString> checkServerReachable(ProbeRun &run, const DatabaseConnection &server)
{
    ProbeSocket socket(run, server.host.trimmed(), server.port);
    if (socket.connectToHost()) {
        run.report(kServerCheckId, ProbeStatus::Passed,
                   Text::tr("%1 accepts connections").arg(databaseHostAndPort(server)));
        return socket.address();
    }
    run.failAndSkipRemaining(kServerCheckId, socket.fault(server.type->title),
                             Text::tr("Requires the server"));
    return std::nullopt;
}

Probe databaseProbe()
{
    return {kDatabaseProbeName, Text::tr("Databases"), createDatabaseTestTasks};
}

} // namespace das
