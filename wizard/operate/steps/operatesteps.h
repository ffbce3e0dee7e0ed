#pragma once

#include "base/support/literals.h"
#include "frame/steps/stepnames.h"

namespace das {

inline constexpr StepInfo kClusterStep{"cluster"_L1,
                                       QT_TRANSLATE_NOOP("das::StepNames", "Cluster")};
inline constexpr StepInfo kHistoryStep{"history"_L1,
                                       QT_TRANSLATE_NOOP("das::StepNames", "History")};

} // namespace das
