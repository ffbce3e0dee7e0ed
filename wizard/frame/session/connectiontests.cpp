#include "frame/session/connectiontests.h"

#include "frame/session/connectionproblems.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/plansession.h"
#include "frame/session/sessioninput.h"
#include "setup/services/assessreadiness.h"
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
    if (test.task.service == ServiceId::Hosts ? hasFailed : isStale || !test.hasPassed())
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
    connect(&session.issues(), &PlanIssues::changed, this, &ConnectionTests::testChangedDrivers,
            Qt::QueuedConnection);
    connect(&session, &PlanSession::planChanged, &m_testListRebuildTimer,
            qOverload<>(&QTimer::start));
    connect(&session, &PlanSession::planReplaced, this, [this] {
        discardAllRuns();
        m_guardByService.clear();
    });
    connect(&session.passwords(), &SessionPasswords::changed, this,
            &ConnectionTests::confirmAddressesOfNewPasswords);
    connect(&session.passwords(), &SessionPasswords::changed, this, refreshTestList);
    connect(&session.passwords(), &SessionPasswords::entered, this,
            &ConnectionTests::testEnteredPassword);
}

void ConnectionTests::setTaskFactory(const ProbeTaskFactory &factory)
{
    m_taskFactory = factory;
    discardAllRuns();
    emit changed();
}

QList<ConnectionTest> ConnectionTests::tests(ServiceIds services) const
{
    QList<ConnectionTest> allTests;
    for (const ServiceId service : servicesWithServersToTest(services)) {
        const bool isStale = areResultsStale(service);
        for (ConnectionTest test :
             isStale ? cachedTestsByService().value(service) : latestTests(service)) {
            test.isStale = isStale;
            allTests.append(test);
        }
    }
    return allTests;
}

ConnectionTestCounts ConnectionTests::counts(ServiceIds services) const
{
    ConnectionTestCounts counts;
    for (const ServiceId service : servicesWithServersToTest(services)) {
        const bool isStale = areResultsStale(service);
        const QList<ConnectionTest> testsOfService = latestTests(service);
        for (const ConnectionTest &test : testsOfService)
            addTestToCounts(counts, test, isStale);
        const auto run = m_latestRunByService.find(service);
        if (run == m_latestRunByService.end() || !run->second.endedAt.isValid())
            continue;
        if (!counts.lastTestEndedAt.isValid() || counts.lastTestEndedAt < run->second.endedAt)
            counts.lastTestEndedAt = run->second.endedAt;
    }
    return counts;
}

QList<ProbeReport> ConnectionTests::reports(ServiceIds services) const
{
    QList<ProbeReport> reports;
    for (const ConnectionTest &test : tests(services)) {
        for (const ProbeReport &report : test.reports) {
            if (isFailureOrWarning(report) || test.state == ConnectionTestState::Done)
                reports.append(report);
        }
    }
    return reports;
}

Readiness ConnectionTests::readiness(const PackInspectionResults &packs, ServiceIds services) const
{
    TestResults results;
    for (const ServiceId service : servicesWithServersToTest(services)) {
        const ConnectionTestCounts progress = counts(service);
        QList<ProbeReport> known = reports(service);
        // A test that has not reached its end proves only its failures.
        if (progress.runningCount + progress.stoppedCount > 0)
            known.removeIf([](const ProbeReport &report) { return report.status != State::Error; });
        results.insert(service, {known, progress.lastTestEndedAt});
    }
    return assessReadiness(input(), packs, results);
}

QStringList ConnectionTests::missingPasswordNames(ServiceIds services) const
{
    QStringList passwordNames;
    for (const ServiceId service : servicesWithServersToTest(services)) {
        if (const QString passwordName = firstMissingPasswordName(service, input());
            !passwordName.isEmpty())
            passwordNames.append(passwordName);
    }
    return passwordNames;
}

