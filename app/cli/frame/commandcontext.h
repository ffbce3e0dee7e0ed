#pragma once

/// \file
/// Provides the helpers that all subcommands of das-setup share: access to the parsed arguments,
/// output, error reporting, and loading of the plan file.
#include "base/pack/packinspection.h"
#include "base/pack/packsource.h"
#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"
#include "base/profile/productprofile.h"
#include "base/support/result.h"
#include "cli/frame/cli.h"
#include "setup/change/baseline.h"
#include "setup/rules/inspection.h"
#include "setup/rules/validate.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

namespace das {

/// The streams, parsed arguments and exit code of the running subcommand.
struct CommandContext {
    CliStreams streams;
    QList<Command> commands = {}; ///< All commands of the program.
    int exitCode = ExitDone;
    /// The values from the command line, keyed by option name, such as "PLAN" or "--out".
    QHash<QString, QStringList> arguments = {};
    QJsonArray jsonItems = {}; ///< The collected output for the --json option.

    QString text(const QString &name) const { return optionValues(name).value(0); }
    bool hasFlag(const QString &name) const { return text(name) == "true"_L1; }
    QStringList optionValues(const QString &name) const { return arguments.value(name); }
    /// Returns those of the options `names` that have a value.
    QStringList givenOptions(QStringList names) const;
    QString planFile() const { return text(u"PLAN"_s); }
    /// Returns true if --node names the node `id`, or is not given.
    bool selectsNode(const QString &id) const
    {
        return text(u"--node"_s).isEmpty() || text(u"--node"_s) == id;
    }
    bool wantsJson() const { return hasFlag(u"--json"_s); }

    /// Lets the proposed commands name a plan that the running command has created.
    void setPlanFile(const QString &path) { arguments[u"PLAN"_s] = {path}; }

