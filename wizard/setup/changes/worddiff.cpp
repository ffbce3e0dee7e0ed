#include "setup/changes/worddiff.h"

#include <algorithm>

namespace das {

namespace {

bool isWordCharacter(QChar c)
{
    return c.isLetterOrNumber() || c == u'_';
}

/// Returns true if the character index `at` is in the middle of a word of `line`.
bool isInsideWord(const QString &line, qsizetype at)
{
    return at > 0 && at < line.size() && isWordCharacter(line[at - 1]) && isWordCharacter(line[at]);
}

HighlightRange trimmedTextRange(const QString &line)
{
    const qsizetype start =
        std::ranges::find_if_not(line, [](QChar c) { return c.isSpace(); }) - line.begin();
    return {start, line.trimmed().size()};
}

} // namespace

LineHighlights findChangedWords(const QString &before, const QString &after)
{
    if (before == after)
        return {};
    const qsizetype shorterLength = std::min(before.size(), after.size());
    qsizetype prefix = 0;
    while (prefix < shorterLength && before[prefix] == after[prefix])
        ++prefix;
    qsizetype suffix = 0;
    while (suffix < shorterLength - prefix &&
           before[before.size() - suffix - 1] == after[after.size() - suffix - 1])
        ++suffix;
    const qsizetype unchangedCharacterCount =
        prefix + suffix - std::min(prefix, trimmedTextRange(before).start);
    const qsizetype longerLineLength = std::max(before.trimmed().size(), after.trimmed().size());
    if (unchangedCharacterCount * 3 < longerLineLength)
        return {trimmedTextRange(before), trimmedTextRange(after)};
    while (isInsideWord(before, prefix) || isInsideWord(after, prefix))
        --prefix;
    while (isInsideWord(before, before.size() - suffix) ||
           isInsideWord(after, after.size() - suffix))
        --suffix;
    return {{prefix, before.size() - suffix - prefix}, {prefix, after.size() - suffix - prefix}};
}

} // namespace das
