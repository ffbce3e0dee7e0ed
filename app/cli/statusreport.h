#pragma once

/// \file
/// Formats the status and issues of a cluster for the commands `status` and `deploy`.

#include "cluster/diagnosis.h"
#include "cluster/testeventstep.h"

#include <QJsonObject>

namespace das {

enum class ReportLength : quint8 {
    Short, ///< Only the first error is described in full, and each other cause gets one line.
    Verbose,
};

/// Returns the lines that describe the causes of `diagnosis`, with their consequences and remedies.
QStringList formatCauses(const ClusterDiagnosis &diagnosis, ReportLength length);
/// Returns the lines of `das-setup status`: the verdicts, the causes, the nodes and the services.
QStringList formatClusterStatus(const ClusterDiagnosis &diagnosis, ReportLength length);
/// Returns the output of `das-setup status --json`. With `event`, each node has its steps of it.
QJsonObject clusterStatusToJson(const ClusterDiagnosis &diagnosis, const TestEventResult *event);

} // namespace das
