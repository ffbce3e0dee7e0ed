#pragma once

/// \file
/// Creates and renews the cluster's key pair, for `das-setup keys` and for the window.

#include "pack/keystore.h"
#include "plan/clusterplan.h"
#include "support/result.h"

class QDir;

namespace das {

/// Makes the path of the plan's keystore absolute. `planFolder` contains the plan file.
void resolveKeystorePath(ClusterPlan &plan, const QDir &planFolder);
/// Makes the absolute path of the plan's keystore relative if the keystore is in `planFolder`, so
/// that the folder can be moved.
void relativizeKeystorePath(ClusterPlan &plan, const QDir &planFolder);

/// Returns every host name and address by which clients reach a node, or by which a server calls
/// itself (facts: vault, certificate names). The first one is the certificate's common name.
QStringList certificateNames(const ClusterPlan &plan);

/// Returns true if keytool accepts `name` for a certificate. It rejects underscores, for example.
bool isValidCertificateName(const QString &name);

/// Returns the names that a renewal would add to `certificate`. If an authority has issued it, the
/// function leaves out the names that authorities do not certify and that the servers do not need.
QStringList namesMissingFrom(const ServerCertificate &certificate, const ClusterPlan &plan);

/// Returns the path of the file with the certificate of a keystore, such as
/// "orders-certificate.pem" for "orders.jks".
QString certificateFileOf(const QString &keystore);

/// Returns the command that makes a publisher trust the certificate in `certificateFile`.
QString certificateImportCommand(const ClusterPlan &plan, const QString &certificateFile);

enum class CertificateRenewal : quint8 { Keep, Renew };

/// A keystore in the JKS format, whose certificate is in certificateFileOf().
struct KeyPair {
    QString keystore; ///< The absolute path, which the caller must enter in the plan.
    ServerCertificate certificate;
};

/// Makes sure that the plan has a key pair, and writes its certificate file.
///
/// If the plan has no keystore, one is created beside `planFile`. A PKCS #12 keystore is copied
/// there in the JKS format. No existing key is ever replaced. A renewed certificate keeps its key
/// and its names, and gets the names that the plan has added.
///
/// The function runs keytool, and blocks for a few seconds. It fails without changing a keystore if
/// keytool is missing, if readClusterKey() fails, or if a certificate of an authority is to be
/// renewed.
Result<KeyPair> provideKeyPair(const ClusterPlan &plan, const QString &planFile,
                               const QString &password, CertificateRenewal renewal);

/// Returns the advice for a certificate that expires or lacks a name.
QString renewalInstruction(const ServerCertificate &certificate);

} // namespace das
