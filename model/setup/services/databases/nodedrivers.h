#pragma once

/// \file
/// Lets the database tests judge the JDBC drivers that the nodes will load.

#include "base/pack/packinspection.h"
#include "setup/services/probe.h"

namespace das {

/// Returns `input` with ProbeInput::driversByType, as `packs` shows them. A jar that must not run
/// on this computer gets a path at which no file exists, and so is judged by its name.
ProbeInput withNodeDrivers(ProbeInput input, const PackInspectionResults &packs);

/// Calls `check` for each driver of `server`, a result of splitInputByServer(), with that driver as
/// the jar of the connection. Returns the worst result, which is never Passed while a node has no
/// known driver.
CheckResult judgeNodeDrivers(const ProbeInput &server,
                             const std::function<CheckResult(const ProbeInput &)> &check);

} // namespace das
