#pragma once

/// \file
/// Provides the commands and paragraphs about Secure Vault for the runbook and a bundle's README.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QString>

namespace das {

/// Returns the shell command that encrypts the passwords in the installation folder `home`, which
/// must already be quoted. The command changes the directory first, because ciphertool.sh works on
/// the current folder (facts: vault, ciphertool.sh).
QString cipherToolCommand(const ProductProfile &profile, const QString &home);

/// Returns Markdown paragraphs that explain cipherToolCommand(), or an empty string if the plan
/// does not use Secure Vault (facts: vault, ciphertool.sh).
QString secureVaultEncryptionText(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns Markdown that explains how to provide the keystore password for each start, or an empty
/// string if the plan does not use Secure Vault (facts: vault, start).
QString secureVaultStartInstructions(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the note that `node.sh undo` needs --force, or an empty string if the plan does not use
/// Secure Vault.
QString secureVaultUndoNote(const ClusterPlan &plan);

} // namespace das
