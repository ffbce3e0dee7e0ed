#pragma once

#include "support/result.h"

#include <QTest>

/// Fails the test with the error message unless `result` holds a value.
#define QVERIFY_OK(result)                                                                         \
    do {                                                                                           \
        const auto &dasResult = (result);                                                          \
        QVERIFY2(dasResult.has_value(), dasResult ? "" : qPrintable(dasResult.error().text()));    \
    } while (false)

/// Fails the test unless `result` is an error whose message contains `part`.
#define QVERIFY_ERROR(result, part)                                                                \
    do {                                                                                           \
        const auto &dasResult = (result);                                                          \
        QVERIFY2(!dasResult.has_value(), "expected an error");                                     \
        QVERIFY2(dasResult.error().text().contains(part), qPrintable(dasResult.error().text()));   \
    } while (false)
