#pragma once

#include "plan/clusterplan.h"
#include "support/standinserver.h"

#include <QMap>
#include <QSslConfiguration>
#include <QSslServer>

namespace das::test {

/// Creates a key and a self-signed certificate for the name `commonName`.
QSslConfiguration selfSignedConfiguration(const QString &commonName);

/// The state that the simulated servers of one cluster share. Tests change it to inject a fault.
struct StandInBackend {
    QByteArray user = "admin";
    QByteArray password = "admin";
    bool storesEvents = true;
    bool indexesEvents = true;
    /// Complete HTTP responses that replace the normal ones. Each key is the start of a request,
    /// such as "GET".
    QMap<QByteArray, QByteArray> httpResponses = {};
    QByteArray signInException = {}; ///< If set, every sign-in fails with this message.

    /// The test events that the simulated cluster has stored. Maps the name of the receiver node in
    /// each event to the token that identifies the event.
    QMap<QByteArray, QByteArray> eventTokenByReceiverName = {};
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
    StandInReceiver(const NodePlan &node, const QSslConfiguration &tls, StandInBackend &backend);

    /// Imitates the hot deployment of a real server: detects whether the files that define DAS
    /// Setup's test event stream were added to or removed from the installation folder `home`, and
    /// logs the same messages as a real server.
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

    QString m_home;
    StandInBackend &m_backend;
    StandInServer m_process;
    bool m_hasStream = false;
    bool m_hasEventReceiver = false;
    /// The content of each event receiver file that was deployed so far, oldest first.
    QByteArrayList m_deployedReceiverFileContents;
};

/// Returns the paths of all files below repository/deployment of an installation folder.
QStringList deployedFiles(const QString &home);

} // namespace das::test
