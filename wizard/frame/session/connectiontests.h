#pragma once

/// \file
/// Runs the connection tests (probes) for the wizard and keeps their results. The pages show the
/// results through ConnectionPanel; the Review page and the main window also use them.

#include "base/pack/packinspection.h"
#include "frame/session/signinguard.h"
#include "setup/prerequisites/readiness.h"
#include "setup/services/proberunner.h"
#include "setup/services/probescope.h"

#include <QDateTime>
#include <QFutureWatcher>
#include <QMap>
#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace das {

class PlanSession;

enum class ConnectionTestState : quint8 { Untested, Running, Stopped, Done };

/// A target of a connection test, such as one server, and the results of its latest test.
struct ConnectionTest {
    ProbeTask task;
    ConnectionTestState state = ConnectionTestState::Untested;
    bool isStale = false; ///< Whether the tested settings have changed since the test.
    /// The result of each check (test step), in order. The list is incomplete while the test is
    /// running.
    QList<ProbeReport> reports;
    bool stopsBeforeSignIn = false; ///< True if the test sends no password.

    /// Returns whether the test has finished, is up to date and passed, possibly with warnings.
    bool hasPassed() const;
};

/// Counts how many of the servers and host names to test are in each test state.
struct ConnectionTestCounts {
    int targetCount = 0;
    /// The number of servers that have not passed a test with their current settings. Host name
    /// lookups are included only if they failed.
    int untestedOrFailedCount = 0;
    /// The number of servers whose test has failed with the current settings.
    int failedCount = 0;
    /// The number of servers whose test passed with warnings.
    int passedWithWarningsCount = 0;
    int runningCount = 0;
    int stoppedCount = 0;
    /// Whether the settings of any server have changed since that server was tested.
    bool isStale = false;
    /// The time when the latest test ended; invalid if no test has ended.
    QDateTime lastTestEndedAt;
};

/// Runs the connection tests for the plan of a session and keeps their results.
///
/// A password is tested once when the user has entered it, on whichever page that happens. Only
/// start() always signs in. A test that starts in any other way asks its SignInGuard, and stops
/// before the sign-in if the address has changed or the password was refused.
///
/// The tests run in worker threads, so no function blocks.
class ConnectionTests : public QObject {
    Q_OBJECT

public:
    using ProbeTaskFactory = std::function<QList<ProbeTask>(const ProbeInput &)>;

    explicit ConnectionTests(PlanSession &session);

    /// Replaces the function that lists the connection tests to run, and discards all results. Unit
    /// tests use it to supply fake connection tests.
    void setTaskFactory(const ProbeTaskFactory &factory);

    /// Returns each server or host name to test, together with its latest test results.
    ///
    /// The list is built from the plan, and is updated shortly after each edit. If the tested
    /// settings have changed, the servers are listed as untested and without their reports.
    QList<ConnectionTest> tests(ServiceIds services = kAllServices) const;
    ConnectionTestCounts counts(ServiceIds services = kAllServices) const;
    /// Returns the test results that are still valid for the current settings. For an unfinished
    /// test, the successful steps are left out, so that the test does not look as if it had passed.
    QList<ProbeReport> reports(ServiceIds services = kAllServices) const;
    /// Returns what reports() and the jars of `packs` say about the start of the nodes. The
    /// other services count as not tested.
    Readiness readiness(const PackInspectionResults &packs,
                        ServiceIds services = kAllServices) const;
    /// Returns the names of the passwords (see plan/secrets.h) that the user must still enter.
    QStringList missingPasswordNames(ServiceIds services = kAllServices) const;
    /// Returns whether the passwords of `service` may be sent without a request.
    bool maySignInByItself(ServiceId service) const;

