#pragma once

#include "base/plan/issue.h"
#include "base/support/remedy.h"

namespace das {

/// The RemedyWording of the window, which names pages, fields and buttons.
QString wordRemedyForWindow(Remedy remedy, const QString &first, const QString &second);

/// Returns the fix of `issue`, or an automatic one that only the window can offer, because it
/// creates a key pair by itself.
Fix fixInWindow(const Issue &issue);

} // namespace das
