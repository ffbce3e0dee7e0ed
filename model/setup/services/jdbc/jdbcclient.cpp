#include "setup/services/jdbc/jdbcclient.h"

#include "base/plan/databaseservers.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/services/blocking.h"
#include "setup/services/databases/databasehosts.h"
#include "setup/services/databases/preparation.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

namespace das {

namespace {

QString findJavaExecutable()
{
    const QString javaHome = qEnvironmentVariable("JAVA_HOME");
    const QString javaHomeExecutable =
        javaHome.isEmpty() ? QString()
                           : QStandardPaths::findExecutable(u"java"_s, {javaHome + u"/bin"_s});
    return javaHomeExecutable.isEmpty() ? QStandardPaths::findExecutable(u"java"_s)
                                        : javaHomeExecutable;
}

/// Returns the datasources to test with the JDBC driver. Of several datasources with the same URL
/// and user, only one is returned. Of the nodes' local registry databases, only one is returned
/// too. The databases in `databasesToSkip` are left out.
QList<PlannedDatasource> datasourcesToOpen(const ProbeInput &input,
                                           const QStringList &databasesToSkip)
{
    QList<PlannedDatasource> datasources;
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        const bool isDuplicate = std::ranges::any_of(
            datasources, [&datasource](const PlannedDatasource &earlierDatasource) {
                return earlierDatasource.purpose == datasource.purpose ||
                       (earlierDatasource.url == datasource.url &&
                        earlierDatasource.user == datasource.user);
            });
        if (!isDuplicate && !databasesToSkip.contains(datasource.database))
            datasources.append(datasource);
    }
    return datasources;
}

QByteArray encodeJdbcHelperInput(const DatabaseConnection &server,
                                 const QList<PlannedDatasource> &datasources)
{
    QStringList inputLines{server.driverClass, server.type->validationQuery};
    for (const PlannedDatasource &datasource : datasources)
        inputLines += {datasource.url, datasource.user, datasource.password};
    QByteArray input;
    for (const QString &value : inputLines + QStringList(QString()))
        input += value.toUtf8().toBase64() + '\n';
    return input;
}

CheckResult jdbcFailureResult(const ProbeRun &run, const QString &jar,
                              const PlannedDatasource &datasource,
                              const QStringList &responseFields)
{
    if (responseFields.value(1) == "UnsupportedClassVersionError"_L1)
        return {ProbeStatus::Failed,
                Text::tr("%1 needs a newer Java than this computer has").arg(jar),
                Text::tr("Choose a driver for the Java version of the nodes")};
    return {
        ProbeStatus::Failed,
        Text::tr("%1 cannot connect to %2 as %3: %4")
            .arg(jar, datasource.database, datasource.user, run.redacted(responseFields.value(2))),
        responseFields.value(2).contains("startup parameter: extra_float_digits"_L1)
            ? Text::tr("Add ignore_startup_parameters = extra_float_digits to pgbouncer.ini")
            : Text::tr("The servers will use the same driver, URL and user: %1")
                  .arg(run.redacted(datasource.url))};
}

/// Returns the datasources with which a node signs in: one of the plan, and one for a database that
/// every server has, because the first one may not exist yet.
QList<PlannedDatasource> datasourcesForNodeSignIn(ProbeInput server)
{
    DatabaseConnection &connection = server.plan.connection();
    // The node's hosts file gets the names of the plan only during the deployment.
    connection.host = plannedHostAddresses(server.plan).value(connection.host, connection.host);
    QList<PlannedDatasource> datasources = plannedDatasources(server);
    datasources.removeIf([&connection](const PlannedDatasource &datasource) {
        return datasource.user != connection.user;
    });
    datasources = datasources.mid(0, 1);
    if (datasources.isEmpty() || !canCreateDatabases(*connection.type))
        return datasources;
    PlannedDatasource standard = datasources.first();
    standard.url = jdbcUrl(
        server.plan, {.connection = connection.name,
                      .name = isMySql(*connection.type) ? u"information_schema"_s : u"postgres"_s});
    return datasources << standard;
}

QString jdbcHelperPath()
{
    return helperProgramPath(u"DasSetupJdbc.class"_s);
}

} // namespace

bool hasJdbcHelper()
{
    return QFileInfo(jdbcHelperPath()).isFile();
}

QByteArray nodeSignInInput(const ProbeInput &server, const QString &driver, bool isOnNode)
{
    const DatabaseConnection &connection = server.plan.connection();
    const QList<PlannedDatasource> datasources = datasourcesForNodeSignIn(server);
    if (datasources.isEmpty() || driver.isEmpty() ||
        !server.secrets.contains(kDatabasePasswordName))
        return {};
    const Result<QByteArray> helper = readRegularFile(jdbcHelperPath());
    const Result<QByteArray> jar = isOnNode ? Result<QByteArray>() : readRegularFile(driver);
    if (!helper || !jar)
        return {};
    return encodeJdbcHelperInput(connection, datasources).replace('\n', ',') + '\n' +
           helper->toBase64() + '\n' + (isOnNode ? driver.toUtf8() : QByteArray()) + '\n' + *jar;
}