    /// Starts the connection tests of `services` at the user's request. Skips a test that
    /// is already running with the current settings, or that lacks its password and has never run.
    void start(ServiceIds services = kAllServices);
    /// Starts the tests of `services` that have never run, even without their passwords.
    void startUntested(ServiceIds services);
    /// Repeats the tests whose settings have changed since they ran.
    void startOutdated();
    /// Starts the tests that have not passed with the current settings. Skips a test whose password
    /// was refused, or that lacks its password and has never run.
    void startMissing();
    /// Does the same as startMissing(), but also repeats the tests that have passed.
    void repeat();
    /// Discards the results of the tests of `services`, and starts them again even if they
    /// are running. Call this after changing a server, for example after creating its databases.
    void renew(ServiceIds services);
    /// Lets only start() and renew() start a test, so that no server is contacted without a
    /// request.
    void disableAutomaticTests() { m_areTestsAutomatic = false; }
    /// Stops the tests immediately and keeps the results received so far.
    void stop(ServiceIds services = kAllServices);

signals:
    /// Emitted when a test starts, ends or reports a result, or when the list of servers to test
    /// may have changed. Results that arrive in quick succession cause only one signal.
    void changed();

private:
    /// The state and results of one service's test, such as that of all HBase servers.
    struct ConnectionTestRun {
        ProbeScope scope;
        QList<PlannedSignIn> signIns; ///< Empty if the run sends no password.
        /// The settings for which another run was put off until this one has ended.
        std::optional<ProbeScope> nextScope;
        QStringList drivers; ///< The driverChoice() with which the databases were tested.
        QList<ConnectionTest> tests;
        std::vector<std::unique_ptr<QFutureWatcher<ProbeReport>>> watchers;
        QDateTime endedAt;

        bool isRunning() const;
        bool stopsBeforeSignIn() const;
        void cancel();
    };

    /// All that the input of the tests is derived from.
    struct InputSources {
        ClusterPlan plan;
        QString planFile;
        Secrets secrets;
        PackInspectionResults packs;
        bool wasUsed = false;

        bool operator==(const InputSources &) const = default;
    };

    /// Each refresh of the window asks many times whether the results are stale.
    struct DerivedInput {
        InputSources sources;
        ProbeInput input;
        QMap<ServiceId, ProbeScope> scopes = {};
    };

    void confirmAddressesOfNewPasswords();
    /// Starts the tests of `services` for which `isDue` is true, unless that is disabled.
    void startByItself(ServiceIds services, const std::function<bool(ServiceId service)> &isDue);
    void startUnlessRunning(ServiceId service, bool isRequested);
    bool isOutdated(ServiceId service) const;
    bool awaitsPassword(ServiceId service) const;
    void testEnteredPassword(const QString &passwordName);
    void testChangedDrivers();
    /// Returns the driver classes of the plan, and the paths of the jars that the nodes will load.
    QStringList driverChoice() const;
    bool wasPasswordRefused(ServiceId service) const;
    void reportIssuesToSession();
    void invalidateTestCache();
    void discardAllRuns();
    ProbeInput input() const;
    ProbeScope currentScope(ServiceId service) const;
    const QMap<ServiceId, QList<ConnectionTest>> &cachedTestsByService() const;
    QList<ConnectionTest> latestTests(ServiceId service) const;
    bool areResultsStale(ServiceId service) const;
    QList<ServiceId> servicesWithServersToTest(ServiceIds services) const;
    void startTestsOfService(ServiceId service, bool signsIn);
    void watchTest(ServiceId service, qsizetype index, const QFuture<ProbeReport> &future);
    void addReport(ServiceId service, qsizetype index, ProbeReport report);
    void scheduleChangedSignal();
    void endTest(ServiceId service, qsizetype index, ConnectionTestState state);

    PlanSession &m_session;
    ProbeTaskFactory m_taskFactory;
    bool m_areTestsAutomatic = true;
    QMap<ServiceId, SignInGuard> m_guardByService;
    Secrets m_knownSecrets; ///< The passwords of the session before their latest change.
    mutable std::optional<DerivedInput> m_derived;
    /// A cache of the servers to test.
    mutable QMap<ServiceId, QList<ConnectionTest>> m_cachedTestsByService;
    mutable bool m_isTestCacheValid = false;
    QTimer m_changedSignalThrottleTimer;
    QTimer m_testListRebuildTimer;
    ProbeRunner m_runner; ///< The runner's destructor cancels the tests that are still running.
    std::map<ServiceId, ConnectionTestRun> m_latestRunByService;
};

} // namespace das
