#pragma once

#include <QStringList>

#include <svn_auth.h>

#include <optional>

namespace das {

/// A server certificate that failed verification.
struct SvnCertificate {
    QString subject;
    QString issuer;
    QString validFrom;
    QString validUntil;
    /// The SHA-256 fingerprint, in the form "AB:CD:...".
    QString sha256Fingerprint;
    QString sha1Fingerprint;
    /// The translated reasons why the certificate is not trusted.
    QStringList distrustReasons;
};

/// The credentials for a Subversion server, and what happened during authentication. The libsvn
/// callbacks hold a pointer to this object and update it.
struct SvnAuthState {
    /// The user name in UTF-8. Empty for anonymous access.
    QByteArray user;
    QByteArray password;
    bool wereCredentialsRequested = false;
    bool wasPasswordRejected = false;
    std::optional<SvnCertificate> untrustedCertificate = {};
};

/// Creates a libsvn authentication context that uses only the credentials in `authState`. It never
/// prompts, reads stored passwords or accepts an untrusted certificate. `authState` must outlive
/// the returned context.
svn_auth_baton_t *openSvnAuth(SvnAuthState &authState, apr_pool_t *pool);

} // namespace das
