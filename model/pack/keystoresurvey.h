#pragma once

/// \file
/// Inspects the keystore of a plan or of an installation folder for the defects that stop a server
/// or its clients (facts: vault, own keystore). The validation rules report them, and a deployment
/// refuses a keystore that has one.

#include "pack/keystore.h"

namespace das {

class PackFiles;
class PackSource;
struct ClusterPlan;
struct ProductProfile;

/// The value of SecurityPlan::keystore while the cluster's key pair is still to be created. The
/// window starts new plans with it, because the certificate needs the names of the nodes.
inline constexpr QLatin1StringView kNewKeystore{"new"};

/// Returns true if the plan names the file of a keystore.
bool hasKeystoreFile(const ClusterPlan &plan);

/// What is known about a keystore. It contains no secret.
struct KeystoreSurvey {
    /// The reason why the keystore cannot be read, such as a wrong password. Empty if there is
    /// none.
    QString problem = {};
    bool isPkcs12 = false;
    /// The aliases of the private keys. It is std::nullopt if the entries could not be read.
    std::optional<QStringList> keyAliases = {};
    QString alias = {}; ///< The alias of the key that the server uses.
    std::optional<ServerCertificate> certificate = {};
    /// True if the keystore's password also opens the key. It is std::nullopt if that is untested.
    std::optional<bool> hasSameKeyPassword = {};

    bool operator==(const KeystoreSurvey &) const = default;
};

/// Inspects a JKS or PKCS #12 keystore. With an empty `alias`, it selects the first key.
///
/// `password` is empty if it is unknown. With a password, the function runs keytool, but only once
/// for each keystore in the life of the process. It is thread-safe.
KeystoreSurvey surveyKeystore(const QByteArray &keystore, const QString &password,
                              const QString &alias = {});
/// Reads the file at `path` and inspects it with surveyKeystore().
KeystoreSurvey surveyKeystoreFile(const QString &path, const QString &password);

/// The translated texts that describe what is wrong with a keystore.
struct KeystoreDefect {
    QString message;
    QString consequence;
    QString fix;

    /// Returns the message and the fix in one line.
    QString text() const;
};

/// Returns the defects with which a server does not start, or presents another certificate.
QList<KeystoreDefect> keystoreDefects(const KeystoreSurvey &survey);
/// Returns the reason why Secure Vault cannot encrypt with the key, if there is one.
std::optional<KeystoreDefect> vaultKeyDefect(const KeystoreSurvey &survey);

/// The keystore that an installation folder uses, and how the folder's other files agree with it.
struct InstalledKeystore {
    KeystoreSurvey survey = {};
    /// The names of the configuration files that name another keystore than carbon.xml does.
    QStringList filesWithOtherKeystore = {};
    /// True if the truststore was read and does not accept the server's own certificate.
    bool isMissingFromTruststore = false;
    bool isVaultEncrypted = false;

    bool operator==(const InstalledKeystore &) const = default;
};

/// Inspects the keystore that carbon.xml names. The survey is empty if the file is missing or
/// outside the installation folder.
InstalledKeystore surveyInstalledKeystore(const PackSource &pack, const ProductProfile &profile,
                                          PackFiles &files);

/// Returns true if ciphertool.sh has encrypted passwords in the installation folder.
bool isVaultEncrypted(const ProductProfile &profile, PackFiles &files);

/// The value with which configuration files name the keystore that a deployment installs. The
/// product packs have theirs in the same place.
inline constexpr QLatin1StringView kKeystoreLocation{
    "${carbon.home}/repository/resources/security/wso2carbon.jks"};

/// Converts the location of a keystore in a configuration file into a path that is relative to the
/// installation folder. Returns an empty string if the keystore is outside that folder.
QString pathOfKeystoreLocation(const ProductProfile &profile, const QString &location);

} // namespace das
