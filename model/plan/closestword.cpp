#include "plan/closestword.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace das {

namespace {

/// Returns the number of insertions, deletions, replacements and swaps of neighbouring letters that
/// turn `from` into `to`.
qsizetype editDistance(const QString &from, const QString &to)
{
    QList<qsizetype> row(to.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    QList<qsizetype> previous;
    for (qsizetype i = 1; i <= from.size(); ++i) {
        const QList<qsizetype> beforePrevious = std::exchange(previous, row);
        row[0] = i;
        for (qsizetype j = 1; j <= to.size(); ++j) {
            const qsizetype replacement = from[i - 1] == to[j - 1] ? 0 : 1;
            row[j] = std::min({previous[j] + 1, row[j - 1] + 1, previous[j - 1] + replacement});
            if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                row[j] = std::min(row[j], beforePrevious[j - 2] + 1);
        }
    }
    return row.last();
}

} // namespace

QString closestWord(const QString &word, const QStringList &candidates)
{
    constexpr qsizetype kMaxWordLength = 40;
    constexpr qsizetype kMinPrefixLength = 3;
    const QString typed = word.toLower();
    QString closest;
    qsizetype closestDistance = kMaxWordLength;
    for (const QString &candidate : typed.size() > kMaxWordLength ? QStringList() : candidates) {
        const QString known = candidate.toLower();
        const qsizetype distance = editDistance(typed, known);
        const qsizetype shorterLength = std::min(typed.size(), known.size());
        const bool isPrefix = shorterLength >= kMinPrefixLength &&
                              (typed.startsWith(known) || known.startsWith(typed));
        if ((isPrefix || distance <= shorterLength / 3) && distance < closestDistance) {
            closest = candidate;
            closestDistance = distance;
        }
    }
    return closest;
}

} // namespace das
