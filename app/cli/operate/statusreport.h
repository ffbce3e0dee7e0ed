#pragma once

/// \file
/// Formats the status and issues of a cluster for the commands `status` and `deploy`.

#include "cli/frame/terminal.h"
#include "operate/status/diagnosis.h"
#include "operate/status/testeventstep.h"

#include <QJsonObject>

namespace das {

enum class ReportLength : quint8 {
    Short, ///< Only the first error is described in full, and the others only with their remedies.
    Verbose,
};

/// Returns the rows that describe the causes of `diagnosis`, with their consequences and remedies.
QList<Row> formatCauses(const ClusterDiagnosis &diagnosis, ReportLength length);
/// Returns the rows of `das-setup status`: the verdicts, the causes, the nodes and the services.
QList<Row> formatClusterStatus(const ClusterDiagnosis &diagnosis, ReportLength length);
/// Returns the output of `das-setup status --json`. With `event`, each node has its steps of it.
QJsonObject clusterStatusToJson(const ClusterDiagnosis &diagnosis, const TestEventResult *event);

} // namespace das
