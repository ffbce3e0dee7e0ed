#pragma once

/// \file
/// Reads the keystore with the cluster's key pair, which a deployment installs on every node.

#include "base/pack/keystoreinspection.h"
#include "base/plan/clusterplan.h"
#include "base/support/result.h"

namespace das {

inline constexpr QLatin1StringView kKeystoreSettingPath{"security/keystore"};

/// The contents of the plan's keystore file, and the result of inspecting it.
struct PlanKeystore {
    QByteArray bytes;
    /// The keystore's key aliases and certificate. The certificate is missing if the keystore is a
    /// PKCS #12 file whose password is unknown.
    KeystoreInspectionResult inspection;

    /// Returns the certificate that clients import: that of the signing key, or else the server's.
    std::optional<ServerCertificate> certificateToTrust() const
    {
        return signingCertificate(bytes, inspection.alias).or_else([this] {
            return inspection.certificate;
        });
    }
};

/// Reads the keystore file that `plan` names. The plan must have one. Fails if the file is
/// unreadable, if `password` is wrong, or if a server could not use it. An empty password is not
/// tried.
Result<PlanKeystore> readPlanKeystore(const ClusterPlan &plan, const QString &password);

} // namespace das
