#include "setup/services/svn/svnauth.h"

#include "base/support/text.h"

#include <QCryptographicHash>
#include <QSslCertificate>

#include <svn_hash.h>
#include <svn_pools.h>

namespace das {

namespace {

svn_error_t *providePassword(void **credentials, void **iterationBaton, void *baton, apr_hash_t *,
                             const char *, apr_pool_t *pool)
{
    auto &authState = *static_cast<SvnAuthState *>(baton);
    authState.wereCredentialsRequested = true;
    *iterationBaton = baton;
    *credentials = nullptr;
    if (authState.user.isEmpty())
        return SVN_NO_ERROR;
    auto *simpleCredentials =
        static_cast<svn_auth_cred_simple_t *>(apr_pcalloc(pool, sizeof(svn_auth_cred_simple_t)));
    simpleCredentials->username = authState.user.constData();
    simpleCredentials->password = authState.password.constData();
    simpleCredentials->may_save = FALSE;
    *credentials = simpleCredentials;
    return SVN_NO_ERROR;
}

/// Records that the server rejected the password. libsvn calls this only after the first
/// credentials have failed.
svn_error_t *recordPasswordRejection(void **credentials, void *, void *baton, apr_hash_t *,
                                     const char *, apr_pool_t *)
{
    auto &authState = *static_cast<SvnAuthState *>(baton);
    authState.wasPasswordRejected = !authState.user.isEmpty();
    *credentials = nullptr;
    return SVN_NO_ERROR;
}

QStringList describeCertificateFailures(apr_uint32_t failureFlags)
{
    QStringList failureDescriptions;
    const auto appendIfFlagSet = [&](apr_uint32_t failureFlag, const QString &text) {
        if ((failureFlags & failureFlag) != 0)
            failureDescriptions.append(text);
    };
    appendIfFlagSet(SVN_AUTH_SSL_UNKNOWNCA, Text::tr("this computer does not trust its issuer"));
    appendIfFlagSet(SVN_AUTH_SSL_CNMISMATCH, Text::tr("it was issued for another host name"));
    appendIfFlagSet(SVN_AUTH_SSL_EXPIRED, Text::tr("it has expired"));
    appendIfFlagSet(SVN_AUTH_SSL_NOTYETVALID, Text::tr("it is not valid yet"));
    appendIfFlagSet(SVN_AUTH_SSL_OTHER, Text::tr("it cannot be verified"));
    return failureDescriptions;
}

QString fingerprint(const QByteArray &derCertificate, QCryptographicHash::Algorithm algorithm)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(derCertificate, algorithm).toHex(':').toUpper());
}

SvnCertificate toSvnCertificate(const svn_auth_ssl_server_cert_info_t &info,
                                apr_uint32_t failureFlags)
{
    const QByteArray derCertificate = QByteArray::fromBase64(info.ascii_cert);
    const QSslCertificate parsedCertificate(derCertificate, QSsl::Der);
    const QString name = QString::fromUtf8(info.hostname);
    return {parsedCertificate.isNull() ? name : parsedCertificate.subjectDisplayName(),
            QString::fromUtf8(info.issuer_dname),
            QString::fromUtf8(info.valid_from),
            QString::fromUtf8(info.valid_until),
            fingerprint(derCertificate, QCryptographicHash::Sha256),
            fingerprint(derCertificate, QCryptographicHash::Sha1),
            describeCertificateFailures(failureFlags)};
}

/// Records why the server's certificate failed verification, and refuses to trust it.
svn_error_t *rejectUntrustedCertificate(void **credentials, void **iterationBaton, void *baton,
                                        apr_hash_t *authParameters, const char *, apr_pool_t *)
{
    auto &authState = *static_cast<SvnAuthState *>(baton);
    const auto *info = static_cast<const svn_auth_ssl_server_cert_info_t *>(
        svn_hash_gets(authParameters, SVN_AUTH_PARAM_SSL_SERVER_CERT_INFO));
    const auto *failures = static_cast<const apr_uint32_t *>(
        svn_hash_gets(authParameters, SVN_AUTH_PARAM_SSL_SERVER_FAILURES));
    if (info != nullptr && failures != nullptr)
        authState.untrustedCertificate = toSvnCertificate(*info, *failures);
    *iterationBaton = nullptr;
    *credentials = nullptr;
    return SVN_NO_ERROR;
}

constexpr svn_auth_provider_t kPasswordProvider{SVN_AUTH_CRED_SIMPLE, providePassword,
                                                recordPasswordRejection, nullptr};
constexpr svn_auth_provider_t kServerTrustProvider{SVN_AUTH_CRED_SSL_SERVER_TRUST,
                                                   rejectUntrustedCertificate, nullptr, nullptr};

} // namespace

svn_auth_baton_t *openSvnAuth(SvnAuthState &authState, apr_pool_t *pool)
{
    apr_array_header_t *providers = apr_array_make(pool, 2, sizeof(svn_auth_provider_object_t *));
    for (const svn_auth_provider_t *provider : {&kPasswordProvider, &kServerTrustProvider}) {
        auto *providerObject = static_cast<svn_auth_provider_object_t *>(
            apr_pcalloc(pool, sizeof(svn_auth_provider_object_t)));
        providerObject->vtable = provider;
        providerObject->provider_baton = &authState;
        *static_cast<svn_auth_provider_object_t **>(apr_array_push(providers)) = providerObject;
    }
    svn_auth_baton_t *baton = nullptr;
    svn_auth_open(&baton, providers, pool);
    svn_auth_set_parameter(baton, SVN_AUTH_PARAM_NON_INTERACTIVE, "");
    svn_auth_set_parameter(baton, SVN_AUTH_PARAM_NO_AUTH_CACHE, "");
    svn_auth_set_parameter(baton, SVN_AUTH_PARAM_DONT_STORE_PASSWORDS, "");
    return baton;
}

} // namespace das
