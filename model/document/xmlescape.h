#pragma once

#include "document/sourcetext.h"
#include "support/result.h"

#include <QString>
#include <QStringView>

namespace das {

/// Escapes `value` for use as element text in the file `target`. Fails if it contains a character
/// that XML 1.0 does not allow.
Result<QString> escapedXmlText(const SourceText &target, QStringView value);

/// Escapes `value` for use in an attribute that is delimited by `quote` in the file `target`. Fails
/// if it contains a character that XML 1.0 does not allow.
Result<QString> escapedXmlAttribute(const SourceText &target, QStringView value, QChar quote);

/// Converts `markup` to the line breaks of `target`, and writes characters that the target's
/// encoding lacks as character references. Fails if such a character is in a name, a comment, a
/// processing instruction or a CDATA section, where references are not recognized.
Result<QString> encodableMarkup(const SourceText &target, const QString &markup);

} // namespace das
