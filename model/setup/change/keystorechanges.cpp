#include "setup/change/keystorechanges.h"

#include "base/pack/packfiles.h"
#include "base/pack/vaultinspection.h"
#include "base/support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

FileChange binaryFileChange(const QString &path, const std::optional<PackFile> &before,
                            const QByteArray &after, int mode, const QString &reason)
{
    const Change change{u"keys.file"_s, 0, {}, path.section(u'/', -1), reason};
    return {path, before.value_or(PackFile()).bytes, after, mode, !before, true, {change}};
}

/// Returns the password of the truststore, or an empty string if it is unknown.
QString knownTruststorePassword(const QByteArray &truststore, PackFiles &files)
{
    const QString configuredPassword = files.value(u"truststore.password"_s).text.trimmed();
    for (const QString &password : {configuredPassword, QString(kDefaultKeystorePassword)}) {
        if (isJksPasswordCorrect(truststore, password))
            return password;
    }
    return {};
}

/// Returns the `entries` of a truststore that stay when the node gets `certificate`. The others are
/// WSO2's default certificates, and the entry with which the node has trusted itself. That entry is
/// known by its key, because users also import other servers' certificates under WSO2's alias.
QList<KeystoreEntry> keptTruststoreEntries(QList<KeystoreEntry> entries,
                                           const ServerCertificate &certificate,
                                           const std::optional<ServerCertificate> &replaced)
{
    entries.removeIf([&](const KeystoreEntry &entry) {
        const ServerCertificate trusted = entry.certificate.value_or(ServerCertificate());
        // If the replaced keystore cannot be read, its key must not stay trusted either.
        const bool mayBeOwnKey =
            replaced ? trusted.publicKey == replaced->publicKey ||
                           (replaced->isIssuedBySigningKey() && trusted.subject == replaced->issuer)
                     : entry.alias == kDefaultKeyAlias;
        return trusted.isWso2Default ||
               (entry.alias.startsWith(kDefaultKeyAlias) &&
                (mayBeOwnKey || trusted.publicKey == certificate.publicKey));
    });
    return entries;
}

/// Adds the certificate to the node's truststore, which keeps its other certificates and its
/// password (facts: vault, truststore). If that is not possible, adds a note for the user.
Result<> addCertificateToTruststore(const ProductProfile &profile, const PackSource &pack,
                                    PackFiles &files, const PlanKeystore &key, ChangeSet &changes)
{
    const ServerCertificate &certificate = key.inspection.certificate.value();
    const QString location = files.value(u"truststore.location"_s).text;
    const QString path = relativeKeystorePath(profile, location);
    const QString keystorePath = relativeKeystorePath(profile, kInstalledKeystoreLocation);
    if (path == keystorePath)
        // The keystore doubles as the truststore, so it already contains the certificate.
        return {};
    const QString manualImportNote =
        Text::tr("The truststore %1 is not changed, because it has its own password, format or "
                 "folder; import the cluster's certificate there with keytool -importcert")
            .arg(location);
    // DAS Setup can edit the truststore only if it is a .jks file in the same folder as the
    // keystore, because only those files are downloaded from a node. Otherwise, ask the user to
    // import the certificate by hand.
    if (!path.endsWith(".jks"_L1) ||
        path.section(u'/', 0, -2) != keystorePath.section(u'/', 0, -2)) {
        changes.notes.append(manualImportNote);
        return {};
    }
    const Result<std::optional<PackFile>> file = pack.read(path);
    if (!file)
        return std::unexpected(file.error());
    const PackFile truststore = file->value_or(PackFile());
    const QList<KeystoreEntry> entries =
        readJksEntries(truststore.bytes).value_or(QList<KeystoreEntry>());
    const auto hasCertificate = [&certificate](const KeystoreEntry &entry) {
        return entry.certificate && entry.certificate->der == certificate.der;
    };
    if (std::ranges::any_of(entries, hasCertificate))
        return {};
    const QString password = *file ? knownTruststorePassword(truststore.bytes, files)
                                   : QString(kDefaultKeystorePassword);
    const bool canRewriteTruststore = !password.isEmpty() && !isPkcs12(truststore.bytes) &&
                                      std::ranges::none_of(entries, &KeystoreEntry::isPrivateKey);
    if (canRewriteTruststore) {
        const QList<KeystoreEntry> keptEntries = keptTruststoreEntries(
            entries, certificate,
            inspectInstalledKeystore(pack, profile, files).inspection.certificate);
        QByteArray bytes = truststoreWithCertificate(keptEntries, certificate, password);
        // With the signing key, a node also accepts a peer that has a renewed certificate already.
        if (const auto signer = signingCertificate(key.bytes, key.inspection.alias))
            bytes = truststoreWithCertificate(readJksEntries(bytes).value(), *signer, password);
        changes.files.append(binaryFileChange(
            path, *file, bytes, truststore.mode,
            Text::tr("Trusts the cluster's certificate instead of WSO2's default one")));
    } else if (!isTrustedBy(certificate, entries)) {
        changes.notes.append(manualImportNote);
    }
    return {};
}

