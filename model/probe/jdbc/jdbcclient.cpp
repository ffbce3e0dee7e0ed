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
    const QString home = qEnvironmentVariable("JAVA_HOME");
    const QString own =
        home.isEmpty() ? QString() : QStandardPaths::findExecutable(u"java"_s, {home + u"/bin"_s});
    return own.isEmpty() ? QStandardPaths::findExecutable(u"java"_s) : own;
}

/// One of each account and database; of the nodes' own the first stands for all.
QList<PlannedDatasource> sourcesOf(const ProbeInput &input, const QStringList &missing)
{
    QList<PlannedDatasource> sources;
    for (const PlannedDatasource &datasource : plannedDatasources(input)) {
        const bool isKnown =
            std::ranges::any_of(sources, [&datasource](const PlannedDatasource &source) {
                return source.purpose == datasource.purpose ||
                       (source.url == datasource.url && source.user == datasource.user);
            });
        if (!isKnown && !missing.contains(datasource.database))
            sources.append(datasource);
    }
    return sources;
}

QByteArray inputFor(const DatabaseConnection &server, const QList<PlannedDatasource> &sources)
{
    QStringList values{server.driverClass, server.type->validationQuery};
    for (const PlannedDatasource &source : sources)
        values += {source.url, source.user, source.password};
    QByteArray input;
    for (const QString &value : values + QStringList(QString()))
        input += value.toUtf8().toBase64() + '\n';
    return input;
}

CheckResult failure(const ProbeRun &run, const QString &jar, const PlannedDatasource &source,
                    const QStringList &answer)
{
    if (answer.value(1) == "UnsupportedClassVersionError"_L1)
        return {ProbeStatus::Failed,
                Text::tr("%1 needs a newer Java than this computer has").arg(jar),
                Text::tr("Choose a driver for the Java version of the nodes")};
    return {ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 as %3: %4")
                .arg(jar, source.database, source.user, run.quoted(answer.value(2))),
            Text::tr("The servers will use the same driver, URL and user: %1")
                .arg(run.quoted(source.url))};
}

} // namespace

std::optional<CheckResult> jdbcVerdict(const ProbeRun &run, const ProbeInput &input,
                                       const QStringList &missing, int relay)
{
    ProbeInput reachable = input; // Java does not know the plan's table of hosts
    DatabaseConnection &server = reachable.plan.connection();
    server.host = run.task().hosts.value(server.host, server.host);
    if (relay != 0) {
        server.host = u"127.0.0.1"_s;
        server.port = relay;
    }
    const QString java = javaProgram();
    const QFileInfo ours(helperPath(u"DasSetupJdbc.class"_s));
    const QFileInfo jar(server.driverJar);
    const QList<PlannedDatasource> sources = sourcesOf(reachable, missing);
    if (java.isEmpty() || !ours.isFile() || !jar.isFile() || sources.isEmpty())
        return std::nullopt;
    QList<QStringList> answers;
    const Result<> done = askProgram(
        run,
        {java,
         {u"-Djava.net.preferIPv4Stack=true"_s, // as the products' launchers do
          u"-Xshare:auto"_s, u"-XX:TieredStopAtLevel=1"_s, u"-Xmx128m"_s, u"-cp"_s,
          jar.absoluteFilePath() + QDir::listSeparator() + ours.absolutePath(), ours.baseName()},
         inputFor(server, sources)},
        [&answers](const QByteArray &line) {
            answers.append(QString::fromUtf8(line).split(u'\t'));
        });
    if (!done)
        return CheckResult{ProbeStatus::Warned, done.error().text()};
    for (qsizetype i = 0; i < answers.size(); ++i) {
        if (answers[i].first() != "ok"_L1)
            return failure(run, jar.fileName(), sourcesOf(input, missing)[i], answers[i]);
    }
    if (answers.size() < sources.size())
        return CheckResult{
            ProbeStatus::Failed,
            Text::tr("%1 cannot connect to %2 within %3")
                .arg(jar.fileName(), sources[answers.size()].database, secondsText(run.budget())),
            Text::tr("Check the load of the server, or allow more time for the test")};
    const QStringList about = answers.first();
    return CheckResult{
        ProbeStatus::Passed,
        Text::tr("%1 connects to every datasource: %2 %3")
            .arg(jar.fileName(), run.quoted(about.value(1)), run.quoted(about.value(2))),
        {},
        {{u"driverClass"_s, server.driverClass},
         {u"driverJar"_s, jar.fileName()},
         {u"driverVersion"_s, about.value(3)},
         {u"product"_s, about.value(1)},
         {u"productVersion"_s, about.value(2)}}};
}

} // namespace das
