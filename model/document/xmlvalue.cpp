#include "document/xmlvalue.h"

#include "document/xmlescape.h"
#include "support/text.h"

namespace das {

namespace {

/// Returns the text spans inside a leaf element, leaving out comments and processing instructions.
/// For example, `<a>x<!-- c -->y</a>` gives the spans of "x" and "y".
QList<TextSpan> textSpans(const XmlFile &file, int element)
{
    const TextSpan content = file.index.element(element).content();
    QList<TextSpan> spans;
    qsizetype offset = content.begin;
    for (const XmlCommentOrInstruction &mark : file.index.commentsAndInstructions()) {
        if (mark.parent != element)
            continue;
        spans.append({offset, mark.span.begin});
        offset = mark.span.end;
    }
    spans.append({offset, content.end});
    return spans;
}

/// Chooses where to write an element's new value if comments split its text into several `spans`.
/// Returns the index of the first non-blank span, or of the last span if all are blank.
qsizetype valueSpanIndex(QStringView text, const QList<TextSpan> &spans)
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
                                       const SourceText &target)
{
    const XmlElement &leaf = file.index.element(element);
    if (!leaf.children.isEmpty())
        return fail(
            Text::tr("the element %1 contains elements; its text cannot be set").arg(leaf.name),
            file.source.file(), file.source.lineAt(leaf.startTag.begin));
    if (leaf.text == value)
        return QList<TextEdit>();
    const Result<QString> text = escapedXmlText(target, value);
    if (!text)
        return tl::unexpected(text.error());
    if (leaf.isSelfClosing()) {
        qsizetype begin = leaf.startTag.end - 2;
        while (file.source.text()[begin - 1].isSpace())
            --begin;
        return QList<TextEdit>{
            {{begin, leaf.startTag.end}, u'>' + *text + u"</"_s + leaf.name + u'>'}};
    }
    QList<TextEdit> edits;
    const QList<TextSpan> spans = textSpans(file, element);
    const qsizetype valueIndex = valueSpanIndex(file.source.text(), spans);
    for (qsizetype i = 0; i < spans.size(); ++i) {
        if (i == valueIndex)
            edits.append({spans[i], *text});
        else if (spans[i].begin < spans[i].end)
            edits.append({spans[i], {}});
    }
    return edits;
}

Result<QList<TextEdit>> setAttribute(const XmlFile &file, int element, const QString &name,
                                     const QString &value)
{
    const XmlElement &owner = file.index.element(element);
    const XmlAttribute *existing = owner.attribute(name);
    if (existing && existing->value == value)
        return QList<TextEdit>();
    const QChar quote = existing ? file.source.text()[existing->span.end - 1] : u'"';
    const Result<QString> text = escapedXmlAttribute(file.source, value, quote);
    if (!text)
        return tl::unexpected(text.error());
    if (existing)
        return QList<TextEdit>{{existing->valueSpan, *text}};
    const qsizetype offset = owner.attributes.isEmpty()
                                 ? owner.startTag.begin + 1 + owner.name.size()
                                 : owner.attributes.last().span.end;
    return QList<TextEdit>{{{offset, offset}, u' ' + name + u"=\""_s + *text + u'"'}};
}

} // namespace das
