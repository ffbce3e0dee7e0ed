#pragma once

#include "connections/connectiontests.h"
#include "steps/stepstatus.h"

namespace das {

/// Returns the titles of the services that the passwords in `names` belong to, such as "PostgreSQL,
/// Subversion". The password names are defined in plan/secrets.h.
QString passwordTitles(const ClusterPlan &plan, const QStringList &names);

/// Returns a text such as "1 connection failed".
QString failedTestsText(int count);

/// Returns the status that the step list shows for a page: `pageStatus`, changed to a warning if a
/// connection test failed. Only a page in the state Complete or NotVisited is affected.
StepStatus withFailedTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Returns a page's status for the step list, like withFailedTests(). In addition, a page with
/// untested connections shows a text such as "2 connections not tested" and counts as not visited.
StepStatus withPendingTests(const StepStatus &pageStatus, const ConnectionCounts &counts);

/// Returns the status line of a connection test, such as "Testing 2 of 4. You can keep working."
///
/// `done` and `total` count checks or targets. `noChangesNote`, such as "Nothing was changed.", is
/// appended after the test has ended. Returns an empty string if no test has run.
QString progressText(const ConnectionCounts &counts, qsizetype done, qsizetype total,
                     const QString &noChangesNote);

} // namespace das
