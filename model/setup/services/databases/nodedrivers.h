#pragma once

/// \file
/// Lets the database tests judge the JDBC drivers that the nodes will load.

#include "base/pack/packinspection.h"
#include "setup/services/jdbc/jdbcclient.h"

namespace das {

/// Returns `input` with ProbeInput::driversByType and ProbeInput::nodeFilePaths, as `packs` shows
/// them. A jar that must not run on this computer gets a path at which no file exists.
ProbeInput withNodeDrivers(ProbeInput input, const PackInspectionResults &packs);

/// Returns the paths of the drivers that the nodes will load for `server`, a result of
/// splitInputByServer(). An empty path stands for a node without a known driver.
QStringList nodeDriverPaths(const ProbeInput &server);

/// Records in `facts` that they hold only for the present drivers of `server`.
void tieToDrivers(ProbeFacts &facts, const ProbeInput &server);

/// Calls `test` for each of nodeDriverPaths(), with that driver as the jar of the connection, and
/// returns the worst result.
DriverTest testNodeDrivers(const ProbeInput &server,
                           const std::function<DriverTest(const ProbeInput &)> &test);

} // namespace das
