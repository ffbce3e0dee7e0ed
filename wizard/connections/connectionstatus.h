#pragma once

#include "connections/connectiontests.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns the services that need the passwords `names` (see plan/secrets.h), as a text such as
/// "PostgreSQL, Subversion".
QString passwordTitles(const ClusterPlan &plan, const QStringList &names);

/// Returns a text such as "1 connection failed".
QString failedTestsText(int count);

/// Returns `pageStatus`, changed to a warning if a connection test failed. Untested connections
/// have no effect. Only the states Complete and NotVisited are changed.
StepStatus withFailedTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Works like withFailedTests(), but starts from the state NotVisited until all tests have passed.
StepStatus withPendingTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Returns the status line of a connection test, such as "Testing 2 of 4. You can keep working."
///
/// `done` and `total` count checks or targets. `noChangesNote`, such as "Nothing was changed.", is
/// appended after the test has ended. Returns an empty string if no test has run.
QString progressText(const ConnectionCounts &counts, qsizetype done, qsizetype total,
                     const QString &noChangesNote);

} // namespace das
