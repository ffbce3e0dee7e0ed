#include "review/plannedchanges.h"

#include "session/clusterkeys.h"
#include "session/plansession.h"
#include "session/sessioninput.h"
#include "steps/stepnames.h"

namespace das {

PlannedChanges &PlannedChanges::of(PlanSession &session)
{
    auto *found = session.findChild<PlannedChanges *>({}, Qt::FindDirectChildrenOnly);
    return found != nullptr ? *found : *new PlannedChanges(session);
}

PlannedChanges::PlannedChanges(PlanSession &session) : QObject(&session), m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &PlannedChanges::invalidate);
    connect(&session, &PlanSession::secretsChanged, this, &PlannedChanges::invalidate);
    connect(&session, &PlanSession::newPasswordNamesChanged, this, &PlannedChanges::invalidate);
    connect(&session, &PlanSession::fileStateChanged, this, [this] {
        if (m_planFile != m_session.filePath())
            invalidate();
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &PlannedChanges::finish);
}

PlannedChanges::~PlannedChanges()
{
    m_watcher.cancel();
}

void PlannedChanges::request()
{
    // Create the cluster's key pair if it is still missing. The call is queued, because it may edit
    // the plan, which must not happen in the middle of an undo or redo.
    QMetaObject::invokeMethod(&ClusterKeys::of(m_session), &ClusterKeys::createKeyPairIfMissing,
                              Qt::QueuedConnection);
    if (m_state != State::Outdated)
        return;
    m_planFile = m_session.filePath();
    const DeploymentInput input = deploymentInputFromSession(m_session);
    if (input.profile == nullptr)
        return setPreviewError({tr("Choose a supported product")}, u"product"_s);
    const auto hasExistingFiles = [](const NodeSource &source) { return !source.path.isEmpty(); };
    if (input.source.isEmpty() && std::ranges::none_of(currentNodeSources(input), hasExistingFiles))
        return setPreviewError({tr("Choose a product pack")}, u"source"_s);
    if (input.plan.nodes.isEmpty())
        return setPreviewError({tr("Add nodes to the plan")}, u"nodes"_s);
    m_state = State::Running;
    m_watcher.setFuture(computePreviewAsync(input));
    emit changed();
}

void PlannedChanges::invalidate()
{
    if (m_state == State::Outdated)
        return;
    m_watcher.cancel();
    m_state = State::Outdated;
    m_preview = {};
    m_error = {};
    emit changed();
}

void PlannedChanges::finish()
{
    if (m_state != State::Running || m_watcher.isCanceled())
        return;
    const Result<ClusterPreview> result = m_watcher.result();
    if (!result)
        return setPreviewError(result.error(), result.error().where);
    m_preview = *result;
    m_state = State::Ready;
    emit changed();
}

void PlannedChanges::setPreviewError(const Error &error, const QString &settingPath)
{
    m_error = error;
    const QString step = stepForPlanKey(settingPath);
    m_stepIdForFixingError = step.isEmpty() ? u"start"_s : step;
    m_state = State::NotPossible;
    emit changed();
}

} // namespace das
