#pragma once

/// \file
/// Inspects the keystore of a plan or of an installation folder for the defects that stop a server
/// or its clients (facts: vault, own keystore). The validation rules report them, and a deployment
/// refuses a keystore that has one.

#include "base/pack/keystore.h"

namespace das {

class PackFiles;
class PackSource;
struct ClusterPlan;
struct ProductProfile;

/// The result of inspecting a keystore. It contains neither passwords nor private keys.
struct KeystoreInspectionResult {
    /// The reason why the keystore cannot be read, such as a wrong password. Empty if there is
    /// none.
    QString problem = {};
    bool isMissing = false; ///< True if the problem is that the file does not exist.
    bool isPkcs12 = false;
    /// The aliases of the private keys. It is std::nullopt if the entries could not be read.
    std::optional<QStringList> keyAliases = {};
    QString alias = {}; ///< The alias of the key that the server uses.
    std::optional<ServerCertificate> certificate = {};
    /// True if the private key has the same password as the keystore. It is nullopt if this was not
    /// tested.
    std::optional<bool> keyHasKeystorePassword = {};

    bool operator==(const KeystoreInspectionResult &) const = default;
};

/// Inspects a JKS or PKCS #12 keystore. With an empty `alias`, it selects the first key.
///
/// `password` is empty if it is unknown. With a password for PKCS #12, the function runs keytool,
/// but only once for each keystore in the life of the process. It is thread-safe.
KeystoreInspectionResult inspectKeystoreCached(const QByteArray &keystore, const QString &password,
                                               const QString &alias = {});
/// Reads and inspects the keystore file at `path`. A read error is reported in
/// KeystoreInspectionResult::problem.
KeystoreInspectionResult inspectKeystoreFile(const QString &path, const QString &password);

/// The translated texts that describe what is wrong with a keystore.
struct KeystoreProblem {
    QString message;
    QString consequence;
    QString fix;

    /// Returns the problem and its suggested fix as one line of text.
    QString text() const;
};

/// Returns the problems of a keystore that would stop a server from starting, or make it present
/// the wrong certificate.
QList<KeystoreProblem> findKeystoreProblems(const KeystoreInspectionResult &inspection);

/// Describes the keystore of an installation folder, and whether the configuration files and the
/// truststore match it.
struct InstalledKeystore {
    KeystoreInspectionResult inspection = {};
    /// The names of the configuration files that use another keystore than the one that is set in
    /// the server's main configuration file, carbon.xml.
    QStringList configFilesWithDifferentKeystore = {};
    /// True if the truststore was read and does not accept the server's own certificate.
    bool isCertificateMissingFromTruststore = false;

    bool operator==(const InstalledKeystore &) const = default;
};

/// Inspects the keystore that is set in the server's main configuration file, carbon.xml. The
/// result contains no keystore details if the keystore is missing or outside the installation
/// folder.
InstalledKeystore inspectInstalledKeystore(const PackSource &pack, const ProductProfile &profile,
                                           PackFiles &files);

/// The path of the keystore that DAS Setup installs on each node, in the form that WSO2's
/// configuration files use. WSO2's default keystore has the same path.
inline constexpr QLatin1StringView kInstalledKeystoreLocation{
    "${carbon.home}/repository/resources/security/wso2carbon.jks"};

/// Converts the location of a keystore in a configuration file into a path that is relative to the
/// installation folder. Returns an empty string if the keystore is outside that folder.
QString relativeKeystorePath(const ProductProfile &profile, const QString &location);

} // namespace das
