#pragma once

/// \file
/// Formats the status and issues of a cluster for the commands `status` and `deploy`.

#include "cluster/diagnosis.h"
#include "cluster/testeventstep.h"

#include <QJsonObject>

namespace das {

/// Returns the lines that describe each cause of `diagnosis`, with its consequences and its remedy.
QStringList formatCauses(const ClusterDiagnosis &diagnosis);
/// Returns the lines of `das-setup status`: the verdicts, the causes, the nodes and the services.
QStringList formatClusterStatus(const ClusterDiagnosis &diagnosis);
/// Returns the output of `das-setup status --json`. With `event`, each node has its steps of it.
QJsonObject clusterStatusToJson(const ClusterDiagnosis &diagnosis, const TestEventResult *event);

} // namespace das
