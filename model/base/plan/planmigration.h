#pragma once

/// \file
/// Converts the JSON of an older plan into the current format, so that the reader of plans knows
/// only that one. planFromJson() calls it for every plan, also for the copies on nodes and in zips.
#include "base/plan/jsontree.h"
#include "base/plan/planjson.h"

namespace das {

/// The value of the key "version" in the plans that this program writes.
inline constexpr int kPlanFormatVersion = 3;

/// Converts `plan`, which has the format `version`, into the current format. The values keep their
/// line numbers. A value of the wrong type stays as it is, and the reader reports it.
void migratePlan(JsonNode &plan, int version, PlanOrigin origin);

} // namespace das
