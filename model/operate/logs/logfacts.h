#pragma once

#include "operate/logs/loggederror.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

namespace das {

/// A piece of information from one line of a server's log, with the time and location of that line.
struct LogFact {
    QString value; ///< The value captured from the log line, such as an address. May be empty.
    QString time;  ///< The time of the line, in the form of LogEvent::time.
    FileLocation place;

    bool isKnown() const { return place.line > 0; }

    bool operator==(const LogFact &) const = default;
};

/// Another cluster member, as described by the last "Member joined" or "Member left" line about it
/// in a server's log.
struct LoggedClusterMember {
    QString address; ///< The cluster address, such as "10.0.0.5:4000".
    QString name;    ///< "host:4000" if the other node announced a host name, otherwise empty.
    QString id;      ///< The Hazelcast member ID, which changes when the other node restarts.
    bool isInCluster = false; ///< True if the member has joined, and false if it has left.
    LogFact fact;

    bool operator==(const LoggedClusterMember &) const = default;
};

/// An indexer that holds a copy of a shard (facts: clustering, analytics groups).
struct ShardOwner {
    QString indexId;
    QString address; ///< The cluster address. Empty if no member of the group has that ID.

    bool operator==(const ShardOwner &) const = default;
};

/// The information that was extracted from a server's log. It covers the time since the server was
/// last started.
struct LogFacts {
    LogFact first;   ///< The first line that the server has logged.
    LogFact last;    ///< The newest line of the log.
    LogFact run;     ///< The line "Starting WSO2 Carbon...". It is unknown if the log begins later.
    LogFact started; ///< The line "WSO2 Carbon started". Its value is the startup time in seconds.
    /// The first error after which the server does not complete its start. Its value is the text.
    LogFact startFailure;
    LogFact shutdownLogLine; ///< The first line of the server's shutdown.
    /// The last line about the web application "portal". Its value is a verb, such as "Deployed".
    LogFact portal;
    LogFact awaitedOsgiServices; ///< The OSGi services that the startup last waited for.
    /// The log line "Checking for leader of the Group". It is set only while the starting server is
    /// waiting for the leader of the analytics nodes (facts: clustering, lost leader flag).
    LogFact waitingForLeaderLogLine;
    QMap<QString, int> ports; ///< The ports that the server has opened, by EffectivePort::id.

    LogFact clusteringDisabledLine;
    LogFact configuration; ///< The source from which Hazelcast loaded its configuration.
    LogFact scheme;        ///< The membership scheme, such as "wka".
    LogFact domain;
    /// The "host:port" on which this node's Hazelcast listens. It may differ from the plan.
    LogFact localMemberAddress;
    LogFact localMemberId;
    LogFact electedAsCoordinatorLine;
    /// The "host:port" of the node that was elected leader of WSO2's analytics data service.
    LogFact groupLeader;
    QMap<QString, LoggedClusterMember> members; ///< The other cluster members, by address.

    LogFact sparkLocalModeLine;
    /// The log line "Started SPARK MASTER". Its value is the URL "spark://host:port".
    LogFact sparkMasterStartedLine;
    int sparkMasterPagePort = 0; ///< The port of the master's web page, from the same line.
    /// The log line "Elected as the Spark Leader". That master stays elected until its server
    /// stops.
    LogFact sparkMasterElectedLine;
    LogFact sparkWorkerStartedLine;
    /// The log line "Started Spark CLIENT". Only the analyzer node that is elected as Spark's
    /// leader logs it.
    LogFact sparkClientStartedLine;

    /// The log line that says that the event processor runs in single-node mode although
    /// clustering is enabled.
    LogFact eventProcessorStandaloneLine;
    LogFact haRole; ///< The high-availability role: "Active", "Passive" or "Backup".
    /// The last line that says whether this receiver stores events. See storesEvents().
    LogFact storesEventsLogLine;
    /// The connections over which this receiver forwards events to the other receiver, by
    /// "host:port". Each value is "initiated" or "disconnected".
    QMap<QString, LogFact> eventSyncConnections;
    LogFact receiverTakeover; ///< The last line with which the standby became the active receiver.
    /// The last line with which the standby connected to the active receiver again. Its value is
    /// the time at which it had lost the connection.
    LogFact standbyReconnection;

    LogFact eventStoresStartedLine;
    LogFact indexerGroupJoinLine;    ///< The line with which any node begins to join the indexers.
    LogFact indexingMode;            ///< The value is "No" if this node does not index.
    LogFact indexId;                 ///< The index node ID of this node.
    LogFact shardOwnersLogLine;      ///< The last log line that lists the index shards' owners.
    QList<QList<ShardOwner>> shards; ///< The owners of each shard, as this node last saw them.
    LogFact registryStartedLine;
    /// The last log line "Connected to mount at ...", which names a mounted shared registry.
    LogFact mount;
    /// The last log line in which this node asks the other nodes to synchronize their artifacts.
    LogFact lastSentSyncRequestLine;
    /// The IDs of the latest artifact synchronization requests that the node has sent.
    QStringList sentSyncRequestIds;
    /// The IDs of the latest artifact synchronization requests that the node has received.
    QStringList receivedSyncRequestIds;
    /// A starting server waits until enough servers have joined to run each type of scheduled task.
    /// This map contains the task types that it still waits for, with the required number of
    /// servers.
    QMap<QString, LogFact> awaitedTaskTypes;

    QList<LoggedError> errors;        ///< The known errors, in the order of their first lines.
    QList<LoggedError> unknownErrors; ///< The errors that knownerrors.xml does not list.
    /// The latest losses of events before the last start, as far as the log was read.
    QList<LoggedError> lossesOfEarlierRuns;

    /// Returns true if the log has the beginning of the server's start, but not its end.
    bool hasUnfinishedStart() const { return run.isKnown() && !started.isKnown(); }

    bool operator==(const LogFacts &) const = default;
};

/// Returns false if the receiver has logged that it is on standby, or that it drops its events.
bool storesEvents(const LogFacts &facts);

/// Returns true if the log shows that the portal is deployed (facts: logs, portal).
bool servesPortal(const LogFacts &facts);

/// A fast pre-filter that examines the first line of a log event. Returns false if the event is
/// certainly irrelevant to the cluster's status, so that it need not be decoded.
bool mayBeRelevantLogEvent(const LogLineFields &head);

/// Returns search strings that select the relevant lines of a log. For the older part of a large
/// log, a node's host sends only the lines that contain one of them, to limit the transfer.
QStringList relevantLogSearchTexts();
/// Returns the search strings for lost events. A host limits their lines separately, because a
/// flood of them would displace those of relevantLogSearchTexts().
QStringList lostEventSearchTexts();
/// Returns the search strings for the failures of scheduled scripts. A host sends their stack
/// traces too, because only the cause shows whether such a failure has ended.
QStringList scriptFailureSearchTexts();

/// Updates `facts` with the information in one log event. If the event shows that the server has
/// restarted, all earlier facts except lost events are discarded (facts: logs, file).
void updateFactsFromLogEvent(LogFacts &facts, const LogEvent &event);

} // namespace das
