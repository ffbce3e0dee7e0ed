#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "profile/productprofile.h"
#include "support/result.h"

namespace das {

/// Puts the password that stands where an alias of cipher-tool.properties leads, once `changes` are
/// made to `pack`, into cipher-text.properties. Fails, naming file and line, where ciphertool.sh
/// would not go through on the node: it takes every alias and stops half way, with nothing undone,
/// at one whose XPath finds nothing; an alias without a stored password becomes the password itself
/// (facts: vault, ciphertool.sh).
Result<> storePasswords(const ProductProfile &profile, const PackSource &pack,
                        NodeChanges &changes);

/// Only the note of that, for a vault that is encrypted already and stays as it is.
void notePlainSecrets(const ProductProfile &profile, const PackSource &pack, NodeChanges &changes);

} // namespace das
