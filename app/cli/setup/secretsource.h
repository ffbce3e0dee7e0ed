#pragma once

#include "cli/frame/commandcontext.h"
#include "setup/run/deployment.h"

namespace das {

/// Collects passwords by name, such as "svn.password". The sources are tried in this order:
/// `secretsFile` (unless empty), the environment, the secrets file beside the plan (only for
/// generatedPasswordNames()), the keyring, and a prompt on the terminal.
///
/// Fails if a required password is not found. Fails if `secretsFile` is unreadable, invalid or
/// accessible to other users. The error never contains a password.
///
/// The result contains the passwords of the SSH user, the administrator, the keystore and the
/// cluster only if `requiredNames` or `optionalPasswordNames` lists them.
Result<Secrets> readSecrets(const QString &secretsFile, const QStringList &requiredNames,
                            const ClusterPlan &plan, const CommandContext &context,
                            const QStringList &optionalPasswordNames = {});

/// Generates the password `name`, saves it in the secrets file beside the plan, and tells the user
/// the path of that file. Fails if the file cannot be written.
Result<QString> generateAndSavePassword(const QString &name, const CommandContext &context);

/// Returns false if --node leaves out a node of `plan`.
bool selectsAllNodes(const ClusterPlan &plan, const CommandContext &context);

/// Applies recordPasswords() to the plan file. Call it once the passwords `names` have been
/// generated or used. A failure is only printed.
/// With `hasOutput`, the plan also records that its cluster exists.
void recordInPlanFile(const QStringList &names, bool hasOutput, const CommandContext &context);

/// Makes the generatedPasswordNames() of `input` the saved ones, if the user has
/// passed them and others are saved for the plan. Those are kept with the date. Call it once the
/// passwords have gone into an output, so that the next output does not bring back the old ones. A
/// failure is only printed.
void replaceSavedPasswords(const DeploymentInput &input, const CommandContext &context);

/// Returns the SSH user's password from the file of --secrets or from the keyring, or an empty
/// string if neither has it. Never prompts. Fails if the secrets file cannot be used.
Result<QString> readSshPassword(const ClusterPlan &plan, const CommandContext &context);

/// Collects the named passwords and stores them in `input`. On failure, prints the error, sets the
/// exit code to ExitUsage and returns false.
bool loadSecrets(DeploymentInput &input, const QStringList &requiredNames, CommandContext &context,
                 const QStringList &optionalPasswordNames = {});

/// Adds the administrator's password to `input` if it can be found without a prompt. On failure,
/// prints the error, sets the exit code to ExitUsage and returns false.
bool loadAdminPassword(DeploymentInput &input, CommandContext &context);

/// Stores in `input` the passwords of the plan that can be found without a prompt. Those from
/// --secrets and from the environment count as new passwords, and the others as remembered ones. On
/// failure, prints the error, sets the exit code to ExitUsage and returns false.
bool loadStoredSecrets(DeploymentInput &input, CommandContext &context);

/// Prompts for the passwords that a deployment lacks. Those that `request` names for it are
/// generated and saved instead. A command that `isOffline` cannot see whether that has
/// an effect, and says so. Fails if a required password is not entered.
Result<Secrets> requestPasswords(const PasswordRequest &request, const DeploymentInput &input,
                                 bool isOffline, const CommandContext &context);

/// Prompts for a password without echoing it. Returns nothing if there is no terminal or no input.
std::optional<QString> promptForPassword(const QString &name, const CommandContext &context);

} // namespace das
