#include "frame/session/connectiontests.h"

#include "frame/session/connectionproblems.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "setup/services/assessreadiness.h"
#include "setup/services/databases/databasefixes.h"
#include "setup/services/databases/nodedrivers.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probestate.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace das {

namespace {

/// The minimum time between two changed() signals, so that a burst of test results does not refresh
/// the window for each result.
constexpr auto kChangedSignalThrottleInterval = 100ms;
/// The list of servers to test is rebuilt only after the user has stopped typing for this long,
/// because rebuilding is slow for a thousand nodes.
constexpr auto kTestListRebuildDelay = 300ms;

bool isFailureOrWarning(const ProbeReport &report)
{
    return report.status == State::Error || report.status == State::Warning;
}

void addTestToCounts(ConnectionTestCounts &counts, const ConnectionTest &test, bool isStale)
{
    ++counts.targetCount;
    counts.isStale = counts.isStale || isStale;
    if (test.state == ConnectionTestState::Running)
        ++counts.runningCount;
    if (test.state == ConnectionTestState::Stopped)
        ++counts.stoppedCount;
    const State worstReportStatus = testVerdict(test.reports);
    const bool hasFailed = worstReportStatus == State::Error && !isStale;
    // Count the servers that still need a successful test with their current settings. Host name
    // lookups (the "hosts" test) are an exception: they count only if they have failed.
    if (test.task.probe == kHostsProbeName ? hasFailed : isStale || !test.hasPassed())
        ++counts.untestedOrFailedCount;
    if (hasFailed)
        ++counts.failedCount;
    else if (!isStale && worstReportStatus == State::Warning && test.hasPassed())
        ++counts.passedWithWarningsCount;
}

} // namespace

bool ConnectionTest::hasPassed() const
{
    if (state != ConnectionTestState::Done || isStale)
        return false;
    const State worstReportStatus = testVerdict(reports);
    return worstReportStatus == State::Passed || worstReportStatus == State::Warning;
}

bool ConnectionTests::ConnectionTestRun::isRunning() const
{
    return std::ranges::any_of(tests, [](const ConnectionTest &test) {
        return test.state == ConnectionTestState::Running;
    });
}

bool ConnectionTests::ConnectionTestRun::stopsBeforeSignIn() const
{
    return std::ranges::any_of(tests, &ConnectionTest::stopsBeforeSignIn);
}

void ConnectionTests::ConnectionTestRun::cancel()
{
    for (const auto &watcher : watchers)
        watcher->future().cancel();
    // Delete the future watchers, so that results that arrive after the cancellation are ignored.
    watchers.clear();
}

ConnectionTests::ConnectionTests(PlanSession &session)
    : m_session(session),
      m_taskFactory([&session](const ProbeInput &input) {
          return probeTasks(withNodeDrivers(input, session.packs()));
      })
{
    // Connect reportIssuesToSession() before any other slot, so that the session's list of issues
    // is already up to date when the other receivers of changed() run.
    connect(this, &ConnectionTests::changed, this, &ConnectionTests::reportIssuesToSession);
    m_changedSignalThrottleTimer.setSingleShot(true);
    m_changedSignalThrottleTimer.setInterval(kChangedSignalThrottleInterval);
    connect(&m_changedSignalThrottleTimer, &QTimer::timeout, this, &ConnectionTests::changed);
    m_testListRebuildTimer.setSingleShot(true);
    m_testListRebuildTimer.setInterval(kTestListRebuildDelay);
    const auto refreshTestList = [this] {
        invalidateTestCache();
        emit changed();
    };
    connect(&m_testListRebuildTimer, &QTimer::timeout, this, refreshTestList);
    connect(&m_testListRebuildTimer, &QTimer::timeout, this, &ConnectionTests::testChangedDrivers);
    connect(&session, &PlanSession::issuesChanged, this, &ConnectionTests::testChangedDrivers,
            Qt::QueuedConnection);
    connect(&session, &PlanSession::planChanged, &m_testListRebuildTimer,
            qOverload<>(&QTimer::start));
    connect(&session, &PlanSession::planReplaced, this, [this] {
        discardAllRuns();
        m_guardByTestKind.clear();
    });
    connect(&session, &PlanSession::secretsChanged, this,
            &ConnectionTests::confirmAddressesOfNewPasswords);
    connect(&session, &PlanSession::secretsChanged, this, refreshTestList);
    connect(&session, &PlanSession::passwordEntered, this, &ConnectionTests::testEnteredPassword);
}

