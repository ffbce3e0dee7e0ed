#include "base/document/xmlindex.h"

#include "base/support/text.h"

#include <QCache>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>

namespace das {

namespace {

constexpr int kMaxAttributesPerTag = 1000;
constexpr qsizetype kMaxElementDepth = 200;
/// The capacity of the cache of parsed XML files, in characters of source text. This is several
/// times the size of the XML configuration files of one node.
constexpr qsizetype kIndexCacheCapacityInCharacters = 500'000;

/// Scans XML text for internal DTD subsets and tags with too many attributes. Element text cannot
/// contain a raw `<`, so the scanner jumps from one `<` to the next.
///
/// Run it before QXmlStreamReader parses a file. It does not check that the XML is well-formed; the
/// parser does that afterwards.
class XmlLimitChecker {
public:
    explicit XmlLimitChecker(const SourceText &source) : m_source(source), m_text(source.text()) {}

    Result<> run()
    {
        for (m_position = m_text.indexOf(u'<'); m_position >= 0;
             m_position = m_text.indexOf(u'<', m_position)) {
            const QStringView remainingText = m_text.sliced(m_position);
            Result<> limitCheckResult;
            if (remainingText.startsWith("<!--"_L1))
                skipPast("-->"_L1, 4);
            else if (remainingText.startsWith("<![CDATA["_L1))
                skipPast("]]>"_L1, 9);
            else if (remainingText.startsWith("<?"_L1))
                skipPast("?>"_L1, 2);
            else
                limitCheckResult =
                    remainingText.startsWith("<!"_L1) ? checkDocumentType() : checkAttributeCount();
            if (!limitCheckResult)
                return limitCheckResult;
        }
        return {};
    }

private:
    void skipPast(QLatin1StringView terminator, qsizetype openingMarkerLength)
    {
        const qsizetype terminatorOffset =
            m_text.indexOf(terminator, m_position + openingMarkerLength);
        m_position = terminatorOffset < 0 ? m_text.size() : terminatorOffset + terminator.size();
    }

    /// Advances to the next unquoted `delimiter` or `>` and returns it, or a null character at the
    /// end of the text. Counts the skipped quoted strings in m_quotedValuesInTag.
    QChar advanceToUnquotedDelimiter(QChar delimiter)
    {
        for (m_quotedValuesInTag = 0; m_position < m_text.size(); ++m_position) {
            const QChar c = m_text[m_position];
            if (c == delimiter || c == u'>')
                return c;
            if (c != u'"' && c != u'\'')
                continue;
            const qsizetype closingQuoteOffset = m_text.indexOf(c, m_position + 1);
            m_position = closingQuoteOffset < 0 ? m_text.size() : closingQuoteOffset;
            ++m_quotedValuesInTag;
        }
        return {};
    }

    Result<> checkDocumentType()
    {
        if (advanceToUnquotedDelimiter(u'[') != u'[')
            return {};
        return errorAtPosition(
            Text::tr("contains an internal DTD subset, which is not supported; remove it"));
    }

    Result<> checkAttributeCount()
    {
        const qsizetype begin = m_position;
        advanceToUnquotedDelimiter(u'>');
        if (m_quotedValuesInTag <= kMaxAttributesPerTag)
            return {};
        m_position = begin;
        return errorAtPosition(
            Text::tr("contains a tag with more than %1 attributes, which is not supported")
                .arg(kMaxAttributesPerTag));
    }

    std::unexpected<Error> errorAtPosition(const QString &message) const
    {
        return fail(message, m_source.file(), m_source.lineAt(m_position));
    }

