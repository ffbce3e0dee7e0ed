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

/// The name of the property with the URL of the file system, and its name before Hadoop 2.
inline constexpr QLatin1StringView kFileSystemProperty{"fs.defaultFS"};
inline constexpr QLatin1StringView kOldFileSystemProperty{"fs.default.name"};

/// The properties of a Hadoop datasource, by name. The file system is under kFileSystemProperty.
using HadoopProperties = QMap<QString, QString>;

/// Returns the URL of each NameNode. Without EventStorePlan::nameNodes, that is the plan's HDFS URL
/// alone, which may be empty or lack a port.
QList<QUrl> nameNodeUrls(const EventStorePlan &store);

/// Returns the URL of the file system. With several NameNodes it names their nameservice, which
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
