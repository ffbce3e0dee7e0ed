#pragma once

#include "base/plan/issue.h"
#include "setup/services/probefacts.h"

namespace das {

/// Returns the change to the plan for a fix that a database test has suggested. `target` is the
/// tested server as "host:port". Returns an empty Fix for the fixes that change the server instead
/// of the plan.
Fix fixSuggestedByDatabaseTest(SuggestedFix fix, const QString &target);

} // namespace das
