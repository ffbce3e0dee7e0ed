#pragma once

#include "base/support/log.h"

namespace das {

DAS_LOGGING_CATEGORY(lcServices, "services")

} // namespace das
