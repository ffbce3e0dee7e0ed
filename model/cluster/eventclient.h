#pragma once

/// \file
/// Declares the client that tests a running cluster by sending it an event and reading the event
/// back. It sends over WSO2's binary event protocol (facts: clients, binary protocol), and reads
/// over the REST API (facts: clients, rest api).

#include "cluster/serverconnection.h"
#include "network/http.h"
#include "profile/ports.h"

#include <QJsonValue>

namespace das {

/// The name of the temporary event stream that carries test events, and of the table that stores
/// them. It must match the name in resources/node/stream.sh.
inline constexpr QLatin1StringView kTestStreamName{"DAS_SETUP_TEST"};
/// The administrator's password in every product pack (facts: clients, web pages).
inline constexpr QLatin1StringView kDefaultAdminPassword{"admin"};

struct AdminCredentials {
    QString user;
    QString password;
};

enum class SparkAnswer : quint8 {
    Found,
    NotFound,
    NotOffered, ///< The server lacks the admin service of Spark's console.
};

/// Sends test events to one server, and reads them back from it. Each call blocks and opens new
/// connections. Error messages never contain the password, unless it is the product's default
/// password.
class EventClient {
public:
    EventClient(ServerIdentity server, QList<EffectivePort> ports, AdminCredentials credentials,
                CancelCheck isCancelled);

    /// Tests the user name and password by signing in to the server's event port and signing out
    /// again. Returns false if the password or user name is wrong. Fails if the TLS connection
    /// fails, if the reply is not understood, or if the server reports another error.
    NodeResult<bool> canSignIn() const;
    /// Sends one test event and waits for its acknowledgement. `token` identifies the event. It
    /// must consist of lower-case letters and digits, so that the search index treats it as one
    /// word.
    ///
    /// Fails if the connection or the sign-in fails, or if the server refuses the event.
    NodeResult<> send(const QString &receiver, const QString &token) const;
    /// Returns whether the event store contains the event. Fails if the request fails or its
    /// response is not understood.
    NodeResult<bool> isEventStored(const QString &token) const;
    /// Returns whether the search index contains the test event that was sent with `token`. Fails
    /// if the request fails or its response is not understood.
    NodeResult<bool> isEventIndexed(const QString &token) const;
    /// Lets Spark's executors look for the stored test event with `token`, through the admin
    /// service of the management console (facts: spark, queries). Fails if the request or the query
    /// fails, or takes more than two minutes.
    NodeResult<SparkAnswer> queryWithSpark(const QString &token) const;

private:
    ServerConnection
    connectionTo(QLatin1StringView portId,
                 std::chrono::seconds timeLimit = ServerConnection::kDefaultTimeLimit) const;
    /// Sends an HTTPS request as the administrator. Fails unless an HTTP response arrives.
    NodeResult<HttpResponse> sendHttpRequest(ServerConnection &connection,
                                             const QByteArray &methodAndPath,
                                             const QByteArrayList &headers,
                                             const QByteArray &body) const;
    /// Returns the session ID, or an empty one if the server refuses the credentials.
    NodeResult<QByteArray> signIn(ServerConnection &connection) const;
    /// Sends a request to the server's REST API and returns the JSON value of the response. Fails
    /// if that value is not of the JSON type `type`.
    NodeResult<QJsonValue> request(const QByteArray &methodAndPath, const QByteArray &body,
                                   QJsonValue::Type type) const;
    /// Returns a text from the server as one short line, with the password masked.
    QString redacted(QString text) const;

    ServerIdentity m_server;
    QList<EffectivePort> m_ports;
    AdminCredentials m_credentials;
    CancelCheck m_isCancelled;
};

} // namespace das
