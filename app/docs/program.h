#pragma once

#include "cli/frame/command.h"

namespace das {

/// An option that prints information and exits, such as --help. The command line parsers add these
/// options automatically, so Command::options does not list them.
struct PrintAndExitOption {
    QString name;      ///< The long option name, such as "--help".
    QString shortName; ///< The short option name, such as "-h". Empty if there is none.
    QString help;
};

/// Describes the options and subcommands of a program, for its man page and shell completions.
struct Program {
    /// The program's name and its global options, which do not belong to a subcommand.
    Command command;
    QList<PrintAndExitOption> printAndExitOptions;
    QList<Command> subcommands = {};
    /// The options that every subcommand has, such as --help.
    QList<PrintAndExitOption> subcommandPrintAndExitOptions = {};
};

} // namespace das
