#pragma once

#include "base/support/log.h"

namespace das {

DAS_LOGGING_CATEGORY(lcRollout, "rollout")

} // namespace das
