#pragma once

#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// The maximum number of values that expandRangePatterns() returns.
inline constexpr qsizetype kMaxExpandedValueCount = 1000;

/// Expands range patterns: "das[1-3].example.org" yields das1.example.org to das3.example.org.
///
/// Brackets contain comma-separated numbers and ranges, and "[01-12]" keeps its leading zeros. If a
/// pattern has several brackets, the last one varies fastest. Patterns are separated by commas or
/// whitespace, and empty text yields an empty list.
///
/// Returns std::nullopt for a syntax error, a descending range or more than kMaxExpandedValueCount
/// values.
std::optional<QStringList> expandRangePatterns(const QString &text);

} // namespace das
