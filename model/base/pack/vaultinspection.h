#pragma once

/// \file
/// Finds out whether an installation has Secure Vault, WSO2's encrypted password store
/// (facts: vault, secure vault). DAS Setup never creates a vault or changes its entries.

#include "base/pack/packfiles.h"

namespace das {

/// Returns the path of cipher-text.properties, relative to the installation folder.
QString vaultFilePath(const ProductProfile &profile);

/// Returns true if ciphertool.sh has encrypted at least one password in cipher-text.properties.
bool isVaultEncrypted(const ProductProfile &profile, PackFiles &files);

/// Returns true if the vault is encrypted, or if a datasource takes its password from a vault.
bool hasSecureVault(const ProductProfile &profile, PackFiles &files);

} // namespace das
