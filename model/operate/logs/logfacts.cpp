#include "operate/logs/logfacts.h"

#include <QHash>
#include <QRegularExpression>

namespace das {

namespace {

// These limits bound the memory that is used for the values extracted from one server log.
constexpr qsizetype kMaxEntriesPerMap = 4096;
constexpr qsizetype kMaxSyncRequestIds = 256;
constexpr qsizetype kMaxLossesOfEarlierRuns = 10;
constexpr qsizetype kMaxFactValueLength = 200;

using Match = QRegularExpressionMatch;

LogFact factFromEvent(const LogEvent &event, const QString &value)
{
    return {value.left(kMaxFactValueLength), event.time, event.place};
}

/// Inserts or replaces an entry, unless that would make the map too large.
template <typename T>
void insertBounded(QMap<QString, T> &map, const QString &key, const T &value)
{
    if (map.size() < kMaxEntriesPerMap || map.contains(key))
        map.insert(key, value);
}

void appendRequestId(QStringList &ids, const QString &id)
{
    ids.append(id);
    if (ids.size() > kMaxSyncRequestIds)
        ids.removeFirst();
}

void recordServerStart(LogFacts &facts, const LogEvent &event, const Match &)
{
    QList<LoggedError> losses = facts.lossesOfEarlierRuns + facts.errors;
    losses.removeIf([](const LoggedError &error) { return !error.losesEvents(); });
    facts = {};
    facts.lossesOfEarlierRuns = losses.last(std::min(losses.size(), kMaxLossesOfEarlierRuns));
    facts.run = facts.first = facts.last = factFromEvent(event, {});
}

/// Records a "Member joined" or "Member left" log line. It names the member as "/10.0.0.5:4000", or
/// as "name/10.0.0.5:4000" if that member is configured with a host name (facts: logs, members).
void recordMemberChange(LogFacts &facts, const LogEvent &event, const Match &match)
{
    const QString name = match.captured(3);
    const QString address = match.captured(4);
    LoggedClusterMember member;
    member.address = address;
    if (!name.isEmpty())
        member.name = name + address.mid(address.lastIndexOf(u':'));
    member.id = match.captured(2);
    member.isInCluster = match.captured(1) == "joined"_L1;
    member.fact = factFromEvent(event, address);
    insertBounded(facts.members, address, member);
    if (!member.isInCluster && facts.groupLeader.value == address)
        facts.groupLeader = {}; // The leader has left, and the log may never name the new one.
}

void forgetLeaderIfItLeft(LogFacts &facts, const LogEvent &, const Match &match)
{
    if (facts.groupLeader.value == match.captured(1) + u':' + match.captured(2))
        facts.groupLeader = {};
}

void recordLocalMember(LogFacts &facts, const LogEvent &event, const Match &match)
{
    facts.localMemberId = factFromEvent(event, match.captured(1));
    facts.localMemberAddress = factFromEvent(event, match.captured(2) + u':' + match.captured(3));
}

void recordGroupLeader(LogFacts &facts, const LogEvent &event, const Match &match)
{
    facts.groupLeader = factFromEvent(event, match.captured(1) + u':' + match.captured(2));
}

void recordShutdown(LogFacts &facts, const LogEvent &event, const Match &)
{
    if (!facts.shutdownLogLine.isKnown())
        facts.shutdownLogLine = factFromEvent(event, {});
}

void recordHaRole(LogFacts &facts, const LogEvent &event, const Match &match)
{
    if (facts.haRole.value == "Passive"_L1 && match.captured(1) == "Active"_L1)
        facts.receiverTakeover = factFromEvent(event, {});
    facts.haRole = factFromEvent(event, match.captured(1));
}

void recordEventSyncConnection(LogFacts &facts, const LogEvent &event, const Match &match)
{
    const LogFact previous = facts.eventSyncConnections.value(match.captured(2));
    const QString lossBegin = std::max(previous.time, facts.haRole.time);
    if (previous.value == "disconnected"_L1 && match.captured(1) == "initiated"_L1 &&
        !storesEvents(facts) && logTimeToSeconds(event.time) - logTimeToSeconds(lossBegin) > 1)
        facts.standbyReconnection = factFromEvent(event, lossBegin);
    insertBounded(facts.eventSyncConnections, match.captured(2),
                  factFromEvent(event, match.captured(1)));
}

void recordWaitForTaskExecutors(LogFacts &facts, const LogEvent &event, const Match &match)
{
    // If the server logs again that it is waiting for task servers, keep the first log line. Its
    // time shows how long the server has been waiting.
    if (!facts.awaitedTaskTypes.contains(match.captured(2)))
        insertBounded(facts.awaitedTaskTypes, match.captured(2),
                      factFromEvent(event, match.captured(1)));
}

void clearWaitForTaskExecutors(LogFacts &facts, const LogEvent &, const Match &match)
{
    facts.awaitedTaskTypes.remove(match.captured(1));
}

void recordSentSyncRequest(LogFacts &facts, const LogEvent &event, const Match &match)
{
    facts.lastSentSyncRequestLine = factFromEvent(event, match.captured(1));
    appendRequestId(facts.sentSyncRequestIds, match.captured(1));
}

void recordReceivedSyncRequest(LogFacts &facts, const LogEvent &, const Match &match)
{
    appendRequestId(facts.receivedSyncRequestIds, match.captured(1));
}

/// Handles the log line "Checking for leader of the Group". During startup, it means that the
/// server is waiting for the leader of an analytics cluster group. Later it is ignored, because a
/// running server logs it whenever a member leaves.
void recordWaitForGroupLeader(LogFacts &facts, const LogEvent &event, const Match &)
{
    if (!facts.waitingForLeaderLogLine.isKnown() && !facts.eventStoresStartedLine.isKnown() &&
        !facts.indexingMode.isKnown())
        facts.waitingForLeaderLogLine = factFromEvent(event, {});
}

void clearWaitForGroupLeader(LogFacts &facts, const LogEvent &, const Match &)
{
    facts.waitingForLeaderLogLine = {};
}

/// Parses a shard mapping such as "{0={ID=Member [10.0.0.5]:4000 this, ID=null}, 1={...}}".
void recordShardMapping(LogFacts &facts, const LogEvent &event, const Match &match)
{
    static const QRegularExpression shardEntryPattern(uR"(\d+=\{([^{}]*)\})"_s);
    static const QRegularExpression owner(uR"(([^\s=,]+)=(?:null|Member \[([^\]]*)\](:\d+)))"_s);
    facts.shardOwnersLogLine = factFromEvent(event, {});
    facts.shards.clear();
    for (const Match &shardMatch : shardEntryPattern.globalMatch(match.captured(1))) {
        QList<ShardOwner> &shardOwners = facts.shards.emplaceBack();
        for (const Match &found : owner.globalMatch(shardMatch.captured(1)))
            shardOwners.append({found.captured(1), found.captured(2) + found.captured(3)});
    }
}

void recordOpenPort(LogFacts &facts, const LogEvent &, const Match &match)
{
    static const QHash<QString, QString> portIdByProtocol{{u"HTTPS"_s, u"https"_s},
                                                          {u"Thrift"_s, u"thrift"_s},
                                                          {u"Thrift SSL"_s, u"thrift.ssl"_s},
                                                          {u"TCP"_s, u"binary"_s},
                                                          {u"SSL"_s, u"binary.ssl"_s}};
    facts.ports.insert(portIdByProtocol[match.captured(1)], match.captured(2).toInt());
}

/// Removes the recorded errors of an artifact, such as a Carbon application, when a later log line
/// shows that the server has deployed or removed that artifact.
void clearArtifactErrors(LogFacts &facts, const LogEvent &, const Match &match)
{
    const QString artifactFileName = match.captured(1).section(u'/', -1);
    facts.errors.removeIf([&artifactFileName](const LoggedError &error) {
        return error.signature == artifactFileName;
    });
}

/// Removes the errors of an execution plan that is active now. They name its file, which normally
/// has the name of the plan.
void recordActiveExecutionPlan(LogFacts &facts, const LogEvent &, const Match &match)
{
    facts.errors.removeIf([&match](const LoggedError &error) {
        return error.signature == match.captured(1) + u".siddhiql"_s;
    });
}

void recordDeployedStream(LogFacts &facts, const LogEvent &, const Match &match)
{
    for (LoggedError &error : facts.errors) {
        if (error.signature == match.captured(1))
            error.isArtifactDeployedSince = true;
    }
}

void clearKnownErrors(LogFacts &facts, const QStringList &ids)
{
    facts.errors.removeIf(
        [&ids](const LoggedError &error) { return ids.contains(error.known->id); });
}

void recordSparkMaster(LogFacts &facts, const LogEvent &event, const Match &match)
{
    facts.sparkMasterStartedLine = factFromEvent(event, match.captured(1));
    facts.sparkMasterPagePort = match.captured(2).toInt();
}

/// Removes the errors that an analyzer logs while Spark's leader is away, because a new Spark
/// client has started (facts: spark, failover).
void clearSparkOutageErrors(LogFacts &facts, const LogEvent &, const Match &)
{
    clearKnownErrors(facts, {u"spark.no-master"_s, u"spark.stopped"_s});
}

/// Removes the failed attempts of the passive receiver to copy the state of the active one, because
/// a later attempt has succeeded.
void clearStateCopyErrors(LogFacts &facts, const LogEvent &, const Match &)
{
    clearKnownErrors(facts, {u"ha.no-plans"_s, u"ha.plans-missing"_s, u"ha.sync-failed"_s});
}

/// Removes the failed query that precedes each failure of a scheduled script (facts: logs,
/// scripts).
void clearQueryErrors(LogFacts &facts, const LogEvent &, const Match &)
{
    clearKnownErrors(facts, {u"spark.query"_s, u"spark.errors"_s});
}

void recordPortalState(LogFacts &facts, const LogEvent &event, const Match &match)
{
    facts.portal = factFromEvent(event, event.message.left(match.capturedStart()));
    if (servesPortal(facts))
        clearKnownErrors(facts, {u"dashboard.portal"_s});
}

/// A regular expression that extracts information from a log line. If it matches, `handler` is
/// called. Without a handler, the first captured group is stored in the member `fact`. Patterns
/// should begin with literal text, which speeds up the search.
struct LogLinePattern {
    const char *loggers; ///< Class names without their packages, separated by spaces.
    const char *pattern;
    LogFact LogFacts::*fact = nullptr;
    void (*handler)(LogFacts &facts, const LogEvent &event, const Match &match) = nullptr;
};

constexpr const char *kHazelcastLogger = "HazelcastClusteringAgent";
constexpr const char *kMembershipLoggers =
    "WKABasedMembershipScheme MulticastBasedMembershipScheme "
    "AWSBasedMembershipScheme GeneralMembershipScheme";
constexpr const char *kSparkLogger = "SparkAnalyticsExecutor";

constexpr const char *kIndexerLogger = "IndexNodeCoordinator";
constexpr const char *kDataServiceLogger = "AnalyticsDataServiceImpl";

/// The patterns of the log lines that describe the cluster (facts: logs, roles). The patterns for
/// Spark do not begin with ^, because carbon-analytics 1.3.25 and later put a prefix in brackets
/// before Spark's messages.
const LogLinePattern kLogLinePatterns[] = {
    {"CarbonCoreActivator", "^Starting WSO2 Carbon", nullptr, recordServerStart},
    {"StartupFinalizerServiceComponent", "^WSO2 Carbon started in (\\d+) sec", &LogFacts::started},
    {"StartupFinalizerServiceComponent AppDeployerServiceComponent",
     "^Waiting for required OSGi services: (.*?),?$", &LogFacts::awaitedOsgiServices},
    {"CarbonServerManager", "^Waiting for required (.*)$", &LogFacts::awaitedOsgiServices},
    {"CarbonServerManager", "^Shutdown hook triggered", nullptr, recordShutdown},
    {"CarbonServerManager", "^Halting JVM", nullptr, recordShutdown},
    {"CarbonServerManager ServerAdmin", "^Gracefully (?:shutting down|restarting) ", nullptr,
     recordShutdown},
    {"TomcatJaggeryWebappsDeployer TomcatGenericWebappsDeployer WebApplication",
     R"( webapp: StandardEngine\S*StandardContext\[/portal\])", nullptr, recordPortalState},
    {"HttpsTransportListener", "^(HTTPS) port *: (\\d+)", nullptr, recordOpenPort},
    {"ThriftDataReceiver", "^(Thrift|Thrift SSL) port : (\\d+)", nullptr, recordOpenPort},
    {"BinaryDataReceiver", "^Started Binary (TCP|SSL) Transport on port : (\\d+)", nullptr,
     recordOpenPort},
    {"ClusterGroupCommunicator TaskServiceImpl",
     R"(^Waiting for (\d+) \[([^\]]*)\] task executor nodes)", nullptr, recordWaitForTaskExecutors},
    {"ClusterGroupCommunicator TaskServiceImpl", R"(^All task servers activated for \[([^\]]*)\])",
     nullptr, clearWaitForTaskExecutors},

    {"ClusterBuilder", "^Clustering has been disabled", &LogFacts::clusteringDisabledLine},
    {kHazelcastLogger, "^Loading hazelcast configuration from (.*)$", &LogFacts::configuration},
    {kHazelcastLogger, "^Using (\\w+) based membership management scheme", &LogFacts::scheme},
    {kHazelcastLogger, "^Cluster domain: (.*)$", &LogFacts::domain},
    {kHazelcastLogger, R"(^Local member: \[([^\]]*)\] - Host:([^,]*), .*?\bPort: ?(\d+))", nullptr,
     recordLocalMember},
    {kHazelcastLogger, R"(^Elected this member \[([^\]]*)\] as the Coordinator node)",
     &LogFacts::electedAsCoordinatorLine},
    {kMembershipLoggers, R"(^Member (joined|left) \[([^\]]*)\]: ([^/]*)/(\S+:\d+)$)", nullptr,
     recordMemberChange},
    {"AnalyticsClusterManagerImpl",
     "^Checking for leader of the Group : __ANALYTICS_DATASERVICE_GROUP__\\..*"
     "current leader = Member \\[([^\\]]*)\\]:(\\d+)",
     nullptr, recordGroupLeader},
    {"AnalyticsClusterManagerImpl", "^Checking for leader of the Group : __ANALYTICS", nullptr,
     recordWaitForGroupLeader},
    {"AnalyticsClusterManagerImpl",
     "^Local member joining the group - __ANALYTICS_INDEXING_GROUP__",
     &LogFacts::indexerGroupJoinLine},
    {"AnalyticsClusterManagerImpl", R"(^Member Removed Event : Member \[([^\]]*)\]:(\d+))", nullptr,
     forgetLeaderIfItLeft},

    {kSparkLogger, "Starting SPARK in the LOCAL mode", &LogFacts::sparkLocalModeLine},
    {kSparkLogger, R"(Started SPARK MASTER in (\S+)(?: with webUI port : (\d+))?)", nullptr,
     recordSparkMaster},
    {kSparkLogger, "Elected as the Spark Leader", &LogFacts::sparkMasterElectedLine},
    {kSparkLogger, "Started SPARK WORKER in (\\S+)", &LogFacts::sparkWorkerStartedLine},
    {kSparkLogger, "Started Spark CLIENT in the cluster", &LogFacts::sparkClientStartedLine},
    {kSparkLogger, "Started Spark CLIENT in the cluster", nullptr, clearSparkOutageErrors},
    {"AnalyticsTask", "^Error while executing the scheduled task", nullptr, clearQueryErrors},

    {"ManagementModeConfigurationLoader",
     "^CEP started with clustering enabled, but SingleNode configuration given",
     &LogFacts::eventProcessorStandaloneLine},
    {"HAManager", "^Became CEP HA (Active|Passive|Backup) Member", nullptr, recordHaRole},
    {"HAManager", "^CEP HA State successfully synced", nullptr, clearStateCopyErrors},
    // The active receiver stores the events of both receivers (facts: event store, who stores).
    {"CarbonEventSinkManagementService", "^This (has become|node will not) the leader",
     &LogFacts::storesEventsLogLine},
    {"EventHandler", "^CEP sync publisher (initiated|disconnected) (?:to|from) Member '([^']*)'",
     nullptr, recordEventSyncConnection},

    {kDataServiceLogger, "^Data purging is (?:enabled|disabled) in this node",
     &LogFacts::eventStoresStartedLine},
    {kDataServiceLogger, "^Current Node Data Purging: ", &LogFacts::eventStoresStartedLine},
    {kDataServiceLogger, "^Data purging is ", nullptr, clearWaitForGroupLeader},
    {kDataServiceLogger, "^Current Node Data Purging: ", nullptr, clearWaitForGroupLeader},
    {kIndexerLogger, "^My Analytics Node ID: (\\S+)", &LogFacts::indexId},
    {kIndexerLogger, "^My Analytics Node ID: ", nullptr, clearWaitForGroupLeader},
    {kIndexerLogger, "^Indexing Initialized: ", nullptr, clearWaitForGroupLeader},
    {kIndexerLogger, "^Indexing Initialized: CLUSTERED (.*)", nullptr, recordShardMapping},
    {kIndexerLogger, "^Indexing node left, current shard mapping: (.*)", nullptr,
     recordShardMapping},
    {kIndexerLogger, "Current Node Indexing: (Yes|No)", &LogFacts::indexingMode},
    {"AnalyticsEventStoreDeployer", "^Deployed successfully analytics event store ?: ?(\\S+)",
     nullptr, clearArtifactErrors},
    {"AnalyticsEventStoreDeployer", "^Undeployed successfully analytics event store ?: ?(.*\\S)",
     nullptr, clearArtifactErrors},
    {"EventStreamDeployer", "^Stream definition is deployed successfully +: (\\S+)", nullptr,
     recordDeployedStream},
    {"EventProcessorDeployer", "^Execution Plan was undeployed successfully : (\\S+)", nullptr,
     clearArtifactErrors},
    {"EventProcessorDeployer",
     "^Execution plan is deployed successfully and in active state +: (\\S+)", nullptr,
     recordActiveExecutionPlan},
    {"ApplicationManager", "^Successfully Deployed Carbon Application : (\\S+)", nullptr,
     clearArtifactErrors},
    {"AnalyticsDataIndexer", "^Analytics Indexing Mode: (\\w+)", &LogFacts::indexingMode},
    {"EmbeddedRegistryService", "^Configured Registry in (\\d+)ms", &LogFacts::registryStartedLine},
    {"EmbeddedRegistryService", "^Connected to mount at (.*) in \\d+ms", &LogFacts::mount},
    {"CarbonDeploymentSchedulerTask",
     R"(^Sent \[SynchronizeRepositoryRequest\{.*messageId=([\w-]+))", nullptr,
     recordSentSyncRequest},
    {"SynchronizeRepositoryRequest",
     R"(^Received \[SynchronizeRepositoryRequest\{.*messageId=([\w-]+))", nullptr,
     recordReceivedSyncRequest},
};

struct CompiledLogLinePattern {
    const LogLinePattern *row = nullptr;
    QRegularExpression pattern;
};

using PatternsByLogger = QHash<QString, QList<CompiledLogLinePattern>>;

PatternsByLogger compilePatternsByLogger()
{
    PatternsByLogger rows;
    for (const LogLinePattern &row : kLogLinePatterns) {
        for (const QString &logger : QString::fromLatin1(row.loggers).split(u' '))
            rows[logger].append({&row, QRegularExpression(QString::fromLatin1(row.pattern))});
    }
    return rows;
}

/// Returns the fixed text with which the pattern of `row` begins. It may be empty.
QByteArray literalPrefixOfPattern(const LogLinePattern &row)
{
    const std::string_view pattern(row.pattern + (*row.pattern == '^' ? 1 : 0));
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the length follows.
    return {pattern.data(),
            qsizetype(std::min(pattern.size(), pattern.find_first_of("\\()[]{}.*+?|$")))};
}

/// Maps the name of each Java logger to the literal prefixes of its patterns in kLogLinePatterns,
/// such as "Starting WSO2 Carbon". For speed, a log message that contains none of its logger's
/// prefixes is skipped without being decoded.
QHash<QByteArray, QByteArrayList> literalPrefixesByLogger()
{
    QHash<QByteArray, QByteArrayList> parts;
    for (const LogLinePattern &row : kLogLinePatterns) {
        for (const QByteArray &logger : QByteArray(row.loggers).split(' '))
            parts[logger].append(literalPrefixOfPattern(row));
    }
    // Disable the pre-filter for the logging classes in knownerrors.xml, by adding an empty text
    // that matches every message. The pre-filter sees only the first line, but the text of a known
    // error may be in the stack trace.
    for (const KnownError &error : knownErrors()) {
        for (const QString &logger : error.loggers)
            parts[logger.toLatin1()].append(QByteArray());
    }
    return parts;
}

QString className(const QString &logger)
{
    return logger.mid(logger.lastIndexOf(u'.') + 1);
}

void collectFactsFromPatterns(LogFacts &facts, const LogEvent &event, const QString &logger)
{
    static const PatternsByLogger rows = compilePatternsByLogger();
    const auto found = rows.constFind(logger);
    if (found == rows.constEnd())
        return;
    for (const CompiledLogLinePattern &compiled : *found) {
        const Match match = compiled.pattern.match(event.message);
        if (!match.hasMatch())
            continue;
        if (compiled.row->handler != nullptr)
            compiled.row->handler(facts, event, match);
        else
            facts.*(compiled.row->fact) = factFromEvent(event, match.captured(1));
    }
}

void recordIfError(LogFacts &facts, const LogEvent &event)
{
    const KnownErrorMatch match =
        findKnownErrors(event, facts.started.isKnown() && event.time >= facts.started.time);
    // The parts of a stopping server fail because the others are gone. Only lost events matter
    // then.
    const bool isStopping = !facts.shutdownLogLine.time.isEmpty();
    if (match.cause != nullptr && (!isStopping || match.cause->losesEvents()))
        addLoggedError(facts.errors, match.cause, event);
    if (match.consequence != nullptr && (!isStopping || match.consequence->losesEvents()))
        addLoggedError(facts.errors, match.consequence, event, match.cause);
    if (isStopping)
        return;
    // A deployment stops a server whose start has failed, so a later quote of such a text must not
    // count.
    if (match.abortsStart && facts.hasUnfinishedStart() && event.level >= LogLevel::Error &&
        !facts.startFailure.isKnown())
        facts.startFailure = {logEventText(event), event.time, event.place};
    if (match.cause == nullptr && match.consequence == nullptr && event.level >= LogLevel::Error)
        addLoggedError(facts.unknownErrors, nullptr, event);
}

} // namespace

bool storesEvents(const LogFacts &facts)
{
    return facts.storesEventsLogLine.value != "node will not"_L1 &&
           (!facts.haRole.isKnown() || facts.haRole.value == "Active"_L1);
}

bool servesPortal(const LogFacts &facts)
{
    static const QStringList verbs{u"Deployed"_s, u"Redeployed"_s, u"Started"_s, u"Reloaded"_s};
    return verbs.contains(facts.portal.value);
}

bool mayBeRelevantLogEvent(const LogLineFields &head)
{
    static const QHash<QByteArray, QByteArrayList> parts = literalPrefixesByLogger();
    if (head.level >= LogLevel::Warn)
        return true;
    const std::string_view name = head.logger.substr(head.logger.rfind('.') + 1);
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the length follows.
    const auto found = parts.constFind(QByteArray::fromRawData(name.data(), std::ssize(name)));
    return found != parts.constEnd() &&
           std::ranges::any_of(*found, [&head](const QByteArray &part) {
               return head.message.contains(part.constData());
           });
}

QStringList relevantLogSearchTexts()
{
    constexpr qsizetype kMinSearchTextLength = 12;
    QStringList texts;
    for (const LogLinePattern &row : kLogLinePatterns) {
        if (const QByteArray text = literalPrefixOfPattern(row);
            text.size() >= kMinSearchTextLength)
            texts.append(QString::fromLatin1(text));
        else
            texts += QString::fromLatin1(row.loggers).split(u' ');
    }
    for (const KnownError &error : knownErrors()) {
        if (error.kind == ErrorKind::Permanent || error.kind == ErrorKind::Pending ||
            error.abortsStart)
            texts += error.searchTexts;
    }
    texts.removeDuplicates();
    return texts;
}

QStringList lostEventSearchTexts()
{
    QStringList texts;
    for (const KnownError &error : knownErrors()) {
        if (error.losesEvents())
            texts += error.searchTexts;
    }
    return texts;
}

QStringList scriptFailureSearchTexts()
{
    return std::ranges::find(knownErrors(), u"spark.script"_s, &KnownError::id)->searchTexts;
}

void updateFactsFromLogEvent(LogFacts &facts, const LogEvent &event)
{
    // The only log events without a timestamp are the JVM's own messages that it could not start.
    if (event.time.isEmpty()) {
        facts = {};
        facts.shutdownLogLine = factFromEvent(event, {});
    } else if (facts.shutdownLogLine.isKnown() && facts.shutdownLogLine.time.isEmpty()) {
        // An earlier line said that the JVM could not start, so the server was recorded as stopped.
        // But the server is still logging, so that line came from another process. Discard the
        // record.
        facts = {};
    }
    if (!facts.first.isKnown())
        facts.first = factFromEvent(event, {});
    facts.last = factFromEvent(event, {});
    collectFactsFromPatterns(facts, event, className(event.logger));
    recordIfError(facts, event);
}

} // namespace das
