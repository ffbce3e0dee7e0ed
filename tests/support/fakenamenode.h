#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <atomic>
#include <mutex>
#include <thread>

namespace das::test {

/// A fake HDFS NameNode for connection tests. It implements a small part of Hadoop's RPC protocol.
class FakeNameNode {
public:
    enum class ServerMode : quint8 {
        Active,
        Standby,
        Starting,           ///< Calls fail with a RetriableException.
        KerberosOnly,       ///< The server rejects clients that do not use Kerberos.
        HadoopVersion1,     ///< The server behaves like Hadoop 1, which uses IPC version 4.
        NonNameNodeService, ///< The server is a Hadoop service other than a NameNode.
        HttpServer          ///< The server acts as a web server and waits for an HTTP request line.
    };
    struct Configuration {
        ServerMode state = ServerMode::Active;
        bool isInSafeMode = false;
        /// Whether clients may query the Hadoop version. Real servers deny this to ordinary users.
        bool allowsHadoopVersionQuery = true;
        QByteArray version = "2.7.1";
        quint64 capacityBytes = 1000;
        quint64 usedBytes = 300;
        quint64 remainingBytes = 700;
        quint64 missingBlockCount = 0;
        bool hasDataFolder = true; ///< Whether "/_data", the folder of the DAS indexes, exists.
        QByteArray dataFolderOwner = "das"; ///< The root folder always belongs to "das".
        quint32 mode = 0777; ///< The Unix permission bits of the folders "/_data" and "/".
    };

    explicit FakeNameNode(Configuration configuration);
    ~FakeNameNode();
    FakeNameNode(const FakeNameNode &) = delete;
    FakeNameNode &operator=(const FakeNameNode &) = delete;

    int port() const { return m_port; }
    /// Returns the names of the RPC methods that clients called, such as "setSafeMode".
    QList<QByteArray> calledMethodNames() const;
    /// Returns the user name that the most recent client sent.
    QByteArray user() const;

private:
    void serve();
    void handleConnection(int connection);
    bool acceptHandshake(int connection);
    bool handleCall(int connection, const QByteArray &frame);
    QByteArray executeMethod(const QByteArray &method, const QByteArray &request,
                             QByteArray &exception);
    QByteArray fileSystemStatsReply() const;

    Configuration m_configuration;
    int m_listeningSocket = -1;
    int m_port = 0;
    std::atomic<bool> m_isStopping = false;
    mutable std::mutex m_mutex;
    QList<QByteArray> m_calledMethodNames;
    QByteArray m_lastClientUser;
    std::thread m_thread;
};

} // namespace das::test
