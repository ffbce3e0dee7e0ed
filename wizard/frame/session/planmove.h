#pragma once

#include "base/support/result.h"

#include <functional>

namespace das {

class PlanSession;

/// Saves the open plan as `path`, with its passwords and all that the window remembers of it, and
/// then removes its previous file and the secrets file beside that. A previous file that another
/// program has changed stays.
///
/// `onDone` is called when the keyring has answered. It gets an error if a file cannot be written
/// or removed. The previous files are removed only after everything is saved.
void movePlan(PlanSession &session, const QString &path,
              const std::function<void(const Result<> &)> &onDone);

} // namespace das