/// Fails if the node has an encrypted vault that `key` could not open in place of the node's
/// keystore. The vault needs the same key, alias and password (facts: vault, new key).
Result<> checkVaultKeyIsUnchanged(const ProductProfile &profile, const PackSource &pack,
                                  PackFiles &files, const PlanKeystore &key,
                                  const QString &password)
{
    if (!isVaultEncrypted(profile, files))
        return {};
    const KeystoreInspectionResult installed =
        inspectInstalledKeystore(pack, profile, files).inspection;
    const QByteArray bytes =
        bytesOrEmpty(pack, relativeKeystorePath(profile, files.value(u"keystore.location"_s).text));
    const bool mayHaveSamePassword =
        password.isEmpty() || installed.isPkcs12 || isJksPasswordCorrect(bytes, password);
    if (installed.certificate &&
        installed.certificate->publicKey == key.inspection.certificate.value().publicKey &&
        installed.alias.compare(key.inspection.alias, Qt::CaseInsensitive) == 0 &&
        mayHaveSamePassword)
        return {};
    return failAtPlanSetting(
        kKeystoreSettingPath,
        {Text::tr("Secure Vault needs the node's current key, with its alias and password. To "
                  "replace them, first enter all passwords here as plain text in square brackets, "
                  "with the new keystore password. Then deploy, and run ciphertool.sh again"),
         pack.describe(vaultFilePath(profile))});
}

} // namespace

QStringList deployedKeystorePaths(const ProductProfile &profile)
{
    const QString keystore = relativeKeystorePath(profile, kInstalledKeystoreLocation);
    return {keystore, keystore.section(u'/', 0, -2) + u"/client-truststore.jks"_s};
}

bool isKeystoreEditApplicable(const EditOp &op, const QString &path, DocumentKind kind,
                              PackFiles &files)
{
    const ConfigDocument &document = files.document(path, kind);
    if (files.error() && document.source.text().isEmpty())
        return true; // Keep the edit for an unreadable file, so that applying it reports the error.
    if (kind != DocumentKind::Xml)
        return !currentValue(kind, document.source, op).value_or(QString()).isEmpty();
    const ConfigElement root{&document};
    const QString secretAliasXPath = op.location.section("/@"_L1, 0, 0) + u"/@svns:secretAlias"_s;
    return root.value(op.location).exists && !(op.secret && root.value(secretAliasXPath).exists);
}

bool isKeystoreInstalled(const ProductProfile &profile, const PackSource &pack,
                         const QByteArray &keystore)
{
    const QByteArray installed = bytesOrEmpty(pack, deployedKeystorePaths(profile).first());
    return !installed.isEmpty() && installed == keystore;
}

QString reasonToKeepKey(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodeFiles &node)
{
    if (!node.record().hasKeystore())
        return {};
    if (!hasKeystoreFile(plan))
        return Text::tr("The plan has no keystore, so the nodes keep their key.");
    if (!QFileInfo::exists(plan.security.keystore))
        return Text::tr("The keystore is not on this computer, so the nodes keep their key.");
    PackFiles files(node.current(), profile);
    const std::optional<ServerCertificate> installed =
        inspectInstalledKeystore(node.current(), profile, files).inspection.certificate;
    const std::optional<ServerCertificate> planned =
        inspectKeystoreFile(plan.security.keystore, {}).certificate;
    return installed && planned && installed->publicKey == planned->publicKey &&
                   installed->expiryTime > planned->expiryTime
               ? Text::tr("The nodes keep their certificate, which is newer than the one in the "
                          "plan's keystore.")
               : QString();
}

Result<> addKeystoreFiles(const ProductProfile &profile, const PackSource &pack,
                          const PlanKeystore &key, const Password &password, ChangeSet &changes)
{
    const QString path = relativeKeystorePath(profile, kInstalledKeystoreLocation);
    const Result<std::optional<PackFile>> installed = pack.read(path);
    if (!installed)
        return std::unexpected(installed.error());
    const bool isInstalled = isKeystoreInstalled(profile, pack, key.bytes);
    if (!isInstalled && !password.comesFromUser())
        changes.refusalReason = Text::tr("%1 is missing. Enter the keystore password on the "
                                         "Security page, or use --secrets FILE")
                                    .arg(kKeystorePasswordName);
    else if (!isInstalled && !key.inspection.certificate)
        changes.refusalReason =
            Text::tr("A keystore in the PKCS12 format cannot be read without its password; convert "
                     "it on the Security page, or run `das-setup keys`");
    if (!key.inspection.certificate)
        return {};
    changes.certificatePem = key.certificateToTrust().value().toPem();
    PackFiles files(pack, profile);
    if (!isInstalled) {
        if (Result<> vaultKeyCheck = checkVaultKeyIsUnchanged(profile, pack, files, key,
                                                              password.value.value_or(QString()));
            !vaultKeyCheck)
            return vaultKeyCheck;
        if (!files.value(u"keystore.password"_s).alias.isEmpty())
            changes.notes.append(Text::tr("The keystore password is in Secure Vault, and is not "
                                          "changed; make sure that it is the new keystore's"));
        changes.files.append(binaryFileChange(path, *installed, key.bytes, kOwnerOnlyMode,
                                              Text::tr("The cluster's key pair")));
    }
    return addCertificateToTruststore(profile, pack, files, key, changes);
}

} // namespace das
