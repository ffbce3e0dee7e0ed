#pragma once

#include "cli/frame/command.h"
#include "frame/steps/stepnames.h"

namespace das {

/// Returns the start page and all steps of das-setup-wizard in their order.
QList<StepInfo> windowSteps();
QStringList windowPageIds();

/// Returns the description of das-setup-wizard's command line options, except --help and --version.
Command wizardCommand();

} // namespace das
