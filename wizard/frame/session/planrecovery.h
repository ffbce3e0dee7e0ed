#pragma once

#include "base/plan/clusterplan.h"

#include <QLockFile>
#include <QObject>
#include <QString>
#include <QTimer>

#include <optional>

namespace das {

class PlanSession;

/// An unsaved plan that was read from an autosave file after a crash.
struct RecoveredPlan {
    ClusterPlan plan;
    QString filePath; ///< The path of the plan file. Empty if the plan was never saved.
    /// The autosave file from which the plan was read.
    QString recoveryFilePath;
    /// Whether computed defaults, such as node host names, are updated when the plan is edited.
    bool shouldRecomputeDefaults = false;
};

/// Autosaves a plan with unsaved changes to a recovery file, at most one second after an edit.
/// Each running program has its own recovery file, which it deletes when it exits normally.
class PlanRecovery : public QObject {
    Q_OBJECT

public:
    /// Keeps recovery files in `folder`, or in the application's data folder if `folder` is empty.
    explicit PlanRecovery(PlanSession &session, const QString &folder = {});
    ~PlanRecovery() override;

    /// Returns the newest readable plan that a crashed program left behind, or nothing if none
    /// exists.
    std::optional<RecoveredPlan> findPlanLeftByCrash() const;
    /// Deletes the recovery file. Call this after the user has recovered or discarded the plan.
    static void discard(const RecoveredPlan &recoveredPlan);
    /// Writes the recovery file now, or deletes it if the plan is unmodified. A failure is only
    /// logged.
    void autosaveNow();

private:
    void scheduleAutosave();
    QString recoveryFilePath() const;

    PlanSession &m_session;
    QString m_recoveryFolder;
    /// Locks the recovery file, so that another instance of the program does not mistake the file
    /// for the remains of a crash.
    QLockFile m_recoveryFileLock;
    QTimer m_autosaveTimer;
};

} // namespace das
