#include "document/xmlindex.h"

#include "document/xmlcost.h"
#include "support/text.h"

#include <QCache>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaximumDepth = 200;
constexpr qsizetype kRememberedLength =
    500'000; ///< characters: the files of a home, several times over

bool isXmlSpace(QChar c)
{
    return c == u' ' || c == u'\t' || c == u'\n' || c == u'\r';
}

qsizetype skipSpace(QStringView text, qsizetype at)
{
    while (at < text.size() && isXmlSpace(text[at]))
        ++at;
    return at;
}

/// The attribute spans of a start tag that is known to be well-formed.
QList<XmlAttribute> scanAttributes(QStringView text, TextSpan tag, qsizetype nameLength)
{
    QList<XmlAttribute> attributes;
    qsizetype at = skipSpace(text, tag.begin + 1 + nameLength);
    while (at < tag.end && text[at] != u'/' && text[at] != u'>') {
        XmlAttribute attribute;
        attribute.span.begin = at;
        while (at < tag.end && text[at] != u'=' && !isXmlSpace(text[at]))
            ++at;
        attribute.name = text.sliced(attribute.span.begin, at - attribute.span.begin).toString();
        at = skipSpace(text, text.indexOf(u'=', at) + 1);
        attribute.valueSpan = {at + 1, text.indexOf(text[at], at + 1)};
        attribute.span.end = attribute.valueSpan.end + 1;
        at = skipSpace(text, attribute.span.end);
        attributes.append(std::move(attribute));
    }
    return attributes;
}

void move(TextSpan &span, qsizetype by)
{
    span.begin += by;
    span.end += by;
}

void move(XmlElement &element, qsizetype by)
{
    move(element.startTag, by);
    move(element.endTag, by);
    for (XmlAttribute &attribute : element.attributes) {
        move(attribute.span, by);
        move(attribute.valueSpan, by);
    }
}

} // namespace

/// Fills one XmlIndex.
class XmlMeasurer {
public:
    /// `text` is all of the source or one element of it.
    XmlMeasurer(const SourceText &source, QStringView text) : m_source(source), m_text(text)
    {
        m_reader.setNamespaceProcessing(false);
        m_reader.addData(m_text.toString());
    }

    Result<XmlIndex> measure()
    {
        if (m_text.startsWith("<?xml"_L1) && m_text.size() > 5 && isXmlSpace(m_text[5]))
            m_lastEnd = m_text.indexOf("?>"_L1) + 2;
        while (!m_reader.atEnd()) {
            m_reader.readNext();
            if (const Result<> taken = take(); !taken)
                return tl::unexpected(taken.error());
        }
        if (m_reader.hasError())
            return failed(isReferenceBroken()
                              ? brokenReference()
                              : Text::tr("is not well-formed XML: %1").arg(m_reader.errorString()));
        return std::move(m_index);
    }

private:
    /// Whether the text in front of the error is a `&` that begins no reference. The reader's own
    /// words would repeat what follows it, and that may be the rest of a password.
    bool isReferenceBroken() const
    {
        static const QRegularExpression reference(uR"(&(?!(?:amp|lt|gt|quot|apos);)[^<>;]*;?\z)"_s);
        return reference.match(m_text.first(std::min(offset(), m_text.size()))).hasMatch();
    }

    static QString brokenReference()
    {
        return Text::tr("is not well-formed XML: unknown entity. Write & as &amp;");
    }

