#include "setup/services/probe.h"

#include "base/plan/hostnames.h"
#include "base/support/text.h"
#include "setup/services/logging.h"
#include "setup/services/probecatalog.h"

#include <QLocale>

#include <algorithm>

namespace das {

QString probeStatusName(State status)
{
    if (status == State::Error)
        return u"failed"_s;
    if (status == State::Warning)
        return u"warned"_s;
    return status == State::Passed ? u"passed"_s : u"skipped"_s;
}

QJsonObject factsAndDetailsToJson(const ProbeReport &report)
{
    QVariantMap values = report.details;
    values.insert(probeFactsToJson(report.facts).toVariantMap());
    return QJsonObject::fromVariantMap(values);
}

ProbeRun::ProbeRun(ProbeTask task, std::chrono::milliseconds budget, ReportCallback onReport,
                   CancelCheck isCancelled)
    : m_task(std::move(task)),
      m_timeBudget(budget),
      m_onReport(std::move(onReport)),
      m_isCancelled(std::move(isCancelled))
{
    m_elapsedTimer.start();
}

ProbeRun ProbeRun::withSeparateTimeout(std::chrono::milliseconds budget) const
{
    return {m_task, budget, {}, [this] { return isCancelled(); }};
}

int ProbeRun::remainingMs() const
{
    if (isCancelled())
        return 0;
    return int(std::max<qint64>(0, m_timeBudget.count() - m_elapsedTimer.elapsed()));
}

bool ProbeRun::waitUntil(const std::function<bool(int timeoutMs)> &waitOnce) const
{
    // The wait is split into intervals of this length, so that a timeout or cancellation is noticed
    // promptly.
    constexpr int kPollIntervalMs = 50;
    while (const int timeLeftMs = remainingMs()) {
        if (waitOnce(std::min(kPollIntervalMs, timeLeftMs)))
            return true;
    }
    return false;
}

void ProbeRun::report(CheckId check, const CheckResult &result)
{
    Q_ASSERT(m_task.checks.contains(check) || check == CheckId::Names);
    const qint64 elapsedMs = m_elapsedTimer.elapsed();
    const std::chrono::milliseconds duration(elapsedMs - m_elapsedMsAtLastReport);
    m_elapsedMsAtLastReport = elapsedMs;
    m_reportedChecks.append(check);
    if (!m_onReport)
        return;
    qCInfo(lcServices).noquote() << u"test %1 %2, %3: %4: %5 (%6 ms)"_s.arg(
        serviceWithId(m_task.service).name, m_task.target, checkName(check),
        probeStatusName(result.status), result.summary, QString::number(duration.count()));
    m_onReport({m_task.service, check, checkTitle(check), m_task.target, m_task.where,
                result.status, result.summary, result.hint, result.details, result.facts,
                duration});
}

void ProbeRun::report(CheckId check, State status, const QString &summary, const QString &hint,
                      const QVariantMap &details)
{
    report(check, {status, summary, hint, details});
}

void ProbeRun::skipRemainingChecks(const QString &skipReason)
{
    for (const CheckId check : std::as_const(m_task.checks)) {
        if (!m_reportedChecks.contains(check))
            report(check, State::NotChecked, skipReason);
    }
}

void ProbeRun::failAndSkipRemaining(CheckId check, const ProbeError &fault,
                                    const QString &skipReason, const QVariantMap &details)
{
    report(check, State::Error, fault.summary, fault.hint, details);
    skipRemainingChecks(skipReason);
}

QString ProbeRun::redacted(const QString &externalText) const
{
    constexpr qsizetype kMaxDisplayedTextLength = 200;
    QString text = externalText;
    for (const QString &secret : m_task.secrets) {
        if (!secret.isEmpty())
            text.replace(secret, u"••••••••"_s);
    }
    std::ranges::replace_if(
        text,
        [](QChar c) {
            return c.category() == QChar::Other_Control || c.category() == QChar::Other_Format;
        },
        u' ');
    text = text.simplified();
    return text.size() > kMaxDisplayedTextLength ? text.first(kMaxDisplayedTextLength - 1) + u'…'
                                                 : text;
}

HostAddresses plannedHostAddresses(const ClusterPlan &plan)
{
    HostAddresses hosts;
    const QSet<QString> balancerNames = loadBalancerNames(plan);
    for (const NodePlan &node : plan.nodes) {
        for (const QString &name : {node.hostName, node.managementHostName}) {
            if (!name.isEmpty() && !node.ip.isEmpty() && !balancerNames.contains(name.toLower()))
                hosts.insert(name, node.ip);
        }
    }
    for (const HostEntry &entry : plan.hosts) {
        if (!entry.name.isEmpty() && !entry.address.isEmpty())
            hosts.insert(entry.name, entry.address);
    }
    return hosts;
}

QString formatSeconds(std::chrono::milliseconds duration)
{
    return Text::tr("%1 s").arg(QLocale().toString(double(duration.count()) / 1000, 'g', 3));
}

} // namespace das
