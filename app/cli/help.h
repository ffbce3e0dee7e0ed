#pragma once

#include "cli/commands.h"

namespace das {

/// A row of a list in the help or the man page: a term and its explanation.
struct HelpRow {
    QString name;
    QString text;
};

/// Returns the calls that set up a new cluster, in order.
QList<HelpRow> firstSteps();
QList<HelpRow> environmentVariables();
QList<HelpRow> exitCodes();
/// Returns the row of an option, such as "--out DIR", with its default value if it has one.
HelpRow optionRow(const CommandOption &option);

/// What `das-setup --help` prints.
QString programHelp(const QList<Command> &commands);

/// What `das-setup VERB --help` prints.
QString verbHelp(const Command &command);

/// Returns the part of a call after the command's name, with a leading space: " PLAN [--json]".
QString argumentsOf(const Command &command);

/// The call of a verb: "das-setup diff PLAN [--node ID] [--json]".
QString synopsisOf(const Command &command);

} // namespace das
