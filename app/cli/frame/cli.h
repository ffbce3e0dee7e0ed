#pragma once

/// \file
/// Declares the entry point of the das-setup command line. main() calls runCli() with the standard
/// streams, and tests call it with string streams.
#include "base/plan/secrets.h"
#include "cli/frame/command.h"
#include "cli/frame/terminal.h"

#include <iosfwd>

namespace das {

class Keyring;

/// The streams and password sources of a command. All text is UTF-8.
struct CliStreams {
    std::istream &in;
    std::ostream &out;          ///< Receives the results of the command.
    std::ostream &err;          ///< Receives errors, warnings and prompts.
    Secrets environment = {};   ///< The passwords from environment variables, keyed by name.
    Keyring *keyring = nullptr; ///< The keyring with saved passwords. May be nullptr.
    Terminal outTerminal = {};
    Terminal errTerminal = {};
};

/// The exit codes of the das-setup program.
enum ExitCode : int {
    ExitDone = 0,        ///< The command succeeded and found no errors or differences.
    ExitIssuesFound = 1, ///< The command found errors or differences, or a test failed.
    ExitUsage = 2,   ///< The command line or the plan is not valid, or a confirmation is missing.
    ExitFailure = 3, ///< Reading or writing failed. Existing files are unchanged.
};

/// Runs the one of `commands` that `arguments` name, and returns the exit code. The first of
/// `arguments` is the program's name.
int runCli(const QList<Command> &commands, const QStringList &arguments, CliStreams streams);

} // namespace das
