#pragma once

#include "base/support/remedy.h"

namespace das {

/// The RemedyWording of the command line, which names commands, options and plan keys.
QString wordRemedyForCommandLine(Remedy remedy, const QString &first, const QString &second);

} // namespace das
