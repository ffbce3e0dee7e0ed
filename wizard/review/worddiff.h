#pragma once

#include <QList>
#include <QString>

namespace das {

/// A highlighted range of characters in a line.
struct HighlightRange {
    qsizetype start = 0;
    qsizetype length = 0;

    bool operator==(const HighlightRange &) const = default;
};

struct LineHighlights {
    HighlightRange before;
    HighlightRange after;

    bool operator==(const LineHighlights &) const = default;
};

/// Returns the ranges to highlight in the old and new version of a line: the differing part,
/// extended to whole words. If the versions have less than a third in common, the ranges cover the
/// whole lines, except for leading and trailing spaces.
LineHighlights findChangedWords(const QString &before, const QString &after);

} // namespace das
