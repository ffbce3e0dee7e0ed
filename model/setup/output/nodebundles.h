#pragma once

/// \file
/// Provides the values and text helpers that the bundles and the runbook share.

#include "base/plan/clusterplan.h"
#include "base/profile/ports.h"
#include "base/profile/productprofile.h"

#include <QByteArray>
#include <QString>

namespace das {

/// Returns true if `text` has the form of an IP address, and so cannot be a host name.
bool looksLikeIpAddress(const QString &text);

/// Returns the lines that every node needs in its hosts file: first the plan's host entries, then
/// the names of the nodes.
QByteArray hostsFileLines(const ClusterPlan &plan);

/// The installation folder as one word of a command in a node's instructions.
inline const QString kHomeVariable = u"\"$DAS_HOME\""_s;

/// The format in which documents name a time in UTC.
inline const QString kDocumentTimeFormat = u"yyyy-MM-dd HH:mm 'UTC'"_s;

/// Returns the user who runs the servers as a word of the shell, or "wso2" if the plan names none.
QString quotedServerUser(const ClusterPlan &plan);

/// Returns true if `node` has no role but the dashboard, so that it can restart alone.
bool isOnlyDashboard(const NodePlan &node);

/// Returns true if `node` keeps shards of the index after it has left the cluster, unless it passes
/// them on (facts: event store, removed indexer).
bool ownsIndexShards(const ProductProfile &profile, const NodePlan &node);

/// Returns the name of the systemd service of the node.
QString serviceName(const NodePlan &node);

/// Returns the name by which documents call the cluster: that of the plan, or else its domain.
QString clusterDisplayName(const ClusterPlan &plan);

/// Returns the path of the server's log, relative to the installation folder (facts: logs, file).
QString logFile(const ProductProfile &profile);

} // namespace das
