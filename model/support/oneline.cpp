#include "support/oneline.h"

#include "support/literals.h"
#include "support/text.h"

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Most of what is printed, and there can be much of it.
constexpr bool isAscii(QChar c)
{
    return c >= u' ' && c <= u'~';
}

} // namespace

bool changesDisplay(QChar c)
{
    const char16_t unit = c.unicode();
    if (isAscii(c))
        return false;
    const bool turnsDirection = unit == 0x061c || unit == 0x200e || unit == 0x200f ||
                                (unit >= 0x202a && unit <= 0x202e) ||
                                (unit >= 0x2066 && unit <= 0x2069);
    return turnsDirection || c.category() == QChar::Other_Control || c == QChar::LineSeparator ||
           c == QChar::ParagraphSeparator;
}

QString oneLine(QString text)
{
    std::ranges::replace_if(
        text, [](QChar c) { return changesDisplay(c) && c != u'\t'; }, u' ');
    return text;
}

QString plainLines(QString text)
{
    const auto endsLine = [&text](qsizetype i) {
        return text.at(i) == u'\n' ||
               (text.at(i) == u'\r' && i + 1 < text.size() && text.at(i + 1) == u'\n');
    };
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text.at(i);
        if (!isAscii(c) && changesDisplay(c) && c != u'\t' && !endsLine(i))
            text[i] = QChar::ReplacementCharacter;
    }
    return text;
}

QByteArray plainJson(const QByteArray &json)
{
    const QString text = QString::fromUtf8(json);
    QString plain;
    plain.reserve(text.size());
    for (const QChar c : text) {
        if (changesDisplay(c) && c != u'\n') // the writer has escaped those of a text
            plain += u"\\u%1"_s.arg(uint(c.unicode()), 4, 16, QChar(u'0'));
        else
            plain += c;
    }
    return plain.toUtf8();
}

QString firstNames(const QStringList &names, qsizetype most)
{
    const QString first = names.mid(0, most).join(u", "_s);
    return names.size() <= most
               ? first
               : Text::tr("%1 and %2 more").arg(first, QString::number(names.size() - most));
}

} // namespace das
