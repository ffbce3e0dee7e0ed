#pragma once

#include <QDateTime>

namespace das {

/// A period of time. It includes `from`, but not `to`.
struct TimeSpan {
    QDateTime from = {};
    QDateTime to = {};

    bool operator==(const TimeSpan &) const = default;
};

} // namespace das
