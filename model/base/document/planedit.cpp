#include "base/document/planedit.h"

#include "base/document/jsonedit.h"
#include "base/document/propertiesedit.h"
#include "base/document/shelledit.h"
#include "base/document/xmledit.h"
#include "base/document/xmlpath.h"
#include "base/support/log.h"
#include "base/support/text.h"

#include <QCache>

#include <array>

namespace das {

DAS_LOGGING_CATEGORY(lcDocument, "document")

namespace {

/// The functions that implement one file format. kFileFormatHandlers lists them in the order of
/// DocumentKind.
struct FileFormatHandler {
    Result<SourceText> (*decode)(const QByteArray &bytes, const QString &file);
    Result<QList<TextEdit>> (*planEdit)(const SourceText &source, const EditOp &op);
    Result<QString> (*readValue)(const SourceText &source, const EditOp &op);
    Result<std::optional<DocumentEntry>> (*findEntry)(const SourceText &source, const EditOp &op);
};

constexpr std::array kFileFormatHandlers{
    FileFormatHandler{decodeXml, planXmlEdit, currentXmlValue, findXmlEntry},
    FileFormatHandler{decodeProperties, planPropertiesEdit, currentPropertiesValue,
                      findPropertiesEntry},
    FileFormatHandler{decodeShell, planShellEdit, currentShellValue, findShellEntry},
    FileFormatHandler{decodeJsonDocument, planJsonEdit, currentJsonValue, findJsonEntry},
};

const FileFormatHandler &handlerForFormat(DocumentKind kind)
{
    return kFileFormatHandlers.at(static_cast<std::size_t>(kind));
}

/// Returns the comment that `edits` replace, if they apply `op` by uncommenting an entry.
QString uncommentedText(const SourceText &source, const EditOp &op, const QList<TextEdit> &edits)
{
    return op.verb == EditVerb::Uncomment && edits.size() == 1 &&
                   !edits.first().replacement.contains(u'\n')
               ? source.textAt(edits.first().span)
               : QString();
}

Result<QList<TextEdit>> planValue(DocumentKind kind, const SourceText &source, EditOp op,
                                  const QString &value)
{
    op.value = value;
    return planEdit(kind, source, op);
}

} // namespace

Result<SourceText> decodeDocument(DocumentKind kind, const QByteArray &bytes, const QString &file)
{
    if (bytes.size() > kMaxEditableFileBytes)
        return fail(
            Text::tr("is too long; the limit is %1 MB").arg(kMaxEditableFileBytes / 1024 / 1024),
            file);
    // Each step of a run asks for the documents that it needs, and most of them need the same ones.
    constexpr qsizetype kCapacityInBytes = 4 << 20;
    thread_local QCache<std::pair<QString, QByteArray>, SourceText> decoded(kCapacityInBytes);
    const std::pair<QString, QByteArray> key{QString::number(int(kind)) + u' ' + file, bytes};
    if (const SourceText *source = decoded.object(key))
        return *source;
    Result<SourceText> source = handlerForFormat(kind).decode(bytes, file);
    if (!source)
        return source;
    if (const qsizetype nulOffset = source->text().indexOf(QChar()); nulOffset >= 0)
        return fail(Text::tr("contains a NUL byte; it is not a text file"), file,
                    source->lineAt(nulOffset));
    decoded.insert(key, new SourceText(*source), bytes.size() + file.size());
    return source;
}

Result<QList<TextEdit>> planEdit(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    qCDebug(lcDocument) << "edit" << entryName(op);
    if (op.defaultValue == op.value) {
        const Result<QString> existingValue = currentValue(kind, source, op);
        if (existingValue && existingValue->isEmpty())
            return QList<TextEdit>();
    }
    return handlerForFormat(kind).planEdit(source, op);
}

Result<QByteArray> withEditApplied(DocumentKind kind, const QByteArray &bytes, const EditOp &op,
                                   const QString &file)
{
    const Result<SourceText> source = decodeDocument(kind, bytes, file);
    if (!source)
        return std::unexpected(source.error());
    return planEdit(kind, *source, op)
        .and_then([&source](const QList<TextEdit> &edits) { return source->withEdits(edits); })
        .transform([](const SourceText &edited) { return edited.bytes(); });
}

Result<QString> currentValue(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    return handlerForFormat(kind).readValue(source, op);
}

QString entryName(const EditOp &op)
{
    const Result<XmlPath> path =
        op.location.startsWith(u'/') ? parseXmlPath(op.location) : fail({});
    if (!path)
        return op.location;
    if (!path->attribute.isEmpty())
        return path->attribute;
    const XmlStep &step = path->steps.last();
    return step.predicates.isEmpty() ? step.name : step.predicates.first().value;
}

QString entryText(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    const std::optional<DocumentEntry> entry =
        handlerForFormat(kind).findEntry(source, op).value_or(std::nullopt);
    return entry ? source.textAt(entry->span) : QString();
}

Result<QList<TextEdit>> planRestore(DocumentKind kind, const SourceText &source,
                                    const SourceText &original, const EditOp &op)
{
    const Result<std::optional<DocumentEntry>> found = handlerForFormat(kind).findEntry(source, op);
    if (!found || !*found)
        return found.transform([](const auto & /*none*/) { return QList<TextEdit>(); });
    const DocumentEntry &entry = **found;

    // The edit fails on the original if another edit has added the surrounding element. That one
    // has brought its child elements, but no attribute that lacks an unset value.
    const Result<QList<TextEdit>> editsOfOriginal = planEdit(kind, original, op);
    if (!editsOfOriginal && !op.unsetValue && kind == DocumentKind::Xml &&
        !parseXmlPath(op.location).value_or(XmlPath()).attribute.isEmpty())
        return QList<TextEdit>{entry.removal};
    const QList<TextEdit> firstEdits = editsOfOriginal.value_or(QList<TextEdit>());
    if (firstEdits.isEmpty() && !op.unsetValue)
        return QList<TextEdit>();
    if (firstEdits.isEmpty())
        return op.unsetValue->isEmpty() ? QList<TextEdit>{entry.removal}
                                        : planValue(kind, source, op, *op.unsetValue);

    const QString text = entryText(kind, original, op);
    // The heap size is set as a value, so that it is checked against the script's -Xms.
    if (op.location == kMaxHeapJavaOption && !text.isEmpty())
        return planValue(kind, source, op, text);
    const QString restored = text.isEmpty() ? uncommentedText(original, op, firstEdits) : text;
    return QList<TextEdit>{restored.isEmpty() ? entry.removal : TextEdit{entry.span, restored}};
}

} // namespace das
