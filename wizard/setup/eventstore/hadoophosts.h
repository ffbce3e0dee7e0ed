#pragma once

#include "base/plan/clusterplan.h"

#include <QList>
#include <QStringList>

namespace das {

struct ProductProfile;

/// A host of the Hadoop cluster, with the services that it runs and its IP address.
struct HadoopHost {
    QString name;
    QStringList serviceNames; ///< The host's services: "ZooKeeper", "HBase master" or "NameNode".
    QString address = {};

    bool operator==(const HadoopHost &) const = default;
};

/// Returns whether the product keeps its index files in HDFS. Returns false if `profile` is null.
bool usesHdfs(const ProductProfile *profile);

/// Returns the hosts that run ZooKeeper or the HBase master, without duplicates. The HDFS NameNode
/// is added if `includeNameNode` is true. The list is empty if the plan does not use HBase.
QList<HadoopHost> hadoopHosts(const ClusterPlan &plan, bool includeNameNode);

/// Returns the ZooKeeper, HBase and HDFS host names for which the plan's hosts table has no entry
/// yet. IP addresses and invalid names are skipped.
QStringList namesMissingFromHostsTable(const ClusterPlan &plan, bool includeNameNode);

/// Splits `text` into names at white space, commas and semicolons. A valid range such as
/// "zk[1-3]" yields all of its names.
QStringList splitHostNames(const QString &text);

} // namespace das
