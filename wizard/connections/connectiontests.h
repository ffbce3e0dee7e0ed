#pragma once

/// \file
/// Runs the connection tests (probes) for the wizard and keeps their results. The pages show the
/// results through ConnectionPanel; the Topology page and the main window also use them.

#include "probe/proberunner.h"
#include "probe/probescope.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QFutureWatcher>
#include <QMap>
#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace das {

class PlanSession;

enum class TestState : quint8 { Untested, Running, Stopped, Done };

/// A target of a connection test, such as one server, and the results of its latest test.
struct ConnectionTest {
    ProbeTask task;
    TestState state = TestState::Untested;
    bool isStale = false; ///< Whether the tested settings have changed since the test.
    /// The reports in the order of the checks. The list is incomplete while the test is running.
    QList<ProbeReport> reports;

    /// Returns whether the test has finished, is up to date and passed, possibly with warnings.
    bool hasPassed() const;
};

/// Counts the targets of a set of probes by the state of their connection tests.
struct ConnectionCounts {
    int targets = 0;
    /// The number of targets that are untested, running, failed, stopped or stale. A host name
    /// lookup counts only if it failed.
    int notPassed = 0;
    int failed = 0; ///< The number of targets whose latest test failed, even if that test is stale.
    int warned = 0; ///< The number of targets that passed with warnings.
    int running = 0;
    int stopped = 0;
    bool isStale = false; ///< Whether the settings of any target have changed since its test.
    QDateTime testedAt;   ///< The time when the latest test ended; invalid if no test has ended.
    std::chrono::milliseconds duration{}; ///< The duration of the longest test.
};

/// Runs the connection tests for the plan of a session and keeps their results.
///
/// Each target is tested in a worker thread, and no function waits for a test. The `probes`
/// parameters select probes by name, such as "hbase". An empty list selects all probes.
class ConnectionTests : public QObject {
    Q_OBJECT

public:
    using TaskSource = std::function<QList<ProbeTask>(const ProbeInput &)>;

    /// Returns the instance for `session`, creating it on first use. The session owns the instance.
    static ConnectionTests &of(PlanSession &session);
    /// Replaces the probe catalog as the source of the tasks and discards all results. Tests use
    /// this function to supply scripted tasks.
    void setTaskSource(const TaskSource &source);

    /// Returns the targets of the plan with their latest results.
    ///
    /// While the user is typing, the list may lag behind the plan. If the latest test of a probe is
    /// stale, the list still contains the targets of that test.
    QList<ConnectionTest> tests(const QStringList &probes = {}) const;
    ConnectionCounts counts(const QStringList &probes = {}) const;
    /// Returns all reports that are not stale. An unfinished test contributes only its warnings and
    /// failures, because its passed checks do not yet prove that the connection works.
    QList<ProbeReport> reports(const QStringList &probes = {}) const;
    /// Returns the names of the missing passwords (see plan/secrets.h) that would make start() skip
    /// a probe.
    QStringList missingPasswords(const QStringList &probes = {}) const;

    /// Tests all targets, except for probes that are already running with the current settings and
    /// probes whose password is missing.
    void start(const QStringList &probes = {});
    /// Stops the tests immediately and keeps the results received so far.
    void stop(const QStringList &probes = {});

signals:
    /// Emitted when a test starts, ends or reports a result, or when the targets may have changed.
    /// Results that arrive in quick succession are combined into one signal.
    void changed();

private:
    /// The latest test run of one probe, covering all of the probe's targets.
    struct Run {
        ProbeScope scope;
        QList<ConnectionTest> tests;
        std::vector<std::unique_ptr<QFutureWatcher<ProbeReport>>> watchers;
        QElapsedTimer clock;
        QDateTime endedAt;
        std::chrono::milliseconds duration{};

        bool isRunning() const;
        void cancel();
    };

    explicit ConnectionTests(PlanSession &session);
    void invalidateTasks();
    void discardAllRuns();
    ProbeInput input() const;
    const QMap<QString, QList<ConnectionTest>> &untestedTargets() const;
    QList<ConnectionTest> latestTests(const QString &probe) const;
    bool isOutdated(const QString &probe) const;
    QStringList selectedProbes(const QStringList &probes) const;
    void startProbe(const QString &probe);
    void watchTest(const QString &probe, qsizetype index, const QFuture<ProbeReport> &future);
    void scheduleChangedSignal();
    void endTest(const QString &probe, qsizetype index, TestState state);

    PlanSession &m_session;
    TaskSource m_taskSource;
    /// The cached targets of the plan, keyed by probe name. The cache is rebuilt when typing
    /// pauses.
    mutable QMap<QString, QList<ConnectionTest>> m_untestedTargets;
    mutable QStringList m_probeOrder; ///< The probe names in the order of their tasks.
    mutable bool m_tasksAreCurrent = false;
    QTimer m_changedSignalTimer;
    QTimer m_taskDelay;
    ProbeRunner m_runner; ///< The runner's destructor cancels the tests that are still running.
    std::map<QString, Run> m_runs;
};

} // namespace das
