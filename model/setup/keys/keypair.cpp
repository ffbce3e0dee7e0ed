#include "setup/keys/keypair.h"

#include "base/pack/keytool.h"
#include "base/pack/signingkey.h"
#include "base/plan/otherclusters.h"
#include "base/support/fileio.h"
#include "base/support/log.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "setup/keys/plankeystore.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

namespace das {

DAS_LOGGING_CATEGORY(lcKeys, "keys")

namespace {

QString pathWithSuffix(const QString &path, const QString &suffix)
{
    const QFileInfo file(path);
    return QDir::cleanPath(file.dir().filePath(file.completeBaseName() + suffix));
}

QStringList validCertificateNames(const ClusterPlan &plan)
{
    QStringList names = certificateNames(plan);
    names.removeIf([](const QString &name) { return !isValidCertificateName(name); });
    return names;
}

/// Returns a path for a new keystore, such as "orders.jks" for the plan "orders.dasplan".
QString unusedKeystorePath(const QString &planFile)
{
    const QString plan = QFileInfo(planFile).absoluteFilePath();
    QString path = pathWithSuffix(plan, u".jks"_s);
    for (int number = 2;
         QFileInfo::exists(path) || QFileInfo::exists(certificatePathForKeystore(path)) ||
         QFileInfo::exists(signingKeyPathForKeystore(path));
         ++number)
        path = pathWithSuffix(plan, u"-%1.jks"_s.arg(number));
    return path;
}

/// Returns the signing key beside the keystore at `keystorePath`, and creates it if it is missing.
Result<QByteArray> ensureSigningKeyExists(const QString &keystorePath)
{
    const QString path = signingKeyPathForKeystore(keystorePath);
    if (QFileInfo::exists(path))
        return readRegularFile(path);
    return generateSigningKey().and_then([&path](const QByteArray &key) {
        return writeFile(path, key, kPrivateFileMode).transform([&key] { return key; });
    });
}

Result<QByteArray> renewedKeystore(const ClusterPlan &plan, const QByteArray &keystore,
                                   const QString &password)
{
    const KeystoreInspectionResult inspection = inspectKeystoreCached(keystore, {});
    const ServerCertificate certificate = inspection.certificate.value_or(ServerCertificate());
    if (!certificate.isRenewable())
        return fail(Text::tr("An authority has issued this certificate. Request a new one for the "
                             "same key with keytool -certreq, and import it with keytool "
                             "-importcert"),
                    plan.security.keystore);
    QStringList names = certificate.names + validCertificateNames(plan);
    names.removeDuplicates();
    if (certificate.isSelfSigned())
        return withRenewedCertificate(keystore, inspection.alias, names, password);
    return ensureSigningKeyExists(plan.security.keystore)
        .and_then([&](const QByteArray &signingKey) {
            return withReissuedCertificate(keystore, inspection.alias, names, password, signingKey)
                .transform_error([&plan](Error error) {
                    error.file = signingKeyPathForKeystore(plan.security.keystore);
                    return error;
                });
        });
}

/// Writes the certificate for clients of the JKS `keystore` to a PEM file next to `path`, the
/// keystore's path. The keystore itself is not written.
Result<KeyPair> exportCertificate(const QString &path, const QByteArray &keystore)
{
    const PlanKeystore key{keystore, inspectKeystoreCached(keystore, {})};
    const KeyPair keyPair{path, key.inspection.certificate.value_or(ServerCertificate())};
    return writeFile(certificatePathForKeystore(path),
                     key.certificateToTrust().value_or(ServerCertificate()).toPem(),
                     kPublicFileMode)
        .transform([&keyPair] { return keyPair; });
}

/// Writes the certificate file and then the keystore. In this order, a failure leaves the previous
/// keystore unchanged.
Result<KeyPair> saveKeyPair(const QString &path, const QByteArray &keystore)
{
    return exportCertificate(path, keystore).and_then([&](const KeyPair &keyPair) {
        return writeFile(path, keystore, kPrivateFileMode).transform([&keyPair] {
            return keyPair;
        });
    });
}

} // namespace

void relativizeKeystorePath(ClusterPlan &plan, const QDir &planFolder)
{
    const QFileInfo keystore(plan.security.keystore);
    if (keystore.isAbsolute() && keystore.path() == planFolder.absolutePath() &&
        keystore.fileName() != kNewKeystorePathPlaceholder)
        plan.security.keystore = keystore.fileName();
}

QStringList certificateNames(const ClusterPlan &plan)
{
    QStringList names{plan.cluster.loadBalancerHostName};
    QStringList addresses;
    for (const NodePlan &node : plan.nodes) {
        names += {node.hostName, node.managementHostName};
        addresses.append(node.ip);
    }
    for (const HostEntry &host : plan.hosts) {
        if (addresses.contains(host.address))
            names.append(host.name);
    }
    names += addresses + QStringList{u"localhost"_s, u"127.0.0.1"_s};
    for (QString &name : names)
        name = name.toLower();
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

bool isValidCertificateName(const QString &name)
{
    static const QRegularExpression hostNamePattern(
        uR"(\A[a-z0-9][a-z0-9-]*(\.[a-z0-9][a-z0-9-]*)*\z)"_s);
    return name.contains(hostNamePattern);
}

QStringList hostNamesMissingFromCertificate(const ServerCertificate &certificate,
                                            const ClusterPlan &plan)
{
    static const QRegularExpression address(uR"(\A[0-9.]+\z)"_s);
    QStringList names = validCertificateNames(plan);
    names.removeIf([&](const QString &name) {
        // A certificate from a certificate authority (CA) may omit two kinds of names that CAs do
        // not certify. It may always omit IP addresses. It may omit "localhost" if the plan has a
        // load balancer name, which the servers then use instead.
        const bool caCertificateMayOmitName =
            name.contains(address) ||
            (name == "localhost"_L1 && !plan.cluster.loadBalancerHostName.isEmpty());
        return certificate.isValidFor(name) || name == "127.0.0.1"_L1 ||
               (caCertificateMayOmitName && !certificate.isRenewable());
    });
    return names;
}

QString certificatePathForKeystore(const QString &keystore)
{
    return pathWithSuffix(keystore, u"-certificate.pem"_s);
}

QString signingKeyPathForKeystore(const QString &keystore)
{
    return pathWithSuffix(keystore, u"-signing.key"_s);
}

QString certificateImportCommand(const ClusterPlan &plan, const QString &certificateFile)
{
    return u"keytool -importcert -alias %1 -file %2 -keystore client-truststore.jks"_s.arg(
        shellQuoted(plan.cluster.domain), shellQuoted(certificateFile));
}

QString newKeyPairAdvice()
{
    return Text::tr("Click New key pair on the Security page, or set security/keystore to \"new\"");
}

Result<> checkKeystoreIsNotShared(const ClusterPlan &plan, const QString &planFile,
                                  const QStringList &knownFiles)
{
    const QString other = findOtherUserOfKeystore(plan, planFile, knownFiles);
    if (other.isEmpty())
        return {};
    return fail(
        Text::tr("The cluster of %1 has this keystore too, so it was not changed").arg(other) +
            u". "_s + newKeyPairAdvice(),
        plan.security.keystore);
}

Result<KeyPair> ensureKeyPairExists(const ClusterPlan &plan, const QString &planFile,
                                    const QString &password, CertificateRenewal renewal,
                                    const QStringList &knownPlanFiles)
{
    if (!hasKeystoreFile(plan)) {
        const LoggedTask task(lcKeys(), u"create a key pair"_s);
        const QString path = unusedKeystorePath(planFile);
        return task.logged(ensureSigningKeyExists(path)
                               .and_then([&](const QByteArray &signingKey) {
                                   return generateKeystore(validCertificateNames(plan), password,
                                                           signingKey);
                               })
                               .and_then([&path](const QByteArray &keystore) {
                                   return saveKeyPair(path, keystore);
                               }));
    }
    if (const Result<> own = checkKeystoreIsNotShared(plan, planFile, knownPlanFiles);
        !own && renewal == CertificateRenewal::Renew)
        return std::unexpected(own.error());
    const Result<PlanKeystore> key = readPlanKeystore(plan, password);
    if (!key)
        return std::unexpected(key.error());
    Result<QByteArray> keystore =
        key->inspection.isPkcs12 ? convertedToJks(key->bytes, password) : key->bytes;
    if (keystore && renewal == CertificateRenewal::Renew)
        keystore = renewedKeystore(plan, *keystore, password);
    return keystore.and_then([&](const QByteArray &bytes) {
        if (key->inspection.isPkcs12)
            return saveKeyPair(unusedKeystorePath(planFile), bytes);
        return bytes == key->bytes ? exportCertificate(plan.security.keystore, bytes)
                                   : saveKeyPair(plan.security.keystore, bytes);
    });
}

Result<KeyPair> saveKeystoreOfNodes(const ClusterPlan &plan, const QString &planFile,
                                    const QByteArray &keystore)
{
    const QFileInfo planned(plan.security.keystore);
    const bool canUsePlannedPath =
        hasKeystoreFile(plan) && planned.dir().exists() &&
        findOtherUserOfKeystore(plan, planFile, {}).isEmpty() &&
        (!planned.exists() || readRegularFile(planned.filePath()) == keystore);
    return saveKeyPair(canUsePlannedPath ? planned.filePath() : unusedKeystorePath(planFile),
                       keystore);
}

QString certificateRenewalAdvice(const ServerCertificate &certificate)
{
    if (certificate.isWso2Default)
        return keyPairCreationAdvice();
    // Always advise renewing the certificate with the existing private key. With a new key, Secure
    // Vault could no longer decrypt its passwords (facts: vault, new key).
    return certificate.isRenewable()
               ? Text::tr("Renew it with the same key: with the keystore in the plan, click Renew "
                          "certificate on the Security page, or run `das-setup keys --renew`. Then "
                          "deploy")
               : Text::tr("Request a new certificate with the same key, using keytool -certreq");
}

QString keyPairCreationAdvice()
{
    return Text::tr(
        "Give the cluster its own key pair on the Security page, or run `das-setup keys`");
}

} // namespace das
