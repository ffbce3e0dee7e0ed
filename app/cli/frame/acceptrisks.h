#pragma once

#include "cli/frame/commandcontext.h"
#include "setup/review/risk.h"

#include <span>

namespace das {

/// Returns the option --accept, for a command that can call acceptRisks() with these `risks`.
CommandOption acceptOption(std::span<const Risk> risks);

/// Reports a usage error and returns true if --accept was given a name that no risk has.
bool rejectUnknownRiskNames(CommandContext &context);

/// Returns the risks that --accept names.
QList<Risk> acceptedRisks(const CommandContext &context);

/// Returns true if the user accepts each of `risks`, with --accept or by answering a question.
/// Otherwise, prints the option that is missing, and sets the exit code to ExitUsage.
bool acceptRisks(const QList<Risk> &risks, CommandContext &context);

/// Prints `failures`, and returns true if there are none or if the user accepts Risk::FailedTest.
bool acceptFailedTests(const QStringList &failures, CommandContext &context);

} // namespace das
