#pragma once

/// \file
/// Formats the status and issues of the cluster's nodes for the commands `status` and `deploy`.

#include "cluster/diagnosis.h"

#include <QJsonObject>

namespace das {

/// Returns the lines of `das-setup status` for one node: its state, and then its issues.
QStringList formatNodeStatus(const NodeDiagnosis &node, qsizetype nodeCount);
/// Returns the JSON object for one node in the output of `das-setup status --json`.
QJsonObject nodeStatusToJson(const NodeDiagnosis &node);

} // namespace das
