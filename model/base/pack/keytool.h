#pragma once

/// \file
/// Runs Java's keytool to convert a keystore, and to renew a self-signed certificate. The functions
/// take and return the contents of keystores, not paths, so a failure leaves no file behind.
/// Passwords are passed to keytool in an environment variable, which other users cannot read. Each
/// function blocks for about a second, and fails if keytool is missing.

#include "base/support/result.h"

#include <QByteArray>
#include <QStringList>

namespace das {

/// Returns the path of keytool, which is searched for in PATH and then in JAVA_HOME. Fails if
/// keytool is not found. The error message tells the user to install Java.
Result<QString> findKeytool();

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

/// Returns the message for a password that does not open a keystore.
QString wrongKeystorePasswordMessage();

} // namespace das
