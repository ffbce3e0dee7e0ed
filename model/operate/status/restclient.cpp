#include "operate/status/restclient.h"

#include "base/support/text.h"
#include "operate/status/eventclient.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>
#include <QXmlStreamReader>

#include <algorithm>

namespace das {

namespace {

/// Parses any JSON value. QJsonDocument alone accepts only arrays and objects.
QJsonValue parseJsonValue(const QByteArray &json)
{
    return QJsonDocument::fromJson('[' + json + ']').array().at(0);
}

/// The SOAP request that reads the event with the token %2 from the table %1. Spark's temporary
/// table is only a name for that table.
constexpr QLatin1StringView kSparkRequest{
    R"xml(<Envelope xmlns="http://schemas.xmlsoap.org/soap/envelope/"><Body>
<execute xmlns="http://admin.spark.analytics.carbon.wso2.org"><scriptContent>
CREATE TEMPORARY TABLE dasSetupTestEvents USING CarbonAnalytics OPTIONS (tableName "%1");
SELECT token FROM dasSetupTestEvents WHERE token = '%2'</scriptContent></execute>
</Body></Envelope>)xml"};

/// Returns the texts of the elements `name` in a SOAP response, which may be wrapped in a MIME
/// part.
QStringList soapValues(const QByteArray &body, const QString &name)
{
    QStringList values;
    QXmlStreamReader xml(body.mid(body.indexOf("<?xml")));
    while (!xml.atEnd()) {
        if (xml.readNext() == QXmlStreamReader::StartElement && xml.name() == name)
            values.append(xml.readElementText());
    }
    return values;
}

QByteArray pathOfTable(const QString &table)
{
    return "/analytics/tables/" + QUrl::toPercentEncoding(table);
}

QByteArray timestampText(const QDateTime &time)
{
    return QByteArray::number(time.toMSecsSinceEpoch());
}

} // namespace

RestClient::RestClient(AdminAccess access, std::chrono::seconds timeLimit)
    : m_access(std::move(access)),
      m_timeLimit(timeLimit)
{
}

NodeResult<QStringList> RestClient::tableNames() const
{
    return request("GET /analytics/tables", {}, QJsonValue::Array)
        .transform([](const QJsonValue &list) {
            QStringList names = list.toVariant().toStringList();
            names.removeAll(kTestStreamName);
            names.sort();
            return names;
        });
}

NodeResult<bool> RestClient::hasSummaries(const QString &table) const
{
    return request("GET /analytics/recordstore?table=" + QUrl::toPercentEncoding(table), {},
                   QJsonValue::String, QString())
        .transform([](const QJsonValue &store) { return store == "PROCESSED_DATA_STORE"_L1; });
}

NodeResult<QDateTime> RestClient::findRecord(const QString &table, const TimeSpan &period,
                                             qint64 skippedCount) const
{
    // The server sends only the listed columns, and this one does not exist.
    const QByteArrayList path{pathOfTable(table), timestampText(period.from),
                              timestampText(period.to), QByteArray::number(skippedCount),
                              "1?columns=_none"};
    return request("GET " + path.join('/'), {}, QJsonValue::Array, QJsonArray())
        .and_then([this](const QJsonValue &records) -> NodeResult<QDateTime> {
            if (records.toArray().isEmpty())
                return QDateTime();
            const QJsonValue timestamp = records[0]["timestamp"_L1];
            if (!timestamp.isDouble())
                return std::unexpected(
                    m_access.connectionTo("https"_L1).unexpectedResponseFailure());
            return QDateTime::fromMSecsSinceEpoch(timestamp.toInteger(), Qt::UTC);
        });
}

NodeResult<bool> RestClient::isIndexed(const QString &table) const
{
    return request("GET " + pathOfTable(table) + "/schema", {}, QJsonValue::Object, QJsonObject())
        .transform([](const QJsonValue &schema) {
            return std::ranges::any_of(
                schema["columns"_L1].toVariant().toMap(), [](const QVariant &value) {
                    const QVariantMap column = value.toMap();
                    return column[u"isIndex"_s].toBool() || column[u"isFacet"_s].toBool() ||
                           column[u"isScoreParam"_s].toBool();
                });
        });
}

NodeResult<qint64> RestClient::countIndexedRecords(const QString &table,
                                                   const TimeSpan &period) const
{
    return countMatches(table, u"_timestamp:[%1 TO %2]"_s.arg(period.from.toMSecsSinceEpoch())
                                   .arg(period.to.toMSecsSinceEpoch() - 1));
}

NodeResult<> RestClient::requestReindexing(const QString &table, const TimeSpan &period) const
{
    return request("POST " + pathOfTable(table) + "?from=" + timestampText(period.from) +
                       "&to=" + timestampText(period.to),
                   {}, QJsonValue::Object)
        .transform([](const QJsonValue & /*confirmation*/) {});
}

NodeResult<bool> RestClient::isEventStored(const QString &token) const
{
    return request("GET /analytics/tables/" + QByteArray(kTestStreamName.data()), {},
                   QJsonValue::Array)
        .and_then([&](const QJsonValue &records) -> NodeResult<bool> {
            for (const QJsonValueConstRef record : records.toArray()) {
                const QJsonValue storedEventToken = record["values"_L1]["token"_L1];
                if (!storedEventToken.isString())
                    return std::unexpected(
                        m_access.connectionTo("https"_L1).unexpectedResponseFailure());
                if (storedEventToken == token)
                    return true;
            }
            return false;
        });
}

NodeResult<bool> RestClient::isEventIndexed(const QString &token) const
{
    return countMatches(kTestStreamName, u"token:%1"_s.arg(token)).transform([](qint64 count) {
        return count > 0;
    });
}

NodeResult<SparkAnswer> RestClient::queryWithSpark(const QString &token) const
{
    // The first query after a start also starts the executors, which took 36 s on a busy host.
    constexpr std::chrono::seconds kQueryTimeLimit{120};
    ServerConnection connection = m_access.connectionTo("https"_L1, kQueryTimeLimit);
    const NodeResult<HttpResponse> response =
        sendHttpRequest(connection, "POST /services/AnalyticsProcessorAdminService",
                        {"Content-Type: text/xml; charset=UTF-8", R"(SOAPAction: "urn:execute")"},
                        kSparkRequest.arg(kTestStreamName, token).toUtf8());
    if (!response)
        return std::unexpected(response.error());
    const QString fault = soapValues(response->body, u"faultstring"_s).value(0);
    if (response->status == 404 || fault.startsWith("The service cannot be found"_L1))
        return SparkAnswer::NotOffered;
    if (response->status == 200)
        return soapValues(response->body, u"columnValues"_s).contains(token)
                   ? SparkAnswer::Found
                   : SparkAnswer::NotFound;
    return std::unexpected(
        NodeFailure{Text::tr("The Spark query has failed (HTTP status %1): %2")
                        .arg(QString::number(response->status), m_access.redacted(fault)),
                    Text::tr("Read the log of the analyzer that leads Spark")});
}

NodeResult<qint64> RestClient::countMatches(const QString &table, const QString &query) const
{
    const QJsonObject search{{u"tableName"_s, table}, {u"query"_s, query}};
    return request("POST /analytics/search_count",
                   QJsonDocument(search).toJson(QJsonDocument::Compact), QJsonValue::Double)
        .transform([](const QJsonValue &count) { return count.toInteger(); });
}

NodeResult<HttpResponse> RestClient::sendHttpRequest(ServerConnection &connection,
                                                     const QByteArray &methodAndPath,
                                                     const QByteArrayList &headers,
                                                     const QByteArray &body) const
{
    const NodeResult<QByteArray> responseBytes = connection.openEncrypted().and_then([&] {
        const QString credentials = m_access.user + u':' + m_access.password;
        connection.write(formatHttpRequest(
            methodAndPath + " HTTP/1.0",
            headers + QByteArrayList{"Host: " + connection.endpoint().toUtf8(),
                                     "Authorization: Basic " + credentials.toUtf8().toBase64(),
                                     "Content-Length: " + QByteArray::number(body.size())},
            body));
        return connection.readToEnd();
    });
    if (!responseBytes)
        return std::unexpected(responseBytes.error());
    const std::optional<HttpResponse> response = parseHttpResponse(*responseBytes);
    if (!response)
        return std::unexpected(connection.unexpectedResponseFailure());
    return *response;
}

NodeResult<QJsonValue> RestClient::request(const QByteArray &methodAndPath, const QByteArray &body,
                                           QJsonValue::Type type,
                                           const QJsonValue &valueIfMissing) const
{
    ServerConnection connection = m_access.connectionTo("https"_L1, m_timeLimit);
    const NodeResult<HttpResponse> response =
        sendHttpRequest(connection, methodAndPath,
                        {"Accept: application/json", "Content-Type: application/json"}, body);
    if (!response)
        return std::unexpected(response.error());
    const QJsonValue value = parseJsonValue(response->body);
    if (response->status == 200 && value.type() == type)
        return value;
    const QString message = value["message"_L1].toString();
    if (response->status == 404 && !message.isEmpty() && !valueIfMissing.isUndefined())
        return valueIfMissing;
    if (response->status == 401 || message == "User is not authenticated!"_L1)
        return std::unexpected(m_access.accessDeniedFailure());
    const QString status = QString::number(response->status);
    if (!message.isEmpty())
        return std::unexpected(
            NodeFailure{Text::tr("The REST API at %1 reports an error (HTTP status %2): %3")
                            .arg(connection.endpoint(), status, m_access.redacted(message)),
                        Text::tr("Read the server's log")});
    return std::unexpected(
        NodeFailure{Text::tr("The REST API at %1 does not respond as expected (HTTP status %2)")
                        .arg(connection.endpoint(), status),
                    Text::tr("Check that the server has deployed analytics.war")});
}

} // namespace das
