#pragma once

#include "cli/commands.h"

namespace das {

/// A row of a list in the help or the man page: a term and its explanation.
struct HelpRow {
    QString name;
    QString text;
};

/// Returns the command lines that set up a new cluster, in order.
QList<HelpRow> gettingStartedRows();
QList<HelpRow> environmentVariableRows();
QList<HelpRow> exitCodeRows();
/// Returns the row of an option, such as "--out DIR", with its default value if it has one.
HelpRow optionRow(const CommandOption &option);

/// Returns the text that `das-setup --help` prints.
QString programHelp(const QList<Command> &commands);

/// Returns the text that `das-setup VERB --help` prints.
QString verbHelp(const Command &command);

/// Returns the synopsis after the command's name, with a leading space: " PLAN [--json]".
QString usageArguments(const Command &command);

/// Returns the synopsis of a verb, such as "das-setup diff PLAN [--node ID] [--json]".
QString verbSynopsis(const Command &command);

} // namespace das
