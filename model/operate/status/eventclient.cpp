#include "operate/status/eventclient.h"

#include "base/support/bigendian.h"
#include "base/support/text.h"

#include <QtEndian>

namespace das {

namespace {

enum class BinaryRequestType : char { SignIn = 0, SignOut = 1, Publish = 2 };

struct BinaryReply {
    enum Kind : char { Acknowledgement = 0, Exception = 1, Session = 2 };

    Kind kind = Acknowledgement;
    /// The server's text: the session ID in a Session reply, or the error message in an Exception
    /// reply.
    QByteArray text = {};
};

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
        .transform([](const QByteArray &id) { return BinaryReply{BinaryReply::Session, id}; });
}

NodeResult<BinaryReply> readExceptionReply(ServerConnection &connection)
{
    const NodeResult<QByteArray> lengthHeaderBytes = connection.read(8);
    if (!lengthHeaderBytes)
        return std::unexpected(lengthHeaderBytes.error());
    return connection
        .read(qFromBigEndian<qint32>(lengthHeaderBytes->data())) // Skips the class name.
        .and_then([&](const QByteArray &) {
            return connection.read(qFromBigEndian<qint32>(lengthHeaderBytes->data() + 4));
        })
        .transform(
            [](const QByteArray &text) { return BinaryReply{BinaryReply::Exception, text}; });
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
        return std::unexpected(kind.error());
    if (kind->front() == BinaryReply::Exception)
        return readExceptionReply(connection);
    if (kind->front() != expected)
        return std::unexpected(connection.unexpectedResponseFailure());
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

} // namespace

NodeResult<bool> EventClient::canSignIn() const
{
    ServerConnection connection = m_access.connectionTo("binary.ssl"_L1);
    return signIn(connection).transform([&](const QByteArray &session) {
        if (!session.isEmpty())
            signOut(connection, session);
        return !session.isEmpty();
    });
}

NodeResult<> EventClient::send(const QString &receiver, const QString &token) const
{
    ServerConnection signInConnection = m_access.connectionTo("binary.ssl"_L1);
    const NodeResult<QByteArray> session = signIn(signInConnection);
    if (!session)
        return std::unexpected(session.error());
    if (session->isEmpty())
        return std::unexpected(NodeFailure{Text::tr("The password is no longer accepted"),
                                           Text::tr("Send the test event again")});
    ServerConnection connection = m_access.connectionTo("binary"_L1);
    const NodeResult<BinaryReply> reply = connection.open().and_then([&] {
        return sendRequestAndReadReply(connection, BinaryRequestType::Publish,
                                       lengthPrefixed(*session) + bigEndianBytes(qint32(1)) +
                                           lengthPrefixed(encodeEvent(receiver, token)),
                                       BinaryReply::Acknowledgement);
    });
    signOut(signInConnection, *session);
    if (!reply)
        return std::unexpected(reply.error());
    if (reply->kind == BinaryReply::Exception)
        return std::unexpected(NodeFailure{
            Text::tr("%1 has refused the event: %2")
                .arg(connection.endpoint(), m_access.redacted(QString::fromUtf8(reply->text))),
            Text::tr("Read the server's log")});
    return {};
}

NodeResult<QByteArray> EventClient::signIn(ServerConnection &connection) const
{
    const QByteArray user = m_access.user.toUtf8();
    const QByteArray password = m_access.password.toUtf8();
    const NodeResult<BinaryReply> reply = connection.openEncrypted().and_then([&] {
        return sendRequestAndReadReply(
            connection, BinaryRequestType::SignIn,
            encodedLength(user) + encodedLength(password) + user + password, BinaryReply::Session);
    });
    if (!reply)
        return std::unexpected(reply.error());
    if (reply->kind == BinaryReply::Session)
        return reply->text;
    if (reply->text == "wrong userName or password")
        return QByteArray();
    return std::unexpected(NodeFailure{
        Text::tr("%1 could not check the password: %2")
            .arg(connection.endpoint(), m_access.redacted(QString::fromUtf8(reply->text))),
        Text::tr("Read the server's log, and test its connection to the user store")});
}

} // namespace das
