#pragma once

#include "cluster/hoplog.h"

namespace das {

/// Deploys and removes the stream of the test event with `node.sh stream`, and records these steps
/// in a HopLog. The object refers to its constructor's arguments, which must outlive it.
class TestStream {
public:
    /// Prepares the test stream for `receivers`, which are the IDs of the running receivers.
    TestStream(ClusterMonitor &monitor, QStringList receivers, const TestEventOptions &options,
               HopLog &log);

    /// Returns true if the stream can be deployed and the user agrees.
    bool mayDeploy();
    /// Writes the files, and returns true if all receivers have deployed them. Otherwise no event
    /// may be sent, because it could block a receiver (facts: clients, test stream in a pair).
    bool deploy();
    /// Removes the files, even if the user has cancelled.
    void cleanUp();

private:
    /// The files of the test stream that a server has deployed, according to its log.
    struct State {
        std::optional<NodeFailure> failure = {}; ///< Set if the node could not be asked.
        QStringList deployed = {};               ///< The folders of the deployed files.
        QString lastError = {}; ///< The last error in the log that names the stream.
    };

    QList<State> inspect(const QStringList &nodes);
    QList<NodeOutput> changeFiles(const QStringList &options);
    QList<NodeOutput> removeFiles();
    void removeEarlierStream();
    bool waitForStream();
    NodeFailure streamNotDeployedFailure(const QString &receiver, const State &state) const;

    ClusterMonitor &m_monitor;
    const TestEventOptions &m_options;
    HopLog &m_log;
    QStringList m_receivers;
    /// The nodes to which the stream's files are written. A node that only reads the event does not
    /// need them (facts: clients, test stream).
    QStringList m_targetNodes;
};

} // namespace das
