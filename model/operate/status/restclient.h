#pragma once

/// \file
/// Declares the client of a server's HTTPS port: the REST API (facts: clients, rest api), and the
/// admin service of Spark's console.

#include "base/network/http.h"
#include "base/support/timespan.h"
#include "operate/status/adminaccess.h"

#include <QJsonValue>

namespace das {

enum class SparkAnswer : quint8 {
    Found,
    NotFound,
    NotOffered, ///< The server lacks the admin service of Spark's console.
};

/// Sends requests to one server as its administrator. Each call blocks, and opens a new connection.
/// A call fails if its request fails, or if the response is not understood.
class RestClient {
public:
    /// Each request may take `timeLimit`.
    explicit RestClient(AdminAccess access,
                        std::chrono::seconds timeLimit = ServerConnection::kDefaultTimeLimit);

    /// Returns the names of the user's tables, in alphabetical order.
    NodeResult<QStringList> tableNames() const;
    /// Returns whether `table` is in the store for the results of Spark scripts (facts: event
    /// store, stores).
    NodeResult<bool> hasSummaries(const QString &table) const;
    /// Returns the timestamp of any one record of `table` in `period`, or an invalid time if there
    /// is none. The first `skippedCount` records do not count, which HBase does not support. The
    /// server reads no further records, and sends none of their values.
    NodeResult<QDateTime> findRecord(const QString &table, const TimeSpan &period,
                                     qint64 skippedCount = 0) const;

    /// Returns whether a column of `table` is indexed.
    NodeResult<bool> isIndexed(const QString &table) const;
    /// Returns the number of records of `table` in `period` that one search finds.
    NodeResult<qint64> countIndexedRecords(const QString &table, const TimeSpan &period) const;
    /// Lets the server index the records of `table` in `period` again, in the background.
    NodeResult<> requestReindexing(const QString &table, const TimeSpan &period) const;

    /// Returns whether the event store contains the test event that was sent with `token`.
    NodeResult<bool> isEventStored(const QString &token) const;
    /// Returns whether the search index contains the test event that was sent with `token`.
    NodeResult<bool> isEventIndexed(const QString &token) const;
    /// Lets Spark's executors look for the stored test event with `token`, through the admin
    /// service of the management console (facts: spark, queries). Also fails if the query takes
    /// more than two minutes.
    NodeResult<SparkAnswer> queryWithSpark(const QString &token) const;

private:
    /// Returns the number of records of `table` that match `query`, which has Lucene's syntax.
    NodeResult<qint64> countMatches(const QString &table, const QString &query) const;
    /// Sends an HTTPS request as the administrator. Fails unless an HTTP response arrives.
    NodeResult<HttpResponse> sendHttpRequest(ServerConnection &connection,
                                             const QByteArray &methodAndPath,
                                             const QByteArrayList &headers,
                                             const QByteArray &body) const;
    /// Sends a request to the server's REST API and returns the JSON value of the response. Fails
    /// if that value is not of the JSON type `type`. If the server responds that the requested
    /// table does not exist, `valueIfMissing` is returned if it is defined.
    NodeResult<QJsonValue> request(const QByteArray &methodAndPath, const QByteArray &body,
                                   QJsonValue::Type type,
                                   const QJsonValue &valueIfMissing = QJsonValue::Undefined) const;

    AdminAccess m_access;
    std::chrono::seconds m_timeLimit;
};

} // namespace das
