#include "nodes/rangeexpansion.h"

#include "support/literals.h"
#include "support/text.h"

#include <QList>

#include <algorithm>

namespace das {

namespace {

tl::unexpected<Error> rangeError(const QString &message, qsizetype position)
{
    return fail(Text::tr("%1, at character %2").arg(message, QString::number(position + 1)));
}

tl::unexpected<Error> tooManyValuesError(qsizetype position)
{
    return rangeError(Text::tr("The range has more than %1 nodes").arg(kMaxRangeSize), position);
}

bool isDigits(QStringView part)
{
    return !part.isEmpty() && part.size() <= 9 &&
           std::ranges::all_of(part, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

/// Expands one comma-separated item within brackets: a single number or a range such as "1-3".
Result<QStringList> expandItem(QStringView item, qsizetype position)
{
    const qsizetype hyphen = item.indexOf(u'-');
    const QStringView first = hyphen < 0 ? item : item.first(hyphen);
    const QStringView last = hyphen < 0 ? item : item.sliced(hyphen + 1);
    if (!isDigits(first))
        return rangeError(first.isEmpty() ? Text::tr("A number is missing")
                                          : Text::tr("\"%1\" is not a number").arg(first),
                          position);
    if (!isDigits(last))
        return rangeError(last.isEmpty() ? Text::tr("The end of the range is missing")
                                         : Text::tr("\"%1\" is not a number").arg(last),
                          position + hyphen + 1);
    const int from = first.toInt();
    const int to = last.toInt();
    if (to < from)
        return rangeError(
            Text::tr("The range ends before it begins: %1 is less than %2").arg(to).arg(from),
            position);
    if (to - from >= kMaxRangeSize)
        return tooManyValuesError(position);
    // A leading zero pads all numbers to the width of the first number.
    const int width = first.startsWith(u'0') ? static_cast<int>(first.size()) : 0;
    QStringList values;
    for (int number = from; number <= to; ++number)
        values.append(u"%1"_s.arg(number, width, 10, QLatin1Char('0')));
    return values;
}

Result<QStringList> expandBracket(QStringView bracketContent, qsizetype position)
{
    QStringList values;
    for (const QStringView item : bracketContent.split(u',')) {
        const qsizetype offset = position + (item.data() - bracketContent.data());
        const Result<QStringList> expandedValues = expandItem(item.trimmed(), offset);
        if (!expandedValues)
            return expandedValues;
        values += *expandedValues;
    }
    return values;
}

/// Expands one pattern. `position` is the pattern's offset in the input, used in error messages.
Result<QStringList> expandPattern(QStringView pattern, qsizetype position)
{
    QStringList values{QString()};
    const auto append = [&values](const QStringList &suffixes) {
        QStringList combinedValues;
        for (const QString &value : std::as_const(values))
            for (const QString &suffix : suffixes)
                combinedValues.append(value + suffix);
        values = combinedValues;
    };
    qsizetype offset = 0;
    while (offset < pattern.size()) {
        const qsizetype openBracket = pattern.indexOf(u'[', offset);
        const QStringView literalText =
            pattern.sliced(offset, (openBracket < 0 ? pattern.size() : openBracket) - offset);
        if (const qsizetype strayBracket = literalText.indexOf(u']'); strayBracket >= 0)
            return rangeError(Text::tr("The bracket \"[\" is missing"),
                              position + offset + strayBracket);
        append({literalText.toString()});
        if (openBracket < 0)
            break;
        const qsizetype closeBracket = pattern.indexOf(u']', openBracket);
        if (closeBracket < 0)
            return rangeError(Text::tr("The bracket \"]\" is missing"), position + openBracket);
        const Result<QStringList> suffixes =
            expandBracket(pattern.sliced(openBracket + 1, closeBracket - openBracket - 1),
                          position + openBracket + 1);
        if (!suffixes)
            return suffixes;
        if (values.size() * suffixes->size() > kMaxRangeSize)
            return tooManyValuesError(position + openBracket);
        append(*suffixes);
        offset = closeBracket + 1;
    }
    return values;
}

bool isSeparator(QChar c)
{
    return c == u',' || c.isSpace();
}

} // namespace

Result<QStringList> expandRange(const QString &text)
{
    QStringList values;
    qsizetype begin = 0;
    bool isInBrackets = false;
    for (qsizetype i = 0; i <= text.size(); ++i) {
        const bool isEnd = i == text.size();
        if (!isEnd && text[i] == u'[')
            isInBrackets = true;
        else if (!isEnd && text[i] == u']')
            isInBrackets = false;
        if (!isEnd && (isInBrackets || !isSeparator(text[i])))
            continue;
        if (i > begin) {
            const Result<QStringList> expandedValues =
                expandPattern(QStringView(text).sliced(begin, i - begin), begin);
            if (!expandedValues)
                return expandedValues;
            values += *expandedValues;
            if (values.size() > kMaxRangeSize)
                return tooManyValuesError(begin);
        }
        begin = i + 1;
    }
    return values;
}

} // namespace das
