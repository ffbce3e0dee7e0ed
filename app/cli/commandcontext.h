#pragma once

/// \file
/// Provides the helpers that the verbs of das-setup share: access to the parsed arguments, output,
/// error reporting, and loading of the plan and its product pack.
#include "cli/cli.h"
#include "pack/packsource.h"
#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"
#include "support/result.h"
#include "validate/validate.h"
#include "work/clusterwork.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

namespace das {

/// The streams and parsed arguments of a running verb, and the exit code that it sets.
struct CommandContext {
    CliStreams streams;
    int exitCode = ExitDone;
    /// The values from the command line, keyed by option name, such as "PLAN" or "--out".
    QHash<QString, QStringList> arguments = {};
    QJsonArray jsonItems = {}; ///< The objects that finishItemList() prints for --json.

    QString text(const QString &name) const { return list(name).value(0); }
    bool flag(const QString &name) const { return text(name) == "true"_L1; }
    QStringList list(const QString &name) const { return arguments.value(name); }
    QString planFile() const { return text(u"PLAN"_s); }
    bool wantsJson() const { return flag(u"--json"_s); }

    /// Prints one line to standard output, without control characters that could affect a terminal.
    void print(const QString &line) const;
    /// Prints one line to standard error, without control characters that could affect a terminal.
    void message(const QString &line) const;
    /// Prints several lines to standard output, with control characters neutralized as in print().
    void printText(const QString &lines) const;
    void printJson(const QByteArray &json) const;
    /// Prints `line` as one item of a list. With --json, collects `object` for finishItemList()
    /// instead.
    void printListItem(const QString &line, const QJsonObject &object);
    /// Prints the collected items as a JSON array if --json was given.
    void finishItemList() const;
    /// Prints the paths of the written files to standard output. Prints `notes`, and the paths of
    /// the backup copies of replaced files ("NAME~"), to standard error.
    void printWrittenPaths(const QStringList &paths, const QStringList &notes = {}) const;
    /// Writes `bytes` to the file `path`. An existing file with different content is kept as a
    /// backup copy named "PATH~". On failure, prints the error, sets ExitFailure and returns false.
    bool write(const QString &path, const QByteArray &bytes);
    /// Returns whether the input stream is a terminal, so that the user can be prompted.
    bool isAtTerminal() const;
    /// Asks a yes/no question on the terminal. Returns false unless the user answers "y" or "Y".
    bool askYesNo(const QString &question) const;
    /// Prints `error` to standard error and sets the exit code. This function does not end the
    /// command, so the caller must return afterwards.
    void stop(ExitCode code, const Error &error);
    /// Prints `error`, and sets ExitFailure if the error names a file or ExitUsage if it does not.
    void stop(const Error &error);
};

/// Reads a plan file and resolves its relative paths. The result has no passwords, and its profile
/// is nullptr for an unsupported product. If the file cannot be read or parsed, prints the error,
/// sets ExitUsage and returns nothing.
std::optional<ClusterWork> loadPlan(const QString &file, CommandContext &context);

/// Loads a plan like loadPlan(), but also fails with ExitUsage if its product is not supported.
std::optional<ClusterWork> loadSupportedPlan(const QString &file, CommandContext &context);

/// Loads the PLAN argument like loadSupportedPlan() and validates it. If the plan has errors,
/// prints each error with its fix, sets ExitUsage and returns nothing.
std::optional<ClusterWork> loadValidPlan(CommandContext &context);

/// Opens the product pack or installation folder at `path`. On failure, prints the error and
/// returns nullptr. The exit code is then ExitUsage if `path` is empty or contains another product,
/// and ExitFailure if it cannot be read.
std::unique_ptr<PackSource> openProductPack(const ClusterWork &work, const QString &path,
                                            CommandContext &context);

/// Inspects the product pack and the installation folders that the nodes' files come from, so
/// that the plan can be validated against them. Returns nothing if one of them cannot be opened
/// (see openProductPack()).
std::optional<PackSurveys> surveyPacks(const QList<NodeStart> &nodeSources, const ClusterWork &work,
                                       CommandContext &context);

/// Prints the warnings about the product pack and the installation folders to standard error.
void printPackWarnings(const ClusterWork &work, const PackSurveys &packs,
                       const CommandContext &context);

/// Formats an issue as "SEVERITY  RULE  KEY  MESSAGE. FIX", prefixed with "FILE:LINE: " if known.
QString formatIssue(const Issue &issue);
/// Returns the JSON object that represents an issue in the output of --json.
QJsonObject issueToJson(const Issue &issue);

} // namespace das
