#include "setup/services/databases/databasetls.h"

#include "base/pack/keystore.h"
#include "base/support/fileio.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QSslCertificate>

#include <tuple>

namespace das {

namespace {

/// Returns the certificates of a PEM, DER or JKS file in DER encoding. Returns an empty list if the
/// file cannot be read or has another format.
QList<QByteArray> readTrustedCertificates(const QString &file)
{
    const QByteArray bytes = readRegularFile(file).value_or(QByteArray());
    QList<QByteArray> certificates;
    if (const std::optional<QList<KeystoreEntry>> entries = readJksEntries(bytes)) {
        for (const KeystoreEntry &entry : *entries) {
            if (entry.certificate)
                certificates.append(entry.certificate->der);
        }
        return certificates;
    }
    const QSsl::EncodingFormat format = bytes.contains("-----BEGIN") ? QSsl::Pem : QSsl::Der;
    for (const QSslCertificate &certificate : QSslCertificate::fromData(bytes, format))
        certificates.append(certificate.toDer());
    return certificates;
}

ProbeResult<CertificateRequirements> certificateRequirements(const TlsMode &tlsMode)
{
    const QString file = trustFileOnThisComputer(tlsMode);
    // Public authorities issue certificates to everyone, so with them only the host name identifies
    // the server.
    if (file.isEmpty())
        return CertificateRequirements{{}, true};
    const QList<QByteArray> certificates = readTrustedCertificates(file);
    if (certificates.isEmpty())
        return std::unexpected(ProbeError{
            Text::tr("The password was not sent, because the JDBC URL demands a verified server, "
                     "and this computer cannot read any certificate from %1")
                .arg(oneLine(file)),
            Text::tr(
                "Copy the certificate of the server's authority (CA) to this computer as a PEM "
                "or JKS file, and set the environment variable %1 to its path")
                .arg(QLatin1StringView(kDatabaseCaVariable)),
            ProbeError::Kind::PasswordWithheld});
    return CertificateRequirements{certificates, tlsMode.checksHostName};
}

} // namespace

TlsMode strictestTlsMode(const DatabaseConnection &server,
                         const QList<PlannedDatasource> &datasources,
                         const std::function<TlsMode(const QString &)> &tlsModeOfParameters)
{
    const auto strictness = [](const TlsMode &mode) {
        return std::tuple(mode.checksCertificate, mode.checksHostName,
                          mode.policy == TlsMode::Policy::AlwaysEncrypt);
    };
    QStringList urls{server.url};
    for (const PlannedDatasource &datasource : datasources)
        urls.append(datasource.url);
    urls.removeDuplicates();
    TlsMode strictest = tlsModeOfParameters(server.urlOptions);
    for (const QString &url : std::as_const(urls)) {
        TlsMode mode = tlsModeOfParameters(url.section(u'?', 1));
        const bool requiresEncryption = mode.policy == TlsMode::Policy::AlwaysEncrypt ||
                                        strictest.policy == TlsMode::Policy::AlwaysEncrypt;
        if (strictness(mode) > strictness(strictest))
            strictest = std::move(mode);
        if (requiresEncryption)
            strictest.policy = TlsMode::Policy::AlwaysEncrypt;
    }
    return strictest;
}

QString trustFileOnThisComputer(const TlsMode &tlsMode)
{
    const QString file = qEnvironmentVariable(kDatabaseCaVariable);
    return file.isEmpty() ? tlsMode.trustFile : file;
}

ProbeResult<QByteArray> startDatabaseTls(const ProbeRun &run, ProbeSocket &socket,
                                         const DatabaseConnection &server, const TlsMode &tlsMode)
{
    std::optional<CertificateRequirements> requirements;
    if (tlsMode.checksCertificate) {
        const ProbeResult<CertificateRequirements> demanded = certificateRequirements(tlsMode);
        if (!demanded)
            return std::unexpected(demanded.error());
        requirements = *demanded;
        requirements->hostName = socket.host();
    }
    if (socket.startTls(requirements))
        return requirements ? socket.peerCertificate() : QByteArray();
    if (socket.certificateProblem().isEmpty())
        return std::unexpected(
            ProbeError{Text::tr("Cannot establish an encrypted connection to %1: %2")
                           .arg(databaseHostAndPort(server),
                                run.redacted(socket.fault(server.type->title).summary)),
                       Text::tr("Check the server's certificate and its TLS versions")});
    return std::unexpected(ProbeError{
        Text::tr("The password was not sent, because the JDBC URL demands a verified server, and "
                 "the certificate of %1 was rejected: %2")
            .arg(databaseHostAndPort(server), socket.certificateProblem()),
        Text::tr("Make sure that this is your server, and that the plan has the host name of its "
                 "certificate. For a private authority (CA), set the environment variable %1 to a "
                 "PEM or JKS file with its root certificate")
            .arg(QLatin1StringView(kDatabaseCaVariable)),
        ProbeError::Kind::PasswordWithheld});
}

void reportUnencryptedConnection(ProbeRun &run, const QString &reason, const QVariantMap &details)
{
    run.report(CheckId::Tls, {State::NotChecked,
                              Text::tr("The connection is not encrypted"),
                              reason,
                              details,
                              {.isEncrypted = false}});
}

void reportEncryptedConnection(ProbeRun &run, const TlsMode &tlsMode, const QString &version,
                               const QVariantMap &details)
{
    if (tlsMode.checksCertificate)
        run.report(
            CheckId::Tls,
            {State::Passed,
             Text::tr("Encrypted with %1; this computer has verified the certificate").arg(version),
             Text::tr("The nodes must trust the certificate too. Only the check of the driver "
                      "tests that"),
             details,
             {.isEncrypted = true}});
    else
        run.report(CheckId::Tls,
                   {State::Passed,
                    Text::tr("Encrypted with %1; the certificate is not checked").arg(version),
                    {},
                    details,
                    {.isEncrypted = true}});
}

} // namespace das
