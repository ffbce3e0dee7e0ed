#pragma once

#include "setup/services/probe.h"

#include <QDateTime>

#include <optional>

namespace das {

/// Compares a server's clock with this computer's, and warns if they differ by more than a second.
/// The nodes, HBase and the databases need synchronized clocks (facts: clustering, clocks).
///
/// `serverTimePrecision` is the precision of `serverTime`. The result includes the difference as
/// "differenceMs", which is positive if the server is ahead.
CheckResult checkClockDifference(const QString &server, const QDateTime &serverTime,
                                 const QDateTime &localTime,
                                 std::chrono::milliseconds serverTimePrecision);

/// Parses an HTTP Date header such as "Sun, 22 Nov 2026 04:09:41 GMT". Returns std::nullopt if the
/// text is invalid.
std::optional<QDateTime> parseHttpDate(const QString &text);

} // namespace das
