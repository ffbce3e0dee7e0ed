#pragma once

#include <QTest>

namespace das::test {

/// The time in milliseconds that a test waits for a condition. It only ends a test that hangs, and
/// is long enough for a busy computer with sanitizers.
inline constexpr int kBackgroundWorkTimeoutMs = 120'000;

} // namespace das::test

// Qt Test waits for five seconds, which a busy computer exceeds, and has no setting for that limit.
#undef QTRY_COMPARE
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#define QTRY_COMPARE(actual, expected)                                                             \
    QTRY_COMPARE_WITH_TIMEOUT(actual, expected, das::test::kBackgroundWorkTimeoutMs)
#define QTRY_VERIFY(condition)                                                                     \
    QTRY_VERIFY_WITH_TIMEOUT(condition, das::test::kBackgroundWorkTimeoutMs)
#define QTRY_VERIFY2(condition, message)                                                           \
    QTRY_VERIFY2_WITH_TIMEOUT(condition, message, das::test::kBackgroundWorkTimeoutMs)