void ConnectionTests::setTaskFactory(const ProbeTaskFactory &factory)
{
    m_taskFactory = factory;
    discardAllRuns();
    emit changed();
}

QList<ConnectionTest> ConnectionTests::tests(const QStringList &probeNames) const
{
    QList<ConnectionTest> allTests;
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        const bool isStale = areResultsStale(probeName);
        for (ConnectionTest test :
             isStale ? cachedTestsByKind().value(probeName) : latestTests(probeName)) {
            test.isStale = isStale;
            allTests.append(test);
        }
    }
    return allTests;
}

ConnectionTestCounts ConnectionTests::counts(const QStringList &probeNames) const
{
    ConnectionTestCounts counts;
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        const bool isStale = areResultsStale(probeName);
        const QList<ConnectionTest> testsOfThisKind = latestTests(probeName);
        for (const ConnectionTest &test : testsOfThisKind)
            addTestToCounts(counts, test, isStale);
        const auto run = m_latestRunByTestKind.find(probeName);
        if (run == m_latestRunByTestKind.end() || !run->second.endedAt.isValid())
            continue;
        if (!counts.lastTestEndedAt.isValid() || counts.lastTestEndedAt < run->second.endedAt)
            counts.lastTestEndedAt = run->second.endedAt;
    }
    return counts;
}

QList<ProbeReport> ConnectionTests::reports(const QStringList &probeNames) const
{
    QList<ProbeReport> reports;
    for (const ConnectionTest &test : tests(probeNames)) {
        for (const ProbeReport &report : test.reports) {
            if (isFailureOrWarning(report) || test.state == ConnectionTestState::Done)
                reports.append(report);
        }
    }
    return reports;
}

Readiness ConnectionTests::readiness(const PackInspectionResults &packs,
                                     const QStringList &probeNames) const
{
    TestResults results;
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        const ConnectionTestCounts progress = counts({probeName});
        QList<ProbeReport> known = reports({probeName});
        // A test that has not reached its end proves only its failures.
        if (progress.runningCount + progress.stoppedCount > 0)
            known.removeIf([](const ProbeReport &report) { return report.status != State::Error; });
        results.insert(probeName, {known, progress.lastTestEndedAt});
    }
    return assessReadiness(input(), packs, results);
}

QStringList ConnectionTests::missingPasswordNames(const QStringList &probeNames) const
{
    QStringList passwordNames;
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        if (const QString passwordName = firstMissingPasswordName(probeName, input());
            !passwordName.isEmpty())
            passwordNames.append(passwordName);
    }
    return passwordNames;
}

bool ConnectionTests::maySignInByItself(const QString &probeName) const
{
    return m_guardByTestKind.value(probeName).allows(plannedSignIns(probeName, input()));
}

void ConnectionTests::start(const QStringList &probeNames)
{
    // Discard the cached list of servers, so that the tests start from the current settings.
    invalidateTestCache();
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        if (!awaitsPassword(probeName))
            startUnlessRunning(probeName, true);
    }
    emit changed();
}

void ConnectionTests::startUntested(const QStringList &probeNames)
{
    startByItself(probeNames,
                  [this](const QString &name) { return !m_latestRunByTestKind.contains(name); });
}

void ConnectionTests::startOutdated()
{
    startByItself({}, [this](const QString &name) { return isOutdated(name); });
}

void ConnectionTests::startMissing()
{
    startByItself({}, [this](const QString &name) {
        return counts({name}).untestedOrFailedCount > 0 && !wasPasswordRefused(name) &&
               !awaitsPassword(name);
    });
}

void ConnectionTests::repeat()
{
    startByItself({}, [this](const QString &name) {
        return m_latestRunByTestKind.contains(name)
                   ? !wasPasswordRefused(name)
                   : counts({name}).untestedOrFailedCount > 0 && !awaitsPassword(name);
    });
}

