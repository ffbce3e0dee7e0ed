#pragma once

#include "setup/topology/servers.h"

#include <functional>

namespace das {

/// Returns what the JDBC URLs of `databases` enforce with the driver `driverJar`, which may be
/// empty (facts: databases, encryption). The least protected of them counts.
Encryption encryptionOfDatabases(const QList<ServedDatabase> &databases, const QString &driverJar);

/// Returns the change of `plan` that makes the nodes demand TLS of the database `server`. The
/// function is empty if only the user can make that change, as in a complete JDBC URL.
std::function<void(ClusterPlan &)> changeThatDemandsTls(const ClusterPlan &plan,
                                                        const ExternalServer &server);

} // namespace das
