#pragma once

#include "cli/frame/commandcontext.h"

namespace das {

/// Returns the --fetch-jars option. A command that has it calls fetchMissingJars().
CommandOption fetchJarsOption();

/// Downloads the jars that nodes lack if they start from `baselines`, and adds them to the plan in
/// `input`, without changing the plan file. Does nothing unless --fetch-jars was given. If a jar
/// can neither be downloaded nor found on this computer, prints the error, sets the exit code and
/// returns false.
bool fetchMissingJars(DeploymentInput &input, QList<Baseline> baselines, CommandContext &context);

} // namespace das
