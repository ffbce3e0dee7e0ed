#pragma once

/// \file
/// Finds the periods whose events the search index may lack. WSO2's indexers lose entries when the
/// members of the cluster change, and when they fail (facts: event store, interrupted indexing).

#include "operate/status/diagnosis.h"

namespace das {

/// The seconds before and after a gap whose events are indexed again too. A queued event has an
/// older timestamp, and a publisher's clock can differ from the clock of this computer.
inline constexpr qint64 kReindexMarginSeconds = 600;

/// Returns a translated phrase that names the first few of `periods`.
QString describePeriods(const QList<TimeSpan> &periods);

/// Returns true if the product can index stored events again (facts: event store, indexing again).
bool canReindex(const ProductProfile &profile);

/// Sets ClusterDiagnosis::indexGaps from the periods that runs have recorded in `state`, and from
/// the errors of the nodes in `diagnosis`. If there is a gap, one warning replaces the errors that
/// have ended. Errors whose events were indexed again are removed.
void addIndexGaps(ClusterDiagnosis &diagnosis, const ClusterPlan &plan, const ClusterState &state);

} // namespace das
