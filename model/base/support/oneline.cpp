#include "base/support/oneline.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

bool isControlOrBidiCharacter(QChar c)
{
    const char16_t codeUnit = c.unicode();
    if (c >= u' ' && c <= u'~') // Printable ASCII needs none of the slower Unicode checks.
        return false;
    const bool isBidiControl = codeUnit == 0x061c || codeUnit == 0x200e || codeUnit == 0x200f ||
                               (codeUnit >= 0x202a && codeUnit <= 0x202e) ||
                               (codeUnit >= 0x2066 && codeUnit <= 0x2069);
    return isBidiControl || c.category() == QChar::Other_Control || c == QChar::LineSeparator ||
           c == QChar::ParagraphSeparator;
}

QString oneLine(QString text)
{
    std::ranges::replace_if(
        text, [](QChar c) { return isControlOrBidiCharacter(c) && c != u'\t'; }, u' ');
    return text;
}

QString terminalSafeText(QString text)
{
    const auto isLineEndingAt = [&text](qsizetype i) {
        return text.at(i) == u'\n' ||
               (text.at(i) == u'\r' && i + 1 < text.size() && text.at(i + 1) == u'\n');
    };
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text.at(i);
        if (isControlOrBidiCharacter(c) && c != u'\t' && !isLineEndingAt(i))
            text[i] = QChar::ReplacementCharacter;
    }
    return text;
}

QByteArray terminalSafeJson(const QByteArray &json)
{
    const QString text = QString::fromUtf8(json);
    QString escapedJson;
    escapedJson.reserve(text.size());
    for (const QChar c : text) {
        // Do not escape newlines. In valid JSON, a raw newline can only be whitespace between
        // values.
        if (isControlOrBidiCharacter(c) && c != u'\n')
            escapedJson += u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QChar(u'0'));
        else
            escapedJson += c;
    }
    return escapedJson.toUtf8();
}

QString joinNamesUpTo(const QStringList &names, qsizetype maxCount)
{
    const QString listedNames = names.mid(0, maxCount).join(u", "_s);
    return names.size() <= maxCount
               ? listedNames
               : Text::tr("%1 and %2 more")
                     .arg(listedNames, QString::number(names.size() - maxCount));
}

} // namespace das
