#pragma once

#include "cli/frame/help.h"
#include "docs/program.h"

namespace das {

// Each function returns lines of a man page in the format of groff_man(7).

/// Returns the SYNOPSIS section's usage line for a program without subcommands.
QString manSynopsis(const Program &program);
/// Returns the list of the program's global options, which do not belong to a subcommand.
QString manOptions(const Program &program);
/// Returns a subsection for each subcommand, with its usage, description, options and examples.
QString manSubcommands(const Program &program);
/// Returns a list with the name of each row in bold and its text indented below it.
QString manDefinitionList(const QList<HelpRow> &rows);
/// Returns example command lines as a block in a fixed-width font.
QString manExamples(const QStringList &commandLines);

} // namespace das