bool ConnectionTests::maySignInByItself(ServiceId service) const
{
    return m_guardByService.value(service).allows(plannedSignIns(service, input()));
}

void ConnectionTests::start(ServiceIds services)
{
    // Discard the cached list of servers, so that the tests start from the current settings.
    invalidateTestCache();
    for (const ServiceId service : servicesWithServersToTest(services)) {
        if (!awaitsPassword(service))
            startUnlessRunning(service, true);
    }
    emit changed();
}

void ConnectionTests::startUntested(ServiceIds services)
{
    startByItself(services, [this](ServiceId id) { return !m_latestRunByService.contains(id); });
}

void ConnectionTests::startOutdated()
{
    startByItself(kAllServices, [this](ServiceId id) { return isOutdated(id); });
}

void ConnectionTests::startMissing()
{
    startByItself(kAllServices, [this](ServiceId id) {
        return counts(id).untestedOrFailedCount > 0 && !wasPasswordRefused(id) &&
               !awaitsPassword(id);
    });
}

void ConnectionTests::repeat()
{
    startByItself(kAllServices, [this](ServiceId id) {
        return m_latestRunByService.contains(id)
                   ? !wasPasswordRefused(id)
                   : counts(id).untestedOrFailedCount > 0 && !awaitsPassword(id);
    });
}

void ConnectionTests::renew(ServiceIds services)
{
    invalidateTestCache();
    for (const ServiceId service : servicesWithServersToTest(services)) {
        m_latestRunByService[service].cancel();
        m_latestRunByService.erase(service);
        startUnlessRunning(service, false);
    }
    emit changed();
}

