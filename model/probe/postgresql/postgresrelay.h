#pragma once

#include "probe/postgresql/postgressignin.h"
#include "probe/relay.h"

namespace das {

/// Protects the password from an authentication downgrade by filtering the messages of a PostgreSQL
/// server.
///
/// The guard blocks a password request that uses a weaker method than the server requested during
/// the first handshake. libpq has such a protection only since version 16.
class PostgresAuthDowngradeGuard {
public:
    explicit PostgresAuthDowngradeGuard(PostgresAuthMethod initialAuthMethod)
        : m_initialAuthMethod(initialAuthMethod)
    {
    }

    /// Returns the part of the server's `bytes` that may be forwarded to the client. Incomplete
    /// sign-in messages are buffered. Nothing is forwarded after a downgrade was detected.
    QByteArray filter(const QByteArray &bytes);
    bool hasRefused() const { return m_state == State::Refused; }

private:
    enum class State : quint8 { SigningIn, SignedIn, Refused };

    QByteArray filterMessage(const QByteArray &serverMessage);

    PostgresAuthMethod m_initialAuthMethod;
    State m_state = State::SigningIn;
    /// The received bytes of a message that is not complete yet.
    QByteArray m_incompleteMessage;
};

/// Returns a local relay to the server of `handshake` that applies a PostgresAuthDowngradeGuard to
/// each connection. Clients connect without TLS; the relay uses TLS if the handshake did.
std::unique_ptr<Relay> postgresRelay(const PostgresHandshake &handshake, int port);

} // namespace das
