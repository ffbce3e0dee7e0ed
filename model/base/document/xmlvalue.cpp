#include "base/document/xmlvalue.h"

#include "base/document/xmlescape.h"
#include "base/support/text.h"

namespace das {

namespace {

/// Returns the text spans inside a leaf element, leaving out comments and processing instructions.
/// For example, `<a>x<!-- c -->y</a>` gives the spans of "x" and "y".
QList<TextSpan> textSpans(const XmlFile &file, int element)
{
    const TextSpan content = file.index.element(element).content();
    QList<TextSpan> spans;
    qsizetype offset = content.begin;
    for (const XmlCommentOrInstruction &commentOrInstruction :
         file.index.commentsAndInstructions()) {
        if (commentOrInstruction.parent != element)
            continue;
        spans.append({offset, commentOrInstruction.span.begin});
        offset = commentOrInstruction.span.end;
    }
    spans.append({offset, content.end});
    return spans;
}

/// Chooses where to write an element's new value if comments split its text into several `spans`.
/// Returns the index of the first non-blank span, or of the last span if all are blank.
qsizetype chooseSpanForValue(QStringView text, const QList<TextSpan> &spans)
{
    for (qsizetype i = 0; i < spans.size(); ++i) {
        const auto [begin, end] = spans[i];
        if (!text.sliced(begin, end - begin).trimmed().isEmpty())
            return i;
    }
    return spans.size() - 1;
}

} // namespace

Result<QList<TextEdit>> setElementText(const XmlFile &file, int element, const QString &value,
                                       const SourceText &targetFile)
{
    const XmlElement &leafElement = file.index.element(element);
    if (!leafElement.children.isEmpty())
        return fail(Text::tr("the element %1 contains elements; its text cannot be set")
                        .arg(leafElement.name),
                    file.source.file(), file.source.lineAt(leafElement.startTag.begin));
    if (leafElement.text == value)
        return QList<TextEdit>();
    const Result<QString> escapedText = escapedXmlText(targetFile, value);
    if (!escapedText)
        return std::unexpected(escapedText.error());
    if (leafElement.isSelfClosing())
        return QList<TextEdit>{fillSelfClosingElement(file, element, *escapedText)};
    QList<TextEdit> edits;
    const QList<TextSpan> spans = textSpans(file, element);
    const qsizetype targetSpanIndex = chooseSpanForValue(file.source.text(), spans);
    for (qsizetype i = 0; i < spans.size(); ++i) {
        if (i == targetSpanIndex)
            edits.append({spans[i], *escapedText});
        else if (spans[i].begin < spans[i].end)
            edits.append({spans[i], {}});
    }
    return edits;
}

Result<QList<TextEdit>> setAttribute(const XmlFile &file, int element, const QString &name,
                                     const QString &value)
{
    const XmlElement &owningElement = file.index.element(element);
    const XmlAttribute *existingAttribute = owningElement.attribute(name);
    if (existingAttribute && existingAttribute->value == value)
        return QList<TextEdit>();
    const QChar quote =
        existingAttribute ? file.source.text()[existingAttribute->span.end - 1] : u'"';
    const Result<QString> escapedText = escapedXmlAttribute(file.source, value, quote);
    if (!escapedText)
        return std::unexpected(escapedText.error());
    if (existingAttribute)
        return QList<TextEdit>{{existingAttribute->valueSpan, *escapedText}};
    const qsizetype offset = owningElement.attributes.isEmpty()
                                 ? owningElement.startTag.begin + 1 + owningElement.name.size()
                                 : owningElement.attributes.last().span.end;
    return QList<TextEdit>{{{offset, offset}, u' ' + name + u"=\""_s + *escapedText + u'"'}};
}

} // namespace das
