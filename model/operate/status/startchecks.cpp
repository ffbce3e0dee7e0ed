#include "operate/status/verdictchecks.h"

#include "base/support/text.h"

namespace das {

namespace {

QString missingLogAdvice(const QString &node)
{
    return Text::tr("Start the node, or check where log4j.properties sends the log. On the command "
                    "line, choose its log with --logs %1=FILE")
        .arg(node);
}

/// A starting server counts as stuck if it waits longer than this for the leader of its cluster
/// group. For comparison, a normal wait took 3 seconds even on a heavily loaded host.
constexpr qint64 kGroupLeaderTimeoutSeconds = 90;
/// A starting server counts as stuck if it waits longer than this for OSGi services or for the
/// other nodes that run scheduled tasks. The limit must allow the slowest of those nodes to start.
constexpr qint64 kStartupDependencyTimeoutSeconds = 300;
/// A server counts as stuck if its startup takes longer than this. The slowest observed startup
/// took 200 seconds, on a host with a load average of 47.
constexpr qint64 kMaxStartupSeconds = 900;

void checkLogExists(const LogCheckInput &input)
{
    if (!input.nodes[input.index])
        input.addIssue({}, Text::tr("Log missing: %1").arg(input.nodes[input.index].error().text()),
                       input.process()
                           ? Text::tr("Restart the server if its log was deleted. Otherwise check "
                                      "where log4j.properties sends the log")
                           : missingLogAdvice(input.node().id));
}

void checkLogHasMessages(const LogCheckInput &input)
{
    if (input.nodes[input.index] && !input.hasLogEntries() && !input.process())
        input.addIssue({}, Text::tr("The log contains no server messages"),
                       missingLogAdvice(input.node().id));
}

void checkLogIncludesStart(const LogCheckInput &input)
{
    if (input.hasLogEntries() && !input.facts().run.isKnown())
        input.addIssue(
            input.facts().first.place,
            Text::tr("Cluster members and roles are not verified, because the log does not "
                     "reach back to the start of the server"),
            input.process()
                ? Text::tr("Send a test event to check that the cluster works")
                : Text::tr("Copy the older wso2carbon.log.YYYY-MM-DD to the same folder"));
}

void checkServerNotStopped(const LogCheckInput &input)
{
    const std::optional<ProcessObservation> process = input.process();
    const LogFacts &facts = input.facts();
    const bool isProcessKnownToRun = process && process->isRunning;
    if (facts.shutdownLogLine.isKnown() && isProcessKnownToRun)
        input.addIssue(facts.shutdownLogLine.place, Text::tr("The server is shutting down"),
                       Text::tr("Start it, which first ends a process that stays"));
    else if (facts.shutdownLogLine.isKnown() ||
             (process && !isProcessKnownToRun && !input.hasLogEntries()))
        input.addIssue(facts.shutdownLogLine.place, Text::tr("The server is stopped"),
                       Text::tr("Start it"));
    else if (process && !isProcessKnownToRun)
        input.addIssue(
            facts.last.place,
            Text::tr("The server has ended without shutting down. Its log ends at %1")
                .arg(facts.last.time.left(kLogTimeLength)),
            Text::tr("Check whether the host has restarted or run out of memory, then start the "
                     "server"));
}

void checkStartNotAborted(const LogCheckInput &input)
{
    const LogFact &failure = input.facts().startFailure;
    if (!failure.isKnown())
        return;
    ClusterIssue &issue = input.addIssue(
        failure.place,
        Text::tr("The start has failed, and the server does not try again until it is restarted"),
        Text::tr("Restart the server (`das-setup start`)"));
    issue.detail =
        Text::tr("\"%1\", logged at %2").arg(failure.value, failure.time.left(kLogTimeLength));
}

bool isStuckWaitingForGroupLeader(const LogCheckInput &input)
{
    return input.isStarting() && input.facts().waitingForLeaderLogLine.isKnown() &&
           input.anyNodeMatches([](const LogCheckInput &node) {
               const LogFact &wait = node.facts().waitingForLeaderLogLine;
               return node.isStarting() && wait.isKnown() &&
                      node.ageInSeconds(wait) > kGroupLeaderTimeoutSeconds;
           });
}

bool isStartupStuck(const LogCheckInput &input)
{
    const LogFacts &facts = input.facts();
    if (!input.isStarting() || !input.hasLogEntries())
        return false;
    const auto hasExceededWaitLimit = [&input](const LogFact &wait) {
        return wait.isKnown() && input.ageInSeconds(wait) > kStartupDependencyTimeoutSeconds;
    };
    return isStuckWaitingForGroupLeader(input) ||
           input.ageInSeconds(facts.run) > kMaxStartupSeconds ||
           hasExceededWaitLimit(facts.awaitedOsgiServices) ||
           std::ranges::any_of(facts.awaitedTaskTypes, hasExceededWaitLimit);
}

/// Adds an issue that names the OSGi services or task servers that the starting server is waiting
/// for. Returns false if it waits for neither.
bool reportWhatStartupAwaits(const LogCheckInput &input)
{
    const LogFacts &facts = input.facts();
    if (!facts.awaitedTaskTypes.isEmpty()) {
        const Issue waiting = tooFewTaskExecutorsIssue(facts);
        input.addIssue(waiting.place, waiting.message, waiting.fix.label);
    } else if (facts.awaitedOsgiServices.isKnown()) {
        input.addIssue(facts.awaitedOsgiServices.place,
                       Text::tr("The server waits for %1").arg(facts.awaitedOsgiServices.value),
                       Text::tr("Find the first error above this line"));
    }
    return !facts.awaitedTaskTypes.isEmpty() || facts.awaitedOsgiServices.isKnown();
}

void checkStartNotStuck(const LogCheckInput &input)
{
    if (isStuckWaitingForGroupLeader(input))
        input.addIssue(
            input.facts().waitingForLeaderLogLine.place,
            Text::tr("The start is stuck, because the cluster has lost the flag for which every "
                     "starting node waits"),
            Text::tr("Stop all nodes, then start them. Restarting only this node does not help"));
    else if (isStartupStuck(input) && !reportWhatStartupAwaits(input))
        input.addIssue(input.facts().last.place,
                       Text::tr("The start that began at %1 is stuck")
                           .arg(input.facts().run.time.left(kLogTimeLength)),
                       Text::tr("Read the end of the log, then restart the server"));
}

void checkStartFinished(const LogCheckInput &input)
{
    if (!input.isStarting() || isStartupStuck(input) || reportWhatStartupAwaits(input))
        return;
    if (input.process())
        input.addIssue(input.facts().run.place, Text::tr("The server is still starting"),
                       Text::tr("Wait a few minutes, then check again"));
    else
        input.addIssue(input.facts().last.place,
                       Text::tr("The log ends before the start is complete"),
                       Text::tr("Check whether the server still runs. If not, it was killed, for "
                                "example for lack of memory"));
}

constexpr LogCheck kStartChecks[] = {
    {"log.missing", Severity::Warning, checkLogExists},
    {"log.empty", Severity::Warning, checkLogHasMessages},
    {"log.cut", Severity::Warning, checkLogIncludesStart},
    {"start.stopped", Severity::Error, checkServerNotStopped, true},
    {"start.aborted", Severity::Error, checkStartNotAborted},
    {"start.stuck", Severity::Error, checkStartNotStuck},
    {"start.unfinished", Severity::Warning, checkStartFinished},
};

} // namespace

std::span<const LogCheck> startupChecks()
{
    return kStartChecks;
}

Issue tooFewTaskExecutorsIssue(const LogFacts &facts)
{
    const LogFact &waiting = facts.awaitedTaskTypes.first();
    return {.id = {},
            .message = Text::tr("The server waits for %1 servers of task type %2")
                           .arg(waiting.value, facts.awaitedTaskTypes.firstKey()),
            .fix = {Text::tr("Start the other nodes of this role. If they run, restart this one")},
            .place = waiting.place};
}

} // namespace das
