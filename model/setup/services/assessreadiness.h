#pragma once

#include "base/pack/packinspection.h"
#include "setup/prerequisites/readiness.h"
#include "setup/services/testresults.h"

namespace das {

/// Returns the databases that are missing according to `inventory`, and those that lack the
/// tables which must exist before the first start.
QStringList unpreparedDatabases(const ClusterPlan &plan, const DatabaseInventory &inventory);

/// Returns what is known about everything that the nodes of `input` need for their start. It has a
/// row for each database server, for each other service of the plan, for the jars and for the
/// hosts.
///
/// `packs` describes the product pack and the installation folders, which may have some of the
/// jars. The function contacts no server and reads no file.
Readiness assessReadiness(const ProbeInput &input, const PackInspectionResults &packs,
                          const TestResults &results);

} // namespace das
