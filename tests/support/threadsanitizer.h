#pragma once

#include <QTest>

/// Skips the test in builds with the thread sanitizer, which does not support QProcess in clang 22.
#define DAS_SKIP_UNDER_TSAN()
#ifdef __has_feature
#if __has_feature(thread_sanitizer)
#undef DAS_SKIP_UNDER_TSAN
#define DAS_SKIP_UNDER_TSAN() QSKIP("the thread sanitizer cannot start programs")
#endif
#endif