void ConnectionTests::renew(const QStringList &probeNames)
{
    invalidateTestCache();
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        m_latestRunByTestKind[probeName].cancel();
        m_latestRunByTestKind.erase(probeName);
        startUnlessRunning(probeName, false);
    }
    emit changed();
}

void ConnectionTests::stop(const QStringList &probeNames)
{
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        const auto found = m_latestRunByTestKind.find(probeName);
        if (found == m_latestRunByTestKind.end())
            continue;
        ConnectionTestRun &run = found->second;
        run.cancel();
        for (qsizetype i = 0; i < run.tests.size(); ++i)
            endTest(probeName, i, ConnectionTestState::Stopped);
    }
    emit changed();
}

/// Whoever supplies a password means it for the address that the plan has at that time.
void ConnectionTests::confirmAddressesOfNewPasswords()
{
    const ProbeInput current = input();
    ProbeInput previous = current;
    previous.secrets = std::exchange(m_knownSecrets, current.secrets);
    if (std::ranges::is_permutation(previous.secrets.values(), current.secrets.values()))
        return; // The passwords have only got other names, because a connection was removed.
    for (const Probe &probe : probeCatalog()) {
        const QList<PlannedSignIn> previousSignIns = plannedSignIns(probe.name, previous);
        const QList<PlannedSignIn> signIns = plannedSignIns(probe.name, current);
        for (const PlannedSignIn &signIn : signIns) {
            if (!signIn.password.isEmpty() && !previousSignIns.contains(signIn))
                m_guardByTestKind[probe.name].confirmAddress(signIn);
        }
    }
}

void ConnectionTests::startByItself(const QStringList &probeNames,
                                    const std::function<bool(const QString &)> &isDue)
{
    if (!m_areTestsAutomatic)
        return;
    // An edit that is still waiting for its changed() signal gets that signal now.
    bool hasChanged = m_testListRebuildTimer.isActive();
    invalidateTestCache();
    for (const QString &probeName : testKindsWithServersToTest(probeNames)) {
        if (isDue(probeName)) {
            startUnlessRunning(probeName, false);
            hasChanged = true;
        }
    }
    if (hasChanged)
        emit changed();
}

/// Starts a test unless the same one is running. `isRequested` is true if the user has asked for
/// it.
void ConnectionTests::startUnlessRunning(const QString &probeName, bool isRequested)
{
    const ProbeInput current = input();
    const bool signsIn = firstMissingPasswordName(probeName, current).isEmpty() &&
                         (isRequested || maySignInByItself(probeName));
    const auto found = m_latestRunByTestKind.find(probeName);
    if (found == m_latestRunByTestKind.end() || !found->second.isRunning())
        return startTestsOfKind(probeName, signsIn);
    ConnectionTestRun &run = found->second;
    const ProbeScope scope = probeScope(probeName, current);
    const bool hasSameDrivers = probeName != kDatabaseProbeName || run.drivers == driverChoice();
    if (run.scope == scope && hasSameDrivers && !(signsIn && run.stopsBeforeSignIn()))
        return;
    // The server may be about to refuse these passwords, so the running test ends first.
    if (!isRequested && signsIn && !run.signIns.isEmpty() && run.scope.secrets == scope.secrets)
        run.nextScope = scope;
    else
        startTestsOfKind(probeName, signsIn);
}

/// Returns whether a test has run with other settings, or without a sign-in that it may do now.
bool ConnectionTests::isOutdated(const QString &probeName) const
{
    const auto run = m_latestRunByTestKind.find(probeName);
    return run != m_latestRunByTestKind.end() &&
           (areResultsStale(probeName) ||
            (run->second.stopsBeforeSignIn() && maySignInByItself(probeName) &&
             missingPasswordNames({probeName}).isEmpty()));
}

/// Returns whether a test has never run, and lacks a password.
bool ConnectionTests::awaitsPassword(const QString &probeName) const
{
    return !m_latestRunByTestKind.contains(probeName) &&
           !missingPasswordNames({probeName}).isEmpty();
}

