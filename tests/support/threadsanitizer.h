#pragma once

#include <QTest>

/// The thread sanitizer of clang 14 does not support QProcess. All other builds run such a test.
#define DAS_STARTS_PROGRAMS()
#ifdef __has_feature
#if __has_feature(thread_sanitizer)
#undef DAS_STARTS_PROGRAMS
#define DAS_STARTS_PROGRAMS() QSKIP("the thread sanitizer cannot start programs")
#endif
#endif
