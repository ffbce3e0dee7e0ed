#pragma once

/// \file
/// Creates and renews the cluster's key pair, for `das-setup keys` and for the window.

#include "base/pack/keystore.h"
#include "base/plan/clusterplan.h"
#include "base/support/result.h"

class QDir;

namespace das {

/// Makes the absolute path of the plan's keystore relative if the keystore is in `planFolder`, so
/// that the folder can be moved.
void relativizeKeystorePath(ClusterPlan &plan, const QDir &planFolder);

/// Returns every host name and address by which clients reach a node, or by which a server calls
/// itself (facts: vault, certificate names). The first one is the certificate's common name.
QStringList certificateNames(const ClusterPlan &plan);

/// Returns true if a certificate can have the host name `name`. Java rejects underscores,
/// for example.
bool isValidCertificateName(const QString &name);

/// Returns the plan's host names and addresses that `certificate` does not cover. If a certificate
/// authority issued the certificate, IP addresses are not required, because authorities do not
/// certify them. In that case, "localhost" is not required either if the plan has a load balancer.
QStringList hostNamesMissingFromCertificate(const ServerCertificate &certificate,
                                            const ClusterPlan &plan);

/// Returns the path of the PEM file that has the certificate for the clients of a keystore, such as
/// "orders-certificate.pem" for "orders.jks".
QString certificatePathForKeystore(const QString &keystore);

/// Returns the path of the key that signs a keystore's certificate, such as "orders-signing.key".
QString signingKeyPathForKeystore(const QString &keystore);

/// Returns the keytool command that imports `certificateFile` into the truststore of a client that
/// publishes events.
QString certificateImportCommand(const ClusterPlan &plan, const QString &certificateFile);

enum class CertificateRenewal : quint8 { Keep, Renew };

/// The cluster's keystore in the JKS format and its certificate.
struct KeyPair {
    /// The absolute path of the keystore, which the caller must store in the plan.
    QString keystore;
    ServerCertificate certificate;
};

/// Makes sure that the plan has a key pair, and writes its certificate file.
///
/// If the plan has no keystore, one is created next to `planFile`. If the plan's keystore has the
/// PKCS #12 format, a JKS copy is saved next to `planFile`. An existing private key is never
/// replaced. Renewing a certificate keeps its host names and adds the plan's new host names.
///
/// If the signing key is not beside the keystore, a renewal creates another one, which the clients
/// must then import.
///
/// A conversion and the renewal of a self-signed certificate run keytool, and fail without it. The
/// function also fails if readPlanKeystore() does, if a file cannot be written, or if it is asked
/// to renew the certificate of a foreign authority, or in the keystore of another cluster;
/// `knownPlanFiles` is passed to findOtherUserOfKeystore(). A failure leaves the existing keystore
/// unchanged.
Result<KeyPair> ensureKeyPairExists(const ClusterPlan &plan, const QString &planFile,
                                    const QString &password, CertificateRenewal renewal,
                                    const QStringList &knownPlanFiles = {});

/// Fails if the plan of another cluster names the keystore of `plan`, which then must not change.
Result<> checkKeystoreIsNotShared(const ClusterPlan &plan, const QString &planFile,
                                  const QStringList &knownFiles = {});

/// Returns instructions for giving a cluster another key pair.
QString newKeyPairAdvice();

/// Saves a JKS `keystore` that was read from a node, and writes its certificate file. It gets the
/// plan's path if that file is missing or the same, and otherwise a new name next to `planFile`.
/// Fails if a file cannot be written.
Result<KeyPair> saveKeystoreOfNodes(const ClusterPlan &plan, const QString &planFile,
                                    const QByteArray &keystore);

/// Returns instructions for replacing a certificate that is about to expire or lacks a host name.
QString certificateRenewalAdvice(const ServerCertificate &certificate);

/// Returns instructions for giving the cluster its own key pair.
QString keyPairCreationAdvice();

} // namespace das
