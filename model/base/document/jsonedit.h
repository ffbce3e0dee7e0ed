#pragma once

#include "base/document/planedit.h"

namespace das {

/// A string, number, boolean or null in a JSON file.
struct JsonLeaf {
    /// The keys and array indexes that lead to the value, such as "/host/port" or "/designers/0".
    QString path;
    QString text;  ///< The value, without quotes and unescaped.
    TextSpan span; ///< The span of the value, including its quotes.
};

/// Decodes a JSON file as UTF-8, and fails if it is not valid JSON.
Result<SourceText> decodeJsonDocument(const QByteArray &bytes, const QString &file);
/// Returns all values in file order. `source` must come from decodeJsonDocument().
QList<JsonLeaf> parseJsonLeaves(const SourceText &source);
/// Returns the value at `path`, or std::nullopt if there is none. If a key is repeated, the last
/// value counts, as in JavaScript.
std::optional<JsonLeaf> findJsonLeaf(const SourceText &source, const QString &path);
/// Implements planEdit() for JSON files. The new value is written as a string. Fails if the
/// operation is not Set, or if the file has no value at `op.location`.
Result<QList<TextEdit>> planJsonEdit(const SourceText &source, const EditOp &op);
/// Returns the value at `op.location`, or an empty string if it is missing. Never fails.
Result<QString> currentJsonValue(const SourceText &source, const EditOp &op);

/// Returns the value at `op.location`, if there is one. Its removal leaves an empty string.
Result<std::optional<DocumentEntry>> findJsonEntry(const SourceText &source, const EditOp &op);

} // namespace das
