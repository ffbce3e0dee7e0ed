#include "probe/jdbc/jdbcclient.h"

#include "probe/blocking.h"
#include "probe/databases/databaseplaces.h"
#include "probe/helperpath.h"
#include "support/text.h"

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

/// Returns the datasources to test, one for each combination of URL and user. Although each node
/// has its own registry database, only the first node's database is tested.
QList<PlannedDatasource> datasourcesToOpen(const ProbeInput &input,
                                           const QStringList &databasesToSkip)
{
    QList<PlannedDatasource> datasources;
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        const bool isDuplicate = std::ranges::any_of(
            datasources, [&datasource](const PlannedDatasource &selectedDatasource) {
                return selectedDatasource.purpose == datasource.purpose ||
                       (selectedDatasource.url == datasource.url &&
                        selectedDatasource.user == datasource.user);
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
    for (const PlannedDatasource &selectedDatasource : datasources)
        inputLines +=
            {selectedDatasource.url, selectedDatasource.user, selectedDatasource.password};
    QByteArray input;
    for (const QString &value : inputLines + QStringList(QString()))
        input += value.toUtf8().toBase64() + '\n';
    return input;
}

CheckResult jdbcFailureResult(const ProbeRun &run, const QString &jar,
                              const PlannedDatasource &selectedDatasource,
                              const QStringList &responseFields)
{
    if (responseFields.value(1) == "UnsupportedClassVersionError"_L1)
        return {ProbeStatus::Failed,
                Text::tr("%1 needs a newer Java than this computer has").arg(jar),
                Text::tr("Choose a driver for the Java version of the nodes")};
    return {ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 as %3: %4")
                .arg(jar, selectedDatasource.database, selectedDatasource.user,
                     run.redacted(responseFields.value(2))),
            Text::tr("The servers will use the same driver, URL and user: %1")
                .arg(run.redacted(selectedDatasource.url))};
}

} // namespace

std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &databasesToSkip, int relayPort)
{
    // If the plan assigns an IP address to the database host, the JDBC driver gets that address,
    // because the host name may not resolve on this computer.
    ProbeInput inputWithAddress = input;
    DatabaseConnection &server = inputWithAddress.plan.connection();
    server.host = run.task().hosts.value(server.host, server.host);
    if (relayPort != 0) {
        server.host = u"127.0.0.1"_s;
        server.port = relayPort;
    }
    const QString javaPath = findJavaExecutable();
    const QFileInfo helperClassFile(helperPath(u"DasSetupJdbc.class"_s));
    const QFileInfo jar(server.driverJar);
    const QList<PlannedDatasource> datasources =
        datasourcesToOpen(inputWithAddress, databasesToSkip);
    if (javaPath.isEmpty() || !helperClassFile.isFile() || !jar.isFile() || datasources.isEmpty())
        return std::nullopt;
    QList<QStringList> responseRows;
    const Result<> programResult = runHelperProgram(
        run,
        {javaPath,
         {u"-Djava.net.preferIPv4Stack=true"_s, // The product's start scripts set this too.
          u"-Xshare:auto"_s, u"-XX:TieredStopAtLevel=1"_s, u"-Xmx128m"_s, u"-cp"_s,
          jar.absoluteFilePath() + QDir::listSeparator() + helperClassFile.absolutePath(),
          helperClassFile.baseName()},
         encodeJdbcHelperInput(server, datasources)},
        [&responseRows](const QByteArray &line) {
            responseRows.append(QString::fromUtf8(line).split(u'\t'));
        });
    if (!programResult)
        return CheckResult{ProbeStatus::Warned, programResult.error().text()};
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
    const QStringList serverInfoFields = responseRows.first();
    return CheckResult{ProbeStatus::Passed,
                       Text::tr("%1 connects to every datasource: %2 %3")
                           .arg(jar.fileName(), run.redacted(serverInfoFields.value(1)),
                                run.redacted(serverInfoFields.value(2))),
                       {},
                       {{u"driverClass"_s, server.driverClass},
                        {u"driverJar"_s, jar.fileName()},
                        {u"driverVersion"_s, serverInfoFields.value(3)},
                        {u"product"_s, serverInfoFields.value(1)},
                        {u"productVersion"_s, serverInfoFields.value(2)}}};
}

} // namespace das
