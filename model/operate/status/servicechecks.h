#pragma once

#include "operate/logs/knownerrors.h"
#include "operate/status/clusterissue.h"
#include "operate/status/servicestate.h"

namespace das {

/// Returns the jobs of the cluster that stop without `service` and its replacements (facts: event
/// store, outages).
ClusterFunctions functionsThatNeed(const ServiceState &service);

/// Returns one error for each service that is down, however many servers it has, an error for each
/// node that cannot reach a working server, and a warning for each server that could not be asked.
QList<ClusterIssue> findServiceIssues(const QList<ServiceState> &services);

/// Returns the evidence that `services` give against the errors in the log of `node`.
QList<Recovery> servicesRespondingTo(const QString &node, const QList<ServiceState> &services);

} // namespace das
