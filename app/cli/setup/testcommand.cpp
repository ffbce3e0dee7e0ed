#include "cli/setup/commands.h"

#include "base/plan/databases.h"
#include "base/support/text.h"
#include "cli/setup/fetchjars.h"
#include "cli/setup/secretsource.h"
#include "setup/change/knownfiles.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/foundvalues.h"
#include "setup/services/probecatalog.h"
#include "setup/services/proberunner.h"
#include "setup/services/probescope.h"
#include "setup/services/probestate.h"
#include "setup/services/testresults.h"

#include <QJsonObject>

#include <algorithm>

namespace das {

namespace {

QString commandForFix(SuggestedFix fix)
{
    switch (fix) {
    case SuggestedFix::Encrypt:
    case SuggestedFix::UseOlderDriver:
        return Text::tr("Enter them as urlOptions of the connection in the plan");
    case SuggestedFix::EncryptWithNewDriver:
        return Text::tr("Enter them as driverJar and urlOptions of the connection in the plan, and "
                        "%1 as driverClass. Then run `das-setup test --fetch-jars`")
            .arg(defaultDatabaseType().driverClassNames.back());
    case SuggestedFix::CreateDatabases:
        return Text::tr("Create them with `das-setup databases --create --tables`");
    case SuggestedFix::CreateTables:
        return Text::tr("Run `das-setup databases --create --tables`");
    case SuggestedFix::UseInnoDb:
        return Text::tr("Set eventStore/innoDb to true in the plan");
    case SuggestedFix::RunSql:
        return Text::tr("`das-setup databases` prints that SQL");
    case SuggestedFix::PrepareThreshold:
    case SuggestedFix::None:
        break;
    }
    return {};
}

/// Returns the advice of `report`, followed by the command for the fix that it suggests.
QString hintWithCommand(const ProbeReport &report)
{
    const QString command = commandForFix(report.facts.fix);
    if (report.hint.isEmpty() || command.isEmpty())
        return report.hint + command;
    return report.hint + (report.hint.endsWith(u'.') ? u" "_s : u". "_s) + command;
}

Row rowOfReport(const ProbeReport &report)
{
    // The text output uses the word "warning", as it does for the issues of a plan.
    return {report.status == State::Warning ? u"warning"_s : probeStatusName(report.status),
            report.target,
            report.title + u": "_s + report.summary,
            {hintWithCommand(report)}};
}

QJsonObject probeReportToJson(const ProbeReport &report)
{
    return {{u"probe"_s, serviceWithId(report.service).name},
            {u"check"_s, checkName(report.check)},
            {u"target"_s, report.target},
            {u"where"_s, report.where},
            {u"status"_s, probeStatusName(report.status)},
            {u"summary"_s, report.summary},
            {u"hint"_s, hintWithCommand(report)},
            {u"facts"_s, factsAndDetailsToJson(report)},
            {u"tookMs"_s, qint64(report.duration.count())}};
}

QStringList serviceNames()
{
    QStringList names;
    for (const Service &service : allServices())
        names.append(service.name);
    return names;
}

/// Returns the services that the value of --only names. Fails if a name is unknown.
Result<ServiceIds> parseServiceNames(const QString &commaSeparatedNames)
{
    ServiceIds ids;
    for (const QString &listedName : commaSeparatedNames.split(u',', Qt::SkipEmptyParts)) {
        const QString name = listedName.trimmed();
        const auto service = std::ranges::find_if(
            allServices(), [&name](const Service &row) { return row.name == name; });
        if (service == allServices().end())
            return fail(Text::tr("--only: unknown test %1; use %2")
                            .arg(name, serviceNames().join(", "_L1)));
        ids |= service->id;
    }
    return ids;
}

/// Summarizes all passed connection tests of one service, such as the database, in a single row.
Row rowOfPassedChecks(const QList<ProbeReport> &passedReports)
{
    constexpr qsizetype kMaxListedTargets = 3;
    QStringList targets;
    QStringList titles;
    for (const ProbeReport &report : passedReports) {
        targets.append(report.target);
        titles.append(report.title);
    }
    targets.removeDuplicates();
    titles.removeDuplicates();
    const QString targetText = targets.size() > kMaxListedTargets
                                   ? Text::tr("%n targets", nullptr, int(targets.size()))
                                   : targets.join(u", "_s);
    return {probeStatusName(State::Passed), targetText, titles.join(u", "_s)};
}

bool hasSkippedSignIn(const QList<ProbeReport> &reports)
{
    return testVerdict(reports) == State::NotChecked &&
           std::ranges::count(reports, CheckId::SignIn, &ProbeReport::check) > 0;
}

/// Prints the results of the connection tests for one service, such as the database. To keep the
/// output short, all passed tests share one line. Consecutive tests that were skipped for the same
/// reason and target also share a line.
void printServiceReports(const QString &name, const QList<ProbeReport> &reports,
                         const CommandContext &context)
{
    QList<ProbeReport> passedReports;
    QList<ProbeReport> reportsToPrintIndividually;
    for (const ProbeReport &report : reports) {
        if (report.status == State::Passed)
            passedReports.append(report);
        else if (report.status == State::NotChecked && !reportsToPrintIndividually.isEmpty() &&
                 reportsToPrintIndividually.last().target == report.target &&
                 reportsToPrintIndividually.last().summary == report.summary)
            reportsToPrintIndividually.last().title += u", "_s + report.title;
        else
            reportsToPrintIndividually.append(report);
    }
    QList<Row> rows;
    if (!passedReports.isEmpty())
        rows.append(rowOfPassedChecks(passedReports));
    for (const ProbeReport &report : std::as_const(reportsToPrintIndividually))
        rows.append(rowOfReport(report));
    rows = withEqualRowsMerged(rows);
    for (Row &row : rows)
        row.subject.prepend(name + u"  "_s);
    if (hasSkippedSignIn(reports))
        rows.append({u"not tested"_s, name, Text::tr("The user and the password were not tested")});
    context.printRows(rows);
}

void printProbeReports(const QList<ProbeReport> &reports, CommandContext &context)
{
    if (context.wantsJson()) {
        for (const ProbeReport &report : reports)
            context.jsonItems.append(probeReportToJson(report));
        return context.printJsonItems();
    }
    for (const Service &service : allServices()) {
        QList<ProbeReport> serviceReports = reports;
        serviceReports.removeIf(
            [&service](const ProbeReport &report) { return report.service != service.id; });
        printServiceReports(service.name, serviceReports, context);
    }
    const auto count = [&reports](State status) {
        return QString::number(std::ranges::count(reports, status, &ProbeReport::status));
    };
    context.printMessage(Text::tr("failed: %1, warnings: %2, skipped: %3, passed: %4")
                             .arg(count(State::Error), count(State::Warning),
                                  count(State::NotChecked), count(State::Passed)));
}

QList<ProbeReport> runProbeTasks(const QList<ProbeTask> &tasks, std::chrono::milliseconds timeout)
{
    ProbeRunner runner;
    QList<QFuture<ProbeReport>> pendingReports;
    pendingReports.reserve(tasks.size());
    for (const ProbeTask &task : tasks)
        pendingReports.append(runner.start(task, timeout));
    QList<ProbeReport> reports;
    for (QFuture<ProbeReport> &future : pendingReports) {
        future.waitForFinished();
        reports += future.results();
    }
    return reports;
}

void printFoundValues(const QString &word, const QVariantMap &values, const CommandContext &context)
{
    QList<Row> rows;
    for (const auto &[key, value] : values.asKeyValueRange())
        rows.append({word, key, value.toStringList().join(u", "_s)});
    if (context.wantsJson())
        context.printMessageRows(rows);
    else
        context.printRows(rows);
}

/// Enters the values that need no question into the plan and its file, and returns them. Hadoop is
/// tested again after each round, because one value can lead to others, as the znode does.
Result<QVariantMap> saveFoundValues(ProbeInput &input, ServiceIds services,
                                    QList<ProbeReport> &reports, std::chrono::milliseconds timeout,
                                    const QString &planFile)
{
    QVariantMap entered;
    for (;;) {
        const QVariantMap values =
            valuesToEnterUnasked(input.plan, foundValuesOf(input.plan, reports));
        if (values.isEmpty())
            return entered;
        const auto enter = [&values](ClusterPlan &plan) { enterFoundValues(plan, values); };
        if (const Result<> saved = updatePlanFile(planFile, enter); !saved)
            return std::unexpected(saved.error());
        enter(input.plan);
        entered.insert(values);
        reports.removeIf(
            [](const ProbeReport &report) { return kHadoopServices.testFlag(report.service); });
        reports += runProbeTasks(probeTasks(input, services & kHadoopServices), timeout);
    }
}

void printResults(const ProbeInput &input, const QList<ProbeReport> &reports,
                  const QVariantMap &entered, CommandContext &context)
{
    printProbeReports(reports, context);
    printFoundValues(u"entered"_s, entered, context);
    const QVariantMap found = foundValuesOf(input.plan, reports);
    printFoundValues(u"found"_s, found, context);
    const QVariantMap saveable = valuesToEnterUnasked(input.plan, found);
    if (!saveable.isEmpty())
        context.printMessage(Text::tr("To enter the found values into the empty keys of the plan, "
                                      "repeat the command with --save."));
    if (saveable.size() < found.size())
        context.printMessage(Text::tr("To use a found value, enter it under its key in the plan."));
    if (std::ranges::count(reports, State::Error, &ProbeReport::status) > 0)
        context.exitCode = ExitIssuesFound;
    else
        context.suggestNextCommand(u"diff"_s);
}

void runProbe(CommandContext &context)
{
    const Result<ServiceIds> named = parseServiceNames(context.text(u"--only"_s));
    if (!named)
        return context.reportError(ExitUsage, named.error());
    const ServiceIds services = *named ? *named : kAllServices;
    const Result<std::chrono::milliseconds> timeout = parseTimeout(context);
    if (!timeout)
        return context.reportError(ExitUsage, timeout.error());
    std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    if (input && services.testFlag(ServiceId::Subversion))
        askAboutPlainHttp(*input, context);
    if (!input ||
        !loadSecrets(*input, requiredPasswordNames(services, input->plan), context,
                     {kAdminPasswordName, kKeystorePasswordName}) ||
        !fetchMissingJars(*input, knownBaselines(*input), context))
        return;
    ProbeInput probeInput =
        withNodeDrivers({input->plan, input->profile, input->secrets}, inspectKnownFiles(*input));
    const QList<ProbeTask> tasks = probeTasks(probeInput, services);
    for (const Service &service : allServices()) {
        if (named->testFlag(service.id) &&
            !std::ranges::contains(tasks, service.id, &ProbeTask::service))
            context.printMessage(
                service.id == ServiceId::Hosts
                    ? Text::tr("No node is on this computer. To check other "
                               "hosts, run: das-setup deploy --check")
                    : Text::tr("The plan has nothing to test for %1.").arg(service.name));
    }
    if (tasks.isEmpty() && *named)
        return context.reportError(ExitUsage, {Text::tr("--only: nothing was tested")});
    QList<ProbeReport> reports = runProbeTasks(tasks, *timeout);
    const Result<QVariantMap> entered =
        context.hasFlag(u"--save"_s)
            ? saveFoundValues(probeInput, services, reports, *timeout, context.planFile())
            : QVariantMap();
    rememberTestResults(probeInput, reports);
    printResults(probeInput, reports, entered.value_or(QVariantMap()), context);
    if (!entered)
        context.reportError(ExitFailure, entered.error());
}

} // namespace

Command testCommand()
{
    return {u"test"_s,
            Text::tr(
                "Tests the connections to databases, ZooKeeper, HBase, HDFS, Subversion and hosts"),
            Text::tr("Prints one line for the passed checks of each service. Each other check has "
                     "its result, and its remedy below it. Exit code 1: a test failed."),
            {u"das-setup test orders.dasplan"_s,
             u"das-setup test orders.dasplan --only databases,svn --timeout 10"_s},
            {planOption(),
             secretsOption(),
             jsonOption(u"probe, check, target, where, status, summary, hint, facts, tookMs"_s),
             {u"--only"_s, OptionKind::Text,
              Text::tr("Only these services: databases, zookeeper, hbase, hdfs, svn, hosts"),
              u"NAME,..."_s, Completion::multipleChoice(serviceNames)},
             {u"--save"_s, OptionKind::Flag,
              Text::tr("Enters what the tests find, such as the servers of HBase, into the empty "
                       "keys of a plan without bundles or a deployment")},
             fetchJarsOption(),
             timeoutOption()},
            runProbe};
}

} // namespace das
