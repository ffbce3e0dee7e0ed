#pragma once

/// \file
/// Declares the options that several commands share.
#include "cli/frame/commandcontext.h"

#include <chrono>

namespace das {

CommandOption planOption();
CommandOption secretsOption();
CommandOption skipConfirmationOption();
/// Returns the --json option. `commaSeparatedKeys` lists the keys of the printed objects, such as
/// "id, title".
CommandOption jsonOption(const QString &commaSeparatedKeys);

/// Returns the option --timeout of the commands that connect to services.
CommandOption timeoutOption();

/// Returns the value of timeoutOption(). Fails unless it is more than 0 and at most 3600 seconds.
Result<std::chrono::milliseconds> parseTimeout(const CommandContext &context);

/// Returns the option --verbose, which every command has.
CommandOption verboseOption();

} // namespace das
