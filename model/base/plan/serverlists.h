#pragma once

/// \file
/// Declares the URL parameters without which a list of MySQL or PostgreSQL hosts does not fail over
/// (facts: databases, several hosts).

#include "base/plan/clusterplan.h"

namespace das {

/// Returns true if the JDBC URL `url` lists several hosts, which the driver tries in their order.
bool isServerListUrl(const QString &url);

/// Returns the value of the parameter `name` in a MySQL or PostgreSQL URL, or std::nullopt if it is
/// absent. As in the drivers, the name is case-sensitive.
std::optional<QString> urlParameter(const QString &url, const QString &name);

/// Returns `url` with the parameters that its list of hosts needs. The parameters that it has keep
/// their values. A URL with one host is returned unchanged.
QString withFailoverParameters(const QString &url);

/// Returns true if the plan has a complete JDBC URL for `database`, to which nothing is ever added.
bool hasCompleteUrl(const ClusterPlan &plan, const Database &database);

/// Returns the JDBC URL that the nodes certainly have for `database` after a deployment. It lacks
/// the failover parameters if the plan may be that of an imported cluster, whose nodes keep their
/// URLs.
QString deployedJdbcUrl(const ClusterPlan &plan, const Database &database);

} // namespace das
