#pragma once

#include "cli/commandcontext.h"

namespace das {

/// Finds the passwords of a plan, first found first: in `secretsFile` unless that
/// is empty, in the environment and the keyring of the context, there under the accounts of
/// `plan`, at a prompt on a terminal. `needed` is what missingSecrets() gives: names of
/// plan/secrets.h, "svn.password". One that is needed and not found is an error that names it;
/// those in `optional` can be left out. Errors never hold a value.
Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &needed,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optional = {});

/// Gives them to `work`, with the file that --secrets names. On failure says why, leaves ExitUsage
/// and returns false.
bool addSecrets(ClusterWork &work, const QStringList &needed, CommandContext &context,
                const QStringList &optional = {});

/// The same of all passwords of its plan. `areOptional`: none is asked for or missed.
bool addPlanSecrets(ClusterWork &work, bool areOptional, CommandContext &context);

/// Asks for a password on the terminal, without showing it; nothing where nobody can be asked.
std::optional<QString> promptFor(const QString &name, const CommandContext &context);

} // namespace das
