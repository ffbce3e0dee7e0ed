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

QString javaProgram()
{
    const QString javaHome = qEnvironmentVariable("JAVA_HOME");
    const QString javaFromJavaHome =
        javaHome.isEmpty() ? QString()
                           : QStandardPaths::findExecutable(u"java"_s, {javaHome + u"/bin"_s});
    return javaFromJavaHome.isEmpty() ? QStandardPaths::findExecutable(u"java"_s)
                                      : javaFromJavaHome;
}

/// Returns the datasources that the JDBC test opens: one for each combination of URL and user.
/// Omits missing databases, and the local registries of all nodes but the first.
QList<PlannedDatasource> datasourcesToOpen(const ProbeInput &input,
                                           const QStringList &missingDatabases)
{
    QList<PlannedDatasource> sources;
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        const bool isDuplicate =
            std::ranges::any_of(sources, [&datasource](const PlannedDatasource &source) {
                return source.purpose == datasource.purpose ||
                       (source.url == datasource.url && source.user == datasource.user);
            });
        if (!isDuplicate && !missingDatabases.contains(datasource.database))
            sources.append(datasource);
    }
    return sources;
}

QByteArray encodeHelperInput(const DatabaseConnection &server,
                             const QList<PlannedDatasource> &sources)
{
    QStringList values{server.driverClass, server.type->validationQuery};
    for (const PlannedDatasource &source : sources)
        values += {source.url, source.user, source.password};
    QByteArray input;
    for (const QString &value : values + QStringList(QString()))
        input += value.toUtf8().toBase64() + '\n';
    return input;
}

CheckResult jdbcFailureResult(const ProbeRun &run, const QString &jar,
                              const PlannedDatasource &source, const QStringList &fields)
{
    if (fields.value(1) == "UnsupportedClassVersionError"_L1)
        return {ProbeStatus::Failed,
                Text::tr("%1 needs a newer Java than this computer has").arg(jar),
                Text::tr("Choose a driver for the Java version of the nodes")};
    return {ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 as %3: %4")
                .arg(jar, source.database, source.user, run.redacted(fields.value(2))),
            Text::tr("The servers will use the same driver, URL and user: %1")
                .arg(run.redacted(source.url))};
}

} // namespace

std::optional<CheckResult> testWithJdbcDriver(const ProbeRun &run, const ProbeInput &input,
                                              const QStringList &missingDatabases, int relayPort)
{
    // The plan may assign an IP address to the host name that Java's resolver does not know, so the
    // JDBC driver gets the address instead of the name.
    ProbeInput resolvedInput = input;
    DatabaseConnection &server = resolvedInput.plan.connection();
    server.host = run.task().hosts.value(server.host, server.host);
    if (relayPort != 0) {
        server.host = u"127.0.0.1"_s;
        server.port = relayPort;
    }
    const QString java = javaProgram();
    const QFileInfo helperClass(helperPath(u"DasSetupJdbc.class"_s));
    const QFileInfo jar(server.driverJar);
    const QList<PlannedDatasource> sources = datasourcesToOpen(resolvedInput, missingDatabases);
    if (java.isEmpty() || !helperClass.isFile() || !jar.isFile() || sources.isEmpty())
        return std::nullopt;
    QList<QStringList> responses;
    const Result<> programResult = runHelperProgram(
        run,
        {java,
         {u"-Djava.net.preferIPv4Stack=true"_s, // The product's start scripts set this too.
          u"-Xshare:auto"_s, u"-XX:TieredStopAtLevel=1"_s, u"-Xmx128m"_s, u"-cp"_s,
          jar.absoluteFilePath() + QDir::listSeparator() + helperClass.absolutePath(),
          helperClass.baseName()},
         encodeHelperInput(server, sources)},
        [&responses](const QByteArray &line) {
            responses.append(QString::fromUtf8(line).split(u'\t'));
        });
    if (!programResult)
        return CheckResult{ProbeStatus::Warned, programResult.error().text()};
    for (qsizetype i = 0; i < responses.size(); ++i) {
        if (responses[i].first() != "ok"_L1)
            return jdbcFailureResult(run, jar.fileName(),
                                     datasourcesToOpen(input, missingDatabases)[i], responses[i]);
    }
    if (responses.size() < sources.size())
        return CheckResult{
            ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 within %3")
                .arg(jar.fileName(), sources[responses.size()].database, secondsText(run.budget())),
            Text::tr("Check the load of the server, or allow more time for the test")};
    const QStringList metadata = responses.first();
    return CheckResult{
        ProbeStatus::Passed,
        Text::tr("%1 connects to every datasource: %2 %3")
            .arg(jar.fileName(), run.redacted(metadata.value(1)), run.redacted(metadata.value(2))),
        {},
        {{u"driverClass"_s, server.driverClass},
         {u"driverJar"_s, jar.fileName()},
         {u"driverVersion"_s, metadata.value(3)},
         {u"product"_s, metadata.value(1)},
         {u"productVersion"_s, metadata.value(2)}}};
}

} // namespace das
