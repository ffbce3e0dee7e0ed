#pragma once

#include "probe/probe.h"

#include <QDateTime>

#include <optional>

namespace das {

/// Compares what a server says its time is with the time of this machine: the nodes, HBase and the
/// databases want clocks in step (facts: clustering, clocks). `resolution`: how coarse the server's
/// answer is. The fact "differenceMs" is above 0 where the server is ahead.
CheckResult clockDifference(const QString &server, const QDateTime &theirs, const QDateTime &ours,
                            std::chrono::milliseconds resolution);

/// The time in a Date header of HTTP, "Sun, 22 Nov 2026 04:09:41 GMT"; nothing if it is none.
std::optional<QDateTime> parseHttpDate(const QString &text);

} // namespace das
