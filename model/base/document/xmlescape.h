#pragma once

#include "base/document/sourcetext.h"
#include "base/support/result.h"

#include <QString>
#include <QStringView>

namespace das {

/// Escapes `value` for use as element text in the file `targetFile`. Fails if it contains a
/// character that XML 1.0 does not allow.
Result<QString> escapedXmlText(const SourceText &targetFile, QStringView value);

/// Escapes `value` for use in an attribute that is delimited by `quote` in the file `targetFile`.
/// Fails if it contains a character that XML 1.0 does not allow.
Result<QString> escapedXmlAttribute(const SourceText &targetFile, QStringView value, QChar quote);

/// Converts `markup` to the line breaks of `targetFile`, and writes characters that the target's
/// encoding lacks as character references. Fails if such a character is in a name, a comment, a
/// processing instruction or a CDATA section, where references are not recognized.
Result<QString> adaptToFileEncodingAndNewlines(const SourceText &targetFile, const QString &markup);

} // namespace das
