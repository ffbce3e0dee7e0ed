#pragma once

/// \file
/// Finds the safe values of new plans that a migrated or imported cluster lacks. `das-setup check`
/// and the Security page list them in one issue, whose fix takes them all.
#include "base/pack/packinspection.h"
#include "base/plan/clusterplan.h"

namespace das {

/// The Issue::where of that issue.
inline const QString kSafeValuesKey = u"security/safeValues"_s;

struct MissingSafeValues {
    QStringList faults;   ///< A translated sentence for each value, which says what is open.
    ClusterPlan safePlan; ///< The plan with all of those values.
};

/// Returns what `plan` lacks. `files` show the driver and the key that the nodes have.
MissingSafeValues findMissingSafeValues(const ClusterPlan &plan,
                                        const PackInspectionResults &files);

} // namespace das
