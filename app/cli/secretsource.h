#pragma once

#include "cli/commandcontext.h"

namespace das {

/// Collects the passwords of a plan. The first source that has a password wins: `secretsFile`
/// (unless empty), the environment, the keyring, and finally a prompt on the terminal.
///
/// `needed` and `optional` are password names from plan/secrets.h, such as "svn.password". Fails if
/// a needed password is not found, or if the file is unreadable, invalid or accessible to other
/// users. An error never contains a password.
Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &needed,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optional = {});

/// Stores the result of readSecrets() in `work`, using the file from --secrets. On failure, prints
/// the error, sets ExitUsage and returns false.
bool addSecrets(ClusterWork &work, const QStringList &needed, CommandContext &context,
                const QStringList &optional = {});

/// Collects all passwords of the plan with addSecrets(). If `areOptional` is true, a missing
/// password is not an error.
bool addPlanSecrets(ClusterWork &work, bool areOptional, CommandContext &context);

/// Prompts for a password without echoing it. Returns nothing if there is no terminal or no input.
std::optional<QString> promptForPassword(const QString &name, const CommandContext &context);

} // namespace das
