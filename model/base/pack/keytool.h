#pragma once

/// \file
/// Runs Java's keytool for every operation that needs a private key. The functions take and return
/// the contents of keystores, not paths, so a failure leaves no file behind. Passwords are passed
/// to keytool in an environment variable, which other users cannot read. Each function blocks for
/// about a second, and fails if keytool is missing.

#include "base/support/result.h"

#include <QByteArray>
#include <QStringList>

namespace das {

/// The number of days for which a created or renewed certificate is valid. Apple's operating
/// systems reject certificates with a longer validity.
inline constexpr int kCertificateValidityDays = 825;

/// Returns the path of keytool, which is searched for in PATH and then in JAVA_HOME. Fails if
/// keytool is not found. The error message tells the user to install Java.
Result<QString> findKeytool();

/// Returns a JKS keystore with a new RSA key and a self-signed certificate for `names`, which are
/// host names and IPv4 addresses. The keystore meets all requirements of the WSO2 products
/// (facts: vault, own keystore).
///
/// Fails if keytool cannot be run or reports an error.
Result<QByteArray> generateKeystore(const QStringList &names, const QString &password);

/// Returns the JKS keystore with a new self-signed certificate for `names`. The key `alias` and the
/// certificate's subject stay the same.
///
/// Fails if `password` is wrong, `alias` does not exist, or keytool cannot be run.
Result<QByteArray> withRenewedCertificate(const QByteArray &keystore, const QString &alias,
                                          const QStringList &names, const QString &password);

/// Converts a PKCS #12 keystore to the JKS format. The entries and the password stay the same.
///
/// Fails if `password` is wrong, the keystore is damaged, or keytool cannot be run.
Result<QByteArray> convertedToJks(const QByteArray &keystore, const QString &password);

/// Returns whether `password`, the password of the JKS keystore, also decrypts the private key
/// `alias`. Fails if `password` does not open the keystore, `alias` does not exist, or keytool
/// cannot be run.
Result<bool> isPrivateKeyPasswordCorrect(const QByteArray &keystore, const QString &alias,
                                         const QString &password);

/// Returns the message for a password that does not open a keystore.
QString wrongKeystorePasswordMessage();

} // namespace das