    const SourceText &m_source;
    QStringView m_text;
    qsizetype m_position = 0;
    int m_quotedValuesInTag = 0;
};

bool isXmlSpace(QChar c)
{
    return c == u' ' || c == u'\t' || c == u'\n' || c == u'\r';
}

qsizetype skipSpace(QStringView text, qsizetype position)
{
    while (position < text.size() && isXmlSpace(text[position]))
        ++position;
    return position;
}

/// Returns the names and spans of the attributes in a start tag, which must be well-formed.
QList<XmlAttribute> scanAttributes(QStringView text, TextSpan tag, qsizetype nameLength)
{
    QList<XmlAttribute> attributes;
    qsizetype position = skipSpace(text, tag.begin + 1 + nameLength);
    while (position < tag.end && text[position] != u'/' && text[position] != u'>') {
        XmlAttribute attribute;
        attribute.span.begin = position;
        while (position < tag.end && text[position] != u'=' && !isXmlSpace(text[position]))
            ++position;
        attribute.name =
            text.sliced(attribute.span.begin, position - attribute.span.begin).toString();
        position = skipSpace(text, text.indexOf(u'=', position) + 1);
        attribute.valueSpan = {position + 1, text.indexOf(text[position], position + 1)};
        attribute.span.end = attribute.valueSpan.end + 1;
        position = skipSpace(text, attribute.span.end);
        attributes.append(std::move(attribute));
    }
    return attributes;
}

void shiftOffsets(TextSpan &span, qsizetype offsetChange)
{
    span.begin += offsetChange;
    span.end += offsetChange;
}

void shiftOffsets(XmlElement &element, qsizetype offsetChange)
{
    shiftOffsets(element.startTag, offsetChange);
    shiftOffsets(element.endTag, offsetChange);
    for (XmlAttribute &attribute : element.attributes) {
        shiftOffsets(attribute.span, offsetChange);
        shiftOffsets(attribute.valueSpan, offsetChange);
    }
}

} // namespace

/// Builds an XmlIndex by recording text offsets while QXmlStreamReader parses the document.
class XmlIndexBuilder {
public:
    /// Prepares to parse `text`, which is the whole text of `source` or the markup of one element.
    XmlIndexBuilder(const SourceText &source, QStringView text) : m_source(source), m_text(text)
    {
        m_reader.setNamespaceProcessing(false);
        m_reader.addData(m_text.toString());
    }

    Result<XmlIndex> parse()
    {
        if (m_text.startsWith("<?xml"_L1) && m_text.size() > 5 && isXmlSpace(m_text[5]))
            m_lastMarkupEnd = m_text.indexOf("?>"_L1) + 2;
        while (!m_reader.atEnd()) {
            m_reader.readNext();
            if (const Result<> tokenResult = processToken(); !tokenResult)
                return std::unexpected(tokenResult.error());
        }
        if (m_reader.hasError())
            return errorAtCurrentLine(
                isEntityReferenceInvalid()
                    ? invalidEntityMessage()
                    : Text::tr("is not well-formed XML: %1").arg(m_reader.errorString()));
        return std::move(m_index);
    }

private:
    /// Returns true if the parse error was caused by a `&` that starts no valid entity reference.
    /// The parser's own message would quote the following text, which may be part of a password.
    bool isEntityReferenceInvalid() const
    {
        static const QRegularExpression invalidEntityRegex(
            uR"(&(?!(?:amp|lt|gt|quot|apos);)[^<>;]*;?\z)"_s);
        return invalidEntityRegex.match(m_text.first(std::min(offset(), m_text.size()))).hasMatch();
    }

    static QString invalidEntityMessage()
    {
        return Text::tr("is not well-formed XML: unknown entity. Write & as &amp;");
    }

    Result<> processToken()
    {
        switch (m_reader.tokenType()) {
        case QXmlStreamReader::StartElement:
            return handleStartTag();
        case QXmlStreamReader::EndElement:
            handleEndTag();
            break;
        case QXmlStreamReader::Characters:
            if (!m_openElementIds.isEmpty())
                m_index.m_elements[m_openElementIds.last()].text += m_reader.text();
            if (m_reader.isCDATA())
                m_lastMarkupEnd = offset();
            break;
        case QXmlStreamReader::Comment: {
            // Find the start of the XML comment by searching backwards for "<!--". This is safe,
            // because XML forbids "--" inside a comment.
            addCommentOrInstruction(m_text.lastIndexOf("<!--"_L1, offset() - 7), true);
            break;
        }
        case QXmlStreamReader::ProcessingInstruction:
            // Find the start of the processing instruction by searching forwards for "<?". This is
            // safe, because XML text content cannot contain `<`.
            addCommentOrInstruction(m_text.indexOf("<?"_L1, m_lastMarkupEnd), false);
            break;
        case QXmlStreamReader::DTD:
            m_lastMarkupEnd = offset();
            break;
        case QXmlStreamReader::EntityReference:
            return errorAtCurrentLine(invalidEntityMessage());
        case QXmlStreamReader::NoToken:
        case QXmlStreamReader::Invalid:
        case QXmlStreamReader::StartDocument:
        case QXmlStreamReader::EndDocument:
            break;
        }
        return {};
    }

