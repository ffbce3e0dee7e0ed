#include "base/support/text.h"
#include "setup/services/hostaddress.h"
#include "setup/services/mysql/mysqlgreeting.h"
#include "setup/services/pings.h"
#include "setup/services/probesocket.h"

#include <QtEndian>

namespace das {

namespace {

/// Returns a packet of the MySQL protocol. `body` must be shorter than 128 bytes.
QByteArray mySqlPacket(char sequenceNumber, const QByteArray &body)
{
    return char(body.size()) + "\0\0"_ba + sequenceNumber + body;
}

/// Returns the HandshakeResponse41 of a user without a name and without a password. The client
/// library cannot send it, because it replaces an empty name with that of the local user.
QByteArray anonymousHandshakeResponse()
{
    const QByteArray capabilities = "\x01\x82\x08\0"_ba; // Protocol 4.1 with sign-in plugins.
    const QByteArray maxPacketLength = "\0\0\0\x01"_ba;
    constexpr char kUtf8CharacterSet = 33;
    constexpr qsizetype kReservedBytes = 23;
    const QByteArray emptyUserAndPassword = "\0\0"_ba;
    return mySqlPacket(1, capabilities + maxPacketLength + kUtf8CharacterSet +
                              QByteArray(kReservedBytes, '\0') + emptyUserAndPassword +
                              "mysql_native_password\0"_ba);
}

QByteArray readMySqlPacket(ProbeSocket &socket)
{
    const QByteArray header = socket.read(kMySqlHeaderBytes);
    return header.size() == kMySqlHeaderBytes
               ? socket.read(qFromLittleEndian<quint16>(header.constData()))
               : QByteArray();
}

/// Follows the server to the end of the handshake, which is normally the error "Access denied".
void finishMySqlHandshake(ProbeSocket &socket)
{
    constexpr char kPluginSwitchRequest = '\xfe';
    constexpr qsizetype kEd25519SignatureBytes = 64;
    QByteArray reply = readMySqlPacket(socket);
    if (reply.startsWith(kPluginSwitchRequest)) {
        const bool expectsSignature = reply.sliced(1).startsWith("client_ed25519");
        socket.write(
            mySqlPacket(3, QByteArray(expectsSignature ? kEd25519SignatureBytes : 0, '\0')));
        reply = readMySqlPacket(socket);
    }
    if (reply.startsWith('\0')) // The server has an anonymous account, so end its session.
        socket.write(mySqlPacket(0, "\x01"_ba));
}

} // namespace

ProbeError pingMySql(ProbeRun &run, const QString &host, int port)
{
    constexpr unsigned kTooManyConnections = 1040;
    constexpr unsigned kHostIsBlocked = 1129;
    const QString server = formatHostAndPort(host, port);
    ProbeSocket socket(run, host, port);
    // The response is sent ahead of the greeting, so that a server that is slower than the time
    // limit still finds a complete handshake.
    QByteArray header;
    if (socket.connectToHost() && socket.write(anonymousHandshakeResponse()))
        header = socket.read(kMySqlHeaderBytes);
    const Result<MySqlGreeting> greeting =
        parseGreeting(socket.read(parseGreetingBodyLength(header)));
    if (socket.failure() != SocketFailure::None)
        return socket.fault(u"MySQL"_s);
    if (!greeting)
        return {Text::tr("%1 is not a MySQL server: %2")
                    .arg(server, describeUnexpectedResponse(header, run)),
                Text::tr("Check the port; MySQL's is 3306 by default")};
    if (greeting->serverErrorCode == 0) {
        finishMySqlHandshake(socket);
        return {};
    }
    const QString refusal = Text::tr("%1 refuses the connection: %2")
                                .arg(server, run.redacted(greeting->refusalReason));
    // The pools of running servers keep their connections, so the cluster may still work.
    if (greeting->serverErrorCode == kTooManyConnections)
        return {refusal,
                Text::tr("Increase max_connections. Each node uses about 50 for each database")};
    return {refusal,
            greeting->serverErrorCode == kHostIsBlocked
                ? Text::tr("Run FLUSH HOSTS on the server, and increase max_connect_errors")
                : Text::tr("Check that the database user may connect from that host"),
            ProbeError::Kind::Unreachable};
}

} // namespace das