CheckResult nodeSignInResult(const ProbeInput &server, const QByteArray &output)
{
    // These are the SQL states of a database that does not exist yet, on PostgreSQL and on MySQL.
    static const QStringList missingDatabaseStates{u"3D000"_s, u"42000"_s};
    QStringList lines = QString::fromUtf8(output).split(u'\n');
    lines.removeIf([](const QString &line) {
        return !line.startsWith("ok\t"_L1) && !line.startsWith("failed\t"_L1);
    });
    const bool isDatabaseMissing =
        missingDatabaseStates.contains(lines.value(0).section(u'\t', 1, 1));
    const QStringList fields = lines.value(isDatabaseMissing ? 1 : 0).split(u'\t');
    const QString state = fields.value(1);
    // A user need not have access to any database but those of the plan.
    if (fields.first().isEmpty() || (isDatabaseMissing && state.startsWith("28"_L1)))
        return {ProbeStatus::Skipped, {}};
    if (fields.first() == "ok"_L1)
        return {ProbeStatus::Passed, {}};

    const DatabaseConnection &connection = server.plan.connection();
    ProbeTask task;
    task.secrets = allPasswords(server);
    const QString message = ProbeRun(task, {}, {}).redacted(fields.value(2));
    // The class 08 of SQL states stands for the network, which the host check has tested already.
    return {state.startsWith("08"_L1) ? ProbeStatus::Warned : ProbeStatus::Failed,
            Text::tr("The driver cannot sign in to %1 as %2 from this host: %3")
                .arg(serverAddressText(connection), connection.user, message),
            message.contains(R"("TimeZone")"_L1)
                ? Text::tr("Install tzdata-legacy on the database server, or give this host a time "
                           "zone with a current name")
                : Text::tr("Check the password, that the user may sign in from this host, and that "
                           "the driver suits its Java")};
}

std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &databasesToSkip, int relayPort)
{
    // The database host name may not resolve on this computer. If the plan lists an IP address for
    // that name, the JDBC driver connects to the address instead.
    ProbeInput inputWithHostResolved = input;
    DatabaseConnection &server = inputWithHostResolved.plan.connection();
    server.host = run.task().hosts.value(server.host, server.host);
    if (relayPort != 0) {
        server.host = u"127.0.0.1"_s;
        server.port = relayPort;
    }
    const QString javaPath = findJavaExecutable();
    const QFileInfo helperClassFile(jdbcHelperPath());
    const QFileInfo jar(server.driverJar);
    const QList<PlannedDatasource> datasources =
        datasourcesToOpen(inputWithHostResolved, databasesToSkip);
    if (javaPath.isEmpty() || !helperClassFile.isFile() || !jar.isFile() || datasources.isEmpty())
        return std::nullopt;
    QList<QStringList> responseRows;
    const Result<> javaHelperResult = runHelperProgram(
        run,
        {javaPath,
         // Use IPv4 only, because the WSO2 start scripts restrict the real servers in the same way.
         {u"-Djava.net.preferIPv4Stack=true"_s, u"-Xshare:auto"_s, u"-XX:TieredStopAtLevel=1"_s,
          u"-Xmx128m"_s, u"-cp"_s,
          jar.absoluteFilePath() + QDir::listSeparator() + helperClassFile.absolutePath(),
          helperClassFile.baseName()},
         encodeJdbcHelperInput(server, datasources)},
        [&responseRows](const QByteArray &line) {
            responseRows.append(QString::fromUtf8(line).split(u'\t'));
        });
    if (!javaHelperResult)
        return CheckResult{ProbeStatus::Warned, javaHelperResult.error().text()};
    for (qsizetype i = 0; i < responseRows.size(); ++i) {
        if (responseRows[i].first() != "ok"_L1)
            return jdbcFailureResult(run, jar.fileName(),
                                     datasourcesToOpen(input, databasesToSkip)[i], responseRows[i]);
    }
    if (responseRows.size() < datasources.size())
        return CheckResult{
            ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 within %3")
                .arg(jar.fileName(), datasources[responseRows.size()].database,
                     formatSeconds(run.budget())),
            Text::tr("Check the load of the server, or allow more time for the test")};
    QStringList openedDatabases;
    for (const PlannedDatasource &datasource : datasources)
        openedDatabases.append(datasource.database);
    openedDatabases.removeDuplicates();
    const QStringList serverInfoFields = responseRows.first();
    return CheckResult{ProbeStatus::Passed,
                       Text::tr("%1 connects to %2 on %3 %4")
                           .arg(jar.fileName(), abbreviatedList(openedDatabases),
                                run.redacted(serverInfoFields.value(1)),
                                run.redacted(serverInfoFields.value(2))),
                       {},
                       {{u"driverClass"_s, server.driverClass},
                        {u"driverJar"_s, jar.fileName()},
                        {u"driverVersion"_s, serverInfoFields.value(3)},
                        {u"productVersion"_s, serverInfoFields.value(2)}},
                       {.product = run.redacted(serverInfoFields.value(1))}};
}

} // namespace das
