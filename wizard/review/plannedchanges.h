#pragma once

#include "review/changesjob.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

/// Holds the pending changes of the session's plan. The Review page shows them, and the Deploy page
/// writes them. They are computed in a worker thread when a page requests them.
class PlannedChanges : public QObject {
    Q_OBJECT

public:
    enum class State : quint8 { Outdated, Running, Ready, NotPossible };

    ~PlannedChanges() override;
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static PlannedChanges &of(PlanSession &session);

    /// Starts computing the changes if they are outdated.
    void request();
    /// Discards the changes. Call this when the files of the nodes may have changed.
    void invalidate();

    /// Schedules the password `name`, as the user entered it, to replace the current password on
    /// the nodes. Editing the password again cancels the replacement.
    void replacePassword(const QString &name);
    /// Cancels all password replacements, so that the nodes keep their passwords.
    void keepPasswords();
    QStringList replacedPasswords() const { return m_replacementPasswords.keys(); }

    State state() const { return m_state; }
    /// Returns the pending changes. They are empty unless the state is Ready.
    const ClusterPreview &preview() const { return m_preview; }
    /// Returns the plan and passwords with which to create bundles or deploy over SSH. Until the
    /// pending changes are computed, it contains only the passwords that the user has entered.
    DeploymentInput bundleInput() const;
    /// Returns why the changes cannot be computed. Valid if the state is NotPossible.
    const Error &error() const { return m_error; }
    /// Returns the ID of the step on which the user can correct error(), such as "start".
    const QString &stepToFix() const { return m_stepToFix; }

signals:
    void changed();

private:
    explicit PlannedChanges(PlanSession &session);
    void finish();
    void setNotPossible(const Error &error, const QString &where);

    PlanSession &m_session;
    QFutureWatcher<Result<ClusterPreview>> m_watcher; ///< Watches only the newest computation.
    State m_state = State::Outdated;
    ClusterPreview m_preview;
    Secrets m_replacementPasswords; ///< The tested passwords that replace those of the nodes.
    QString m_planFile; ///< The file against which the plan's relative paths were resolved.
    Error m_error;
    QString m_stepToFix;
};

} // namespace das
