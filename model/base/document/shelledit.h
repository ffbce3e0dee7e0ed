#pragma once

#include "base/document/planedit.h"

namespace das {

/// Decodes a shell script as UTF-8. Fails if the bytes are not valid UTF-8.
/// Returns a script with one character for each byte. A shell does not decode it either, so its
/// comments may have any encoding. The functions below read and write values as UTF-8.
Result<SourceText> decodeShell(const QByteArray &bytes, const QString &file);
/// Implements planEdit() for shell scripts, which are patched line by line and never fully parsed.
///
/// Fails if the operation is neither Set nor JavaOption, if the variable or the java command is
/// missing, if the entry is duplicated, or if the value contains a line break. A heap size must be
/// valid and at least as large as -Xms.
Result<QList<TextEdit>> planShellEdit(const SourceText &source, const EditOp &op);
/// Returns the unquoted value of a variable or Java option, or an empty string if it is missing.
/// Fails if the entry is duplicated, the variable name is invalid or the java command is missing.
Result<QString> currentShellValue(const SourceText &source, const EditOp &op);

/// Returns the value of a variable, the maximum heap size or a whole Java option, if the script has
/// it. Fails in the same cases as currentShellValue().
Result<std::optional<DocumentEntry>> findShellEntry(const SourceText &source, const EditOp &op);

} // namespace das
