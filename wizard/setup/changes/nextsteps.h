#pragma once

#include "frame/widgets/checklist.h"

namespace das {

/// What people must do after a deployment method has written a change.
struct NextSteps {
    QString text = {};
    QList<CheckRow> rows = {}; ///< The steps that the result will list.
};

} // namespace das
