#pragma once

#include "connections/connectiontests.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns the titles of the services that the passwords in `passwordNames` belong to, such as
/// "PostgreSQL, Subversion". The password names are defined in plan/secrets.h.
QString serviceTitlesForPasswords(const ClusterPlan &plan, const QStringList &passwordNames);

/// Returns a text such as "1 connection failed".
QString failedTestsText(int count);

/// Returns a page's status for the wizard's step list. If a connection test has failed, a
/// `pageStatus` of Complete or NotVisited becomes a warning; any other status is unchanged.
StepStatus statusWithFailedTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Returns a page's status for the step list, like statusWithFailedTests(). In addition, a page
/// with untested connections shows a text such as "2 connections not tested" and counts as not
/// visited.
StepStatus statusWithPendingTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Returns the status line of a connection test, such as "Testing 2 of 4. You can keep working."
///
/// `finishedCount` and `totalCount` count checks or targets. `nothingChangedMessage`, such as
/// "Nothing was changed.", is appended after the test has ended. Returns an empty string if no test
/// has run.
QString progressText(const ConnectionCounts &counts, qsizetype finishedCount, qsizetype totalCount,
                     const QString &nothingChangedMessage);

} // namespace das
