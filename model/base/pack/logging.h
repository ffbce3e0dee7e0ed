#pragma once

#include "base/support/log.h"

namespace das {

DAS_LOGGING_CATEGORY(lcPack, "pack")

} // namespace das
