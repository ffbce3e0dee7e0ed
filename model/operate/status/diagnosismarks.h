#pragma once

/// \file
/// Converts the status of a running cluster and the results of a test event into status icons for
/// the topology diagram.

#include "operate/status/diagnosis.h"
#include "operate/status/testevent.h"
#include "setup/drawing/topologystate.h"

namespace das {

/// Returns how a node's box is shown in the topology diagram. Only a working node without warnings
/// gets the status icon State::Passed.
DiagramElementState diagramStateForDiagnosis(const NodeDiagnosis &node);

/// Returns the ID of the card that shows `service`. Several servers can share a card.
QString cardIdOfService(const ServiceState &service, const ClusterPlan &plan);
/// Returns how one of `services` is shown.
DiagramElementState diagramStateForService(const ServiceState &service,
                                           const QList<ServiceState> &services);

/// Returns the status icon for the whole cluster. It is State::Passed only if every node and
/// every verdict has passed, and no service has an issue.
State clusterStatusMark(const ClusterDiagnosis &diagnosis);

/// Returns the icon for `verdict`, and what was observed. A failure has its reason only as the
/// issue, because its cause is listed separately.
DiagramElementState diagramStateForVerdict(const FunctionVerdict &verdict);

State markForEventStepOutcome(TestEventStepOutcome outcome);

/// Returns the status icons of the topology diagram for a running cluster. A node that is missing
/// from `diagnosis` is shown as unknown, and so are all nodes if none was reached. The arrows show
/// the results of `eventSteps`, the steps of a test event, and otherwise the failing jobs.
TopologyState topologyStateForDiagnosis(const ClusterPlan &plan, const ClusterDiagnosis &diagnosis,
                                        const QList<TestEventStep> &eventSteps);

} // namespace das
