#include "base/document/propertiesedit.h"

#include "base/document/textlines.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// A line of a properties file after its continuation lines have been joined.
struct LogicalLine {
    QString text;
    QList<qsizetype> characterFileOffsets; ///< The file offset of each character of `text`.
    qsizetype end = 0; ///< The file offset of the line break that ends the last physical line.
};

bool isSpace(QChar c)
{
    return isBlank(c) || c == u'\f';
}

bool isLineEnd(QChar c)
{
    return c == u'\n' || c == u'\r';
}

/// Splits a properties file into logical lines and records the positions of its comments.
class LogicalLineReader {
public:
    explicit LogicalLineReader(QStringView text) : m_text(text) {}

    bool atEnd() const { return m_position >= m_text.size(); }

    /// Returns the next line that is neither blank nor a comment, or an empty line at end of file.
    LogicalLine next()
    {
        LogicalLine line;
        bool isContinuationLine = false;
        while (!atEnd()) {
            const qsizetype begin = m_position;
            skipSpace();
            const bool isComment = !isContinuationLine && !atEnd() &&
                                   (m_text[m_position] == u'#' || m_text[m_position] == u'!');
            if (isComment)
                m_commentSpans.append({begin, physicalLineEnd()});
            const bool continuesOnNextLine =
                consumePhysicalLine(isComment ? nullptr : &line) && !isComment;
            if (!continuesOnNextLine && !line.characterFileOffsets.isEmpty())
                break;
            isContinuationLine = continuesOnNextLine;
        }
        return line;
    }

    /// Returns the spans of the comment lines read so far, without their line breaks.
    const QList<TextSpan> &commentSpans() const { return m_commentSpans; }

private:
    void skipSpace()
    {
        while (!atEnd() && isSpace(m_text[m_position]))
            ++m_position;
    }

    qsizetype physicalLineEnd() const
    {
        const auto *const end =
            std::find_if(m_text.cbegin() + m_position, m_text.cend(), isLineEnd);
        return std::distance(m_text.cbegin(), end);
    }

    /// Reads up to the next line break. Appends the characters to `line` if `line` is not null.
    /// Returns true if a trailing backslash continues the line.
    bool consumePhysicalLine(LogicalLine *line)
    {
        bool isEscaped = false;
        for (; !atEnd() && !isLineEnd(m_text[m_position]); ++m_position) {
            isEscaped = !isEscaped && m_text[m_position] == u'\\';
            if (line) {
                line->text += m_text[m_position];
                line->characterFileOffsets.append(m_position);
            }
        }
        if (line) {
            line->end = m_position;
            if (isEscaped) {
                line->text.chop(1);
                line->characterFileOffsets.removeLast();
            }
        }
        if (!atEnd())
            m_position += m_text.sliced(m_position).startsWith("\r\n"_L1) ? 2 : 1;
        return isEscaped;
    }

    QStringView m_text;
    qsizetype m_position = 0;
    QList<TextSpan> m_commentSpans;
};

/// The characters that are written as a backslash and the letter at the same index.
constexpr QStringView kEscapedCharacters = u"\\\t\n\r\f";
constexpr QStringView kEscapeLetters = u"\\tnrf";

/// Returns the character that the escape sequence of a backslash and `c` represents.
QChar unescapedCharacter(QChar c)
{
    const qsizetype index = kEscapeLetters.indexOf(c);
    return index < 0 ? c : kEscapedCharacters[index];
}

QString unescapedPropertyText(QStringView text)
{
    QString result;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] != u'\\' || i + 1 == text.size()) {
            result += text[i];
            continue;
        }
        const QChar c = text[++i];
        if (c == u'u' && i + 4 < text.size()) {
            result += QChar(text.sliced(i + 1, 4).toUShort(nullptr, 16));
            i += 4;
            continue;
        }
        result += unescapedCharacter(c);
    }
    return result;
}

