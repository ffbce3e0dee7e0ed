#pragma once

#include "document/planedit.h"

namespace das {

/// Returns the edits that write `alias=[password]` into Secure Vault's cipher-text.properties.
///
/// An entry that is already encrypted is left unchanged, because its cipher text depends on the
/// node's keystore (facts: vault, secure vault).
///
/// Fails if the password is empty or contains `]`, or if planPropertiesEdit() fails.
Result<QList<TextEdit>> planCipherTextEdit(const SourceText &source, const EditOp &op);
/// Returns the password stored under the alias `op.location`, or its cipher text if it has been
/// encrypted. Returns an empty string if the alias is missing, and never fails.
Result<QString> currentCipherText(const SourceText &source, const EditOp &op);

/// Returns true if ciphertool.sh has encrypted the password of this alias.
bool isEncrypted(const SourceText &source, const QString &alias);
/// Returns true if ciphertool.sh has encrypted at least one password in the file.
bool isEncrypted(const SourceText &source);

} // namespace das
