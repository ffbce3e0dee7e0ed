#include "setup/nodes/rangeexpansion.h"

#include "base/support/literals.h"
#include "base/support/text.h"

#include <QList>

#include <algorithm>

namespace das {

namespace {

tl::unexpected<Error> rangeError(const QString &message, qsizetype offsetInInput)
{
    return fail(Text::tr("%1, at character %2").arg(message, QString::number(offsetInInput + 1)));
}

tl::unexpected<Error> tooManyValuesError(qsizetype offsetInInput)
{
    return rangeError(Text::tr("The range has more than %1 nodes").arg(kMaxExpandedValueCount),
                      offsetInInput);
}

bool isDigits(QStringView text)
{
    return !text.isEmpty() && text.size() <= 9 &&
           std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

/// Expands one comma-separated item within brackets: a single number or a range such as "1-3".
Result<QStringList> expandNumberRange(QStringView numberRange, qsizetype offsetInInput)
{
    const qsizetype hyphenIndex = numberRange.indexOf(u'-');
    const QStringView first = hyphenIndex < 0 ? numberRange : numberRange.first(hyphenIndex);
    const QStringView lastNumberText =
        hyphenIndex < 0 ? numberRange : numberRange.sliced(hyphenIndex + 1);
    if (!isDigits(first))
        return rangeError(first.isEmpty() ? Text::tr("A number is missing")
                                          : Text::tr("\"%1\" is not a number").arg(first),
                          offsetInInput);
    if (!isDigits(lastNumberText))
        return rangeError(lastNumberText.isEmpty()
                              ? Text::tr("The end of the range is missing")
                              : Text::tr("\"%1\" is not a number").arg(lastNumberText),
                          offsetInInput + hyphenIndex + 1);
    const int from = first.toInt();
    const int to = lastNumberText.toInt();
    if (to < from)
        return rangeError(
            Text::tr("The range ends before it begins: %1 is less than %2").arg(to).arg(from),
            offsetInInput);
    if (to - from >= kMaxExpandedValueCount)
        return tooManyValuesError(offsetInInput);
    // If the range starts with a zero, as in "01-12", pad all its numbers to the same length.
    const int width = first.startsWith(u'0') ? static_cast<int>(first.size()) : 0;
    QStringList values;
    for (int number = from; number <= to; ++number)
        values.append(u"%1"_s.arg(number, width, 10, QLatin1Char('0')));
    return values;
}

Result<QStringList> expandBracketedNumberList(QStringView bracketContent, qsizetype offsetInInput)
{
    QStringList values;
    for (const QStringView numberRange : bracketContent.split(u',')) {
        const qsizetype offset = offsetInInput + (numberRange.data() - bracketContent.data());
        const Result<QStringList> expandedValues = expandNumberRange(numberRange.trimmed(), offset);
        if (!expandedValues)
            return expandedValues;
        values += *expandedValues;
    }
    return values;
}

/// Expands one pattern such as "das[1-3]" to "das1", "das2" and "das3". `offsetInInput` is the
/// position of the pattern in the user's text, which error messages report.
Result<QStringList> expandRangePattern(QStringView pattern, qsizetype offsetInInput)
{
    QStringList values{QString()};
    const auto appendSuffixes = [&values](const QStringList &suffixes) {
        QStringList valuesWithSuffixes;
        for (const QString &value : std::as_const(values))
            for (const QString &suffix : suffixes)
                valuesWithSuffixes.append(value + suffix);
        values = valuesWithSuffixes;
    };
    qsizetype offset = 0;
    while (offset < pattern.size()) {
        const qsizetype openBracketIndex = pattern.indexOf(u'[', offset);
        const QStringView literalText = pattern.sliced(
            offset, (openBracketIndex < 0 ? pattern.size() : openBracketIndex) - offset);
        if (const qsizetype strayBracketIndex = literalText.indexOf(u']'); strayBracketIndex >= 0)
            return rangeError(Text::tr("The bracket \"[\" is missing"),
                              offsetInInput + offset + strayBracketIndex);
        appendSuffixes({literalText.toString()});
        if (openBracketIndex < 0)
            break;
        const qsizetype closeBracketIndex = pattern.indexOf(u']', openBracketIndex);
        if (closeBracketIndex < 0)
            return rangeError(Text::tr("The bracket \"]\" is missing"),
                              offsetInInput + openBracketIndex);
        const Result<QStringList> suffixes = expandBracketedNumberList(
            pattern.sliced(openBracketIndex + 1, closeBracketIndex - openBracketIndex - 1),
            offsetInInput + openBracketIndex + 1);
        if (!suffixes)
            return suffixes;
        if (values.size() * suffixes->size() > kMaxExpandedValueCount)
            return tooManyValuesError(offsetInInput + openBracketIndex);
        appendSuffixes(*suffixes);
        offset = closeBracketIndex + 1;
    }
    return values;
}

bool isPatternSeparator(QChar c)
{
    return c == u',' || c.isSpace();
}

} // namespace

Result<QStringList> expandRangePatterns(const QString &text)
{
    QStringList values;
    qsizetype patternStart = 0;
    bool isInBrackets = false;
    for (qsizetype i = 0; i <= text.size(); ++i) {
        const bool isEndOfText = i == text.size();
        if (!isEndOfText && text[i] == u'[')
            isInBrackets = true;
        else if (!isEndOfText && text[i] == u']')
            isInBrackets = false;
        if (!isEndOfText && (isInBrackets || !isPatternSeparator(text[i])))
            continue;
        if (i > patternStart) {
            const Result<QStringList> expandedValues = expandRangePattern(
                QStringView(text).sliced(patternStart, i - patternStart), patternStart);
            if (!expandedValues)
                return expandedValues;
            values += *expandedValues;
            if (values.size() > kMaxExpandedValueCount)
                return tooManyValuesError(patternStart);
        }
        patternStart = i + 1;
    }
    return values;
}

} // namespace das
