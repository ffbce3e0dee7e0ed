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

/// Compares the old and the new version of a line, and returns the range to highlight in each. A
/// range covers the differing characters and is extended to whole words. If less than a third of
/// the text is unchanged, both lines are highlighted entirely, apart from surrounding spaces.
LineHighlights findChangedWords(const QString &before, const QString &after);

} // namespace das
