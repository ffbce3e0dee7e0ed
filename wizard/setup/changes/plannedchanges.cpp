#include "setup/changes/plannedchanges.h"

#include "frame/session/background.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "frame/steps/stepnames.h"
#include "setup/change/knownfiles.h"
#include "setup/review/offlinereview.h"

#include <QFileInfo>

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
    return step.isEmpty() ? u"product"_s : step;
}

/// Returns the baselines of the nodes that have a folder, or get one from the product pack. If no
/// node has one, returns all whose files are known, as a preview.
QList<Baseline> baselinesOfChosenFolders(const DeploymentInput &input)
{
    QList<Baseline> known = knownBaselines(input);
    known.removeIf(lacksFiles);
    if (!QFileInfo::exists(input.source) && !std::ranges::all_of(known, needsPack))
        known.removeIf(needsPack);
    QList<Baseline> chosen = known;
    chosen.removeIf([](const Baseline &baseline) {
        return baseline.kind != BaselineKind::Folder && !needsUnpacking(baseline.node);
    });
    return chosen.isEmpty() ? known : chosen;
}

BundleReview withoutBundleDetails(const OfflineReview &folders)
{
    return {folders.review};
}

} // namespace

PlannedChanges::PlannedChanges(PlanSession &session) : m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &PlannedChanges::invalidate);
    connect(&session.passwords(), &SessionPasswords::settled, this, &PlannedChanges::invalidate);
    connect(&session.passwords(), &SessionPasswords::newNamesChanged, this,
            &PlannedChanges::invalidate);
    connect(&session, &PlanSession::awaitedFileChanged, this, &PlannedChanges::invalidate);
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
    QMetaObject::invokeMethod(&m_session.clusterKeys(), &ClusterKeys::createKeyPairIfMissing,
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
    if (m_delivery == Delivery::Folder ? std::ranges::all_of(baselines, lacksFiles)
                                       : !m_error.message.isEmpty())
        return setPreviewError(m_error, {});
    m_state = State::Running;
    m_watcher.setFuture(
        runInBackground([input, isForFolders = m_delivery == Delivery::Folder,
                         folder = m_bundleFolder](QPromise<Result<OfflineResult>> &promise) {
            const auto progress = [&promise](int /*node*/) { return !promise.isCanceled(); };
            const QList<Baseline> chosen =
                isForFolders ? baselinesOfChosenFolders(input) : bundleBaselines(input);
            const Result<BundleReview> result =
                isForFolders
                    ? reviewOffline(input, chosen, progress).transform(withoutBundleDetails)
                    : reviewBundles(input, folder, progress);
            promise.addResult(result.transform([&](const BundleReview &planned) {
                return OfflineResult{planned, diffsOfReview(planned.review),
                                     isForFolders ? QHash<QString, CopiedPeer>()
                                                  : findCopiedPeers(input, chosen)};
            }));
        }));
    emit changed();
}

void PlannedChanges::requestFor(Delivery delivery, const QString &bundleFolder)
{
    const QSignalBlocker blocker(this);
    if (delivery != m_delivery || bundleFolder != m_bundleFolder)
        invalidate();
    m_delivery = delivery;
    m_bundleFolder = bundleFolder;
    request();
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
