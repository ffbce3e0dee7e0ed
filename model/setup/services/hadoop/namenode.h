#pragma once

#include "setup/services/hadoop/hadooprpc.h"
#include "setup/services/probesocket.h"

namespace das {

/// The default web ports of a NameNode: 9870 since Hadoop 3, and 50070 before.
inline constexpr int kNameNodeWebPorts[] = {9870, 50070};

struct DataNode {
    QString host;
    int port = 0;
    /// True if the NameNode counts it as dead, or has missed its last ten heartbeats. The NameNode
    /// itself waits more than ten minutes (facts: event store, dead datanode).
    bool isSilent = false;

    bool operator==(const DataNode &) const = default;
};

/// Returns the DataNodes in `jmxResponse`, the HTTP response for /jmx from a NameNode's web server,
/// except for the decommissioned ones. Returns an empty list if the page does not list them.
QList<DataNode> parseDataNodes(const QByteArray &jmxResponse);

/// Returns the DataNodes from the NameNode's web server at `port`, which needs no privileges.
/// Returns an empty list if that server does not respond, or does not list them.
QList<DataNode> fetchDataNodes(ProbeRun &run, const QString &host, int port);

/// A client for the RPC port of an HDFS NameNode. It connects on the first call.
class NameNode {
public:
    /// `user` is the name for the calls, which HDFS takes on trust.
    NameNode(ProbeRun &run, const QString &host, int port, const QString &user = {});

    /// Calls `method` and returns the reply, which may itself report an error. Fails if the server
    /// cannot be reached, does not respond in time, or does not use a supported Hadoop RPC version.
    ProbeResult<HadoopReply> call(const HadoopRpcMethod &method, const QByteArray &request = {});
    /// Returns whether the host name could not be resolved.
    bool isHostUnresolved() const { return m_socket.failure() == SocketFailure::NoAddress; }
    /// Returns whether the server accepted the connection but sent nothing.
    bool isServerSilent() const { return m_socket.failure() == SocketFailure::Silent; }

private:
    ProbeResult<HadoopReply> readReply(int callId);
    ProbeResult<HadoopReply> failWithSocketError() const
    {
        return std::unexpected(m_socket.fault(u"Hadoop RPC"_s));
    }
    ProbeResult<HadoopReply> failWithWrongProtocol(const QByteArray &response);
    ProbeResult<HadoopReply> failWithHadoopTooOld(const QByteArray &response);

    ProbeRun &m_run;
    ProbeSocket m_socket;
    QString m_hostAndPort;
    QString m_user;
    int m_nextCallId = 0;
};

} // namespace das
