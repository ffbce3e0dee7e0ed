#pragma once

/// \file
/// Computes the file changes that install the cluster's keystore on a node and add its certificate
/// to the node's truststore. The related configuration edits are defined in
/// resources/profiles/parts/keystore.xml.

#include "base/pack/keystoreinspection.h"
#include "base/profile/templatevariables.h"
#include "setup/change/changeset.h"
#include "setup/change/nodefiles.h"
#include "setup/keys/plankeystore.h"

namespace das {

/// Returns the paths of the keystore and of the truststore that a deployment changes in a product
/// pack, relative to the installation folder.
QStringList deployedKeystorePaths(const ProductProfile &profile);

/// Returns true if the keystore edit `op` should be applied: the file at `path` contains the
/// setting, and Secure Vault does not override its value.
bool isKeystoreEditApplicable(const EditOp &op, const QString &path, DocumentKind kind,
                              PackFiles &files);

/// Returns true if `pack` has the keystore with the contents `keystore`.
bool isKeystoreInstalled(const ProductProfile &profile, const PackSource &pack,
                         const QByteArray &keystore);

/// Returns a translated sentence that says why `node` keeps the key that a deployment has given it,
/// or an empty string if it gets the plan's keystore.
QString reasonToKeepKey(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodeFiles &node);

/// Adds the keystore and the truststore to `changes`, unless the node has them already.
///
/// Fails if a file of the node cannot be read, or if Secure Vault has encrypted its passwords with
/// another key (facts: vault, new key).
Result<> addKeystoreFiles(const ProductProfile &profile, const PackSource &pack,
                          const PlanKeystore &key, const Password &password, ChangeSet &changes);

} // namespace das
