#pragma once

#include "base/plan/issue.h"

namespace das {

/// Returns the fix of `issue`, or an automatic one that only the window can offer, because it
/// creates a key pair by itself.
Fix fixInWindow(const Issue &issue);

} // namespace das
