#include "setup/services/jdbc/nodesignin.h"

#include "base/pack/jars.h"
#include "base/plan/databaseservers.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/services/databases/databaseclient.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/jdbc/jdbchelper.h"
#include "setup/services/mysql/mysqltls.h"
#include "setup/services/proberunner.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the datasources with which a node signs in: one of the plan, and one for a database that
/// every server has, because the first one may not exist yet.
QList<PlannedDatasource> datasourcesForNodeSignIn(const ProbeInput &server)
{
    const DatabaseConnection &connection = server.plan.connection();
    QList<PlannedDatasource> datasources = plannedDatasources(server);
    datasources.removeIf([&connection](const PlannedDatasource &datasource) {
        return datasource.user != connection.user;
    });
    datasources = datasources.mid(0, 1);
    if (!datasources.isEmpty() && canCreateDatabases(*connection.type))
        datasources.append(datasourceIn(server, isMySql(*connection.type) ? u"information_schema"_s
                                                                          : u"postgres"_s));
    for (PlannedDatasource &datasource : datasources)
        datasource.url = withPlannedAddresses(datasource.url, server.plan);
    return datasources;
}

/// Returns true if the node's server may connect in spite of the failure `reply`.
bool mayServerConnectAnyway(const ProbeInput &server, const JdbcReply &reply)
{
    // The host check has tested the network already, and reports a closed port itself.
    if (reply.kind == JdbcReply::Kind::Unreachable)
        return true;
    const ClusterPlan &plan = server.plan;
    const bool isImported = std::ranges::any_of(plan.nodes, &NodePlan::wasImported);
    // The test knows only the usual truststore, and connects to an address in place of a name.
    if (reply.kind == JdbcReply::Kind::UntrustedCertificate)
        return isImported || plannedHostAddresses(plan).contains(plan.connection().host);
    // An imported node keeps the passwords of such files in its URL, and the plan lacks them.
    return isImported && reply.kind == JdbcReply::Kind::OtherFailure &&
           !storesNamedIn(plannedDatasources(server).value(0).url).isEmpty();
}

QString nodeSignInHint(const JdbcReply &reply)
{
    if (const std::optional<QString> remedy = remedyForReply(reply))
        return *remedy;
    if (reply.kind == JdbcReply::Kind::PasswordRefused)
        return Text::tr("Check the password, and that the user may sign in from this host");
    return Text::tr("Test the connection on the Databases page, or run `das-setup test`. Also "
                    "check the privileges of the user from this host");
}

} // namespace

QByteArray nodeSignInInput(const ProbeInput &server, const QString &driver, bool isOnNode,
                           const QString &packPath)
{
    const QList<PlannedDatasource> datasources = datasourcesForNodeSignIn(server);
    if (datasources.isEmpty() || driver.isEmpty() ||
        !server.secrets.contains(kDatabasePasswordName) ||
        wouldIgnoreSslMode(identifyJarByFileName(driver), server))
        return {};
    const Result<QByteArray> helper = readRegularFile(jdbcHelperPath());
    const Result<QByteArray> jar = isOnNode ? Result<QByteArray>() : readRegularFile(driver);
    if (!helper || !jar)
        return {};
    const NodeStores stores = readNodeStores(server, packPath);
    return jdbcHelperInput(server.plan.connection(), stores.keystorePassword, {},
                           server.plan.cluster.timeZone, datasources)
               .replace('\n', ',') +
           '\n' + helper->toBase64() + '\n' + stores.truststore.toBase64() + '\n' +
           (isOnNode ? driver.toUtf8() : QByteArray()) + '\n' + *jar;
}

bool wouldTestWithholdPassword(const ProbeInput &server)
{
    const DatabaseClient client = databaseClientFor(*server.plan.connection().type);
    ProbeTask task;
    task.hosts = plannedHostAddresses(server.plan);
    return client.withholdsPassword != nullptr &&
           std::ranges::any_of(splitInputByHost(server), [&](const ProbeInput &host) {
               ProbeRun run(task, kDefaultProbeTimeout, {});
               return client.withholdsPassword(run, host);
           });
}

CheckResult nodeSignInResult(const ProbeInput &server, const QByteArray &output)
{
    using enum JdbcReply::Kind;
    const QList<JdbcReply> replies = parseJdbcReplies(output);
    const bool isDatabaseMissing = !replies.isEmpty() && replies.first().kind == DatabaseMissing;
    if (replies.size() <= (isDatabaseMissing ? 1 : 0))
        return {State::NotChecked, {}};
    const JdbcReply &reply = replies[isDatabaseMissing ? 1 : 0];
    if (reply.kind == Connected)
        return {State::Passed, {}};
    // A user need not have access to any database but those of the plan.
    if (isDatabaseMissing && (reply.kind == PasswordRefused || reply.kind == DatabaseMissing))
        return {State::NotChecked, {}};

    const DatabaseConnection &connection = server.plan.connection();
    ProbeTask task;
    task.secrets = allPasswords(server);
    return {mayServerConnectAnyway(server, reply) ? State::Warning : State::Error,
            Text::tr("The driver cannot sign in to %1 as %2 from this host: %3")
                .arg(serverAddressText(connection), connection.user,
                     ProbeRun(task, {}, {}).redacted(reply.message)),
            nodeSignInHint(reply)};
}

} // namespace das
