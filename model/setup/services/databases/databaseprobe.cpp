#include "setup/services/databases/databaseclient.h"

#include "base/profile/ports.h"
#include "base/support/text.h"
#include "setup/rules/urlproblems.h"
#include "setup/services/blocking.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/jdbc/jdbcclient.h"
#include "setup/services/probecatalog.h"

namespace das {

namespace {

/// Returns all checks of a database connection test, in the order in which they are reported.
QList<CheckId> databaseChecks()
{
    return {CheckId::Server,
            CheckId::Tls,
            CheckId::SignIn,
            CheckId::Databases,
            CheckId::DatabasePrivileges,
            CheckId::CharacterSets,
            CheckId::Settings,
            CheckId::Connections,
            CheckId::Driver};
}

/// Reports whether `server` accepts a TCP connection, and returns that. Nothing is sent. A server
/// that accepts none gets the status `statusIfDown`.
bool checkServerAcceptsConnections(ProbeRun &run, const DatabaseConnection &server,
                                   State statusIfDown = State::Error)
{
    if (usesNamedInstance(server)) {
        run.skipRemainingChecks(Text::tr("Only the driver finds the port of a named instance"));
        return false;
    }
    if (ProbeSocket socket(run, server.host.trimmed(), server.port); !socket.connectToHost()) {
        const ProbeError fault = socket.fault(server.type->title);
        run.report(CheckId::Server, statusIfDown, fault.summary, fault.hint);
        run.skipRemainingChecks(Text::tr("Requires the server"));
        return false;
    }
    run.report(CheckId::Server, State::Passed,
               Text::tr("%1 accepts connections").arg(databaseHostAndPort(server)));
    return true;
}

/// Reports what the driver has shown about a named instance, and returns false if that is a
/// failure. The driver asks the browser service for its port (facts: databases, sql server).
bool checkInstanceWasFound(ProbeRun &run, const DatabaseConnection &server,
                           const DriverTest &driver)
{
    const QString name = server.host + u'\\' + server.instance;
    if (!driver.reply && driver.missingDatabases.isEmpty()) {
        run.report(CheckId::Server, State::NotChecked,
                   Text::tr("Only the driver finds the port of a named instance"));
    } else if (driver.reply && (driver.reply->kind == JdbcReply::Kind::Unreachable ||
                                driver.reply->sqlState.startsWith("08"_L1))) {
        run.failAndSkipRemaining(
            CheckId::Server,
            {driver.result.summary, Text::tr("Check the name of the instance, and that SQL Server "
                                             "Browser responds at the UDP port 1434")},
            Text::tr("Requires the server"));
        return false;
    } else {
        run.report(CheckId::Server, State::Passed, Text::tr("%1 accepts connections").arg(name));
    }
    return true;
}

/// Tests an Oracle or SQL Server host through its JDBC driver only. The driver signs in, but does
/// not look at the tables or the privileges. The tests of the other types use native clients.
void testThroughJdbcOnly(ProbeRun &run, const ProbeInput &input)
{
    const DatabaseConnection &server = input.plan.connection();
    if (!usesNamedInstance(server) && !checkServerAcceptsConnections(run, server))
        return;
    const DriverTest driver = testNodeDrivers(input, [&run](const ProbeInput &withDriver) {
        return testWithJdbcDriver(run, withDriver);
    });
    if (usesNamedInstance(server) && !checkInstanceWasFound(run, server, driver))
        return;
    using enum JdbcReply::Kind;
    const JdbcReply::Kind replyKind = driver.reply ? driver.reply->kind : OtherFailure;
    if (replyKind == PasswordRefused || replyKind == PasswordExpired)
        return run.failAndSkipRemaining(
            CheckId::SignIn,
            {driver.result.summary, replyKind == PasswordExpired
                                        ? driver.result.hint
                                        : Text::tr("Check the user and the password")},
            Text::tr("Requires the sign-in"));
    const QStringList &missing = driver.missingDatabases;
    if (replyKind == Connected || !missing.isEmpty())
        run.report(CheckId::SignIn, State::Passed, Text::tr("The driver has signed in"));
    else
        run.report(CheckId::SignIn, State::NotChecked, Text::tr("Requires the driver"));
    if (missing.isEmpty())
        run.report(CheckId::Databases, State::NotChecked,
                   Text::tr("DAS Setup does not check the tables and privileges on %1")
                       .arg(server.type->title));
    else
        run.report(
            CheckId::Databases,
            {.status = State::Warning,
             .summary = Text::tr("These databases are missing, or closed to this user: %1")
                            .arg(abbreviatedList(missing)),
             .hint = Text::tr("An administrator must create them with SQL"),
             .facts = {.databases = DatabaseInventory{.missing = missing, .notCreatable = missing},
                       .fix = SuggestedFix::RunSql}});
    reportResult(run, CheckId::Driver, driver.result);
}

/// Tests the host at `index` of a failover list. That it is down or read-only is no failure while
/// the driver would use another host that accepts writes.
void testHostOfList(ProbeRun &run, const QList<ProbeInput> &hosts, qsizetype index)
{
    ProbeInput input = hosts[index];
    const DatabaseType &type = *input.plan.connection().type;
    const DatabaseClient client = databaseClientFor(type);
    if (hosts.size() == 1 || client.isPrimary == nullptr)
        return client.test(run, input);
    QList<ProbeResult<bool>> answers(hosts.size());
    runInParallel(hosts.size(), [&](qsizetype i) {
        ProbeRun shortRun = run.withSeparateTimeout(run.budget() / 2);
        answers[i] = client.isPrimary(shortRun, hosts[i]);
    });
    // Connector/J does not skip a read-only server (facts: databases, several hosts).
    const auto used = std::ranges::find_if(answers, [&type](const ProbeResult<bool> &answer) {
        return answer && (*answer || isMySql(type));
    });
    const qsizetype usedIndex = used - answers.begin();
    input.isSpareHost = used != answers.end() && **used && usedIndex != index;
    const ProbeResult<bool> &answer = answers[index];
    if (!input.isSpareHost || answer || answer.error().kind != ProbeError::Kind::Unreachable)
        return client.test(run, input);
    run.report(CheckId::Server, State::Warning, answer.error().summary,
               Text::tr("%1 works, but could not fail over to this server")
                   .arg(databaseHostAndPort(hosts[usedIndex].plan.connection())));
    run.skipRemainingChecks(Text::tr("Requires the server"));
}

/// Returns a test that fails without contacting a server, because it would have to guess which one
/// the URL means.
ProbeTask failingTaskFor(const MalformedUrl &url)
{
    const auto reportFault = [url](ProbeRun &run) {
        run.failAndSkipRemaining(CheckId::Server, {url.message, url.remedy},
                                 Text::tr("Requires the server"));
    };
    return {.service = ServiceId::Databases,
            .target = url.planKey,
            .where = url.planKey,
            .checks = databaseChecks(),
            .hosts = {},
            .secrets = {},
            .run = reportFault,
            .runWithoutSignIn = reportFault};
}

} // namespace

DatabaseClient databaseClientFor(const DatabaseType &type)
{
    if (isMySql(type))
        return mySqlClient();
    if (type.name == "postgresql"_L1)
        return postgresClient();
    return {{CheckId::Server, CheckId::SignIn, CheckId::Databases, CheckId::Driver},
            testThroughJdbcOnly};
}

QList<ProbeTask> databaseTestTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    for (const MalformedUrl &url : findMalformedUrls(input.plan))
        tasks.append(failingTaskFor(url));
    if (!tasks.isEmpty())
        return tasks;
    for (const ProbeInput &server : splitInputByServer(input)) {
        const DatabaseClient client = databaseClientFor(*server.plan.connection().type);
        QList<CheckId> checks = databaseChecks();
        checks.removeIf([&client](CheckId check) {
            return !client.checks.isEmpty() && !client.checks.contains(check);
        });
        QList<ProbeInput> hosts = splitInputByHost(server);
        hosts.removeIf([](const ProbeInput &host) {
            return host.plan.connection().host.isEmpty() ||
                   !isValidPortNumber(host.plan.connection().port);
        });
        for (qsizetype i = 0; i < hosts.size(); ++i) {
            const DatabaseConnection &connection = hosts.at(i).plan.connection();
            tasks.append({ServiceId::Databases, databaseHostAndPort(connection),
                          connectionPlanKey(connection, "host"_L1), checks,
                          plannedHostAddresses(input.plan), allPasswords(server),
                          [hosts, i](ProbeRun &run) { testHostOfList(run, hosts, i); }});
            // Only a sign-in shows whether the driver needs this host of a failover list.
            const auto statusIfDown = hosts.size() > 1 ? State::Warning : State::Error;
            tasks.last().runWithoutSignIn = [connection, statusIfDown](ProbeRun &run) {
                checkServerAcceptsConnections(run, connection, statusIfDown);
            };
        }
    }
    return tasks;
}

} // namespace das
