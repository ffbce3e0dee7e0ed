#pragma once

#include "docs/program.h"

namespace das {

// Each function returns the generated part of one shell's completion script. The result replaces
// the placeholder @RULES@ in the script's template.

QString bashCompletionCode(const Program &program);
QString zshCompletionCode(const Program &program);
QString fishCompletionCode(const Program &program);

/// Returns the prefix of the program's shell functions, such as "_das_setup".
QString shellFunctionPrefix(const Program &program);

} // namespace das
