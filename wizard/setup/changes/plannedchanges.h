#pragma once

#include "base/pack/packinspection.h"
#include "base/support/progresscallbacks.h"
#include "setup/changes/reviewdiffs.h"
#include "setup/review/bundlereview.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

class PlanSession;

/// Holds the review of what a deployment into folders, or a set of bundles, will write. It is
/// computed in a worker thread when the chosen deployment method requests it.
class PlannedChanges : public QObject {
    Q_OBJECT

public:
    enum class State : quint8 { Outdated, Running, Ready, NotPossible };

    explicit PlannedChanges(PlanSession &session);
    ~PlannedChanges() override;

    /// Starts computing which files the next deployment will change, unless an up-to-date result
    /// exists or is being computed.
    void request();
    /// Calls request() for the nodes' folders, or for bundles that replace those in `bundleFolder`.
    /// The caller is refreshing the page, so changed() is not emitted before the result arrives.
    void requestFor(Delivery delivery, const QString &bundleFolder = {});
    /// Discards the computed list of file changes, so that request() computes it again. Call this
    /// when the files of the nodes may have changed.
    void invalidate();

    State state() const { return m_state; }
    /// Returns the pending changes and their diffs. They are empty unless the state is Ready.
    const Review &review() const { return m_result.planned.review; }
    const ReviewDiffs &diffs() const { return m_result.diffs; }
    /// Returns review() with the details that only bundles have.
    const BundleReview &details() const { return m_result.planned; }
    /// Returns the peers that the bundles of new nodes copy, by node ID.
    const QHash<QString, CopiedPeer> &peers() const { return m_result.peers; }
    /// Returns why the changes cannot be computed, or why review() lacks an imported node. Its
    /// message is empty if there is no such problem.
    const Error &error() const { return m_error; }
    /// Returns the ID of the wizard page, such as "start", on which the user can correct the
    /// problem that error() reports. It is empty if that is the Review page itself.
    const QString &stepIdForFixingError() const { return m_stepIdForFixingError; }

signals:
    void changed();

private:
    struct OfflineResult {
        BundleReview planned;
        ReviewDiffs diffs;
        QHash<QString, CopiedPeer> peers;
    };

    void finish();
    void setPreviewError(const Error &error, const QString &stepId);

    PlanSession &m_session;
    /// Delivers the result of the latest background computation of the file changes.
    QFutureWatcher<Result<OfflineResult>> m_watcher;
    State m_state = State::Outdated;
    Delivery m_delivery = Delivery::Bundle;
    QString m_bundleFolder;
    OfflineResult m_result;
    /// The path of the plan file when the changes were computed. If the plan is saved elsewhere,
    /// its relative paths change their meaning, so the changes must be computed again.
    QString m_planFile;
    Error m_error;
    QString m_stepIdForFixingError;
};

} // namespace das
