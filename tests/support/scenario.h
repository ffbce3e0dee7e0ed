/// \file
/// Test functions must not depend on each other. If several checks need the result of a long
/// operation, such as a deployment, they become the steps of one test function, a scenario.
#pragma once

#include <QTest>

/// Runs `call`, which is one step of a scenario, and writes it to the test's log. If the step
/// fails, the scenario ends, because the later steps build on it.
#define DAS_RUN_STEP(call)                                                                         \
    do {                                                                                           \
        qInfo("%s", #call);                                                                        \
        call;                                                                                      \
        if (QTest::currentTestFailed())                                                            \
            return;                                                                                \
    } while (false)
