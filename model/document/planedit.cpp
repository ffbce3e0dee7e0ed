#include "document/planedit.h"

#include "document/ciphertext.h"
#include "document/jsonedit.h"
#include "document/propertiesedit.h"
#include "document/shelledit.h"
#include "document/xmledit.h"
#include "support/text.h"

#include <array>

namespace das {

namespace {

/// The functions that implement one file format. kFileFormatHandlers lists them in the order of
/// DocumentKind.
struct FileFormatHandler {
    Result<SourceText> (*decode)(const QByteArray &bytes, const QString &file);
    Result<QList<TextEdit>> (*planEdit)(const SourceText &source, const EditOp &op);
    Result<QString> (*readValue)(const SourceText &source, const EditOp &op);
};

constexpr std::array kFileFormatHandlers{
    FileFormatHandler{decodeXml, planXmlEdit, currentXmlValue},
    FileFormatHandler{decodeProperties, planPropertiesEdit, currentPropertiesValue},
    FileFormatHandler{decodeShell, planShellEdit, currentShellValue},
    FileFormatHandler{decodeProperties, planCipherTextEdit, currentCipherText},
    FileFormatHandler{decodeJsonDocument, planJsonEdit, currentJsonValue},
};

const FileFormatHandler &handlerForFormat(DocumentKind kind)
{
    return kFileFormatHandlers.at(static_cast<std::size_t>(kind));
}

} // namespace

Result<SourceText> decodeDocument(DocumentKind kind, const QByteArray &bytes, const QString &file)
{
    if (bytes.size() > kMaxEditableFileBytes)
        return fail(
            Text::tr("is too long; the limit is %1 MB").arg(kMaxEditableFileBytes / 1024 / 1024),
            file);
    Result<SourceText> source = handlerForFormat(kind).decode(bytes, file);
    if (!source)
        return source;
    if (const qsizetype nulOffset = source->text().indexOf(QChar()); nulOffset >= 0)
        return fail(Text::tr("contains a NUL byte; it is not a text file"), file,
                    source->lineAt(nulOffset));
    return source;
}

Result<QList<TextEdit>> planEdit(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    if (op.defaultValue == op.value) {
        const Result<QString> existingValue = currentValue(kind, source, op);
        if (existingValue && existingValue->isEmpty())
            return QList<TextEdit>();
    }
    return handlerForFormat(kind).planEdit(source, op);
}

Result<QString> currentValue(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    return handlerForFormat(kind).readValue(source, op);
}

} // namespace das
