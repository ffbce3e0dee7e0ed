#include "base/document/xmlfragment.h"

#include "base/document/textlines.h"
#include "base/document/xmlescape.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kFragmentIndentWidth = 4; // The spaces per nesting level in a fragment.
constexpr auto kDefaultIndentStep = "    "_L1;

QString lineIndentation(const XmlFile &file, int element)
{
    return indentationAt(file.source.text(), file.index.element(element).startTag.begin).toString();
}

bool hasOwnLine(const XmlFile &file, int element)
{
    return startsLine(file.source.text(), file.index.element(element).startTag.begin);
}

/// Returns how much deeper than `outerIndent` the line at `offset` is indented. For example, the
/// result is two spaces if the line has six and `outerIndent` has four.
///
/// The result is empty if other text precedes `offset` on the line, or if the line does not begin
/// with `outerIndent`.
QString additionalIndentationAt(const XmlFile &file, qsizetype offset, const QString &outerIndent)
{
    const QStringView innerIndent = indentationAt(file.source.text(), offset);
    return startsLine(file.source.text(), offset) && innerIndent.startsWith(outerIndent)
               ? innerIndent.sliced(outerIndent.size()).toString()
               : QString();
}

/// Returns the whitespace by which child elements or comments are indented relative to `parent`, or
/// an empty string if none of them is indented.
QString indentStepInside(const XmlFile &file, int parent)
{
    const QString parentIndent = lineIndentation(file, parent);
    QString indentStep;
    for (const int child : file.index.element(parent).children) {
        indentStep =
            additionalIndentationAt(file, file.index.element(child).startTag.begin, parentIndent);
        if (!indentStep.isEmpty())
            return indentStep;
    }
    for (const XmlCommentOrInstruction &commentOrInstruction :
         file.index.commentsAndInstructions()) {
        if (commentOrInstruction.parent == parent && indentStep.isEmpty())
            indentStep =
                additionalIndentationAt(file, commentOrInstruction.span.begin, parentIndent);
    }
    return indentStep;
}

/// Returns the whitespace that one nesting level adds inside `element`. If the element has no
/// indented content, its nearest ancestor with such content is used.
QString nearestIndentStep(const XmlFile &file, int element)
{
    for (int id = element; id >= 0; id = file.index.element(id).parent) {
        if (QString indentStep = indentStepInside(file, id); !indentStep.isEmpty())
            return indentStep;
    }
    return kDefaultIndentStep;
}

/// Returns the indentation for a new child of `parent`. It matches the preceding sibling if that
/// sibling starts its own line.
Indentation childIndentation(const XmlFile &file, int parent, int previousSibling)
{
    const QList<int> &children = file.index.element(parent).children;
    const int sibling =
        previousSibling < 0 && !children.isEmpty() ? children.last() : previousSibling;
    const QString indentStep = nearestIndentStep(file, parent);
    if (sibling >= 0 && hasOwnLine(file, sibling))
        return {lineIndentation(file, sibling), indentStep};
    return {lineIndentation(file, parent) + indentStep, indentStep};
}

/// Returns the indentation of `element` in characters. The end tag is measured if it starts a line,
/// because the start tag of a fragment may have lost its indentation.
qsizetype elementIndentWidth(const XmlFile &fragment, int element)
{
    const QStringView text = fragment.source.text();
    const XmlElement &root = fragment.index.element(element);
    const qsizetype end = root.endTag.begin;
    return indentationAt(text, startsLine(text, end) ? end : root.startTag.begin).size();
}

/// Returns true if the line at `offset` is inside an attribute value or the text of a leaf element.
/// Such a line must not be reindented.
bool isInsideXmlValue(const XmlFile &fragment, qsizetype offset)
{
    const QList<XmlElement> &elements = fragment.index.elements();
    // Find the last XML element that starts at or before `offset`. Only that element can have a
    // value at `offset`.
    auto followingElement = std::upper_bound(elements.cbegin(), elements.cend(), offset,
                                             [](qsizetype position, const XmlElement &candidate) {
                                                 return position < candidate.startTag.begin;
                                             });
    if (followingElement == elements.cbegin())
        return false;
    const XmlElement &element = *std::prev(followingElement);
    if (std::ranges::any_of(element.attributes, [offset](const XmlAttribute &attribute) {
            return attribute.valueSpan.begin <= offset && offset <= attribute.valueSpan.end;
        }))
        return true;
    return element.children.isEmpty() && element.content().begin <= offset &&
           offset <= element.content().end && !element.text.trimmed().isEmpty();
}

/// Returns the offset at which to insert an element after `sibling`. A trailing comment on the
/// same line is skipped, so that the comment stays next to `sibling`.
qsizetype insertionOffsetAfter(const XmlFile &file, int sibling)
{
    const QStringView text = file.source.text();
    const XmlElement &element = file.index.element(sibling);
    const qsizetype end = lineEnd(text, element.endTag.end);
    qsizetype position = element.endTag.end;
    for (const XmlCommentOrInstruction &commentOrInstruction :
         file.index.commentsAndInstructions()) {
        if (commentOrInstruction.parent == element.parent &&
            commentOrInstruction.span.begin >= position && commentOrInstruction.span.end <= end &&
            text.sliced(position, commentOrInstruction.span.begin - position).trimmed().isEmpty())
            position = commentOrInstruction.span.end;
    }
    return text.sliced(position, end - position).trimmed().isEmpty() ? position
                                                                     : element.endTag.end;
}

