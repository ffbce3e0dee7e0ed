#include "base/document/xmlescape.h"

#include "base/document/planedit.h"
#include "base/support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

QString characterReference(char32_t codePoint)
{
    return u"&#x"_s + QString::number(static_cast<uint>(codePoint), 16).toUpper() + u';';
}

/// Returns true if XML 1.0 allows the code point (grammar production 2, "Char").
bool isXmlCharacter(char32_t c)
{
    return c == 0x9 || c == 0xA || c == 0xD || (c >= 0x20 && c <= 0xD7FF) ||
           (c >= 0xE000 && c <= 0xFFFD) || (c >= 0x10000 && c <= 0x10FFFF);
}

Result<> checkXmlCharacters(const SourceText &targetFile, QStringView value)
{
    const QList<uint> codePoints = value.toUcs4();
    for (const uint c : codePoints) {
        // Reject lone surrogates too. They appear here as U+FFFD, because toUcs4() replaces them.
        if (!isXmlCharacter(c) || (c == QChar::ReplacementCharacter && !value.isValidUtf16()))
            return fail(Text::tr("the new value contains a character that XML does not support"),
                        targetFile.file());
    }
    return {};
}

/// Returns false if a name, comment, CDATA section or processing instruction in `markup` contains
/// a character that the file's encoding cannot represent. XML does not recognize character
/// references such as `&#233;` in those places.
bool canUseCharacterReferences(const SourceText &targetFile, const QString &markup)
{
    static const QRegularExpression markupTokenRegex(
        uR"(<!--.*?-->|<!\[CDATA\[.*?\]\]>|<\?.*?\?>|<(?:[^<>"']|"[^"]*"|'[^']*')*>)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression quotedValuePattern(uR"("[^"]*"|'[^']*')"_s);
    for (const QRegularExpressionMatch &match : markupTokenRegex.globalMatch(markup)) {
        QString markupToken = match.captured();
        if (!markupToken.startsWith("<!"_L1) && !markupToken.startsWith("<?"_L1))
            markupToken.remove(quotedValuePattern);
        if (!targetFile.canEncode(markupToken))
            return false;
    }
    return true;
}

/// Replaces the characters that the target's encoding lacks with numeric character references.
QString withCharacterReferences(const SourceText &targetFile, const QString &text)
{
    if (targetFile.canEncode(text))
        return text;
    QString result;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool isSurrogatePair = text[i].isHighSurrogate() && i + 1 < text.size();
        const QStringView character = QStringView(text).sliced(i, isSurrogatePair ? 2 : 1);
        if (targetFile.canEncode(character))
            result += character;
        else
            result +=
                characterReference(isSurrogatePair ? QChar::surrogateToUcs4(text[i], text[i + 1])
                                                   : char32_t(text[i].unicode()));
        i += isSurrogatePair ? 1 : 0;
    }
    return result;
}

} // namespace

Result<QString> escapedXmlText(const SourceText &targetFile, QStringView value)
{
    if (const Result<> characterCheck = checkXmlCharacters(targetFile, value); !characterCheck)
        return std::unexpected(characterCheck.error());
    QString text = value.toString();
    text.replace(u'&', "&amp;"_L1)
        .replace(u'<', "&lt;"_L1)
        .replace("]]>"_L1, "]]&gt;"_L1)
        .replace(u'\r', "&#13;"_L1)
        .replace(u'\n', targetFile.newline());
    return withCharacterReferences(targetFile, text);
}

Result<QString> escapedXmlAttribute(const SourceText &targetFile, QStringView value, QChar quote)
{
    if (const Result<> characterCheck = checkXmlCharacters(targetFile, value); !characterCheck)
        return std::unexpected(characterCheck.error());
    QString text = value.toString();
    text.replace(u'&', "&amp;"_L1)
        .replace(u'<', "&lt;"_L1)
        .replace(quote, quote == u'"' ? "&quot;"_L1 : "&apos;"_L1)
        .replace(u'\t', "&#9;"_L1)
        .replace(u'\n', "&#10;"_L1)
        .replace(u'\r', "&#13;"_L1);
    return withCharacterReferences(targetFile, text);
}

Result<QString> adaptToFileEncodingAndNewlines(const SourceText &targetFile, const QString &markup)
{
    QString text = markup;
    text.replace("\r\n"_L1, "\n"_L1).replace(u'\n', targetFile.newline());
    if (!targetFile.canEncode(text) && !canUseCharacterReferences(targetFile, text))
        return fail(
            Text::tr("the new XML contains characters that the file's encoding does not support"),
            targetFile.file());
    return withCharacterReferences(targetFile, text);
}

QString escapedForXmlFragment(const QString &value)
{
    const auto needsEscaping = [](QChar c) {
        return c < u' ' || c == u'&' || c == u'<' || c == u'"' || c == u']';
    };
    if (std::ranges::none_of(value, needsEscaping)) // Most values need no escaping.
        return value;
    QString text = value;
    return text.replace(u'&', "&amp;"_L1)
        .replace(u'<', "&lt;"_L1)
        .replace(u'"', "&quot;"_L1)
        .replace("]]>"_L1, "]]&gt;"_L1)
        .replace(u'\t', "&#9;"_L1)
        .replace(u'\n', "&#10;"_L1)
        .replace(u'\r', "&#13;"_L1);
}

} // namespace das
