#include "base/document/xmlcost.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

constexpr int kMaxAttributesPerTag = 1000;

/// Scans XML text for internal DTD subsets and tags with too many attributes. Element text cannot
/// contain a raw `<`, so the scanner jumps from one `<` to the next.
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

    tl::unexpected<Error> errorAtPosition(const QString &message) const
    {
        return fail(message, m_source.file(), m_source.lineAt(m_position));
    }

    const SourceText &m_source;
    QStringView m_text;
    qsizetype m_position = 0;
    int m_quotedValuesInTag = 0;
};

} // namespace

Result<> checkXmlLimits(const SourceText &source)
{
    return XmlLimitChecker(source).run();
}

} // namespace das
