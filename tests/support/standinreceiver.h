#pragma once

#include "base/plan/clusterplan.h"
#include "support/standinserver.h"

#include <QMap>
#include <QSslConfiguration>
#include <QSslServer>

#include <optional>

namespace das::test {

/// Returns the HTTP response of an admin service, with `content` in its SOAP body.
QByteArray soapResponse(const QByteArray &status, const QByteArray &content);

/// Creates a key and a self-signed certificate for the name `commonName`.
QSslConfiguration selfSignedConfiguration(const QString &commonName);

/// A table of the user's own records.
struct FakeTable {
    QList<qint64> timestamps = {};
    QList<qint64> unindexedTimestamps = {}; ///< Searches miss these of the `timestamps`.
    QByteArray recordStore = "EVENT_STORE";
    bool hasIndex = true;
};

/// The credentials, stored events and counters that all simulated DAS servers of a cluster share.
/// Tests change the members to simulate failures.
struct FakeClusterState {
    QByteArray user = "admin";
    QByteArray password = "admin";
    bool storesEvents = true;
    bool indexesEvents = true;
    /// True to let the process of each new server own its HTTPS port, so that the status uses it.
    bool showsHttpsPort = false;
    /// Complete HTTP responses that replace the normal ones. Each key is the start of a request,
    /// such as "GET".
    QMap<QByteArray, QByteArray> httpResponses = {};
    QByteArray signInErrorMessage = {}; ///< If set, every sign-in fails with this message.

    /// The test events that the simulated cluster has stored. The key is the node that the event
    /// was sent to, and the value is the event's unique token.
    QMap<QByteArray, QByteArray> eventTokenByReceiverName = {};
    QMap<QByteArray, FakeTable> tables = {};
    QByteArrayList httpRequestLines = {};
    int signInCount = 0;
    int openSessionCount = 0;
    QByteArray receivedBytes = {};    ///< Everything that clients have sent, after decryption.
    QByteArray unencryptedBytes = {}; ///< Everything that clients have sent without TLS.
};

/// Simulates a node's running server, so that DAS Setup can send it a test event. It provides a
/// process, a keystore, the ports of the binary event protocol and the REST API. It responds only
/// while the thread runs an event loop.
class StandInReceiver {
public:
    StandInReceiver(const NodePlan &node, const QSslConfiguration &tls, FakeClusterState &backend);

    /// Imitates a real server's hot deployment. Checks whether the files that define the test event
    /// stream have appeared in or disappeared from the installation folder `home`, and writes the
    /// matching messages to the server log.
    void deployArtifactsFrom(const QString &home);
    void log(const QByteArray &level, const QByteArray &source, const QByteArray &message) const;

    QSslServer signInServer;
    QTcpServer eventServer;
    QSslServer httpsServer;

private:
    using Responder = QByteArray (StandInReceiver::*)(const QByteArray &request);
    void serve(QTcpServer &server, const NodePlan &node, int port, Responder respond);
    /// Returns the reply to a request in the binary event protocol, or an empty array while the
    /// request is incomplete. respondToHttp() does the same for the REST API.
    QByteArray respondToBinaryProtocol(const QByteArray &request);
    QByteArray respondToHttp(const QByteArray &request);

    /// Returns the response to a request about the user's own tables (facts: clients, rest api).
    QByteArray respondAboutTables(const QByteArray &request);

    QString m_installationFolder;
    FakeClusterState &m_clusterState;
    std::optional<StandInServer> m_process;
    bool m_hasEventStream = false;
    bool m_hasEventReceiver = false;
    /// The content of every event receiver definition (an XML file) that this simulated server has
    /// loaded, oldest first.
    QByteArrayList m_loadedReceiverDefinitions;
};

/// Returns the paths of all files below repository/deployment of an installation folder.
QStringList deployedArtifactFiles(const QString &home);

} // namespace das::test