    Result<> handleStartTag()
    {
        if (m_openElementIds.size() >= kMaxElementDepth)
            return errorAtCurrentLine(
                Text::tr("contains more than %1 levels of elements, which is not supported")
                    .arg(kMaxElementDepth));
        XmlElement element;
        element.name = m_reader.qualifiedName().toString();
        element.parent = m_openElementIds.isEmpty() ? -1 : m_openElementIds.last();
        element.startTag.end = offset();
        element.startTag.begin = m_text.lastIndexOf(u'<', element.startTag.end - 1);
        element.attributes = scanAttributes(m_text, element.startTag, element.name.size());
        const QXmlStreamAttributes parsedAttributes = m_reader.attributes();
        if (parsedAttributes.size() != element.attributes.size())
            return errorAtCurrentLine(
                Text::tr("contains default attributes, which are not supported"));
        for (qsizetype i = 0; i < parsedAttributes.size(); ++i)
            element.attributes[i].value = parsedAttributes[i].value().toString();
        const int id = static_cast<int>(m_index.m_elements.size());
        if (element.parent >= 0)
            m_index.m_elements[element.parent].children.append(id);
        m_lastMarkupEnd = element.startTag.end;
        m_index.m_elements.append(std::move(element));
        m_openElementIds.append(id);
        return {};
    }

    void handleEndTag()
    {
        XmlElement &element = m_index.m_elements[m_openElementIds.takeLast()];
        const qsizetype end = offset();
        m_lastMarkupEnd = end;
        element.endTag.end = end;
        element.endTag.begin =
            end == element.startTag.end ? end : m_text.lastIndexOf(u'<', end - 1);
    }

    void addCommentOrInstruction(qsizetype begin, bool isComment)
    {
        m_lastMarkupEnd = offset();
        m_index.m_commentsAndInstructions.append(
            {isComment,
             m_openElementIds.isEmpty() ? -1 : m_openElementIds.last(),
             {begin, m_lastMarkupEnd}});
    }

    qsizetype offset() const { return static_cast<qsizetype>(m_reader.characterOffset()); }

    std::unexpected<Error> errorAtCurrentLine(const QString &message) const
    {
        return fail(message, m_source.file(), static_cast<int>(m_reader.lineNumber()));
    }

