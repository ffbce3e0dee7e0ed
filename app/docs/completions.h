#pragma once

#include "docs/program.h"

namespace das {

// Each function returns the generated part of one shell's completion script. The result replaces
// the placeholder @RULES@ in the script's template.

QString bashRules(const Program &program);
QString zshRules(const Program &program);
QString fishRules(const Program &program);

/// Returns the prefix of the program's shell functions, such as "_das_setup".
QString shellFunctionPrefix(const Program &program);

} // namespace das
