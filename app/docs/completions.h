#pragma once

#include "docs/program.h"

namespace das {

// Each function returns the code that replaces @RULES@ in the completion template of its shell.
// The code calls the shell functions that the template defines.

QString bashRules(const Program &program);
QString zshRules(const Program &program);
QString fishRules(const Program &program);

/// Returns the prefix of the program's shell functions, such as "_das_setup".
QString shellFunctionPrefix(const Program &program);

} // namespace das
