#pragma once

#include "operate/status/diagnosis.h"
#include "operate/status/testeventstep.h"

namespace das {

/// Sets the failing and the doubtful jobs of each error of `nodes`, and clears
/// NodeDiagnosis::functions of each server that an error has put out of service.
void assessHarm(QList<NodeDiagnosis> &nodes, const ClusterPlan &plan);

/// Returns the verdict on each job for which `plan` has a node. `diagnosis` must be complete
/// otherwise.
QList<FunctionVerdict> judgeFunctions(const ClusterDiagnosis &diagnosis, const ClusterPlan &plan,
                                      const ClusterState &state);

/// Returns `diagnosis` with a failing verdict for each job at which one of the `steps` of a test
/// event has failed.
ClusterDiagnosis withTestEvent(ClusterDiagnosis diagnosis, const QList<TestEventStep> &steps);

} // namespace das
