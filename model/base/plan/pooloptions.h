#pragma once

/// \file
/// Lists the pool settings that a plan can give the datasources of a connection
/// (facts: databases, pool settings).

#include "base/plan/clusterplan.h"

namespace das {

/// Returns the settings by their element names in a datasource. Each value is empty, and has the
/// type that the setting needs: int, bool or QString.
const QVariantMap &poolOptionPrototypes();

/// Returns the maximum number of connections of one datasource of `connection` (maxActive).
int connectionsPerPool(const DatabaseConnection &connection);

} // namespace das