    Result<> take()
    {
        switch (m_reader.tokenType()) {
        case QXmlStreamReader::StartElement:
            return start();
        case QXmlStreamReader::EndElement:
            end();
            break;
        case QXmlStreamReader::Characters:
            if (!m_open.isEmpty())
                m_index.m_elements[m_open.last()].text += m_reader.text();
            if (m_reader.isCDATA())
                m_lastEnd = offset();
            break;
        case QXmlStreamReader::Comment: {
            // "--" may not stand in a comment, so the last opening is its own.
            mark(m_text.lastIndexOf("<!--"_L1, offset() - 7), true);
            break;
        }
        case QXmlStreamReader::ProcessingInstruction:
            // Only text can stand before it, and a `<` in text is escaped.
            mark(m_text.indexOf("<?"_L1, m_lastEnd), false);
            break;
        case QXmlStreamReader::DTD:
            m_lastEnd = offset();
            break;
        case QXmlStreamReader::EntityReference:
            return failed(brokenReference());
        case QXmlStreamReader::NoToken:
        case QXmlStreamReader::Invalid:
        case QXmlStreamReader::StartDocument:
        case QXmlStreamReader::EndDocument:
            break;
        }
        return {};
    }

    Result<> start()
    {
        if (m_open.size() >= kMaximumDepth)
            return failed(
                Text::tr("contains more than %1 levels of elements, which is not supported")
                    .arg(kMaximumDepth));
        XmlElement element;
        element.name = m_reader.qualifiedName().toString();
        element.parent = m_open.isEmpty() ? -1 : m_open.last();
        element.startTag.end = offset();
        element.startTag.begin = m_text.lastIndexOf(u'<', element.startTag.end - 1);
        element.attributes = scanAttributes(m_text, element.startTag, element.name.size());
        const QXmlStreamAttributes read = m_reader.attributes();
        if (read.size() != element.attributes.size())
            return failed(Text::tr("contains default attributes, which are not supported"));
        for (qsizetype i = 0; i < read.size(); ++i)
            element.attributes[i].value = read[i].value().toString();
        const int id = static_cast<int>(m_index.m_elements.size());
        if (element.parent >= 0)
            m_index.m_elements[element.parent].children.append(id);
        m_lastEnd = element.startTag.end;
        m_index.m_elements.append(std::move(element));
        m_open.append(id);
        return {};
    }

    void end()
    {
        XmlElement &element = m_index.m_elements[m_open.takeLast()];
        const qsizetype end = offset();
        m_lastEnd = end;
        element.endTag.end = end;
        element.endTag.begin =
            end == element.startTag.end ? end : m_text.lastIndexOf(u'<', end - 1);
    }

    void mark(qsizetype begin, bool isComment)
    {
        m_lastEnd = offset();
        m_index.m_marks.append(
            {isComment, m_open.isEmpty() ? -1 : m_open.last(), {begin, m_lastEnd}});
    }

    qsizetype offset() const { return static_cast<qsizetype>(m_reader.characterOffset()); }

    tl::unexpected<Error> failed(const QString &message) const
    {
        return fail(message, m_source.file(), static_cast<int>(m_reader.lineNumber()));
    }

    const SourceText &m_source;
    QStringView m_text;
    QXmlStreamReader m_reader;
    XmlIndex m_index;
    QList<int> m_open;
    qsizetype m_lastEnd = 0; ///< of the last token that is not plain text
};

const XmlAttribute *XmlElement::attribute(const QString &attributeName) const
{
    const auto found =
        std::find_if(attributes.cbegin(), attributes.cend(),
                     [&](const XmlAttribute &each) { return each.name == attributeName; });
    return found == attributes.cend() ? nullptr : &*found;
}

std::shared_ptr<const XmlIndex> XmlIndex::outdatedBy(const TextEdit &edit) const
{
    if (m_edit)
        return nullptr;
    auto outdated = std::make_shared<XmlIndex>(*this);
    outdated->m_edit = edit;
    return outdated;
}

