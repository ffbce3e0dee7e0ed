#pragma once

#include "change/changeset.h"
#include "pack/packsource.h"
#include "profile/productprofile.h"
#include "support/result.h"

namespace das {

/// Extends `changes` so that the passwords are copied into Secure Vault's cipher-text.properties,
/// where WSO2's ciphertool.sh later encrypts them. Also notes which secrets remain plain text.
///
/// Fails if an alias has no password or points to no XML element. These cases are checked here
/// because ciphertool.sh would encrypt a wrong password or abort halfway
/// (facts: vault, ciphertool.sh).
Result<> addPasswordsToVault(const ProductProfile &profile, const PackSource &pack,
                             ChangeSet &changes);

/// Adds a note to `changes` that lists the secrets which remain plain text in the configuration
/// files. Use this function instead of addPasswordsToVault() if Secure Vault is already encrypted.
void addPlainTextSecretsNote(const ProductProfile &profile, const PackSource &pack,
                             ChangeSet &changes);

} // namespace das
