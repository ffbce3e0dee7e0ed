#pragma once

#include "setup/changes/reviewdiffs.h"
#include "setup/review/review.h"

#include <functional>

namespace das {

/// The review of a run that waits for the user's confirmation, which the Review page asks for.
struct RunQuestion {
    Review review;
    ReviewDiffs diffs;
    /// Continues the run, or abandons it without a result. It must be called exactly once.
    std::function<void(bool isConfirmed)> answer;
};

} // namespace das
