#pragma once

#include "probe/hadoop/hadooprpc.h"
#include "probe/probesocket.h"

namespace das {

/// The addresses, "host:port", that the DataNodes of a NameNode gave it, from the page /jmx of its
/// web server, which anybody may read; empty if `page` does not name them.
QStringList dataNodesIn(const QByteArray &page);

/// A conversation with a NameNode's RPC port.
class NameNode {
public:
    NameNode(ProbeRun &run, const QString &host, int port);

    /// A reply, which says how the call went, where the server speaks Hadoop's RPC.
    ProbeResult<HadoopReply> call(const HadoopMethod &method, const QByteArray &request = {});
    /// The account that calls: HADOOP_USER_NAME, else the one that runs this program, as the
    /// products' own client signs in.
    static QString user();
    /// Whether nothing knows its name.
    bool isUnknown() const { return m_socket.failure() == SocketFailure::NoAddress; }
    /// Whether it accepted the connection and then said nothing.
    bool isSilent() const { return m_socket.failure() == SocketFailure::Silent; }

private:
    ProbeResult<HadoopReply> readReply(int callId);
    ProbeResult<HadoopReply> noReply() const
    {
        return tl::unexpected(m_socket.fault(u"Hadoop RPC"_s));
    }
    ProbeResult<HadoopReply> foreign(const QByteArray &said);
    ProbeResult<HadoopReply> wrongVersion(const QByteArray &said);

    ProbeRun &m_run;
    ProbeSocket m_socket;
    QString m_target;
    int m_calls = 0;
};

} // namespace das
