#pragma once

/// \file
/// Splits the input of a fuzz target for an editor into an edit and a file. The input begins with
/// the texts of the edit, each terminated by a backslash and any other character. The file follows.
/// The last bytes are the choices, in reverse order.

#include "document/planedit.h"

#include <fuzzer/FuzzedDataProvider.h>

#include <QString>

#include <optional>

namespace das::fuzz {

/// Takes a text from the fuzzer's input. Depending on the input, the text gets a suffix of
/// characters that are difficult to escape in a configuration file.
QString takeValue(FuzzedDataProvider &input);

/// Consumes a text of at most 40 bytes.
QString takeName(FuzzedDataProvider &input);

/// Consumes one byte, and returns an index below `count`, or 0 if `count` is 0.
qsizetype takeChoice(FuzzedDataProvider &input, qsizetype count);

/// Consumes the remaining input as a file. Returns std::nullopt if it is not a valid file of that
/// kind. Aborts if encoding the decoded file gives other bytes.
std::optional<SourceText> takeFile(FuzzedDataProvider &input, DocumentKind kind);

/// Applies the edit, and aborts if the result violates an invariant of support/editlaws.h. Returns
/// an error if the editor refuses the edit.
Result<SourceText> applyAndVerifyEdit(DocumentKind kind, const SourceText &source,
                                      const EditOp &op);

} // namespace das::fuzz