    const SourceText &m_source;
    QStringView m_text;
    QXmlStreamReader m_reader;
    XmlIndex m_index;
    QList<int> m_openElementIds;   ///< The IDs of the elements whose end tag has not been read yet.
    qsizetype m_lastMarkupEnd = 0; ///< The end offset of the last token that was not plain text.
};

const XmlAttribute *XmlElement::attribute(const QString &attributeName) const
{
    const auto matchingAttribute =
        std::ranges::find(attributes, attributeName, &XmlAttribute::name);
    return matchingAttribute == attributes.cend() ? nullptr : &*matchingAttribute;
}

std::shared_ptr<const XmlIndex> XmlIndex::copyWithPendingEdit(const TextEdit &edit) const
{
    if (m_pendingEdit)
        return nullptr;
    auto copy = std::make_shared<XmlIndex>(*this);
    copy->m_pendingEdit = edit;
    return copy;
}

std::optional<XmlIndex> XmlIndex::indexAfterPendingEdit(const SourceText &editedText) const
{
    const auto [begin, end] = m_pendingEdit.value().span;
    const auto followingElement =
        std::ranges::lower_bound(m_elements, begin, {}, [](const XmlElement &candidate) {
            return candidate.startTag.begin;
        });
    if (followingElement == m_elements.begin())
        return std::nullopt;
    const auto editedElementId = static_cast<int>(followingElement - m_elements.begin()) - 1;
    const XmlElement &oldElement = m_elements[editedElementId];
    const TextSpan span = oldElement.span();
    const bool hasCommentsOrInstructions = std::ranges::contains(
        m_commentsAndInstructions, editedElementId, &XmlCommentOrInstruction::parent);
    if (begin >= span.end || end > span.end || !oldElement.children.isEmpty() ||
        hasCommentsOrInstructions)
        return std::nullopt;
    const qsizetype lengthChange = m_pendingEdit.value().replacement.size() - (end - begin);
    const Result<XmlIndex> reparsedElement =
        XmlIndexBuilder(editedText,
                        editedText.text().sliced(span.begin, span.end - span.begin + lengthChange))
            .parse();
    if (!reparsedElement || reparsedElement->m_elements.size() != 1 ||
        !reparsedElement->m_commentsAndInstructions.isEmpty())
        return std::nullopt;

    XmlIndex updatedIndex = *this;
    updatedIndex.m_pendingEdit.reset();
    XmlElement &newElement = updatedIndex.m_elements[editedElementId];
    newElement = reparsedElement->m_elements.first();
    newElement.parent = oldElement.parent;
    shiftOffsets(newElement, span.begin);
    for (int ancestor = oldElement.parent; ancestor >= 0; ancestor = m_elements[ancestor].parent)
        shiftOffsets(updatedIndex.m_elements[ancestor].endTag, lengthChange);
    for (auto laterElement = updatedIndex.m_elements.begin() + editedElementId + 1;
         laterElement != updatedIndex.m_elements.end(); ++laterElement)
        shiftOffsets(*laterElement, lengthChange);
    for (XmlCommentOrInstruction &commentOrInstruction : updatedIndex.m_commentsAndInstructions) {
        if (commentOrInstruction.span.begin >= span.end)
            shiftOffsets(commentOrInstruction.span, lengthChange);
    }
    return updatedIndex;
}

Result<XmlIndex> XmlIndex::build(const SourceText &source)
{
    if (source.m_xmlIndex && !source.m_xmlIndex->m_pendingEdit)
        return *source.m_xmlIndex;
    if (const auto updatedIndex =
            source.m_xmlIndex ? source.m_xmlIndex->indexAfterPendingEdit(source) : std::nullopt) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*updatedIndex);
        return *updatedIndex;
    }
    // Cache the parse result with the file's contents as the key, because several callers parse the
    // same file and most files are identical on all nodes of a cluster.
    thread_local QCache<QString, XmlIndex> indexCache(kIndexCacheCapacityInCharacters);
    const QString text = source.m_text;
    if (const XmlIndex *cachedIndex = indexCache.object(text)) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*cachedIndex);
        return *cachedIndex;
    }
    if (const Result<> limitCheck = XmlLimitChecker(source).run(); !limitCheck)
        return std::unexpected(limitCheck.error());
    Result<XmlIndex> index = XmlIndexBuilder(source, source.text()).parse();
    if (index) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*index);
        indexCache.insert(text, new XmlIndex(*index), text.size());
    }
    return index;
}

bool XmlIndex::matchesStep(int id, const XmlStep &step) const
{
    const XmlElement &candidate = m_elements[id];
    const auto matchesPredicate = [&](const XmlPredicate &predicate) {
        switch (predicate.testedPart) {
        case XmlPredicate::TestedPart::Attribute: {
            const XmlAttribute *matchingAttribute = candidate.attribute(predicate.name);
            return matchingAttribute &&
                   matchingAttribute->value.trimmed() == predicate.value.trimmed();
        }
        case XmlPredicate::TestedPart::Child:
            return std::any_of(
                candidate.children.cbegin(), candidate.children.cend(), [&](int childId) {
                    return m_elements[childId].name == predicate.name &&
                           m_elements[childId].text.trimmed() == predicate.value.trimmed();
                });
        case XmlPredicate::TestedPart::OwnText:
            return candidate.text.trimmed() == predicate.value.trimmed();
        }
        return false;
    };
    return candidate.name == step.name &&
           std::all_of(step.predicates.cbegin(), step.predicates.cend(), matchesPredicate);
}

QList<int> XmlIndex::find(const XmlPath &path, int contextElementId) const
{
    const bool isAbsolutePath = contextElementId < 0;
    if (isAbsolutePath &&
        (m_elements.isEmpty() || path.steps.isEmpty() || !matchesStep(0, path.steps.first())))
        return {};
    QList<int> matchingElementIds{isAbsolutePath ? 0 : contextElementId};
    for (qsizetype i = isAbsolutePath ? 1 : 0; i < path.steps.size(); ++i) {
        QList<int> matchingChildIds;
        for (const int id : std::as_const(matchingElementIds)) {
            for (const int child : m_elements[id].children) {
                if (matchesStep(child, path.steps[i]))
                    matchingChildIds.append(child);
            }
        }
        matchingElementIds = matchingChildIds;
    }
    return matchingElementIds;
}

} // namespace das
