#pragma once

#include "review/changesjob.h"

#include <QFutureWatcher>
#include <QObject>

namespace das {

/// Holds the file changes that the next deployment will make. The Review page shows the changes,
/// and the Deploy page applies them. They are computed in a worker thread when a page calls
/// request().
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

    /// Makes the next deployment replace the password `name` on the nodes with the value that the
    /// user has entered. Editing that password again cancels the replacement.
    void replacePassword(const QString &name);
    /// Cancels all password replacements, so that the nodes keep their passwords.
    void cancelPasswordReplacements();
    QStringList replacedPasswords() const { return m_replacementPasswords.keys(); }

    State state() const { return m_state; }
    /// Returns the pending changes. They are empty unless the state is Ready.
    const ClusterPreview &preview() const { return m_preview; }
    /// Returns the plan and the passwords for creating node bundles or deploying over SSH. Until
    /// the state is Ready, the result has only the passwords that the user has entered.
    DeploymentInput remoteDeploymentInput() const;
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
    /// The new passwords that the next deployment will write over those on the nodes.
    Secrets m_replacementPasswords;
    /// The path of the plan file when the changes were computed. If the plan is saved elsewhere,
    /// its relative paths change their meaning, so the changes must be computed again.
    QString m_planFile;
    Error m_error;
    QString m_stepIdForFixingError;
};

} // namespace das
