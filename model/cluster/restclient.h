#pragma once

/// \file
/// Declares the client of a server's HTTPS port: the REST API (facts: clients, rest api), and the
/// admin service of Spark's console.

#include "cluster/adminaccess.h"
#include "network/http.h"

#include <QJsonValue>

namespace das {

enum class SparkAnswer : quint8 {
    Found,
    NotFound,
    NotOffered, ///< The server lacks the admin service of Spark's console.
};

/// Sends requests to one server as its administrator. Each call blocks, and opens a new connection.
/// It fails if the request fails, or if its response is not understood.
class RestClient {
public:
    explicit RestClient(AdminAccess access) : m_access(std::move(access)) {}

    /// Returns whether the event store contains the test event that was sent with `token`.
    NodeResult<bool> isEventStored(const QString &token) const;
    /// Returns whether the search index contains the test event that was sent with `token`.
    NodeResult<bool> isEventIndexed(const QString &token) const;
    /// Lets Spark's executors look for the stored test event with `token`, through the admin
    /// service of the management console (facts: spark, queries). Also fails if the query takes
    /// more than two minutes.
    NodeResult<SparkAnswer> queryWithSpark(const QString &token) const;

private:
    /// Sends an HTTPS request as the administrator. Fails unless an HTTP response arrives.
    NodeResult<HttpResponse> sendHttpRequest(ServerConnection &connection,
                                             const QByteArray &methodAndPath,
                                             const QByteArrayList &headers,
                                             const QByteArray &body) const;
    /// Sends a request to the server's REST API and returns the JSON value of the response. Fails
    /// if that value is not of the JSON type `type`.
    NodeResult<QJsonValue> request(const QByteArray &methodAndPath, const QByteArray &body,
                                   QJsonValue::Type type) const;

    AdminAccess m_access;
};

} // namespace das
