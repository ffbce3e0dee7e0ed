#pragma once

#include "setup/prerequisites/readiness.h"
#include "setup/services/probe.h"

namespace das {

/// Tries those of the database and Subversion passwords in `names` for which `readiness` has no
/// test, enters the results there, and returns a sentence for each refusal. A server that this
/// computer cannot reach is left out. kDatabasePasswordName stands for the passwords of all
/// database servers.
QStringList tryUntestedPasswords(const QStringList &names, const ProbeInput &input,
                                 Readiness &readiness, const CancelCheck &isCancelled = {});

} // namespace das
