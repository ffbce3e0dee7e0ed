#include "setup/deploy/deployrun.h"

namespace das {

DeployRun::DeployRun()
{
    connect(this, &DeployPanel::stopRequested, this, [this] { m_target->stop(); });
}

StepStatus DeployRun::status() const
{
    return {.summary = tr("%1 of %2").arg(m_completedCount).arg(m_target->count()),
            .state = State::Running};
}

void DeployRun::start(DeployTarget &target)
{
    if (m_target != nullptr)
        m_target->disconnect(this);
    m_target = &target;
    connect(m_target, &DeployTarget::progressChanged, this, &DeployRun::reportProgress);
    connect(m_target, &DeployTarget::finished, this, &DeployRun::finish);
    connect(m_target, &DeployTarget::questionAsked, this, [this](const RunQuestion &question) {
        m_phase = DeployPhase::Asking;
        m_question = question;
        emit questionAsked();
    });
    enterWritingPhase();
    m_target->start();
    reportProgress(0);
}

void DeployRun::confirm()
{
    std::exchange(m_question, {}).answer(true);
    enterWritingPhase();
}

void DeployRun::discard()
{
    if (std::exchange(m_phase, DeployPhase::Ready) == DeployPhase::Asking)
        std::exchange(m_question, {}).answer(false);
}

void DeployRun::finish(DeployPhase finalPhase, const DeployResult &result)
{
    m_phase = finalPhase;
    emit finished(result, focusTarget()->hasFocus());
}

void DeployRun::enterWritingPhase()
{
    m_phase = DeployPhase::Writing;
    emit started();
    // The main button is disabled now. The focus must not move on to the Stop button, where a
    // second key press would stop the deployment.
    focusTarget()->setFocus();
}

void DeployRun::reportProgress(int completedCount)
{
    if (m_phase != DeployPhase::Writing)
        return;
    m_completedCount = completedCount;
    showProgress(completedCount, m_target->count(), m_target->progressHeadline(completedCount),
                 m_target->progressDetail());
    setStopToolTip(m_target->stopButtonToolTip());
    emit progressChanged();
}

/// Returns the widget that has the focus during a run.
QWidget *DeployRun::focusTarget()
{
    QWidget *view = m_target != nullptr ? m_target->progressView() : nullptr;
    return view != nullptr ? view : this;
}

} // namespace das
