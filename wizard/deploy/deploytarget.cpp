#include "deploy/deploytarget.h"

#include "deploy/outcome.h"
#include "review/interactiverun.h"
#include "review/plannedchanges.h"

#include <QGridLayout>
#include <QtConcurrentRun>

namespace das {

namespace {

QString iconNameForOutcome(Outcome::Severity severity)
{
    switch (severity) {
    case Outcome::Severity::Success:
        return u"ok"_s;
    case Outcome::Severity::Warning:
        return u"warning"_s;
    case Outcome::Severity::Incomplete:
        return u"hint"_s;
    case Outcome::Severity::Error:
        break;
    }
    return u"error"_s;
}

} // namespace

DeployMessage messageForOutcome(const Outcome &outcome)
{
    return {iconNameForOutcome(outcome.severity), outcome.headline, outcomeText(outcome)};
}

void addFailingRows(DeployMessage &message, const Readiness &readiness)
{
    for (const ReadinessRow &row : readiness.rows) {
        if (row.state() != ReadinessRow::State::Failing)
            continue;
        message.icon = u"warning"_s;
        message.detail += u'\n' + DeployTarget::tr("%1: %2").arg(row.title(), row.description());
    }
}

DeployTarget::DeployTarget(PlanPage &page, PlanSession &session,
                           DeployMethodDescription methodDescription)
    : QObject(&page),
      m_page(page),
      m_session(session),
      m_methodDescription(std::move(methodDescription))
{
    connect(&m_writeWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &DeployTarget::progressChanged);
    connect(&m_writeWatcher, &QFutureWatcherBase::finished, this,
            [this] { finishWriting(m_writeWatcher.result()); });
}

DeployTarget::~DeployTarget()
{
    *m_isStopRequested = true;
}

void DeployTarget::startWriting(const WriteFunction &work)
{
    m_writeWatcher.setFuture(
        QtConcurrent::run([total = count(), work, isStopped = resetStopAndCreateCancelCheck()](
                              QPromise<Result<QStringList>> &promise) {
            promise.setProgressRange(0, total);
            promise.addResult(work([&](int completedCount) {
                promise.setProgressValue(completedCount);
                return !isStopped();
            }));
        }));
}

CancelCheck DeployTarget::resetStopAndCreateCancelCheck()
{
    m_isStopRequested = std::make_shared<std::atomic_bool>(false);
    return [isRequested = m_isStopRequested] { return isRequested->load(); };
}

PlannedChanges &DeployTarget::changes() const
{
    return PlannedChanges::of(m_session);
}

QStringList DeployTarget::missingPasswords() const
{
    return changes().state() == PlannedChanges::State::NotPossible
               ? missingRequiredPasswordNames(plan(), m_session.secrets())
               : changes().passwordsMissingForBundles();
}

QString DeployTarget::stopButtonToolTip() const
{
    return tr("If you stop, no incomplete files remain.");
}

} // namespace das
