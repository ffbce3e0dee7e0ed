#include "setup/nodes/rangeexpansion.h"

#include "base/support/literals.h"

#include <algorithm>

namespace das {

namespace {

bool isDigits(QStringView text)
{
    return !text.isEmpty() && text.size() <= 9 &&
           std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

/// Expands one comma-separated item within brackets: a single number or a range such as "1-3".
std::optional<QStringList> expandNumberRange(QStringView numberRange)
{
    const qsizetype hyphenIndex = numberRange.indexOf(u'-');
    const QStringView first = hyphenIndex < 0 ? numberRange : numberRange.first(hyphenIndex);
    const QStringView lastNumberText =
        hyphenIndex < 0 ? numberRange : numberRange.sliced(hyphenIndex + 1);
    if (!isDigits(first) || !isDigits(lastNumberText))
        return std::nullopt;
    const int from = first.toInt();
    const int to = lastNumberText.toInt();
    if (to < from || to - from >= kMaxExpandedValueCount)
        return std::nullopt;
    // If the range starts with a zero, as in "01-12", pad all its numbers to the same length.
    const int width = first.startsWith(u'0') ? static_cast<int>(first.size()) : 0;
    QStringList values;
    for (int number = from; number <= to; ++number)
        values.append(u"%1"_s.arg(number, width, 10, QLatin1Char('0')));
    return values;
}

std::optional<QStringList> expandBracketedNumberList(QStringView bracketContent)
{
    QStringList values;
    for (const QStringView numberRange : bracketContent.split(u',')) {
        const std::optional<QStringList> expandedValues = expandNumberRange(numberRange.trimmed());
        if (!expandedValues)
            return std::nullopt;
        values += *expandedValues;
    }
    return values;
}

/// Expands one pattern such as "das[1-3]" to "das1", "das2" and "das3".
std::optional<QStringList> expandRangePattern(QStringView pattern)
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
        if (literalText.contains(u']'))
            return std::nullopt;
        appendSuffixes({literalText.toString()});
        if (openBracketIndex < 0)
            break;
        const qsizetype closeBracketIndex = pattern.indexOf(u']', openBracketIndex);
        if (closeBracketIndex < 0)
            return std::nullopt;
        const std::optional<QStringList> suffixes = expandBracketedNumberList(
            pattern.sliced(openBracketIndex + 1, closeBracketIndex - openBracketIndex - 1));
        if (!suffixes || values.size() * suffixes->size() > kMaxExpandedValueCount)
            return std::nullopt;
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

std::optional<QStringList> expandRangePatterns(const QString &text)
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
            const std::optional<QStringList> expandedValues =
                expandRangePattern(QStringView(text).sliced(patternStart, i - patternStart));
            if (!expandedValues)
                return std::nullopt;
            values += *expandedValues;
            if (values.size() > kMaxExpandedValueCount)
                return std::nullopt;
        }
        patternStart = i + 1;
    }
    return values;
}

} // namespace das
