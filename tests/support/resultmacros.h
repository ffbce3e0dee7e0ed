#pragma once

#include "base/support/result.h"

#include <QTest>

/// Fails the test with the error message unless `result` holds a value.
#define QVERIFY_OK(result)                                                                         \
    do {                                                                                           \
        const auto &evaluatedResult = (result);                                                    \
        QVERIFY2(evaluatedResult.has_value(),                                                      \
                 evaluatedResult ? "" : qPrintable(evaluatedResult.error().text()));               \
    } while (false)

/// Fails the test unless `result` is an error whose message contains `part`.
#define QVERIFY_ERROR(result, part)                                                                \
    do {                                                                                           \
        const auto &evaluatedResult = (result);                                                    \
        QVERIFY2(!evaluatedResult.has_value(), "expected an error");                               \
        QVERIFY2(evaluatedResult.error().text().contains(part),                                    \
                 qPrintable(evaluatedResult.error().text()));                                      \
    } while (false)
