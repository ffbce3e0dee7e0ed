#pragma once

#include "verify/loggederror.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

namespace das {

/// A fact that one line of a log states, with the time and the location of that line.
struct LogFact {
    QString value; ///< The variable part of the line, such as an address. May be empty.
    QString time;  ///< The time of the line, in the form of LogEvent::time.
    FileLocation place;

    bool isKnown() const { return place.line > 0; }

    bool operator==(const LogFact &) const = default;
};

/// The last "Member joined" or "Member left" line about another node.
struct LogMember {
    QString address; ///< The cluster address, such as "10.0.0.5:4000".
    QString name;    ///< "host:4000" if the other node announced a host name, otherwise empty.
    QString id;      ///< The Hazelcast member ID, which changes when the other node restarts.
    bool isInCluster = false; ///< True if the member has joined, and false if it has left.
    LogFact fact;

    bool operator==(const LogMember &) const = default;
};

/// An indexer that holds a copy of a shard (facts: clustering, analytics groups).
struct ShardOwner {
    QString indexId;
    QString address; ///< The cluster address. Empty if no member of the group has that ID.

    bool operator==(const ShardOwner &) const = default;
};

/// The facts that a log states about the last run of its server.
struct LogFacts {
    LogFact first;   ///< The first line that the server has logged.
    LogFact last;    ///< The newest line of the log.
    LogFact run;     ///< The line "Starting WSO2 Carbon...". It is unknown if the log begins later.
    LogFact started; ///< The line "WSO2 Carbon started". Its value is the startup time in seconds.
    LogFact stopped;
    LogFact awaitedServices; ///< The OSGi services that the startup last waited for.
    /// Set while the server's startup waits for the leader of an analytics cluster group (facts:
    /// clustering, lost leader flag).
    LogFact groupLeaderWaitLine;
    QMap<QString, int> ports; ///< The ports that the server has opened, by EffectivePort::id.

    LogFact clusteringDisabled;
    LogFact configuration; ///< The source of Hazelcast's configuration.
    LogFact scheme;        ///< The membership scheme, such as "wka".
    LogFact domain;
    LogFact localMember; ///< The "host:port" that Hazelcast has really bound.
    LogFact localMemberId;
    LogFact coordinator;
    LogFact groupLeader;              ///< The address of the data service group's leader.
    QMap<QString, LogMember> members; ///< The other cluster members, by address.

    LogFact sparkStartedInLocalMode;
    LogFact sparkMaster; ///< The start of the Spark master. The value is "spark://host:port".
    LogFact sparkWorkerStarted;
    LogFact sparkClient; ///< The start of the Spark client, which only the leading analyzer logs.

    LogFact singleNodeEventProcessing; ///< The event processor runs in single mode although
                                       ///< clustering is on.
    LogFact haRole; ///< The high-availability role: "Active", "Passive" or "Backup".
    /// The last line that says whether this receiver stores events. See storesEvents().
    LogFact eventStoringStatus;
    /// The event sync connections by "host:port". The value is "initiated" or "disconnected".
    QMap<QString, LogFact> eventSyncConnections;

    LogFact eventStoresStarted;
    LogFact indexing;                ///< The value is "No" if this node does not index.
    LogFact indexId;                 ///< The index node ID of this node.
    LogFact shardMapping;            ///< The line from which `shards` was read.
    QList<QList<ShardOwner>> shards; ///< The owners of each shard, as this node last saw them.
    LogFact registryStarted;
    LogFact mount;  ///< The last mounted registry.
    LogFact commit; ///< The last request to the other nodes to update their artifacts.
    /// The IDs of the latest artifact synchronization requests that the node has sent.
    QStringList sentRequestIds;
    /// The IDs of the latest artifact synchronization requests that the node has received.
    QStringList receivedRequestIds;
    /// The types of scheduled tasks for which the startup waits until enough servers have joined.
    /// Each value is the number of required servers.
    QMap<QString, LogFact> awaitedTaskTypes;

    QList<LoggedError> errors;        ///< The known errors, in the order of their first lines.
    QList<LoggedError> unknownErrors; ///< All other errors, with one entry for each message.

    bool operator==(const LogFacts &) const = default;
};

/// Returns false if the receiver has logged that it is on standby, or that it drops its events.
bool storesEvents(const LogFacts &facts);

/// Returns false if the log event with this first line certainly contains no fact or error, so that
/// it need not be decoded.
bool mayContainFact(const LogLineFields &head);

/// Returns search strings that select the relevant lines of a log. For the older part of a large
/// log, a node's host sends only the lines that contain one of them, to limit the transfer.
QStringList factSearchTexts();

/// Updates `facts` with the information in one log event. If the event shows that the server has
/// restarted, all earlier facts are discarded (facts: logs, file).
void collectFact(LogFacts &facts, const LogEvent &event);

} // namespace das