std::optional<XmlIndex> XmlIndex::moved(const SourceText &edited) const
{
    const auto [begin, end] = m_edit->span;
    const auto next = std::ranges::lower_bound(
        m_elements, begin, {}, [](const XmlElement &each) { return each.startTag.begin; });
    if (next == m_elements.begin())
        return std::nullopt;
    const auto id = static_cast<int>(next - m_elements.begin()) - 1;
    const XmlElement &before = m_elements[id];
    const TextSpan span = before.span();
    const bool hasMarks = std::ranges::find(m_marks, id, &XmlMark::parent) != m_marks.end();
    if (begin >= span.end || end > span.end || !before.children.isEmpty() || hasMarks)
        return std::nullopt;
    const qsizetype growth = m_edit->replacement.size() - (end - begin);
    const Result<XmlIndex> read =
        XmlMeasurer(edited, edited.text().sliced(span.begin, span.end - span.begin + growth))
            .measure();
    if (!read || read->m_elements.size() != 1 || !read->m_marks.isEmpty())
        return std::nullopt;

    XmlIndex moved = *this;
    moved.m_edit.reset();
    XmlElement &now = moved.m_elements[id];
    now = read->m_elements.first();
    now.parent = before.parent;
    move(now, span.begin);
    for (int outer = before.parent; outer >= 0; outer = m_elements[outer].parent)
        move(moved.m_elements[outer].endTag, growth);
    for (auto behind = moved.m_elements.begin() + id + 1; behind != moved.m_elements.end();
         ++behind)
        move(*behind, growth);
    for (XmlMark &mark : moved.m_marks) {
        if (mark.span.begin >= span.end)
            move(mark.span, growth);
    }
    return moved;
}

Result<XmlIndex> XmlIndex::build(const SourceText &source)
{
    if (source.m_xmlIndex && !source.m_xmlIndex->m_edit)
        return *source.m_xmlIndex;
    if (const auto moved = source.m_xmlIndex ? source.m_xmlIndex->moved(source) : std::nullopt) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*moved);
        return *moved;
    }
    // Several readers ask for the same file, and the homes of a cluster have most files alike.
    thread_local QCache<QString, XmlIndex> measured(kRememberedLength);
    const QString text = source.m_text;
    if (const XmlIndex *known = measured.object(text)) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*known);
        return *known;
    }
    if (const Result<> affordable = checkXmlCost(source); !affordable)
        return tl::unexpected(affordable.error());
    Result<XmlIndex> index = XmlMeasurer(source, source.text()).measure();
    if (index) {
        source.m_xmlIndex = std::make_shared<const XmlIndex>(*index);
        measured.insert(text, new XmlIndex(*index), text.size());
    }
    return index;
}

bool XmlIndex::satisfies(int id, const XmlStep &step) const
{
    const XmlElement &candidate = m_elements[id];
    const auto holds = [&](const XmlPredicate &predicate) {
        switch (predicate.of) {
        case XmlPredicate::Of::Attribute: {
            const XmlAttribute *found = candidate.attribute(predicate.name);
            return found && found->value.trimmed() == predicate.value.trimmed();
        }
        case XmlPredicate::Of::Child:
            return std::any_of(candidate.children.cbegin(), candidate.children.cend(), [&](int c) {
                return m_elements[c].name == predicate.name &&
                       m_elements[c].text.trimmed() == predicate.value.trimmed();
            });
        case XmlPredicate::Of::OwnText:
            return candidate.text.trimmed() == predicate.value.trimmed();
        }
        return false;
    };
    return candidate.name == step.name &&
           std::all_of(step.predicates.cbegin(), step.predicates.cend(), holds);
}

QList<int> XmlIndex::find(const XmlPath &path, int below) const
{
    const bool isFromRoot = below < 0;
    if (isFromRoot &&
        (m_elements.isEmpty() || path.steps.isEmpty() || !satisfies(0, path.steps.first())))
        return {};
    QList<int> found{isFromRoot ? 0 : below};
    for (qsizetype i = isFromRoot ? 1 : 0; i < path.steps.size(); ++i) {
        QList<int> next;
        for (const int id : std::as_const(found)) {
            for (const int child : m_elements[id].children) {
                if (satisfies(child, path.steps[i]))
                    next.append(child);
            }
        }
        found = next;
    }
    return found;
}

} // namespace das
