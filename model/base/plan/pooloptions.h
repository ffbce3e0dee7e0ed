#pragma once

/// \file
/// Lists the pool settings that a plan can give the datasources of a connection
/// (facts: databases, pool settings).

#include "base/plan/clusterplan.h"
#include "base/support/result.h"

namespace das {

/// Returns the settings by their element names in a datasource. Each value is empty, and has the
/// type that the setting needs: int, bool or QString.
const QVariantMap &poolOptionPrototypes();

/// Returns why `value` cannot be the pool setting `name`, or an empty string if it can.
QString findPoolOptionProblem(const QString &name, const QVariant &value);

/// Reads settings in the form "maxActive=80, testOnBorrow=true". Fails for an unknown name or an
/// invalid value.
Result<QVariantMap> poolOptionsFromText(const QString &text);

/// Returns the maximum number of connections of one datasource of `connection` (maxActive).
int connectionsPerPool(const DatabaseConnection &connection);

} // namespace das
