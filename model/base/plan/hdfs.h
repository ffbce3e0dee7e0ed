#pragma once

/// \file
/// Derives the NameNodes and the client settings of HDFS from a plan (facts: event store, hdfs).

#include "base/plan/clusterplan.h"

#include <QMap>
#include <QUrl>

namespace das {

/// The RPC port of a NameNode whose address has no port.
inline constexpr int kDefaultNameNodePort = 8020;
/// The HDFS URL for several NameNodes if the plan names no nameservice. The name matters only to
/// the client.
inline constexpr QLatin1StringView kDefaultNameserviceUrl{"hdfs://mycluster"};

/// The properties of a Hadoop datasource, by name.
using HadoopProperties = QMap<QString, QString>;

/// Returns the URL of each NameNode. Without EventStorePlan::nameNodes, that is the plan's HDFS URL
/// alone, which may be empty or lack a port.
QList<QUrl> nameNodeUrls(const EventStorePlan &store);

/// Returns the value of fs.default.name. With several NameNodes it names their nameservice, which
/// is "mycluster" unless the plan's HDFS URL has a name without a port.
QString hdfsFileSystemUrl(const EventStorePlan &store);

/// Returns the NameNodes ("host:port") of the nameservice that `properties` use, or an empty list
/// if they use a single NameNode.
QStringList nameNodesIn(const HadoopProperties &properties);

/// Returns the properties that must be set for the NameNodes of `store` in a datasource that has
/// `current`. The result is empty for a single NameNode, and if nothing changes.
HadoopProperties missingNameNodeProperties(const EventStorePlan &store,
                                           const HadoopProperties &current);

} // namespace das
