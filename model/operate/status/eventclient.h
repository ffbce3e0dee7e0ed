#pragma once

/// \file
/// Declares the client that sends a test event to a server, over WSO2's binary event protocol
/// (facts: clients, binary protocol). RestClient reads the event back.

#include "operate/status/adminaccess.h"

namespace das {

/// The name of the temporary event stream that carries test events, and of the table that stores
/// them. It must match the name in resources/node/operate/stream.sh.
inline constexpr QLatin1StringView kTestStreamName{"DAS_SETUP_TEST"};

/// Sends test events to one server. Each call blocks and opens new connections.
class EventClient {
public:
    explicit EventClient(AdminAccess access) : m_access(std::move(access)) {}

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

private:
    /// Returns the session ID, or an empty one if the server refuses the credentials.
    NodeResult<QByteArray> signIn(ServerConnection &connection) const;

    AdminAccess m_access;
};

} // namespace das
