#pragma once

#include "support/result.h"

#include <QString>
#include <QStringList>

namespace das {

/// The most values that one pattern may stand for.
inline constexpr qsizetype kRangeLimit = 1000;

/// "das[1-3].example.org" is das1.example.org to das3.example.org. Brackets hold numbers and ranges
/// separated by commas; "[01-12]" keeps its zeros; with several brackets the last one counts
/// fastest. Several patterns are separated by commas or blanks. Nothing expands to nothing. An
/// error says at which character it is.
Result<QStringList> expandRange(const QString &text);

} // namespace das
