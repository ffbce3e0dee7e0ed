#include "operate/status/hosthealth.h"

#include "base/profile/hostneeds.h"
#include "base/profile/ports.h"
#include "base/support/text.h"
#include "setup/keys/keypair.h"

#include <algorithm>

namespace das {

namespace {

constexpr qint64 kFreeSpaceErrorMegabytes = 100;
constexpr qint64 kMinFreeMegabytes = 1024;

/// Returns true for the ports without which users, publishers or other nodes cannot reach a node.
bool isEssentialPort(const EffectivePort &port, const ClusterPlan &plan)
{
    return port.id == "https"_L1 || port.peerKind == "clients"_L1 ||
           (port.id == "hazelcast"_L1 && !isStandalone(plan));
}

/// Adds an issue if the server does not listen on some of `ports`.
///
/// The issue is an error if all ports are closed. It is also an error if the log includes the
/// server's startup, which gives the real port numbers. Otherwise it is only a warning, because a
/// node that was set up by hand may use other ports than the plan says.
void checkOpenPorts(const QList<EffectivePort> &ports, const QList<int> &openPorts,
                    const LogFacts &log, QList<Issue> &issues)
{
    QStringList closedPorts;
    for (const EffectivePort &port : ports) {
        if (const int number = log.ports.value(port.id, port.number); !openPorts.contains(number))
            closedPorts.append(u"%1 (%2)"_s.arg(QString::number(number), port.description));
    }
    if (closedPorts.isEmpty())
        return;
    const bool arePortsCertainlyClosed = log.run.isKnown() || closedPorts.size() == ports.size();
    issues.append({.id = u"port.closed"_s,
                   .severity = arePortsCertainlyClosed ? Severity::Error : Severity::Warning,
                   .message = Text::tr("The server runs, but does not listen on these ports: %1")
                                  .arg(closedPorts.join(u", "_s)),
                   .fix = {Text::tr("Find errors in the log, then restart the server")}});
}

/// Adds an issue if Spark executor processes keep exiting. A single exit is ignored, because it is
/// normal during a failover of the Spark master. A real problem causes repeated exits, because
/// Spark replaces a failed executor at once (facts: spark, executors).
void checkSparkExecutors(const QList<ExitedSparkExecutor> &executors, QList<Issue> &issues)
{
    constexpr qsizetype kMinExecutorExitsToReport = 2;
    if (executors.size() < kMinExecutorExitsToReport)
        return;
    const auto executorToReport =
        std::ranges::max_element(executors, {}, [](const ExitedSparkExecutor &executor) {
            return !executor.cause.isEmpty();
        });
    const bool lacksTruststore =
        executorToReport->cause.contains("Password verification failed"_L1) ||
        executorToReport->cause.contains("Keystore was tampered with"_L1);
    issues.append({.id = lacksTruststore ? u"spark.truststore"_s : u"spark.executors"_s,
                   .message = Text::tr("Spark's executors keep ending, so scripts fail or hang"),
                   .detail = redactedLogExcerpt(executorToReport->cause),
                   .fix = {lacksTruststore
                               ? Text::tr("Deploy the plan again, which links the other analyzers' "
                                          "installation folders to this one")
                               : Text::tr("Restart all nodes together. If the error returns, read "
                                          "the executor's log")},
                   .place = {executorToReport->logFile, 1},
                   .count = int(executors.size())});
}

QString adviceToFreeSpace(const QString &largestFolder, qint64 neededMegabytes)
{
    const QString advice = Text::tr("This node needs %1 MB free").arg(neededMegabytes) + u". "_s;
    if (largestFolder == kIndexQueueFolder)
        return advice +
               Text::tr("Add space, and add an indexer if this queue keeps growing. Do not "
                        "delete it: it holds the events that are still to be indexed");
    if (largestFolder == "repository/logs"_L1 || largestFolder == "work"_L1)
        return advice + Text::tr("Add space, or delete the old files in that folder");
    return advice + Text::tr("Add space, or delete files that do not belong to the server");
}

void checkFreeSpace(const ClusterPlan &plan, const NodeState &state, QList<Issue> &issues)
{
    const QMap<QString, qint64> &sizes = state.megabytesByFolder;
    const qint64 needed =
        std::max(kMinFreeMegabytes, workingSpaceMegabytes(plan, *plan.node(state.node)) -
                                        sizes.value(kIndexQueueFolder));
    const qint64 free = state.freeMegabytes.value_or(needed);
    if (free >= needed)
        return;
    QString message = Text::tr("The disk has only %1 MB free").arg(free);
    const auto largest = std::max_element(sizes.begin(), sizes.end());
    if (largest != sizes.end())
        message += u". "_s + Text::tr("The server's largest data folder is %1, with %2 MB")
                                 .arg(largest.key(), QString::number(*largest));
    issues.append(
        {.id = u"host.disk"_s,
         .severity = free < kFreeSpaceErrorMegabytes ? Severity::Error : Severity::Warning,
         .message = message,
         .fix = {adviceToFreeSpace(largest == sizes.end() ? QString() : largest.key(), needed)}});
}

void checkCertificate(const ServerCertificate &certificate, const QDateTime &now,
                      QList<Issue> &issues)
{
    const QDateTime &expiryTime = certificate.expiryTime;
    if (expiryTime > now.addDays(kExpiryWarningDays))
        return;
    const QString message = expiryTime <= now ? Text::tr("The server's certificate expired on %1")
                                              : Text::tr("The server's certificate expires on %1");
    issues.append({.id = u"host.certificate"_s,
                   .severity = Severity::Warning,
                   .message = message.arg(expiryTime.date().toString(Qt::ISODate)),
                   .fix = {certificateRenewalAdvice(certificate)}});
}

void checkForManuallyEditedFiles(const NodeState &state, QList<Issue> &issues)
{
    const QStringList edited = state.editedPaths();
    if (!edited.isEmpty())
        issues.append({.id = u"files.edited"_s,
                       .severity = Severity::Warning,
                       .message = Text::tr("These files have changed since the last deployment: %1")
                                      .arg(edited.join(u", "_s)),
                       .fix = {Text::tr("If the changes are intended, make sure that the plan "
                                        "agrees with them")}});
}

void checkForOpenRestart(RestartNeed need, QList<Issue> &issues)
{
    if (need == RestartNeed::None)
        return;
    issues.append(
        {.id = u"start.restart-open"_s,
         .severity = Severity::Warning,
         .message = Text::tr("A restart is pending: the server runs with earlier files"),
         .fix = {need == RestartNeed::AllServersTogether
                     ? Text::tr("Stop all nodes before you start any, because servers "
                                "with the old and the new files must not meet")
                     : Text::tr("Follow the node's UPDATE.txt, or restart it with DAS Setup")}});
}

} // namespace

QList<Issue> findHostIssues(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodeState &state, ServerState serverState, const LogFacts &log)
{
    QList<Issue> issues;
    if (!state.heapDump.isEmpty())
        issues.append(
            {.id = u"server.memory"_s,
             .message = Text::tr("The server ran out of memory"),
             .detail = Text::tr("Java has written the heap dump %1").arg(state.heapDump),
             .fix = {Text::tr("Increase the heap size of this node in the plan, then deploy. Move "
                              "the dump away, because Java does not replace it")}});
    if (state.isServerSuspended)
        issues.append({.id = u"start.suspended"_s,
                       .message = Text::tr("The server's process is suspended"),
                       .fix = {Text::tr("Resume it with kill -CONT, or restart the server")}});
    if (state.serverProcessIds.size() > 1)
        issues.append(
            {.id = u"start.several"_s,
             .message =
                 Text::tr("Several servers run in the installation folder, as the processes %1")
                     .arg(state.serverProcessIds.join(u", "_s)),
             .fix = {Text::tr("Restart the node, which stops all of them and starts one")}});
    if (state.runsOutsideUnit)
        issues.append({.id = u"start.outside-unit"_s,
                       .severity = Severity::Warning,
                       .message = Text::tr("The server runs outside its systemd unit %1, so "
                                           "systemd neither stops it nor restarts it after a crash")
                                      .arg(state.unit),
                       .fix = {Text::tr(
                           "Restart the node with DAS Setup, which starts it through the unit")}});
    if (serverState == ServerState::Running && state.openPorts) {
        QList<EffectivePort> ports = effectivePorts(profile, plan, *plan.node(state.node));
        ports.removeIf([&plan](const EffectivePort &port) { return !isEssentialPort(port, plan); });
        checkOpenPorts(ports, *state.openPorts, log, issues);
    }
    checkSparkExecutors(state.exitedSparkExecutors, issues);
    checkFreeSpace(plan, state, issues);
    if (state.isLogDeleted)
        issues.append({.id = u"log.deleted"_s,
                       .severity = Severity::Warning,
                       .message = Text::tr("The server writes to a log that was deleted"),
                       .fix = {Text::tr("Restart the server, which then creates a new log")}});
    if (state.certificate)
        checkCertificate(*state.certificate, state.observedAt, issues);
    checkForOpenRestart(state.openRestart, issues);
    checkForManuallyEditedFiles(state, issues);
    return issues;
}

std::optional<ClusterIssue> findCrashIssue(const NodeState &state)
{
    constexpr qint64 kSecondsPerDay = 86'400;
    constexpr qint64 kMaxSecondsFromCrashToLog = 5;
    if (!state.lastCrash)
        return std::nullopt;
    const auto &[reportFile, age] = *state.lastCrash;
    const QDateTime time = state.observedAt.addSecs(-age);
    const bool hasEndedServer =
        !state.isRunning() && age <= state.logAgeSeconds + kMaxSecondsFromCrashToLog;
    ClusterIssue issue(
        {.id = u"server.crash"_s,
         .severity = age < kSecondsPerDay ? Severity::Warning : Severity::Hint,
         .message = Text::tr("Java has crashed %1").arg(TimeSpan{time, time}.text()),
         .detail = Text::tr("Its report is %1").arg(reportFile),
         .fix = {Text::tr(
             "Read the beginning of that report, and update Java 8 if it crashes again")}},
        state.node);
    if (hasEndedServer) {
        issue.severity = Severity::Error;
        issue.fix.label.prepend(Text::tr("Start it") + u". "_s);
    }
    issue.isPast = !hasEndedServer;
    issue.period = {time, time};
    return issue;
}

} // namespace das
