#include "verify/verdictchecks.h"

#include "support/text.h"

namespace das {

namespace {

/// On a host with a load of 47, the leader of a group was found within 3 seconds.
constexpr qint64 kMaxLeaderWaitSeconds = 90;
/// A node waits for its task servers for as long as the slowest of them needs to start.
constexpr qint64 kMaxOtherWaitSeconds = 300;
/// The slowest start that was seen took 200 seconds, on a host with a load of 47.
constexpr qint64 kMaxStartSeconds = 900;

void logMissing(const VerdictInput &c)
{
    if (!c.nodes[c.index])
        c.add({}, Text::tr("Log missing: %1").arg(c.nodes[c.index].error().text()),
              c.process() ? Text::tr("Check where log4j.properties sends the log")
                          : Text::tr("Choose its log with --logs %1=FILE").arg(c.node().id));
}

void logEmpty(const VerdictInput &c)
{
    if (c.nodes[c.index] && !c.hasFacts() && !c.process())
        c.add({}, Text::tr("The log contains no server messages"),
              Text::tr("Start the node, or choose its wso2carbon.log with --logs %1=FILE")
                  .arg(c.node().id));
}

void logCut(const VerdictInput &c)
{
    if (c.hasFacts() && !c.facts().run.isKnown())
        c.add(c.facts().first.place,
              Text::tr("Cluster members and roles are not verified, because the log does not "
                       "reach back to the start of the server"),
              c.process()
                  ? Text::tr("Send a test event to check that the cluster works")
                  : Text::tr("Copy the older wso2carbon.log.YYYY-MM-DD to the same folder"));
}

void stopped(const VerdictInput &c)
{
    const std::optional<ProcessObservation> process = c.process();
    const LogFacts &facts = c.facts();
    const bool isSeenRunning = process && process->isRunning;
    if (facts.stopped.isKnown() && isSeenRunning)
        c.add(facts.stopped.place, Text::tr("The server is shutting down"),
              Text::tr("Wait until it has stopped, then start it"));
    else if (facts.stopped.isKnown() || (process && !isSeenRunning && !c.hasFacts()))
        c.add(facts.stopped.place, Text::tr("The server is stopped"), Text::tr("Start it"));
    else if (process && !isSeenRunning)
        c.add(facts.last.place,
              Text::tr("The server has ended without shutting down. Its log ends at %1")
                  .arg(facts.last.time.left(kLogTimeLength)),
              Text::tr("Check whether the host has restarted or run out of memory, then start the "
                       "server"));
}

bool isLeaderFlagLost(const VerdictInput &c)
{
    return c.isStarting() && c.facts().leaderWait.isKnown() &&
           c.anyNode([](const VerdictInput &node) {
               const LogFact &wait = node.facts().leaderWait;
               return node.isStarting() && wait.isKnown() &&
                      node.ageOf(wait) > kMaxLeaderWaitSeconds;
           });
}

bool isStuck(const VerdictInput &c)
{
    const LogFacts &facts = c.facts();
    if (!c.isStarting() || !c.hasFacts())
        return false;
    const auto hasWaitedLong = [&c](const LogFact &wait) {
        return wait.isKnown() && c.ageOf(wait) > kMaxOtherWaitSeconds;
    };
    return isLeaderFlagLost(c) || c.ageOf(facts.run) > kMaxStartSeconds ||
           hasWaitedLong(facts.waitsFor) || std::ranges::any_of(facts.waitingTasks, hasWaitedLong);
}

/// Adds the services or task servers for which the start waits. Returns false if there are none.
bool addAwaitedServices(const VerdictInput &c)
{
    const LogFacts &facts = c.facts();
    if (!facts.waitingTasks.isEmpty()) {
        const Issue waiting = waitsForTaskServers(facts);
        c.add(waiting.place, waiting.message, waiting.fix.label);
    } else if (facts.waitsFor.isKnown()) {
        c.add(facts.waitsFor.place, Text::tr("The server waits for %1").arg(facts.waitsFor.value),
              Text::tr("Find the first error above this line"));
    }
    return !facts.waitingTasks.isEmpty() || facts.waitsFor.isKnown();
}

void startStuck(const VerdictInput &c)
{
    if (isLeaderFlagLost(c))
        c.add(c.facts().leaderWait.place,
              Text::tr("The start is stuck, because the cluster has lost the flag for which every "
                       "starting node waits"),
              Text::tr("Stop all nodes, then start them. Restarting only this node does not help"));
    else if (isStuck(c) && !addAwaitedServices(c))
        c.add(c.facts().last.place,
              Text::tr("The start that began at %1 is stuck")
                  .arg(c.facts().run.time.left(kLogTimeLength)),
              Text::tr("Read the end of the log, then restart the server"));
}

void startUnfinished(const VerdictInput &c)
{
    if (c.isStarting() && !isStuck(c) && !addAwaitedServices(c))
        c.add(c.facts().run.place, Text::tr("The server is still starting"),
              Text::tr("Wait a few minutes, then check again"));
}

constexpr Check kStartChecks[] = {
    {"log.missing", Severity::Warning, logMissing},
    {"log.empty", Severity::Warning, logEmpty},
    {"log.cut", Severity::Warning, logCut},
    {"start.stopped", Severity::Error, stopped, true},
    {"start.stuck", Severity::Error, startStuck},
    {"start.unfinished", Severity::Warning, startUnfinished},
};

} // namespace

std::span<const Check> startChecks()
{
    return kStartChecks;
}

Issue waitsForTaskServers(const LogFacts &facts)
{
    const LogFact &waiting = facts.waitingTasks.first();
    return {.id = {},
            .message = Text::tr("The server waits for %1 servers of task type %2")
                           .arg(waiting.value, facts.waitingTasks.firstKey()),
            .fix = {Text::tr("Start the other nodes of this role. If they run, restart this one")},
            .place = waiting.place};
}

} // namespace das
