#pragma once

#include <QList>
#include <QString>

namespace das {

/// A highlighted range of characters in a line.
struct WordMark {
    qsizetype start = 0;
    qsizetype length = 0;

    bool operator==(const WordMark &) const = default;
};

struct WordMarks {
    WordMark before;
    WordMark after;

    bool operator==(const WordMarks &) const = default;
};

/// Returns the range that differs between two lines, extended to whole words. If the lines have
/// less than a third in common, their whole text is marked, without leading and trailing spaces.
WordMarks wordMarks(const QString &before, const QString &after);

} // namespace das
