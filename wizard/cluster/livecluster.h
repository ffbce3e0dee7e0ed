#pragma once

#include "cluster/clustertasks.h"
#include "cluster/nodecontrol.h"
#include "cluster/testevent.h"

#include <QTimer>

namespace das {

/// A test event that is in progress or has ended.
struct SentTestEvent {
    QDateTime startedAt;
    TestEventResult result = {}; ///< While the test is in progress, only `hops` is set.
    bool isRunning = true;
};

/// Keeps the diagnosis of the session's cluster up to date, and runs the user's commands on it.
/// No function blocks.
class LiveCluster : public QObject {
    Q_OBJECT

public:
    LiveCluster(PlanSession &session, const PlanPage &page);

    /// Returns true if the plan has a supported product, and every node has a valid ID, address and
    /// folder.
    bool canConnect() const;
    /// Sets whether the nodes are polled every few seconds. No connection is made unless the plan
    /// was deployed over SSH, or checkNow() was called for it.
    void setWatched(bool isWatched);
    /// Signs in to the nodes again, and asks for their state.
    void checkNow();
    bool isWatching() const { return m_pollingTask != nullptr; }

    /// Returns the current diagnosis. It has no nodes while nothing recent has been observed.
    const ClusterDiagnosis &diagnosis() const { return m_diagnosis; }
    /// Returns the last diagnosis of this plan, however old it is.
    const ClusterDiagnosis &lastDiagnosis() const { return m_lastDiagnosis; }
    /// Returns the local time of the oldest observation in lastDiagnosis().
    QDateTime observedAt() const;

    /// Starts or restarts a server. A failure is shown in a dialog.
    void controlNode(const QString &node, NodeControl command);
    /// Returns the commands that are in progress, by node.
    const QHash<QString, NodeControl> &runningCommands() const { return m_commands; }
    /// Reads the end of a node's log, and emits logRead(). A failure is shown in a dialog.
    void readLog(const QString &node);
    bool isReadingLog() const { return m_isReadingLog; }

    void sendTestEvent();
    /// Returns the last test event. Its result is discarded when the state of a node changes, and
    /// when the nodes are no longer watched.
    const std::optional<SentTestEvent> &testEvent() const { return m_testEvent; }

signals:
    void changed();
    void logRead(const QString &node, const QString &text);

private:
    void handlePlanChange();
    void resetForNewPlan();
    void restartPolling();
    void storeDiagnosis(const ClusterDiagnosis &diagnosis);
    void discardObservations();
    TestEventOptions eventOptions(ClusterTask &task, const QString &password);
    void addTestEventHop(const EventHop &hop);

    PlanSession &m_session;
    ClusterPlan m_plan; ///< The plan to which the diagnoses belong.
    bool m_isWatched = false;
    bool m_hasUserRequestedCheck = false;
    std::shared_ptr<ClusterTask> m_pollingTask;
    ClusterDiagnosis m_diagnosis;
    ClusterDiagnosis m_lastDiagnosis;
    QTimer m_expiryTimer;
    QHash<QString, NodeControl> m_commands;
    bool m_isReadingLog = false;
    std::optional<SentTestEvent> m_testEvent;
    /// The tasks are declared last, so that their threads end before the other members are
    /// destroyed.
    ClusterTasks m_tasks;
};

} // namespace das
