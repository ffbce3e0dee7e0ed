#include "base/pack/keystoreinspection.h"

#include "base/pack/keytool.h"
#include "base/pack/packfiles.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "base/support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QMutex>

namespace das {

namespace {

void readKeyEntries(const QByteArray &jksBytes, KeystoreInspectionResult &inspection)
{
    const std::optional<QList<KeystoreEntry>> entries = readJksEntries(jksBytes);
    if (!entries) {
        inspection.problem =
            Text::tr("The file is damaged, or its format is neither JKS nor PKCS12");
        return;
    }
    QStringList aliases;
    for (const KeystoreEntry &entry : *entries) {
        if (entry.isPrivateKey)
            aliases.append(entry.alias);
    }
    inspection.keyAliases = aliases;
    if (inspection.alias.isEmpty())
        inspection.alias = aliases.value(0);
    inspection.certificate = serverCertificate(jksBytes, inspection.alias);
    if (!inspection.certificate && aliases.contains(inspection.alias, Qt::CaseInsensitive))
        inspection.problem =
            Text::tr("The certificate of the key %1 is damaged").arg(inspection.alias);
}

void readPkcs12Entries(const QByteArray &keystore, const QString &password,
                       KeystoreInspectionResult &inspection)
{
    const Result<QByteArray> jksBytes = convertedToJks(keystore, password);
    if (!jksBytes) {
        inspection.problem = jksBytes.error().message;
        return;
    }
    readKeyEntries(*jksBytes, inspection);
    // keytool has just decrypted the private key with the keystore's password, in order to convert
    // the file to JKS. This proves that the key and the keystore have the same password.
    inspection.keyHasKeystorePassword = true;
}

void verifyJksStoreAndKeyPasswords(const QByteArray &keystore, const QString &password,
                                   KeystoreInspectionResult &inspection)
{
    if (!isJksPasswordCorrect(keystore, password)) {
        inspection.problem = wrongKeystorePasswordMessage();
        return;
    }
    if (inspection.certificate)
        inspection.keyHasKeystorePassword =
            isPrivateKeyPasswordCorrect(keystore, inspection.alias, password);
}

/// Returns true for a PEM file, and for a certificate in DER. A PKCS12 file also begins with a
/// sequence, but its first member is a number, and not another sequence.
bool isCertificateOrKeyFile(const QByteArray &bytes)
{
    return bytes.left(4096).contains("-----BEGIN ") ||
           (bytes.startsWith("\x30\x82") && bytes.mid(4).startsWith('\x30'));
}

KeystoreInspectionResult inspectKeystore(const QByteArray &keystore, const QString &password,
                                         const QString &alias)
{
    KeystoreInspectionResult inspection{.isPkcs12 = isPkcs12(keystore), .alias = alias};
    if (isCertificateOrKeyFile(keystore))
        return {.problem = Text::tr("The file is a certificate or a key, and not a keystore. Put "
                                    "both into one with openssl pkcs12 -export")};
    if (!inspection.isPkcs12)
        readKeyEntries(keystore, inspection);
    if (password.isEmpty() || !inspection.problem.isEmpty())
        return inspection;
    if (inspection.isPkcs12)
        readPkcs12Entries(keystore, password, inspection);
    else
        verifyJksStoreAndKeyPasswords(keystore, password, inspection);
    return inspection;
}

/// Returns the password that a configuration file contains in plain text. Returns an empty string
/// if the file has only a reference to the password: a Secure Vault alias or a ${variable}.
QString plainTextPasswordOrEmpty(const ConfigValue &value)
{
    return value.text.contains("${"_L1) ? QString() : value.text.trimmed();
}

std::optional<PackFile> readKeystoreAt(const PackSource &pack, const ProductProfile &profile,
                                       const QString &location)
{
    const QString path = relativeKeystorePath(profile, location);
    return path.isEmpty() ? std::nullopt : pack.read(path).value_or(std::nullopt);
}

QStringList configFilesUsingDifferentKeystore(const ProductProfile &profile, PackFiles &files,
                                              const QString &location)
{
    const auto normalizeLocation = [&profile](const QString &text) {
        const QString path = relativeKeystorePath(profile, text);
        return path.isEmpty() ? text.trimmed() : path;
    };
    QStringList names;
    for (const EditRule &setting : profile.settingRules) {
        if (setting.op.value != "${keystore.location}"_L1)
            continue;
        const ConfigValue value = files.value(setting);
        if (value.exists && normalizeLocation(value.text) != normalizeLocation(location))
            names.append(setting.path.section(u'/', -1));
    }
    return names;
}

} // namespace

KeystoreInspectionResult inspectKeystoreCached(const QByteArray &keystore, const QString &password,
                                               const QString &alias)
{
    static QMutex cacheMutex;
    static QHash<QString, KeystoreInspectionResult> inspectionCache;
    const QString cacheKey = sha256HexDigest(keystore) + sha256HexDigest(password.toUtf8()) + alias;
    const QMutexLocker locker(&cacheMutex);
    if (const auto cachedInspection = inspectionCache.constFind(cacheKey);
        cachedInspection != inspectionCache.cend())
        return *cachedInspection;
    const KeystoreInspectionResult inspection = inspectKeystore(keystore, password, alias);
    if (inspection.keyHasKeystorePassword && inspection.problem.isEmpty())
        inspectionCache.insert(cacheKey, inspection);
    return inspection;
}

KeystoreInspectionResult inspectKeystoreFile(const QString &path, const QString &password)
{
    const Result<QByteArray> bytes = readRegularFile(path);
    return bytes ? inspectKeystoreCached(*bytes, password)
                 : KeystoreInspectionResult{.problem = bytes.error().message,
                                            .isMissing = !QFileInfo::exists(path)};
}

QString KeystoreProblem::text() const
{
    return message + u". "_s + fix;
}

QList<KeystoreProblem> findKeystoreProblems(const KeystoreInspectionResult &inspection)
{
    if (!inspection.problem.isEmpty())
        return {{Text::tr("The keystore cannot be read: %1").arg(inspection.problem),
                 Text::tr("A server does not start without its keystore."),
                 Text::tr("Check the file and the keystore password")}};
    if (!inspection.keyAliases)
        return {};
    if (inspection.keyAliases->isEmpty())
        return {{Text::tr("The keystore contains no private key"),
                 Text::tr("A server needs the private key of its certificate."),
                 Text::tr("Use the keystore with which the certificate was requested")}};
    QList<KeystoreProblem> defects;
    const QString aliases = inspection.keyAliases->join(u", "_s);
    if (!inspection.certificate)
        defects.append({Text::tr("The keystore has no key with the alias %1").arg(inspection.alias),
                        Text::tr("Spark and other parts of the server fail to start."),
                        Text::tr("Set KeyAlias in carbon.xml to one of these: %1").arg(aliases)});
    if (inspection.keyAliases->size() > 1)
        defects.append(
            {Text::tr("The keystore contains several private keys: %1").arg(aliases),
             Text::tr("The receivers ignore the alias, and may present any of the certificates."),
             Text::tr("Remove all keys but one with keytool -delete")});
    if (!inspection.keyHasKeystorePassword.value_or(true))
        defects.append(
            {Text::tr("The key password differs from the keystore password"),
             Text::tr("The Thrift receiver has one setting for both, and fails to start with "
                      "\"Cannot recover key\"."),
             Text::tr("Give the key the password of the keystore with keytool -keypasswd")});
    return defects;
}

InstalledKeystore inspectInstalledKeystore(const PackSource &pack, const ProductProfile &profile,
                                           PackFiles &files)
{
    const QString location = files.value(u"keystore.location"_s).text;
    InstalledKeystore installedKeystore{
        .configFilesWithDifferentKeystore =
            configFilesUsingDifferentKeystore(profile, files, location)};
    const std::optional<PackFile> keystore = readKeystoreAt(pack, profile, location);
    if (!keystore)
        return installedKeystore;
    installedKeystore.inspection = inspectKeystoreCached(
        keystore->bytes, plainTextPasswordOrEmpty(files.value(u"keystore.password"_s)),
        files.value(u"keystore.alias"_s).text.trimmed());
    const std::optional<QList<KeystoreEntry>> truststoreEntries =
        readJksEntries(readKeystoreAt(pack, profile, files.value(u"truststore.location"_s).text)
                           .value_or(PackFile())
                           .bytes);
    const std::optional<ServerCertificate> &certificate = installedKeystore.inspection.certificate;
    installedKeystore.isCertificateMissingFromTruststore =
        truststoreEntries && certificate && !isTrustedBy(*certificate, *truststoreEntries);
    return installedKeystore;
}

QString relativeKeystorePath(const ProductProfile &profile, const QString &location)
{
    const QString path = QDir::cleanPath(location.trimmed().remove("${carbon.home}/"_L1));
    if (!isSafeRelativePath(path))
        return {};
    return profile.analyticsFolder().isEmpty() ? path : profile.analyticsFolder() + u'/' + path;
}

} // namespace das
