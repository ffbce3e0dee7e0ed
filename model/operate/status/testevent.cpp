#include "operate/status/testevent.h"

#include "base/support/text.h"
#include "operate/status/clusterissue.h"
#include "operate/status/eventclient.h"
#include "operate/status/refusedpassword.h"
#include "operate/status/restclient.h"
#include "operate/status/servicechecks.h"
#include "operate/status/teststream.h"

#include <QUuid>

#include <algorithm>

namespace das {

namespace {

/// Holds the state of one call of sendTestEvent().
class TestEventRun {
public:
    TestEventRun(ClusterMonitor &monitor, const TestEventOptions &options)
        : m_monitor(monitor),
          m_plan(monitor.input().plan),
          m_options(options)
    {
        if (!storedPassword().isEmpty())
            m_password = storedPassword();
    }

    TestEventResult run();

private:
    bool checkServices();
    QStringList signInAtReceivers();
    NodeResult<bool> signIn(const QString &receiver);
    NodeFailure accessDeniedFailure(const QString &user) const;

    void sendAndTraceEvent(const QString &receiver);
    bool waitUntilEventIsStored(const TestEventStep &eventStep, const QString &eventToken);
    void waitUntilEventIsIndexed(const TestEventStep &eventStep, const QString &eventToken);
    void queryWithSpark();
    NodeResult<bool> pollForEvent(std::chrono::seconds timeout,
                                  const std::function<NodeResult<bool>()> &hasArrived) const;

    QStringList runningNodesWithRole(Role role) const;
    AdminAccess accessTo(const QString &node) const;
    QString storedPassword() const { return m_monitor.input().secrets.value(kAdminPasswordName); }

