#pragma once

#include "operate/status/testeventrecorder.h"

namespace das {

/// Temporarily deploys the event stream that the servers need in order to accept a test event, and
/// removes it afterwards. Each step is reported to a TestEventRecorder. The constructor's arguments
/// must outlive the object.
class TestStream {
public:
    /// Prepares the test stream for `receivers`, which are the IDs of the running receivers.
    TestStream(ClusterMonitor &monitor, QStringList receivers, const TestEventOptions &options,
               TestEventRecorder &log);

    /// Returns true if the stream can be deployed and the user agrees.
    bool checkAndConfirmDeployment();
    /// Writes the files that define the test stream, and returns true once every receiver has
    /// loaded them. If it returns false, do not send a test event, because the event could block a
    /// receiver (facts: clients, test stream in a pair).
    bool deploy();
    /// Removes the files of the test stream from the nodes, even if the user has cancelled the
    /// test.
    void cleanUp();

private:
    /// The files of the test stream that a server has deployed, according to its log.
    struct StreamState {
        std::optional<NodeFailure> failure = {}; ///< Set if the node could not be asked.
        QStringList deployedFileFolders = {};    ///< The folders of the deployed files.
        QString lastError = {}; ///< The last error in the log that names the stream.
    };

    QList<StreamState> inspect(const QStringList &nodes);
    QList<NodeOutput> runStreamCommandOnNodes(const QStringList &options);
    QList<NodeOutput> removeFiles();
    void removeLeftoverStream();
    bool waitForStream();
    NodeFailure streamNotDeployedFailure(const QString &receiver, const StreamState &state) const;

    ClusterMonitor &m_monitor;
    const TestEventOptions &m_options;
    TestEventRecorder &m_recorder;
    QStringList m_receivers;
    /// The nodes to which the files of the test stream are written. A node that is only queried for
    /// the stored event does not need these files (facts: clients, test stream).
    QStringList m_nodesToDeployTo;
};

} // namespace das