    /// Prints a paragraph to standard output, without control characters that could affect a
    /// terminal. It is wrapped to the terminal's width. A command that it proposes, such as
    /// "das-setup diff", gets the plan file and the option --secrets, so that it can be pasted.
    void print(const QString &paragraph) const;
    /// Prints a paragraph like print(), but to standard error.
    void printMessage(const QString &paragraph) const;
    /// Prints `rows` to standard output. Their texts are treated as in print().
    void printRows(const QList<Row> &rows) const;
    /// Prints `rows` like printRows(), but to standard error.
    void printMessageRows(const QList<Row> &rows) const;
    /// Prints `lines` to standard output. Unlike print(), it keeps line breaks and appends none.
    /// Control characters that could affect a terminal are replaced.
    void printMultilineText(const QString &lines) const;
    /// Prints `lines` like printMultilineText(), but to standard error.
    void printMultilineMessage(const QString &lines) const;
    void printJson(const QByteArray &json) const;
    /// Prints `line` to standard output. If --json was given, adds `object` to the JSON output
    /// instead.
    void printListItem(const QString &line, const QJsonObject &object);
    /// Prints the collected JSON output as one array. Does nothing unless --json was given.
    void printJsonItems() const;
    /// Prints the paths of the written files to standard output. The paths of backup copies go to
    /// standard error.
    void printWrittenPaths(const QStringList &paths) const;
    /// Prints a hint to standard error that suggests which subcommand to run next, such as "test".
    /// Does nothing if --json was given.
    void suggestNextCommand(const QString &command) const;
    /// Writes `bytes` to the file `path`. If the file exists with different content, it is first
    /// saved as "PATH~". On failure, prints the error, sets the exit code and returns false.
    bool write(const QString &path, const QByteArray &bytes);
    /// Returns whether the input stream is a terminal, so that the user can be prompted.
    bool isInteractive() const;
    /// Asks a yes/no question on the terminal. Returns false unless the user answers "y" or "Y".
    bool askYesNo(const QString &question) const;
    /// Prints `error` to standard error and sets the exit code. This function does not end the
    /// command, so the caller must return afterwards.
    void reportError(ExitCode code, const Error &error);
    /// Prints `error` and sets the exit code: ExitFailure for an error about a file, and ExitUsage
    /// for any other error.
    void reportError(const Error &error);
};

/// Reports a usage error and returns true if one of `options` was given, because they cannot be
/// combined with `conflictingOption`.
bool rejectOptions(const QStringList &options, const QString &conflictingOption,
                   CommandContext &context);

/// Reports a usage error and returns true if one of `options` was given, because they are used only
/// together with `missingOption`.
bool rejectOptionsWithout(const QStringList &options, const QString &missingOption,
                          CommandContext &context);

/// Reads a plan file and makes its relative paths absolute. Passwords are not loaded. If the plan's
/// product is not supported, DeploymentInput::profile is nullptr.
///
/// If the file cannot be read or parsed, prints the error, sets the exit code to ExitUsage and
/// returns std::nullopt.
std::optional<DeploymentInput> loadPlan(const QString &file, CommandContext &context);

/// Loads a plan like loadPlan(), but also fails with ExitUsage if its product is not supported. If
/// the nodes lack a jar, such as a JDBC driver, that DAS Setup has already downloaded, the jar is
/// added to the loaded plan.
std::optional<DeploymentInput> loadSupportedPlan(const QString &file, CommandContext &context);

/// Prints `errors`, and returns true if there are any. The exit code in `context` is then
/// ExitFailure if each error is about an unreadable file, and ExitUsage otherwise.
bool rejectPlanErrors(const QList<Issue> &errors, const QString &planFile, CommandContext &context);

/// Returns the files that inspectPlan() has read, or std::nullopt if rejectPlanErrors() has printed
/// errors that block `use`.
std::optional<PackInspectionResults> requireValidPlan(const DeploymentInput &input, PlanUse use,
                                                      CommandContext &context);

/// Loads the plan file that is named on the command line, for PlanUse::Operation. If the plan is
/// unreadable or blocked, prints the errors, sets the exit code to ExitUsage and returns
/// std::nullopt.
std::optional<DeploymentInput> loadPlanToOperate(CommandContext &context);

/// Returns true unless --node names a node that is not in the plan, which is a usage error.
bool requireKnownNode(const DeploymentInput &input, CommandContext &context);

/// Opens the product pack (the zip from WSO2) or installation folder at `path`. On failure, prints
/// the error, sets the exit code and returns nullptr.
///
/// The exit code is ExitUsage for an empty path or a wrong product, and ExitFailure for a read
/// error.
std::unique_ptr<PackSource> openProductPack(const DeploymentInput &input, const QString &path,
                                            CommandContext &context);

/// Returns the inspections of only those packs and folders from which `baselines` start. It reads
/// the ones that `known` lacks. Returns std::nullopt if one of them cannot be opened.
std::optional<PackInspectionResults> inspectBaselines(const QList<Baseline> &baselines,
                                                      const DeploymentInput &input,
                                                      CommandContext &context,
                                                      const PackInspectionResults &known = {});

/// Prints the warnings about the product pack and the installation folders to standard error.
/// Missing jars are left out, because `check` and the list "Will the nodes start?" name them.
void printPackWarnings(const DeploymentInput &input, const PackInspectionResults &packs,
                       const CommandContext &context);

/// Returns a row for each issue of a plan: its plan key, its message and its ID, and below them its
/// place in a file and its remedy. Issues of one kind that have the same remedy share a row.
QList<Row> issueRows(const QList<Issue> &issues);
/// Returns the JSON object that represents an issue in the output of --json.
QJsonObject issueToJson(const Issue &issue);

/// Applies `edit` to the plan in `planFile`, and saves it. The plan is read from disk again,
/// because loadPlan() has made all its paths absolute, and they must not be saved in that form.
Result<> updatePlanFile(const QString &planFile, const std::function<void(ClusterPlan &)> &edit);
/// Asks on a terminal whether the Subversion password may go to an http:// URL, unless the plan
/// says so already. A yes is entered in `input` and in the plan file.
void askAboutPlainHttp(DeploymentInput &input, CommandContext &context);

/// Saves the path `keystore` in the plan file of `input`, unless the plan already has it.
Result<> enterKeystoreInPlanFile(const DeploymentInput &input, const QString &keystore);

} // namespace das
