#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Returns the titles of the JDBC drivers, such as "MySQL Connector/J", that the plan's databases
/// need and that a node certainly lacks. `jarFileNames` lists all jars that the node will have in
/// its driver and dropins folders.
///
/// A driver is not reported if the plan supplies its jar. The driver for an unknown JDBC URL scheme
/// is not reported if any of the jars cannot be identified, because that jar could be the driver.
QStringList missingDriverNames(const ClusterPlan &plan, const QStringList &jarFileNames);

} // namespace das
