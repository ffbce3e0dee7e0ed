#pragma once

#include "base/document/planedit.h"

namespace das {

/// Decodes an XML file. The encoding comes from the byte order mark or the XML declaration, and
/// defaults to UTF-8. Fails if SourceText::decode() or XmlIndex::build() fails.
Result<SourceText> decodeXml(const QByteArray &bytes, const QString &file);
/// Implements planEdit() for XML files. Fails if the path is invalid or ambiguous, if a required
/// element is missing, or if the value cannot be written at that path.
Result<QList<TextEdit>> planXmlEdit(const SourceText &source, const EditOp &op);
/// Returns the attribute value or element text at `op.location`. The result is empty if the entry
/// is missing or the element has child elements. Fails if the path is invalid or ambiguous.
Result<QString> currentXmlValue(const SourceText &source, const EditOp &op);

/// Returns the attribute or the element at `op.location`, if there is one. The <value> of a Hadoop
/// property stands for the whole <property>. Fails if the path is invalid or ambiguous.
Result<std::optional<DocumentEntry>> findXmlEntry(const SourceText &source, const EditOp &op);

} // namespace das
