#pragma once

#include "base/plan/issue.h"

namespace das {

/// Returns the fix of `issue` as the window words it. Where the command line advises a command, an
/// option or a key of the plan file, the window names a page or a field. The ID of the issue
/// decides, and an automatic correction is kept.
Fix fixInWindow(const Issue &issue);

} // namespace das
