#pragma once

#include "cli/command.h"

namespace das {

/// Returns the command line of das-setup-wizard, without the options that QCommandLineParser adds.
Command wizardCommand();

} // namespace das
