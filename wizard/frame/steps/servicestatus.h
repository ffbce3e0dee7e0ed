#pragma once

/// \file
/// Gives the one verdict on each service of the plan, such as a database server. The side list, the
/// service pages and the drawing take it from here. It rests on the Readiness that the Review page
/// lists.

#include "frame/steps/stepstatus.h"
#include "setup/prerequisites/readiness.h"

namespace das {

class PlanSession;

struct ServiceStatus {
    ReadinessRow readiness;
    QString cardId; ///< The ID of the service's card in the drawing.
    /// The summary is empty if the test has passed, or if an issue of the session describes it.
    StepStatus status;
};

/// Returns whether the steps report missing jars. Deployed nodes have their jars, and nothing is
/// known to be missing before the product pack or a folder has been inspected.
bool reportsMissingJars(const PlanSession &session);

/// Returns the status of each of the services `ids` that has a card in the drawing.
QList<ServiceStatus> serviceStatuses(const PlanSession &session, ServiceIds ids = kAllServices);

/// Returns the number of databases of `services` that are missing, or lack their tables.
int unpreparedDatabaseCount(const QList<ServiceStatus> &services);

/// Returns the status of the worst of `services`, or `pageStatus` if all of them are ready.
StepStatus statusWithServices(const StepStatus &pageStatus, const QList<ServiceStatus> &services);

/// Returns the state of the drawing, with the issues of `session` and the status of its services.
TopologyState drawingStateOfSession(const PlanSession &session);

} // namespace das