Property parseProperty(const LogicalLine &line)
{
    const QStringView text = line.text;
    qsizetype keyEndIndex = 0;
    while (keyEndIndex < text.size() && !isSpace(text[keyEndIndex]) && text[keyEndIndex] != u'=' &&
           text[keyEndIndex] != u':')
        keyEndIndex += text[keyEndIndex] == u'\\' ? 2 : 1;
    keyEndIndex = std::min(keyEndIndex, text.size());
    qsizetype valueBegin = keyEndIndex;
    bool hasDelimiter = false;
    while (valueBegin < text.size()) {
        const bool isDelimiter =
            !hasDelimiter && (text[valueBegin] == u'=' || text[valueBegin] == u':');
        if (!isDelimiter && !isSpace(text[valueBegin]))
            break;
        hasDelimiter = hasDelimiter || isDelimiter;
        ++valueBegin;
    }
    Property property;
    property.key = unescapedPropertyText(text.first(keyEndIndex));
    property.value = unescapedPropertyText(text.sliced(valueBegin));
    property.separator = text.sliced(keyEndIndex, valueBegin - keyEndIndex).toString();
    property.begin = line.characterFileOffsets.first();
    const qsizetype lineEndOffset = line.characterFileOffsets.last() + 1;
    property.valueSpan = {
        valueBegin < text.size() ? line.characterFileOffsets[valueBegin] : lineEndOffset, line.end};
    return property;
}

QString unicodeEscape(QChar c)
{
    return u"\\u"_s + QString::number(c.unicode(), 16).toUpper().rightJustified(4, u'0');
}

/// Escapes one character for a properties file. Non-ASCII characters are always escaped, because
/// Java reads the file as ISO-8859-1 and Spark reads it as UTF-8.
QString escapedCharacter(QChar c)
{
    if (const qsizetype index = kEscapedCharacters.indexOf(c); index >= 0)
        return u"\\"_s + kEscapeLetters[index];
    return c < u' ' || c > u'~' ? unicodeEscape(c) : QString(c);
}

QString escapedValue(QStringView value, QStringView separator)
{
    const bool hasDelimiter = separator.contains(u'=') || separator.contains(u':');
    QString text;
    for (qsizetype i = 0; i < value.size(); ++i) {
        const bool startsWithSeparatorCharacter =
            i == 0 &&
            (value[i] == u' ' || (!hasDelimiter && (value[i] == u'=' || value[i] == u':')));
        text += startsWithSeparatorCharacter ? u"\\"_s + value[i] : escapedCharacter(value[i]);
    }
    return text;
}

QString escapedKey(QStringView key)
{
    QString text;
    for (const QChar c : key)
        text += u" =:#!"_s.contains(c) ? u"\\"_s + c : escapedCharacter(c);
    return text;
}

QList<Property> propertiesWithKey(const QList<Property> &properties, const QString &key)
{
    QList<Property> matches;
    std::copy_if(properties.cbegin(), properties.cend(), std::back_inserter(matches),
                 [&](const Property &property) { return property.key == key; });
    return matches;
}

/// Returns the key-value separator of the file's last property, or "=" if there is none.
QString separatorOfLastProperty(const QList<Property> &properties)
{
    return properties.isEmpty() || properties.last().separator.isEmpty()
               ? u"="_s
               : properties.last().separator;
}

std::unexpected<Error> duplicateKeyError(const SourceText &source, const QList<Property> &matches)
{
    QList<qsizetype> keyOffsets;
    for (const Property &property : matches)
        keyOffsets.append(property.begin);
    return fail(Text::tr("duplicate key %1 on lines %2; keep one of them")
                    .arg(matches.first().key, formatLineNumbers(source, keyOffsets)),
                source.file(), source.lineAt(keyOffsets.last()));
}

/// Returns the text edit that changes the value of an existing property. `matches` are the file's
/// entries with the requested key. Fails if there is more than one.
Result<QList<TextEdit>> planExistingKeyEdit(const SourceText &source,
                                            const QList<Property> &matches, const EditOp &op)
{
    if (matches.size() > 1)
        return duplicateKeyError(source, matches);
    const Property &property = matches.first();
    if (property.value == op.value)
        return QList<TextEdit>();
    const QString separator = property.separator.isEmpty() ? u"="_s : property.separator;
    return QList<TextEdit>{
        {property.valueSpan, (property.separator.isEmpty() ? separator : QString()) +
                                 escapedValue(op.value, separator)}};
}

