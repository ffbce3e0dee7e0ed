#include "frame/session/signinguard.h"

#include <algorithm>

namespace das {

bool isRefusal(const ProbeReport &report)
{
    return report.status == State::Error &&
           QList{CheckId::SignIn, CheckId::Reading, CheckId::Committing}.contains(report.check);
}

void SignInGuard::confirmAddress(const PlannedSignIn &signIn)
{
    m_confirmedAddresses.insert(signIn.address);
}

void SignInGuard::recordReport(const QList<PlannedSignIn> &signIns, const ProbeReport &report)
{
    if (!isRefusal(report))
        return;
    // The passwords of other servers are not affected. Those of this server's users all are,
    // because a report does not tell which of the users was refused.
    const bool isTargetKnown =
        std::ranges::count(signIns, report.target, &PlannedSignIn::target) > 0;
    for (const PlannedSignIn &signIn : signIns) {
        if (!isTargetKnown || signIn.target == report.target)
            m_refusedPasswords.insert(signIn.password);
    }
    if (std::exchange(m_lastRefusedSignIns, signIns) != signIns)
        m_refusalByTarget.clear();
    if (report.check == CheckId::SignIn)
        m_refusalByTarget.insert(report.target, {report.status, report.summary, report.hint});
}

void SignInGuard::recordEndOfTest(const QList<PlannedSignIn> &signIns,
                                  const QList<ProbeReport> &reports)
{
    const auto isAcceptance = [](const ProbeReport &report) {
        return report.check == CheckId::SignIn && report.status == State::Passed;
    };
    if (std::ranges::any_of(reports, isRefusal) || std::ranges::none_of(reports, isAcceptance))
        return;
    for (const PlannedSignIn &signIn : signIns)
        m_refusedPasswords.remove(signIn.password);
    if (signIns == m_lastRefusedSignIns)
        m_refusalByTarget.clear();
}

bool SignInGuard::allows(const QList<PlannedSignIn> &signIns) const
{
    return std::ranges::all_of(signIns, [this](const PlannedSignIn &signIn) {
        return signIn.password.isEmpty() || (m_confirmedAddresses.contains(signIn.address) &&
                                             !m_refusedPasswords.contains(signIn.password));
    });
}

ProbeTask SignInGuard::withoutSignIn(ProbeTask task, const QList<PlannedSignIn> &signIns) const
{
    if (signIns == m_lastRefusedSignIns && m_refusalByTarget.contains(task.target))
        task.run = [refusal = m_refusalByTarget.value(task.target)](ProbeRun &run) {
            run.report(CheckId::SignIn, refusal);
        };
    else if (task.runWithoutSignIn)
        task.run = task.runWithoutSignIn;
    else
        task.run = [](ProbeRun &) {};
    return task;
}

} // namespace das