/// Starts the tests that use the password, unless they have already run with the current values.
void ConnectionTests::testEnteredPassword(const QString &passwordName)
{
    startByItself({}, [&](const QString &name) {
        return probeScope(name, input()).secrets.contains(passwordName) && !awaitsPassword(name) &&
               (!m_latestRunByTestKind.contains(name) || isOutdated(name));
    });
}

/// Tests the databases again if only the drivers have changed, for example after a download.
void ConnectionTests::testChangedDrivers()
{
    const QString name = kDatabaseProbeName;
    const auto run = m_latestRunByTestKind.find(name);
    if (run != m_latestRunByTestKind.end() && run->second.drivers != driverChoice() &&
        !areResultsStale(name) && !wasPasswordRefused(name))
        startByItself({name}, [](const QString &) { return true; });
}

QStringList ConnectionTests::driverChoice() const
{
    const ProbeInput withDrivers = withNodeDrivers(input(), m_session.packs());
    QStringList choice;
    for (const DatabaseConnection &connection : withDrivers.plan.connections)
        choice << connection.driverClass << withDrivers.driversByType.value(connection.type->name);
    return choice;
}

/// Returns whether the sign-in has failed with the current settings.
bool ConnectionTests::wasPasswordRefused(const QString &probeName) const
{
    return std::ranges::any_of(reports({probeName}), isRefusal);
}

/// Passes the failures and warnings to the session, which counts them with all other
/// issues.
void ConnectionTests::reportIssuesToSession()
{
    QList<Issue> issues;
    for (const ProbeReport &report : mergedProblems(reports())) {
        const Fix suggestedPlanFix = fixSuggestedByDatabaseTest(report.facts.fix, report.target);
        issues.append(
            {.id = u"test."_s + report.probe,
             .severity = report.status == State::Error ? Severity::Error : Severity::Warning,
             .where = report.where,
             .message = report.summary,
             .fix = suggestedPlanFix.apply ? suggestedPlanFix : Fix{report.hint}});
    }
    m_session.setConnectionTestIssues(issues);
}

void ConnectionTests::invalidateTestCache()
{
    m_testListRebuildTimer.stop();
    m_isTestCacheValid = false;
}

void ConnectionTests::discardAllRuns()
{
    for (auto &[probeName, run] : m_latestRunByTestKind)
        run.cancel();
    m_latestRunByTestKind.clear();
    invalidateTestCache();
}

ProbeInput ConnectionTests::input() const
{
    const DeploymentInput deployment = deploymentInputFromSession(m_session);
    return {deployment.plan, deployment.profile, deployment.secrets};
}

const QMap<QString, QList<ConnectionTest>> &ConnectionTests::cachedTestsByKind() const
{
    if (!m_isTestCacheValid) {
        m_cachedTestsByKind.clear();
        m_testKindsInDisplayOrder.clear();
        for (const ProbeTask &task : m_taskFactory(input())) {
            if (!m_testKindsInDisplayOrder.contains(task.probe))
                m_testKindsInDisplayOrder.append(task.probe);
            m_cachedTestsByKind[task.probe].append(
                {task, ConnectionTestState::Untested, false, {}});
        }
        m_isTestCacheValid = true;
    }
    return m_cachedTestsByKind;
}

QList<ConnectionTest> ConnectionTests::latestTests(const QString &probeName) const
{
    const auto run = m_latestRunByTestKind.find(probeName);
    return run == m_latestRunByTestKind.end() ? cachedTestsByKind().value(probeName)
                                              : run->second.tests;
}

/// Returns whether the user has changed the tested settings since the test last ran. `probeName` is
/// the kind of connection test, such as "hbase".
bool ConnectionTests::areResultsStale(const QString &probeName) const
{
    const auto run = m_latestRunByTestKind.find(probeName);
    return run != m_latestRunByTestKind.end() &&
           run->second.scope != probeScope(probeName, input());
}