/// Returns the edit that appends `insertedMarkup`, which must begin with a line break, to the
/// content of `parent`. Fails if `parent` contains only text.
Result<QList<TextEdit>> appendInsideElement(const XmlFile &file, int parent,
                                            const QString &insertedMarkup)
{
    const QStringView text = file.source.text();
    const XmlElement &element = file.index.element(parent);
    const QString whitespaceBeforeEndTag = file.source.newline() + lineIndentation(file, parent);
    if (element.isSelfClosing())
        return QList<TextEdit>{
            fillSelfClosingElement(file, parent, insertedMarkup + whitespaceBeforeEndTag)};
    if (element.children.isEmpty() && !element.text.trimmed().isEmpty())
        return fail(
            Text::tr("the element %1 contains text; elements cannot be added").arg(element.name),
            file.source.file(), file.source.lineAt(element.startTag.begin));
    qsizetype position = element.content().end;
    while (position > element.content().begin && text[position - 1].isSpace())
        --position;
    const bool isEndTagOnOwnLine =
        text.sliced(position, element.content().end - position).contains(u'\n');
    return QList<TextEdit>{
        {{position, position},
         isEndTagOnOwnLine ? insertedMarkup : insertedMarkup + whitespaceBeforeEndTag}};
}

/// Returns the text edit that inserts `items` as child elements of the XML element `parent`, each
/// on its own line. `markupOf` returns the indented XML of one item.
Result<QList<TextEdit>> insertOnSeparateLines(const XmlFile &file, int parent, int previousSibling,
                                              const auto &items, const auto &markupOf)
{
    QString insertedMarkup;
    const Indentation indentation = childIndentation(file, parent, previousSibling);
    for (const auto &item : items) {
        const Result<QString> markup = markupOf(item, indentation);
        if (!markup)
            return std::unexpected(markup.error());
        insertedMarkup += file.source.newline() + indentation.prefix + *markup;
    }
    if (previousSibling < 0)
        return appendInsideElement(file, parent, insertedMarkup);
    const qsizetype position = insertionOffsetAfter(file, previousSibling);
    return QList<TextEdit>{{{position, position}, insertedMarkup}};
}

} // namespace

Result<XmlFile> parseFragment(const QString &text, const QString &file)
{
    // Reject NUL characters here, because QXmlStreamReader does not reject all of them.
    if (text.contains(QChar()))
        return fail(Text::tr("the new XML contains a NUL byte"), file);
    const Result<SourceText> source = SourceText::decode(text.toUtf8(), "UTF-8"_ba, file);
    if (!source)
        return std::unexpected(source.error());
    const Result<XmlIndex> index = XmlIndex::build(*source);
    if (!index)
        return fail(Text::tr("the new XML %1").arg(index.error().message), file);
    return XmlFile{*source, *index};
}

Indentation indentationOf(const XmlFile &file, int element)
{
    return {lineIndentation(file, element), nearestIndentStep(file, element)};
}

Result<QString> indentedMarkup(const XmlFile &file, const FragmentElement &fragmentElement,
                               const Indentation &indentation)
{
    const QStringView text = fragmentElement.fragment.source.text();
    const TextSpan span = fragmentElement.fragment.index.element(fragmentElement.element).span();
    const qsizetype outermostIndentWidth =
        elementIndentWidth(fragmentElement.fragment, fragmentElement.element);
    QString result;
    for (qsizetype position = span.begin; position < span.end;) {
        const qsizetype end = std::min(nextLineBegin(text, position), span.end);
        if (position > span.begin && !isInsideXmlValue(fragmentElement.fragment, position)) {
            const qsizetype indentWidth = indentationAt(text, position).size();
            const qsizetype relativeIndentWidth =
                std::max(qsizetype(0), indentWidth - outermostIndentWidth);
            position += indentWidth;
            if (position < lineEnd(text, position))
                result +=
                    indentation.prefix +
                    indentation.indentStep.repeated(relativeIndentWidth / kFragmentIndentWidth) +
                    QString(relativeIndentWidth % kFragmentIndentWidth, u' ');
        }
        result += text.sliced(position, end - position);
        position = end;
    }
    return adaptToFileEncodingAndNewlines(file.source, result);
}

Result<QList<TextEdit>> insertElements(const XmlFile &file, int parent, int previousSibling,
                                       const QList<FragmentElement> &elements)
{
    const auto markupOf = [&file](const FragmentElement &element, const Indentation &indentation) {
        return indentedMarkup(file, element, indentation);
    };
    return insertOnSeparateLines(file, parent, previousSibling, elements, markupOf);
}

Result<QList<TextEdit>> parseAndInsertElements(const XmlFile &file, int parent, int previousSibling,
                                               const QStringList &fragmentTexts)
{
    const auto markupOf = [&file](const QString &text, const Indentation &indentation) {
        return parseFragment(text, file.source.file()).and_then([&](const XmlFile &fragment) {
            return indentedMarkup(file, {fragment, 0}, indentation);
        });
    };
    return insertOnSeparateLines(file, parent, previousSibling, fragmentTexts, markupOf);
}

TextEdit fillSelfClosingElement(const XmlFile &file, int element, const QString &content)
{
    const XmlElement &emptyElement = file.index.element(element);
    qsizetype begin = emptyElement.startTag.end - 2;
    while (file.source.text()[begin - 1].isSpace())
        --begin;
    return {{begin, emptyElement.startTag.end},
            u'>' + content + u"</"_s + emptyElement.name + u'>'};
}

TextEdit removeElement(const XmlFile &file, int element)
{
    const QStringView text = file.source.text();
    const TextSpan span = file.index.element(element).span();
    const qsizetype end = lineEnd(text, span.end);
    if (startsLine(text, span.begin) && text.sliced(span.end, end - span.end).trimmed().isEmpty())
        return {{lineBegin(text, span.begin), nextLineBegin(text, span.end)}, {}};
    return {span, {}};
}

} // namespace das
