#pragma once

#include "frame/widgets/checklist.h"

namespace das {

/// The tasks that remain for the administrators after zips or folders have been written.
struct NextSteps {
    QString text = {};
    QList<CheckRow> rows = {}; ///< The steps that the result will list.
    bool isUnknown = false;    ///< See ClusterChange::isUnknown.
};

} // namespace das
