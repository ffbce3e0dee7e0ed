#pragma once

#include "operate/status/diagnosis.h"

namespace das {

/// Moves each issue of `diagnosis` that another error explains into the consequences of that error,
/// and replaces the many signs of a split brain with one error.
void groupIssuesByCause(ClusterDiagnosis &diagnosis, const ClusterPlan &plan);

} // namespace das
