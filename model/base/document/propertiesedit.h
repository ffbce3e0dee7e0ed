#pragma once

#include "base/document/planedit.h"

namespace das {

/// One entry of a Java properties file, unescaped. If a key occurs twice, Java uses the last entry.
struct Property {
    QString key;
    QString value;
    QString separator;   ///< The characters between key and value, exactly as written.
    qsizetype begin = 0; ///< The offset of the key in the file's text.
    TextSpan valueSpan;  ///< The span of the value, including any continuation lines.
};

/// Decodes a Java properties file as ISO-8859-1. The functions in this header follow the rules of
/// java.util.Properties.load(), which also apply to spark-defaults.conf.
///
/// Fails if SourceText::decode() rejects the bytes.
Result<SourceText> decodeProperties(const QByteArray &bytes, const QString &file);
/// Implements planEdit() for properties files. Fails if the operation is neither Set nor Uncomment,
/// if the key is empty or duplicated, or if Set does not find the key.
Result<QList<TextEdit>> planPropertiesEdit(const SourceText &source, const EditOp &op);
/// Returns the last value of the key `op.location`, or an empty string if it is missing. Never
/// fails.
Result<QString> currentPropertiesValue(const SourceText &source, const EditOp &op);
/// Returns all entries of the properties file in file order.
QList<Property> parseProperties(const SourceText &source);

/// Returns the entry with the key `op.location`, if there is one. Fails if the key is duplicated.
Result<std::optional<DocumentEntry>> findPropertiesEntry(const SourceText &source,
                                                         const EditOp &op);

} // namespace das
