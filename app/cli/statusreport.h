#pragma once

/// \file
/// Formats the status and issues of the cluster's nodes for the commands `status`, `verify` and
/// `deploy`.

#include "cluster/diagnosis.h"

#include <QJsonObject>

namespace das {

/// Returns the lines of `das-setup status` for one node: its state, and then its issues.
QStringList formatNodeStatus(const NodeDiagnosis &node, qsizetype nodeCount);
/// Returns the JSON object for one node in the output of `das-setup status --json`.
QJsonObject nodeStatusToJson(const NodeDiagnosis &node);

/// Returns true if `das-setup verify` reports the node as failed: the node has an error, its log is
/// missing or empty, or its server has not finished starting.
bool failsVerification(const NodeDiagnosis &node);
/// Returns the line of `das-setup verify`, such as "ok  receiver1  6 of 6 others  started in 40 s".
QString formatVerificationLine(const NodeDiagnosis &node, const ClusterDiagnosis &cluster);
/// Returns the line of `das-setup verify` for one issue of `node`.
QString formatVerificationLine(const Issue &issue, const QString &node);
/// Returns the JSON object for one node in the output of `das-setup verify --json`.
QJsonObject verifyResultToJson(const NodeDiagnosis &node, const ClusterDiagnosis &cluster);

} // namespace das
