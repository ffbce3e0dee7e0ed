#pragma once

#include "review/changesjob.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

/// Holds the offline comparison of the plan with the files on this computer. A deployment into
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
    /// Returns the pending changes. They are empty unless the state is Ready.
    const ClusterPreview &preview() const { return m_preview; }
    /// Returns why the changes cannot be computed. Valid if the state is NotPossible.
    const Error &error() const { return m_error; }
    /// Returns the ID of the wizard page, such as "start", on which the user can correct the
    /// problem that error() reports.
    const QString &stepIdForFixingError() const { return m_stepIdForFixingError; }

signals:
    void changed();

private:
    explicit PlannedChanges(PlanSession &session);
    void finish();
    void setPreviewError(const Error &error, const QString &settingPath);

    PlanSession &m_session;
    /// Delivers the result of the latest background computation of the file changes.
    QFutureWatcher<Result<ClusterPreview>> m_watcher;
    State m_state = State::Outdated;
    ClusterPreview m_preview;
    /// The path of the plan file when the changes were computed. If the plan is saved elsewhere,
    /// its relative paths change their meaning, so the changes must be computed again.
    QString m_planFile;
    Error m_error;
    QString m_stepIdForFixingError;
};

} // namespace das
