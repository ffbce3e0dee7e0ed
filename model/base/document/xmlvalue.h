#pragma once

#include "base/document/xmlfragment.h"

namespace das {

/// Returns the edits that set the text of a leaf element and preserve the comments inside it.
///
/// `targetFile` is the file whose encoding and line breaks are used. Fails if the element has child
/// elements or if `value` contains a character that XML does not allow.
Result<QList<TextEdit>> setElementText(const XmlFile &file, int element, const QString &value,
                                       const SourceText &targetFile);

/// Returns the edits that set an attribute. A new attribute is added after the existing ones. Fails
/// if `value` contains a character that XML does not allow.
Result<QList<TextEdit>> setAttribute(const XmlFile &file, int element, const QString &name,
                                     const QString &value);

} // namespace das