    ClusterMonitor &m_monitor;
    const ClusterPlan &m_plan;
    const TestEventOptions &m_options;
    std::optional<QString> m_password; ///< Without one, the product's default password is tried.
    QString m_storedEventToken; ///< The token of the last event that the event store has returned.
    TestEventRecorder m_recorder{m_options};
};

TestEventResult TestEventRun::run()
{
    if (!checkServices())
        return m_recorder.result();
    const QStringList signedInReceivers = signInAtReceivers();
    if (!signedInReceivers.isEmpty() && m_password == storedPassword())
        setAdminPasswordRefused(m_monitor.input(), false);
    TestStream stream(m_monitor, runningNodesWithRole(Role::Receiver), m_options, m_recorder);
    if (!signedInReceivers.isEmpty() && !m_recorder.isCancelled() &&
        stream.checkAndConfirmDeployment()) {
        const bool isDeployed = stream.deploy();
        for (const QString &receiver : signedInReceivers) {
            if (isDeployed && !m_recorder.isCancelled())
                sendAndTraceEvent(receiver);
        }
        if (!m_storedEventToken.isEmpty() && !m_recorder.isCancelled())
            queryWithSpark();
        stream.cleanUp();
    }
    return m_recorder.result();
}

/// Records a failure and returns false if a service is down without which the test would only run
/// into its time limits. Creating the test table needs all of HBase, and Subversion distributes the
/// test stream.
bool TestEventRun::checkServices()
{
    QList<ClusterIssue> outages =
        findServiceIssues(m_monitor.state().services.value_or(QList<ServiceState>()));
    outages.removeIf([](const ClusterIssue &issue) {
        return !issue.failingFunctions.testAnyFlags(ClusterFunction::Receiving |
                                                    ClusterFunction::Storing) &&
               !issue.isIn(
                   "service.hbase-master service.hdfs service.hdfs-datanode service.subversion"_L1);
    });
    sortByHarm(outages);
    const QList<NodePlan> receivers = m_plan.nodesWith(Role::Receiver);
    if (outages.isEmpty() || receivers.isEmpty())
        return true;
    m_recorder.restartStepTimer();
    m_recorder.end({TestEventStepKind::Services, receivers.first().id},
                   TestEventStepOutcome::Failed,
                   {outages.first().message, outages.first().fix.label});
    return false;
}

/// Signs in to the receiver nodes as the administrator, and returns the IDs of those that accept
/// the password.
QStringList TestEventRun::signInAtReceivers()
{
    QStringList signedInReceivers;
    for (const NodePlan &receiver : m_plan.nodesWith(Role::Receiver)) {
        const TestEventStep eventStep{TestEventStepKind::SignIn, receiver.id, receiver.id};
        const NodeState *state = m_monitor.state().find(receiver.id);
        m_recorder.restartStepTimer();
        if (state == nullptr || state->failure) {
            m_recorder.end(
                eventStep, TestEventStepOutcome::Skipped,
                {Text::tr("The node could not be inspected, so its certificate is unknown"),
                 state == nullptr ? QString() : state->failure.value().remedy});
        } else if (!state->isRunning()) {
            m_recorder.end(eventStep, TestEventStepOutcome::Failed,
                           {Text::tr("The server is stopped"), Text::tr("Start it")});
        } else if (const NodeResult<bool> isPasswordAccepted = signIn(receiver.id);
                   !isPasswordAccepted) {
            m_recorder.end(eventStep, TestEventStepOutcome::Failed, isPasswordAccepted.error());
        } else if (*isPasswordAccepted) {
            m_recorder.recordPassedStep(
                eventStep, Text::tr("Signed in as %1").arg(accessTo(receiver.id).user));
            signedInReceivers.append(receiver.id);
        } else {
            m_recorder.end(eventStep, TestEventStepOutcome::Failed,
                           accessDeniedFailure(accessTo(receiver.id).user));
            break; // More attempts with a wrong password could lock the administrator's account.
        }
        if (m_recorder.isCancelled())
            break;
    }
    return signedInReceivers;
}

NodeResult<bool> TestEventRun::signIn(const QString &receiver)
{
    const QString user = accessTo(receiver).user;
    m_recorder.begin({TestEventStepKind::SignIn, receiver, receiver},
                     Text::tr("Signing in as %1").arg(user));
    NodeResult<bool> isPasswordAccepted = EventClient(accessTo(receiver)).canSignIn();
    if (!isPasswordAccepted || *isPasswordAccepted || m_password || !m_options.askPassword)
        return isPasswordAccepted;
    const QString password = m_options.askPassword(user).value_or(QString());
    if (password.isEmpty())
        return false;
    m_password = password;
    m_recorder.restartStepTimer();
    return EventClient(accessTo(receiver)).canSignIn();
}

NodeFailure TestEventRun::accessDeniedFailure(const QString &user) const
{
    if (!m_password)
        return {Text::tr("Access denied for %1 with the default password").arg(user),
                Text::tr("Enter the administrator's password (%1)").arg(kAdminPasswordName)};
    return {Text::tr("Access denied for %1").arg(user),
            Text::tr("Check the administrator's password (%1), and that this user has the "
                     "permission to publish events. After the cluster's first start, only the "
                     "management console can change the password")
                .arg(kAdminPasswordName)};
}

void TestEventRun::sendAndTraceEvent(const QString &receiver)
{
    const QString eventToken = QUuid::createUuid().toString(QUuid::Id128);
    const TestEventStep eventStep{TestEventStepKind::Send, receiver, receiver};
    m_recorder.restartStepTimer();
    m_recorder.begin(eventStep, Text::tr("Sending the event"));
    if (const NodeResult<> sent = EventClient(accessTo(receiver)).send(receiver, eventToken);
        !sent) {
        m_recorder.end(eventStep, TestEventStepOutcome::Failed, sent.error());
        return;
    }
    m_recorder.recordPassedStep(eventStep, Text::tr("The server has acknowledged the event"));
    const QString reader = runningNodesWithRole(Role::Dashboard).value(0, receiver);
    if (waitUntilEventIsStored({TestEventStepKind::Store, reader, receiver}, eventToken) &&
        !m_plan.nodesWith(Role::Indexer).isEmpty())
        waitUntilEventIsIndexed({TestEventStepKind::Index, reader, receiver}, eventToken);
}

bool TestEventRun::waitUntilEventIsStored(const TestEventStep &eventStep, const QString &eventToken)
{
    m_recorder.begin(
        eventStep,
        Text::tr("Reading the event of %1 from the event store").arg(eventStep.receiver));
    const RestClient client(accessTo(eventStep.node));
    const NodeResult<bool> isEventStored = pollForEvent(
        m_options.eventArrivalTimeout, [&] { return client.isEventStored(eventToken); });
    if (!isEventStored)
        m_recorder.end(eventStep, TestEventStepOutcome::NotReadBack, isEventStored.error());
    else if (*isEventStored)
        m_recorder.recordPassedStep(
            eventStep, Text::tr("The event store has the event of %1").arg(eventStep.receiver));
    else
        m_recorder.end(
            eventStep, TestEventStepOutcome::Failed,
            {Text::tr("%1 has acknowledged the event, but the event store does not have it after "
                      "%2 s")
                 .arg(eventStep.receiver, QString::number(m_options.eventArrivalTimeout.count())),
             Text::tr("Read the logs of the receivers, test their connection to the event store, "
                      "and check that %1 uses the same event store")
                 .arg(eventStep.node)});
    if (isEventStored.value_or(false))
        m_storedEventToken = eventToken;
    return isEventStored.value_or(false);
}

void TestEventRun::waitUntilEventIsIndexed(const TestEventStep &eventStep,
                                           const QString &eventToken)
{
    m_recorder.begin(eventStep, Text::tr("Searching for the event of %1").arg(eventStep.receiver));
    const bool areAllIndexersStopped =
        std::ranges::all_of(m_plan.nodesWith(Role::Indexer), [this](const NodePlan &node) {
            const NodeState *state = m_monitor.state().find(node.id);
            return state != nullptr && !state->failure && !state->isRunning();
        });
    const RestClient client(accessTo(eventStep.node));
    const NodeResult<bool> isEventFound = pollForEvent(
        areAllIndexersStopped ? std::chrono::seconds(0) : m_options.eventArrivalTimeout,
        [&] { return client.isEventIndexed(eventToken); });
    const QString startIndexersAdvice = Text::tr("Start the indexers. All of them are stopped");
    if (!isEventFound)
        m_recorder.end(eventStep, TestEventStepOutcome::NotReadBack,
                       {isEventFound.error().cause,
                        areAllIndexersStopped ? startIndexersAdvice : isEventFound.error().remedy});
    else if (*isEventFound)
        m_recorder.recordPassedStep(
            eventStep, Text::tr("A search finds the event of %1").arg(eventStep.receiver));
    else
        m_recorder.end(eventStep, TestEventStepOutcome::Failed,
                       {Text::tr("The event of %1 is stored, but a search does not find it")
                            .arg(eventStep.receiver),
                        areAllIndexersStopped
                            ? startIndexersAdvice
                            : Text::tr("Restart an indexer that has dropped out of its group. If "
                                       "the indexers have a backlog, test again later")});
}

void TestEventRun::queryWithSpark()
{
    const QList<NodePlan> analyzers = m_plan.nodesWith(Role::Analyzer);
    if (analyzers.isEmpty())
        return;
    const QStringList running = runningNodesWithRole(Role::Analyzer);
    const TestEventStep step{TestEventStepKind::Query, running.value(0, analyzers.first().id)};
    m_recorder.restartStepTimer();
    if (running.isEmpty())
        return m_recorder.end(
            step, TestEventStepOutcome::Skipped,
            {Text::tr("No analyzer was seen running"), Text::tr("Start the analyzers")});
    m_recorder.begin(step, Text::tr("Reading the event with Spark"));
    const NodeResult<SparkAnswer> answer =
        RestClient(accessTo(step.node)).queryWithSpark(m_storedEventToken);
    if (!answer)
        m_recorder.end(step, TestEventStepOutcome::Failed, answer.error());
    else if (*answer == SparkAnswer::Found)
        m_recorder.recordPassedStep(step, Text::tr("A Spark query returns the event"));
    else if (*answer == SparkAnswer::NotFound)
        m_recorder.end(step, TestEventStepOutcome::Failed,
                       {Text::tr("The event is stored, but a Spark query does not return it"),
                        fileComparisonAdvice()});
}

/// Polls `hasArrived` until it returns true or `timeout` passes. A failure ends the wait at once,
/// because the server logs an error for each failed request.
NodeResult<bool>
TestEventRun::pollForEvent(std::chrono::seconds timeout,
                           const std::function<NodeResult<bool>()> &hasArrived) const
{
    NodeResult<bool> result = false;
    m_recorder.pollUntil(timeout, [&] {
        result = hasArrived();
        return result.value_or(true);
    });
    return result;
}

QStringList TestEventRun::runningNodesWithRole(Role role) const
{
    QStringList nodes;
    for (const NodePlan &node : m_plan.nodesWith(role)) {
        const NodeState *state = m_monitor.state().find(node.id);
        if (state != nullptr && state->isRunning())
            nodes.append(node.id);
    }
    return nodes;
}

AdminAccess TestEventRun::accessTo(const QString &node) const
{
    return adminAccessTo(*m_monitor.state().find(node), m_monitor.input(),
                         m_password.value_or(kDefaultAdminPassword),
                         [this] { return m_recorder.isCancelled(); });
}

} // namespace

TestEventResult sendTestEvent(ClusterMonitor &monitor, const TestEventOptions &options)
{
    return TestEventRun(monitor, options).run();
}

} // namespace das
