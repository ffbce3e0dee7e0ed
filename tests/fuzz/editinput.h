#pragma once

/// \file
/// Helpers for the fuzz targets that edit configuration files. They split the fuzzer's input into
/// three parts. First come the strings of the edit; each ends with a backslash and any other
/// character. The content of the file to edit follows. The last bytes are read backwards by
/// takeChoice(), for example to select the kind of edit.

#include "base/document/planedit.h"

#include <fuzzer/FuzzedDataProvider.h>

#include <QString>

#include <optional>

namespace das::fuzz {

/// Takes a text from the fuzzer's input. Depending on the input, the text gets a suffix of
/// characters that are difficult to escape in a configuration file.
QString takeValue(FuzzedDataProvider &input);

/// Takes a string of at most 40 bytes from the fuzzer's input, for use as a name in an edit.
QString takeName(FuzzedDataProvider &input);

/// Consumes one byte, and returns an index below `count`, or 0 if `count` is 0.
qsizetype takeChoice(FuzzedDataProvider &input, qsizetype count);

/// Decodes the rest of the fuzzer's input as a configuration file in the format `kind`. Returns
/// std::nullopt if that fails. Aborts if converting the text back to bytes does not reproduce the
/// input.
std::optional<SourceText> takeFile(FuzzedDataProvider &input, DocumentKind kind);

/// Applies the edit, and aborts if the result violates an invariant of support/editlaws.h. Returns
/// an error if the editor refuses the edit.
Result<SourceText> applyAndVerifyEdit(DocumentKind kind, const SourceText &source,
                                      const EditOp &op);

} // namespace das::fuzz
