#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "profile/productprofile.h"
#include "support/result.h"

namespace das {

/// Extends `changes` so that cipher-text.properties contains the password of every Secure Vault
/// alias in cipher-tool.properties, and adds a note about the secrets that remain plain text.
///
/// Fails with file and line if ciphertool.sh would go wrong on the node. The tool aborts without
/// rolling back if an XPath matches nothing, and uses the alias itself as the password if none is
/// stored (facts: vault, ciphertool.sh).
Result<> addPasswordsToVault(const ProductProfile &profile, const PackSource &pack,
                             NodeChanges &changes);

/// Adds a note to `changes` that lists the secrets which remain plain text in the configuration
/// files. Use this function instead of addPasswordsToVault() if Secure Vault is already encrypted.
void addPlainTextSecretsNote(const ProductProfile &profile, const PackSource &pack,
                             NodeChanges &changes);

} // namespace das
