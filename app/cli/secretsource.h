#pragma once

#include "cli/commandcontext.h"

namespace das {

/// Collects the passwords of a plan. The first source that has a password wins: `secretsFile`
/// (unless empty), the environment, the keyring, and finally a prompt on the terminal.
///
/// `requiredNames` and `optionalNames` are password names from plan/secrets.h, such as
/// "svn.password". Fails if a needed password is not found, or if the file is unreadable, invalid
/// or accessible to other users. An error never contains a password.
Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &requiredNames,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optionalNames = {});

/// Stores the result of readSecrets() in `work`, using the file from --secrets. On failure, prints
/// the error, sets ExitUsage and returns false.
bool loadSecrets(ClusterWork &work, const QStringList &requiredNames, CommandContext &context,
                 const QStringList &optionalNames = {});

/// Collects all passwords of the plan with loadSecrets(). If `arePasswordsOptional` is true, a
/// missing password is not an error.
bool loadPlanSecrets(ClusterWork &work, bool arePasswordsOptional, CommandContext &context);

/// Prompts for a password without echoing it. Returns nothing if there is no terminal or no input.
std::optional<QString> promptForPassword(const QString &name, const CommandContext &context);

} // namespace das
