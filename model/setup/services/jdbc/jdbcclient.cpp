#include "setup/services/jdbc/jdbcclient.h"

#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/services/blocking.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>

namespace das {

namespace {

/// The time for the start of Java and for a throwaway key, which says nothing about the server.
constexpr std::chrono::seconds kJavaStartAllowance{15};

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
/// too.
QList<PlannedDatasource> datasourcesToOpen(const ProbeInput &server,
                                           const DriverTestOptions &options)
{
    QList<PlannedDatasource> datasources;
    for (const PlannedDatasource &datasource : plannedDatasources(server)) {
        const bool isDuplicate = std::ranges::any_of(
            datasources, [&datasource](const PlannedDatasource &earlierDatasource) {
                return earlierDatasource.purpose == datasource.purpose ||
                       (earlierDatasource.url == datasource.url &&
                        earlierDatasource.user == datasource.user);
            });
        if (!isDuplicate && !options.missingDatabases.contains(datasource.database))
            datasources.append(datasource);
    }
    if (datasources.isEmpty() && !options.standardDatabase.isEmpty())
        datasources.append(datasourceIn(server, options.standardDatabase));
    return datasources;
}

QList<NodeStores> distinctStoresOfNodes(const ProbeInput &server)
{
    QList<NodeStores> stores;
    for (const QString &path :
         server.nodeFilePaths.isEmpty() ? QStringList(QString()) : server.nodeFilePaths) {
        if (const NodeStores found = readNodeStores(server, path); !stores.contains(found))
            stores.append(found);
    }
    return stores;
}

CheckResult notRunResult(State status, const QString &reason, const QString &hint)
{
    return {status, Text::tr("The driver was not run: %1").arg(reason), hint};
}

/// Returns the result for a driver that this computer cannot run, or nothing if it can.
std::optional<CheckResult> findMissingProgram(const QFileInfo &jar)
{
    // This is no warning, because a missing jar is reported where it can be downloaded.
    if (!jar.isFile())
        return notRunResult(
            State::NotChecked, Text::tr("this computer has no trusted copy of its jar"),
            Text::tr("Click Download or choose the nodes' jar on the Databases page, or run "
                     "`das-setup test --fetch-jars`"));
    if (!QFileInfo(jdbcHelperPath()).isFile())
        return notRunResult(State::Warning, Text::tr("this build lacks the program for that"),
                            Text::tr("Install a JDK, and build DAS Setup again"));
    if (findJavaExecutable().isEmpty())
        return notRunResult(State::Warning, Text::tr("this computer has no Java"),
                            Text::tr("Install Java 8 or later, and test again"));
    return std::nullopt;
}

/// Returns true if the driver needs a file, a password or a name that only the nodes have. It would
/// then reject a correct server on this computer.
bool needsFilesOfNodes(const ProbeInput &server, const TlsMode &tlsMode,
                       const QList<PlannedDatasource> &datasources, const NodeStores &stores)
{
    for (const PlannedDatasource &datasource : datasources) {
        // An imported node keeps the passwords of these files in its URL, and the plan lacks them.
        for (const QString &file : storesNamedIn(datasource.url)) {
            if (!QFileInfo(file).isReadable() ||
                std::ranges::any_of(server.plan.nodes, &NodePlan::wasImported))
                return true;
        }
    }
    if (tlsMode.checksHostName &&
        plannedHostAddresses(server.plan).contains(server.plan.connection().host))
        return true;
    // Without a file in the URL, PostgreSQL's driver reads one in the home of the server's user.
    return tlsMode.checksCertificate && tlsMode.trustFile.isEmpty() &&
           (stores.truststore.isEmpty() || !isMySql(*server.plan.connection().type));
}

/// Runs the helper, and returns its replies. They are incomplete if its time is up.
Result<QList<JdbcReply>> runJdbcHelper(const ProbeRun &run, const ProbeInput &server,
                                       const DriverTestOptions &options,
                                       QList<PlannedDatasource> datasources,
                                       const NodeStores &stores)
{
    static const QRegularExpression hosts(u"^[^/]*//\\K[^/?]*"_s);
    for (PlannedDatasource &datasource : datasources) {
        datasource.url = withPlannedAddresses(datasource.url, server.plan);
        if (options.relayPort != 0)
            datasource.url.replace(hosts, u"127.0.0.1:"_s + QString::number(options.relayPort));
    }
    const QTemporaryDir folder;
    if (!folder.isValid())
        return fail(folder.errorString(), QDir::tempPath());
    const QString keystore = folder.filePath(u"keystore"_s);
    const QString truststore = folder.filePath(u"truststore"_s);
    const QFileInfo helper(jdbcHelperPath());
    const DatabaseConnection &connection = server.plan.connection();
    // The zone of this computer says nothing about that of the nodes' hosts.
    const QString timeZone =
        server.plan.cluster.timeZone.isEmpty() ? u"UTC"_s : server.plan.cluster.timeZone;
    QByteArray output;
    const ProcessCall java{
        .program = findJavaExecutable(),
        // The start scripts of WSO2 restrict the real servers to IPv4 too.
        .arguments = {u"-Djava.net.preferIPv4Stack=true"_s, u"-Xshare:auto"_s,
                      u"-XX:TieredStopAtLevel=1"_s, u"-Xmx128m"_s, u"-cp"_s,
                      QFileInfo(connection.driverJar).absoluteFilePath() + QDir::listSeparator() +
                          helper.absolutePath(),
                      helper.baseName(), keystore, truststore},
        .input = {{InputStream::fromBytes(jdbcHelperInput(
            connection, stores.keystorePassword, options.tlsQuery, timeZone, datasources))}},
        .workingDirectory = folder.path(),
        .onOutputLine = [&output](const QByteArray &line) { output += line.trimmed() + '\n'; }};
    return writeFile(keystore, stores.keystore, kPrivateFileMode)
        .and_then([&] { return writeFile(truststore, stores.truststore, kPrivateFileMode); })
        .and_then([&] { return runHelperProgram(run, java); })
        .transform([&output] { return parseJdbcReplies(output); });
}

CheckResult jdbcFailureResult(const ProbeRun &run, const QString &jar,
                              const PlannedDatasource &datasource, const JdbcReply &reply)
{
    if (reply.kind == JdbcReply::Kind::NeedsNewerJava)
        return {State::Error, Text::tr("%1 needs a newer Java than the nodes have").arg(jar),
                Text::tr("Choose a driver for the Java version of the nodes")};
    return {State::Error,
            Text::tr("%1 cannot connect to %2 as %3: %4")
                .arg(jar, datasource.database, datasource.user, run.redacted(reply.message)),
            reply.kind == JdbcReply::Kind::UntrustedCertificate
                ? Text::tr("Import the certificate of the server's authority (CA) into "
                           "client-truststore.jks of the product pack or of each node")
                : remedyForReply(reply).value_or(Text::tr(
                      "The nodes would fail in the same way. Check the URL parameters and the "
                      "version of the driver")),
            {{u"url"_s, datasource.url}}};
}

DriverTest driverTestOfReplies(const ProbeRun &run, const QString &jar,
                               const QList<PlannedDatasource> &datasources,
                               const QList<JdbcReply> &replies)
{
    QStringList openedDatabases;
    QStringList missingDatabases;
    std::optional<JdbcReply> connected;
    for (qsizetype i = 0; i < datasources.size(); ++i) {
        if (i == replies.size())
            return {{State::Error,
                     Text::tr("%1 cannot connect to %2 within %3")
                         .arg(jar, datasources[i].database, formatSeconds(run.budget())),
                     Text::tr("Check the load of the server, or allow more time for the test")}};
        if (replies[i].hasFailed())
            return {jdbcFailureResult(run, jar, datasources[i], replies[i]), replies[i]};
        if (replies[i].kind != JdbcReply::Kind::Connected) {
            missingDatabases.append(datasources[i].database);
            continue;
        }
        openedDatabases.append(datasources[i].database);
        // One unencrypted connection is enough to call the connections unencrypted.
        if (!connected || replies[i].tlsVersion.isEmpty())
            connected = replies[i];
    }
    if (!connected)
        return {notRunResult(State::NotChecked, Text::tr("no database exists yet"),
                             Text::tr("Create the databases, and test again")),
                std::nullopt, missingDatabases};
    openedDatabases.removeDuplicates();
    const QString product = run.redacted(connected->product);
    return {{State::Passed,
             Text::tr("%1 connects to %2 on %3 %4")
                 .arg(jar, abbreviatedList(openedDatabases), product,
                      run.redacted(connected->productVersion)),
             {},
             {{u"driverVersion"_s, connected->driverVersion},
              {u"productVersion"_s, connected->productVersion}},
             {.product = product, .wasDriverRun = true}},
            connected,
            missingDatabases};
}

} // namespace

DriverTest testWithJdbcDriver(const ProbeRun &run, const ProbeInput &server,
                              const DriverTestOptions &options)
{
    const QFileInfo jar(server.plan.connection().driverJar);
    if (const std::optional<CheckResult> obstacle = findMissingProgram(jar))
        return {*obstacle};
    const QList<PlannedDatasource> datasources = datasourcesToOpen(server, options);
    DriverTest test;
    for (const NodeStores &stores : distinctStoresOfNodes(server)) {
        if (run.isCancelled())
            return {{State::NotChecked, Text::tr("Stopped")}};
        if (needsFilesOfNodes(server, options.tlsMode, datasources, stores))
            return {notRunResult(
                State::Warning,
                Text::tr("it needs certificates or host names that only the nodes have"),
                Text::tr(
                    "After the first start, look for errors of the database in a node's log"))};
        const ProbeRun driverRun = run.withSeparateTimeout(run.budget() + kJavaStartAllowance);
        const auto replies = runJdbcHelper(driverRun, server, options, datasources, stores);
        if (!replies)
            return {notRunResult(State::Warning, replies.error().text(),
                                 Text::tr("Install Java 8 or later, and test again"))};
        test = driverTestOfReplies(driverRun, jar.fileName(), datasources, *replies);
        test.result.details.insert(u"driverJar"_s, jar.fileName());
        if (test.result.status == State::Passed && server.plan.cluster.timeZone.isEmpty())
            test.result.hint = Text::tr("The time zone of the nodes' hosts was not tried");
        // The stores of the other nodes cannot matter to an unencrypted connection.
        if (test.result.status != State::Passed ||
            (!options.tlsQuery.isEmpty() && test.reply.value().tlsVersion.isEmpty()))
            break;
    }
    return test;
}

} // namespace das
