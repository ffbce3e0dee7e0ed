#pragma once

#include "plan/clusterplan.h"

namespace das {

/// Returns an extended regular expression for the file names of the JDBC drivers for `type`. It
/// matches a name in lower case, with hyphens in place of underscores.
QString driverJarPattern(const DatabaseType &type);

/// Returns the names of the JDBC drivers, such as "MySQL Connector/J", that the plan's databases
/// need but a node does not have. `jarFileNames` lists all jars that the node will have in its
/// driver folder and its "dropins" folder.
///
/// A driver is not reported if the plan supplies its jar. For an unknown kind of database, such as
/// jdbc:db2, any unidentified jar could be the driver. Such a driver is therefore reported only if
/// all jars are identified.
QStringList missingDriverNames(const ClusterPlan &plan, const QStringList &jarFileNames);

} // namespace das
