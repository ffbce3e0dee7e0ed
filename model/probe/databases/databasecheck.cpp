#include "probe/databases/databasecheck.h"

#include "export/databasesql.h"
#include "probe/hostaddress.h"
#include "support/oneline.h"
#include "support/text.h"

#include <QJsonArray>
#include <QLocale>
#include <QRegularExpression>

namespace das {

namespace {

/// Returns the summary for a server that has all databases, including their numbers of tables.
/// `tableCounts` is keyed by database name.
QString allDatabasesExistText(qsizetype databaseCount, const QJsonObject &tableCounts)
{
    QStringList nonEmptyDatabases;
    for (auto it = tableCounts.begin(); it != tableCounts.end(); ++it) {
        if (const int tables = it.value().toInt(); tables > 0)
            nonEmptyDatabases.append(it.key() + u' ' + localizedNumber(tables));
    }
    QString text =
        Text::tr("All %1 databases of the plan exist").arg(localizedNumber(databaseCount));
    if (!nonEmptyDatabases.isEmpty())
        text += u"; "_s + Text::tr("tables: %1").arg(abbreviatedList(nonEmptyDatabases));
    else if (tableCounts.size() == databaseCount)
        text += u"; "_s + Text::tr("all empty");
    return text;
}

} // namespace

QString formatFaultText(const char *messageTemplate, const QString &serverMessage,
                        const SignInContext &signInContext)
{
    QString text = Text::tr(messageTemplate);
    // The placeholders are replaced in a single pass, because a value may itself contain "%3".
    for (qsizetype position = 0; (position = text.indexOf(u'%', position)) >= 0;) {
        const QChar placeholder = position + 1 < text.size() ? text.at(position + 1) : QChar();
        const QString value = placeholder == u'1'   ? signInContext.user
                              : placeholder == u'2' ? signInContext.target
                              : placeholder == u'3' ? serverMessage
                                                    : text.mid(position, 2);
        text.replace(position, 2, value);
        position += value.size();
    }
    return text;
}

ProbeFault slowServerFault(const QString &target, const ProbeRun &run)
{
    return {
        Text::tr("%1 is too slow: not finished within %2").arg(target, secondsText(run.budget())),
        Text::tr("Check the load of the server, or allow more time for the test")};
}

tl::unexpected<Error> failWithFault(const ProbeFault &fault)
{
    return fail(fault.hint.isEmpty() ? fault.summary : fault.summary + u". "_s + fault.hint);
}

QString databaseTarget(const DatabaseConnection &server)
{
    return hostPort(server.host.trimmed(), server.port);
}

void reportResult(ProbeRun &run, const QString &check, const CheckResult &result)
{
    QJsonObject facts = result.facts;
    for (QJsonValueRef value : facts) {
        if (value.isString())
            value = run.redacted(value.toString());
    }
    run.report(check, result.status, result.summary, result.hint, facts);
}

void reportEncrypted(ProbeRun &run, const TlsMode &tlsMode, const QString &version,
                     const QString &remedy, const QJsonObject &facts)
{
    if (tlsMode.checksCertificate)
        run.report(kTlsCheck, ProbeStatus::Warned,
                   Text::tr("Encrypted with %1; the driver also checks the certificate, which this "
                            "test does not")
                       .arg(version),
                   remedy, facts);
    else
        run.report(kTlsCheck, ProbeStatus::Passed,
                   Text::tr("Encrypted with %1; the certificate is not checked").arg(version), {},
                   facts);
}

QString localizedNumber(qsizetype value)
{
    return QLocale().toString(value);
}

QString abbreviatedList(const QStringList &names)
{
    return joinFirstNames(names, 5);
}

CheckResult checkDatabasesExist(const ProbeInput &input, const FoundDatabases &found)
{
    QStringList existingDatabases;
    QStringList missing;
    QString letterCaseHint;
    for (const PlannedDatabase &planned : plannedDatabases(input.plan)) {
        (found.names.contains(planned.name) ? existingDatabases : missing).append(planned.name);
        const qsizetype matchIndex = found.names.indexOf(QRegularExpression(
            QRegularExpression::anchoredPattern(QRegularExpression::escape(planned.name)),
            QRegularExpression::CaseInsensitiveOption));
        if (matchIndex >= 0 && missing.contains(planned.name))
            letterCaseHint = Text::tr("The server has %1. Names are case-sensitive. ")
                                 .arg(found.names[matchIndex]);
    }
    QStringList uncreatableDatabases = missing;
    uncreatableDatabases.removeIf(
        [&found](const QString &name) { return found.mayCreate && found.mayCreate(name); });
    const QJsonObject facts{{u"present"_s, QJsonArray::fromStringList(existingDatabases)},
                            {u"missing"_s, QJsonArray::fromStringList(missing)},
                            {u"notCreatable"_s, QJsonArray::fromStringList(uncreatableDatabases)},
                            {u"tableCounts"_s, found.tableCounts}};
    const QString totalCount = localizedNumber(existingDatabases.size() + missing.size());
    if (missing.isEmpty())
        return {ProbeStatus::Passed,
                allDatabasesExistText(existingDatabases.size(), found.tableCounts),
                {},
                facts};
    if (!uncreatableDatabases.isEmpty() && !found.account.isEmpty())
        return {ProbeStatus::Failed,
                (found.hidesInaccessibleDatabases
                     ? Text::tr("%1 of %2 databases are missing, or not visible to %3, who cannot "
                                "create them: %4")
                     : Text::tr("%1 of %2 databases are missing, and %3 cannot create them: %4"))
                    .arg(localizedNumber(uncreatableDatabases.size()), totalCount, found.account,
                         abbreviatedList(uncreatableDatabases)),
                letterCaseHint + found.remedy, facts};
    return {uncreatableDatabases.isEmpty() ? ProbeStatus::Warned : ProbeStatus::Failed,
            Text::tr("%1 of %2 databases are missing: %3")
                .arg(localizedNumber(missing.size()), totalCount, abbreviatedList(missing)),
            letterCaseHint +
                (uncreatableDatabases.isEmpty()
                     ? Text::tr("%1 can create them: das-setup databases PLAN --create")
                           .arg(found.account)
                     : found.remedy),
            facts};
}

CheckResult checkConnectionLimits(const ProbeInput &input, const ConnectionLimits &limits)
{
    const qsizetype nodes = input.plan.nodes.size();
    const qsizetype neededConnections = nodes * limits.pools * kConnectionsPerPool;
    const auto roundUpToHundred = [](qsizetype number) {
        constexpr qsizetype kRoundingStep = 100;
        return number / kRoundingStep * kRoundingStep + kRoundingStep;
    };
    QJsonObject facts{{u"maxConnections"_s, limits.maxConnections},
                      {u"needed"_s, neededConnections},
                      {u"nodes"_s, nodes},
                      {u"poolsPerNode"_s, limits.pools},
                      {u"maxActive"_s, kConnectionsPerPool},
                      {u"others"_s, limits.otherConnections}};
    const auto poolExplanation = [nodes](int pools) {
        return Text::tr("%1 nodes with %2 pools of %3 each. ")
            .arg(localizedNumber(nodes), localizedNumber(pools),
                 localizedNumber(kConnectionsPerPool));
    };
    if (limits.maxConnections < neededConnections + limits.otherConnections) {
        const qsizetype recommendedLimit =
            roundUpToHundred(neededConnections + limits.otherConnections);
        facts.insert(u"advised"_s, recommendedLimit);
        return {ProbeStatus::Warned,
                Text::tr(
                    "The server allows %1 connections. This cluster may open %2, and others use %3")
                    .arg(localizedNumber(limits.maxConnections), localizedNumber(neededConnections),
                         localizedNumber(limits.otherConnections)),
                poolExplanation(limits.pools) + limits.remedy.arg(recommendedLimit), facts};
    }
    for (const SpecificConnectionLimit &specificLimit : limits.specificLimits) {
        const qsizetype connectionsUnderLimit = nodes * specificLimit.pools * kConnectionsPerPool;
        if (specificLimit.limit > 0 && specificLimit.limit < connectionsUnderLimit)
            return {ProbeStatus::Warned,
                    Text::tr("%1 can use %2 connections, but this cluster may open %3")
                        .arg(specificLimit.name, localizedNumber(specificLimit.limit),
                             localizedNumber(connectionsUnderLimit)),
                    poolExplanation(specificLimit.pools) +
                        specificLimit.remedy(roundUpToHundred(connectionsUnderLimit)),
                    facts};
    }
    return {ProbeStatus::Passed,
            Text::tr("The server allows %1 connections. This cluster may open %2")
                .arg(localizedNumber(limits.maxConnections), localizedNumber(neededConnections)),
            {},
            facts};
}

} // namespace das
