#pragma once

#include "cli/help.h"
#include "docs/program.h"

namespace das {

// Each function returns lines of a man page in the format of groff_man(7).

/// Returns the call of a program that has no verbs.
QString manSynopsis(const Program &program);
/// Returns the options that need no verb.
QString manOptions(const Program &program);
/// Returns a subsection for each verb, with its call, description, options and examples.
QString manVerbs(const Program &program);
/// Returns a list with the name of each row in bold and its text indented below it.
QString manList(const QList<HelpRow> &rows);
/// Returns commands as a block in a fixed-width font.
QString manExamples(const QStringList &calls);

} // namespace das
