/// \file
/// Locates the built programs. Their paths are compiled into one small file, so that the compiler
/// cache can reuse the objects of the tests in another checkout.
#pragma once

#include <QString>

namespace das::test {

/// Returns the absolute path of das-setup.
QString cliProgram();

/// Returns the absolute path of das-setup-wizard.
QString wizardProgram();

} // namespace das::test
