#include "cluster/eventclient.h"

#include "support/oneline.h"
#include "support/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QXmlStreamReader>
#include <QtEndian>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxServerMessageLength = 300;

enum class BinaryRequestType : char { SignIn = 0, SignOut = 1, Publish = 2 };

struct BinaryReply {
    enum Kind : char { Acknowledgement = 0, Exception = 1, Session = 2 };

    Kind kind = Acknowledgement;
    /// The server's text: the session ID in a Session reply, or the error message in an Exception
    /// reply.
    QByteArray text = {};
};

template <typename Number>
QByteArray bigEndianBytes(Number number)
{
    QByteArray bytes(sizeof(Number), '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

QByteArray encodedLength(const QByteArray &bytes)
{
    return bigEndianBytes(qint32(bytes.size()));
}

QByteArray lengthPrefixed(const QByteArray &bytes)
{
    return encodedLength(bytes) + bytes;
}

NodeResult<BinaryReply> readSessionIdReply(ServerConnection &connection)
{
    return connection.read(4)
        .and_then([&](const QByteArray &length) {
            return connection.read(qFromBigEndian<qint32>(length.data()));
        })
        .map([](const QByteArray &id) {
            return BinaryReply{BinaryReply::Session, id};
        });
}

NodeResult<BinaryReply> readExceptionReply(ServerConnection &connection)
{
    const NodeResult<QByteArray> lengthHeaderBytes = connection.read(8);
    if (!lengthHeaderBytes)
        return tl::unexpected(lengthHeaderBytes.error());
    return connection
        .read(qFromBigEndian<qint32>(lengthHeaderBytes->data())) // Skips the class name.
        .and_then([&](const QByteArray &) {
            return connection.read(qFromBigEndian<qint32>(lengthHeaderBytes->data() + 4));
        })
        .map([](const QByteArray &text) {
            return BinaryReply{BinaryReply::Exception, text};
        });
}

/// Sends one request of WSO2's binary event protocol and returns the server's reply. Fails if the
/// reply is neither of the kind `expected` nor a server exception.
NodeResult<BinaryReply> sendRequestAndReadReply(ServerConnection &connection,
                                                BinaryRequestType request, const QByteArray &body,
                                                BinaryReply::Kind expected)
{
    connection.write(char(request) + lengthPrefixed(body));
    const NodeResult<QByteArray> kind = connection.read(1);
    if (!kind)
        return tl::unexpected(kind.error());
    if (kind->front() == BinaryReply::Exception)
        return readExceptionReply(connection);
    if (kind->front() != expected)
        return tl::unexpected(connection.unexpectedResponseFailure());
    return expected == BinaryReply::Session ? readSessionIdReply(connection) : BinaryReply{};
}

void signOut(ServerConnection &connection, const QByteArray &session)
{
    // A failure does not matter, because the server discards an unused session after a while.
    std::ignore = sendRequestAndReadReply(connection, BinaryRequestType::SignOut,
                                          lengthPrefixed(session), BinaryReply::Acknowledgement);
}

QByteArray encodeEvent(const QString &receiver, const QString &token)
{
    return bigEndianBytes(QDateTime::currentMSecsSinceEpoch()) +
           lengthPrefixed(QByteArray(kTestStreamName.data()) + ":1.0.0") +
           lengthPrefixed(receiver.toUtf8()) + lengthPrefixed(token.toUtf8());
}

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

} // namespace

EventClient::EventClient(ServerIdentity server, QList<EffectivePort> ports,
                         AdminCredentials credentials, CancelCheck isCancelled)
    : m_server(std::move(server)),
      m_ports(std::move(ports)),
      m_credentials(std::move(credentials)),
      m_isCancelled(std::move(isCancelled))
{
}

NodeResult<bool> EventClient::canSignIn() const
{
    ServerConnection connection = connectionTo("binary.ssl"_L1);
    return signIn(connection).map([&](const QByteArray &session) {
        if (!session.isEmpty())
            signOut(connection, session);
        return !session.isEmpty();
    });
}

NodeResult<> EventClient::send(const QString &receiver, const QString &token) const
{
    ServerConnection signInConnection = connectionTo("binary.ssl"_L1);
    const NodeResult<QByteArray> session = signIn(signInConnection);
    if (!session)
        return tl::unexpected(session.error());
    if (session->isEmpty())
        return tl::unexpected(NodeFailure{Text::tr("The password is no longer accepted"),
                                          Text::tr("Send the test event again")});
    ServerConnection connection = connectionTo("binary"_L1);
    const NodeResult<BinaryReply> reply = connection.open().and_then([&] {
        return sendRequestAndReadReply(connection, BinaryRequestType::Publish,
                                       lengthPrefixed(*session) + bigEndianBytes(qint32(1)) +
                                           lengthPrefixed(encodeEvent(receiver, token)),
                                       BinaryReply::Acknowledgement);
    });
    signOut(signInConnection, *session);
    if (!reply)
        return tl::unexpected(reply.error());
    if (reply->kind == BinaryReply::Exception)
        return tl::unexpected(
            NodeFailure{Text::tr("%1 has refused the event: %2")
                            .arg(connection.endpoint(), redacted(QString::fromUtf8(reply->text))),
                        Text::tr("Read the server's log")});
    return {};
}

NodeResult<bool> EventClient::isEventStored(const QString &token) const
{
    return request("GET /analytics/tables/" + QByteArray(kTestStreamName.data()), {},
                   QJsonValue::Array)
        .and_then([&](const QJsonValue &records) -> NodeResult<bool> {
            for (const QJsonValueConstRef record : records.toArray()) {
                const QJsonValue storedEventToken = record["values"_L1]["token"_L1];
                if (!storedEventToken.isString())
                    return tl::unexpected(connectionTo("https"_L1).unexpectedResponseFailure());
                if (storedEventToken == token)
                    return true;
            }
            return false;
        });
}

NodeResult<bool> EventClient::isEventIndexed(const QString &token) const
{
    const QJsonObject query{{u"tableName"_s, kTestStreamName},
                            {u"query"_s, u"token:%1"_s.arg(token)}};
    return request("POST /analytics/search_count",
                   QJsonDocument(query).toJson(QJsonDocument::Compact), QJsonValue::Double)
        .map([](const QJsonValue &count) { return count.toDouble() > 0; });
}

NodeResult<SparkAnswer> EventClient::queryWithSpark(const QString &token) const
{
    // The first query after a start also starts the executors, which took 36 s on a busy host.
    constexpr std::chrono::seconds kQueryTimeLimit{120};
    ServerConnection connection = connectionTo("https"_L1, kQueryTimeLimit);
    const NodeResult<HttpResponse> response =
        sendHttpRequest(connection, "POST /services/AnalyticsProcessorAdminService",
                        {"Content-Type: text/xml; charset=UTF-8", R"(SOAPAction: "urn:execute")"},
                        kSparkRequest.arg(kTestStreamName, token).toUtf8());
    if (!response)
        return tl::unexpected(response.error());
    const QString fault = soapValues(response->body, u"faultstring"_s).value(0);
    if (response->status == 404 || fault.startsWith("The service cannot be found"_L1))
        return SparkAnswer::NotOffered;
    if (response->status == 200)
        return soapValues(response->body, u"columnValues"_s).contains(token)
                   ? SparkAnswer::Found
                   : SparkAnswer::NotFound;
    return tl::unexpected(NodeFailure{Text::tr("The Spark query has failed (HTTP status %1): %2")
                                          .arg(QString::number(response->status), redacted(fault)),
                                      Text::tr("Read the log of the analyzer that leads Spark")});
}

ServerConnection EventClient::connectionTo(QLatin1StringView portId,
                                           std::chrono::seconds timeLimit) const
{
    const auto port = std::ranges::find(m_ports, QString(portId), &EffectivePort::id);
    return {m_server, port == m_ports.end() ? 0 : port->number, m_isCancelled, timeLimit};
}

NodeResult<QByteArray> EventClient::signIn(ServerConnection &connection) const
{
    const QByteArray user = m_credentials.user.toUtf8();
    const QByteArray password = m_credentials.password.toUtf8();
    const NodeResult<BinaryReply> reply = connection.openEncrypted().and_then([&] {
        return sendRequestAndReadReply(
            connection, BinaryRequestType::SignIn,
            encodedLength(user) + encodedLength(password) + user + password, BinaryReply::Session);
    });
    if (!reply)
        return tl::unexpected(reply.error());
    if (reply->kind == BinaryReply::Session)
        return reply->text;
    if (reply->text == "wrong userName or password")
        return QByteArray();
    return tl::unexpected(
        NodeFailure{Text::tr("%1 could not check the password: %2")
                        .arg(connection.endpoint(), redacted(QString::fromUtf8(reply->text))),
                    Text::tr("Read the server's log, and test its connection to the user store")});
}

NodeResult<HttpResponse> EventClient::sendHttpRequest(ServerConnection &connection,
                                                      const QByteArray &methodAndPath,
                                                      const QByteArrayList &headers,
                                                      const QByteArray &body) const
{
    const NodeResult<QByteArray> responseBytes = connection.openEncrypted().and_then([&] {
        const QString credentials = m_credentials.user + u':' + m_credentials.password;
        connection.write(formatHttpRequest(
            methodAndPath + " HTTP/1.0",
            headers + QByteArrayList{"Host: " + connection.endpoint().toUtf8(),
                                     "Authorization: Basic " + credentials.toUtf8().toBase64(),

                                     "Content-Length: " + QByteArray::number(body.size())},
            body));
        return connection.readToEnd();
    });
    if (!responseBytes)
        return tl::unexpected(responseBytes.error());
    const std::optional<HttpResponse> response = parseHttpResponse(*responseBytes);
    if (!response)
        return tl::unexpected(connection.unexpectedResponseFailure());
    return *response;
}

NodeResult<QJsonValue> EventClient::request(const QByteArray &methodAndPath, const QByteArray &body,
                                            QJsonValue::Type type) const
{
    ServerConnection connection = connectionTo("https"_L1);
    const NodeResult<HttpResponse> response =
        sendHttpRequest(connection, methodAndPath,
                        {"Accept: application/json", "Content-Type: application/json"}, body);
    if (!response)
        return tl::unexpected(response.error());
    const QJsonValue value = parseJsonValue(response->body);
    if (response->status == 200 && value.type() == type)
        return value;
    const QString status = QString::number(response->status);
    if (const QString message = value["message"_L1].toString(); !message.isEmpty())
        return tl::unexpected(
            NodeFailure{Text::tr("The REST API at %1 reports an error (HTTP status %2): %3")
                            .arg(connection.endpoint(), status, redacted(message)),
                        Text::tr("Read the server's log")});
    return tl::unexpected(NodeFailure{
        Text::tr("The REST API at %1 does not respond as expected (HTTP status %2)")
            .arg(connection.endpoint(), status),
        Text::tr("Check that the server has deployed analytics.war and accepts the administrator's "
                 "password, or open the table %1 in the console's Data Explorer")
            .arg(kTestStreamName)});
}

QString EventClient::redacted(QString text) const
{
    if (m_credentials.password != kDefaultAdminPassword)
        text.replace(m_credentials.password, u"***"_s);
    return oneLine(text.left(kMaxServerMessageLength));
}

} // namespace das
