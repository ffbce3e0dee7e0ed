#pragma once

/// \file
/// Runs Java's keytool for everything that needs a private key. Keystores go in and out as bytes,
/// so a failure leaves no file behind. Passwords reach keytool in its environment, which other
/// users cannot read. Each function blocks for about a second, and fails if keytool is missing.

#include "support/result.h"

#include <QByteArray>
#include <QStringList>

namespace das {

/// The number of days for which a created or renewed certificate is valid. Apple's operating
/// systems reject certificates with a longer validity.
inline constexpr int kCertificateValidityDays = 825;

/// Returns the path of keytool in PATH or JAVA_HOME. Fails with the advice to install Java.
Result<QString> findKeytool();

/// Returns a JKS keystore with a new RSA key and a self-signed certificate for `names`, which are
/// host names and IPv4 addresses. The keystore meets all requirements of the WSO2 products
/// (facts: vault, own keystore).
Result<QByteArray> generateKeystore(const QStringList &names, const QString &password);

/// Returns the JKS keystore with a new self-signed certificate for `names`. The key `alias` and the
/// certificate's subject stay the same.
Result<QByteArray> withRenewedCertificate(const QByteArray &keystore, const QString &alias,
                                          const QStringList &names, const QString &password);

/// Converts a PKCS #12 keystore to the JKS format. The entries and the password stay the same.
Result<QByteArray> convertedToJks(const QByteArray &keystore, const QString &password);

/// Returns true if the private key `alias` has the same `password` as its JKS keystore.
Result<bool> isPrivateKeyPasswordCorrect(const QByteArray &keystore, const QString &alias,
                                         const QString &password);

/// Returns the message for a password that does not open a keystore.
QString wrongKeystorePasswordMessage();

} // namespace das
