#pragma once

#include "connections/connectiontests.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns the names of the services that need the given passwords, such as
/// "PostgreSQL, Subversion".
QString serviceTitlesForPasswords(const ClusterPlan &plan, const QStringList &passwordNames);

/// Returns a text such as "1 connection failed".
QString failedTestsText(int count);

/// Returns the status of a wizard page, changed to a warning if a connection test has failed. Only
/// the states Complete and NotVisited are changed, so that the warning never hides an error.
StepStatus statusWithFailedTests(const StepStatus &pageStatus, const ConnectionTestCounts &counts);

/// Returns the status of a wizard page, taking its connection tests into account. A failed test
/// gives a warning, and untested connections give a text such as "2 connections not tested".
StepStatus statusWithPendingTests(const StepStatus &pageStatus, const ConnectionTestCounts &counts);

/// Returns the status line of a connection test, such as "Testing 2 of 4. You can keep working."
///
/// Returns an empty string if no test has run. After the test, the line ends with
/// `nothingChangedMessage`, a sentence such as "Nothing was changed."
QString progressText(const ConnectionTestCounts &counts, qsizetype finishedCount,
                     qsizetype totalCount, const QString &nothingChangedMessage);

} // namespace das