/// Returns the kinds of connection test, such as "hbase", that have at least one server or host
/// name to test. If `probeNames` is not empty, only the kinds in that list are considered.
QStringList ConnectionTests::testKindsWithServersToTest(const QStringList &probeNames) const
{
    cachedTestsByKind();
    QStringList names = m_testKindsInDisplayOrder;
    if (!probeNames.isEmpty())
        names.removeIf([&probeNames](const QString &name) { return !probeNames.contains(name); });
    return names;
}

void ConnectionTests::startTestsOfKind(const QString &probeName, bool signsIn)
{
    ConnectionTestRun &run = m_latestRunByTestKind[probeName];
    run.cancel();
    run = {};
    run.scope = probeScope(probeName, input());
    if (probeName == kDatabaseProbeName)
        run.drivers = driverChoice();
    run.tests = cachedTestsByKind().value(probeName);
    SignInGuard &guard = m_guardByTestKind[probeName];
    const QList<PlannedSignIn> signIns = plannedSignIns(probeName, input());
    if (signsIn)
        run.signIns = signIns;
    for (const PlannedSignIn &signIn : std::as_const(run.signIns))
        guard.confirmAddress(signIn);
    for (qsizetype i = 0; i < run.tests.size(); ++i) {
        ConnectionTest &test = run.tests[i];
        test.state = ConnectionTestState::Running;
        test.stopsBeforeSignIn = !signsIn;
        watchTest(probeName, i,
                  m_runner.start(signsIn ? test.task : guard.withoutSignIn(test.task, signIns)));
    }
}

void ConnectionTests::watchTest(const QString &probeName, qsizetype index,
                                const QFuture<ProbeReport> &future)
{
    ConnectionTestRun &run = m_latestRunByTestKind[probeName];
    run.watchers.push_back(std::make_unique<QFutureWatcher<ProbeReport>>());
    QFutureWatcher<ProbeReport> *watcher = run.watchers.back().get();
    connect(watcher, &QFutureWatcherBase::resultReadyAt, this,
            [this, watcher, probeName, index](int resultIndex) {
                addReport(probeName, index, watcher->resultAt(resultIndex));
            });
    connect(watcher, &QFutureWatcherBase::finished, this, [this, probeName, index] {
        endTest(probeName, index, ConnectionTestState::Done);
        scheduleChangedSignal();
    });
    watcher->setFuture(future);
}

void ConnectionTests::addReport(const QString &probeName, qsizetype index, ProbeReport report)
{
    // Databases that an administrator must create are just as "not ready" as other missing ones.
    if (report.facts.fix == SuggestedFix::RunSql)
        report.status = State::Warning;
    ConnectionTestRun &run = m_latestRunByTestKind[probeName];
    if (!run.signIns.isEmpty())
        m_guardByTestKind[probeName].recordReport(run.signIns, report);
    run.tests[index].reports.append(report);
    scheduleChangedSignal();
}

/// Schedules the changed() signal. A running timer is not restarted, because a steady stream of
/// reports would then delay the signal forever.
void ConnectionTests::scheduleChangedSignal()
{
    if (!m_changedSignalThrottleTimer.isActive())
        m_changedSignalThrottleTimer.start();
}

void ConnectionTests::endTest(const QString &probeName, qsizetype index, ConnectionTestState state)
{
    ConnectionTestRun &run = m_latestRunByTestKind[probeName];
    if (run.tests[index].state != ConnectionTestState::Running)
        return;
    run.tests[index].state = state;
    if (run.isRunning())
        return;
    run.endedAt = QDateTime::currentDateTime();
    if (state == ConnectionTestState::Stopped)
        return;
    QList<ProbeReport> allReports;
    for (const ConnectionTest &test : std::as_const(run.tests))
        allReports += test.reports;
    m_guardByTestKind[probeName].recordEndOfTest(run.signIns, allReports);
    if (!run.nextScope)
        return;
    // The call is queued, because it deletes the watcher whose signal is being handled.
    const auto startNextRun = [this, probeName, scope = *run.nextScope] {
        startByItself({probeName}, [&](const QString &name) {
            return probeScope(name, input()) == scope && !wasPasswordRefused(name);
        });
    };
    QMetaObject::invokeMethod(this, startNextRun, Qt::QueuedConnection);
}

} // namespace das
