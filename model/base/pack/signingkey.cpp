#include "base/pack/signingkey.h"

#include "base/pack/keystore.h"
#include "base/support/text.h"

#include <QRandomGenerator>
#include <QRegularExpression>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <memory>

namespace das {

namespace {

template <typename Object, auto release>
using OpenSslPointer = std::unique_ptr<Object, decltype([](Object *object) { release(object); })>;
using KeyPointer = OpenSslPointer<EVP_PKEY, EVP_PKEY_free>;
using CertificatePointer = OpenSslPointer<X509, X509_free>;
using BufferPointer = OpenSslPointer<BIO, BIO_free>;

constexpr int kSigningKeyValidityDays = 30 * 365;

struct Signer {
    KeyPointer key;
    CertificatePointer certificate;
};

struct CertificateContents {
    QList<std::pair<const char *, QString>> subject; ///< Attributes such as "CN", and their values.
    QList<std::pair<int, QString>> extensions;       ///< In the syntax of x509v3_config(5).
    int validityDays = 0;
};

std::unexpected<Error> openSslFailure()
{
    const QString reason = QString::fromUtf8(ERR_reason_error_string(ERR_peek_last_error()));
    ERR_clear_error();
    return fail(Text::tr("The certificate could not be created: %1").arg(reason));
}

KeyPointer generateRsaKey()
{
    constexpr std::size_t kBitCount = 2048;
    return KeyPointer(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", kBitCount));
}

/// Returns what `write` puts into a buffer, or nothing if it fails.
QByteArray bytesWrittenBy(const auto &write)
{
    const BufferPointer buffer(BIO_new(BIO_s_mem()));
    char *data = nullptr;
    const long size = buffer && write(buffer.get()) ? BIO_get_mem_data(buffer.get(), &data) : 0;
    return {data, size};
}

QByteArray derOfCertificate(const X509 *certificate)
{
    return bytesWrittenBy([&](BIO *buffer) { return i2d_X509_bio(buffer, certificate) == 1; });
}

bool setSubject(X509 *certificate, const CertificateContents &contents)
{
    const OpenSslPointer<X509_NAME, X509_NAME_free> name(X509_NAME_new());
    const auto add = [&name](const auto &attribute) {
        const QByteArray text = attribute.second.toUtf8();
        return X509_NAME_add_entry_by_txt(name.get(), attribute.first, MBSTRING_UTF8,
                                          reinterpret_cast<const uchar *>(text.constData()), -1, -1,
                                          0) == 1;
    };
    return std::ranges::all_of(contents.subject, add) &&
           X509_set_subject_name(certificate, name.get()) == 1;
}

bool addExtensions(X509 *certificate, X509 *issuer, const CertificateContents &contents)
{
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    return std::ranges::all_of(contents.extensions, [&](const auto &row) {
        const OpenSslPointer<X509_EXTENSION, X509_EXTENSION_free> extension(
            X509V3_EXT_conf_nid(nullptr, &context, row.first, row.second.toUtf8().constData()));
        return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
    });
}

/// Returns a certificate for `key`, or null on failure. Without an `issuer`, it is self-signed. It
/// is valid from yesterday, because the clocks of other hosts may be behind.
CertificatePointer issueCertificate(EVP_PKEY *key, const CertificateContents &contents,
                                    const Signer *issuer)
{
    CertificatePointer result(X509_new());
    X509 *certificate = result.get();
    X509 *issuerCertificate = issuer == nullptr ? certificate : issuer->certificate.get();
    const bool isSigned =
        key != nullptr && certificate != nullptr &&
        X509_set_version(certificate, X509_VERSION_3) == 1 &&
        ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate),
                                QRandomGenerator::system()->generate64() | 1U) == 1 &&
        X509_time_adj_ex(X509_getm_notBefore(certificate), -1, 0, nullptr) != nullptr &&
        X509_time_adj_ex(X509_getm_notAfter(certificate), contents.validityDays - 1, 0, nullptr) !=
            nullptr &&
        X509_set_pubkey(certificate, key) == 1 && setSubject(certificate, contents) &&
        X509_set_issuer_name(certificate, X509_get_subject_name(issuerCertificate)) == 1 &&
        addExtensions(certificate, issuerCertificate, contents) &&
        X509_sign(certificate, issuer == nullptr ? key : issuer->key.get(), EVP_sha256()) > 0;
    return isSigned ? std::move(result) : nullptr;
}

Result<Signer> readSigner(const QByteArray &signingKey)
{
    const auto newBuffer = [&signingKey] {
        return BufferPointer(BIO_new_mem_buf(signingKey.constData(), int(signingKey.size())));
    };
    char noPassword = '\0'; // Otherwise OpenSSL would ask for that of an encrypted key.
    Signer signer{.key = KeyPointer(
                      PEM_read_bio_PrivateKey(newBuffer().get(), nullptr, nullptr, &noPassword)),
                  .certificate = CertificatePointer(
                      PEM_read_bio_X509(newBuffer().get(), nullptr, nullptr, &noPassword))};
    if (signer.key && signer.certificate &&
        X509_check_private_key(signer.certificate.get(), signer.key.get()) == 1)
        return signer;
    ERR_clear_error();
    return fail(Text::tr("The signing key is damaged. Restore it from your backup"));
}

/// The certificate has no key usage, because Java would then refuse it for Secure Vault.
CertificateContents serverCertificateContents(const QStringList &names)
{
    constexpr qsizetype kMaxCommonNameLength = 64; // The limit is from RFC 5280, appendix A.1.
    static const QRegularExpression ipv4Address(uR"(\A\d+(\.\d+){3}\z)"_s);
    QStringList alternativeNames;
    for (const QString &name : names)
        alternativeNames.append((name.contains(ipv4Address) ? u"IP:"_s : u"DNS:"_s) + name);
    return {.subject = {{"O", u"Analytics cluster"_s},
                        {"CN", names.value(0).left(kMaxCommonNameLength)}},
            .extensions = {{NID_basic_constraints, u"critical,CA:FALSE"_s},
                           {NID_ext_key_usage, u"serverAuth,clientAuth"_s},
                           {NID_subject_key_identifier, u"hash"_s},
                           {NID_authority_key_identifier, u"keyid"_s},
                           {NID_subject_alt_name, alternativeNames.join(u',')}},
            .validityDays = kCertificateValidityDays};
}

/// Returns the DER-encoded certificates of a server with `key`, and of its `signingKey`.
Result<QByteArrayList> issueServerChain(EVP_PKEY *key, const QStringList &names,
                                        const QByteArray &signingKey)
{
    return readSigner(signingKey).and_then([&](const Signer &signer) -> Result<QByteArrayList> {
        const CertificatePointer certificate =
            issueCertificate(key, serverCertificateContents(names), &signer);
        if (!certificate)
            return openSslFailure();
        return QByteArrayList{derOfCertificate(certificate.get()),
                              derOfCertificate(signer.certificate.get())};
    });
}

} // namespace