/// Returns the commented-out assignments to `key`, such as "#key=value". A comment with whitespace
/// in its value, such as "#key is optional", counts as prose and is ignored.
///
/// In each result, Property::begin and Property::valueSpan mark the start and the end of the
/// comment line.
QList<Property> commentedOutProperties(QStringView text, const QString &key)
{
    QList<Property> commentedProperties;
    LogicalLineReader reader(text);
    while (!reader.atEnd())
        reader.next();
    for (const TextSpan &span : reader.commentSpans()) {
        const QStringView comment = text.sliced(span.begin, span.end - span.begin).trimmed();
        const QStringView content = comment.sliced(1).trimmed();
        const LogicalLine line = LogicalLineReader(content).next();
        if (line.characterFileOffsets.isEmpty())
            continue;
        const Property property = parseProperty(line);
        const QStringView value = content.sliced(property.valueSpan.begin);
        if (property.key == key && !property.separator.isEmpty() &&
            std::none_of(value.cbegin(), value.cend(), isSpace))
            commentedProperties.append(
                {key, property.value, property.separator, span.begin, {span.end, span.end}});
    }
    return commentedProperties;
}

/// Returns true if the text ends with a backslash that would join an appended line to the last one.
bool endsWithContinuation(QStringView text)
{
    qsizetype end = text.size();
    end -= text.endsWith("\r\n"_L1) ? 2 : end > 0 && isLineEnd(text.back()) ? 1 : 0;
    qsizetype backslashCount = 0;
    while (backslashCount < end && text[end - 1 - backslashCount] == u'\\')
        ++backslashCount;
    return backslashCount % 2 == 1;
}

TextEdit editToAppendLine(const SourceText &source, const QString &line)
{
    const QStringView text = source.text();
    const QString newline = source.newline();
    QString leadingNewlines = text.isEmpty() || text.endsWith(u'\n') ? QString() : newline;
    if (endsWithContinuation(text))
        leadingNewlines += newline;
    return {{text.size(), text.size()}, leadingNewlines + line + newline};
}

Result<QList<TextEdit>> uncommentProperty(const SourceText &source,
                                          const QList<Property> &properties, const EditOp &op)
{
    const QList<Property> commentedProperties = commentedOutProperties(source.text(), op.location);
    if (commentedProperties.size() > 1)
        return duplicateKeyError(source, commentedProperties);
    const QString separator = commentedProperties.isEmpty() ? separatorOfLastProperty(properties)
                                                            : commentedProperties.first().separator;
    const QString line = escapedKey(op.location) + separator + escapedValue(op.value, separator);
    if (commentedProperties.isEmpty())
        return QList<TextEdit>{editToAppendLine(source, line)};
    return QList<TextEdit>{
        {{commentedProperties.first().begin, commentedProperties.first().valueSpan.end}, line}};
}

} // namespace

Result<SourceText> decodeProperties(const QByteArray &bytes, const QString &file)
{
    return SourceText::decode(bytes, "ISO-8859-1"_ba, file);
}

Result<QList<TextEdit>> planPropertiesEdit(const SourceText &source, const EditOp &op)
{
    if (op.verb != EditVerb::Set && op.verb != EditVerb::Uncomment)
        return fail(Text::tr("a properties file supports only keys and values"), source.file());
    if (op.location.isEmpty())
        return fail(Text::tr("the key is missing"), source.file());
    const QList<Property> properties = parseProperties(source);
    const QList<Property> matches = propertiesWithKey(properties, op.location);
    if (!matches.isEmpty())
        return planExistingKeyEdit(source, matches, op);
    if (op.verb == EditVerb::Uncomment)
        return uncommentProperty(source, properties, op);
    return fail(Text::tr("the key %1 is missing").arg(op.location), source.file());
}

Result<QString> currentPropertiesValue(const SourceText &source, const EditOp &op)
{
    const QList<Property> matches = propertiesWithKey(parseProperties(source), op.location);
    return matches.isEmpty() ? QString() : matches.last().value;
}

QList<Property> parseProperties(const SourceText &source)
{
    QList<Property> properties;
    LogicalLineReader reader(source.text());
    while (!reader.atEnd()) {
        const LogicalLine line = reader.next();
        if (!line.characterFileOffsets.isEmpty())
            properties.append(parseProperty(line));
    }
    return properties;
}

Result<std::optional<DocumentEntry>> findPropertiesEntry(const SourceText &source, const EditOp &op)
{
    const QList<Property> matches = propertiesWithKey(parseProperties(source), op.location);
    if (matches.size() > 1)
        return duplicateKeyError(source, matches);
    if (matches.isEmpty())
        return std::nullopt;
    const TextSpan span{matches.first().begin, matches.first().valueSpan.end};
    const QStringView text = source.text();
    return DocumentEntry{span, {{lineBegin(text, span.begin), nextLineBegin(text, span.end)}, {}}};
}

} // namespace das
