#pragma once

#include "cli/command.h"
#include "cli/commandcontext.h"
#include "deploy/risk.h"

namespace das {

/// Returns the option --accept, for each command that calls acceptRisks().
CommandOption acceptOption();

/// Returns true if the user accepts each of `risks`, with --accept or by answering a question.
/// Otherwise, prints the option that is missing, and sets the exit code to ExitUsage.
bool acceptRisks(const QList<Risk> &risks, CommandContext &context);

/// Returns true if the option --accept names `risk`.
bool isRiskAccepted(Risk risk, const CommandContext &context);

} // namespace das
