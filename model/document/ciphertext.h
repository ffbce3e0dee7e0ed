#pragma once

#include "document/planedit.h"

namespace das {

/// Returns the edits that store a password in Secure Vault's cipher-text.properties.
///
/// The password is written in square brackets. ciphertool.sh later replaces it with cipher text
/// that depends on the node's keystore (facts: vault, secure vault), so an encrypted entry is never
/// changed. Fails if the password is empty or contains `]`, or if planPropertiesEdit() fails.
Result<QList<TextEdit>> planCipherTextEdit(const SourceText &source, const EditOp &op);
/// Returns the password stored under the alias `op.location`, or its cipher text if it has been
/// encrypted. Returns an empty string if the alias is missing, and never fails.
Result<QString> currentCipherText(const SourceText &source, const EditOp &op);

/// Returns true if ciphertool.sh has encrypted the password of this alias.
bool isEncrypted(const SourceText &source, const QString &alias);
/// Returns true if ciphertool.sh has encrypted at least one password in the file.
bool isEncrypted(const SourceText &source);

} // namespace das
