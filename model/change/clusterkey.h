#pragma once

/// \file
/// Adds the cluster's keystore, and a truststore that accepts its certificate, to the changes of a
/// node. resources/profiles/parts/keystore.xml has the edits that go with them.

#include "change/nodechanges.h"
#include "pack/keystoresurvey.h"
#include "profile/facts.h"

namespace das {

/// The start of a text that stands in for a password that is not known yet. Such a text cannot open
/// a keystore, so it is not tested.
inline constexpr QLatin1StringView kPasswordPlaceholderStart{"@das-setup:"};

/// The keystore that a plan names.
struct ClusterKey {
    QByteArray bytes;
    /// Has no certificate if the format is PKCS #12 and the password is not known.
    KeystoreSurvey survey;
};

/// Reads the keystore of `plan`, which must have one. Fails if it is unreadable, if its password in
/// `secrets` is wrong, or if it has a defect that would stop a server or Secure Vault.
Result<ClusterKey> readClusterKey(const ClusterPlan &plan, const Secrets &secrets);

/// Returns the paths of the keystore and of the truststore that a deployment changes in a product
/// pack, relative to the installation folder.
QStringList deployedKeystorePaths(const ProductProfile &profile);

/// Returns true if the file at `path` has the setting that `op` changes, and Secure Vault does not
/// override it.
bool isKeyEditApplicable(const EditOp &op, const QString &path, DocumentKind kind,
                         PackFiles &files);

/// Adds the keystore and the truststore to `changes`, unless the node has them already.
///
/// Fails if a file of the node cannot be read, or if Secure Vault has encrypted its passwords with
/// another key (facts: vault, new key).
Result<> addKeystoreFiles(const ProductProfile &profile, const PackSource &pack,
                          const ClusterKey &key, const Secrets &secrets, NodeChanges &changes);

} // namespace das
