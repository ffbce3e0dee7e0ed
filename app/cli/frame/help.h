#pragma once

#include "cli/frame/command.h"

namespace das {

/// A row of a list in the help or the man page: a term and its explanation.
struct HelpRow {
    QString name;
    QString text;
};

/// Returns the example commands for setting up a new cluster, in the order in which to run them.
QList<HelpRow> gettingStartedRows();
QList<HelpRow> environmentVariableRows();
QList<HelpRow> exitCodeRows();
/// Returns the help entry for an option: its syntax, such as "--out DIR", and its description.
HelpRow optionRow(const CommandOption &option);

/// Returns the text that `das-setup --help` prints.
QString programHelp(const QList<Command> &commands);

/// Returns the help text of one subcommand, as printed by `das-setup check --help`, for example.
QString subcommandHelp(const Command &command);

/// Returns the text that follows the command's name in its usage line, such as " PLAN [--json]",
/// including the leading space.
QString usageArguments(const Command &command);

/// Returns the usage line of a subcommand, such as "das-setup diff PLAN [--node ID] [--json]".
QString subcommandSynopsis(const Command &command);

} // namespace das
