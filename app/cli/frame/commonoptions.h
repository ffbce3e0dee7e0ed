#pragma once

#include "cli/frame/command.h"
#include "cli/frame/commandcontext.h"

#include <chrono>

namespace das {

/// Returns the option --timeout of the commands that connect to services.
CommandOption timeoutOption();

/// Returns the value of timeoutOption(). Fails unless it is more than 0 and at most 3600 seconds.
Result<std::chrono::milliseconds> parseTimeout(const CommandContext &context);

} // namespace das
