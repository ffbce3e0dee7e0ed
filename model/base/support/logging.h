#pragma once

#include "base/support/log.h"

namespace das {

DAS_LOGGING_CATEGORY(lcSupport, "support")

} // namespace das
