#pragma once

/// \file
/// Tells the user what a node's Secure Vault does not protect. The review and the import show these
/// texts.

#include "base/pack/packsource.h"
#include "base/plan/clusterplan.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"

namespace das {

/// Returns true if a backup among a node's `files` has a password that the node has since moved
/// into Secure Vault.
bool doBackupsRevealVault(const ProductProfile &profile, const PackSource &files);

/// Returns the translated instruction for a node for which doBackupsRevealVault() is true.
QString plainBackupsAdvice();

/// Returns the translated notes for the review of `changes`, which start from `files`. There are
/// none if these files have no vault.
QStringList secureVaultNotes(const ProductProfile &profile, const ClusterPlan &plan,
                             const PackSource &files, const ChangeSet &changes);

/// Returns the translated steps that turn Secure Vault on, which DAS Setup does not do itself.
QString vaultSetupAdvice();

} // namespace das
