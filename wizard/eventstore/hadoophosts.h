#pragma once

#include "plan/clusterplan.h"

#include <QList>
#include <QStringList>

namespace das {

struct ProductProfile;

/// A host that the event store names, or a line of the hosts file.
struct HadoopHost {
    QString name;
    QStringList uses; ///< "ZooKeeper", "HBase master", "NameNode"
    QString address = {};

    bool operator==(const HadoopHost &) const = default;
};

/// Whether the product keeps its index files in HDFS; not if there is none.
bool usesHdfs(const ProductProfile *profile);

/// The hosts of the quorum, of the HBase master and, `withHdfs`, of HDFS, each once; none where the
/// events are in a database.
QList<HadoopHost> hadoopHosts(const ClusterPlan &plan, bool withHdfs);

/// The names among them that the table of host names lacks. Addresses need none.
QStringList missingHostNames(const ClusterPlan &plan, bool withHdfs);

/// The lines of a hosts file, or of a spreadsheet with names and addresses in either order;
/// comments, lines without both and names of this computer itself are left out. A line may hold
/// several names, and several addresses, as guides print them.
QList<HostEntry> hostsFromText(const QString &text);

/// "a, b c" as a list.
QStringList namesFromText(const QString &text);

} // namespace das
