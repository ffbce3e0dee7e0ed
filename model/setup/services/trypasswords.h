#pragma once

#include "setup/prerequisites/readiness.h"
#include "setup/services/probe.h"

namespace das {

/// The passwords that installed nodes are about to get.
struct PendingPasswords {
    /// kDatabasePasswordName stands for the passwords of all database servers.
    QStringList names;
    ProbeInput input; ///< The plan, with the new passwords.
    /// The passwords that the nodes have. A server that takes only such a one has not failed,
    /// because it gets the new one while the nodes are stopped.
    Secrets earlierPasswords = {};
};

/// Tries the new database and Subversion passwords for which `readiness` has no test, enters the
/// results there, and returns a sentence for each refusal. A server that this computer cannot
/// reach is left out.
QStringList tryChangedPasswords(const PendingPasswords &change, Readiness &readiness,
                                const CancelCheck &isCancelled);

/// A password is neither accepted nor refused if this computer cannot reach its server.
struct PasswordVerdict {
    bool isAccepted = false;
    QStringList refusals = {}; ///< A sentence for each refusal.
};

/// Signs in with the password `name` of `input`, which is that of Subversion or of the databases.
PasswordVerdict judgePassword(const QString &name, const ProbeInput &input,
                              const CancelCheck &isCancelled);

/// Calls tryChangedPasswords(), and returns its refusals after the earlier tests that still count
/// as failed.
QStringList failuresAgainstChange(const PendingPasswords &change, Readiness &readiness,
                                  const CancelCheck &isCancelled);

} // namespace das
