#pragma once

/// \file
/// Works out what a change demands because the running cluster still has the old values: which
/// ports to close, whether the publishers must pause, and what happens while all nodes are stopped.

#include "base/profile/productprofile.h"
#include "setup/output/clusterchange.h"
#include "setup/output/databasemoves.h"
#include "setup/prerequisites/readiness.h"

namespace das {

/// One task of another administrator than those of the nodes. The texts are translated.
struct PauseTask {
    QString title;
    QString task;
    QStringList clusterFiles = {};

    QString text() const;
};

/// Returns PauseTask::text() of each of `tasks`.
QStringList describeTasks(const QList<PauseTask> &tasks);

struct Pause {
    QList<DatabaseMove> databaseMoves = {};
    /// True if the events go to another kind of store, so that only the product can copy them.
    bool convertsRecords = false;
    bool movesHBase = false;
    bool movesHdfs = false;
    /// The passwords that change for a user who stays. No server can take both at once.
    QStringList passwordNames = {};
    /// The changed passwords whose new values the servers are known to accept already.
    QStringList passwordNamesOnServers = {};
    /// True if an address to which the publishers send stops receiving events.
    bool movesReceivers = false;
    /// The event ports of earlier sets, newest first, by node ID. A server may still have them.
    QHash<QString, QStringList> earlierEventPorts = {};
    /// The name that each node had at first, by node ID. Its service still has that name.
    QHash<QString, QString> firstNames = {};

    bool copiesData() const
    {
        return !databaseMoves.isEmpty() || convertsRecords || movesHBase || movesHdfs;
    }
    bool pausesPublishers() const { return movesReceivers || copiesData(); }
    /// Returns what must be done before the event ports close, if pausesPublishers() is true.
    PauseTask taskOfPublishers() const;
    /// Returns what must be done after the last node has stopped, and before the first one starts.
    QList<PauseTask> tasks() const;
    /// Returns what an undo needs besides the restart.
    QList<PauseTask> tasksOfUndo() const;
};

/// Returns the pause for the last of `changes`, which are ordered from the oldest to the newest.
Pause pauseOfChange(const ProductProfile &profile, const QList<ClusterChange> &changes,
                    const Readiness &readiness);

/// Returns the values with which UPDATE.txt and the runbook describe `pause`.
QVariantMap pauseValues(const Pause &pause);

} // namespace das