void ConnectionTests::stop(ServiceIds services)
{
    for (const ServiceId service : servicesWithServersToTest(services)) {
        const auto found = m_latestRunByService.find(service);
        if (found == m_latestRunByService.end())
            continue;
        ConnectionTestRun &run = found->second;
        run.cancel();
        for (qsizetype i = 0; i < run.tests.size(); ++i)
            endTest(service, i, ConnectionTestState::Stopped);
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
    for (const Service &service : allServices()) {
        const QList<PlannedSignIn> previousSignIns = plannedSignIns(service.id, previous);
        const QList<PlannedSignIn> signIns = plannedSignIns(service.id, current);
        for (const PlannedSignIn &signIn : signIns) {
            if (!signIn.password.isEmpty() && !previousSignIns.contains(signIn))
                m_guardByService[service.id].confirmAddress(signIn);
        }
    }
}

void ConnectionTests::startByItself(ServiceIds services,
                                    const std::function<bool(ServiceId)> &isDue)
{
    if (!m_areTestsAutomatic)
        return;
    // An edit that is still waiting for its changed() signal gets that signal now.
    bool hasChanged = m_testListRebuildTimer.isActive();
    invalidateTestCache();
    for (const ServiceId service : servicesWithServersToTest(services)) {
        if (isDue(service)) {
            startUnlessRunning(service, false);
            hasChanged = true;
        }
    }
    if (hasChanged)
        emit changed();
}

/// Starts a test unless the same one is running. `isRequested` is true if the user has asked for
/// it.
void ConnectionTests::startUnlessRunning(ServiceId service, bool isRequested)
{
    const ProbeInput current = input();
    const bool signsIn = firstMissingPasswordName(service, current).isEmpty() &&
                         (isRequested || maySignInByItself(service));
    const auto found = m_latestRunByService.find(service);
    if (found == m_latestRunByService.end() || !found->second.isRunning())
        return startTestsOfService(service, signsIn);
    ConnectionTestRun &run = found->second;
    const ProbeScope scope = probeScope(service, current);
    const bool hasSameDrivers = service != ServiceId::Databases || run.drivers == driverChoice();
    if (run.scope == scope && hasSameDrivers && !(signsIn && run.stopsBeforeSignIn()))
        return;
    // The server may be about to refuse these passwords, so the running test ends first.
    if (!isRequested && signsIn && !run.signIns.isEmpty() && run.scope.secrets == scope.secrets)
        run.nextScope = scope;
    else
        startTestsOfService(service, signsIn);
}

/// Returns whether a test has run with other settings, or without a sign-in that it may do now.
bool ConnectionTests::isOutdated(ServiceId service) const
{
    const auto run = m_latestRunByService.find(service);
    return run != m_latestRunByService.end() &&
           (areResultsStale(service) ||
            (run->second.stopsBeforeSignIn() && maySignInByItself(service) &&
             missingPasswordNames(service).isEmpty()));
}

/// Returns whether a test has never run, and lacks a password.
bool ConnectionTests::awaitsPassword(ServiceId service) const
{
    return !m_latestRunByService.contains(service) && !missingPasswordNames(service).isEmpty();
}

/// Starts the tests that use the password, unless they have already run with the current values.
void ConnectionTests::testEnteredPassword(const QString &passwordName)
{
    startByItself(kAllServices, [&](ServiceId id) {
        return currentScope(id).secrets.contains(passwordName) && !awaitsPassword(id) &&
               (!m_latestRunByService.contains(id) || isOutdated(id));
    });
}

/// Tests the databases again if only the drivers have changed, for example after a download.
void ConnectionTests::testChangedDrivers()
{
    const ServiceId id = ServiceId::Databases;
    const auto run = m_latestRunByService.find(id);
    if (run != m_latestRunByService.end() && run->second.drivers != driverChoice() &&
        !areResultsStale(id) && !wasPasswordRefused(id))
        startByItself(id, [](ServiceId) { return true; });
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
bool ConnectionTests::wasPasswordRefused(ServiceId service) const
{
    return std::ranges::any_of(reports(service), isRefusal);
}

/// Passes the failures and warnings to the session, which counts them with all other
/// issues.
void ConnectionTests::reportIssuesToSession()
{
    QList<Issue> issues;
    for (const ProbeReport &report : mergedProblems(reports())) {
        const Fix suggestedPlanFix = fixSuggestedByTest(report);
        issues.append(
            {.id = u"test."_s + serviceWithId(report.service).name,
             .severity = report.status == State::Error ? Severity::Error : Severity::Warning,
             .where = report.where,
             .message = report.summary,
             .fix = suggestedPlanFix.apply ? suggestedPlanFix : Fix{report.hint}});
    }
    m_session.issues().setOfConnectionTests(issues);
}

void ConnectionTests::invalidateTestCache()
{
    m_testListRebuildTimer.stop();
    m_isTestCacheValid = false;
}

void ConnectionTests::discardAllRuns()
{
    for (auto &[service, run] : m_latestRunByService)
        run.cancel();
    m_latestRunByService.clear();
    invalidateTestCache();
}

ProbeInput ConnectionTests::input() const
{
    const InputSources sources{m_session.plan(), m_session.filePath(), m_session.passwords().all(),
                               m_session.packs(), m_session.deploymentState().wasUsed()};
    if (!m_derived || m_derived->sources != sources) {
        const DeploymentInput deployment = deploymentInputFromSession(m_session);
        m_derived = {sources, {deployment.plan, deployment.profile, deployment.secrets}};
    }
    return m_derived->input;
}

ProbeScope ConnectionTests::currentScope(ServiceId service) const
{
    const ProbeInput current = input();
    QMap<ServiceId, ProbeScope> &scopes = m_derived.value().scopes;
    if (!scopes.contains(service))
        scopes.insert(service, probeScope(service, current));
    return scopes.value(service);
}

const QMap<ServiceId, QList<ConnectionTest>> &ConnectionTests::cachedTestsByService() const
{
    if (!m_isTestCacheValid) {
        m_cachedTestsByService.clear();
        for (const ProbeTask &task : m_taskFactory(input())) {
            m_cachedTestsByService[task.service].append(
                {task, ConnectionTestState::Untested, false, {}});
        }
        m_isTestCacheValid = true;
    }
    return m_cachedTestsByService;
}

QList<ConnectionTest> ConnectionTests::latestTests(ServiceId service) const
{
    const auto run = m_latestRunByService.find(service);
    return run == m_latestRunByService.end() ? cachedTestsByService().value(service)
                                             : run->second.tests;
}

/// Returns whether the user has changed the tested settings since the test last ran.
bool ConnectionTests::areResultsStale(ServiceId service) const
{
    const auto run = m_latestRunByService.find(service);
    return run != m_latestRunByService.end() && run->second.scope != currentScope(service);
}

/// Returns those of `services` that have a server to test, in the order in which they are shown.
QList<ServiceId> ConnectionTests::servicesWithServersToTest(ServiceIds services) const
{
    QList<ServiceId> ids = cachedTestsByService().keys();
    ids.removeIf([services](ServiceId id) { return !services.testFlag(id); });
    return ids;
}

void ConnectionTests::startTestsOfService(ServiceId service, bool signsIn)
{
    ConnectionTestRun &run = m_latestRunByService[service];
    run.cancel();
    run = {};
    run.scope = currentScope(service);
    if (service == ServiceId::Databases)
        run.drivers = driverChoice();
    run.tests = cachedTestsByService().value(service);
    SignInGuard &guard = m_guardByService[service];
    const QList<PlannedSignIn> signIns = plannedSignIns(service, input());
    if (signsIn)
        run.signIns = signIns;
    for (const PlannedSignIn &signIn : std::as_const(run.signIns))
        guard.confirmAddress(signIn);
    for (qsizetype i = 0; i < run.tests.size(); ++i) {
        ConnectionTest &test = run.tests[i];
        test.state = ConnectionTestState::Running;
        test.stopsBeforeSignIn = !signsIn;
        watchTest(service, i,
                  m_runner.start(signsIn ? test.task : guard.withoutSignIn(test.task, signIns)));
    }
}

void ConnectionTests::watchTest(ServiceId service, qsizetype index,
                                const QFuture<ProbeReport> &future)
{
    ConnectionTestRun &run = m_latestRunByService[service];
    run.watchers.push_back(std::make_unique<QFutureWatcher<ProbeReport>>());
    QFutureWatcher<ProbeReport> *watcher = run.watchers.back().get();
    connect(watcher, &QFutureWatcherBase::resultReadyAt, this,
            [this, watcher, service, index](int resultIndex) {
                addReport(service, index, watcher->resultAt(resultIndex));
            });
    connect(watcher, &QFutureWatcherBase::finished, this, [this, service, index] {
        endTest(service, index, ConnectionTestState::Done);
        scheduleChangedSignal();
    });
    watcher->setFuture(future);
}

void ConnectionTests::addReport(ServiceId service, qsizetype index, ProbeReport report)
{
    // Databases that an administrator must create are just as "not ready" as other missing ones.
    if (report.facts.fix == SuggestedFix::RunSql)
        report.status = State::Warning;
    ConnectionTestRun &run = m_latestRunByService[service];
    if (!run.signIns.isEmpty())
        m_guardByService[service].recordReport(run.signIns, report);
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

void ConnectionTests::endTest(ServiceId service, qsizetype index, ConnectionTestState state)
{
    ConnectionTestRun &run = m_latestRunByService[service];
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
    m_guardByService[service].recordEndOfTest(run.signIns, allReports);
    if (!run.nextScope)
        return;
    // The call is queued, because it deletes the watcher whose signal is being handled.
    const auto startNextRun = [this, service, scope = *run.nextScope] {
        startByItself(service, [&](ServiceId id) {
            return currentScope(id) == scope && !wasPasswordRefused(id);
        });
    };
    QMetaObject::invokeMethod(this, startNextRun, Qt::QueuedConnection);
}

} // namespace das
