#pragma once

#include "setup/services/postgresql/postgressignin.h"
#include "setup/services/relay.h"

namespace das {

/// Protects the password against an authentication downgrade by a PostgreSQL server.
///
/// For example, if the server first requested SCRAM, a later request for a clear-text password is
/// blocked. libpq has such protection only since version 16.
class PostgresAuthDowngradeGuard {
public:
    explicit PostgresAuthDowngradeGuard(PostgresAuthMethod initialAuthMethod)
        : m_initialAuthMethod(initialAuthMethod)
    {
    }

    /// Returns the part of the server's `bytes` that may be forwarded to the client. Incomplete
    /// sign-in messages are buffered. Nothing is forwarded after a downgrade was detected.
    QByteArray filter(const QByteArray &bytes);
    bool hasBlockedDowngrade() const { return m_state == State::DowngradeBlocked; }

private:
    enum class State : quint8 { SigningIn, SignedIn, DowngradeBlocked };

    QByteArray blockMessageIfDowngrade(const QByteArray &serverMessage);

    PostgresAuthMethod m_initialAuthMethod;
    State m_state = State::SigningIn;
    /// The received bytes of a message that is not complete yet.
    QByteArray m_incompleteMessage;
};

/// Starts a relay (a local TCP proxy) to a PostgreSQL server. The relay blocks authentication
/// downgrades. Clients connect to the relay without TLS. The relay connects to the server with TLS
/// if `handshake.tlsVersion` is set, and then accepts only a certificate that the handshake has
/// verified, if there is one.
std::unique_ptr<Relay> startPostgresRelay(const PostgresHandshake &handshake, int port);

} // namespace das
