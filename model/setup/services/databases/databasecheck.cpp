#include "setup/services/databases/databasecheck.h"

#include "base/pack/jardownloads.h"
#include "base/plan/pooloptions.h"
#include "base/support/oneline.h"
#include "base/support/text.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/urlproblems.h"
#include "setup/services/hostaddress.h"

#include <QLocale>
#include <QRegularExpression>

namespace das {

namespace {

/// Returns a message such as "All 4 databases of the plan exist; all empty".
QString allDatabasesExistMessage(qsizetype databaseCount, const TableCounts &tableCounts)
{
    QStringList nonEmptyDatabases;
    for (const auto &[name, tableCount] : tableCounts.asKeyValueRange()) {
        if (tableCount > 0)
            nonEmptyDatabases.append(name + u' ' + localizedNumber(tableCount));
    }
    QString text = databaseCount == 2 ? Text::tr("Both databases of the plan exist")
                                      : Text::tr("All %n databases of the plan exist", nullptr,
                                                 int(databaseCount));
    if (!nonEmptyDatabases.isEmpty())
        text += u"; "_s + Text::tr("tables: %1").arg(abbreviatedList(nonEmptyDatabases));
    else if (tableCounts.size() == databaseCount)
        text += u"; "_s + Text::tr("all empty");
    return text;
}

/// Returns a warning for the empty databases that the servers do not fill themselves.
QList<CheckResult> findEmptyDatabaseIssues(const ClusterPlan &plan,
                                           const DatabasesFoundOnServer &found)
{
    const TableCounts &tableCounts = found.tableCounts;
    QList<CheckResult> issues;
    if (const QStringList names = databasesLackingScriptTables(plan, tableCounts); !names.isEmpty())
        issues.append(
            {.status = State::Warning,
             .summary = Text::tr("These databases have no tables: %1").arg(abbreviatedList(names)),
             .facts = {.fix = SuggestedFix::CreateTables}});
    for (const PlannedDatabase &database : plannedDatabases(plan)) {
        if (database.has(TableCreationMethod::Manual) && tableCounts.contains(database.name) &&
            !found.hasTablesOfPlaces)
            issues.append(
                {State::Warning,
                 Text::tr("%1 has no tables of places, so no country will be found")
                     .arg(database.name),
                 Text::tr("Fill the geolocation database as the troubleshooting guide describes")});
    }
    return issues;
}

} // namespace

QString formatDatabaseErrorText(const char *messageTemplate, const QString &serverMessage,
                                const SignInContext &signInContext)
{
    QString text = Text::tr(messageTemplate);
    // Replace the placeholders %1, %2 and %3 in a single pass that never rescans the inserted text.
    // Otherwise a user name that happens to contain "%3" would be mistaken for a placeholder.
    for (qsizetype position = 0; (position = text.indexOf(u'%', position)) >= 0;) {
        const QChar placeholderDigit = position + 1 < text.size() ? text.at(position + 1) : QChar();
        const QString value = placeholderDigit == u'1'   ? signInContext.user
                              : placeholderDigit == u'2' ? signInContext.target
                              : placeholderDigit == u'3' ? serverMessage
                                                         : text.mid(position, 2);
        text.replace(position, 2, value);
        position += value.size();
    }
    return text;
}

ProbeError serverTooSlowError(const QString &target, const ProbeRun &run)
{
    return {
        Text::tr("%1 is too slow: not finished within %2").arg(target, formatSeconds(run.budget())),
        Text::tr("Check the load of the server, or allow more time for the test")};
}

std::unexpected<Error> failWithConnectionError(const ProbeError &fault)
{
    return fail(fault.hint.isEmpty() ? fault.summary : fault.summary + u". "_s + fault.hint);
}

QString databaseHostAndPort(const DatabaseConnection &server)
{
    return formatHostAndPort(server.host.trimmed(), server.port);
}

void reportResult(ProbeRun &run, CheckId check, CheckResult result)
{
    for (QVariant &value : result.details) {
        if (value.typeId() == QMetaType::QString)
            value = run.redacted(value.toString());
    }
    run.report(check, result);
}

CheckResult combineIssues(const QList<CheckResult> &issues, const QString &successSummary,
                          const QString &successHint, const QVariantMap &details)
{
    if (issues.isEmpty())
        return {State::Passed, successSummary, successHint, details};
    State status = State::Warning;
    SuggestedFix fix = SuggestedFix::None;
    QStringList summaries;
    QStringList hints;
    for (const CheckResult &issue : issues) {
        if (issue.status == State::Error)
            status = State::Error;
        summaries.append(issue.summary);
        if (!issue.hint.isEmpty() && !hints.contains(issue.hint))
            hints.append(issue.hint);
        if (fix == SuggestedFix::None)
            fix = issue.facts.fix;
    }
    return {status, summaries.join(u"; "_s), hints.join(u". "_s), details, {.fix = fix}};
}

QString localizedNumber(qsizetype value)
{
    return QLocale().toString(value);
}

QString abbreviatedList(const QStringList &names)
{
    return joinNamesUpTo(names, 5);
}

QStringList databasesLackingScriptTables(const ClusterPlan &plan, const TableCounts &tableCounts)
{
    if (hasOnlySampleNodes(plan)) // No server will ever start.
        return {};
    QStringList names;
    for (const PlannedDatabase &database : plannedDatabases(plan)) {
        if ((database.has(TableCreationMethod::ServerScript) ||
             database.has(TableCreationMethod::MetricsScript)) &&
            tableCounts.value(database.name, -1) == 0)
            names.append(database.name);
    }
    names.removeDuplicates();
    return names;
}

CheckResult checkDatabasesExist(const ProbeInput &input,
                                const DatabasesFoundOnServer &serverDatabases)
{
    QStringList existingDatabases;
    QStringList missingDatabaseNames;
    QString nameCaseMismatchHint;
    for (const PlannedDatabase &plannedDatabase : plannedDatabases(input.plan)) {
        (serverDatabases.names.contains(plannedDatabase.name) ? existingDatabases
                                                              : missingDatabaseNames)
            .append(plannedDatabase.name);
        const qsizetype caseInsensitiveMatchIndex = serverDatabases.names.indexOf(
            QRegularExpression(QRegularExpression::anchoredPattern(
                                   QRegularExpression::escape(plannedDatabase.name)),
                               QRegularExpression::CaseInsensitiveOption));
        if (caseInsensitiveMatchIndex >= 0 && missingDatabaseNames.contains(plannedDatabase.name))
            nameCaseMismatchHint = Text::tr("The server has %1. Names are case-sensitive. ")
                                       .arg(serverDatabases.names[caseInsensitiveMatchIndex]);
    }
    QStringList uncreatableDatabases = missingDatabaseNames;
    uncreatableDatabases.removeIf(
        [&serverDatabases](const QString &name) { return serverDatabases.mayCreate(name); });
    const DatabaseInventory inventory{existingDatabases, missingDatabaseNames, uncreatableDatabases,
                                      serverDatabases.tableCounts};
    const QString databaseCountText =
        localizedNumber(existingDatabases.size() + missingDatabaseNames.size());
    if (missingDatabaseNames.isEmpty()) {
        CheckResult result = combineIssues(
            findEmptyDatabaseIssues(input.plan, serverDatabases),
            allDatabasesExistMessage(existingDatabases.size(), serverDatabases.tableCounts), {},
            {});
        result.facts.databases = inventory;
        return result;
    }
    if (!uncreatableDatabases.isEmpty())
        return {State::Error,
                (serverDatabases.hidesInaccessibleDatabases
                     ? Text::tr("%1 of %2 databases are missing, or not visible to %3, who cannot "
                                "create them: %4")
                     : Text::tr("%1 of %2 databases are missing, and %3 cannot create them: %4"))
                    .arg(localizedNumber(uncreatableDatabases.size()), databaseCountText,
                         serverDatabases.account, abbreviatedList(uncreatableDatabases)),
                nameCaseMismatchHint + serverDatabases.fixHint,
                {},
                {.databases = inventory, .fix = SuggestedFix::RunSql}};
    return {State::Warning,
            Text::tr("%1 of %2 databases are missing: %3")
                .arg(localizedNumber(missingDatabaseNames.size()), databaseCountText,
                     abbreviatedList(missingDatabaseNames)),
            nameCaseMismatchHint.trimmed(),
            {},
            {.databases = inventory, .fix = SuggestedFix::CreateDatabases}};
}

CheckResult otherTablesWarning(const QString &database, const QString &script)
{
    return {State::Warning,
            Text::tr("%1 has tables, but lacks some of those of %2").arg(database, script),
            Text::tr("Run the script by hand, because DAS Setup fills only empty databases")};
}

CheckResult checkConnectionLimits(const ProbeInput &input, const ConnectionLimits &limits)
{
    const qsizetype nodeCount = input.plan.nodes.size();
    const int poolSize = connectionsPerPool(input.plan.connection());
    const qsizetype connectionsNeededOnServer =
        nodeCount * limits.connectionPoolsPerNode * poolSize;
    const auto roundUpToNextHundred = [](qsizetype number) {
        constexpr qsizetype kRoundingStep = 100;
        return number / kRoundingStep * kRoundingStep + kRoundingStep;
    };
    ConnectionCounts counts{int(limits.maxConnections), int(connectionsNeededOnServer),
                            int(limits.otherClientConnectionCount)};
    const QVariantMap details{{u"nodes"_s, nodeCount},
                              {u"poolsPerNode"_s, limits.connectionPoolsPerNode},
                              {u"maxActive"_s, poolSize}};
    const auto describePoolSizes = [nodeCount, poolSize](int connectionPoolsPerNode) {
        return Text::tr("That is the number of nodes (%1) times their pools (%2) times the size of "
                        "a pool (%3). ")
            .arg(localizedNumber(nodeCount), localizedNumber(connectionPoolsPerNode),
                 localizedNumber(poolSize));
    };
    if (limits.maxConnections < connectionsNeededOnServer + limits.otherClientConnectionCount) {
        counts.advised = int(
            roundUpToNextHundred(connectionsNeededOnServer + limits.otherClientConnectionCount));
        return {State::Warning,
                Text::tr("The cluster needs up to %2 connections; the server allows %1, of which "
                         "other clients use %3")
                    .arg(localizedNumber(limits.maxConnections),
                         localizedNumber(connectionsNeededOnServer),
                         localizedNumber(limits.otherClientConnectionCount)),
                describePoolSizes(limits.connectionPoolsPerNode) +
                    limits.fixHint.arg(counts.advised),
                details,
                {.connections = counts}};
    }
    for (const UserOrDatabaseConnectionLimit &userOrDatabaseLimit : limits.userAndDatabaseLimits) {
        const qsizetype requiredConnectionCount =
            nodeCount * userOrDatabaseLimit.connectionPoolsPerNode * poolSize;
        if (userOrDatabaseLimit.limit > 0 && userOrDatabaseLimit.limit < requiredConnectionCount)
            return {State::Warning,
                    Text::tr("The cluster needs up to %3 connections; %1 is limited to %2")
                        .arg(userOrDatabaseLimit.name, localizedNumber(userOrDatabaseLimit.limit),
                             localizedNumber(requiredConnectionCount)),
                    describePoolSizes(userOrDatabaseLimit.connectionPoolsPerNode) +
                        userOrDatabaseLimit.fixHint(roundUpToNextHundred(requiredConnectionCount)),
                    details,
                    {.connections = counts}};
    }
    return {State::Passed,
            Text::tr("The cluster needs up to %2 connections; the server allows %1")
                .arg(localizedNumber(limits.maxConnections),
                     localizedNumber(connectionsNeededOnServer)),
            {},
            details,
            {.connections = counts}};
}

QList<CheckResult> findUrlParameterIssues(const ProbeInput &input)
{
    ClusterPlan plan = input.plan;
    if (!input.hostList.isEmpty())
        plan.connection().host = input.hostList;
    QList<CheckResult> issues;
    for (const UrlProblem &problem :
         findUrlProblems(plan, plan.connection(), identifyJar(plan.connection().driverJar)))
        issues.append({problem.losesWrites ? State::Error : State::Warning, problem.message,
                       problem.remedy()});
    return issues;
}

} // namespace das
