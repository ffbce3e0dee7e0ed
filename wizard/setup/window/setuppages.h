#pragma once

#include "frame/window/windowcontents.h"

namespace das {

/// Returns the pages that lead from a plan to bundles or folders. To add a page, add a row to this
/// table and a title to frame/steps/stepnames.cpp.
WindowContents setupContents();

} // namespace das
