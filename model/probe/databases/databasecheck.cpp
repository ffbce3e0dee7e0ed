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

/// Says so, and how many tables they have; `tableCounts`: by database.
QString allAreThere(qsizetype databases, const QJsonObject &tableCounts)
{
    QStringList filled;
    for (auto it = tableCounts.begin(); it != tableCounts.end(); ++it) {
        if (const int tables = it.value().toInt(); tables > 0)
            filled.append(it.key() + u' ' + localNumber(tables));
    }
    QString text = Text::tr("All %1 databases of the plan exist").arg(localNumber(databases));
    if (!filled.isEmpty())
        text += u"; "_s + Text::tr("tables: %1").arg(listed(filled));
    else if (tableCounts.size() == databases)
        text += u"; "_s + Text::tr("all empty");
    return text;
}

} // namespace

QString faultText(const char *words, const QString &said, const DatabaseCaller &caller)
{
    QString text = Text::tr(words);
    // In one pass: a user may be named %3.
    for (qsizetype at = 0; (at = text.indexOf(u'%', at)) >= 0;) {
        const QChar which = at + 1 < text.size() ? text.at(at + 1) : QChar();
        const QString value = which == u'1'   ? caller.user
                              : which == u'2' ? caller.target
                              : which == u'3' ? said
                                              : text.mid(at, 2);
        text.replace(at, 2, value);
        at += value.size();
    }
    return text;
}

ProbeFault slowServerFault(const QString &target, const ProbeRun &run)
{
    return {
        Text::tr("%1 is too slow: not finished within %2").arg(target, secondsText(run.budget())),
        Text::tr("Check the load of the server, or allow more time for the test")};
}

tl::unexpected<Error> failAs(const ProbeFault &fault)
{
    return fail(fault.hint.isEmpty() ? fault.summary : fault.summary + u". "_s + fault.hint);
}

QString databaseTarget(const DatabaseConnection &server)
{
    return hostPort(server.host.trimmed(), server.port);
}

void report(ProbeRun &run, const QString &check, const CheckResult &verdict)
{
    QJsonObject facts = verdict.facts;
    for (QJsonValueRef value : facts) {
        if (value.isString())
            value = run.quoted(value.toString());
    }
    run.report(check, verdict.status, verdict.summary, verdict.hint, facts);
}

void reportEncrypted(ProbeRun &run, const TlsMode &tlsMode, const QString &version,
                     const QString &remedy, const QJsonObject &facts)
{
    if (tlsMode.checksCertificate)
        run.report(kTls, ProbeStatus::Warned,
                   Text::tr("Encrypted with %1; the driver also checks the certificate, which this "
                            "test does not")
                       .arg(version),
                   remedy, facts);
    else
        run.report(kTls, ProbeStatus::Passed,
                   Text::tr("Encrypted with %1; the certificate is not checked").arg(version), {},
                   facts);
}

QString localNumber(qsizetype value)
{
    return QLocale().toString(value);
}

QString listed(const QStringList &names)
{
    return firstNames(names, 5);
}

CheckResult databasesVerdict(const ProbeInput &input, const FoundDatabases &found)
{
    QStringList present;
    QStringList missing;
    QString otherCase;
    for (const PlannedDatabase &planned : plannedDatabases(input.plan)) {
        (found.names.contains(planned.name) ? present : missing).append(planned.name);
        const qsizetype at = found.names.indexOf(QRegularExpression(
            QRegularExpression::anchoredPattern(QRegularExpression::escape(planned.name)),
            QRegularExpression::CaseInsensitiveOption));
        if (at >= 0 && missing.contains(planned.name))
            otherCase =
                Text::tr("The server has %1. Names are case-sensitive. ").arg(found.names[at]);
    }
    QStringList locked = missing;
    locked.removeIf(
        [&found](const QString &name) { return found.mayCreate && found.mayCreate(name); });
    const QJsonObject facts{{u"present"_s, QJsonArray::fromStringList(present)},
                            {u"missing"_s, QJsonArray::fromStringList(missing)},
                            {u"notCreatable"_s, QJsonArray::fromStringList(locked)},
                            {u"tableCounts"_s, found.tableCounts}};
    const QString all = localNumber(present.size() + missing.size());
    if (missing.isEmpty())
        return {ProbeStatus::Passed, allAreThere(present.size(), found.tableCounts), {}, facts};
    if (!locked.isEmpty() && !found.account.isEmpty())
        return {ProbeStatus::Failed,
                (found.hidesOthers
                     ? Text::tr("%1 of %2 databases are missing, or not visible to %3, who cannot "
                                "create them: %4")
                     : Text::tr("%1 of %2 databases are missing, and %3 cannot create them: %4"))
                    .arg(localNumber(locked.size()), all, found.account, listed(locked)),
                otherCase + found.remedy, facts};
    return {locked.isEmpty() ? ProbeStatus::Warned : ProbeStatus::Failed,
            Text::tr("%1 of %2 databases are missing: %3")
                .arg(localNumber(missing.size()), all, listed(missing)),
            otherCase + (locked.isEmpty()
                             ? Text::tr("%1 can create them: das-setup databases PLAN --create")
                                   .arg(found.account)
                             : found.remedy),
            facts};
}

CheckResult connectionsVerdict(const ProbeInput &input, const ConnectionLimits &limits)
{
    const qsizetype nodes = input.plan.nodes.size();
    const qsizetype need = nodes * limits.pools * kConnectionsPerPool;
    const auto rounded = [](qsizetype number) {
        constexpr qsizetype kStep = 100;
        return number / kStep * kStep + kStep;
    };
    QJsonObject facts{{u"maxConnections"_s, limits.allowed},
                      {u"needed"_s, need},
                      {u"nodes"_s, nodes},
                      {u"poolsPerNode"_s, limits.pools},
                      {u"maxActive"_s, kConnectionsPerPool},
                      {u"others"_s, limits.others}};
    const auto pooled = [nodes](int pools) {
        return Text::tr("%1 nodes with %2 pools of %3 each. ")
            .arg(localNumber(nodes), localNumber(pools), localNumber(kConnectionsPerPool));
    };
    if (limits.allowed < need + limits.others) {
        const qsizetype advised = rounded(need + limits.others);
        facts.insert(u"advised"_s, advised);
        return {
            ProbeStatus::Warned,
            Text::tr(
                "The server allows %1 connections. This cluster may open %2, and others use %3")
                .arg(localNumber(limits.allowed), localNumber(need), localNumber(limits.others)),
            pooled(limits.pools) + limits.remedy.arg(advised), facts};
    }
    for (const ConnectionShare &share : limits.shares) {
        const qsizetype opened = nodes * share.pools * kConnectionsPerPool;
        if (share.limit > 0 && share.limit < opened)
            return {ProbeStatus::Warned,
                    Text::tr("%1 can use %2 connections, but this cluster may open %3")
                        .arg(share.name, localNumber(share.limit), localNumber(opened)),
                    pooled(share.pools) + share.remedy(rounded(opened)), facts};
    }
    return {ProbeStatus::Passed,
            Text::tr("The server allows %1 connections. This cluster may open %2")
                .arg(localNumber(limits.allowed), localNumber(need)),
            {},
            facts};
}

} // namespace das
