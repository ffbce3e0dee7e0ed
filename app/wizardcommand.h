#pragma once

#include "cli/frame/command.h"

namespace das {

/// Returns the description of das-setup-wizard's command line options, except --help and --version.
Command wizardCommand();

} // namespace das
