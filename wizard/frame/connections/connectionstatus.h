#pragma once

#include "frame/session/connectiontests.h"
#include "frame/steps/stepstatus.h"

namespace das {

/// Returns the names of the services that need the given passwords, such as
/// "PostgreSQL, Subversion".
QString serviceTitlesForPasswords(const ClusterPlan &plan, const QStringList &passwordNames);

/// Returns the status to show for a wizard page that has connection tests. If `pageStatus` is
/// complete but some tests have not passed, the result is "Testing", "Test outdated" or "Not
/// tested". Otherwise, the result is `pageStatus`.
StepStatus statusWithPendingTests(const StepStatus &pageStatus, const ConnectionTestCounts &counts);

} // namespace das
