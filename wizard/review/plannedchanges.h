#pragma once

#include "deploy/review.h"
#include "pack/packinspection.h"
#include "review/reviewdiffs.h"
#include "support/progresscallbacks.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

class PlanSession;

/// Holds the offline review of the plan with the files on this computer. A deployment into
/// folders and the bundles are based on it, and the Review page shows it unless it has asked the
/// nodes. It is computed in a worker thread when a page calls request().
class PlannedChanges : public QObject {
    Q_OBJECT

public:
    enum class State : quint8 { Outdated, Running, Ready, NotPossible };

    ~PlannedChanges() override;
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static PlannedChanges &of(PlanSession &session);

    /// Starts computing which files the next deployment will change, unless an up-to-date result
    /// exists or is being computed.
    void request();
    /// Discards the computed list of file changes, so that request() computes it again. Call this
    /// when the files of the nodes may have changed.
    void invalidate();

    State state() const { return m_state; }
    /// Returns the pending changes and their diffs. They are empty unless the state is Ready.
    const Review &review() const { return m_result.review; }
    const ReviewDiffs &diffs() const { return m_result.diffs; }
    /// Returns the names of the passwords that bundles need. Bundles can need more than review(),
    /// because they do not start from the folders on this computer.
    const QStringList &passwordsMissingForBundles() const
    {
        return m_result.passwordsMissingForBundles;
    }
    /// Returns why no bundles can be created although review() exists, or an empty string.
    const QString &errorOfBundles() const { return m_result.errorOfBundles; }
    /// Returns the risks of the bundles, and the peers that they copy.
    const QList<Risk> &risksOfBundles() const { return m_result.risksOfBundles; }
    const QHash<QString, CopiedPeer> &peersOfBundles() const { return m_result.peersOfBundles; }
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
        Review review;
        ReviewDiffs diffs;
        QStringList passwordsMissingForBundles;
        QList<Risk> risksOfBundles;
        QHash<QString, CopiedPeer> peersOfBundles;
        QString errorOfBundles;
    };

    static Result<OfflineResult> compute(const DeploymentInput &input,
                                         const ProgressCallback &progress);

    explicit PlannedChanges(PlanSession &session);
    void finish();
    void setPreviewError(const Error &error, const QString &stepId);

    PlanSession &m_session;
    /// Delivers the result of the latest background computation of the file changes.
    QFutureWatcher<Result<OfflineResult>> m_watcher;
    State m_state = State::Outdated;
    OfflineResult m_result;
    /// The path of the plan file when the changes were computed. If the plan is saved elsewhere,
    /// its relative paths change their meaning, so the changes must be computed again.
    QString m_planFile;
    Error m_error;
    QString m_stepIdForFixingError;
};

} // namespace das
