#pragma once

/// \file
/// Creates the cluster's keys and certificates. The signing key is a certificate authority that
/// stays beside the plan. The nodes get only a server key, which cannot sign for another host.
/// Clients trust the signing key, and so accept a renewed certificate (facts: vault, renewed
/// certificate). The functions take and return the contents of files.
#include "base/support/result.h"

#include <QByteArray>
#include <QStringList>

namespace das {

/// The number of days for which a created or renewed certificate is valid. Apple's operating
/// systems reject certificates with a longer validity.
inline constexpr int kCertificateValidityDays = 825;

/// Returns a new private key and its self-signed certificate in the PEM format.
Result<QByteArray> generateSigningKey();

/// Returns a JKS keystore with a new RSA key, and a certificate of `signingKey` for `names`, which
/// are host names and IPv4 addresses. The keystore meets all requirements of the WSO2 products
/// (facts: vault, own keystore). Fails if `signingKey` is damaged.
Result<QByteArray> generateKeystore(const QStringList &names, const QString &password,
                                    const QByteArray &signingKey);

/// Returns the JKS `keystore`, in which the key `alias` has a new certificate of `signingKey` for
/// `names`. Fails if `signingKey` is damaged, or if the keystore lacks that key.
Result<QByteArray> withReissuedCertificate(const QByteArray &keystore, const QString &alias,
                                           const QStringList &names, const QString &password,
                                           const QByteArray &signingKey);

} // namespace das
