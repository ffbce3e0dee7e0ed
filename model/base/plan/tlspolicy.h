#pragma once

/// \file
/// Reads from the parameters of a JDBC URL whether its driver encrypts (facts: databases,
/// encryption). The connection tests and the list of connections both use this.

#include <QString>

namespace das {

enum class TlsPolicy : quint8 {
    NeverEncrypt,
    /// Encrypts if the server supports TLS. Applies if the JDBC URL has no TLS parameter.
    EncryptIfOffered,
    AlwaysEncrypt,
};

/// Returns the policy of Connector/J 8. For an older driver, remove the parameter sslMode first.
TlsPolicy mySqlTlsPolicy(const QString &urlOptions);
TlsPolicy postgresTlsPolicy(const QString &urlOptions);

} // namespace das