Result<QByteArray> generateSigningKey()
{
    // The random name tells the signing keys of several clusters apart.
    const QString name = u"Analytics cluster %1"_s.arg(QRandomGenerator::system()->generate64(), 16,
                                                       16, QChar(u'0'));
    const KeyPointer key = generateRsaKey();
    const CertificatePointer certificate =
        issueCertificate(key.get(),
                         {.subject = {{"OU", kSigningKeyUnit}, {"CN", name}},
                          .extensions = {{NID_basic_constraints, u"critical,CA:TRUE,pathlen:0"_s},
                                         {NID_key_usage, u"critical,keyCertSign"_s},
                                         {NID_subject_key_identifier, u"hash"_s}},
                          .validityDays = kSigningKeyValidityDays},
                         nullptr);
    const QByteArray pem = bytesWrittenBy([&](BIO *buffer) {
        return certificate &&
               PEM_write_bio_PrivateKey(buffer, key.get(), nullptr, nullptr, 0, nullptr, nullptr) ==
                   1 &&
               PEM_write_bio_X509(buffer, certificate.get()) == 1;
    });
    if (pem.isEmpty())
        return openSslFailure();
    return pem;
}

Result<QByteArray> generateKeystore(const QStringList &names, const QString &password,
                                    const QByteArray &signingKey)
{
    const KeyPointer key = generateRsaKey();
    const QByteArray pkcs8 = bytesWrittenBy(
        [&key](BIO *buffer) { return key && i2d_PKCS8PrivateKeyInfo_bio(buffer, key.get()) == 1; });
    if (pkcs8.isEmpty())
        return openSslFailure();
    return issueServerChain(key.get(), names, signingKey)
        .transform(
            [&](const QByteArrayList &chain) { return keystoreWithKey(pkcs8, chain, password); });
}

Result<QByteArray> withReissuedCertificate(const QByteArray &keystore, const QString &alias,
                                           const QStringList &names, const QString &password,
                                           const QByteArray &signingKey)
{
    const QByteArray der = serverCertificate(keystore, alias).value_or(ServerCertificate()).der;
    const BufferPointer buffer(BIO_new_mem_buf(der.constData(), int(der.size())));
    const CertificatePointer previous(d2i_X509_bio(buffer.get(), nullptr));
    if (!previous)
        return openSslFailure();
    return issueServerChain(X509_get0_pubkey(previous.get()), names, signingKey)
        .transform([&](const QByteArrayList &chain) {
            return withCertificateChain(keystore, alias, chain, password);
        });
}

} // namespace das
