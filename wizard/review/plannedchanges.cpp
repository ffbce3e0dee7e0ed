#include "review/plannedchanges.h"

#include "change/knownfiles.h"
#include "deploy/offlinereview.h"
#include "session/clusterkeys.h"
#include "session/plansession.h"
#include "session/sessioninput.h"
#include "steps/stepnames.h"

#include <QFileInfo>
#include <QtConcurrentRun>

namespace das {

namespace {

bool needsPack(const Baseline &baseline)
{
    return baseline.kind == BaselineKind::Pack;
}

bool lacksFiles(const Baseline &baseline)
{
    return baseline.kind == BaselineKind::Missing;
}

QString stepOfSetting(const QString &planKey)
{
    const QString step = stepForPlanKey(planKey);
    return step.isEmpty() ? u"start"_s : step;
}

} // namespace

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
        return setPreviewError({tr("Choose a supported product")}, stepOfSetting(u"product"_s));
    const QList<Baseline> baselines = knownBaselines(input);
    if (input.source.isEmpty() && std::ranges::all_of(baselines, needsPack))
        return setPreviewError({tr("Choose a product pack")}, stepOfSetting(u"source"_s));
    if (input.plan.nodes.isEmpty())
        return setPreviewError({tr("Add nodes to the plan")}, stepOfSetting(u"nodes"_s));
    if (const auto missing = std::ranges::find_if(baselines, lacksFiles);
        missing != baselines.end())
        m_error = missingFilesError(missing->node);
    if (std::ranges::all_of(baselines, lacksFiles))
        return setPreviewError(m_error, {});
    m_state = State::Running;
    m_watcher.setFuture(QtConcurrent::run([input](QPromise<Result<OfflineResult>> &promise) {
        promise.addResult(
            compute(input, [&promise](int /*node*/) { return !promise.isCanceled(); }));
    }));
    emit changed();
}

/// Reviews the plan for the newest files that are known of each node. Imported nodes without files
/// are left out, and so are the nodes that would need a missing product pack.
Result<PlannedChanges::OfflineResult> PlannedChanges::compute(const DeploymentInput &input,
                                                              const ProgressCallback &progress)
{
    const bool hasPack = QFileInfo::exists(input.source);
    QList<Baseline> baselines = knownBaselines(input);
    baselines.removeIf(lacksFiles);
    if (!hasPack && !std::ranges::all_of(baselines, needsPack))
        baselines.removeIf(needsPack);
    return reviewOffline(input, baselines, progress).map([&](const OfflineReview &known) {
        const bool hasFolders =
            std::ranges::count(baselines, BaselineKind::Folder, &Baseline::kind) > 0;
        const Result<OfflineReview> ownReview =
            hasPack && hasFolders ? reviewOffline(input, bundleBaselines(input), progress) : known;
        const OfflineReview bundles = ownReview.value_or(known);
        return OfflineResult{known.review,
                             diffsOfReview(known.review),
                             bundles.review.passwords.missingNames,
                             bundles.review.risks,
                             findCopiedPeers(input, bundleBaselines(input)),
                             ownReview ? QString() : ownReview.error().text()};
    });
}

void PlannedChanges::invalidate()
{
    if (m_state == State::Outdated)
        return;
    m_watcher.cancel();
    m_state = State::Outdated;
    m_result = {};
    m_error = {};
    m_stepIdForFixingError.clear();
    emit changed();
}

void PlannedChanges::finish()
{
    if (m_state != State::Running || m_watcher.isCanceled())
        return;
    const Result<OfflineResult> result = m_watcher.result();
    if (!result)
        return setPreviewError(result.error(), stepOfSetting(result.error().where));
    m_result = *result;
    m_state = State::Ready;
    emit changed();
}

void PlannedChanges::setPreviewError(const Error &error, const QString &stepId)
{
    m_error = error;
    m_stepIdForFixingError = stepId;
    m_state = State::NotPossible;
    emit changed();
}

} // namespace das
